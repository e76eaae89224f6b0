package dev.vitrine.picture.logs;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.run.RecordRow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The adjacent cells of one record batch. The batch may have more records than cells.
///
/// @param first the first offset of the batch
/// @param to exclusive
/// @param cellBytes the size of the records in these cells, before compression
public record StoredBatch(long first, RecordRow.Size size, long from, long to, long cellBytes) {
    /// The size of a batch's header, which is never compressed.
    public static final int HEADER_BYTES = 61;

    private static final double PEN = 1.5;

    private static final RecordRow.Size UNKNOWN =
            new RecordRow.Size(0, 0, 0, BatchSettings.UNCOMPRESSED);

    /// Groups cells by batch. Truncated records, markers and unknown records belong to no batch.
    public static List<StoredBatch> of(List<Cell> cells) {
        List<StoredBatch> batches = new ArrayList<>();
        for (Cell cell : cells) {
            RecordRow record = cell.ghost() == null ? cell.record() : null;
            RecordRow.Place place =
                    record == null || record.control() != null ? null : record.place();
            if (place != null) {
                boolean goesOn =
                        !batches.isEmpty()
                                && batches.getLast().to == cell.offset()
                                && batches.getLast().first == place.batchOffset();
                StoredBatch before = goesOn ? batches.removeLast() : null;
                RecordRow.Size size = Objects.requireNonNullElse(place.size(), UNKNOWN);
                batches.add(
                        new StoredBatch(
                                place.batchOffset(),
                                size,
                                before == null ? cell.offset() : before.from,
                                cell.offset() + 1,
                                (before == null ? 0 : before.cellBytes) + size.recordBytes()));
            }
        }
        return batches;
    }

    /// The sign for a batch: a line whose ends point up at its cells.
    public static Shape bracket(double left, double right, double y, double hook, Paint paint) {
        return new Shape.Path(
                List.of(left, left, right, right),
                List.of(y - hook, y, y, y - hook),
                PEN,
                paint,
                Shape.Dash.SOLID);
    }

    public long records() {
        return Math.max(size.batchRecords(), to - from);
    }

    public boolean isCompressed() {
        return BatchSettings.compresses(size.compression());
    }

    /// The batch's size without compression. Records without a cell are assumed to have the average
    /// size of the others.
    public long plainBytes() {
        return isCompressed()
                ? HEADER_BYTES + cellBytes * records() / (to - from)
                : size.batchBytes();
    }

    /// `one batch: 4 records, 981 bytes, gzip`
    public String tip() {
        if (size.equals(UNKNOWN)) {
            return say("one batch");
        }
        String plain =
                say(
                        "one batch: %s {record|records}, %s bytes",
                        grouped(records()), grouped(size.batchBytes()));
        return isCompressed() ? plain + ", " + size.compression() : plain;
    }
}
