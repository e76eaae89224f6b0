/// The cards of producers and consumers. [ClientColumns] draws them at the sides of the stage, at
/// the positions that [ColumnPlaces] computes from [ReservedHeights]. [ClientSummary] builds a
/// [ClientCard] from the client's state, and [GroupFrame] surrounds a group's cards.
package dev.vitrine.picture.frames.clients;
