package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A change that takes several steps: a failover, a broker's return, an election or a rebalance.
/// One cause gives one episode, however many partitions or groups it affects.
///
/// @param id the episode's sequence number in its run
/// @param subjects the broker that fails or returns, the groups that rebalance, or the cluster
/// @param phases the phases that have begun, in the order of their first events; at least one
/// @param changes the sequence numbers of its [ClusterChange]s of leaders, in-sync replicas and
///   groups
/// @param awaited the step that has to come before the episode is over; null for none
/// @param dueMs the episode is stuck if the awaited step has not come by then
public record Episode(
        long id,
        Kind kind,
        List<Subject> subjects,
        List<Phase> phases,
        List<Long> changes,
        @Nullable Step awaited,
        long dueMs) {

    /// The maximum number of episodes in a snapshot; the newest are kept.
    public static final int EPISODES_MAX = 100;

    /// The maximum number of phases in one episode. A group that goes on rebalancing begins another
    /// episode.
    public static final int PHASES_MAX = 8;

    public enum Kind {
        FAILOVER,
        RETURN,
        /// Leaders change although no broker fails or returns.
        ELECTION,
        REBALANCE
    }

    public enum Step {
        BROKER_DIES,
        BROKER_STOPS,
        BROKER_PAUSES,
        BROKER_IS_CUT_OFF,
        /// A watched broker does not answer.
        BROKER_IS_SILENT,
        NEW_CONTROLLER,
        NO_HEARTBEAT,
        /// The controller changes leaders and in-sync replicas.
        DECISION,
        CLIENTS_FOLLOW,
        BROKER_RETURNS,
        TRUNCATION,
        COPYING,
        IN_SYNC,
        MEMBER_JOINS,
        MEMBER_REJOINS,
        TOPIC_CHANGES,
        MEMBER_LEAVES,
        /// A member has ended without leaving its group.
        MEMBER_IS_MISSED,
        MEMBER_IS_REMOVED,
        REVOCATION,
        ASSIGNMENT,
        READING
    }

    /// The position of an event in the run.
    ///
    /// @param events the number of events up to this one, as in [Snapshot.Counters#events]
    public record Mark(long events, long atMs) {}

    /// The leader or the owner of a partition, or the coordinator of a group, before and after a
    /// phase.
    ///
    /// @param from a node or a client; null for nobody, like `to`. When reading resumes, `from` is
    ///   the group if the group has committed an offset
    /// @param isUnclean whether the new leader was neither in sync nor eligible
    public record Move(
            Subject subject, @Nullable Subject from, @Nullable Subject to, boolean isUnclean) {

        /// Null for a group.
        public @Nullable TopicPartition partition() {
            return subject instanceof Subject.OfPartition(String topic, int number)
                    ? new TopicPartition(topic, number)
                    : null;
        }
    }

    /// One step of an episode.
    ///
    /// @param last its newest event before the next phase began
    /// @param authority the node that is the controller; in a rebalance, the coordinator; -1 if
    ///   unknown
    /// @param actors the nodes or clients that take the step
    /// @param moves one move for each partition or group that the step affects; none for Kafka's
    ///   internal topics
    /// @param why the time limit of a wait, or the reason of a decision or a removal
    /// @param isPartial whether clients that have to take this step too have not taken it
    public record Phase(
            Step step,
            Mark first,
            Mark last,
            int authority,
            List<Subject> actors,
            List<Move> moves,
            Reason why,
            boolean isPartial) {

        public List<Move> movesOfPartitions() {
            return moves.stream()
                    .filter(each -> each.subject() instanceof Subject.OfPartition)
                    .toList();
        }
    }

    public long beganAtMs() {
        return phases.getFirst().first().atMs();
    }

    public boolean isStuck(long nowMs) {
        return awaited != null && nowMs >= dueMs;
    }

    /// The broker that fails or returns; -1 in other episodes.
    public int broker() {
        return subjects.getFirst() instanceof Subject.OfNode(int node) ? node : -1;
    }

    /// The first group that rebalances; empty in other episodes.
    public String group() {
        return subjects.getFirst() instanceof Subject.OfGroup(String name) ? name : "";
    }

    /// The partitions that take part in any of its phases.
    public Set<TopicPartition> partitions() {
        return phases.stream()
                .flatMap(phase -> phase.moves().stream())
                .flatMap(move -> Stream.ofNullable(move.partition()))
                .collect(Collectors.toSet());
    }

    /// Whether a client has turned to a new leader in this episode, at this time or later.
    public boolean wasFollowedBy(String client, long sinceMs) {
        return phases.stream()
                .anyMatch(each ->
                        each.step() == Step.CLIENTS_FOLLOW
                                && each.last().atMs() >= sinceMs
                                && each.actors().contains(new Subject.OfClient(client)));
    }

    public boolean has(Step step) {
        return phases.stream().anyMatch(each -> each.step() == step);
    }
}
