package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A change that takes several steps, such as a failover or a rebalance, or the way of one record.
/// One cause gives one episode, however many partitions or groups it affects.
///
/// @param id the episode's sequence number in its run
/// @param subjects the broker that fails or returns, the groups that rebalance, the partition of a
///   record, or the cluster
/// @param phases the phases that have begun, in the order of their first events; at least one
/// @param changes the sequence numbers of its [ClusterChange]s of leaders, in-sync replicas and
///   groups
/// @param awaited the step that has to come before the episode is over; null for none
/// @param dueMs the episode is stuck if the awaited step has not come by then
/// @param isSampled whether requests were left out meanwhile. Then no phase has arrows
public record Episode(
        long id,
        Kind kind,
        List<Subject> subjects,
        List<Phase> phases,
        List<Long> changes,
        @Nullable Step awaited,
        long dueMs,
        boolean isSampled) {

    /// The maximum number of episodes in a snapshot; the newest are kept.
    public static final int EPISODES_MAX = 100;

    /// The maximum number of phases in one episode. A group that goes on rebalancing begins another
    /// episode.
    public static final int PHASES_MAX = 12;

    /// The maximum number of arrows in one phase. Later messages are left out.
    public static final int ARROWS_MAX = 64;

    public enum Kind {
        FAILOVER,
        RETURN,
        /// Leaders change although no broker fails or returns.
        ELECTION,
        REBALANCE,
        /// Partitions get replicas on other brokers.
        MOVE,
        /// The way of one record. No snapshot has it: it is computed on request.
        RECORD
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

        /// Clients find their new leader or coordinator.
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

        /// The members of a classic group learn that it rebalances.
        MEMBERS_LEARN,
        /// A member or the coordinator computes the assignment.
        PLANNING,
        REVOCATION,
        /// Members get partitions.
        ASSIGNMENT,
        READING,
        MOVE_BEGINS,
        REPLICA_IS_DELETED,
        RECORD_GETS_PARTITION,
        RECORD_IS_REFUSED,
        RECORD_IS_APPENDED,
        RECORD_IS_COPIED,
        RECORD_IS_ACKNOWLEDGED,
        /// The leader recognises the record's batch, and does not store it again.
        RECORD_IS_SENT_AGAIN,
        RECORD_IS_STORED_AGAIN,
        TRANSACTION_COMMITS,
        TRANSACTION_ABORTS,
        RECORD_IS_FETCHED,
        RECORD_IS_FETCHED_AGAIN,
        RECORD_IS_COMMITTED,
        RECORD_IS_TRUNCATED,
        RECORD_IS_LOST;

        /// Whether the step begins with an action on a broker or a client, and its messages follow.
        public boolean isAction() {
            return this == BROKER_STOPS || this == BROKER_RETURNS || this == MEMBER_LEAVES;
        }

        /// Whether somebody decides in this step, so that the stage shows its result only
        /// afterwards.
        public boolean isDecision() {
            return this == NEW_CONTROLLER
                    || this == DECISION
                    || this == MEMBER_IS_REMOVED
                    || this == PLANNING;
        }
    }

    /// How a partition has got its leader.
    public enum Election {
        CLEAN,
        /// No replica was in sync or eligible, and the last leader came back (KIP-966).
        LAST_LEADER,
        UNCLEAN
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

    public record Move(
            Subject subject, @Nullable Subject from, @Nullable Subject to, Election election) {
        public Move(Subject subject, @Nullable Subject from, @Nullable Subject to) {
            this(subject, from, to, Election.CLEAN);
        }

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
    /// @param isPartial whether clients that have to take this step too have not taken it; in a
    ///   revocation, whether a member keeps partitions
    /// @param arrows in the order of their events
    public record Phase(
            Step step,
            Mark first,
            Mark last,
            int authority,
            List<Subject> actors,
            List<Move> moves,
            Reason why,
            boolean isPartial,
            List<Arrow> arrows,
            PhaseDetail detail) {
        public List<Arrow> arrows(Arrow.Kind kind) {
            return arrows.stream().filter(each -> each.kind() == kind).toList();
        }

        public List<Move> movesOfGroups() {
            return moves.stream()
                    .filter(each -> each.subject() instanceof Subject.OfGroup)
                    .toList();
        }

        /// A copy without what concerns coordinators. It begins with its first other message.
        private Phase withoutCoordinators() {
            List<Arrow> kept =
                    arrows.stream().filter(each -> !each.kind().isOfCoordinator()).toList();
            boolean beginsLater =
                    step == Step.CLIENTS_FOLLOW
                            && !kept.isEmpty()
                            && kept.getFirst().first().events() > first.events();
            Mark from = beginsLater ? kept.getFirst().first() : first;
            return new Phase(
                    step,
                    from,
                    last.events() < from.events() ? from : last,
                    authority,
                    actors,
                    movesOfPartitions(),
                    why,
                    isPartial,
                    kept,
                    detail);
        }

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

    /// A copy for a viewer who does not know groups yet.
    public Episode withoutCoordinators() {
        if (kind == Kind.REBALANCE
                || phases.stream().allMatch(each -> each.movesOfGroups().isEmpty())) {
            return this;
        }
        List<Phase> kept =
                phases.stream()
                        .map(Phase::withoutCoordinators)
                        .filter(each ->
                                each.step() != Step.CLIENTS_FOLLOW || !each.moves().isEmpty())
                        .toList();
        return new Episode(id, kind, subjects, kept, changes, awaited, dueMs, isSampled);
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
