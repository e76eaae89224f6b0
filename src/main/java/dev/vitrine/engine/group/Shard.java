package dev.vitrine.engine.group;

import dev.vitrine.engine.coordinator.Coordinator;
import dev.vitrine.engine.coordinator.CoordinatorShard;
import dev.vitrine.engine.coordinator.OpenWrites;
import dev.vitrine.engine.coordinator.PerKeyQueue;
import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.group.membership.Membership;
import dev.vitrine.engine.group.record.ConsumerGroupRecord;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.record.GroupRecord.GroupForgotten;
import dev.vitrine.engine.group.record.GroupRecord.GroupStored;
import dev.vitrine.engine.group.record.GroupRecord.OffsetCommitted;
import dev.vitrine.engine.group.record.GroupRecord.OffsetForgotten;
import dev.vitrine.engine.group.record.ShareGroupRecord;
import dev.vitrine.engine.group.request.GroupRequestException;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The groups in one partition of `__consumer_offsets`, for one leader epoch of this broker. A
/// shard is loaded, then active, then closed forever.
final class Shard extends CoordinatorShard {
    private final OffsetsLog log;

    final TreeMap<String, Group> groups = new TreeMap<>();

    /// The decisions about groups of the consumer protocol.
    final PerKeyQueue queue = new PerKeyQueue();

    final OpenWrites writes = new OpenWrites();

    /// By group id. Offsets can exist before or after their group's record. A group with offsets
    /// but no record is an empty classic group.
    private final TreeMap<String, GroupOffsets> offsets = new TreeMap<>();

    /// Offsets of open transactions.
    final TransactionalOffsets transactional = new TransactionalOffsets();

    Shard(int partition, int leaderEpoch, OffsetsLog log) {
        super(partition, leaderEpoch);
        this.log = log;
    }

    /// The classic group with that id; null if there is none.
    @Nullable ClassicGroup classic(String groupId) {
        return switch (groups.get(groupId)) {
            case ClassicGroup group -> group;
            case ConsumerGroup _, ShareGroup _ -> null;
            case null -> null;
        };
    }

    /// The group of the consumer protocol with that id; null if there is none.
    @Nullable ConsumerGroup consumer(String groupId) {
        return switch (groups.get(groupId)) {
            case ConsumerGroup group -> group;
            case ClassicGroup _, ShareGroup _ -> null;
            case null -> null;
        };
    }

    /// The group of the consumer protocol or the share group with that id; null if there is none.
    @Nullable Membership membership(String groupId) {
        return groups.get(groupId) instanceof Membership group ? group : null;
    }

    boolean isShareGroup(String groupId) {
        return groups.get(groupId) instanceof ShareGroup;
    }

    /// @throws GroupRequestException if there is no room for another group
    void rejectIfFull() {
        if (groups.size() >= GroupConfig.GROUPS_MAX) {
            throw new GroupRequestException(
                    Errors.COORDINATOR_NOT_AVAILABLE, "There are too many groups here already.");
        }
    }

    @Nullable GroupOffsets offsets(String groupId) {
        return offsets.get(groupId);
    }

    GroupOffsets offsetsOrNew(String groupId) {
        return offsets.computeIfAbsent(groupId, _ -> new GroupOffsets());
    }

    /// Emits an event for every offset of a group that was loaded.
    void emitOffsets(String groupId, GroupEvents events) {
        GroupOffsets groupOffsets = offsets.get(groupId);
        if (groupOffsets != null) {
            groupOffsets
                    .all()
                    .forEach((topic, partitions) ->
                            partitions.forEach((p, o) ->
                                    events.committed(
                                            groupId,
                                            topic,
                                            p,
                                            o.offset(),
                                            o.commitTimestampMs(),
                                            true)));
        }
    }

    /// The tombstones for a group's offsets of the chosen partitions: those that are committed, in
    /// flight, or in open transactions.
    List<GroupRecord> tombstones(String groupId, Predicate<TopicPartition> chosen) {
        TreeSet<TopicPartition> known = new TreeSet<>(transactional.partitions(groupId));
        GroupOffsets groupOffsets = offsets.get(groupId);
        if (groupOffsets != null) {
            known.addAll(groupOffsets.partitions());
        }
        return known.stream()
                .filter(chosen)
                .<GroupRecord>map(
                        each -> new OffsetForgotten(groupId, each.topic(), each.partition()))
                .toList();
    }

    void dropOffsetsIfUnused(String groupId) {
        GroupOffsets groupOffsets = offsets.get(groupId);
        if (groupOffsets != null && groupOffsets.isUnused()) {
            offsets.remove(groupId);
        }
    }

    /// Whether the group may begin another write.
    boolean mayWrite(String groupId) {
        GroupOffsets groupOffsets = offsets.get(groupId);
        return groupOffsets == null
                || groupOffsets.writesInFlight() < GroupConfig.WRITES_IN_FLIGHT_MAX;
    }

    /// Appends records of a group to the log. `done` runs later, with an error of the coordinator
    /// instead of the log's. If this broker has lost the partition, the error is NOT_COORDINATOR
    /// even when the records were committed: the next coordinator applies them.
    void append(String groupId, List<GroupRecord> records, Consumer<Errors> done) {
        append(groupId, null, records, done);
    }

    /// The same in a transaction.
    void append(
            String groupId,
            @Nullable TransactionalProducer producer,
            List<GroupRecord> records,
            Consumer<Errors> done) {
        GroupOffsets groupOffsets = offsetsOrNew(groupId);
        long write = writes.begin();
        groupOffsets.beginWrite();
        records.forEach(r -> countInFlight(groupOffsets, r, true));
        Consumer<Errors> ended =
                error -> {
                    groupOffsets.endWrite();
                    records.forEach(r -> countInFlight(groupOffsets, r, false));
                    done.accept(isClosed() ? Errors.NOT_COORDINATOR : Coordinator.errorFor(error));
                    dropOffsetsIfUnused(groupId);
                };
        log.append(
                partition(),
                producer,
                records,
                error -> writes.end(write, () -> ended.accept(error)));
    }

    private static void countInFlight(
            GroupOffsets groupOffsets, GroupRecord record, boolean started) {
        if (record instanceof OffsetCommitted r) {
            if (started) {
                groupOffsets.writeStarted(r.topic(), r.partition());
            } else {
                groupOffsets.writeEnded(r.topic(), r.partition());
            }
        }
    }

    /// Applies a committed record. Offsets change only here. While the partition is being loaded,
    /// groups change only here too. A live classic group already has its new generation, because
    /// its record is only a snapshot.
    void replay(GroupRecord record, long dateMs) {
        switch (record) {
            case OffsetCommitted r -> {
                put(r, dateMs);
                transactional.overtake(r);
            }
            case OffsetForgotten r -> {
                transactional.forget(r.group(), r.topic(), r.partition());
                GroupOffsets groupOffsets = offsets.get(r.group());
                if (groupOffsets != null) {
                    groupOffsets.forget(r.topic(), r.partition());
                    dropOffsetsIfUnused(r.group());
                }
            }
            case GroupStored r -> groups.put(r.group(), ClassicGroup.of(r, this));
            case GroupForgotten r -> {
                if (classic(r.group()) != null) {
                    groups.remove(r.group());
                }
            }
            case ConsumerGroupRecord r -> replay(r);
            case ShareGroupRecord r -> replay(r);
        }
    }

    /// Applies a committed record of an open transaction. Only offsets are committed in one.
    void replay(long producerId, GroupRecord record, long dateMs) {
        if (record instanceof OffsetCommitted r) {
            groups.computeIfAbsent(r.group(), id -> new ClassicGroup(id, this, dateMs));
            transactional.add(producerId, r);
        }
    }

    /// Applies the marker of a transaction.
    ///
    /// @return the offsets that count now
    List<OffsetCommitted> replayMarker(long producerId, boolean committed, long dateMs) {
        List<OffsetCommitted> counting = transactional.end(producerId, committed);
        counting.forEach(each -> put(each, dateMs));
        return counting;
    }

    private void put(OffsetCommitted offset, long dateMs) {
        groups.computeIfAbsent(offset.group(), id -> new ClassicGroup(id, this, dateMs));
        offsetsOrNew(offset.group()).put(offset);
    }

    /// The first record of a group of the consumer protocol creates it. It replaces a classic group
    /// that only existed because of its offsets.
    private void replay(ConsumerGroupRecord record) {
        ConsumerGroup group = consumer(record.group());
        if (group == null) {
            if (record.value() == null) {
                return;
            }
            group = new ConsumerGroup(record.group());
            groups.put(record.group(), group);
        }
        group.replay(record);
        if (record instanceof ConsumerGroupRecord.EpochForgotten) {
            groups.remove(record.group());
        }
    }

    /// The same for a share group.
    private void replay(ShareGroupRecord record) {
        if (!isShareGroup(record.group()) && record.value() != null) {
            groups.put(record.group(), new ShareGroup(record.group()));
        }
        if (groups.get(record.group()) instanceof ShareGroup group) {
            group.replay(record);
            if (record
                    instanceof ShareGroupRecord.OfMembers(ConsumerGroupRecord.EpochForgotten _)) {
                groups.remove(record.group());
            }
        }
    }
}
