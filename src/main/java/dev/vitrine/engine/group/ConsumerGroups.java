package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.group.assignor.PartitionId;
import dev.vitrine.engine.group.assignor.TopicCatalog;
import dev.vitrine.engine.group.membership.MemberUpdate;
import dev.vitrine.engine.group.membership.Membership;
import dev.vitrine.engine.group.membership.Subscriptions;
import dev.vitrine.engine.group.membership.TopicRegex;
import dev.vitrine.engine.group.record.ConsumerGroupRecord;
import dev.vitrine.engine.group.record.ConsumerGroupRecord.EpochStored;
import dev.vitrine.engine.group.record.ConsumerGroupRecord.RegexForgotten;
import dev.vitrine.engine.group.record.ConsumerGroupRecord.RegexStored;
import dev.vitrine.engine.group.record.ConsumerGroupRecord.TargetEpochStored;
import dev.vitrine.engine.group.record.ConsumerMember;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.record.ResolvedRegex;
import dev.vitrine.engine.group.request.ConsumerGroupHeartbeat;
import dev.vitrine.engine.group.request.GroupRequestException;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Handles ConsumerGroupHeartbeat, and fences members that miss a deadline, like Kafka's
/// `GroupMetadataManager.consumerGroup…`.
///
/// All decisions go through [Decisions], one at a time for each group.
final class ConsumerGroups {
    /// The minimum time before a group's regular expressions are resolved again: ten seconds, as in
    /// Kafka.
    static final int REGEX_REFRESH_MIN_MS = 10_000;

    private final ConsumerGroupConfig config;
    private final Environment env;
    private final TopicCatalog catalog;
    private final GroupEvents events;
    private final Migration migration;
    final ConsumerTimers timers;
    final Decisions decisions;

    /// The catalog version that last added topics.
    private long newTopicsVersion;

    ConsumerGroups(
            GroupConfig config,
            Environment env,
            TopicCatalog catalog,
            Timers timers,
            ClassicRebalance rebalance,
            AnswerDeadlines deadlines,
            GroupEvents events) {
        this.config = config.consumer();
        this.env = env;
        this.catalog = catalog;
        this.events = events;
        this.timers = new ConsumerTimers(config, env.clock(), timers, this::fenceOverdue);
        this.migration =
                new Migration(
                        this.config,
                        config.maxSize(),
                        env,
                        catalog,
                        rebalance,
                        this.timers,
                        events);
        this.decisions = new Decisions(config, env.clock(), deadlines, migration, events);
    }

    // ---- heartbeat ------------------------------------------------------------------------------

    void heartbeat(
            Shard shard,
            ConsumerGroupHeartbeat request,
            Consumer<ConsumerGroupHeartbeat.Result> reply) {
        onHeartbeatArrived(shard, request.groupId(), request.memberId());
        decisions.submit(
                shard,
                request.groupId(),
                () ->
                        (request.leaves() ? leave(shard, request) : joinOrUpdate(shard, request))
                                .awaitingWrites(),
                reply,
                (error, message) ->
                        reply.accept(ConsumerGroupHeartbeat.Result.rejected(error, message)));
        refreshRegexesIfDue(shard, request.groupId(), request.mayDescribe());
    }

    /// A heartbeat can wait behind an uncommitted decision for longer than a session lasts. It
    /// still shows that the member is alive.
    void onHeartbeatArrived(Shard shard, String groupId, String memberId) {
        Membership group = shard.membership(groupId);
        ConsumerMember member = group == null ? null : group.member(memberId);
        if (member != null && shard.queue.isBusy(groupId)) {
            timers.restartSession(shard, groupId, member);
        }
    }

    private Decision<ConsumerGroupHeartbeat.Result> joinOrUpdate(
            Shard shard, ConsumerGroupHeartbeat request) {
        String groupId = request.groupId();
        List<GroupRecord> records = new ArrayList<>();
        ConsumerGroup group = groupFor(shard, request, records);
        rejectIfFull(group, request.memberId(), request.instanceId());
        String memberId = request.memberId().isEmpty() ? newMemberId() : request.memberId();
        MemberUpdate update =
                new MemberUpdate(group, config, catalog, env.clock(), memberId, records);
        update.find(request.instanceId(), request.joins(), false);
        validateEpoch(update.member(), request.memberEpoch(), request.owned());
        update.updateMetadata(metadata(update.member().metadata(), request));
        long topicsSeen = catalog.version();
        update.assign();
        update.reconcile(request.owned());
        ConsumerMember member = update.member();
        boolean sendAssignment = request.joins() || request.isFull() || update.assignmentChanged();
        return new Decision<>(
                records,
                new ConsumerGroupHeartbeat.Result(
                        Errors.NONE,
                        null,
                        member.memberId(),
                        member.epoch(),
                        config.heartbeatIntervalMs(groupId),
                        sendAssignment
                                ? new TreeSet<>(member.current().assigned().keySet())
                                : null),
                () -> {
                    migration.complete(shard, groupId);
                    ConsumerGroup now = shard.consumer(groupId);
                    if (now != null) {
                        now.topicsSeen(topicsSeen, catalog.version());
                    }
                    timers.restartSession(shard, groupId, member);
                    if (update.reconciled()) {
                        timers.restartRevocation(shard, groupId, member);
                    }
                });
    }

    /// Finds the group, or creates it for its first member. A classic group is converted when a
    /// member of the consumer protocol joins it.
    private ConsumerGroup groupFor(
            Shard shard, ConsumerGroupHeartbeat request, List<GroupRecord> records) {
        String groupId = request.groupId();
        return switch (shard.groups.get(groupId)) {
            case ConsumerGroup group -> group;
            case ShareGroup _ -> throw notConsumer(groupId);
            case ClassicGroup classic -> {
                if (!request.joins()) {
                    throw notConsumer(groupId);
                }
                yield migration.upgrade(classic, records);
            }
            case null -> {
                if (!request.joins()) {
                    throw new GroupRequestException(
                            Errors.GROUP_ID_NOT_FOUND, "Consumer group " + groupId + " not found.");
                }
                shard.rejectIfFull();
                yield new ConsumerGroup(groupId);
            }
        };
    }

    static GroupRequestException notConsumer(String groupId) {
        return new GroupRequestException(
                Errors.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
    }

    void rejectIfFull(ConsumerGroup group, String memberId, @Nullable String instanceId) {
        boolean known = group.staticMember(instanceId) != null || group.member(memberId) != null;
        if (!known && group.size() >= config.maxSize()) {
            throw new GroupRequestException(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The consumer group has reached its maximum capacity of "
                            + config.maxSize()
                            + " members.");
        }
    }

    /// A random UUID in Kafka's text form.
    String newMemberId() {
        Uuid id;
        do {
            id = new Uuid(env.random().nextLong(), env.random().nextLong());
        } while (id.toString().startsWith("-"));
        return id.toString();
    }

    /// A member must send its current epoch. The previous epoch is valid too if the member lost the
    /// last answer: then it owns no partitions beyond its assignment. With epoch 0 it rejoins.
    private static void validateEpoch(
            ConsumerMember member, int epoch, @Nullable SortedSet<PartitionId> owned) {
        if (epoch == 0 || epoch == member.epoch()) {
            return;
        }
        boolean lostAnswer =
                epoch < member.epoch()
                        && epoch == member.current().previousEpoch()
                        && owned != null
                        && member.current().assigned().keySet().containsAll(owned);
        if (!lostAnswer) {
            throw new GroupRequestException(
                    Errors.FENCED_MEMBER_EPOCH,
                    "The consumer group member has a "
                            + (epoch > member.epoch() ? "greater" : "smaller")
                            + " member epoch ("
                            + epoch
                            + ") than the one known by the group coordinator ("
                            + member.epoch()
                            + "). The member must abandon all its partitions and rejoin.");
        }
    }

    private static ConsumerMember.Metadata metadata(
            ConsumerMember.Metadata known, ConsumerGroupHeartbeat request) {
        return new ConsumerMember.Metadata(
                request.instanceId() == null ? known.instanceId() : request.instanceId(),
                request.rackId() == null ? known.rackId() : request.rackId(),
                request.clientId(),
                request.clientHost(),
                request.topics() == null ? known.topics() : new TreeSet<>(request.topics()),
                request.regex() == null ? known.regex() : request.regex(),
                request.rebalanceTimeoutMs() == -1
                        ? known.rebalanceTimeoutMs()
                        : request.rebalanceTimeoutMs(),
                request.assignor() == null ? known.assignor() : request.assignor(),
                null);
    }

    // ---- leaving --------------------------------------------------------------------------------

    private Decision<ConsumerGroupHeartbeat.Result> leave(
            Shard shard, ConsumerGroupHeartbeat request) {
        String groupId = request.groupId();
        ConsumerGroup group = existing(shard, groupId);
        String memberId = request.memberId();
        String instanceId = request.instanceId();
        ConsumerMember member =
                instanceId == null
                        ? group.member(memberId)
                        : MemberUpdate.validStatic(group, instanceId, memberId);
        if (member == null) {
            throw MemberUpdate.unknownMember(group, memberId);
        }
        var left = ConsumerGroupHeartbeat.Result.left(memberId, request.memberEpoch());
        if (instanceId != null
                && request.memberEpoch() == ConsumerGroupHeartbeat.STATIC_LEAVE_EPOCH) {
            return new Decision<>(
                    List.of(
                            new ConsumerGroupRecord.CurrentStored(
                                    groupId, memberId, member.away().current())),
                    left,
                    () -> {});
        }
        return fence(shard, group, List.of(member), left);
    }

    static ConsumerGroup existing(Shard shard, String groupId) {
        return switch (shard.groups.get(groupId)) {
            case ConsumerGroup group -> group;
            case ClassicGroup _, ShareGroup _ -> throw notConsumer(groupId);
            case null ->
                    throw new GroupRequestException(
                            Errors.GROUP_ID_NOT_FOUND, "Group " + groupId + " not found.");
        };
    }

    /// Removes members, which needs a new group epoch. If only members of the classic protocol
    /// remain, the group becomes a classic one. If no members remain, the target assignment is
    /// empty and already up to date.
    <T> Decision<T> fence(Shard shard, Membership group, List<ConsumerMember> fenced, T answer) {
        if (fenced.isEmpty()) {
            return Decision.of(answer);
        }
        List<ConsumerMember> left = new ArrayList<>(group.members());
        left.removeAll(fenced);
        String groupId = group.groupId();
        if (group instanceof ConsumerGroup consumer && migration.mayDowngrade(left)) {
            List<GroupRecord> records = new ArrayList<>(group.tombstones());
            Runnable then = migration.downgrade(shard, consumer, left, true, records);
            return new Decision<>(records, answer, then);
        }
        List<GroupRecord> records = new ArrayList<>();
        fenced.forEach(member -> MemberUpdate.addTombstones(groupId, member.memberId(), records));
        SortedSet<String> unused = new TreeSet<>(group.regexSubscribers().keySet());
        left.forEach(member -> unused.remove(member.metadata().regex()));
        unused.forEach(regex -> records.add(new RegexForgotten(groupId, regex)));
        long hash = Subscriptions.hash(Subscriptions.of(left, group.regexes()), catalog);
        int epoch = group.epoch() + 1;
        records.add(new EpochStored(groupId, epoch, hash));
        if (left.isEmpty()) {
            records.add(new TargetEpochStored(groupId, epoch, 0));
        }
        return new Decision<>(
                group.stored(records),
                answer,
                () -> fenced.forEach(member -> timers.cancel(groupId, member.memberId())));
    }

    /// Keeps the reason that a client gave for leaving, until the member has left.
    void leaveRequested(String memberId, String reason) {
        events.leaveRequested(memberId, reason);
    }

    private void fenceOverdue(
            Shard shard, String groupId, String memberId, @Nullable Integer epoch, Reason why) {
        decisions.submit(
                shard,
                groupId,
                () -> {
                    Membership group = shard.membership(groupId);
                    ConsumerMember member = group == null ? null : group.member(memberId);
                    if (group == null
                            || member == null
                            || (epoch != null && epoch != member.epoch())) {
                        return Decision.of(false);
                    }
                    events.deadlineMissed(memberId, why);
                    return fence(shard, group, List.of(member), true);
                },
                _ -> {},
                (error, _) -> retryFencing(shard, groupId, memberId, error));
    }

    /// The write failed. The member has another session timeout.
    private void retryFencing(Shard shard, String groupId, String memberId, Errors error) {
        events.cancelLeaving(memberId);
        Membership group = shard.membership(groupId);
        ConsumerMember member = group == null ? null : group.member(memberId);
        if (member != null && error != Errors.NOT_COORDINATOR) {
            timers.restartSession(shard, groupId, member);
            timers.restartRevocation(shard, groupId, member);
        }
    }

    // ---- topics and regular expressions ---------------------------------------------------------

    /// Topics were created, deleted or changed. Groups that subscribe to them check this with their
    /// next heartbeat.
    ///
    /// @param created whether some of the topics are new
    void onTopicsChanged(Iterable<Shard> shards, SortedSet<String> topics, boolean created) {
        if (created) {
            newTopicsVersion = catalog.version();
        }
        for (Shard shard : shards) {
            for (Group group : shard.groups.values()) {
                if (group instanceof Membership members
                        && topics.stream().anyMatch(members::isSubscribedTo)) {
                    members.topicsChanged(catalog.version());
                }
            }
        }
    }

    /// Resolves a group's regular expressions if one of them is new, if there are new topics, or if
    /// the last time is long ago. As in Kafka, they match what the member with this heartbeat may
    /// describe.
    private void refreshRegexesIfDue(Shard shard, String groupId, Predicate<String> mayDescribe) {
        decisions.submit(
                shard,
                groupId,
                () -> {
                    ConsumerGroup group = shard.consumer(groupId);
                    return group == null || !isRegexRefreshDue(group)
                            ? Decision.of(true)
                            : refreshRegexes(shard, group, mayDescribe);
                },
                _ -> {},
                (_, _) -> {});
    }

    private boolean isRegexRefreshDue(ConsumerGroup group) {
        SortedMap<String, Integer> subscribed = group.regexSubscribers();
        long lastMs = group.regexesResolvedMs();
        long ageMs = env.clock().ageMs(lastMs);
        if (subscribed.isEmpty() || (lastMs != Long.MIN_VALUE && ageMs <= REGEX_REFRESH_MIN_MS)) {
            return false;
        }
        return subscribed.size() != group.regexes().size()
                || group.regexesVersion() < newTopicsVersion
                || ageMs > config.regexRefreshIntervalMs();
    }

    private Decision<Boolean> refreshRegexes(
            Shard shard, ConsumerGroup group, Predicate<String> mayDescribe) {
        String groupId = group.groupId();
        List<GroupRecord> records = new ArrayList<>();
        SortedMap<String, ResolvedRegex> regexes = new TreeMap<>(group.regexes());
        boolean bump = false;
        SortedSet<String> subscribed = new TreeSet<>(group.regexSubscribers().keySet());
        for (var entry : TopicRegex.resolve(subscribed, catalog, env.clock().dateMs()).entrySet()) {
            ResolvedRegex resolved = entry.getValue().only(mayDescribe);
            ResolvedRegex before = regexes.put(entry.getKey(), resolved);
            SortedSet<String> topics = before == null ? new TreeSet<>() : before.topics();
            bump |= !resolved.topics().equals(topics);
            records.add(new RegexStored(groupId, entry.getKey(), resolved));
        }
        long hash = Subscriptions.hash(Subscriptions.of(group.members(), regexes), catalog);
        if (bump || hash != group.metadataHash()) {
            records.add(new EpochStored(groupId, group.epoch() + 1, hash));
        }
        long topicsSeen = catalog.version();
        return new Decision<>(
                records,
                true,
                () -> {
                    ConsumerGroup now = shard.consumer(groupId);
                    if (now != null) {
                        now.topicsSeen(topicsSeen, catalog.version());
                    }
                });
    }

    /// Deletes an empty group and its offsets.
    ///
    /// @param asClassic called when the group is a classic one
    void delete(
            Shard shard, String groupId, Reason why, Consumer<Errors> done, Runnable asClassic) {
        decisions.submit(
                shard,
                groupId,
                () -> {
                    ConsumerGroup group = shard.consumer(groupId);
                    if (group == null) {
                        return Decision.of(false);
                    }
                    if (!group.isEmpty()) {
                        throw new GroupRequestException(
                                Errors.NON_EMPTY_GROUP, Errors.NON_EMPTY_GROUP.message());
                    }
                    List<GroupRecord> records =
                            new ArrayList<>(shard.tombstones(groupId, _ -> true));
                    records.addAll(group.tombstones());
                    return new Decision<>(records, true, () -> events.deleted(groupId, why));
                },
                deleted -> {
                    if (deleted) {
                        done.accept(Errors.NONE);
                    } else {
                        asClassic.run();
                    }
                },
                (error, _) -> done.accept(error));
    }

    // ---- load and end ---------------------------------------------------------------------------

    /// The group was loaded from the log. Its members have one session timeout to send a heartbeat.
    void onLoaded(Shard shard, Membership group, String assignor) {
        events.loaded(group, assignor);
        for (ConsumerMember member : group.members()) {
            timers.restartSession(shard, group.groupId(), member);
            timers.restartRevocation(shard, group.groupId(), member);
        }
    }

    /// This broker no longer leads the group's partition.
    void end(Membership group) {
        timers.cancelAll(group.groupId());
        group.end();
    }

    Migration migration() {
        return migration;
    }
}
