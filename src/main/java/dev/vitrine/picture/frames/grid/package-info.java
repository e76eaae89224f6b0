/// The grid: a row for each partition, a column for each broker, and a column for each group. It
/// draws a [GridScene], which the package `picture` makes of a snapshot.
///
/// Read it in this order:
///
/// 1. [GridScene]: what there is to draw, with the [Readers] of each group
/// 2. [GridFrame]: where everything is, at the `ZoomLevel` that fits. `GridLine` folds empty
///    partitions, `GroupSpans` lets groups share a column, and a [GridRow] has the lines of a row
/// 3. [Grid]: draws the columns and rows, with `RowLabels`, `ReplicaCells` in their `RowWindows`,
///    `RowOffsets`, `GroupColumns` with `LagBars`, and [GridWires]
/// 4. [GridButton]: what a click asks for
@NullMarked
package dev.vitrine.picture.frames.grid;

import org.jspecify.annotations.NullMarked;
