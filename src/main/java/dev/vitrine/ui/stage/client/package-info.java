/// The cards of producers and consumers. [ClientColumns] places them at the sides. [ClientSummary]
/// makes a [ClientCard] from what its program knows, and [GroupFrame] surrounds a group's cards.
package dev.vitrine.ui.stage.client;
