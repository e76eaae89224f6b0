package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.Reason.MemberTask;
import dev.vitrine.engine.group.Timers.Kind;
import dev.vitrine.engine.group.request.JoinGroup;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.SyncGroupResult;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Bytes;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Moves a classic group from one generation to the next, and owns the timers for that.
/// [ClassicJoin] and [ClassicRequests] call it.
///
/// A rebalance works like this:
///
/// 1. All members are asked to rejoin (`PreparingRebalance`).
/// 2. When all members have rejoined, or when the longest of their rebalance timeouts has passed, a
///    generation begins with the members that joined (`CompletingRebalance`). Static members stay
///    in the group until their session times out.
/// 3. The leader's assignment is stored. When it is committed, the members get it (`Stable`).
/// 4. A member that does not send SyncGroup within the rebalance timeout is removed, and the next
///    rebalance begins.
final class ClassicRebalance {
    private final GroupConfig config;
    private final Clock clock;
    private final Timers timers;
    private final AnswerDeadlines deadlines;
    private final GroupEvents events;

    ClassicRebalance(
            GroupConfig config,
            Clock clock,
            Timers timers,
            AnswerDeadlines deadlines,
            GroupEvents events) {
        this.config = config;
        this.clock = clock;
        this.timers = timers;
        this.deadlines = deadlines;
        this.events = events;
    }

    // ---- joining --------------------------------------------------------------------------------

    /// Begins a rebalance if the state allows it. Otherwise completes the current one if all
    /// members have joined.
    void prepareOrComplete(ClassicGroup group) {
        if (group.state().mayBecome(ClassicState.PREPARING_REBALANCE)) {
            prepare(group);
        } else {
            completeIfAllJoined(group);
        }
    }

    void prepare(ClassicGroup group) {
        if (group.is(ClassicState.COMPLETING_REBALANCE)) {
            rejectSyncs(group, Errors.REBALANCE_IN_PROGRESS);
        }
        group.clearPendingSync();
        timers.cancel(key(group, Kind.SYNC));
        boolean initial = group.is(ClassicState.EMPTY);
        group.become(ClassicState.PREPARING_REBALANCE, clock.dateMs());
        events.changed(group);
        if (initial) {
            // More members may be about to start. The delay lets them join the first generation.
            int delayMs = config.initialRebalanceDelayMs();
            int remainingMs = Math.max(group.rebalanceTimeoutMs() - delayMs, 0);
            scheduleInitial(group, delayMs, remainingMs);
        } else if (group.hasAllMembersJoined()) {
            complete(group);
        } else {
            schedule(key(group, Kind.JOIN), group.rebalanceTimeoutMs(), () -> complete(group));
        }
    }

    private void scheduleInitial(ClassicGroup group, int delayMs, int remainingMs) {
        schedule(
                key(group, Kind.JOIN),
                delayMs,
                () -> onInitialDelayElapsed(group, delayMs, remainingMs));
    }

    /// Extends the delay while new members join, up to the rebalance timeout.
    private void onInitialDelayElapsed(ClassicGroup group, int delayMs, int remainingMs) {
        if (group.newMemberAdded && remainingMs > 0) {
            group.newMemberAdded = false;
            scheduleInitial(
                    group,
                    Math.min(config.initialRebalanceDelayMs(), remainingMs),
                    Math.max(remainingMs - delayMs, 0));
        } else {
            complete(group);
        }
    }

    /// Completes the join phase when no member is missing. The first rebalance of an empty group
    /// always waits for its full delay.
    void completeIfAllJoined(ClassicGroup group) {
        if (group.is(ClassicState.PREPARING_REBALANCE)
                && group.previousState() != ClassicState.EMPTY
                && group.hasAllMembersJoined()) {
            complete(group);
        }
    }

    /// Ends the join phase. Dynamic members that have not joined are removed.
    private void complete(ClassicGroup group) {
        timers.cancel(key(group, Kind.JOIN));
        List<ClassicMember> missing =
                group.members().stream().filter(m -> !m.isAwaitingJoin() && !m.isStatic()).toList();
        int timeoutMs = group.rebalanceTimeoutMs();
        for (ClassicMember member : missing) {
            group.remove(member.memberId);
            timers.cancel(sessionKey(group, member.memberId));
            emitMissedDeadline(group, member.memberId, MemberTask.JOIN_AGAIN, timeoutMs);
        }
        if (group.is(ClassicState.DEAD)) {
            return;
        }
        if (!group.electLeaderAmongJoined() && group.size() > 0) {
            // Only static members are left, and none has rejoined. They rejoin, or their sessions
            // time out.
            schedule(key(group, Kind.JOIN), group.rebalanceTimeoutMs(), () -> complete(group));
            events.changed(group);
            return;
        }
        group.newMemberAdded = false;
        group.beginGeneration(clock.dateMs());
        events.changed(group);
        if (group.is(ClassicState.EMPTY)) {
            storeEmpty(group);
        } else {
            answerJoins(group);
        }
    }

    private void answerJoins(ClassicGroup group) {
        for (ClassicMember member : group.members()) {
            group.expectSync(member.memberId);
        }
        int generation = group.generation();
        schedule(
                key(group, Kind.SYNC),
                group.rebalanceTimeoutMs(),
                () -> onSyncTimeout(group, generation));
        for (ClassicMember member : List.copyOf(group.members())) {
            restartSession(group, member);
            member.firstJoinAnswered();
            member.answerJoin(group.joined(member.memberId, false));
        }
    }

    /// Stores a generation without members, so that the next coordinator does not restore the old
    /// ones. If the write fails, the next coordinator loads the previous generation, and its
    /// members time out there.
    private void storeEmpty(ClassicGroup group) {
        group.shard()
                .append(
                        group.groupId(),
                        List.of(group.stored(Collections.emptySortedMap())),
                        _ -> {});
    }

    // ---- assigning ------------------------------------------------------------------------------

    /// Stores the leader's assignment, and sends it to the members when it is committed. Nothing is
    /// sent if another generation has begun by then. One begins when the commit takes too long.
    void storeAssignment(ClassicGroup group, SortedMap<String, Bytes> assignments) {
        int generation = group.generation();
        TreeMap<String, Bytes> chosen = new TreeMap<>(assignments);
        group.assignmentInFlight = true;
        group.shard()
                .append(
                        group.groupId(),
                        List.of(group.stored(chosen)),
                        deadlines.withTimeout(
                                group.groupId(),
                                error -> onAssignmentStored(group, generation, chosen, error)));
    }

    private void onAssignmentStored(
            ClassicGroup group,
            int generation,
            SortedMap<String, Bytes> assignments,
            Errors error) {
        if (!group.is(ClassicState.COMPLETING_REBALANCE)
                || group.deleting
                || group.generation() != generation) {
            return;
        }
        if (error == Errors.NONE) {
            sendAssignments(group, assignments);
        } else {
            group.assignmentInFlight = false;
            rejectSyncs(group, error);
            prepareOrComplete(group);
            events.changed(group);
        }
    }

    private void sendAssignments(ClassicGroup group, SortedMap<String, Bytes> assignments) {
        for (ClassicMember member : group.members()) {
            member.assign(assignments.getOrDefault(member.memberId, ClassicMember.NO_ASSIGNMENT));
        }
        group.become(ClassicState.STABLE, clock.dateMs());
        events.changed(group);
        for (ClassicMember member : List.copyOf(group.members())) {
            answerSync(
                    group,
                    member,
                    new SyncGroupResult(
                            Errors.NONE,
                            group.protocolType(),
                            group.protocolName(),
                            member.assignment()));
        }
    }

    /// Discards the assignment and answers the waiting SyncGroup requests with `error`.
    private void rejectSyncs(ClassicGroup group, Errors error) {
        Invariant.check(
                group.is(ClassicState.COMPLETING_REBALANCE),
                "assignments are rejected only in CompletingRebalance",
                group.groupId(),
                group.state());
        for (ClassicMember member : List.copyOf(group.members())) {
            member.clearAssignment();
            answerSync(group, member, SyncGroupResult.rejected(error));
        }
    }

    private void answerSync(ClassicGroup group, ClassicMember member, SyncGroupResult result) {
        if (member.answerSync(result)) {
            // The session may have timed out while the member waited for this answer.
            restartSession(group, member);
        }
    }

    /// Removes members that have not sent SyncGroup in time.
    private void onSyncTimeout(ClassicGroup group, int generation) {
        boolean assigning =
                group.is(ClassicState.COMPLETING_REBALANCE) || group.is(ClassicState.STABLE);
        if (generation != group.generation() || !assigning || group.pendingSync().isEmpty()) {
            return;
        }
        int timeoutMs = group.rebalanceTimeoutMs();
        for (String memberId : List.copyOf(group.pendingSync())) {
            group.remove(memberId);
            timers.cancel(sessionKey(group, memberId));
            emitMissedDeadline(group, memberId, MemberTask.FETCH_ASSIGNMENT, timeoutMs);
        }
        prepare(group);
        events.changed(group);
    }

    /// @param timeoutMs the group's rebalance timeout while the member was in it
    private void emitMissedDeadline(
            ClassicGroup group, String memberId, MemberTask task, int timeoutMs) {
        events.left(group.groupId(), memberId, new Reason.RebalanceTimedOut(task, timeoutMs));
    }

    /// The member sent SyncGroup.
    void syncReceived(ClassicGroup group, String memberId) {
        group.syncReceived(memberId);
        if (group.pendingSync().isEmpty()) {
            timers.cancel(key(group, Kind.SYNC));
        }
    }

    // ---- members --------------------------------------------------------------------------------

    /// Adds a new member. It has [GroupConfig#NEW_MEMBER_JOIN_TIMEOUT_MS] until its JoinGroup is
    /// answered.
    void add(ClassicGroup group, ClassicMember member, JoinGroup request) {
        if (group.is(ClassicState.PREPARING_REBALANCE)
                && group.previousState() == ClassicState.EMPTY) {
            group.newMemberAdded = true;
        }
        group.add(member, request.protocolType());
        schedule(
                sessionKey(group, member.memberId),
                GroupConfig.NEW_MEMBER_JOIN_TIMEOUT_MS,
                () -> onSessionTimeout(group, member.memberId));
    }

    /// Keeps the member id of a pending member for one session timeout.
    void addPending(ClassicGroup group, String memberId, int sessionTimeoutMs) {
        group.addPendingJoin(memberId);
        schedule(
                sessionKey(group, memberId),
                sessionTimeoutMs,
                () -> onSessionTimeout(group, memberId));
    }

    /// Call this for every request that shows that the member is alive.
    void restartSession(ClassicGroup group, ClassicMember member) {
        schedule(
                sessionKey(group, member.memberId),
                member.sessionTimeoutMs(),
                () -> onSessionTimeout(group, member.memberId));
    }

    /// Call this when a member id is no longer in use.
    void cancelSession(ClassicGroup group, String memberId) {
        timers.cancel(sessionKey(group, memberId));
    }

    private void onSessionTimeout(ClassicGroup group, String memberId) {
        if (group.is(ClassicState.DEAD)) {
            return;
        }
        ClassicMember member = group.member(memberId);
        if (member == null) {
            if (group.isPendingJoin(memberId)) {
                group.remove(memberId);
                completeIfNoneMissing(group);
            }
        } else if (!member.hasSatisfiedHeartbeat()) {
            removeMember(
                    group,
                    member,
                    new Reason.MemberSessionTimedOut(
                            "session.timeout.ms", member.sessionTimeoutMs()));
            if (group.is(ClassicState.PREPARING_REBALANCE)) {
                completeIfNoneMissing(group);
            } else {
                prepareOrComplete(group);
            }
        }
        events.changed(group);
    }

    /// A missing member was removed. If all others have joined, the rebalance can complete, even
    /// the first one of an empty group.
    private void completeIfNoneMissing(ClassicGroup group) {
        if (group.is(ClassicState.PREPARING_REBALANCE) && group.hasAllMembersJoined()) {
            complete(group);
        }
    }

    /// Removes a member and answers its waiting requests. The caller decides whether a rebalance
    /// begins.
    ///
    /// @param why the deadline or limit that removes the member
    void removeMember(ClassicGroup group, ClassicMember member, Reason why) {
        rejectAndRemove(group, member);
        events.left(group.groupId(), member.memberId, why);
    }

    /// Like [#removeMember], for a member that asked to leave.
    ///
    /// @param reason the reason that the client gave
    void removeLeaving(ClassicGroup group, ClassicMember member, String reason) {
        rejectAndRemove(group, member);
        events.leftOnRequest(group.groupId(), member.memberId, reason);
    }

    private void rejectAndRemove(ClassicGroup group, ClassicMember member) {
        timers.cancel(sessionKey(group, member.memberId));
        member.answerJoin(JoinGroupResult.rejected(Errors.UNKNOWN_MEMBER_ID, ""));
        member.answerSync(SyncGroupResult.rejected(Errors.UNKNOWN_MEMBER_ID));
        group.remove(member.memberId);
    }

    void removePending(ClassicGroup group, String memberId) {
        timers.cancel(sessionKey(group, memberId));
        group.remove(memberId);
    }

    // ---- load, suspend, end ---------------------------------------------------------------------

    /// The group was loaded from the log. Its members have one session timeout to send a heartbeat.
    void onLoaded(ClassicGroup group) {
        group.members().forEach(m -> restartSession(group, m));
        if (group.size() > config.maxSize()) {
            prepare(group);
        }
    }

    /// The group is being converted to the consumer protocol. Waiting members are asked to rejoin.
    /// The group does nothing until the conversion is committed or fails.
    void suspend(ClassicGroup group) {
        timers.cancelAll(group.groupId());
        group.deleting = true;
        for (ClassicMember member : List.copyOf(group.members())) {
            member.firstJoinAnswered();
            member.answerJoin(
                    JoinGroupResult.rejected(Errors.REBALANCE_IN_PROGRESS, member.memberId));
            member.answerSync(SyncGroupResult.rejected(Errors.REBALANCE_IN_PROGRESS));
        }
    }

    /// The conversion failed. The group stays a classic group and begins a rebalance.
    void resume(ClassicGroup group) {
        group.deleting = false;
        onLoaded(group);
        if (group.size() > 0) {
            if (group.state().mayBecome(ClassicState.PREPARING_REBALANCE)) {
                prepare(group);
            } else {
                schedule(key(group, Kind.JOIN), group.rebalanceTimeoutMs(), () -> complete(group));
            }
        }
    }

    /// This broker no longer leads the group's partition, or the group was deleted.
    void end(ClassicGroup group, Errors error) {
        timers.cancelAll(group.groupId());
        group.become(ClassicState.DEAD, clock.dateMs());
        for (ClassicMember member : List.copyOf(group.members())) {
            member.answerJoin(JoinGroupResult.rejected(error, member.memberId));
            member.answerSync(SyncGroupResult.rejected(error));
        }
    }

    private void schedule(Timers.Key key, long delayMs, Runnable task) {
        timers.schedule(key, clock.nowMs(), delayMs, task);
    }

    private static Timers.Key key(ClassicGroup group, Kind kind) {
        return new Timers.Key(group.groupId(), kind, "");
    }

    private static Timers.Key sessionKey(ClassicGroup group, String memberId) {
        return new Timers.Key(group.groupId(), Kind.SESSION, memberId);
    }
}
