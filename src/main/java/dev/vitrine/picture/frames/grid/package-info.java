/// The grid layout: a row for each partition, a column for each broker, and a column for each
/// group.
///
/// 1. [GridModel]: the content to draw, with a [GridGroup] for each group
/// 2. [GridFrame]: all positions. `RowSizes` chooses the large rows, `GridLine` folds empty
///    partitions, `GroupSpans` lets groups share a column, and a [GridRow] has the lines of a row
/// 3. [Grid]: draws the grid, with `RowLabels`, `ReplicaCells`, `Insets`, `ThinLogs`,
///    `GroupColumns` and [GridWires]. `Piles`, `WireMarks`, `CopyWires`, `BrokerNetwork` and
///    `GroupBars` draw the trouble of each part
@NullMarked
package dev.vitrine.picture.frames.grid;

import org.jspecify.annotations.NullMarked;
