package dev.vitrine.picture.logs;

import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/// The model for drawing one replica's log. Only this class computes the state of a record.
///
/// @param committedTo the first offset that is shown as not committed, or [#NEVER]
/// @param divergesFrom the first offset that is shown as differing from the leader's log, or
///   [#NEVER]
/// @param hue the hue of all cells, or [#BY_EPOCH]
/// @param truncations the truncations to show
/// @param marks the marks that have a line in this row
/// @param records null if no records are read. Then the cost of a row does not grow with its cells.
/// @param isCompacted whether the row shows which records are out of date
public record LogRow(
        ReplicaView log,
        ReplicaRole role,
        long committedTo,
        long divergesFrom,
        int hue,
        List<Truncation> truncations,
        List<LogMark> marks,
        @Nullable LogRecords records,
        boolean isCompacted) {
    /// An offset that no log reaches.
    public static final long NEVER = Long.MAX_VALUE;

    /// Each cell has the hue of its leader epoch.
    public static final int BY_EPOCH = -1;

    /// A row that shows no record as out of date.
    public LogRow(
            ReplicaView log,
            ReplicaRole role,
            long committedTo,
            long divergesFrom,
            int hue,
            List<Truncation> truncations,
            List<LogMark> marks,
            @Nullable LogRecords records) {
        this(log, role, committedTo, divergesFrom, hue, truncations, marks, records, false);
    }

    /// The state of the record at an offset before the log's end.
    public RecordState state(long offset) {
        if (offset < log.logStartOffset() || isGap(offset)) {
            return RecordState.DELETED;
        }
        if (Range.contains(log.lost(), offset)) {
            return RecordState.LOST;
        }
        if (offset >= divergesFrom) {
            return RecordState.DIVERGED;
        }
        return offset < committedTo ? RecordState.COMMITTED : RecordState.UNCOMMITTED;
    }

    private boolean isGap(long offset) {
        return records != null && records.isGap(log, offset) && records.row(log, offset) == null;
    }

    /// The cell of an offset before the log's end.
    Cell cell(long offset) {
        RecordRow record = records == null ? null : records.row(log, offset);
        RecordState state = state(offset);
        boolean isThere = state != RecordState.LOST && state != RecordState.DELETED;
        return new Cell(
                offset,
                offset,
                state,
                hue == BY_EPOCH ? Colour.hueOfEpoch(log.epochAt(offset)) : hue,
                isThere ? TransactionPart.of(log, record) : TransactionPart.NONE,
                isThere && records != null && record != null && records.isDuplicate(record),
                record,
                null);
    }

    /// The cell of a truncated record.
    private Cell cell(Truncation truncation, long column) {
        Ghost ghost = truncation.ghost();
        long offset = truncation.offsetAt(column);
        RecordRow record = records == null ? null : records.truncatedRow(log, ghost, offset);
        return new Cell(
                offset,
                column,
                Range.contains(ghost.lost(), offset) ? RecordState.LOST : RecordState.TRUNCATED,
                hue == BY_EPOCH && record != null ? Colour.hueOfEpoch(record.leaderEpoch()) : 0,
                TransactionPart.NONE,
                false,
                record,
                ghost);
    }

    /// The cells in a window: the records of the log, then the truncated ones.
    public List<Cell> cells(OffsetWindow window) {
        return cells(window, offset -> offset + 1);
    }

    /// The offsets of the shown cells whose key has a newer record among them. Empty unless the log
    /// is compacted.
    public Set<Long> outOfDate(List<Cell> shown) {
        Set<Long> offsets = new TreeSet<>();
        if (!isCompacted) {
            return offsets;
        }
        Set<String> newer = new HashSet<>();
        for (Cell cell : shown.reversed()) {
            RecordRow record = cell.record();
            boolean counts =
                    cell.state() == RecordState.COMMITTED
                            && (cell.part() == TransactionPart.NONE
                                    || cell.part() == TransactionPart.COMMITTED);
            if (counts
                    && record != null
                    && RecordText.hasWholeKey(record)
                    && !newer.add(record.key())) {
                offsets.add(cell.offset());
            }
        }
        return offsets;
    }

    /// The cells in a window, as runs of adjacent cells that look the same apart from their texts.
    List<Run> runs(OffsetWindow window) {
        List<Run> runs = new ArrayList<>();
        long end = Math.min(window.to(), log.logEndOffset());
        for (Cell cell : cells(window, this::nextChange)) {
            long from = cell.column();
            long to = cell.ghost() == null ? Math.min(end, nextChange(from)) : from + 1;
            // Break a run at the log's end: truncated records lie below the log before its end, and
            // beside it after.
            boolean goesOn =
                    !runs.isEmpty()
                            && from != log.logEndOffset()
                            && runs.getLast().first.looksLike(cell);
            runs.add(new Run(goesOn ? runs.removeLast().first : cell, to));
        }
        return runs;
    }

    /// @param to one past the last column
    record Run(Cell first, long to) {}

    /// @param next maps an offset to the next offset whose cell is needed
    private List<Cell> cells(OffsetWindow window, LongUnaryOperator next) {
        List<Cell> cells = new ArrayList<>();
        long end = Math.min(window.to(), log.logEndOffset());
        for (long offset = window.from(); offset < end; offset = next.applyAsLong(offset)) {
            cells.add(cell(offset));
        }
        for (Truncation truncation : truncations) {
            long to = Math.min(window.to(), truncation.end());
            for (long column = Math.max(window.from(), truncation.place()); column < to; column++) {
                cells.add(cell(truncation, column));
            }
        }
        return cells;
    }

    /// The next offset whose cell may look different. Without records, cells change only at the few
    /// offsets that the snapshot names.
    private long nextChange(long offset) {
        if (records != null || hue == BY_EPOCH) {
            return offset + 1;
        }
        long next = after(offset, log.logStartOffset());
        next = Math.min(next, Math.min(after(offset, committedTo), after(offset, divergesFrom)));
        for (Range lost : log.lost()) {
            next = Math.min(next, Math.min(after(offset, lost.from()), after(offset, lost.to())));
        }
        return next;
    }

    private static long after(long offset, long change) {
        return change > offset ? change : NEVER;
    }

    /// One past the last column that has a record or a truncated record.
    public long end() {
        long end = log.logEndOffset();
        for (Truncation truncation : truncations) {
            end = Math.max(end, truncation.end());
        }
        return end;
    }

    /// The id of an element of this row: `older-orders-0@2`.
    public String id(String what) {
        return what + "-" + log.id() + "@" + log.node();
    }
}
