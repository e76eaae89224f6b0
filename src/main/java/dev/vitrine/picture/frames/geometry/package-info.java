/// The positions and sizes of the brokers' cards and their rows. Start with [StageGeometry]. The
/// grid has its own geometry in `picture.frames.grid`.
package dev.vitrine.picture.frames.geometry;
