package dev.vitrine.projection.cause;

import dev.vitrine.event.Event.PartitionChanged;
import dev.vitrine.event.Reason;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.fold.TopicsFold;
import dev.vitrine.projection.snapshot.ChangeEffect;
import dev.vitrine.projection.snapshot.ClusterChange;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.text.Message;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Says in one short sentence what happened last in the cluster, and why: the short form of a
/// [CauseChain].
///
/// It uses only terms that a beginner knows: leaders, followers, partitions and groups. Of changes
/// within [#MOMENT_MS] it chooses the most important one.
public final class ShortCause {
    static final long MOMENT_MS = 300;

    /// What happened last.
    ///
    /// @param seq the number of the change: it grows with each change, and the view *Why?* shows
    ///   its whole cause
    public record Sentence(long seq, long atMs, Message text, Subject about) {}

    /// @param rank the more important of two changes at the same time has the higher one
    private record Found(ClusterChange change, int rank, Message text) {}

    private final List<ClusterChange> changes;

    private ShortCause(List<ClusterChange> changes) {
        this.changes = changes;
    }

    /// @return empty before anything happened that matters to a student
    public static Optional<Sentence> of(Snapshot snapshot) {
        return new ShortCause(snapshot.diagnostics().changes()).newest();
    }

    private Optional<Sentence> newest() {
        Found best = null;
        long fromMs = Long.MIN_VALUE;
        for (ClusterChange change : changes.reversed()) {
            if (change.atMs() < fromMs) {
                break;
            }
            Found found = isInternal(change.about()) ? null : explain(change);
            if (found != null) {
                fromMs = Math.max(fromMs, change.atMs() - MOMENT_MS);
                best = best == null || found.rank > best.rank ? found : best;
            }
        }
        return Optional.ofNullable(best)
                .map(found ->
                        new Sentence(
                                found.change.seq(),
                                found.change.atMs(),
                                Message.of("%s.", found.text),
                                found.change.about()));
    }

    private static boolean isInternal(Subject about) {
        return switch (about) {
            case Subject.OfPartition(String topic, int _) -> TopicsFold.isInternal(topic);
            case Subject.OfReplica(String topic, int _, int _) -> TopicsFold.isInternal(topic);
            default -> false;
        };
    }

    private @Nullable Found explain(ClusterChange change) {
        return switch (change.effect()) {
            case ChangeEffect.RecordsLost() ->
                    new Found(
                            change,
                            4,
                            Message.of(
                                    "%s lost records, because its leader does not have them",
                                    partition(change)));
            case ChangeEffect.PartitionMoved moved -> partition(change, moved);
            case ChangeEffect.LogTruncated(int broker) ->
                    new Found(
                            change,
                            2,
                            Message.of(
                                    "Broker %s had records that the leader of %s does not have, so"
                                            + " it deleted them",
                                    broker, partition(change)));
            case ChangeEffect.RecordsDeleted(long before, Reason why) ->
                    new Found(
                            change,
                            1,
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
                                    partition(change),
                                    before));
            case ChangeEffect.LogCompacted() ->
                    new Found(
                            change,
                            1,
                            Message.of(
                                    "Kafka deleted records of %s, because newer ones have the same"
                                            + " key",
                                    partition(change)));
            case ChangeEffect.GroupAssigned(boolean isFirst) ->
                    group(
                            change,
                            cause ->
                                    Message.of(
                                            isFirst
                                                    ? "%s, so its partitions were shared out"
                                                    : "%s, so its partitions were shared out again",
                                            cause));
            case ChangeEffect.GroupHeldBack(TopicPartition id) ->
                    new Found(
                            change,
                            1,
                            Message.of(
                                    "The group %s waits, because a transaction in %s is still open",
                                    ((Subject.OfGroup) change.about()).group(), id));
            case ChangeEffect.GroupEmptied() ->
                    group(
                            change,
                            cause -> Message.of("%s, so nobody reads its partitions now", cause));
            case ChangeEffect.None _,
                    ChangeEffect.BrokerFenced _,
                    ChangeEffect.MemberJoined _,
                    ChangeEffect.MemberLeft _ ->
                    null;
        };
    }

    private static String partition(ClusterChange change) {
        return switch (change.about()) {
            case Subject.OfPartition(String topic, int number) -> topic + "-" + number;
            case Subject.OfReplica(String topic, int number, int _) -> topic + "-" + number;
            default -> throw new IllegalStateException("no partition: " + change);
        };
    }

    // ---- partitions ----------------------------------------------------------------------------

    private @Nullable Found partition(ClusterChange change, ChangeEffect.PartitionMoved moved) {
        if (moved.why() instanceof Reason.BrokerFenced && change.cause() == ClusterChange.UNKNOWN) {
            // The event that says why the broker was fenced comes next.
            return null;
        }
        return moved.before().leader() == moved.now().leader()
                ? inSync(change, moved)
                : leader(change, moved);
    }

    private Found leader(ClusterChange change, ChangeEffect.PartitionMoved moved) {
        int leader = moved.now().leader();
        String partition = partition(change);
        Reason why =
                moved.why() instanceof Reason.EligibleLeaderElected(Reason of) ? of : moved.why();
        if (why instanceof Reason.LeaderElectedUncleanly
                || why instanceof Reason.UncleanElectionAllowed) {
            return new Found(
                    change,
                    4,
                    Message.of(
                            "Broker %s now leads %s although it was not in sync, because no other"
                                    + " could",
                            leader, partition));
        }
        if (why instanceof Reason.LeadersBalanced) {
            return new Found(
                    change,
                    3,
                    Message.of(
                            "Broker %s is in sync again, so it leads %s again", leader, partition));
        }
        Message cause = whyBroker(change, why);
        if (cause == null) {
            return leader < 0
                    ? new Found(change, 3, Message.of("%s has no leader now", partition))
                    : new Found(change, 3, Message.of("Broker %s now leads %s", leader, partition));
        }
        if (leader < 0) {
            return new Found(
                    change, 3, Message.of("%s, so %s has no leader now", cause, partition));
        }
        int moves = movedWith(change, moved.before().leader());
        return new Found(
                change,
                3,
                moves == 1
                        ? Message.of("%s, so broker %s now leads %s", cause, leader, partition)
                        : Message.of("%s, so %s partitions now have other leaders", cause, moves));
    }

    /// How many partitions lost this leader to another for the same cause.
    private int movedWith(ClusterChange change, int before) {
        int count = 0;
        for (ClusterChange each : changes) {
            count +=
                    each.cause() == change.cause()
                                    && Math.abs(each.atMs() - change.atMs()) <= MOMENT_MS
                                    && !isInternal(each.about())
                                    && each.effect() instanceof ChangeEffect.PartitionMoved moved
                                    && moved.before().leader() == before
                                    && moved.now().leader() >= 0
                                    && moved.now().leader() != before
                            ? 1
                            : 0;
        }
        return Math.max(1, count);
    }

    private @Nullable Found inSync(ClusterChange change, ChangeEffect.PartitionMoved moved) {
        List<Integer> joined = without(moved.now(), moved.before());
        if (!joined.isEmpty()) {
            return new Found(
                    change,
                    1,
                    Message.of(
                            "Broker %s copied everything, so it is in sync again",
                            joined.getFirst()));
        }
        List<Integer> left = without(moved.before(), moved.now());
        if (left.isEmpty()) {
            return null;
        }
        Message cause = whyBroker(change, moved.why());
        return new Found(
                change,
                1,
                Message.of(
                        "%s, so it is no longer in sync",
                        cause == null
                                ? Message.of("Broker %s copied too slowly", left.getFirst())
                                : cause));
    }

    /// The in-sync replicas of one that the other does not have.
    private static List<Integer> without(PartitionChanged one, PartitionChanged other) {
        return one.isr().stream().filter(broker -> !other.isr().contains(broker)).toList();
    }

    /// What happened to the broker that a reason names; null when it names none.
    private @Nullable Message whyBroker(ClusterChange change, Reason why) {
        return switch (why) {
            case Reason.BrokerFenced(int broker) -> {
                ClusterChange fencing = CauseChain.find(changes, change.cause());
                yield fencing != null
                                && fencing.effect()
                                        instanceof ChangeEffect.BrokerFenced(int _, Reason reason)
                                && reason instanceof Reason.BrokerSessionTimedOut(long timeoutMs)
                        ? Message.of("Broker %s was silent for %s s", broker, seconds(timeoutMs))
                        : Message.of("Broker %s is shutting down", broker);
            }
            case Reason.BrokerStopping(int broker) ->
                    Message.of("Broker %s is shutting down", broker);
            case Reason.BrokerRestarted(int broker, boolean _) ->
                    Message.of("Broker %s started again", broker);
            case Reason.BrokerUnfenced(int broker) -> Message.of("Broker %s answers again", broker);
            default -> null;
        };
    }

    private static BigDecimal seconds(long ms) {
        return BigDecimal.valueOf(ms, 3).stripTrailingZeros();
    }

    // ---- groups --------------------------------------------------------------------------------

    /// Null when no member joined or left: then the step belongs to an earlier change.
    private @Nullable Found group(ClusterChange change, UnaryOperator<Message> effect) {
        String group = change.about() instanceof Subject.OfGroup(String name) ? name : "";
        ClusterChange member = newestMember(change);
        Message cause =
                switch (member == null ? ChangeEffect.NONE : member.effect()) {
                    case ChangeEffect.MemberJoined(String client) ->
                            Message.of("%s joined the group %s", client, group);
                    case ChangeEffect.MemberLeft(String client, Reason why) ->
                            switch (why) {
                                case Reason.MemberSessionTimedOut(String _, long timeoutMs) ->
                                        Message.of(
                                                "%s was silent for %s s and left the group %s",
                                                client, seconds(timeoutMs), group);
                                case Reason.RebalanceTimedOut _ ->
                                        Message.of(
                                                "%s was too slow and left the group %s",
                                                client, group);
                                default -> Message.of("%s left the group %s", client, group);
                            };
                    default -> null;
                };
        return cause == null ? null : new Found(change, 1, effect.apply(cause));
    }

    /// The newest member that joined or left among the causes of a group's step.
    private @Nullable ClusterChange newestMember(ClusterChange step) {
        ClusterChange newest = null;
        List<ClusterChange> open = new ArrayList<>(List.of(step));
        while (!open.isEmpty()) {
            ClusterChange each = open.removeLast();
            if (each.effect() instanceof ChangeEffect.MemberJoined
                    || each.effect() instanceof ChangeEffect.MemberLeft) {
                newest = newest == null || each.seq() > newest.seq() ? each : newest;
            } else if (each.kind() == ClusterChange.Kind.GROUP) {
                List<Long> causes = new ArrayList<>(each.otherCauses());
                causes.add(each.cause());
                for (long cause : causes) {
                    ClusterChange found = CauseChain.find(changes, cause);
                    if (found != null) {
                        open.add(found);
                    }
                }
            }
        }
        return newest;
    }
}
