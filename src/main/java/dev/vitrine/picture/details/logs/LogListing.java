package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// One page of a replica's records for a table, newest first. It follows the end of the log until
/// the user turns to an older page.
public final class LogListing {
    /// The number of offsets on a page.
    public static final int PAGE = 200;

    /// @param record null while it is not read
    /// @param fate in a few words
    public record Entry(RecordPlace place, @Nullable RecordRow record, String fate) {}

    /// @param state which offsets of which log the page has, or why it is empty
    public record Page(List<Entry> entries, String state, boolean hasOlder, boolean hasNewer) {}

    private static final long END = Long.MAX_VALUE;

    private final LogReadCache cache;
    private final RecordFateText fates;

    /// One past the newest offset of the page.
    private long to = END;

    private long shownTo;

    /// @param onRead called when records have arrived
    public LogListing(LogPort port, RecordFateText fates, Runnable onRead) {
        this(port, fates, onRead, System::nanoTime);
    }

    LogListing(LogPort port, RecordFateText fates, Runnable onRead, LongSupplier nanos) {
        this.fates = fates;
        cache = new LogReadCache(port, nanos);
        cache.onChange(onRead);
    }

    public void showNewest() {
        to = END;
    }

    public void showOldest() {
        to = 0;
    }

    /// @param pages negative for older ones
    public void turn(int pages) {
        to = Math.max(0, shownTo + (long) pages * PAGE);
    }

    /// Stops following the end, and turns to an offset unless the page has it.
    public void keep(long offset) {
        to = offset < shownTo && offset >= shownTo - PAGE ? shownTo : offset + PAGE / 2;
    }

    /// @param node the broker whose log is listed; the leader if it has none
    public Page page(Snapshot now, PartitionView partition, int node) {
        cache.selectPartition(partition.id());
        ReplicaComparison comparison = ReplicaComparison.of(now, partition);
        ReplicaComparison.Row row =
                Stream.of(comparison.row(node), comparison.leader())
                        .filter(Objects::nonNull)
                        .findFirst()
                        .or(() -> comparison.rows().stream().findFirst())
                        .orElse(null);
        ReplicaView log = row == null ? null : row.log();
        if (row == null || log == null || log.logStartOffset() == log.logEndOffset()) {
            boolean isNew = log == null || log.logEndOffset() == 0;
            String state = say(isNew ? "There are no records yet." : "All records were deleted.");
            return new Page(List.of(), state, false, false);
        }
        long start = log.logStartOffset();
        shownTo = Math.min(log.logEndOffset(), Math.max(to, start + PAGE));
        long from = Math.max(start, shownTo - PAGE);
        cache.requestRecords(log, row.up(), from, shownTo);
        LogReadCache.Reading reading = cache.of(row.node());
        LogRow cells = comparison.logRow(row, null);
        List<Entry> entries = new ArrayList<>();
        // A log may grow faster than it is read. Then the page has the records of the last read.
        long read = to == END ? reading.readTo(log) : shownTo;
        for (RecordRow each :
                reading.rows()
                        .subMap(Math.min(read, Math.max(start, read - PAGE)), true, read, false)
                        .descendingMap()
                        .values()) {
            RecordState state = cells == null ? RecordState.DELETED : cells.state(each.offset());
            if (each.leaderEpoch() < 0 || each.leaderEpoch() == log.epochAt(each.offset())) {
                entries.add(
                        new Entry(
                                new RecordPlace(
                                        log.id(), row.node(), each.offset(), each.leaderEpoch()),
                                each,
                                fates.inLog(log, state, each)));
            }
        }
        String state =
                entries.isEmpty()
                        ? whyEmpty(row, reading.knows(log, from, shownTo), reading.answers())
                        : say(
                                row.up() ? "log of broker %s" : "log of broker %s (down)",
                                row.node());
        return new Page(entries, state, from > start, shownTo < log.logEndOffset());
    }

    private static String whyEmpty(ReplicaComparison.Row row, boolean isRead, boolean answers) {
        if (isRead) {
            return say("There are no records at these offsets.");
        } else if (!row.up()) {
            return say("This log was not read before the broker went down.");
        }
        return answers ? say("Reading …") : say("Broker %s does not answer.", row.node());
    }
}
