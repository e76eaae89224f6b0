package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.record.GroupRecord.GroupForgotten;
import dev.vitrine.engine.group.request.OffsetDelete;
import dev.vitrine.engine.group.request.OffsetDeleteResult;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Deletes offsets and groups, on request (OffsetDelete, DeleteGroups) or together with their
/// topic. [OffsetExpiry] decides which of them expire. Tombstones are stored first, and offsets
/// disappear only when these are committed.
final class OffsetDeletions {
    private static final Reason BY_REQUEST = new Reason.DeletionRequested();
    private static final Reason TOPIC_DELETED = new Reason.TopicGone();

    private final Clock clock;
    private final ClassicRebalance rebalance;
    private final ConsumerGroups consumers;
    private final GroupEvents events;

    private final AnswerDeadlines deadlines;

    OffsetDeletions(
            Clock clock,
            ClassicRebalance rebalance,
            ConsumerGroups consumers,
            AnswerDeadlines deadlines,
            GroupEvents events) {
        this.clock = clock;
        this.deadlines = deadlines;
        this.rebalance = rebalance;
        this.consumers = consumers;
        this.events = events;
    }

    // ---- by request -----------------------------------------------------------------------------

    void delete(Shard shard, OffsetDelete request, Consumer<OffsetDeleteResult> reply) {
        Group group = shard.groups.get(request.groupId());
        Errors rejection = rejection(group);
        if (group == null || rejection != Errors.NONE) {
            reply.accept(OffsetDeleteResult.rejected(rejection));
            return;
        }
        if (!shard.mayWrite(request.groupId())) {
            reply.accept(OffsetDeleteResult.rejected(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        TreeSet<TopicPartition> chosen = new TreeSet<>();
        List<OffsetDeleteResult.Topic> topics = new ArrayList<>();
        for (OffsetDelete.Topic topic : request.topics()) {
            boolean read = group.isSubscribedTo(topic.name());
            Errors error = read ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE;
            List<OffsetDeleteResult.Partition> partitions = new ArrayList<>();
            for (int p : topic.partitions()) {
                partitions.add(new OffsetDeleteResult.Partition(p, error));
                if (!read) {
                    chosen.add(new TopicPartition(topic.name(), p));
                }
            }
            topics.add(new OffsetDeleteResult.Topic(topic.name(), partitions));
        }
        OffsetDeleteResult result = new OffsetDeleteResult(Errors.NONE, topics);
        List<GroupRecord> tombstones = shard.tombstones(request.groupId(), chosen::contains);
        if (tombstones.isEmpty()) {
            deadlines.afterWrites(
                    shard, request.groupId(), result, OffsetDeleteResult::rejected, reply);
            return;
        }
        forget(
                shard,
                request.groupId(),
                tombstones,
                BY_REQUEST,
                error ->
                        reply.accept(
                                error == Errors.NONE
                                        ? result
                                        : OffsetDeleteResult.rejected(error)));
    }

    private static Errors rejection(@Nullable Group group) {
        return switch (group) {
            case ConsumerGroup _ -> Errors.NONE;
            case ClassicGroup classic -> {
                if (classic.isDeadOrDeleting()) {
                    yield Errors.GROUP_ID_NOT_FOUND;
                }
                // The subscriptions of such members are unknown.
                yield classic.isEmpty() || classic.isConsumers()
                        ? Errors.NONE
                        : Errors.NON_EMPTY_GROUP;
            }
            case ShareGroup _ -> Errors.GROUP_ID_NOT_FOUND;
            case null -> Errors.GROUP_ID_NOT_FOUND;
        };
    }

    /// Deletes an empty group and its offsets.
    void deleteGroup(Shard shard, String groupId, Consumer<Errors> done) {
        if (shard.consumer(groupId) != null || shard.queue.isBusy(groupId)) {
            consumers.delete(
                    shard,
                    groupId,
                    BY_REQUEST,
                    done,
                    () -> deleteClassicGroup(shard, groupId, done));
        } else {
            deleteClassicGroup(shard, groupId, done);
        }
    }

    private void deleteClassicGroup(Shard shard, String groupId, Consumer<Errors> done) {
        ClassicGroup group = shard.classic(groupId);
        if (group == null || group.isDeadOrDeleting()) {
            deadlines.afterWrites(shard, groupId, Errors.GROUP_ID_NOT_FOUND, error -> error, done);
            return;
        }
        if (!group.isEmpty()) {
            deadlines.afterWrites(shard, groupId, Errors.NON_EMPTY_GROUP, error -> error, done);
            return;
        }
        end(shard, group, shard.tombstones(groupId, _ -> true), BY_REQUEST, done);
    }

    // ---- with their topic -----------------------------------------------------------------------

    /// Deletes the offsets of a deleted topic. No client waits for an answer.
    void onTopicDeleted(Shard shard, String topic) {
        for (String groupId : List.copyOf(shard.groups.keySet())) {
            List<GroupRecord> tombstones =
                    shard.tombstones(groupId, each -> each.topic().equals(topic));
            forget(shard, groupId, tombstones, TOPIC_DELETED, _ -> {});
        }
    }

    // ---- common ---------------------------------------------------------------------------------

    /// Deletes some offsets of a group.
    void forget(
            Shard shard,
            String groupId,
            List<GroupRecord> tombstones,
            Reason why,
            Consumer<Errors> done) {
        if (tombstones.isEmpty()) {
            done.accept(Errors.NONE);
            return;
        }
        Consumer<Errors> replyInTime = deadlines.withTimeout(groupId, done);
        shard.append(
                groupId,
                tombstones,
                error -> {
                    if (error == Errors.NONE) {
                        tombstones.forEach(record -> shard.replay(record, clock.dateMs()));
                        events.forgotten(groupId, tombstones, why);
                    }
                    replyInTime.accept(error);
                });
    }

    /// Deletes an empty group of the consumer protocol with its offsets, after the decisions that
    /// are in progress.
    void end(Shard shard, ConsumerGroup group, Reason why) {
        consumers.delete(shard, group.groupId(), why, _ -> {}, () -> {});
    }

    /// Deletes an empty group with its remaining offsets. Until this is committed, the group
    /// rejects members and commits.
    void end(
            Shard shard,
            ClassicGroup group,
            List<GroupRecord> tombstones,
            Reason why,
            Consumer<Errors> done) {
        List<GroupRecord> records = new ArrayList<>(tombstones);
        records.add(new GroupForgotten(group.groupId()));
        group.deleting = true;
        Consumer<Errors> replyInTime = deadlines.withTimeout(group.groupId(), done);
        shard.append(
                group.groupId(),
                records,
                error -> {
                    group.deleting = false;
                    if (error == Errors.NONE) {
                        rebalance.end(group, Errors.COORDINATOR_NOT_AVAILABLE);
                        records.forEach(record -> shard.replay(record, clock.dateMs()));
                        events.deleted(group.groupId(), why);
                    }
                    replyInTime.accept(error);
                });
    }
}
