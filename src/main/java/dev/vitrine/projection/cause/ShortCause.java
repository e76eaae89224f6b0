package dev.vitrine.projection.cause;

import static dev.vitrine.projection.cause.ShortCauseText.ASSIGNED;
import static dev.vitrine.projection.cause.ShortCauseText.ASSIGNED_AGAIN;
import static dev.vitrine.projection.cause.ShortCauseText.BROKER_BACK;
import static dev.vitrine.projection.cause.ShortCauseText.BROKER_SILENT;
import static dev.vitrine.projection.cause.ShortCauseText.BROKER_STARTED;
import static dev.vitrine.projection.cause.ShortCauseText.BROKER_STOPPING;
import static dev.vitrine.projection.cause.ShortCauseText.COMPACTED;
import static dev.vitrine.projection.cause.ShortCauseText.COPIED_ALL;
import static dev.vitrine.projection.cause.ShortCauseText.COPIES_SLOWLY;
import static dev.vitrine.projection.cause.ShortCauseText.DELETED;
import static dev.vitrine.projection.cause.ShortCauseText.DELETED_THEM;
import static dev.vitrine.projection.cause.ShortCauseText.HAD_OTHER_RECORDS;
import static dev.vitrine.projection.cause.ShortCauseText.IN_SYNC;
import static dev.vitrine.projection.cause.ShortCauseText.LEADS;
import static dev.vitrine.projection.cause.ShortCauseText.LEADS_AGAIN;
import static dev.vitrine.projection.cause.ShortCauseText.LEADS_NOW;
import static dev.vitrine.projection.cause.ShortCauseText.LEADS_UNCLEANLY;
import static dev.vitrine.projection.cause.ShortCauseText.LOST;
import static dev.vitrine.projection.cause.ShortCauseText.MEMBER_JOINED;
import static dev.vitrine.projection.cause.ShortCauseText.MEMBER_LEFT;
import static dev.vitrine.projection.cause.ShortCauseText.MEMBER_SILENT;
import static dev.vitrine.projection.cause.ShortCauseText.MEMBER_SLOW;
import static dev.vitrine.projection.cause.ShortCauseText.NOBODY_LEADS;
import static dev.vitrine.projection.cause.ShortCauseText.NOBODY_LEADS_NOW;
import static dev.vitrine.projection.cause.ShortCauseText.NOBODY_READS;
import static dev.vitrine.projection.cause.ShortCauseText.OTHERS_LEAD;
import static dev.vitrine.projection.cause.ShortCauseText.OUT_OF_SYNC;
import static dev.vitrine.projection.cause.ShortCauseText.TOO_MANY;
import static dev.vitrine.projection.cause.ShortCauseText.TOO_OLD;
import static dev.vitrine.projection.cause.ShortCauseText.WAITS;

import dev.vitrine.event.Event.PartitionChanged;
import dev.vitrine.event.Reason;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.ChangeEffect;
import dev.vitrine.projection.snapshot.ClusterChange;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.projection.snapshot.TopicsFold;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    public record Sentence(long seq, long atMs, String text, Subject about) {}

    /// Gives the texts in a language.
    @FunctionalInterface
    public interface Texts {
        /// @param values for each `%s`
        String say(ShortCauseText text, Object... values);
    }

    /// @param rank the more important of two changes at the same time has the higher one
    private record Found(ClusterChange change, int rank, String text) {}

    private final List<ClusterChange> changes;
    private final Texts texts;

    private ShortCause(List<ClusterChange> changes, Texts texts) {
        this.changes = changes;
        this.texts = texts;
    }

    /// @return empty before anything happened that matters to a student
    public static Optional<Sentence> of(Snapshot snapshot, Texts texts) {
        return new ShortCause(snapshot.diagnostics().changes(), texts).newest();
    }

    /// In English.
    public static Optional<Sentence> of(Snapshot snapshot) {
        return of(snapshot, (text, values) -> String.format(text.english(), values));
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
                                found.text + ".",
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
            case ChangeEffect.RecordsLost() -> found(change, 4, LOST, partition(change));
            case ChangeEffect.PartitionMoved moved -> partition(change, moved);
            case ChangeEffect.LogTruncated(int broker) ->
                    found(
                            change,
                            2,
                            texts.say(HAD_OTHER_RECORDS, broker, partition(change)),
                            texts.say(DELETED_THEM));
            case ChangeEffect.RecordsDeleted(long before, Reason why) ->
                    found(
                            change,
                            1,
                            switch (why) {
                                case Reason.RecordsTooOld _ -> TOO_OLD;
                                case Reason.LogTooLarge _ -> TOO_MANY;
                                default -> DELETED;
                            },
                            partition(change),
                            before);
            case ChangeEffect.LogCompacted() -> found(change, 1, COMPACTED, partition(change));
            case ChangeEffect.GroupAssigned(boolean isFirst) ->
                    group(change, isFirst ? ASSIGNED : ASSIGNED_AGAIN);
            case ChangeEffect.GroupHeldBack(TopicPartition id) ->
                    found(change, 1, WAITS, ((Subject.OfGroup) change.about()).group(), id);
            case ChangeEffect.GroupEmptied() -> group(change, NOBODY_READS);
            case ChangeEffect.None _,
                    ChangeEffect.BrokerFenced _,
                    ChangeEffect.MemberJoined _,
                    ChangeEffect.MemberLeft _ ->
                    null;
        };
    }

    private Found found(ClusterChange change, int rank, ShortCauseText text, Object... values) {
        return new Found(change, rank, texts.say(text, values));
    }

    private static Found found(ClusterChange change, int rank, String cause, String effect) {
        return new Found(change, rank, cause + ", " + effect);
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
            return found(change, 4, LEADS_UNCLEANLY, leader, partition);
        }
        if (why instanceof Reason.LeadersBalanced) {
            return found(change, 3, LEADS_AGAIN, leader, partition);
        }
        String cause = whyBroker(change, why);
        if (cause == null) {
            return leader < 0
                    ? found(change, 3, NOBODY_LEADS_NOW, partition)
                    : found(change, 3, LEADS_NOW, leader, partition);
        }
        if (leader < 0) {
            return found(change, 3, cause, texts.say(NOBODY_LEADS, partition));
        }
        int moves = movedWith(change, moved.before().leader());
        return found(
                change,
                3,
                cause,
                moves == 1 ? texts.say(LEADS, leader, partition) : texts.say(OTHERS_LEAD, moves));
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
            return found(change, 1, texts.say(COPIED_ALL, joined.getFirst()), texts.say(IN_SYNC));
        }
        List<Integer> left = without(moved.before(), moved.now());
        if (left.isEmpty()) {
            return null;
        }
        String cause = whyBroker(change, moved.why());
        return found(
                change,
                1,
                cause == null ? texts.say(COPIES_SLOWLY, left.getFirst()) : cause,
                texts.say(OUT_OF_SYNC));
    }

    /// The in-sync replicas of one that the other does not have.
    private static List<Integer> without(PartitionChanged one, PartitionChanged other) {
        return one.isr().stream().filter(broker -> !other.isr().contains(broker)).toList();
    }

    /// What happened to the broker that a reason names; null when it names none.
    private @Nullable String whyBroker(ClusterChange change, Reason why) {
        return switch (why) {
            case Reason.BrokerFenced(int broker) -> {
                ClusterChange fencing = CauseChain.find(changes, change.cause());
                yield fencing != null
                                && fencing.effect()
                                        instanceof ChangeEffect.BrokerFenced(int _, Reason reason)
                                && reason instanceof Reason.BrokerSessionTimedOut(long timeoutMs)
                        ? texts.say(BROKER_SILENT, broker, seconds(timeoutMs))
                        : texts.say(BROKER_STOPPING, broker);
            }
            case Reason.BrokerStopping(int broker) -> texts.say(BROKER_STOPPING, broker);
            case Reason.BrokerRestarted(int broker, boolean _) -> texts.say(BROKER_STARTED, broker);
            case Reason.BrokerUnfenced(int broker) -> texts.say(BROKER_BACK, broker);
            default -> null;
        };
    }

    private static String seconds(long ms) {
        BigDecimal seconds = BigDecimal.valueOf(ms, 3).stripTrailingZeros();
        return seconds.toPlainString();
    }

    // ---- groups --------------------------------------------------------------------------------

    /// Null when no member joined or left: then the step belongs to an earlier change.
    private @Nullable Found group(ClusterChange change, ShortCauseText effect) {
        String group = change.about() instanceof Subject.OfGroup(String name) ? name : "";
        ClusterChange member = newestMember(change);
        String cause =
                switch (member == null ? ChangeEffect.NONE : member.effect()) {
                    case ChangeEffect.MemberJoined(String client) ->
                            texts.say(MEMBER_JOINED, client, group);
                    case ChangeEffect.MemberLeft(String client, Reason why) ->
                            switch (why) {
                                case Reason.MemberSessionTimedOut(String _, long timeoutMs) ->
                                        texts.say(MEMBER_SILENT, client, seconds(timeoutMs), group);
                                case Reason.RebalanceTimedOut _ ->
                                        texts.say(MEMBER_SLOW, client, group);
                                default -> texts.say(MEMBER_LEFT, client, group);
                            };
                    default -> null;
                };
        return cause == null ? null : found(change, 1, cause, texts.say(effect));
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
