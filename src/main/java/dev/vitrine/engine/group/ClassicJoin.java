package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.group.request.JoinGroup;
import dev.vitrine.engine.group.request.JoinGroup.Protocol;
import dev.vitrine.engine.group.request.JoinGroupResult;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Handles JoinGroup, like Kafka's `GroupMetadataManager.classicGroupJoin`:
///
/// 1. A dynamic member without a member id gets one and must send JoinGroup again with it
///    (KIP-394). Before version 4 it joins at once.
/// 2. A static member without a member id joins if its instance id is new. Otherwise it replaces
///    the member with that instance id; in a stable group this needs no rebalance (KIP-345).
/// 3. A pending member rejoins with the member id that it got: it joins.
/// 4. A known member joins the current rebalance. It begins a rebalance if it is the leader of a
///    stable group, or if its protocols changed. Otherwise it gets the current generation again.
final class ClassicJoin {
    /// A member id begins with the client id or the instance id, cut after this number of
    /// characters.
    private static final int MEMBER_ID_PREFIX_MAX = 1_000;

    private final GroupConfig config;
    private final Environment env;
    private final ClassicRebalance rebalance;
    private final AnswerDeadlines deadlines;
    private final GroupEvents events;

    ClassicJoin(
            GroupConfig config,
            Environment env,
            ClassicRebalance rebalance,
            AnswerDeadlines deadlines,
            GroupEvents events) {
        this.config = config;
        this.env = env;
        this.rebalance = rebalance;
        this.deadlines = deadlines;
        this.events = events;
    }

    /// The answer does not wait for the partition's open writes. But if they miss their deadline
    /// while the member waits for its generation, the member gets that error.
    void join(Shard shard, JoinGroup request, Consumer<JoinGroupResult> reply) {
        FirstAnswer first = new FirstAnswer(reply);
        joinNow(shard, request, first);
        if (!first.isSent) {
            deadlines.afterWrites(
                    shard,
                    request.groupId(),
                    error -> {
                        if (error != Errors.NONE) {
                            reject(first, error, request.memberId());
                        }
                    });
        }
    }

    /// Sends only the first answer that it gets.
    private static final class FirstAnswer implements Consumer<JoinGroupResult> {
        private final Consumer<JoinGroupResult> reply;
        private boolean isSent;

        FirstAnswer(Consumer<JoinGroupResult> reply) {
            this.reply = reply;
        }

        @Override
        public void accept(JoinGroupResult result) {
            if (!isSent) {
                isSent = true;
                reply.accept(result);
            }
        }
    }

    private void joinNow(Shard shard, JoinGroup request, Consumer<JoinGroupResult> reply) {
        ClassicGroup group = shard.classic(request.groupId());
        boolean hasId = !request.memberId().isEmpty();
        if (shard.isShareGroup(request.groupId())) {
            reject(reply, Errors.INCONSISTENT_GROUP_PROTOCOL, "");
        } else if (group == null && hasId) {
            reject(reply, Errors.UNKNOWN_MEMBER_ID, request.memberId());
        } else if (group == null) {
            joinNewGroup(shard, request, reply);
        } else if (group.isDeadOrDeleting()) {
            reject(reply, Errors.COORDINATOR_NOT_AVAILABLE, request.memberId());
        } else if (!hasRoom(group, request.memberId())) {
            // If the request came from a member or a pending member, it loses its place.
            evict(group, request.memberId());
            reject(reply, Errors.GROUP_MAX_SIZE_REACHED, "");
        } else if (!group.accepts(request.protocolType(), request.protocols())) {
            reject(reply, Errors.INCONSISTENT_GROUP_PROTOCOL, request.memberId());
        } else if (hasId) {
            joinWithId(group, request, reply);
        } else {
            joinWithoutId(group, request, reply);
        }
        if (group != null) {
            events.changed(group);
        }
    }

    /// The first JoinGroup without a member id creates the group. The empty group is stored at
    /// once, as in Kafka, so that it can be listed and deleted before its first generation.
    private void joinNewGroup(Shard shard, JoinGroup request, Consumer<JoinGroupResult> reply) {
        if (shard.groups.size() >= GroupConfig.GROUPS_MAX) {
            reject(reply, Errors.COORDINATOR_NOT_AVAILABLE, "");
            return;
        }
        ClassicGroup group = new ClassicGroup(request.groupId(), shard, env.clock().dateMs());
        shard.groups.put(request.groupId(), group);
        if (group.accepts(request.protocolType(), request.protocols())) {
            storeNewGroup(shard, group);
            joinWithoutId(group, request, reply);
        } else {
            // As in Kafka the group exists anyway, until [OffsetExpiry] removes it.
            reject(reply, Errors.INCONSISTENT_GROUP_PROTOCOL, "");
        }
        events.changed(group);
    }

    private void storeNewGroup(Shard shard, ClassicGroup group) {
        shard.append(
                group.groupId(),
                List.of(group.stored(Collections.emptySortedMap())),
                error -> {
                    boolean begun = group.generation() > 0;
                    if (error != Errors.NONE && !begun && !group.is(ClassicState.DEAD)) {
                        rebalance.end(group, error);
                        shard.groups.remove(group.groupId(), group);
                        events.deleted(group.groupId(), new Reason.GroupNotStored());
                    }
                });
    }

    /// Whether the member fits into the group. During a rebalance only members that have joined
    /// count, so the last members to rejoin a group that is too large are rejected.
    private boolean hasRoom(ClassicGroup group, String memberId) {
        ClassicMember member = group.member(memberId);
        return switch (group.state()) {
            case EMPTY, DEAD -> true;
            case PREPARING_REBALANCE ->
                    (member != null && member.isAwaitingJoin())
                            || group.awaitingJoinCount() < config.maxSize();
            case COMPLETING_REBALANCE, STABLE -> member != null || group.size() < config.maxSize();
        };
    }

    /// As in Kafka, a rebalance that waited for this member does not complete now. It waits for the
    /// other members or for its timeout.
    private void evict(ClassicGroup group, String memberId) {
        ClassicMember member = group.member(memberId);
        if (member != null) {
            rebalance.removeMember(group, member, new Reason.GroupFull(config.maxSize()));
        } else if (group.isPendingJoin(memberId)) {
            rebalance.removePending(group, memberId);
        }
    }

    // ---- without a member id --------------------------------------------------------------------

    private void joinWithoutId(
            ClassicGroup group, JoinGroup request, Consumer<JoinGroupResult> reply) {
        String instanceId = request.groupInstanceId();
        if (instanceId != null) {
            String memberId = newMemberId(instanceId);
            String known = group.staticMemberId(instanceId);
            if (known == null) {
                addAndRebalance(group, memberId, request, reply);
            } else {
                replaceStatic(group, instanceId, known, memberId, request, reply);
            }
            return;
        }
        String memberId = newMemberId(request.clientId());
        if (!request.requiresKnownMemberId()) {
            addAndRebalance(group, memberId, request, reply);
        } else if (group.pendingJoinCount() >= GroupConfig.PENDING_MEMBERS_MAX) {
            reject(reply, Errors.GROUP_MAX_SIZE_REACHED, "");
        } else {
            rebalance.addPending(group, memberId, request.sessionTimeoutMs());
            reject(reply, Errors.MEMBER_ID_REQUIRED, memberId);
        }
    }

    /// A readable name, then 128 random bits in the form of a UUID.
    private String newMemberId(String prefix) {
        long most = (env.random().nextLong() & 0xFFFF_FFFF_FFFF_0FFFL) | 0x4000L;
        long least = (env.random().nextLong() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L;
        HexFormat hex = HexFormat.of();
        return String.join(
                "-",
                prefix.substring(0, Math.min(prefix.length(), MEMBER_ID_PREFIX_MAX)),
                hex.toHexDigits(most >>> 32, 8),
                hex.toHexDigits(most >>> 16, 4),
                hex.toHexDigits(most, 4),
                hex.toHexDigits(least >>> 48, 4),
                hex.toHexDigits(least, 12));
    }

    private void addAndRebalance(
            ClassicGroup group,
            String memberId,
            JoinGroup request,
            Consumer<JoinGroupResult> reply) {
        ClassicMember member = ClassicMember.joining(memberId, request);
        rebalance.add(group, member, request);
        member.awaitJoin(reply);
        rebalance.prepareOrComplete(group);
    }

    /// A static member restarted and takes over its previous assignment.
    ///
    /// 1. `Stable`, and the group would still choose the same protocol: no rebalance. The new
    ///    member id is stored before the member gets its answer. If the write fails, the old member
    ///    id is restored.
    /// 2. `Stable`, but the group would choose another protocol: a rebalance.
    /// 3. `CompletingRebalance`: a rebalance, because the leader may be assigning partitions to the
    ///    old member id.
    /// 4. `PreparingRebalance`: the member has joined.
    private void replaceStatic(
            ClassicGroup group,
            String instanceId,
            String oldMemberId,
            String memberId,
            JoinGroup request,
            Consumer<JoinGroupResult> reply) {
        PreviousMember previous = PreviousMember.of(group, oldMemberId);
        ClassicMember member = group.replaceStatic(instanceId, oldMemberId, memberId);
        rebalance.cancelSession(group, oldMemberId);
        update(member, request);
        rebalance.restartSession(group, member);
        switch (group.state()) {
            case STABLE -> {
                if (group.electProtocol().equals(group.protocolName())) {
                    storeReplacement(group, member, previous, request, reply);
                } else {
                    member.awaitJoin(reply);
                    rebalance.prepareOrComplete(group);
                }
            }
            case COMPLETING_REBALANCE -> {
                member.awaitJoin(reply);
                rebalance.prepare(group);
            }
            case PREPARING_REBALANCE -> {
                member.awaitJoin(reply);
                rebalance.completeIfAllJoined(group);
            }
            case EMPTY, DEAD ->
                    Invariant.check(false, "a group with a member is not empty", group.groupId());
        }
    }

    /// A static member before its replacement.
    private record PreviousMember(
            String memberId,
            @Nullable String leaderId,
            List<Protocol> protocols,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs) {
        static PreviousMember of(ClassicGroup group, String memberId) {
            ClassicMember member = group.member(memberId);
            Invariant.check(
                    member != null, "a static member is a member", group.groupId(), memberId);
            return member == null
                    ? new PreviousMember(memberId, null, List.of(), 0, 0)
                    : new PreviousMember(
                            memberId,
                            group.leaderId(),
                            member.protocols(),
                            member.rebalanceTimeoutMs(),
                            member.sessionTimeoutMs());
        }
    }

    private void storeReplacement(
            ClassicGroup group,
            ClassicMember member,
            PreviousMember previous,
            JoinGroup request,
            Consumer<JoinGroupResult> reply) {
        member.awaitReplacement(reply);
        group.shard()
                .append(
                        group.groupId(),
                        List.of(group.stored(assignments(group))),
                        error -> {
                            if (!isStillReplaced(group, member)) {
                                return;
                            }
                            if (error != Errors.NONE) {
                                restorePrevious(group, member, previous, error);
                            } else {
                                answerReplacement(group, member, previous, request);
                            }
                            events.changed(group);
                        });
    }

    /// False when a rebalance has begun since. That rebalance answers the member, whether the
    /// record was stored or not.
    private static boolean isStillReplaced(ClassicGroup group, ClassicMember member) {
        return group.is(ClassicState.STABLE) && group.member(member.memberId) == member;
    }

    private void answerReplacement(
            ClassicGroup group, ClassicMember member, PreviousMember previous, JoinGroup request) {
        JoinGroupResult joined = group.joined(member.memberId, group.isLeader(member.memberId));
        member.firstJoinAnswered();
        if (request.supportsSkippingAssignment()) {
            member.answerJoin(joined);
            return;
        }
        // An old client that sees itself as the leader would compute a new assignment, although no
        // rebalance waits for one. So the answer names its old member id as the leader (KIP-345).
        String leader = previous.leaderId == null ? "" : previous.leaderId;
        member.answerJoin(
                new JoinGroupResult(
                        Errors.NONE,
                        joined.generationId(),
                        joined.protocolType(),
                        joined.protocolName(),
                        leader,
                        false,
                        member.memberId,
                        List.of()));
    }

    private void restorePrevious(
            ClassicGroup group, ClassicMember member, PreviousMember previous, Errors error) {
        String instanceId = member.groupInstanceId;
        if (instanceId == null) {
            return;
        }
        member.answerJoin(JoinGroupResult.rejected(error, ""));
        rebalance.cancelSession(group, member.memberId);
        ClassicMember old = group.replaceStatic(instanceId, member.memberId, previous.memberId);
        old.update(previous.protocols, previous.rebalanceTimeoutMs, previous.sessionTimeoutMs);
        rebalance.restartSession(group, old);
    }

    private static SortedMap<String, Bytes> assignments(ClassicGroup group) {
        SortedMap<String, Bytes> assignments = new TreeMap<>();
        group.members().forEach(m -> assignments.put(m.memberId, m.assignment()));
        return assignments;
    }

    // ---- with a member id -----------------------------------------------------------------------

    private void joinWithId(
            ClassicGroup group, JoinGroup request, Consumer<JoinGroupResult> reply) {
        String memberId = request.memberId();
        if (group.isPendingJoin(memberId)) {
            if (request.groupInstanceId() != null) {
                // Only dynamic members become pending. Kafka treats this case as an internal error.
                reject(reply, Errors.UNKNOWN_SERVER_ERROR, "");
            } else {
                addAndRebalance(group, memberId, request, reply);
            }
            return;
        }
        Errors error = group.validateMember(memberId, request.groupInstanceId());
        ClassicMember member = group.member(memberId);
        if (error != Errors.NONE || member == null) {
            reject(reply, error == Errors.NONE ? Errors.UNKNOWN_MEMBER_ID : error, memberId);
            return;
        }
        boolean sameProtocols = member.matches(request.protocols());
        boolean rejoins =
                switch (group.state()) {
                    case PREPARING_REBALANCE -> true;
                    // The member probably did not get the answer to its last JoinGroup.
                    case COMPLETING_REBALANCE -> !sameProtocols;
                    // A leader may know of changes that no member's protocols show, for example new
                    // partitions.
                    case STABLE -> group.isLeader(memberId) || !sameProtocols;
                    case EMPTY, DEAD -> false;
                };
        if (rejoins) {
            if (!group.is(ClassicState.PREPARING_REBALANCE)) {
                events.rejoined(group.groupId(), memberId, request.reason());
            }
            update(member, request);
            member.awaitJoin(reply);
            rebalance.prepareOrComplete(group);
        } else if (group.is(ClassicState.EMPTY) || group.is(ClassicState.DEAD)) {
            reject(reply, Errors.UNKNOWN_MEMBER_ID, memberId);
        } else {
            reply.accept(group.joined(memberId, false));
        }
    }

    private static void update(ClassicMember member, JoinGroup request) {
        member.update(
                request.protocols(), request.rebalanceTimeoutMs(), request.sessionTimeoutMs());
    }

    private static void reject(Consumer<JoinGroupResult> reply, Errors error, String memberId) {
        reply.accept(JoinGroupResult.rejected(error, memberId));
    }
}
