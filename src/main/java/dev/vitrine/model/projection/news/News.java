package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/// One sentence on a change in the cluster and its cause: the short form of a
/// [dev.vitrine.model.projection.cause.CauseChain]. It uses only the vocabulary of the lessons.
///
/// @param changes the changes that it reports, oldest first
/// @param episode the id of the [Episode] whose result it reports; empty for other news
public record News(Kind kind, Message text, List<ClusterChange> changes, OptionalLong episode) {
    /// The text for one partition with a new leader.
    static Message ofFailover(Object cause, int leader, Object partition) {
        return Message.of("%s, so broker %s now leads %s", cause, leader, partition);
    }

    /// Whether a text was built by [#ofFailover], and so has that method's arguments as its values.
    public static boolean isFailover(Message text) {
        return text.template().equals(ofFailover("", 0, "").template());
    }

    public enum Kind {
        LOSS(4),
        RESTORED(4),
        UNCLEAN_LEADER(4),
        NO_LEADER(3),
        FAILOVER(3),
        PREFERRED_LEADER(3),
        TRUNCATION(2),
        REFUSAL(2),
        REBALANCE(1),
        IN_SYNC(1),
        REASSIGNMENT(1),
        RETENTION(1),
        COMPACTION(1),
        /// A watched partition has another leader.
        SEEN_LEADER(3),
        /// Any other difference between two polls.
        SEEN(1);

        private final int rank;

        Kind(int rank) {
            this.rank = rank;
        }

        /// Whether this kind of change occurs constantly in a healthy cluster.
        public boolean isRoutine() {
            return this == RETENTION || this == COMPACTION;
        }

        public boolean isOfLeader() {
            return this == UNCLEAN_LEADER
                    || this == NO_LEADER
                    || this == FAILOVER
                    || this == PREFERRED_LEADER;
        }
    }

    /// Sorts the most important news last. At equal rank, the newer news is more important.
    static final Comparator<News> BY_IMPORTANCE =
            Comparator.comparingInt((News each) -> each.kind.rank).thenComparingLong(News::seq);

    /// The sequence number of its newest change. The view *Why?* shows the full cause chain of that
    /// change.
    public long seq() {
        return changes.getLast().seq();
    }

    /// The sequence number of its first change. The id stays the same when further changes are
    /// added.
    public long id() {
        return changes.getFirst().seq();
    }

    public long atMs() {
        return changes.getLast().atMs();
    }

    public Subject about() {
        return changes.getLast().about();
    }

    public ChangeEffect effect() {
        return changes.getLast().effect();
    }

    /// Whether the state that the sentence describes still holds in the snapshot.
    public boolean holdsIn(Snapshot now) {
        return changes.stream()
                .allMatch(change ->
                        switch (change.effect()) {
                            case ChangeEffect.PartitionMoved moved -> holds(moved, now);
                            case ChangeEffect.GroupEmptied _
                                    when change.about() instanceof Subject.OfGroup(String name) ->
                                    !now.hasMembers(name) && now.usage().assigners(name).isEmpty();
                            default -> true;
                        });
    }

    private boolean holds(ChangeEffect.PartitionMoved moved, Snapshot now) {
        Event.PartitionChanged then = moved.now();
        PartitionView partition = now.partition(then.topic(), then.partition());
        if (partition == null) {
            return false;
        }
        if (kind.isOfLeader()) {
            return partition.leader() == then.leader()
                    && (partition.isOffline() || now.isUp(then.leader()));
        }
        if (kind == Kind.REASSIGNMENT) {
            return partition.replicas().equals(then.replicas());
        }
        return then.replicas().stream()
                .filter(node -> then.isr().contains(node) != moved.before().isr().contains(node))
                .allMatch(node ->
                        then.isr().contains(node)
                                ? partition.isr().contains(node) && now.isUp(node)
                                : !partition.isr().contains(node));
    }
}
