/// The lines between clients and brokers ([LinkLines], [ExchangeLanes]), and what moves on their
/// [Routes]: the records of `motion`, and in free play [HeldFrames].
package dev.vitrine.picture.frames.wires;
