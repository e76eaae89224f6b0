package dev.vitrine.picture.details.groups;

import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Computes how many partitions a member owned over time.
final class GroupRibbon {
    private GroupRibbon() {}

    /// A time span in which the member's partition counts do not change.
    ///
    /// @param counts the number of partitions by kind of ownership, without zeros
    record Step(long fromMs, long toMs, Map<Ownership, Integer> counts) {
        int total() {
            return counts.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /// The steps between two changes, without times in which the member had no partitions.
    ///
    /// @param holds in the order of their ends
    static List<Step> steps(List<Hold> holds, long fromMs, long toMs, long nowMs) {
        List<Hold> seen = new ArrayList<>();
        TreeSet<Long> changes = new TreeSet<>();
        for (int i = holds.size() - 1; i >= 0; i--) {
            Hold hold = holds.get(i);
            long until = Math.min(toMs, hold.until(nowMs));
            long from = Math.max(fromMs, hold.fromMs());
            if (!hold.isOpen() && hold.toMs() < fromMs) {
                break;
            }
            if (from < until) {
                seen.add(hold);
                changes.add(from);
                changes.add(until);
            }
        }
        List<Long> times = List.copyOf(changes);
        List<Map<Ownership, Integer>> counts = new ArrayList<>();
        for (int i = 0; i < times.size(); i++) {
            counts.add(new EnumMap<>(Ownership.class));
        }
        for (Hold hold : seen) {
            int first = Collections.binarySearch(times, Math.max(fromMs, hold.fromMs()));
            long until = Math.min(toMs, hold.until(nowMs));
            for (int i = first; i < times.size() && times.get(i) < until; i++) {
                counts.get(i).merge(hold.ownership(), 1, Integer::sum);
            }
        }
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i + 1 < times.size(); i++) {
            Map<Ownership, Integer> current = counts.get(i);
            Step last = steps.isEmpty() ? null : steps.getLast();
            if (last != null && last.toMs() == times.get(i) && last.counts().equals(current)) {
                steps.removeLast();
                steps.add(new Step(last.fromMs(), times.get(i + 1), current));
            } else if (!current.isEmpty()) {
                steps.add(new Step(times.get(i), times.get(i + 1), current));
            }
        }
        return steps;
    }
}
