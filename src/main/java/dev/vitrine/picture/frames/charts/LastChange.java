package dev.vitrine.picture.frames.charts;

import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The last join or leave of a group member, with the partitions' owners from then until all
/// partitions had a reader again.
///
/// @param atMs when the member joined or left
/// @param member null if there has been only one member
/// @param joined whether the member joined; otherwise it left
/// @param holds the ownership intervals since then: one for each time that a member read a
///   partition, and one for each time that a partition was unowned
/// @param settledMs when the group had settled again, or now
record LastChange(
        GroupView group,
        long atMs,
        @Nullable MemberPast member,
        boolean joined,
        List<Hold> holds,
        long settledMs) {
    static LastChange of(GroupView group, long nowMs) {
        GroupHistory past = group.past();
        List<Hold> holds = joined(past);
        MemberPast last =
                past.members().stream()
                        .max(Comparator.comparingLong(LastChange::changedMs))
                        .orElse(null);
        long atMs = last == null ? nowMs : changedMs(last);
        boolean isFirst = past.members().size() < 2;
        return new LastChange(
                group,
                atMs,
                isFirst ? null : last,
                last != null && last.isHere(),
                holds.stream()
                        .filter(hold -> isFirst ? isRead(hold) : hold.until(nowMs) >= atMs)
                        .toList(),
                isFirst ? atMs : settledMs(group, atMs, nowMs));
    }

    private static boolean isRead(Hold hold) {
        return hold.isOpen() && hold.ownership() != Ownership.UNOWNED;
    }

    private static long changedMs(MemberPast member) {
        return Math.max(member.joinedMs(), member.leftMs());
    }

    private static long settledMs(GroupView group, long atMs, long nowMs) {
        GroupHistory past = group.past();
        boolean hasGap =
                past.open().stream().anyMatch(hold -> hold.ownership() == Ownership.UNOWNED);
        if (hasGap || group.state().isRebalancing()) {
            return nowMs;
        }
        long rebalancedMs =
                past.rebalances().stream().mapToLong(Rebalance::toMs).max().orElse(atMs);
        long readMs =
                past.ended().stream()
                        .filter(hold -> hold.ownership() == Ownership.UNOWNED)
                        .mapToLong(Hold::toMs)
                        .max()
                        .orElse(atMs);
        return Math.max(atMs, Math.max(rebalancedMs, readMs));
    }

    /// The holds by start time, with adjacent holds of the same member and partition merged. A
    /// member still owns a partition while it gives it up or pauses.
    private static List<Hold> joined(GroupHistory past) {
        List<Hold> all = new ArrayList<>(past.ended());
        all.addAll(past.open());
        all.sort(Comparator.comparingLong(Hold::fromMs));
        List<Hold> joined = new ArrayList<>();
        Map<Object, Integer> last = new HashMap<>();
        for (Hold hold : all) {
            Integer place = last.get(hold.id());
            Hold before = place == null ? null : joined.get(place);
            if (place != null
                    && before != null
                    && before.memberId().equals(hold.memberId())
                    && before.toMs() == hold.fromMs()) {
                joined.set(
                        place,
                        new Hold(
                                hold.id(),
                                hold.memberId(),
                                before.ownership(),
                                before.fromMs(),
                                hold.toMs()));
            } else {
                last.put(hold.id(), joined.size());
                joined.add(hold);
            }
        }
        return joined;
    }

    /// The longest time that a partition had no reader since the change; 0 if there has been only
    /// one member.
    long longestGapMs() {
        if (member == null) {
            return 0;
        }
        return holds.stream()
                .filter(hold -> hold.ownership() == Ownership.UNOWNED)
                .mapToLong(hold -> hold.until(settledMs) - Math.max(atMs, hold.fromMs()))
                .filter(ms -> ms > 0)
                .max()
                .orElse(0);
    }

    /// The number of partitions that the group reads.
    int partitions() {
        return group.past().open().size();
    }

    /// How many partitions were taken from their readers since the change, however briefly.
    int stopped() {
        int lost = since().mapToInt(Rebalance::lost).sum();
        return member == null ? 0 : Math.min(lost, partitions());
    }

    boolean isNew(String memberId) {
        return member != null && joined && member.memberId().equals(memberId);
    }

    /// The client name of the member that joined or left; empty if there is none.
    String clientName() {
        return member == null ? "" : clientOf(member.memberId());
    }

    /// How many rebalances there have been since the change.
    long rebalances() {
        return since().count();
    }

    private Stream<Rebalance> since() {
        return group.past().rebalances().stream()
                .filter(each -> each.isOpen() || each.toMs() > atMs || each.fromMs() >= atMs);
    }

    /// The client name of a member; empty for an unknown member.
    String clientOf(String memberId) {
        return group.past().members().stream()
                .filter(each -> each.memberId().equals(memberId))
                .map(MemberPast::name)
                .findFirst()
                .orElse("");
    }
}
