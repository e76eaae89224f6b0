package dev.vitrine.projection.cause;

import dev.vitrine.event.Event;
import dev.vitrine.event.Reason;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.event.TransactionState;
import dev.vitrine.projection.snapshot.ChangeEffect;
import dev.vitrine.projection.snapshot.ClusterChange;
import dev.vitrine.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.projection.snapshot.Copyable;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.SnapshotLimits;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Finds groups that stand still because a transaction is open: their consumers read committed
/// records only.
final class TransactionCauses implements Copyable {
    /// How long a transaction is open before it explains anything. Most are shorter.
    static final long OPEN_MS = 1_000;

    /// How often groups are checked.
    private static final long LOOK_MS = 500;

    private final ChangeLog changes;
    private final Map<String, Open> open = new TreeMap<>();
    private long nextLookMs = Long.MIN_VALUE;

    /// An open transaction.
    private static final class Open implements Copyable {
        private final long sinceMs;
        private final Set<TopicPartition> partitions = new HashSet<>();

        /// The groups that are explained already.
        private final Set<String> groups = new HashSet<>();

        /// The number of the change that says that it is open.
        private long seq = ClusterChange.UNKNOWN;

        Open(long sinceMs) {
            this.sinceMs = sinceMs;
        }
    }

    TransactionCauses(ChangeLog changes) {
        this.changes = changes;
    }

    void changed(Event.TransactionChanged e) {
        if (e.state() != TransactionState.ONGOING) {
            open.remove(e.transactionalId());
            return;
        }
        if (open.size() >= SnapshotLimits.TRANSACTIONAL_IDS_MAX
                && !open.containsKey(e.transactionalId())) {
            return;
        }
        Open now = open.computeIfAbsent(e.transactionalId(), _ -> new Open(e.atMs()));
        e.partitions()
                .forEach((topic, numbers) ->
                        numbers.forEach(
                                number -> now.partitions.add(new TopicPartition(topic, number))));
    }

    /// @param stable gives the last stable offset of a partition, or -1 when no transaction holds
    ///   back its consumers
    void look(long nowMs, Supplier<List<GroupView>> groups, ToLongFunction<TopicPartition> stable) {
        if (nowMs < nextLookMs || open.isEmpty()) {
            return;
        }
        nextLookMs = nowMs + LOOK_MS;
        open.forEach((id, transaction) -> {
            if (nowMs - transaction.sinceMs >= OPEN_MS) {
                for (GroupView group : groups.get()) {
                    Lag lag = heldBack(group, transaction, stable);
                    if (lag != null && transaction.groups.add(group.name())) {
                        explain(nowMs, id, transaction, group.name(), lag);
                    }
                }
            }
        });
    }

    /// A partition of which the group has read everything up to the last stable offset.
    private static @Nullable Lag heldBack(
            GroupView group, Open transaction, ToLongFunction<TopicPartition> stable) {
        for (Lag lag : group.lags()) {
            if (transaction.partitions.contains(lag.id())
                    && lag.committed() >= 0
                    && lag.committed() == stable.applyAsLong(lag.id())) {
                return lag;
            }
        }
        return null;
    }

    private void explain(long nowMs, String id, Open transaction, String group, Lag lag) {
        if (transaction.seq == ClusterChange.UNKNOWN) {
            transaction.seq =
                    changes.add(
                            nowMs,
                            Kind.CLIENT,
                            new Subject.OfPartition(lag.id().topic(), lag.id().partition()),
                            Message.of("the transaction of %s is still open", id),
                            Reason.NONE,
                            ClusterChange.ROOT);
        }
        changes.add(
                nowMs,
                Kind.GROUP,
                new Subject.OfGroup(group),
                Message.of(
                        "group %s waits at offset %s of %s: it reads committed records only",
                        group, lag.committed(), lag.id()),
                Reason.NONE,
                transaction.seq);
        changes.effect(new ChangeEffect.GroupHeldBack(lag.id()));
    }
}
