/// The parts of the cards of brokers and clients: [CardPart], [CardBadge], [Countdown], buttons and
/// tooltips.
package dev.vitrine.picture.frames.parts;
