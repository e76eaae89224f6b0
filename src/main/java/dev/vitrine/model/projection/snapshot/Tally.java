package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.OffsetUse;

import org.jspecify.annotations.Nullable;

/// The record counts of one client in one partition, as the brokers have seen them. Each summary of
/// a producer or consumer is computed from its tallies.
///
/// @param stored the records that a leader has appended, whether or not the client got a response
/// @param storedAgain the stored records that the log already had
/// @param fetched the records that it has taken from the answers to its fetches, as a later fetch
///   or commit shows. Its program may have processed fewer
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
    /// @param next the offset after the last record that it has taken
    /// @param highest the offset after the furthest record that it has taken
    /// @param sent the offset after the last record of the newest answer
    /// @param untaken the records from `next` to `sent`. A library may drop them
    /// @param repeats null until the consumer asks for records that it was sent before
    public record Reads(
            long first,
            long next,
            long highest,
            long sent,
            long untaken,
            @Nullable Repeats repeats) {}

    /// How often in a row a consumer has asked for an offset that it was sent before.
    ///
    /// @param sinceMs the time of the first of these fetches
    /// @param atMs the time of the last one
    public record Repeats(long offset, long inRow, long sinceMs, long atMs) {}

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

    /// Counts the records below `offset` as taken, if the newest answer had them.
    public Tally afterTaking(long offset) {
        if (reads == null || offset <= reads.next || offset > reads.sent) {
            return this;
        }
        long records =
                offset == reads.sent ? reads.untaken : Math.min(reads.untaken, offset - reads.next);
        long again =
                Math.clamp(
                        Math.min(offset, reads.highest) - Math.max(reads.next, reads.first),
                        0,
                        records);
        return new Tally(
                stored,
                storedAgain,
                fetched + records,
                fetchedAgain + again,
                committed,
                new Reads(
                        reads.first,
                        offset,
                        Math.max(reads.highest, offset),
                        reads.sent,
                        reads.untaken - records,
                        reads.repeats));
    }

    /// Notes the answer to a fetch. Its records do not count as fetched yet.
    public Tally afterAnswer(OffsetUse got, long atMs) {
        Reads before =
                reads == null
                        ? new Reads(got.from(), got.from(), got.from(), got.from(), 0, null)
                        : reads;
        Repeats repeats =
                got.records() > 0 && got.from() < before.sent
                        ? repeated(before.repeats, got.from(), atMs)
                        : before.repeats;
        return new Tally(
                stored,
                storedAgain,
                fetched,
                fetchedAgain,
                committed,
                new Reads(
                        before.first,
                        got.from(),
                        before.highest,
                        got.to(),
                        got.records(),
                        repeats));
    }

    private static Repeats repeated(@Nullable Repeats before, long offset, long atMs) {
        return before != null && before.offset == offset
                ? new Repeats(offset, before.inRow + 1, before.sinceMs, atMs)
                : new Repeats(offset, 1, atMs, atMs);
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
                                later.reads.sent,
                                later.reads.untaken,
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
