package dev.vitrine.picture.details.groups;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/// A group's history, sorted into a row for each member and a lane for each partition.
///
/// A member that left and joined again with another id keeps its row.
///
/// @param past the unsorted history
/// @param rows in the order in which the members joined
/// @param ids all partitions that had an owner or that the group reads, in order
/// @param rowOf the number of a member's row, by member id
/// @param holds the ownerships of each row, followed by one list for partitions without an owner;
///   each list in the order of the end times, open ownerships last
/// @param open for each list in `holds`, the ownerships that last until now
/// @param lastEnded for each partition, the newest ownership that has ended
record GroupRows(
        GroupHistory past,
        List<Row> rows,
        List<TopicPartition> ids,
        Map<String, Integer> rowOf,
        List<List<Hold>> holds,
        List<List<Hold>> open,
        Map<TopicPartition, Hold> lastEnded) {

    /// @param members the members that used this row, in order of time; at least one
    record Row(List<MemberPast> members) {
        MemberPast last() {
            return members.getLast();
        }

        /// Whether a member of this row was in the group during a time span.
        boolean wasHere(long fromMs, long toMs) {
            return members.stream()
                    .anyMatch(member ->
                            (member.isHere() || member.leftMs() >= fromMs)
                                    && member.joinedMs() <= toMs);
        }
    }

    static GroupRows of(GroupHistory past) {
        List<List<MemberPast>> rows = new ArrayList<>();
        Map<String, Integer> rowOf = new TreeMap<>();
        for (MemberPast member : past.members()) {
            int row = rowOfRejoinedMember(rows, member);
            if (row < 0) {
                row = rows.size();
                rows.add(new ArrayList<>());
            }
            rows.get(row).add(member);
            rowOf.put(member.memberId(), row);
        }
        List<List<Hold>> holds = new ArrayList<>();
        for (int i = 0; i <= rows.size(); i++) {
            holds.add(new ArrayList<>());
        }
        TreeSet<TopicPartition> ids = new TreeSet<>();
        for (List<Hold> some : List.of(past.ended(), past.open())) {
            for (Hold hold : some) {
                ids.add(hold.id());
                // A member that is no longer remembered has no row.
                int row =
                        hold.memberId().isEmpty()
                                ? rows.size()
                                : rowOf.getOrDefault(hold.memberId(), -1);
                if (row >= 0) {
                    holds.get(row).add(hold);
                }
            }
        }
        Map<TopicPartition, Hold> lastEnded = new TreeMap<>();
        past.ended().forEach(hold -> lastEnded.put(hold.id(), hold));
        return new GroupRows(
                past,
                rows.stream().map(Row::new).toList(),
                List.copyOf(ids),
                rowOf,
                holds,
                holds.stream().map(row -> row.stream().filter(Hold::isOpen).toList()).toList(),
                lastEnded);
    }

    private static int rowOfRejoinedMember(List<List<MemberPast>> rows, MemberPast member) {
        for (int i = 0; i < rows.size(); i++) {
            MemberPast last = rows.get(i).getLast();
            if (last.name().equals(member.name())
                    && !last.isHere()
                    && last.leftMs() <= member.joinedMs()) {
                return i;
            }
        }
        return -1;
    }

    /// The row for partitions without an owner.
    int unownedRow() {
        return rows.size();
    }
}
