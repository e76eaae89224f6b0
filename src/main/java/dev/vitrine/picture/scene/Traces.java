package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.PartitionPast;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/// Finds the leader changes and rebalances of the last seconds. They are too quick to watch, so
/// free play marks their results for a while.
public final class Traces {
    /// In the cluster's time, so a trace stays while time is paused.
    static final long SHOWN_MS = 8_000;

    private final long nowMs;
    private final boolean isOn;

    /// The leader that each partition had before its last change.
    private final Map<TopicPartition, Integer> formerLeaders = new HashMap<>();

    /// @param isOn false in a lesson, whose steps say what changed
    Traces(Snapshot snapshot, long nowMs, boolean isOn) {
        this.nowMs = nowMs;
        this.isOn = isOn;
        for (PartitionView partition : snapshot.partitions()) {
            PartitionPast.Election last = partition.past().election();
            if (last != null && isFresh(last.atMs()) && last.before() != partition.leader()) {
                formerLeaders.put(partition.id(), last.before());
            }
        }
    }

    private boolean isFresh(long atMs) {
        return isOn && nowMs - atMs < SHOWN_MS;
    }

    public boolean hasNewLeader(TopicPartition id) {
        return formerLeaders.containsKey(id);
    }

    public boolean hasJustLed(int node, TopicPartition id) {
        return formerLeaders.getOrDefault(id, -1) == node;
    }

    public boolean hasRebalanced(GroupView group) {
        List<GroupHistory.Rebalance> all = group.past().rebalances();
        return all.size() > 1 && !all.getLast().isOpen() && isFresh(all.getLast().toMs());
    }

    /// The previous owner of each partition that a recent rebalance gave to another client.
    private Map<TopicPartition, String> formerOwners(GroupView group) {
        return hasRebalanced(group) ? formerOwners(group, this::isFresh) : Map.of();
    }

    /// The previous owner of each moved partition that the stage marks. Free play marks recent
    /// moves. A lesson marks the moves in the step that starts or ends a member.
    public static Map<TopicPartition, String> formerOwners(StageScene scene, GroupView group) {
        if (!scene.options().isLesson()) {
            return scene.traces().formerOwners(group);
        }
        Map<TopicPartition, String> moved = lastFormerOwners(group);
        boolean isOfStep =
                scene.options().actions().stream().anyMatch(each -> causes(each, moved, group));
        return isOfStep && !scene.refersTo(Sign.CONTINUED) ? moved : Map.of();
    }

    /// Whether the action started a new owner or ended a previous owner of a moved partition.
    ///
    /// @param moved the previous owner of each moved partition
    private static boolean causes(
            Action action, Map<TopicPartition, String> moved, GroupView group) {
        Map<String, List<TopicPartition>> members = new LinkedHashMap<>();
        group.members().forEach(each -> members.put(each.clientId(), each.assignment()));
        if (action instanceof Action.StartConsumer(var plan)) {
            // The first member of a group takes no partition from another member.
            return members.size() > 1
                    && members.getOrDefault(plan.name(), List.of()).stream()
                            .anyMatch(moved::containsKey);
        }
        String ended = action.endedClient();
        return !ended.isEmpty() && moved.containsValue(ended) && !members.containsKey(ended);
    }

    /// The previous owners of the partitions that the last rebalance moved, however long ago.
    private static Map<TopicPartition, String> lastFormerOwners(GroupView group) {
        List<GroupHistory.Rebalance> all = group.past().rebalances();
        return formerOwners(group, atMs -> !all.isEmpty() && atMs >= all.getLast().fromMs());
    }

    /// Whether the last rebalance moved other partitions and not this one.
    public static boolean hasStayed(GroupView group, TopicPartition id) {
        Map<TopicPartition, String> moved = lastFormerOwners(group);
        return !moved.isEmpty() && !moved.containsKey(id);
    }

    private static Map<TopicPartition, String> formerOwners(
            GroupView group, LongPredicate isRecent) {
        Map<String, String> names = new HashMap<>();
        group.past().members().forEach(member -> names.put(member.memberId(), member.name()));
        Map<TopicPartition, String> last = new HashMap<>();
        for (Hold hold : group.past().ended()) {
            if (names.containsKey(hold.memberId())) {
                last.put(hold.id(), names.get(hold.memberId()));
            }
        }
        Map<TopicPartition, String> former = new HashMap<>();
        for (Hold hold : group.past().open()) {
            String before = last.get(hold.id());
            String owner = names.get(hold.memberId());
            if (isRecent.test(hold.fromMs())
                    && before != null
                    && owner != null
                    && !before.equals(owner)) {
                former.put(hold.id(), before);
            }
        }
        return former;
    }
}
