package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// Finds the records of a row that one group has read, skipped or only committed.
///
/// @param cells the cells of the log, without truncated ones
public record ReadCells(GroupProgress progress, List<Cell> cells) {
    /// The exception of a program that cannot process a record.
    public static final String PROCESSING_EXCEPTION = "ProcessingException";

    public static boolean failsOn(ClientView client, Cell cell) {
        RecordRow row = cell.record();
        return row != null && new ShownConsumer(client.settings()).failsOn(row.value());
    }

    /// Whether the group's consumers would get the record of a cell.
    public boolean gets(Cell cell) {
        return cell.state() != RecordState.DELETED
                && cell.state() != RecordState.LOST
                && !isWithheld(cell);
    }

    private boolean isWithheld(Cell cell) {
        return cell.part().isMarker()
                || (progress.skipsAborted() && cell.part() == TransactionPart.ABORTED);
    }

    /// The offset that the group reads next, after markers and the aborted records that it does not
    /// get; -1 when unknown.
    public long next() {
        long next = progress.next();
        for (Cell cell : cells) {
            next += cell.offset() == next && progress.hasOwner() && isWithheld(cell) ? 1 : 0;
        }
        return next;
    }

    /// The group's reads of a cell's record. Reads are matched by offset and record id, because
    /// another record may have had the offset before. A tombstone has no id, so there the offset
    /// decides.
    public List<Read> of(Cell cell) {
        RecordRow record = cell.record();
        if (record == null || !gets(cell)) {
            return List.of();
        }
        return progress.reads().stream()
                .filter(read ->
                        read.offset() == cell.offset()
                                && (cell.isTombstone() || Objects.equals(read.id(), record.id())))
                .toList();
    }

    /// Whether the group went on after the record without reading it.
    public boolean hasSkipped(Cell cell) {
        return cell.offset() < progress.passed() && isNeverRead(cell);
    }

    /// Whether the group has committed the record before reading it.
    public boolean isOnlyCommitted(Cell cell) {
        return cell.offset() >= progress.passed()
                && cell.offset() < progress.committed()
                && isNeverRead(cell)
                && !isDeadLetter(cell);
    }

    /// Whether the group has copied the record to a dead-letter topic. A consumer does that before
    /// it commits the record, unless it commits first.
    public boolean isDeadLetter(Cell cell) {
        return cell.offset() < progress.committed()
                && !progress.commitsFirst()
                && progress.clients().stream()
                        .filter(client ->
                                !new ShownConsumer(client.settings()).deadLetterTopic().isEmpty())
                        .anyMatch(client -> failsOn(client, cell));
    }

    private boolean isNeverRead(Cell cell) {
        RecordRow record = cell.record();
        return record != null
                && record.id() != null
                && gets(cell)
                && cell.offset() >= progress.knownFrom()
                && progress.reads().stream().noneMatch(read -> read.offset() == cell.offset());
    }

    /// Whether more than one member has read records of the row.
    public boolean isShared() {
        return cells.stream()
                        .flatMap(cell -> of(cell).stream())
                        .map(Read::consumer)
                        .distinct()
                        .count()
                > 1;
    }

    /// Two consecutive reads with a restart, a change of member, a rewind or a skip between them.
    ///
    /// @param isRestart whether the second read is the first of a consumer that restarted
    public record Break(Read before, Read after, boolean isRestart) {
        public boolean goesBack() {
            return after.offset() <= before.offset();
        }

        public boolean changesMember() {
            return !after.consumer().equals(before.consumer());
        }
    }

    /// The last time that a member restarted or took over, or that the group went back or skipped
    /// records.
    public @Nullable Break lastBreak() {
        List<Read> reads = progress.reads();
        for (int i = reads.size() - 1; i > 0; i--) {
            Break step = new Break(reads.get(i - 1), reads.get(i), i == progress.restart());
            if (step.isRestart() || step.goesBack() || step.changesMember() || skips(step)) {
                return step;
            }
        }
        return null;
    }

    /// The offset at which the consumer began after a break. A new consumer may first have passed
    /// records that it cannot process.
    public long began(Break step) {
        long began = step.after().offset();
        if (!step.isRestart() && !step.changesMember()) {
            return began;
        }
        for (Cell cell : cells.reversed()) {
            if (cell.offset() == began - 1
                    && cell.offset() > step.before().offset()
                    && cannotProcess(step.after().consumer(), cell.record())) {
                began--;
            }
        }
        return began;
    }

    private boolean cannotProcess(String consumer, @Nullable RecordRow record) {
        String value = record == null ? null : record.value();
        return value != null
                && progress.clients().stream()
                        .filter(client -> client.name().equals(consumer))
                        .anyMatch(client -> new ShownConsumer(client.settings()).failsOn(value));
    }

    /// Whether records between the two reads are deleted.
    public boolean passesDeleted(Break step) {
        return cells.stream()
                .filter(cell -> cell.state() == RecordState.DELETED)
                .anyMatch(cell ->
                        step.before.offset() < cell.offset()
                                && cell.offset() < step.after.offset());
    }

    /// Whether the consumer after a break began at the committed offset of that time. Otherwise
    /// `auto.offset.reset` may have chosen the offset.
    public boolean beganAtCommit(Break step) {
        if (step.goesBack() || !(step.isRestart() || step.changesMember())) {
            return false;
        }
        // Records between the two that are out of view may have been deleted.
        boolean isKnown =
                step.after().offset() == step.before().offset() + 1
                        || cells.stream()
                                .anyMatch(cell -> cell.offset() <= step.before().offset() + 1);
        return isKnown
                && progress.committed() >= step.after().offset()
                && !passesDeleted(step)
                && (!skips(step) || progress.commitsFirst());
    }

    private boolean skips(Break step) {
        return cells.stream()
                .filter(cell ->
                        step.before.offset() < cell.offset() && cell.offset() < step.after.offset())
                .anyMatch(this::hasSkipped);
    }
}
