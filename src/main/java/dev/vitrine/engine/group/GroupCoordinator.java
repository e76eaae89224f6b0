package dev.vitrine.engine.group;

import dev.vitrine.engine.coordinator.Coordinator;
import dev.vitrine.engine.coordinator.StoredRecord;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.group.assignor.TopicCatalog;
import dev.vitrine.engine.group.membership.Membership;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.request.ConsumerGroupHeartbeat;
import dev.vitrine.engine.group.request.DescribedConsumerGroup;
import dev.vitrine.engine.group.request.DescribedGroup;
import dev.vitrine.engine.group.request.GroupRequestException;
import dev.vitrine.engine.group.request.Heartbeat;
import dev.vitrine.engine.group.request.JoinGroup;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.LeaveGroup;
import dev.vitrine.engine.group.request.LeaveGroupResult;
import dev.vitrine.engine.group.request.ListGroups;
import dev.vitrine.engine.group.request.OffsetCommit;
import dev.vitrine.engine.group.request.OffsetCommitResult;
import dev.vitrine.engine.group.request.OffsetDelete;
import dev.vitrine.engine.group.request.OffsetDeleteResult;
import dev.vitrine.engine.group.request.OffsetFetch;
import dev.vitrine.engine.group.request.OffsetFetchResult;
import dev.vitrine.engine.group.request.SyncGroup;
import dev.vitrine.engine.group.request.SyncGroupResult;
import dev.vitrine.engine.share.state.StateStore;

import org.apache.kafka.common.protocol.Errors;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The group coordinator of a broker. It serves the groups of every partition of
/// `__consumer_offsets` that the broker leads. Requests for other groups get NOT_COORDINATOR.
///
/// When the broker becomes the leader of a partition, the partition's groups are loaded:
/// [#onElected], then [#load] with all records up to the end of the log, then [#loadComplete].
/// Until then requests get COORDINATOR_LOAD_IN_PROGRESS. [#onResigned] drops the groups.
///
/// Each request is answered exactly once, now or later. Changes that must survive are decided
/// first, then appended to the partition through [OffsetsLog], and applied and answered when they
/// are committed. Joining members and sessions are soft state. They change at once, as in Kafka.
public final class GroupCoordinator implements Coordinator {
    private final GroupConfig config;
    private final Clock clock;
    private final OffsetsLog log;
    private final Timers timers = new Timers();
    private final GroupEvents events;
    private final ClassicRebalance rebalance;
    private final ClassicJoin join;
    private final ClassicRequests requests;
    private final OffsetRequests offsets;
    private final OffsetDeletions deletions;
    private final OffsetExpiry expiry;
    private final ConsumerGroups consumers;
    private final ClassicMembersOfConsumerGroup classicMembers;
    private final ShareGroupStates shareStates;
    private final ShareGroups shareGroups;

    /// The partitions that this broker leads, by number.
    private final TreeMap<Integer, Shard> shards = new TreeMap<>();

    /// When to search for expired offsets next; [Node#NEVER] while this broker leads no partition.
    private long nextSweepMs = Node.NEVER;

    private int partitionCount;

    public GroupCoordinator(
            GroupConfig config,
            Environment env,
            TopicCatalog catalog,
            Consumer<Event> events,
            OffsetsLog log,
            StateStore shareStore) {
        this.config = config;
        this.clock = env.clock();
        this.log = log;
        this.events = new GroupEvents(config.nodeId(), clock, catalog, events);
        AnswerDeadlines deadlines =
                new AnswerDeadlines(clock, timers, config.offsetCommitTimeoutMs());
        this.rebalance = new ClassicRebalance(config, clock, timers, deadlines, this.events);
        this.join = new ClassicJoin(config, env, rebalance, deadlines, this.events);
        this.requests = new ClassicRequests(rebalance, deadlines, this.events);
        this.offsets =
                new OffsetRequests(config, clock, catalog, rebalance, deadlines, this.events);
        this.consumers =
                new ConsumerGroups(config, env, catalog, timers, rebalance, deadlines, this.events);
        this.classicMembers =
                new ClassicMembersOfConsumerGroup(config.consumer(), clock, catalog, consumers);
        this.deletions = new OffsetDeletions(clock, rebalance, consumers, deadlines, this.events);
        this.expiry = new OffsetExpiry(config, clock, deletions);
        this.shareStates =
                new ShareGroupStates(catalog, consumers.decisions, shareStore, this.events);
        this.shareGroups =
                new ShareGroups(
                        config.share(), clock, catalog, this::withShard, consumers, shareStates);
    }

    /// Takes the requests that only share groups have.
    public ShareGroups shareGroups() {
        return shareGroups;
    }

    // ---- partitions -----------------------------------------------------------------------------

    /// The partition of `__consumer_offsets` that stores a group.
    public static int partitionFor(String groupId, int partitionCount) {
        return Coordinator.partitionFor(groupId, partitionCount);
    }

    /// Sets the number of partitions of `__consumer_offsets`: 0 before the topic exists, and
    /// constant after that.
    @Override
    public void setPartitionCount(int count) {
        partitionCount = count;
    }

    /// This broker leads a partition in a new epoch. The groups of an earlier epoch are dropped,
    /// and the partition must be loaded again.
    @Override
    public void onElected(int partition, int leaderEpoch) {
        Shard old = shards.get(partition);
        if (old != null && old.leaderEpoch() >= leaderEpoch) {
            return;
        }
        if (old != null) {
            close(partition, old);
        }
        shards.put(partition, new Shard(partition, leaderEpoch, log));
    }

    /// Loads some of a partition's records, in the order of the log. Does nothing unless the
    /// partition is being loaded in that epoch. Unknown records are skipped: those of other group
    /// types or later versions, and broken ones.
    @Override
    public void load(int partition, int leaderEpoch, Iterable<StoredRecord> records) {
        Shard shard = shards.get(partition);
        if (shard == null || !shard.isLoading(leaderEpoch)) {
            return;
        }
        for (StoredRecord stored : records) {
            GroupRecord.decode(stored.key(), stored.value())
                    .ifPresent(record -> {
                        if (stored.isTransactional()) {
                            shard.replay(stored.producerId(), record, clock.dateMs());
                        } else {
                            shard.replay(record, clock.dateMs());
                        }
                    });
        }
    }

    /// Offsets that were committed in the transaction count now, or never.
    @Override
    public void onTransactionEnded(int partition, long producerId, boolean committed) {
        Shard shard = shards.get(partition);
        if (shard != null) {
            offsets.onTransactionEnded(shard, producerId, committed);
        }
    }

    /// All records of the partition are loaded. From now on it accepts requests.
    @Override
    public void loadComplete(int partition, int leaderEpoch) {
        Shard shard = shards.get(partition);
        if (shard == null || !shard.isLoading(leaderEpoch)) {
            return;
        }
        shard.activate();
        if (nextSweepMs == Node.NEVER) {
            nextSweepMs = clock.nowMs() + config.offsetsRetentionCheckMs();
        }
        for (Group group : List.copyOf(shard.groups.values())) {
            switch (group) {
                case ClassicGroup classic -> {
                    events.loaded(classic);
                    rebalance.onLoaded(classic);
                    events.changed(classic);
                }
                case Membership members ->
                        consumers.onLoaded(shard, members, config.assignorName(members));
            }
            shard.emitOffsets(group.groupId(), events);
        }
    }

    /// This broker no longer leads a partition, from the given epoch on. Waiting requests get
    /// NOT_COORDINATOR, so that their clients look for the new coordinator.
    @Override
    public void onResigned(int partition, int leaderEpoch) {
        Shard shard = shards.get(partition);
        if (shard != null && shard.leaderEpoch() <= leaderEpoch) {
            close(partition, shard);
        }
    }

    private void close(int partition, Shard shard) {
        shard.close();
        shards.remove(partition);
        if (shards.isEmpty()) {
            nextSweepMs = Node.NEVER;
        }
        for (Group group : List.copyOf(shard.groups.values())) {
            switch (group) {
                case ClassicGroup classic -> rebalance.end(classic, Errors.NOT_COORDINATOR);
                case Membership members -> consumers.end(members);
            }
            events.handedOver(group.groupId());
        }
    }

    /// Topics of the catalog were created, deleted or changed.
    ///
    /// @param created whether some of the topics are new
    public void onTopicsChanged(SortedSet<String> topics, boolean created) {
        events.topicsChanged(topics);
        consumers.onTopicsChanged(shards.values(), topics, created);
    }

    /// A topic was deleted. Its committed offsets are deleted too.
    public void onTopicDeleted(String topic) {
        for (Shard shard : List.copyOf(shards.values())) {
            if (shard.state() == Shard.State.ACTIVE) {
                deletions.onTopicDeleted(shard, topic);
            }
        }
    }

    /// Runs everything that is due.
    ///
    /// @return when to call this method again, or [Node#NEVER]
    @Override
    public long onTime() {
        timers.run(clock.nowMs());
        if (nextSweepMs <= clock.nowMs()) {
            sweep();
        }
        return nextMs();
    }

    /// The next deadline, or [Node#NEVER].
    @Override
    public long nextMs() {
        return Math.min(timers.nextMs(), nextSweepMs);
    }

    private void sweep() {
        for (Shard shard : List.copyOf(shards.values())) {
            if (shard.state() == Shard.State.ACTIVE) {
                expiry.sweep(shard);
            }
        }
        nextSweepMs = clock.nowMs() + config.offsetsRetentionCheckMs();
    }

    // ---- requests -------------------------------------------------------------------------------

    /// Answers when the member's generation begins, or with an error: INVALID_GROUP_ID,
    /// INVALID_SESSION_TIMEOUT, MEMBER_ID_REQUIRED (with the member id to rejoin with),
    /// UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, INCONSISTENT_GROUP_PROTOCOL, GROUP_MAX_SIZE_REACHED,
    /// REBALANCE_IN_PROGRESS, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS,
    /// COORDINATOR_NOT_AVAILABLE.
    public void joinGroup(JoinGroup request, Consumer<JoinGroupResult> reply) {
        if (request.groupId().isEmpty()) {
            reply.accept(JoinGroupResult.rejected(Errors.INVALID_GROUP_ID, request.memberId()));
            return;
        }
        if (request.sessionTimeoutMs() < config.minSessionTimeoutMs()
                || request.sessionTimeoutMs() > config.maxSessionTimeoutMs()) {
            reply.accept(
                    JoinGroupResult.rejected(Errors.INVALID_SESSION_TIMEOUT, request.memberId()));
            return;
        }
        withShard(
                request.groupId(),
                shard -> joinGroup(shard, request, reply),
                error -> reply.accept(JoinGroupResult.rejected(error, "")));
    }

    private void joinGroup(Shard shard, JoinGroup request, Consumer<JoinGroupResult> reply) {
        Runnable asClassic = () -> join.join(shard, request, reply);
        if (usesConsumerProtocol(shard, request.groupId())) {
            classicMembers.join(shard, request, reply, asClassic);
        } else {
            asClassic.run();
        }
    }

    /// Whether the group uses the consumer protocol, or may do so after a decision that is in
    /// progress.
    private static boolean usesConsumerProtocol(Shard shard, String groupId) {
        return shard.consumer(groupId) != null || shard.queue.isBusy(groupId);
    }

    /// Answers when the leader's assignment is committed. If that takes longer than
    /// `offsets.commit.timeout.ms`, the answer is an error and another rebalance begins. Errors:
    /// UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS,
    /// INCONSISTENT_GROUP_PROTOCOL, INVALID_GROUP_ID, and the general errors of a coordinator.
    public void syncGroup(SyncGroup request, Consumer<SyncGroupResult> reply) {
        if (request.groupId().isEmpty()) {
            reply.accept(SyncGroupResult.rejected(Errors.INVALID_GROUP_ID));
            return;
        }
        withShard(
                request.groupId(),
                shard -> syncGroup(shard, request, reply),
                error -> reply.accept(SyncGroupResult.rejected(error)));
    }

    /// While the group is being loaded, every heartbeat succeeds. No member is removed then.
    public void heartbeat(Heartbeat request, Consumer<Errors> reply) {
        if (request.groupId().isEmpty()) {
            reply.accept(Errors.INVALID_GROUP_ID);
            return;
        }
        withShard(
                request.groupId(),
                shard -> heartbeat(shard, request, reply),
                error ->
                        reply.accept(
                                error == Errors.COORDINATOR_LOAD_IN_PROGRESS
                                        ? Errors.NONE
                                        : error));
    }

    private void syncGroup(Shard shard, SyncGroup request, Consumer<SyncGroupResult> reply) {
        Runnable asClassic = () -> requests.sync(shard, request, reply);
        if (usesConsumerProtocol(shard, request.groupId())) {
            classicMembers.sync(shard, request, reply, asClassic);
        } else {
            asClassic.run();
        }
    }

    private void heartbeat(Shard shard, Heartbeat request, Consumer<Errors> reply) {
        Runnable asClassic = () -> requests.heartbeat(shard, request, reply);
        if (usesConsumerProtocol(shard, request.groupId())) {
            consumers.onHeartbeatArrived(shard, request.groupId(), request.memberId());
            classicMembers.heartbeat(shard, request, reply, asClassic);
        } else {
            asClassic.run();
        }
    }

    private void leaveGroup(Shard shard, LeaveGroup request, Consumer<LeaveGroupResult> reply) {
        Runnable asClassic = () -> requests.leave(shard, request, reply);
        if (usesConsumerProtocol(shard, request.groupId())) {
            classicMembers.leave(shard, request, reply, asClassic);
        } else {
            asClassic.run();
        }
    }

    /// Answers when the changes are committed. Errors: INVALID_REQUEST, UNSUPPORTED_ASSIGNOR,
    /// INVALID_REGULAR_EXPRESSION, GROUP_ID_NOT_FOUND, GROUP_MAX_SIZE_REACHED, UNKNOWN_MEMBER_ID,
    /// FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID, FENCED_INSTANCE_ID, and the general errors of a
    /// coordinator.
    public void consumerGroupHeartbeat(
            ConsumerGroupHeartbeat request, Consumer<ConsumerGroupHeartbeat.Result> reply) {
        try {
            request.validate(config.consumer().assignors());
        } catch (GroupRequestException e) {
            reply.accept(ConsumerGroupHeartbeat.Result.rejected(e.error(), e.text()));
            return;
        }
        withShard(
                request.groupId(),
                shard -> consumers.heartbeat(shard, request, reply),
                error -> reply.accept(ConsumerGroupHeartbeat.Result.rejected(error, null)));
    }

    /// Answers at once, in the order of the request.
    public void describeConsumerGroups(
            List<String> groupIds, Consumer<List<DescribedConsumerGroup>> reply) {
        List<DescribedConsumerGroup> described = new ArrayList<>();
        for (String groupId : groupIds) {
            if (groupId.isEmpty()) {
                described.add(
                        DescribedConsumerGroup.rejected(groupId, Errors.INVALID_GROUP_ID, null));
                continue;
            }
            withShard(
                    groupId,
                    shard -> described.add(describeConsumerGroup(shard, groupId)),
                    error -> described.add(DescribedConsumerGroup.rejected(groupId, error, null)));
        }
        reply.accept(described);
    }

    private DescribedConsumerGroup describeConsumerGroup(Shard shard, String groupId) {
        try {
            return Descriptions.of(
                    ConsumerGroups.existing(shard, groupId),
                    config.consumer().assignors().getFirst());
        } catch (GroupRequestException e) {
            return DescribedConsumerGroup.rejected(groupId, e.error(), e.text());
        }
    }

    public void leaveGroup(LeaveGroup request, Consumer<LeaveGroupResult> reply) {
        if (request.groupId().isEmpty()) {
            reply.accept(LeaveGroupResult.rejected(Errors.INVALID_GROUP_ID));
            return;
        }
        withShard(
                request.groupId(),
                shard -> leaveGroup(shard, request, reply),
                error -> reply.accept(LeaveGroupResult.rejected(error)));
    }

    /// Answers when the offsets are committed. Here an empty group id is valid.
    public void offsetCommit(OffsetCommit request, Consumer<OffsetCommitResult> reply) {
        withShard(
                request.groupId(),
                shard -> offsets.commit(shard, request, reply),
                error -> reply.accept(OffsetCommitResult.rejected(request, error)));
    }

    /// Answers with one result per group, in the order of the request. If only stable offsets are
    /// wanted, the answer waits for the open writes of all these groups' partitions.
    public void offsetFetch(OffsetFetch request, Consumer<List<OffsetFetchResult>> reply) {
        TreeMap<Integer, OffsetFetchResult> results = new TreeMap<>();
        int groups = request.groups().size();
        if (groups == 0) {
            reply.accept(List.of());
            return;
        }
        for (int i = 0; i < groups; i++) {
            OffsetFetch.Group group = request.groups().get(i);
            int index = i;
            Consumer<OffsetFetchResult> done =
                    result -> {
                        results.put(index, result);
                        if (results.size() == groups) {
                            reply.accept(List.copyOf(results.values()));
                        }
                    };
            withShard(
                    group.groupId(),
                    shard -> offsets.fetch(shard, group, request.requireStable(), done),
                    error -> done.accept(new OffsetFetchResult(group.groupId(), error, List.of())));
        }
    }

    public void offsetDelete(OffsetDelete request, Consumer<OffsetDeleteResult> reply) {
        if (request.groupId().isEmpty()) {
            reply.accept(OffsetDeleteResult.rejected(Errors.INVALID_GROUP_ID));
            return;
        }
        withShard(
                request.groupId(),
                shard -> deletions.delete(shard, request, reply),
                error -> reply.accept(OffsetDeleteResult.rejected(error)));
    }

    /// Answers when all groups are done, with one result each: NONE, NON_EMPTY_GROUP,
    /// GROUP_ID_NOT_FOUND, or a general error of a coordinator.
    public void deleteGroups(List<String> groupIds, Consumer<SortedMap<String, Errors>> reply) {
        TreeSet<String> waitingFor = new TreeSet<>(groupIds);
        TreeMap<String, Errors> results = new TreeMap<>();
        if (waitingFor.isEmpty()) {
            reply.accept(results);
            return;
        }
        for (String groupId : new LinkedHashSet<>(groupIds)) {
            Consumer<Errors> done =
                    error -> {
                        results.put(groupId, error);
                        waitingFor.remove(groupId);
                        if (waitingFor.isEmpty()) {
                            reply.accept(Collections.unmodifiableSortedMap(results));
                        }
                    };
            withShard(
                    groupId,
                    shard -> {
                        if (shard.isShareGroup(groupId)) {
                            shareStates.deleteGroup(shard, groupId, done);
                        } else {
                            deletions.deleteGroup(shard, groupId, done);
                        }
                    },
                    done);
        }
    }

    /// Answers at once, in the order of the request.
    public void describeGroups(List<String> groupIds, Consumer<List<DescribedGroup>> reply) {
        List<DescribedGroup> described = new ArrayList<>();
        for (String groupId : groupIds) {
            withShard(
                    groupId,
                    shard -> {
                        Group group = shard.groups.get(groupId);
                        described.add(
                                switch (group) {
                                    case ClassicGroup classic -> Descriptions.of(classic);
                                    case ConsumerGroup _, ShareGroup _ ->
                                            Descriptions.notClassic(groupId);
                                    case null -> Descriptions.notFound(groupId);
                                });
                    },
                    error -> described.add(DescribedGroup.rejected(groupId, error)));
        }
        reply.accept(described);
    }

    /// Answers at once, sorted by group id.
    public void listGroups(ListGroups request, Consumer<ListGroups.Result> reply) {
        Predicate<String> stateWanted = anyOf(request.states());
        Predicate<String> typeWanted = anyOf(request.types());
        TreeMap<String, ListGroups.Group> listed = new TreeMap<>();
        for (Shard shard : shards.values()) {
            if (shard.state() == Shard.State.LOADING) {
                reply.accept(new ListGroups.Result(Errors.COORDINATOR_LOAD_IN_PROGRESS, List.of()));
                return;
            }
            for (Group group : shard.groups.values()) {
                if (stateWanted.test(group.stateName()) && typeWanted.test(group.type())) {
                    listed.put(
                            group.groupId(),
                            new ListGroups.Group(
                                    group.groupId(),
                                    group.protocolTypeName(),
                                    group.stateName(),
                                    group.type()));
                }
            }
        }
        reply.accept(new ListGroups.Result(Errors.NONE, List.copyOf(listed.values())));
    }

    private static Predicate<String> anyOf(List<String> wanted) {
        TreeSet<String> lower = new TreeSet<>();
        wanted.forEach(name -> lower.add(name.toLowerCase(Locale.ROOT)));
        return name -> lower.isEmpty() || lower.contains(name.toLowerCase(Locale.ROOT));
    }

    private void withShard(String groupId, Consumer<Shard> onReady, Consumer<Errors> onError) {
        Shard shard =
                partitionCount == 0 ? null : shards.get(partitionFor(groupId, partitionCount));
        if (shard == null) {
            onError.accept(Errors.NOT_COORDINATOR);
            return;
        }
        switch (shard.state()) {
            case LOADING -> onError.accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
            case ACTIVE -> onReady.accept(shard);
            case CLOSED ->
                    Invariant.check(false, "a closed partition is not among those led", groupId);
        }
    }
}
