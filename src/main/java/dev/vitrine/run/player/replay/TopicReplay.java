package dev.vitrine.run.player.replay;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// Recreates the topics of a replayed run, with their replicas on the same brokers. Topic changes
/// by the console, an outside program or Kafka itself become actions.
final class TopicReplay {
    /// For how long after an action the recording is searched for its topic.
    private static final long APPEARS_MS_MAX = 60_000;

    private final LongFunction<Snapshot> past;

    /// The topics after the actions so far.
    private final Map<String, TopicView> known = new TreeMap<>();

    /// The actions since the last [#changesIn].
    private final List<Action> own = new ArrayList<>();

    /// The names of the topics that existed when changes were last collected.
    private final Set<String> existed = new HashSet<>();

    /// @param start a snapshot with the topics that exist already
    TopicReplay(LongFunction<Snapshot> past, Snapshot start) {
        this.past = past;
        ofUsers(start).forEach(each -> known.put(each.name(), each));
        existed.addAll(known.keySet());
    }

    private static List<TopicView> ofUsers(Snapshot state) {
        return state.topics().stream()
                .filter(each -> !each.internal() && !each.partitions().isEmpty())
                .toList();
    }

    /// Returns the actions that repeat an action with the replica assignment of the first run.
    ///
    /// @param endMs the end of that run
    List<Action> withRecordedReplicas(Action action, long atMs, long endMs) {
        own.add(action);
        return switch (action) {
            case Action.CreateTopic(TopicPlan plan) ->
                    List.of(
                            first(plan.name(), plan.partitions(), atMs, endMs)
                                    .map(made -> creation(made, plan.settings()))
                                    .orElse(action));
            case Action.CreatePartitions more ->
                    List.of(
                            Optional.ofNullable(known.get(more.topic()))
                                    .filter(was -> was.partitions().size() < more.partitions())
                                    .flatMap(was ->
                                            first(more.topic(), more.partitions(), atMs, endMs)
                                                    .map(made -> growth(was, made)))
                                    .orElse(action));
            // The topic is created when it appears in the recording.
            case Action.Unawaited(Action.CreateTopic _) -> List.of();
            case Action.DeleteTopic(String topic) -> {
                known.remove(topic);
                yield List.of(action);
            }
            case Action.OfClient _, Action.SendRecord _ -> withTopicCreations(action, atMs, endMs);
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Break _,
                    Action.Time _ ->
                    List.of(action);
        };
    }

    /// Returns the action, preceded by the creation of its unknown topics. Otherwise Kafka would
    /// create them automatically, on any brokers.
    private List<Action> withTopicCreations(Action action, long atMs, long endMs) {
        List<Action> actions = new ArrayList<>();
        action.subjects().stream()
                .flatMap(each ->
                        each instanceof Subject.OfTopic it ? Stream.of(it.topic()) : Stream.empty())
                .filter(name -> !known.containsKey(name))
                .flatMap(name -> first(name, 1, atMs, endMs).stream())
                .filter(made -> !made.internal())
                .forEach(made -> actions.add(creation(made, made.configs())));
        actions.add(action);
        return actions;
    }

    /// Finds the topic in the recording soon after `atMs`, once it has at least this number of
    /// partitions. Empty if it does not appear.
    private Optional<TopicView> first(String name, int partitions, long atMs, long endMs) {
        for (long ms = 16; ms < APPEARS_MS_MAX; ms *= 2) {
            TopicView made = past.apply(Math.min(atMs + ms, endMs)).topic(name);
            if (made != null && made.partitions().size() >= partitions) {
                return Optional.of(made);
            }
        }
        return Optional.empty();
    }

    private Action creation(TopicView made, Map<String, String> settings) {
        known.put(made.name(), made);
        return new Action.CreateTopic(
                new TopicPlan(
                        made.name(),
                        made.partitions().size(),
                        target(made.partitions().getFirst()).size(),
                        replicasFrom(0, made),
                        settings));
    }

    private static Action growth(TopicView was, TopicView is) {
        return new Action.CreatePartitions(
                is.name(), is.partitions().size(), replicasFrom(was.partitions().size(), is));
    }

    /// The replica lists of the partitions from number `first` on. Empty if their lengths differ,
    /// which Kafka accepts only in a reassignment.
    private static List<List<Integer>> replicasFrom(int first, TopicView topic) {
        List<List<Integer>> all =
                topic.partitions().stream().skip(first).map(TopicReplay::target).toList();
        return all.stream().map(List::size).distinct().count() == 1 ? all : List.of();
    }

    private static List<Integer> target(PartitionView partition) {
        return partition.replicas().stream()
                .filter(each -> !partition.removing().contains(each))
                .toList();
    }

    /// Returns actions for the topic changes since the last call that no recorded action explains.
    List<Action> changesIn(Snapshot now) {
        List<Action> changes = new ArrayList<>();
        for (String name : List.copyOf(known.keySet())) {
            if (now.topic(name) == null && existed.remove(name)) {
                known.remove(name);
                changes.add(new Action.DeleteTopic(name));
            }
        }
        existed.clear();
        for (TopicView is : ofUsers(now)) {
            TopicView was = known.put(is.name(), is);
            existed.add(is.name());
            if (was == null) {
                changes.add(creation(is, is.configs()));
            } else {
                addChanges(changes, was, is, now);
            }
        }
        changes.removeIf(change -> own.stream().anyMatch(action -> explains(action, change)));
        own.clear();
        return changes;
    }

    private static void addChanges(
            List<Action> changes, TopicView was, TopicView is, Snapshot now) {
        if (is.partitions().size() > was.partitions().size()) {
            changes.add(growth(was, is));
        }
        Set<String> settings = new TreeSet<>(was.configs().keySet());
        settings.addAll(is.configs().keySet());
        // A move brings its own throttle.
        settings.removeIf(each -> each.endsWith(".replication.throttled.replicas"));
        settings.stream()
                .filter(each -> !Objects.equals(was.configs().get(each), is.configs().get(each)))
                .forEach(each ->
                        changes.add(
                                new Action.Configure(
                                        new Owner.Topic(is.name()), each, is.configs().get(each))));
        for (int i = 0; i < Math.min(was.partitions().size(), is.partitions().size()); i++) {
            PartitionView before = was.partitions().get(i);
            PartitionView after = is.partitions().get(i);
            if (!target(before).equals(target(after))) {
                changes.add(
                        new Action.Reassign(
                                after.id(), target(after), throttleOf(after.id(), now)));
            }
            if (after.leader() != before.leader()
                    && after.leader() == after.preferredLeader()
                    && after.isr().contains(before.leader())) {
                changes.add(new Action.Elect(after.id(), false));
            }
        }
    }

    /// The limit that has held back the newest move of a partition.
    private static int throttleOf(TopicPartition id, Snapshot now) {
        return now.diagnostics().episodes().reversed().stream()
                .filter(each -> each.kind() == Episode.Kind.MOVE && each.partitions().contains(id))
                .limit(1)
                .flatMap(each -> each.phases().stream())
                .map(each ->
                        each.detail() instanceof PhaseDetail.Throttle(long rate)
                                ? Math.clamp(rate, 1, Integer.MAX_VALUE)
                                : Action.Reassign.NO_THROTTLE)
                .max(Comparator.naturalOrder())
                .orElse(Action.Reassign.NO_THROTTLE);
    }

    private static boolean explains(Action action, Action change) {
        if (action instanceof Action.CreatePartitions more) {
            return change instanceof Action.CreatePartitions same
                    && same.topic().equals(more.topic())
                    && same.partitions() == more.partitions();
        }
        if (action instanceof Action.Reassign move && change instanceof Action.Reassign found) {
            return move.partition().equals(found.partition())
                    && move.replicas().equals(found.replicas());
        }
        return action instanceof Action.RemoveBroker
                ? change instanceof Action.Reassign || change instanceof Action.Elect
                : action.equals(change);
    }
}
