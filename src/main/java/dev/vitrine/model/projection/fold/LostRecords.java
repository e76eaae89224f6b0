package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// Tracks the lost records of a partition. An offset does not identify a record, because a new
/// leader reuses the offsets of lost records. An offset and a leader epoch together do (KIP-101).
final class LostRecords implements Copyable {
    /// How many leader epochs and lost ranges are kept; the oldest are dropped.
    private static final int KEPT_MAX = 1_000;

    /// Records with consecutive offsets, which one leader wrote.
    record Written(int epoch, Range range) {}

    /// The offset range that each leader epoch has used, even if no log has these records any more.
    private final TreeMap<Integer, Range> used = new TreeMap<>();

    private List<Written> lost = List.of();

    /// Splits the offset range `bounds` of a log by leader epoch.
    static List<Written> byEpoch(List<EpochStart> epochs, Range bounds) {
        List<Written> found = new ArrayList<>();
        for (int i = 0; i < epochs.size(); i++) {
            long end = i + 1 < epochs.size() ? epochs.get(i + 1).startOffset() : bounds.to();
            Range range = common(new Range(epochs.get(i).startOffset(), end), bounds);
            if (range.size() > 0) {
                found.add(new Written(epochs.get(i).leaderEpoch(), range));
            }
        }
        return found;
    }

    /// Whether any replica has ever stored the record with this epoch and offset.
    boolean wasStored(int epoch, long offset) {
        Range range = used.get(epoch);
        return range != null && range.contains(offset);
    }

    /// Notes that a replica has stored these records.
    void stored(Written records) {
        used.merge(
                records.epoch(),
                records.range(),
                (one, other) ->
                        new Range(
                                Math.min(one.from(), other.from()),
                                Math.max(one.to(), other.to())));
        if (used.size() > KEPT_MAX) {
            used.pollFirstEntry();
        }
    }

    /// Marks acknowledged records at these offsets as lost. The event does not name their epoch. It
    /// closely follows the loss, so this method picks the newest records at these offsets that the
    /// leader lacks.
    void add(Range offsets, List<Written> ofLeader) {
        List<Written> all = new ArrayList<>(lost);
        List<Range> open = List.of(offsets);
        for (var epoch : used.descendingMap().entrySet()) {
            List<Written> found = new ArrayList<>();
            for (Range range : open) {
                found.add(new Written(epoch.getKey(), common(range, epoch.getValue())));
            }
            for (Written each : without(without(found, ofLeader), lost)) {
                all.add(each);
                open = minus(open, each.range());
            }
        }
        lost = List.copyOf(all.subList(Math.max(0, all.size() - KEPT_MAX), all.size()));
    }

    /// Removes the leader's records from the lost records. An unclean election can bring lost
    /// records back.
    void restore(List<Written> ofLeader) {
        lost = without(lost, ofLeader);
    }

    /// The offset ranges of the lost records that a log with these epochs and bounds contains, in
    /// ascending order.
    List<Range> among(List<EpochStart> epochs, Range bounds) {
        if (lost.isEmpty()) {
            return List.of();
        }
        List<Range> found = new ArrayList<>();
        for (Written held : byEpoch(epochs, bounds)) {
            for (Written gone : lost) {
                if (gone.epoch() == held.epoch()) {
                    found.add(common(gone.range(), held.range()));
                }
            }
        }
        return found.stream()
                .filter(range -> range.size() > 0)
                .sorted(Comparator.comparingLong(Range::from))
                .toList();
    }

    /// Removes each offset of `taken` from the first range that contains it. Two leaders can each
    /// lose a record at the same offset, and only one of those records can come back.
    static List<Range> withoutOnce(List<Range> ranges, Range taken) {
        List<Range> left = new ArrayList<>();
        List<Range> open = List.of(taken);
        for (Range range : ranges) {
            List<Range> rest = List.of(range);
            for (Range each : open) {
                rest = minus(rest, each);
            }
            left.addAll(rest);
            open = minus(open, range);
        }
        return List.copyOf(left);
    }

    private static List<Written> without(List<Written> records, List<Written> others) {
        List<Written> left = records.stream().filter(each -> each.range().size() > 0).toList();
        for (Written other : others) {
            List<Written> next = new ArrayList<>();
            for (Written each : left) {
                if (each.epoch() == other.epoch()) {
                    minus(each.range(), other.range())
                            .forEach(rest -> next.add(new Written(each.epoch(), rest)));
                } else {
                    next.add(each);
                }
            }
            left = next;
        }
        return List.copyOf(left);
    }

    private static List<Range> minus(List<Range> ranges, Range other) {
        return ranges.stream().flatMap(range -> minus(range, other).stream()).toList();
    }

    private static List<Range> minus(Range range, Range other) {
        Range before = new Range(range.from(), Math.min(range.to(), other.from()));
        Range after = new Range(Math.max(range.from(), other.to()), range.to());
        return List.of(before, after).stream().filter(rest -> rest.size() > 0).toList();
    }

    /// The intersection of two ranges. Its size is zero or negative if they do not overlap.
    private static Range common(Range one, Range other) {
        return new Range(Math.max(one.from(), other.from()), Math.min(one.to(), other.to()));
    }
}
