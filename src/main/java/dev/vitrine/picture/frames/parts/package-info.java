/// What the cards of brokers and clients are made of: [CardPart], [CardBadge], [Countdown], buttons
/// and tips.
package dev.vitrine.picture.frames.parts;
