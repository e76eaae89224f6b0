/// The wires between clients and brokers ([LinkLines], [ExchangeLanes]), and their [Routes]. The
/// records of `motion` move along these routes, and in free play the [HeldFrames].
package dev.vitrine.picture.frames.wires;
