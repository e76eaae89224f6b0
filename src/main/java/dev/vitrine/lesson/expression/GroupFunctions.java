package dev.vitrine.lesson.expression;

import dev.vitrine.engine.event.DeliveryState;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The functions about consumer groups and share groups.
record GroupFunctions(Snapshot snapshot) {
    /// A set has the newest offsets. No share group can lock more.
    private static final int OFFSETS_MAX = 10_000;

    Value ofGroup(Function function, String name) {
        GroupView group = snapshot.group(name);
        if (group == null) {
            return Value.UNKNOWN;
        }
        return switch (function) {
            case LAG -> lag(group);
            case DELETED_UNREAD -> total(RecordTotals.Kind.DELETED_UNREAD, name);
            case SKIPPED -> total(RecordTotals.Kind.SKIPPED, name);
            case READ_ABORTED -> total(RecordTotals.Kind.READ_ABORTED, name);
            case READ_TWICE -> total(RecordTotals.Kind.READ_TWICE, name);
            case STABLE ->
                    Value.of(group.state() == GroupState.STABLE && haveTheirPartitions(group));
            case GENERATION -> Value.of(group.generation());
            case REVOKED, UNOWNED_MS -> ofLastRebalance(function, group.past());
            case REFUSED_RESETS -> Value.of(group.past().resets().refused());
            case MEMBERS -> Value.of(group.members().size());
            default -> throw new IllegalArgumentException(function.name());
        };
    }

    private Value total(RecordTotals.Kind kind, String group) {
        return Value.of(snapshot.diagnostics().totals().of(kind, group));
    }

    /// Whether the lesson's own consumers know their partitions. They hear of them a moment after
    /// the coordinator has ended the rebalance.
    private boolean haveTheirPartitions(GroupView group) {
        Set<TopicPartition> unowned =
                group.past().open().stream()
                        .filter(hold -> hold.ownership() == GroupHistory.Ownership.UNOWNED)
                        .map(GroupHistory.Hold::id)
                        .collect(Collectors.toSet());
        return group.members().stream()
                .filter(member -> isRunningHere(member.clientId()))
                .flatMap(member -> member.assignment().stream())
                .noneMatch(unowned::contains);
    }

    private boolean isRunningHere(String name) {
        ClientView client = snapshot.client(name);
        return client != null && client.inApp() && client.isHere();
    }

    private Value lag(GroupView group) {
        long total = 0;
        for (Lag each : group.lags()) {
            if (!(lag(group, each.id()) instanceof Value.Number(long lag))) {
                return Value.UNKNOWN;
            }
            total += lag;
        }
        return group.lags().isEmpty() ? Value.UNKNOWN : Value.of(total);
    }

    Value lag(String name, TopicPartition id) {
        GroupView group = snapshot.group(name);
        return group == null ? Value.UNKNOWN : lag(group, id);
    }

    private Value lag(GroupView group, TopicPartition id) {
        for (Lag each : group.lags()) {
            if (each.id().equals(id) && each.lag() != Lag.UNKNOWN) {
                return Value.of(each.lag());
            }
        }
        PartitionView view = snapshot.partition(id.topic(), id.partition());
        ReplicaView log = view == null ? null : view.log(view.leader());
        return log == null
                ? Value.UNKNOWN
                : Value.of(Math.max(0, log.highWatermark() - log.logStartOffset()));
    }

    private static Value ofLastRebalance(Function function, GroupHistory past) {
        if (past.rebalances().isEmpty() || past.rebalances().getLast().isOpen()) {
            return Value.UNKNOWN;
        }
        GroupHistory.Rebalance last = past.rebalances().getLast();
        return Value.of(function == Function.REVOKED ? last.lost() : last.unownedMs());
    }

    Value ofRebalances(Function function, String name, Value generation) {
        GroupView group = snapshot.group(name);
        if (group == null || !(generation instanceof Value.Number(long after))) {
            return Value.UNKNOWN;
        }
        List<GroupHistory.Rebalance> since =
                group.past().rebalances().stream()
                        .filter(rebalance -> rebalance.generation() > after)
                        .toList();
        return Value.of(
                switch (function) {
                    case REVOKED_SINCE ->
                            since.stream().mapToLong(GroupHistory.Rebalance::lost).sum();
                    case UNOWNED_MS_SINCE ->
                            since.stream().mapToLong(GroupHistory.Rebalance::unownedMs).sum();
                    case UNOWNED_MOST ->
                            since.stream()
                                    .mapToLong(GroupHistory.Rebalance::unownedMost)
                                    .max()
                                    .orElse(0);
                    default -> throw new IllegalArgumentException(function.name());
                });
    }

    Value memberEpoch(String consumer) {
        GroupView group = groupOf(consumer);
        return group == null
                ? Value.UNKNOWN
                : group.past().members().stream()
                        .filter(member -> member.isHere() && member.clientId().equals(consumer))
                        .findFirst()
                        .map(member -> Value.of(member.epoch()))
                        .orElse(Value.UNKNOWN);
    }

    private @Nullable GroupView groupOf(String consumer) {
        ClientView client = snapshot.client(consumer);
        return client == null ? null : snapshot.group(client.group());
    }

    Value committed(String name, TopicPartition id) {
        GroupView group = snapshot.group(name);
        if (group == null) {
            return Value.UNKNOWN;
        }
        return group.lags().stream()
                .filter(lag -> lag.id().equals(id))
                .findFirst()
                .map(lag -> Value.of(lag.committed()))
                .orElse(Value.of(Value.NONE));
    }

    /// The partitions that the group's coordinator has assigned to a consumer.
    Value owned(String consumer, String topic) {
        GroupView group = groupOf(consumer);
        if (group == null) {
            return Value.UNKNOWN;
        }
        return Value.Numbers.of(
                group.members().stream()
                        .filter(member -> member.clientId().equals(consumer))
                        .flatMap(member -> member.assignment().stream())
                        .filter(id -> id.topic().equals(topic))
                        .map(TopicPartition::partition)
                        .toList());
    }

    Value lockedBy(String consumer, TopicPartition id) {
        return offsets(
                groupOf(consumer), id, span -> span.isLocked() && span.client().equals(consumer));
    }

    Value offsets(Function function, String group, TopicPartition id) {
        DeliveryState state =
                switch (function) {
                    case LOCKED -> DeliveryState.ACQUIRED;
                    case ACCEPTED -> DeliveryState.ACKNOWLEDGED;
                    case ARCHIVED -> DeliveryState.ARCHIVED;
                    default -> throw new IllegalArgumentException(function.name());
                };
        return offsets(
                snapshot.group(group), id, span -> span.state() == state && span.hasRecords());
    }

    private static Value offsets(
            @Nullable GroupView group, TopicPartition id, Predicate<ShareSpan> wanted) {
        if (group == null || !group.isShared()) {
            return Value.UNKNOWN;
        }
        List<Integer> offsets = new ArrayList<>();
        for (ShareSpan span : group.shares().of(id).spans().reversed()) {
            for (long at = span.to() - 1;
                    wanted.test(span) && at >= span.from() && offsets.size() < OFFSETS_MAX;
                    at--) {
                offsets.add((int) at);
            }
        }
        return Value.Numbers.of(offsets);
    }

    Value deliveries(String name, TopicPartition id, Value offset) {
        GroupView group = snapshot.group(name);
        if (group == null || !group.isShared() || !(offset instanceof Value.Number(long at))) {
            return Value.UNKNOWN;
        }
        SharedPartition partition = group.shares().of(id);
        ShareSpan span = partition.at(at);
        if (span == null) {
            return at < partition.startOffset() ? Value.UNKNOWN : Value.of(0);
        }
        return Value.of(span.deliveries());
    }
}
