/// The places and sizes of the brokers' cards and their rows. Start with [StageGeometry]. The grid
/// has its own in `ui.grid`.
package dev.vitrine.ui.stage.geometry;
