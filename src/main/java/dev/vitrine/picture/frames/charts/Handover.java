package dev.vitrine.picture.frames.charts;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The member that read each partition of a group before, during and after its [LastChange], in
/// phases. A stop of a few milliseconds gets a whole phase, so that it is visible and is the same
/// in each run.
///
/// Phase 0 is the time before the change, and the last phase the time after it. Between them are
/// the moments in which partitions changed their readers, with a wait between two moments.
///
/// @param readers for each partition the member id in each phase; empty if no member reads it
record Handover(int phases, Map<TopicPartition, List<String>> readers) {
    /// Two times that are at least this far apart belong to different moments.
    private static final long WAIT_MS_MIN = 2_000;

    /// The maximum number of moments. Later times are merged into the last moment.
    private static final int MOMENTS_MAX = 3;

    /// An interruption of a partition's consumption, from when a member lost it until a member got
    /// it.
    ///
    /// @param next the id of the member that got it; empty while the partition is unowned
    /// @param regainedMs when that member got it, or now
    private record Stop(String former, long lostMs, String next, long regainedMs) {}

    /// A handover of one phase, with only the current readers.
    static Handover now(GroupView group) {
        Map<TopicPartition, List<String>> readers = new LinkedHashMap<>();
        group.past().open().forEach(hold -> readers.put(hold.id(), List.of(hold.memberId())));
        return new Handover(1, readers);
    }

    static Handover of(LastChange change, long nowMs) {
        GroupHistory past = change.group().past();
        Map<TopicPartition, List<Stop>> stops = new LinkedHashMap<>();
        TreeSet<Long> times = new TreeSet<>(List.of(change.atMs()));
        for (Hold open : past.open()) {
            List<Stop> own =
                    stops(past, open, nowMs).stream()
                            .filter(stop ->
                                    stop.regainedMs > change.atMs() || stop.lostMs >= change.atMs())
                            .toList();
            stops.put(open.id(), own);
            own.forEach(stop ->
                    times.addAll(List.of(Math.max(change.atMs(), stop.lostMs), stop.regainedMs)));
        }
        List<Long> moments = moments(times);
        int phases = 2 * moments.size() + 1;
        Map<TopicPartition, List<String>> readers = new LinkedHashMap<>();
        for (Hold open : past.open()) {
            List<Stop> own = stops.getOrDefault(open.id(), List.of());
            String[] lane = new String[phases];
            Arrays.fill(lane, own.isEmpty() ? open.memberId() : own.getFirst().former);
            int stopped = 0;
            for (Stop stop : own) {
                int from = Math.max(stopped, phase(moments, stop.lostMs));
                stopped = phase(moments, stop.regainedMs);
                Arrays.fill(lane, from, phases, "");
                Arrays.fill(lane, stopped + 1, phases, stop.next);
            }
            readers.put(open.id(), List.of(lane));
        }
        return new Handover(phases, readers);
    }

    /// The stops of a partition, oldest first. A member that gives a partition up and gets it back
    /// within a millisecond has two holds of the same kind in a row.
    private static List<Stop> stops(GroupHistory past, Hold open, long nowMs) {
        List<Hold> holds =
                Stream.concat(past.ended().stream(), Stream.of(open))
                        .filter(hold ->
                                hold.id().equals(open.id())
                                        && hold.ownership() != Ownership.UNOWNED)
                        .toList();
        List<Stop> stops = new ArrayList<>();
        for (int i = 1; i < holds.size(); i++) {
            Hold before = holds.get(i - 1);
            Hold after = holds.get(i);
            if (!before.memberId().equals(after.memberId())
                    || before.toMs() < after.fromMs()
                    || before.ownership() == after.ownership()) {
                stops.add(
                        new Stop(
                                before.memberId(),
                                before.toMs(),
                                after.memberId(),
                                after.fromMs()));
            }
        }
        if (!holds.isEmpty() && !holds.getLast().isOpen()) {
            Hold last = holds.getLast();
            stops.add(new Stop(last.memberId(), last.toMs(), "", Math.max(nowMs, last.toMs())));
        }
        return stops;
    }

    /// Clusters the sorted times into moments, and returns the start time of each.
    private static List<Long> moments(Set<Long> times) {
        List<Long> moments = new ArrayList<>();
        long last = 0;
        for (long time : times) {
            if (moments.isEmpty() || (time - last >= WAIT_MS_MIN && moments.size() < MOMENTS_MAX)) {
                moments.add(time);
            }
            last = time;
        }
        return moments;
    }

    private static int phase(List<Long> moments, long atMs) {
        long begun = moments.stream().filter(each -> each <= atMs).count();
        return 2 * (int) Math.max(1, begun) - 1;
    }

    boolean showsChange() {
        return phases > 1;
    }

    boolean isWait(int phase) {
        return phase % 2 == 0 && phase > 0 && phase < phases - 1;
    }

    /// The partitions that a member reads in a phase.
    List<TopicPartition> of(String memberId, int phase) {
        return readers.entrySet().stream()
                .filter(each -> each.getValue().get(phase).equals(memberId))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The partitions that a member had before the change, and that have no reader in some phase.
    List<TopicPartition> givenUp(String memberId) {
        return of(memberId, 0).stream()
                .filter(id -> readers.getOrDefault(id, List.of()).contains(""))
                .toList();
    }
}
