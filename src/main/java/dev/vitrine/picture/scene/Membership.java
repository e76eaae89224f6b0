package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Answers questions about a consumer's membership, from the history of its group.
public record Membership(StageClient client) {
    public static final String INSTANCE_ID = "group.instance.id";

    /// The partitions of a group that no member reads now.
    public static List<TopicPartition> unowned(GroupView group) {
        return group.past().open().stream()
                .filter(hold -> hold.ownership() == Ownership.UNOWNED)
                .map(Hold::id)
                .toList();
    }

    /// A member's assignment, without the partitions that it has given up or has not taken yet.
    static List<TopicPartition> owned(GroupView group, MemberView member) {
        Set<TopicPartition> unowned = new HashSet<>(unowned(group));
        return member.assignment().stream().filter(id -> !unowned.contains(id)).toList();
    }

    /// The client id of a member. If a client has replaced a static member, the coordinator still
    /// reports the former client's id.
    public static String clientOf(GroupView group, MemberView member) {
        for (MemberPast past : group.past().members()) {
            if (past.memberId().equals(member.memberId()) && !past.clientId().isEmpty()) {
                return past.clientId();
            }
        }
        return member.clientId();
    }

    public List<TopicPartition> assigned() {
        MemberView member = client.member();
        return member == null ? List.of() : member.assignment();
    }

    public List<TopicPartition> owned() {
        GroupView group = client.group();
        MemberView member = client.member();
        return group == null || member == null ? List.of() : owned(group, member);
    }

    /// Empty for a dynamic member.
    public String instanceId() {
        ClientView view = client.view();
        List<MemberPast> members = members();
        String known = members.isEmpty() ? "" : members.getLast().instanceId();
        return view == null ? known : view.settings().getOrDefault(INSTANCE_ID, known);
    }

    public boolean isThrownOut() {
        ClientView view = client.view();
        return view != null && view.inApp() && client.member() == null && hasLeft();
    }

    /// Whether the consumer has lost its membership since it started, even if it has rejoined.
    public boolean hasLeft() {
        return members().stream().anyMatch(member -> !member.isHere());
    }

    /// The static member that this consumer replaced; null for none, and after the next rebalance.
    public @Nullable MemberPast replaced() {
        List<MemberPast> members = members();
        if (members.isEmpty() || members.getLast().instanceId().isEmpty()) {
            return null;
        }
        MemberPast own = members.getLast();
        if (past().rebalances().stream().anyMatch(each -> each.fromMs() >= own.joinedMs())) {
            return null;
        }
        return past().members().stream()
                .filter(each -> each.instanceId().equals(own.instanceId()))
                .filter(each -> each.leftMs() == own.joinedMs())
                .findFirst()
                .orElse(null);
    }

    /// Whether it joined in the current rebalance.
    public boolean isNew() {
        List<MemberPast> members = members();
        return !members.isEmpty() && members.getLast().joinedMs() >= lastStableMs();
    }

    /// The partitions that the consumer gave up for the current rebalance.
    public List<TopicPartition> gaveBack() {
        List<Rebalance> rebalances = past().rebalances();
        return rebalances.isEmpty() || !rebalances.getLast().isOpen()
                ? List.of()
                : endedSince(holds(), rebalances.getLast().fromMs());
    }

    /// The partitions that the consumer gave up last.
    public List<TopicPartition> lastOwned() {
        List<Hold> holds = holds();
        return holds.isEmpty() ? List.of() : endedSince(holds, holds.getLast().toMs());
    }

    private static List<TopicPartition> endedSince(List<Hold> holds, long sinceMs) {
        return holds.stream()
                .filter(hold -> hold.toMs() >= sinceMs)
                .map(Hold::id)
                .distinct()
                .sorted()
                .toList();
    }

    /// When the newest finished rebalance ended.
    private long lastStableMs() {
        return past().rebalances().stream().mapToLong(Rebalance::toMs).max().orElse(0);
    }

    private List<Hold> holds() {
        List<String> ids = members().stream().map(MemberPast::memberId).toList();
        return past().ended().stream().filter(hold -> ids.contains(hold.memberId())).toList();
    }

    /// The consumer's memberships since its newest start, oldest first.
    private List<MemberPast> members() {
        ClientView view = client.view();
        long startedAtMs = view == null ? GroupHistory.NEVER : view.run().startedAtMs();
        return past().members().stream()
                .filter(member -> member.clientId().equals(client.name()))
                .filter(member -> member.joinedMs() >= startedAtMs)
                .toList();
    }

    private GroupHistory past() {
        GroupView group = client.group();
        return group == null ? GroupHistory.NONE : group.past();
    }
}
