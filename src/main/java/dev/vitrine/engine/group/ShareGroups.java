package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.group.assignor.PartitionId;
import dev.vitrine.engine.group.assignor.SimpleAssignor;
import dev.vitrine.engine.group.assignor.TopicCatalog;
import dev.vitrine.engine.group.membership.MemberUpdate;
import dev.vitrine.engine.group.record.ConsumerMember;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.request.ConsumerGroupHeartbeat;
import dev.vitrine.engine.group.request.DescribedConsumerGroup;
import dev.vitrine.engine.group.request.GroupRequestException;
import dev.vitrine.engine.group.request.ShareGroupHeartbeat;
import dev.vitrine.engine.group.request.ShareOffsetsResult;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Handles the requests about share groups. Their members use the decisions, sessions and fencing
/// of [ConsumerGroups]. Each request is answered exactly once, now or later.
public final class ShareGroups {
    /// Finds the loaded shard of a group, or the error for a client.
    interface Shards {
        void with(String groupId, Consumer<Shard> onReady, Consumer<Errors> onError);
    }

    private final ShareGroupConfig config;
    private final Clock clock;
    private final TopicCatalog catalog;
    private final Shards shards;
    private final ConsumerGroups consumers;
    private final ShareGroupStates states;

    ShareGroups(
            ShareGroupConfig config,
            Clock clock,
            TopicCatalog catalog,
            Shards shards,
            ConsumerGroups consumers,
            ShareGroupStates states) {
        this.config = config;
        this.clock = clock;
        this.catalog = catalog;
        this.shards = shards;
        this.consumers = consumers;
        this.states = states;
    }

    /// Answers when the changes are committed. Errors: INVALID_REQUEST, GROUP_ID_NOT_FOUND,
    /// GROUP_MAX_SIZE_REACHED, UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, and those of a coordinator.
    public void heartbeat(
            ShareGroupHeartbeat request, Consumer<ConsumerGroupHeartbeat.Result> reply) {
        Decisions.RejectionHandler reject =
                (error, message) ->
                        reply.accept(ConsumerGroupHeartbeat.Result.rejected(error, message));
        try {
            request.validate();
        } catch (GroupRequestException e) {
            reject.accept(e.error(), e.text());
            return;
        }
        String groupId = request.groupId();
        shards.with(
                groupId,
                shard -> {
                    consumers.onHeartbeatArrived(shard, groupId, request.memberId());
                    consumers.decisions.submit(
                            shard,
                            groupId,
                            () ->
                                    (request.leaves()
                                                    ? leave(shard, request)
                                                    : joinOrUpdate(shard, request))
                                            .awaitingWrites(),
                            reply,
                            reject);
                    states.initializeSubscribed(shard, groupId);
                },
                error -> reject.accept(error, null));
    }

    private Decision<ConsumerGroupHeartbeat.Result> joinOrUpdate(
            Shard shard, ShareGroupHeartbeat request) {
        String groupId = request.groupId();
        ShareGroup group = groupFor(shard, request);
        List<GroupRecord> records = new ArrayList<>();
        var update = new MemberUpdate(group, config, catalog, clock, request.memberId(), records);
        update.find(null, request.joins(), false);
        validateEpoch(update.member().current(), request.memberEpoch());
        ConsumerMember.Metadata known = update.member().metadata();
        update.updateMetadata(
                ConsumerMember.Metadata.ofShareGroup(
                        request.rackId() == null ? known.rackId() : request.rackId(),
                        request.clientId(),
                        request.clientHost(),
                        request.topics() == null
                                ? known.topics()
                                : new TreeSet<>(request.topics())));
        long topicsSeen = catalog.version();
        update.assign();
        update.reconcile(Collections.emptySortedSet());

        ConsumerMember member = update.member();
        boolean sendAssignment = request.topics() != null || update.assignmentChanged();
        return new Decision<>(
                group.stored(records),
                new ConsumerGroupHeartbeat.Result(
                        Errors.NONE,
                        null,
                        member.memberId(),
                        member.epoch(),
                        config.heartbeatIntervalMs(groupId),
                        sendAssignment ? member.owned() : null),
                () -> {
                    ShareGroup.in(shard, groupId, false).topicsSeen(topicsSeen, catalog.version());
                    consumers.timers.restartSession(shard, groupId, member);
                });
    }

    private ShareGroup groupFor(Shard shard, ShareGroupHeartbeat request) {
        if (!request.joins() && !shard.groups.containsKey(request.groupId())) {
            throw new GroupRequestException(
                    Errors.GROUP_ID_NOT_FOUND, "Share group " + request.groupId() + " not found.");
        }
        ShareGroup group = ShareGroup.in(shard, request.groupId(), true);
        if (group.member(request.memberId()) == null && group.size() >= config.maxSize()) {
            throw new GroupRequestException(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The share group has reached its maximum capacity of "
                            + config.maxSize()
                            + " members.");
        }
        return group;
    }

    /// A member that lost the last answer still sends its previous epoch.
    private static void validateEpoch(ConsumerMember.Current known, int epoch) {
        if (epoch == 0 || epoch == known.epoch() || epoch == known.previousEpoch()) {
            return;
        }
        boolean isGreater = epoch > known.epoch();
        throw new GroupRequestException(
                Errors.FENCED_MEMBER_EPOCH,
                "The share group member has a "
                        + (isGreater ? "greater" : "smaller")
                        + " member epoch ("
                        + epoch
                        + ") than the one known by the group coordinator ("
                        + known.epoch()
                        + (isGreater
                                ? ""
                                : "), and it does not match the previous member epoch ("
                                        + known.previousEpoch())
                        + "). The member must abandon all its partitions and rejoin.");
    }

    private Decision<ConsumerGroupHeartbeat.Result> leave(
            Shard shard, ShareGroupHeartbeat request) {
        ShareGroup group = ShareGroup.in(shard, request.groupId(), false);
        ConsumerMember member = group.member(request.memberId());
        if (member == null) {
            throw MemberUpdate.unknownMember(group, request.memberId());
        }
        return consumers.fence(
                shard,
                group,
                List.of(member),
                ConsumerGroupHeartbeat.Result.left(request.memberId(), request.memberEpoch()));
    }

    /// Answers at once.
    public void describe(String groupId, Consumer<DescribedConsumerGroup> reply) {
        withShard(
                groupId,
                shard -> {
                    try {
                        reply.accept(
                                Descriptions.of(
                                        ShareGroup.in(shard, groupId, false), SimpleAssignor.NAME));
                    } catch (GroupRequestException e) {
                        reply.accept(DescribedConsumerGroup.rejected(groupId, e.error(), e.text()));
                    }
                },
                error ->
                        reply.accept(
                                DescribedConsumerGroup.rejected(
                                        groupId,
                                        error,
                                        groupId.isEmpty() ? null : error.message())));
    }

    /// Reads start offsets. For named partitions any broker answers, as in Kafka.
    ///
    /// @param partitions null for all that the group has a state for
    public void describeOffsets(
            String groupId,
            @Nullable SortedSet<PartitionId> partitions,
            Consumer<ShareOffsetsResult> reply) {
        if (partitions != null) {
            states.summarize(groupId, partitions, reply);
            return;
        }
        shards.with(
                groupId,
                shard -> {
                    SortedSet<PartitionId> all = new TreeSet<>();
                    if (shard.groups.get(groupId) instanceof ShareGroup group) {
                        all.addAll(group.states().initialized());
                    }
                    states.summarize(groupId, all, reply);
                },
                rejecting(reply));
    }

    /// Sets start offsets of an empty or new group.
    public void alterOffsets(
            String groupId,
            SortedMap<PartitionId, Long> offsets,
            Consumer<ShareOffsetsResult> reply) {
        withShard(groupId, shard -> states.reset(shard, groupId, offsets, reply), rejecting(reply));
    }

    /// Deletes an empty group's states for some topics. The result leaves out topics without one.
    public void deleteOffsets(
            String groupId, Set<Uuid> topics, Consumer<ShareOffsetsResult> reply) {
        withShard(
                groupId,
                shard -> states.deleteTopics(shard, groupId, topics::contains, reply),
                rejecting(reply));
    }

    private static Consumer<Errors> rejecting(Consumer<ShareOffsetsResult> reply) {
        return error -> reply.accept(ShareOffsetsResult.rejected(error, null));
    }

    private void withShard(String groupId, Consumer<Shard> onReady, Consumer<Errors> onError) {
        if (groupId.isEmpty()) {
            onError.accept(Errors.INVALID_GROUP_ID);
        } else {
            shards.with(groupId, onReady, onError);
        }
    }
}
