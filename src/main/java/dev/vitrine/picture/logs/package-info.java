/// The drawing of one replica's log. The stage and the side panel decide where a log is and which
/// offsets it shows. This package decides how it looks.
///
/// Read it in this order:
///
/// 1. [LogRow]: the model of a log. It computes a [Cell] with its [RecordState] for each offset,
///    from a [ReplicaRole] and the [LogRecords]. It has [Truncation]s and [LogMark]s.
/// 2. [OffsetWindow]: the x of each offset. Its pitch decides the [Detail]. A [LogTrack] is a
///    window in a drawing.
/// 3. [LogDrawing]: draws a row on a track, with `SmallCells` for bars and squares, and
///    `NamedCells` for cells with a text ([RecordText], [CellLabel], and `CellNames` with
///    [DistinctTexts] for records that begin alike)
/// 4. [LogLabels]: the labels around the cells; [MarkNames]: the labels of special offsets below
///    them
/// 5. [SegmentBoxes], [EmptyPlaces], [DeletedPlaces], [OutOfDateWords]: signs that span several
///    named cells, with `CellSpans`. A [StoredBatch] has the cells of one batch
/// 6. [ReplicaWords]: a description of the drawn signs; [LogElements]: the elements for the mouse
package dev.vitrine.picture.logs;
