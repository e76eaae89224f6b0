package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.Event.PartitionChanged;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.news.News.Kind;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.IntFunction;

/// Drafts the news sentence for a change of a partition's leader, in-sync replicas or records.
record PartitionNews(List<ClusterChange> all, ClusterChange change, TopicPartition id) {
    /// The longest time that a controller election delays a fencing while a majority of the voters
    /// runs.
    private static final long ELECTION_MS_MAX = 6_000;

    /// Null for a change that is not about a partition.
    static @Nullable TopicPartition partitionOf(ClusterChange change) {
        return switch (change.about()) {
            case Subject.OfPartition(String topic, int number) -> new TopicPartition(topic, number);
            case Subject.OfReplica(String topic, int number, int _) ->
                    new TopicPartition(topic, number);
            default -> null;
        };
    }

    @Nullable Draft draft() {
        return switch (change.effect()) {
            case ChangeEffect.RecordsLost() ->
                    Draft.of(
                            Kind.LOSS,
                            Message.of(
                                    "%s lost records, because its leader does not have them", id));
            case ChangeEffect.RecordsRestored() ->
                    Draft.of(
                            Kind.RESTORED,
                            Message.of(
                                    "Lost records of %s are back, because a broker that still had"
                                            + " them became its leader",
                                    id));
            case ChangeEffect.PartitionMoved moved -> moved(moved);
            case ChangeEffect.LogTruncated(int broker) ->
                    Draft.of(
                            Kind.TRUNCATION,
                            Message.of(
                                    "Broker %s had records that the leader of %s does not have, so"
                                            + " it deleted them",
                                    broker, id));
            case ChangeEffect.RecordsDeleted(long before, Reason why) ->
                    Draft.of(
                            Kind.RETENTION,
                            Message.of(
                                    switch (why) {
                                        case Reason.RecordsTooOld _ ->
                                                "Kafka deleted the records of %s before offset %s,"
                                                        + " because they were too old";
                                        case Reason.LogTooLarge _ ->
                                                "Kafka deleted the records of %s before offset %s,"
                                                        + " because there were too many";
                                        default ->
                                                "The records of %s before offset %s were deleted";
                                    },
                                    id,
                                    before));
            case ChangeEffect.LogCompacted(long records) ->
                    Draft.of(
                            Kind.COMPACTION,
                            records == 0
                                    ? Message.of(
                                            "Kafka deleted records of %s, because newer ones have"
                                                    + " the same key",
                                            id)
                                    : Message.of(
                                            "Compaction removed %s older {record|records} of %s,"
                                                    + " because newer ones have the same key",
                                            records, id));
            default -> null;
        };
    }

    private @Nullable Draft moved(ChangeEffect.PartitionMoved moved) {
        if (moved.why() instanceof Reason.BrokerFenced && change.cause() == ClusterChange.UNKNOWN) {
            // The event that says why the broker was fenced comes next.
            return null;
        }
        return moved.before().leader() == moved.now().leader() ? inSync(moved) : leader(moved);
    }

    /// A draft that the changes of several partitions can share.
    ///
    /// @param one the sentence for this partition alone
    /// @param many builds the sentence for a number of partitions
    private static Draft shared(Kind kind, Object key, Message one, IntFunction<Message> many) {
        return new Draft(
                kind,
                key,
                changes -> {
                    int count = (int) changes.stream().map(ClusterChange::about).distinct().count();
                    return count == 1 ? one : many.apply(count);
                });
    }

    private Draft leader(ChangeEffect.PartitionMoved moved) {
        int leader = moved.now().leader();
        Reason why =
                moved.why() instanceof Reason.EligibleLeaderElected(Reason of) ? of : moved.why();
        if (leader >= 0
                && moved.before().replicas().equals(List.of(leader))
                && moved.now().replicas().size() == 1) {
            return shared(
                    Kind.PREFERRED_LEADER,
                    List.of(leader),
                    Message.of("Broker %s is back, and leads %s again", leader, id),
                    count ->
                            Message.of(
                                    "Broker %s is back, and leads %s partitions again",
                                    leader, count));
        }
        if (why instanceof Reason.LeaderElectedUncleanly
                || why instanceof Reason.UncleanElectionAllowed) {
            return shared(
                    Kind.UNCLEAN_LEADER,
                    leader,
                    Message.of(
                            "Broker %s now leads %s although it was not in sync, because no other"
                                    + " could",
                            leader, id),
                    count ->
                            Message.of(
                                    "Broker %s now leads %s partitions although it was not in sync,"
                                            + " because no other could",
                                    leader, count));
        }
        if (why instanceof Reason.LeadersBalanced) {
            return shared(
                    Kind.PREFERRED_LEADER,
                    leader,
                    Message.of(
                            "Broker %s is in sync and is the preferred leader, so it now leads %s",
                            leader, id),
                    count ->
                            Message.of(
                                    "Broker %s is in sync and is the preferred leader, so it now"
                                            + " leads %s partitions",
                                    leader, count));
        }
        Message cause = cause(moved, why);
        if (cause == null) {
            return leader < 0
                    ? Draft.of(Kind.NO_LEADER, Message.of("%s has no leader now", id))
                    : Draft.of(Kind.FAILOVER, Message.of("Broker %s now leads %s", leader, id));
        }
        if (leader < 0) {
            return shared(
                    Kind.NO_LEADER,
                    cause,
                    Message.of("%s, so %s has no leader now", cause, id),
                    count -> Message.of("%s, so %s partitions have no leader now", cause, count));
        }
        boolean hadLeader = moved.before().leader() >= 0;
        return shared(
                Kind.FAILOVER,
                List.of(cause, hadLeader),
                News.ofFailover(cause, leader, id),
                count ->
                        Message.of(
                                hadLeader
                                        ? "%s, so %s partitions now have other leaders"
                                        : "%s, so %s partitions have a leader again",
                                cause,
                                count));
    }

    private @Nullable Draft inSync(ChangeEffect.PartitionMoved moved) {
        PartitionChanged before = moved.before();
        PartitionChanged now = moved.now();
        if (before.addingReplicas().isEmpty()
                && before.replicas().containsAll(now.replicas())
                && now.replicas().size() < before.replicas().size()) {
            int removed = before.replicas().size() - now.replicas().size();
            return shared(
                    Kind.REASSIGNMENT,
                    removed,
                    Message.of("%s {copy|copies} of %s {1$was|were} removed", removed, id),
                    count ->
                            Message.of(
                                    "%s {copy|copies} of each of %s partitions {1$was|were}"
                                            + " removed",
                                    removed, count));
        }
        if (!now.replicas().containsAll(before.replicas())) {
            return shared(
                    Kind.REASSIGNMENT,
                    "",
                    Message.of(
                            "%s has moved, and is now on {3$broker|brokers} %s",
                            id, Draft.list(now.replicas()), now.replicas().size()),
                    count -> Message.of("%s partitions have moved to other brokers", count));
        }
        List<Integer> joined = without(now, before);
        if (!joined.isEmpty()) {
            return Draft.of(
                    Kind.IN_SYNC,
                    Message.of(
                            now.addingReplicas().contains(joined.getFirst())
                                            || before.addingReplicas().contains(joined.getFirst())
                                    ? "Broker %s copied everything, so its new replica is in sync"
                                    : "Broker %s copied everything, so it is in sync again",
                            joined.getFirst()));
        }
        List<Integer> left = without(before, now);
        if (left.isEmpty()) {
            return null;
        }
        Message cause = cause(moved, moved.why());
        return Draft.of(
                Kind.IN_SYNC,
                cause != null
                        ? Message.of("%s, so it is no longer in sync", cause)
                        : left.size() == 1
                                ? Message.of(
                                        "Broker %s did not copy in time, so it is no longer in"
                                                + " sync",
                                        left.getFirst())
                                : Message.of(
                                        "Brokers %s did not copy in time, so they are no longer in"
                                                + " sync",
                                        Draft.list(left)));
    }

    /// The brokers that are in the ISR of `one` but not in the ISR of `other`.
    private static List<Integer> without(PartitionChanged one, PartitionChanged other) {
        return one.isr().stream().filter(broker -> !other.isr().contains(broker)).toList();
    }

    /// Null when no event gives the cause.
    private @Nullable Message cause(ChangeEffect.PartitionMoved moved, Reason why) {
        return switch (why) {
            case Reason.BrokerFenced(int broker) -> fencing(broker);
            case Reason.BrokerRemoved(int broker) -> Message.of("Broker %s was removed", broker);
            case Reason.BrokerStopping(int broker) ->
                    Message.of("Broker %s began to shut down", broker);
            case Reason.BrokerRestarted(int broker, boolean _) ->
                    Message.of("Broker %s started again", broker);
            case Reason.BrokerUnfenced(int broker) ->
                    Message.of("Broker %s answered again", broker);
            case Reason.ElectionRequested _ -> Message.of("An administrator asked for an election");
            default ->
                    moved.now().replicas().containsAll(moved.before().replicas())
                            ? null
                            : Message.of("An administrator moved replicas");
        };
    }

    private Message fencing(int broker) {
        ClusterChange fencing = CauseChain.find(all, change.cause());
        Reason why =
                fencing != null
                                && fencing.effect()
                                        instanceof ChangeEffect.BrokerFenced(int _, Reason reason)
                        ? reason
                        : Reason.NONE;
        return switch (why) {
            case Reason.BrokerSessionTimedOut(long timeoutMs) ->
                    Message.of(
                            "Broker %s was silent for %s s",
                            broker, Draft.seconds(silentMs(fencing, timeoutMs)));
            case Reason.FencingRequested _, Reason.BrokerStopping _ ->
                    Message.of("Broker %s began to shut down", broker);
            default -> Message.of("Broker %s left the cluster", broker);
        };
    }

    /// How long a fenced broker was silent. This is normally the session timeout. A new controller
    /// restarts each session, so the broker may have been silent for much longer.
    private long silentMs(@Nullable ClusterChange fencing, long timeoutMs) {
        ClusterChange end = fencing == null ? null : CauseChain.find(all, fencing.cause());
        long ms = end == null ? 0 : change.atMs() - end.atMs();
        return ms > timeoutMs + ELECTION_MS_MAX ? ms / 1_000 * 1_000 : timeoutMs;
    }
}
