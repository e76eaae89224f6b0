package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.group.assignor.PartitionId;
import dev.vitrine.engine.group.assignor.TopicCatalog;
import dev.vitrine.engine.group.membership.MemberUpdate;
import dev.vitrine.engine.group.record.ConsumerMember;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.record.MemberState;
import dev.vitrine.engine.group.request.GroupRequestException;
import dev.vitrine.engine.group.request.Heartbeat;
import dev.vitrine.engine.group.request.JoinGroup;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.LeaveGroup;
import dev.vitrine.engine.group.request.LeaveGroupResult;
import dev.vitrine.engine.group.request.SyncGroup;
import dev.vitrine.engine.group.request.SyncGroupResult;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Handles JoinGroup, SyncGroup, Heartbeat and LeaveGroup of members that use the classic protocol
/// in a group of the consumer protocol, while the group is being migrated. Follows Kafka's
/// `GroupMetadataManager.classicGroup…ToConsumerGroup`.
///
/// For such a member the generation is its member epoch, and the group has no leader. When its
/// assignment must change, the member is asked to rejoin. JoinGroup says which partitions it still
/// owns, and the answer to SyncGroup has its new assignment.
final class ClassicMembersOfConsumerGroup {
    private final ConsumerGroupConfig config;
    private final Clock clock;
    private final TopicCatalog catalog;
    private final ConsumerGroups groups;

    ClassicMembersOfConsumerGroup(
            ConsumerGroupConfig config, Clock clock, TopicCatalog catalog, ConsumerGroups groups) {
        this.config = config;
        this.clock = clock;
        this.catalog = catalog;
        this.groups = groups;
    }

    // ---- join -----------------------------------------------------------------------------------

    /// @param joinAsClassic called when the group is a classic one, or becomes one
    void join(
            Shard shard,
            JoinGroup request,
            Consumer<JoinGroupResult> reply,
            Runnable joinAsClassic) {
        groups.decisions.submit(
                shard,
                request.groupId(),
                () -> join(shard, request),
                answer -> answer.ifPresentOrElse(reply, joinAsClassic),
                (error, _) -> reply.accept(JoinGroupResult.rejected(error, "")));
    }

    /// Empty when the group does not use the consumer protocol, or no longer. An empty group of the
    /// consumer protocol is replaced by a classic one, so its records must be deleted.
    private Decision<Optional<JoinGroupResult>> join(Shard shard, JoinGroup request) {
        ConsumerGroup group = shard.consumer(request.groupId());
        if (group == null) {
            return Decision.of(Optional.empty());
        }
        if (group.isEmpty()) {
            return new Decision<>(group.tombstones(), Optional.empty(), () -> {});
        }
        rejectUnlessAllowed(group, request);
        String instanceId = request.groupInstanceId();
        boolean hasNoId = request.memberId().isEmpty();
        String memberId = hasNoId ? groups.newMemberId() : request.memberId();
        groups.rejectIfFull(group, memberId, instanceId);
        if (hasNoId && instanceId == null && request.requiresKnownMemberId()) {
            return Decision.of(
                    Optional.of(JoinGroupResult.rejected(Errors.MEMBER_ID_REQUIRED, memberId)));
        }
        List<GroupRecord> records = new ArrayList<>();
        MemberUpdate update = new MemberUpdate(group, config, catalog, clock, memberId, records);
        update.find(instanceId, instanceId == null || hasNoId, true);
        ConsumerProtocolReader.Subscribed subscribed = subscribed(request);
        update.updateMetadata(metadata(update.member().metadata(), request, subscribed));
        long topicsSeen = catalog.version();
        Runnable downgrade = downgradeIfLast(shard, group, update, subscribed, records);
        if (downgrade == null) {
            update.assign();
            update.reconcile(owned(subscribed));
        }
        ConsumerMember member = update.member();
        JoinGroupResult answer =
                new JoinGroupResult(
                        Errors.NONE,
                        member.epoch(),
                        ClassicGroup.CONSUMER,
                        request.protocols().getFirst().name(),
                        "",
                        false,
                        memberId,
                        List.of());
        return new Decision<>(
                records,
                Optional.of(answer),
                () -> {
                    if (downgrade != null) {
                        downgrade.run();
                        return;
                    }
                    group.topicsSeen(topicsSeen, catalog.version());
                    groups.timers.restartSession(shard, request.groupId(), member);
                    groups.timers.expectSync(shard, request.groupId(), member);
                });
    }

    private void rejectUnlessAllowed(ConsumerGroup group, JoinGroup request) {
        if (!config.mayMigrate()) {
            throw rejected(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
        boolean compatible =
                request.protocolType().equals(ClassicGroup.CONSUMER)
                        && request.protocols().stream()
                                .anyMatch(p -> allClassicMembersSupport(group, p.name()));
        if (!compatible) {
            throw rejected(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
    }

    private static boolean allClassicMembersSupport(ConsumerGroup group, String protocol) {
        return group.members().stream()
                .map(m -> m.metadata().classic())
                .filter(Objects::nonNull)
                .allMatch(c -> c.protocols().stream().anyMatch(p -> p.name().equals(protocol)));
    }

    private static ConsumerProtocolReader.Subscribed subscribed(JoinGroup request) {
        return ConsumerProtocolReader.subscribed(request.protocols().getFirst().metadata())
                .orElseThrow(() -> rejected(Errors.INCONSISTENT_GROUP_PROTOCOL));
    }

    private static ConsumerMember.Metadata metadata(
            ConsumerMember.Metadata known,
            JoinGroup request,
            ConsumerProtocolReader.Subscribed subscribed) {
        return new ConsumerMember.Metadata(
                request.groupInstanceId() == null ? known.instanceId() : request.groupInstanceId(),
                subscribed.rackId() == null ? known.rackId() : subscribed.rackId(),
                request.clientId(),
                request.clientHost(),
                subscribed.topics(),
                "",
                request.rebalanceTimeoutMs(),
                known.assignor(),
                new ConsumerMember.ClassicMetadata(
                        request.sessionTimeoutMs(), request.protocols()));
    }

    /// The partitions that the member says it owns. Before version 1 the subscription does not list
    /// them. Such a member owns none, because it revoked all its partitions before it joined.
    private SortedSet<PartitionId> owned(ConsumerProtocolReader.Subscribed subscribed) {
        SortedSet<PartitionId> owned = new TreeSet<>();
        subscribed
                .owned()
                .forEach((topic, partitions) ->
                        catalog.byName(topic)
                                .ifPresent(known ->
                                        partitions.forEach(
                                                p -> owned.add(new PartitionId(known.id(), p)))));
        return owned;
    }

    /// A static member that rejoins with the classic protocol may have been the last one that used
    /// the consumer protocol.
    private @Nullable Runnable downgradeIfLast(
            Shard shard,
            ConsumerGroup group,
            MemberUpdate update,
            ConsumerProtocolReader.Subscribed subscribed,
            List<GroupRecord> records) {
        ConsumerMember former = group.staticMember(update.member().instanceId());
        List<ConsumerMember> members = group.membersWith(update.member());
        if (former == null || former.isClassic() || !groups.migration().mayDowngrade(members)) {
            return null;
        }
        boolean stale = update.epoch() > group.targetEpoch();
        if (!stale) {
            update.useCurrentTarget();
            update.reconcile(owned(subscribed));
        }
        List<ConsumerMember> reconciled = group.membersWith(update.member());
        MemberUpdate.addTombstones(group.groupId(), update.member().memberId(), records);
        records.addAll(group.tombstones());
        return groups.migration().downgrade(shard, group, reconciled, stale, records);
    }

    // ---- sync -----------------------------------------------------------------------------------

    /// @param asClassic called when the group is a classic one
    void sync(Shard shard, SyncGroup request, Consumer<SyncGroupResult> reply, Runnable asClassic) {
        groups.decisions.submit(
                shard,
                request.groupId(),
                () -> awaitingWrites(sync(shard, request)),
                answer -> answer.ifPresentOrElse(reply, asClassic),
                (error, _) -> reply.accept(SyncGroupResult.rejected(error)));
    }

    private Decision<Optional<SyncGroupResult>> sync(Shard shard, SyncGroup request) {
        String groupId = request.groupId();
        ConsumerGroup group = shard.consumer(groupId);
        if (group == null) {
            return Decision.of(Optional.empty());
        }
        if (group.isEmpty()) {
            throw rejected(Errors.UNKNOWN_MEMBER_ID);
        }
        ConsumerMember member =
                classicMember(
                        group,
                        request.memberId(),
                        request.groupInstanceId(),
                        request.generationId());
        ConsumerMember.ClassicMetadata classic =
                Objects.requireNonNull(member.metadata().classic());
        String protocol = classic.protocols().getFirst().name();
        if (differs(request.protocolType(), ClassicGroup.CONSUMER)
                || differs(request.protocolName(), protocol)) {
            throw rejected(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
        if (group.targetEpoch() > member.epoch()
                && member.state() != MemberState.UNREVOKED_PARTITIONS) {
            groups.timers.expectJoin(shard, groupId, member);
            throw rejected(Errors.REBALANCE_IN_PROGRESS);
        }
        Bytes assignment =
                groups.migration()
                        .assignment(new TreeSet<>(member.current().assigned().keySet()), classic);
        return new Decision<>(
                List.of(),
                Optional.of(
                        new SyncGroupResult(
                                Errors.NONE,
                                request.protocolType(),
                                request.protocolName(),
                                assignment)),
                () -> {
                    groups.timers.synced(groupId, member);
                    groups.timers.restartSession(shard, groupId, member);
                });
    }

    /// Without an answer, the request goes to the classic group at once.
    private static <T> Decision<Optional<T>> awaitingWrites(Decision<Optional<T>> decision) {
        return decision.answer().isPresent() ? decision.awaitingWrites() : decision;
    }

    private static boolean differs(@Nullable String theirs, String ours) {
        return theirs != null && !theirs.equals(ours);
    }

    // ---- heartbeat ------------------------------------------------------------------------------

    /// @param asClassic called when the group is a classic one
    void heartbeat(Shard shard, Heartbeat request, Consumer<Errors> reply, Runnable asClassic) {
        groups.decisions.submit(
                shard,
                request.groupId(),
                () -> awaitingWrites(heartbeat(shard, request)),
                answer -> answer.ifPresentOrElse(reply, asClassic),
                (error, _) -> reply.accept(error));
    }

    private Decision<Optional<Errors>> heartbeat(Shard shard, Heartbeat request) {
        String groupId = request.groupId();
        ConsumerGroup group = shard.consumer(groupId);
        if (group == null) {
            return Decision.of(Optional.empty());
        }
        ConsumerMember member =
                classicMember(
                        group,
                        request.memberId(),
                        request.groupInstanceId(),
                        request.generationId());
        groups.timers.restartSession(shard, groupId, member);
        boolean rejoins =
                member.epoch() < group.targetEpoch()
                        || member.state() == MemberState.UNREVOKED_PARTITIONS
                        || (member.state() == MemberState.UNRELEASED_PARTITIONS
                                && !awaitsOtherMembers(group, member));
        if (rejoins) {
            groups.timers.expectJoin(shard, groupId, member);
        }
        return Decision.of(Optional.of(rejoins ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE));
    }

    /// Whether another member still owns partitions that this member is assigned.
    private static boolean awaitsOtherMembers(ConsumerGroup group, ConsumerMember member) {
        return group.target(member.memberId(), null).stream()
                .anyMatch(id ->
                        !member.current().assigned().containsKey(id) && group.owner(id) != null);
    }

    private static ConsumerMember classicMember(
            ConsumerGroup group, String memberId, @Nullable String instanceId, int generation) {
        ConsumerMember member =
                instanceId == null
                        ? group.member(memberId)
                        : MemberUpdate.validStatic(group, instanceId, memberId);
        if (member == null || !member.isClassic()) {
            throw rejected(Errors.UNKNOWN_MEMBER_ID);
        }
        if (member.epoch() != generation) {
            throw rejected(Errors.ILLEGAL_GENERATION);
        }
        return member;
    }

    // ---- leave ----------------------------------------------------------------------------------

    /// @param asClassic called when the group is a classic one
    void leave(
            Shard shard, LeaveGroup request, Consumer<LeaveGroupResult> reply, Runnable asClassic) {
        groups.decisions.submit(
                shard,
                request.groupId(),
                () -> awaitingWrites(leave(shard, request)),
                answer -> answer.ifPresentOrElse(reply, asClassic),
                (error, _) -> reply.accept(LeaveGroupResult.rejected(error)));
    }

    private Decision<Optional<LeaveGroupResult>> leave(Shard shard, LeaveGroup request) {
        ConsumerGroup group = shard.consumer(request.groupId());
        if (group == null) {
            return Decision.of(Optional.empty());
        }
        SortedMap<String, ConsumerMember> leaving = new TreeMap<>();
        SortedMap<String, String> reasons = new TreeMap<>();
        List<LeaveGroupResult.Member> results = new ArrayList<>();
        for (LeaveGroup.Member requested : request.members()) {
            Errors error = Errors.NONE;
            try {
                ConsumerMember member = findMember(group, requested);
                reasons.put(member.memberId(), requested.reason());
                leaving.put(member.memberId(), member);
            } catch (GroupRequestException e) {
                error = e.error();
            }
            results.add(
                    new LeaveGroupResult.Member(
                            requested.memberId(), requested.groupInstanceId(), error));
        }
        Decision<Optional<LeaveGroupResult>> decided =
                groups.fence(
                        shard,
                        group,
                        List.copyOf(leaving.values()),
                        Optional.of(new LeaveGroupResult(Errors.NONE, results)));
        return new Decision<>(
                decided.records(),
                decided.answer(),
                () -> {
                    reasons.forEach(groups::leaveRequested);
                    decided.then().run();
                });
    }

    /// An administrator names a static member by its instance id alone.
    private static ConsumerMember findMember(ConsumerGroup group, LeaveGroup.Member requested) {
        String instanceId = requested.groupInstanceId();
        ConsumerMember member;
        if (instanceId == null) {
            member = group.member(requested.memberId());
        } else if (requested.memberId().isEmpty()) {
            member = group.staticMember(instanceId);
        } else {
            member = MemberUpdate.validStatic(group, instanceId, requested.memberId());
        }
        if (member == null) {
            throw rejected(Errors.UNKNOWN_MEMBER_ID);
        }
        return member;
    }

    private static GroupRequestException rejected(Errors error) {
        return new GroupRequestException(error, error.message());
    }
}
