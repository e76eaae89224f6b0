package dev.vitrine.run.player;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ClientEffect;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.action.ActionLog;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// Decides from the state of the cluster and its clients whether an action has taken effect,
/// whoever ran it.
final class ActionEffects {
    enum Effect {
        MISSING,
        THERE,
        /// The state does not show the effect, for example of sent records.
        INVISIBLE;

        static Effect of(boolean isThere) {
            return isThere ? THERE : MISSING;
        }
    }

    private final Cluster cluster;
    private final Workload workload;
    private final ActionLog actionLog;

    ActionEffects(Cluster cluster, Workload workload, ActionLog actionLog) {
        this.cluster = cluster;
        this.workload = workload;
        this.actionLog = actionLog;
    }

    /// @param action names its brokers by their ids
    Effect of(Action action, Snapshot now) {
        return switch (action) {
            case Action.Break(FaultTemplate template) -> of(template.fault());
            case Action.Unawaited(Action.Administrative request) -> of(request, now);
            case Action.CreateTopic(TopicPlan plan) ->
                    Effect.of(isLike(plan, now.topic(plan.name())));
            case Action.CreatePartitions(String name, int partitions, var _) -> {
                TopicView topic = now.topic(name);
                yield Effect.of(topic != null && topic.partitions().size() >= partitions);
            }
            case Action.SetUser(String user, boolean exists) ->
                    Effect.of(workload.users().exists(user) == exists);
            case Action.SetAcl(var acl, boolean exists) ->
                    Effect.of(now.rights().acls().contains(acl) == exists);
            case Action.RemoveBroker(int broker) -> Effect.of(state(broker) == null);
            case Action.DeleteGroup(String name) -> Effect.of(now.group(name) == null);
            case Action.DeleteTopic(String name) -> Effect.of(now.topic(name) == null);
            case Action.Reassign(var id, List<Integer> replicas, int _) -> {
                PartitionView view = now.partition(id.topic(), id.partition());
                yield Effect.of(
                        view != null
                                && view.replicas().stream()
                                        .filter(each -> !view.removing().contains(each))
                                        .toList()
                                        .equals(replicas));
            }
            case Action.Elect(var id, boolean unclean) -> {
                PartitionView view = now.partition(id.topic(), id.partition());
                yield Effect.of(
                        view != null
                                && !view.isOffline()
                                && (unclean || view.leader() == view.preferredLeader()));
            }
            case Action.SetOffsets(NewOffsets offsets) when !isVisible(offsets) -> Effect.INVISIBLE;
            case Action.SetOffsets(NewOffsets offsets) -> Effect.of(isCommitted(offsets, now));
            case Action.SendRecord _ -> Effect.INVISIBLE;
            case Action.Configure configure -> Effect.of(isSet(configure, now));
            case Action.StartProducer(var plan) ->
                    Effect.of(isLike(plan, workload.producerPlan(plan.name())));
            case Action.StartConsumer(var plan) ->
                    Effect.of(isLike(plan, workload.consumerPlan(plan.name())));
            case Action.Transact(String producer, TransactionCall call) ->
                    Effect.of(workload.lastCall(producer) == call);
            case Action.OfRunningClient it -> of(it.effect(), it.client());
            case Action.OfProgram _,
                    Action.OfTable _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Time _ ->
                    Effect.INVISIBLE;
        };
    }

    private Effect of(ClientEffect wanted, String client) {
        return switch (wanted) {
            case STARTS -> Effect.of(isRunning(client));
            case STOPS, CRASHES -> Effect.of(!isRunning(client));
            case PAUSES -> Effect.of(workload.isPaused(client));
            case RESUMES -> Effect.of(isRunning(client) && !workload.isPaused(client));
            case NONE -> Effect.INVISIBLE;
        };
    }

    private boolean isRunning(String client) {
        return workload.clients().contains(client);
    }

    /// Compares the plans without their Kafka settings, because a user starts clients with other
    /// defaults.
    private static boolean isLike(ProducerPlan wanted, @Nullable ProducerPlan running) {
        return running != null
                && running.topic().equals(wanted.topic())
                && running.partition() == wanted.partition()
                && running.login().equals(wanted.login())
                && running.acks().equals(wanted.acks())
                && running.keys().equals(wanted.keys())
                && running.values().equals(wanted.values())
                && running.recordsPerSecond() == wanted.recordsPerSecond()
                && running.transactionalId().equals(wanted.transactionalId());
    }

    private static boolean isLike(ConsumerPlan wanted, @Nullable ConsumerPlan running) {
        return running != null
                && running.topics().equals(wanted.topics())
                && running.group().equals(wanted.group())
                && running.share() == wanted.share()
                && running.login().equals(wanted.login())
                && running.commit() == wanted.commit()
                && running.processingMs() == wanted.processingMs()
                && running.stuckAfter() == wanted.stuckAfter()
                && running.failures().equals(wanted.failures())
                && running.output().equals(wanted.output());
    }

    private static boolean isLike(TopicPlan plan, @Nullable TopicView topic) {
        if (topic == null || topic.partitions().isEmpty()) {
            return false;
        }
        TopicPlan made = TopicPlan.of(topic);
        return made.partitions() == plan.partitions()
                && made.replicationFactor() == plan.replicationFactor()
                && (plan.replicas().isEmpty() || plan.replicas().equals(made.replicas()))
                && made.settings().entrySet().containsAll(plan.settings().entrySet());
    }

    /// Whether a snapshot can show this offset reset. A refused reset leaves no state, and a
    /// snapshot has no timestamps.
    private static boolean isVisible(NewOffsets wanted) {
        return !wanted.mayFail() && !(wanted.position() instanceof Position.Time);
    }

    private static boolean isCommitted(NewOffsets wanted, Snapshot now) {
        TopicView topic = now.topic(wanted.topic());
        GroupView group = now.group(wanted.group());
        if (topic == null || group == null) {
            return false;
        }
        List<PartitionView> partitions =
                topic.partitions().stream()
                        .filter(each ->
                                wanted.isOfAllPartitions()
                                        || wanted.partition() == each.id().partition())
                        .toList();
        return partitions.stream()
                .allMatch(partition -> {
                    ReplicaView log = partition.log(partition.leader());
                    return log != null
                            && group.lags().stream()
                                    .anyMatch(lag ->
                                            lag.id().equals(partition.id())
                                                    && lag.committed()
                                                            == offset(wanted.position(), log));
                });
    }

    private static long offset(Position position, ReplicaView log) {
        return switch (position) {
            case Position.Beginning() -> log.logStartOffset();
            case Position.End() -> log.highWatermark();
            case Position.At(long offset) -> offset;
            case Position.Time _ ->
                    throw new IllegalArgumentException("a time has no known offset");
        };
    }

    /// Whether a setting has the wanted value. The snapshot has only the settings of topics. For
    /// brokers and groups, the last value in the action log counts.
    private boolean isSet(Action.Configure wanted, Snapshot now) {
        if (wanted.owner() instanceof Owner.Topic(String name)) {
            TopicView topic = now.topic(name);
            return topic != null
                    && Objects.equals(topic.configs().get(wanted.setting()), wanted.value());
        }
        if (wanted.owner() instanceof Owner.Producer(String name)) {
            ProducerPlan plan = workload.producerPlan(name);
            return plan != null
                    && Objects.equals(plan.settings().get(wanted.setting()), wanted.value());
        }
        return actionLog.actionsUntil(Long.MAX_VALUE).stream()
                .map(ActionLog.Done::action)
                .filter(Action.Configure.class::isInstance)
                .map(Action.Configure.class::cast)
                .filter(each ->
                        each.owner().equals(wanted.owner())
                                && each.setting().equals(wanted.setting()))
                .reduce((_, later) -> later)
                .filter(wanted::equals)
                .isPresent();
    }

    // ---- faults --------------------------------------------------------------------------------

    private Effect of(Fault fault) {
        return switch (fault) {
            case Fault.Kill(int node, boolean _) -> isIn(node, NodeStatus.State.DOWN);
            case Fault.Stop(int node) -> isIn(node, NodeStatus.State.DOWN);
            case Fault.Restart(int node) -> isIn(node, NodeStatus.State.RUNNING);
            case Fault.Resume(int node) -> isIn(node, NodeStatus.State.RUNNING);
            case Fault.Pause(int node) -> isIn(node, NodeStatus.State.PAUSED);
            // A counted fault may be over before it is checked.
            case Fault.Fail fail when fail.isCounted() -> Effect.INVISIBLE;
            case Fault.OfLinks links -> Effect.of(isInEffect(links));
            case Fault.OfMachine _ ->
                    cluster.faults().contains(fault) ? Effect.THERE : Effect.INVISIBLE;
            case Fault.OfFrame _ -> Effect.INVISIBLE;
        };
    }

    private Effect isIn(int node, NodeStatus.State state) {
        return Effect.of(state(node) == state);
    }

    private boolean isInEffect(Fault.OfLinks fault) {
        Links now = links();
        boolean isRejected =
                switch (fault) {
                    case Fault.Heal heal -> now.outlasting(heal).isPresent();
                    case Fault.Release release -> now.outlasting(release).isPresent();
                    default -> false;
                };
        return !isRejected && now.with(fault).equals(now);
    }

    /// Null if there is no such node.
    NodeStatus.@Nullable State state(int node) {
        return cluster.nodes().stream()
                .filter(each -> each.node() == node)
                .findFirst()
                .map(NodeStatus::state)
                .orElse(null);
    }

    /// The faults of links that are in effect.
    Links links() {
        Links links = Links.CLEAR;
        for (Fault fault : cluster.faults()) {
            if (fault instanceof Fault.OfLinks of) {
                links = links.with(of);
            }
        }
        return links;
    }
}
