/// The lines between clients and brokers ([LinkLines], [ExchangeLanes]), and what moves on their
/// [Routes]: `RecordDots` in lessons, `RequestDots` and [HeldFrames] in free play.
package dev.vitrine.picture.frames.wires;
