/// A broker's card. [BrokerCards] draws it, with a [CardHeader] and with [CardRows] or
/// [RecordRows].
package dev.vitrine.picture.frames.cards;
