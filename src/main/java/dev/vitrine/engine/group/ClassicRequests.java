package dev.vitrine.engine.group;

import dev.vitrine.engine.group.request.Heartbeat;
import dev.vitrine.engine.group.request.LeaveGroup;
import dev.vitrine.engine.group.request.LeaveGroupResult;
import dev.vitrine.engine.group.request.SyncGroup;
import dev.vitrine.engine.group.request.SyncGroupResult;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Handles SyncGroup, Heartbeat and LeaveGroup, like Kafka's `GroupMetadataManager.classicGroup…`.
final class ClassicRequests {
    private final ClassicRebalance rebalance;
    private final AnswerDeadlines deadlines;
    private final GroupEvents events;

    ClassicRequests(ClassicRebalance rebalance, AnswerDeadlines deadlines, GroupEvents events) {
        this.rebalance = rebalance;
        this.deadlines = deadlines;
        this.events = events;
    }

    // ---- sync -----------------------------------------------------------------------------------

    void sync(Shard shard, SyncGroup request, Consumer<SyncGroupResult> reply) {
        ClassicGroup group = shard.classic(request.groupId());
        if (group == null || group.isEmpty()) {
            reply.accept(SyncGroupResult.rejected(Errors.UNKNOWN_MEMBER_ID));
            return;
        }
        Errors error = validateSync(group, request);
        ClassicMember member = group.member(request.memberId());
        if (error != Errors.NONE || member == null) {
            reply.accept(SyncGroupResult.rejected(error));
            return;
        }
        switch (group.state()) {
            case COMPLETING_REBALANCE -> {
                member.awaitSync(reply);
                rebalance.syncReceived(group, member.memberId);
                // When the leader repeats SyncGroup while its assignment is being stored, it waits
                // for that write.
                if (group.isLeader(member.memberId) && !group.assignmentInFlight) {
                    rebalance.storeAssignment(group, request.assignments());
                }
            }
            case STABLE -> {
                rebalance.syncReceived(group, member.memberId);
                reply.accept(
                        new SyncGroupResult(
                                Errors.NONE,
                                group.protocolType(),
                                group.protocolName(),
                                member.assignment()));
            }
            case PREPARING_REBALANCE ->
                    reply.accept(SyncGroupResult.rejected(Errors.REBALANCE_IN_PROGRESS));
            case EMPTY, DEAD -> reply.accept(SyncGroupResult.rejected(Errors.UNKNOWN_MEMBER_ID));
        }
    }

    private static Errors validateSync(ClassicGroup group, SyncGroup request) {
        if (group.isDeadOrDeleting()) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Errors error = group.validateMember(request.memberId(), request.groupInstanceId());
        if (error != Errors.NONE) {
            return error;
        }
        if (request.generationId() != group.generation()) {
            return Errors.ILLEGAL_GENERATION;
        }
        return differs(request.protocolType(), group.protocolType())
                        || differs(request.protocolName(), group.protocolName())
                ? Errors.INCONSISTENT_GROUP_PROTOCOL
                : Errors.NONE;
    }

    private static boolean differs(@Nullable String theirs, @Nullable String ours) {
        return theirs != null && ours != null && !theirs.equals(ours);
    }

    // ---- heartbeat ------------------------------------------------------------------------------

    /// The answer to a valid heartbeat waits for the partition's open writes.
    void heartbeat(Shard shard, Heartbeat request, Consumer<Errors> reply) {
        Errors result = heartbeatNow(shard, request);
        if (result == Errors.NONE || result == Errors.REBALANCE_IN_PROGRESS) {
            deadlines.afterWrites(shard, request.groupId(), result, error -> error, reply);
        } else {
            reply.accept(result);
        }
    }

    private Errors heartbeatNow(Shard shard, Heartbeat request) {
        ClassicGroup group = shard.classic(request.groupId());
        if (group == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        if (group.isDeadOrDeleting()) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        Errors error = group.validateMember(request.memberId(), request.groupInstanceId());
        ClassicMember member = group.member(request.memberId());
        if (error != Errors.NONE || member == null) {
            return error;
        }
        if (request.generationId() != group.generation()) {
            return Errors.ILLEGAL_GENERATION;
        }
        rebalance.restartSession(group, member);
        return group.is(ClassicState.PREPARING_REBALANCE)
                ? Errors.REBALANCE_IN_PROGRESS
                : Errors.NONE;
    }

    // ---- leave ----------------------------------------------------------------------------------

    /// Each member in the request gets its own result. The answer waits for the partition's open
    /// writes. When the group is empty afterwards, its empty generation is one of them.
    void leave(Shard shard, LeaveGroup request, Consumer<LeaveGroupResult> reply) {
        ClassicGroup group = shard.classic(request.groupId());
        if (group != null && group.isDeadOrDeleting()) {
            reply.accept(LeaveGroupResult.rejected(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        List<LeaveGroupResult.Member> results = new ArrayList<>();
        boolean anyLeft = false;
        for (LeaveGroup.Member member : request.members()) {
            Errors error = group == null ? Errors.UNKNOWN_MEMBER_ID : removeMember(group, member);
            anyLeft |= error == Errors.NONE;
            results.add(
                    new LeaveGroupResult.Member(
                            member.memberId(), member.groupInstanceId(), error));
        }
        LeaveGroupResult result = new LeaveGroupResult(Errors.NONE, results);
        if (group == null) {
            reply.accept(result);
            return;
        }
        if (anyLeft) {
            switch (group.state()) {
                case STABLE, COMPLETING_REBALANCE -> rebalance.prepareOrComplete(group);
                case PREPARING_REBALANCE -> rebalance.completeIfAllJoined(group);
                case EMPTY, DEAD -> {}
            }
        }
        events.changed(group);
        deadlines.afterWrites(shard, request.groupId(), result, LeaveGroupResult::rejected, reply);
    }

    private Errors removeMember(ClassicGroup group, LeaveGroup.Member leaving) {
        String instanceId = leaving.groupInstanceId();
        String memberId = leaving.memberId();
        if (memberId.isEmpty()) {
            // An administrator names a static member by its instance id alone.
            String known = instanceId == null ? null : group.staticMemberId(instanceId);
            if (known == null) {
                return Errors.UNKNOWN_MEMBER_ID;
            }
            memberId = known;
        } else if (group.isPendingJoin(memberId)) {
            rebalance.removePending(group, memberId);
            return Errors.NONE;
        }
        Errors error = group.validateMember(memberId, instanceId);
        ClassicMember member = group.member(memberId);
        if (error == Errors.NONE && member != null) {
            rebalance.removeLeaving(group, member, leaving.reason());
        }
        return error;
    }
}
