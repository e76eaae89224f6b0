package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.OffsetUse;

import org.jspecify.annotations.Nullable;

/// The record counts of one client in one partition, as the brokers have seen them. Each summary of
/// a producer or consumer is computed from its tallies.
///
/// @param stored the records that a leader has appended, whether or not the client got a response
/// @param storedAgain the stored records that the log already had
/// @param fetched the records in the responses to its fetches. Its program may have received fewer
/// @param fetchedAgain the fetched records that it had fetched before
/// @param committed the committed offset of its group; [#NO_COMMIT] if the group has none
/// @param reads null before its first fetch
public record Tally(
        long stored,
        long storedAgain,
        long fetched,
        long fetchedAgain,
        long committed,
        @Nullable Reads reads) {
    public static final long NO_COMMIT = Snapshot.Lag.UNKNOWN;

    public static final Tally NOTHING = new Tally(0, 0, 0, 0, NO_COMMIT, null);

    /// @param first the offset of its first fetch
    /// @param next the offset after the last record that it got
    /// @param highest the offset after the furthest record that it got
    /// @param firstRecordAtMs [ClientActivity#NEVER] before it has got a record
    /// @param repeats null until the consumer seeks back and fetches records again
    public record Reads(
            long first, long next, long highest, long firstRecordAtMs, @Nullable Repeats repeats) {}

    /// How often a consumer went back to an earlier offset, and fetched records again.
    ///
    /// @param times the total number of rewinds
    /// @param offset the target of the last rewind
    /// @param inRow the number of consecutive rewinds to that offset
    /// @param sinceMs the time of the first of these consecutive rewinds
    /// @param atMs the time of the last rewind
    public record Repeats(long times, long offset, long inRow, long sinceMs, long atMs) {}

    public @Nullable Repeats repeats() {
        return reads == null ? null : reads.repeats;
    }

    /// Whether it has fetched records, and its group has no offset for the partition.
    public boolean lacksCommit() {
        return fetched > 0 && committed == NO_COMMIT;
    }

    public Tally afterStoring(long records, boolean isAgain) {
        return new Tally(
                stored + records,
                storedAgain + (isAgain ? records : 0),
                fetched,
                fetchedAgain,
                committed,
                reads);
    }

    public Tally withCommit(long offset) {
        return new Tally(stored, storedAgain, fetched, fetchedAgain, offset, reads);
    }

    public Tally afterFetch(OffsetUse got, long atMs) {
        Reads before =
                reads == null
                        ? new Reads(got.from(), got.from(), got.from(), ClientActivity.NEVER, null)
                        : reads;
        long again =
                Math.clamp(
                        Math.min(got.to(), before.highest) - Math.max(got.from(), before.first),
                        0,
                        got.records());
        Reads after =
                new Reads(
                        before.first,
                        got.to(),
                        Math.max(before.highest, got.to()),
                        before.firstRecordAtMs == ClientActivity.NEVER && got.records() > 0
                                ? atMs
                                : before.firstRecordAtMs,
                        again > 0 && got.from() < before.next
                                ? repeated(before.repeats, got.from(), atMs)
                                : before.repeats);
        return new Tally(
                stored,
                storedAgain,
                fetched + got.records(),
                fetchedAgain + again,
                committed,
                after);
    }

    private static Repeats repeated(@Nullable Repeats before, long offset, long atMs) {
        return before != null && before.offset == offset
                ? new Repeats(before.times + 1, offset, before.inRow + 1, before.sinceMs, atMs)
                : new Repeats(before == null ? 1 : before.times + 1, offset, 1, atMs, atMs);
    }

    /// Adds the fetches of a later consumer that has turned out to be the same client.
    public Tally withFetchesOf(Tally later) {
        Reads both =
                reads == null || later.reads == null
                        ? (reads == null ? later.reads : reads)
                        : new Reads(
                                reads.first,
                                later.reads.next,
                                Math.max(reads.highest, later.reads.highest),
                                reads.firstRecordAtMs,
                                reads.repeats);
        return new Tally(
                stored,
                storedAgain,
                fetched + later.fetched,
                fetchedAgain + later.fetchedAgain,
                Math.max(committed, later.committed),
                both);
    }
}
