/// The places and sizes of the brokers' cards and their rows. Start with [StageGeometry]. The grid
/// has its own in `picture.frames.grid`.
package dev.vitrine.picture.frames.geometry;
