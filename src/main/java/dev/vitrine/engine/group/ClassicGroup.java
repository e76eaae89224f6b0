package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.group.record.GroupRecord.GroupStored;
import dev.vitrine.engine.group.record.GroupRecord.StoredMember;
import dev.vitrine.engine.group.request.JoinGroup.Protocol;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.SyncGroupResult;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/// A group of the classic protocol (JoinGroup, SyncGroup, Heartbeat, LeaveGroup): its members, its
/// generation and its [ClassicState].
///
/// This class knows no clock, no timers and no log. Members, protocols and the leader are soft
/// state: they are lost when the coordinator's broker fails. The log has a snapshot of each
/// generation ([#stored]).
final class ClassicGroup implements Group {
    /// The `protocolType` of consumers.
    static final String CONSUMER = "consumer";

    private final String groupId;
    private final Shard shard;

    private ClassicState state = ClassicState.EMPTY;
    private ClassicState previousState = ClassicState.EMPTY;

    /// When the group entered its state; -1 when unknown, because old records lack the field.
    private long stateSinceMs;

    private int generation;

    /// The type that all members share. It stays when the last member leaves.
    private @Nullable String protocolType;

    /// The protocol of this generation; null without members.
    private @Nullable String protocolName;

    /// The member that computes the assignment; always one of [#members], or null.
    private @Nullable String leaderId;

    /// By member id, in the order in which they joined.
    private final LinkedHashMap<String, ClassicMember> members = new LinkedHashMap<>();

    /// The member ids of static members, by instance id. Each is in [#members].
    private final LinkedHashMap<String, String> staticMembers = new LinkedHashMap<>();

    /// Member ids that the coordinator gave to members which have not rejoined with them yet
    /// (KIP-394). None is in [#members].
    private final LinkedHashSet<String> pendingJoin = new LinkedHashSet<>();

    /// Members that have not sent SyncGroup in this generation.
    private final LinkedHashSet<String> pendingSync = new LinkedHashSet<>();

    /// The topics of this generation's members; null when they are unknown.
    private @Nullable SortedSet<String> subscribedTopics;

    /// Whether a member joined during the first rebalance of an empty group, which extends its
    /// delay.
    boolean newMemberAdded;

    /// Whether the generation's assignment is being written to the log.
    boolean assignmentInFlight;

    /// Whether the group's tombstone is being written to the log. The group then answers like a
    /// dead one.
    boolean deleting;

    ClassicGroup(String groupId, Shard shard, long dateMs) {
        this.groupId = groupId;
        this.shard = shard;
        this.stateSinceMs = dateMs;
    }

    /// A group from the log: stable, or empty.
    static ClassicGroup of(GroupStored stored, Shard shard) {
        ClassicGroup group = new ClassicGroup(stored.group(), shard, stored.stateTimestampMs());
        String protocol = emptyToNull(stored.protocol());
        for (StoredMember m : stored.members()) {
            group.add(
                    new ClassicMember(
                            m.memberId(),
                            m.groupInstanceId(),
                            m.clientId(),
                            m.clientHost(),
                            m.rebalanceTimeoutMs() == -1
                                    ? m.sessionTimeoutMs()
                                    : m.rebalanceTimeoutMs(),
                            m.sessionTimeoutMs(),
                            List.of(
                                    new Protocol(
                                            protocol == null ? "" : protocol, m.subscription())),
                            m.assignment()),
                    stored.protocolType());
        }
        String leader = stored.leader();
        if (leader != null && group.members.containsKey(leader)) {
            group.leaderId = leader;
        }
        group.generation = stored.generation();
        group.protocolType = emptyToNull(stored.protocolType());
        group.protocolName = protocol;
        group.state = group.members.isEmpty() ? ClassicState.EMPTY : ClassicState.STABLE;
        group.previousState = group.state;
        group.subscribedTopics = group.subscriptions();
        return group;
    }

    private static @Nullable String emptyToNull(@Nullable String value) {
        return value == null || value.isEmpty() ? null : value;
    }

    // ---- queries --------------------------------------------------------------------------------

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public String type() {
        return "classic";
    }

    @Override
    public String protocolTypeName() {
        return protocolType == null ? "" : protocolType;
    }

    @Override
    public String stateName() {
        return state.kafkaName();
    }

    @Override
    public boolean isEmpty() {
        return state == ClassicState.EMPTY;
    }

    /// The partition of `__consumer_offsets` that stores this group.
    Shard shard() {
        return shard;
    }

    ClassicState state() {
        return state;
    }

    boolean is(ClassicState other) {
        return state == other;
    }

    /// Whether members must look for another coordinator, or try again later.
    boolean isDeadOrDeleting() {
        return state == ClassicState.DEAD || deleting;
    }

    ClassicState previousState() {
        return previousState;
    }

    int generation() {
        return generation;
    }

    @Nullable String protocolType() {
        return protocolType;
    }

    @Nullable String protocolName() {
        return protocolName;
    }

    @Nullable String leaderId() {
        return leaderId;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leaderId);
    }

    Collection<ClassicMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    int size() {
        return members.size();
    }

    @Nullable ClassicMember member(String memberId) {
        return members.get(memberId);
    }

    @Nullable String staticMemberId(String groupInstanceId) {
        return staticMembers.get(groupInstanceId);
    }

    boolean isPendingJoin(String memberId) {
        return pendingJoin.contains(memberId);
    }

    int pendingJoinCount() {
        return pendingJoin.size();
    }

    Set<String> pendingSync() {
        return Collections.unmodifiableSet(pendingSync);
    }

    int awaitingJoinCount() {
        return (int) members.values().stream().filter(ClassicMember::isAwaitingJoin).count();
    }

    /// Whether all members have joined, and no member still has to rejoin with its new member id.
    boolean hasAllMembersJoined() {
        return pendingJoin.isEmpty() && awaitingJoinCount() == members.size();
    }

    /// The longest rebalance timeout of all members.
    int rebalanceTimeoutMs() {
        return members.values().stream()
                .mapToInt(ClassicMember::rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    boolean isConsumers() {
        return CONSUMER.equals(protocolType);
    }

    /// Also true when the members are consumers with unreadable subscriptions: they may read the
    /// topic.
    @Override
    public boolean isSubscribedTo(String topic) {
        return subscribedTopics != null ? subscribedTopics.contains(topic) : isConsumers();
    }

    /// 1. A group that only commits offsets and never had members: since the commit.
    /// 2. A group without members: since the last member left.
    /// 3. A stable group of consumers with known subscriptions: since the commit.
    /// 4. Otherwise empty, because a member may still subscribe to the topic.
    @Override
    public OptionalLong unusedSinceMs(CommittedOffset offset) {
        if (protocolType == null) {
            return OptionalLong.of(offset.commitTimestampMs());
        }
        if (state == ClassicState.EMPTY) {
            return OptionalLong.of(stateSinceMs == -1 ? offset.commitTimestampMs() : stateSinceMs);
        }
        return state == ClassicState.STABLE && subscribedTopics != null
                ? OptionalLong.of(offset.commitTimestampMs())
                : OptionalLong.empty();
    }

    /// @return NONE, UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID when another process has taken over
    ///   the instance id (KIP-345)
    Errors validateMember(String memberId, @Nullable String groupInstanceId) {
        if (groupInstanceId != null) {
            String owner = staticMembers.get(groupInstanceId);
            if (owner == null) {
                return Errors.UNKNOWN_MEMBER_ID;
            }
            if (!owner.equals(memberId)) {
                return Errors.FENCED_INSTANCE_ID;
            }
        }
        return members.containsKey(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    }

    /// Whether a member with these protocols can join: it has the group's type, and at least one
    /// protocol that all members support.
    boolean accepts(String type, List<Protocol> protocols) {
        if (state == ClassicState.EMPTY) {
            return !type.isEmpty() && !protocols.isEmpty();
        }
        return type.equals(protocolType)
                && protocols.stream()
                        .anyMatch(
                                p -> members.values().stream().allMatch(m -> m.supports(p.name())));
    }

    /// The protocol that gets the most votes. Each member votes for the first of its protocols that
    /// all members support. On a tie the protocol with the lowest [#bucket] wins.
    String electProtocol() {
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (ClassicMember member : members.values()) {
            for (Protocol p : member.protocols()) {
                if (members.values().stream().allMatch(m -> m.supports(p.name()))) {
                    votes.merge(p.name(), 1, Integer::sum);
                    break;
                }
            }
        }
        return votes.entrySet().stream()
                .min(
                        Map.Entry.<String, Integer>comparingByValue()
                                .reversed()
                                .thenComparingInt(vote -> bucket(vote.getKey())))
                .map(Map.Entry::getKey)
                .orElse("");
    }

    /// The bucket of a name in a small Java hash table. Kafka counts the votes in such a table and
    /// takes the first winner, so `range` and `roundrobin` always tie in the same way.
    private static int bucket(String name) {
        int hash = name.hashCode();
        return (hash ^ hash >>> 16) & 0xF;
    }

    /// The members and their subscriptions. Only the leader gets them.
    List<JoinGroupResult.Member> membersForLeader() {
        return members.values().stream()
                .map(m ->
                        new JoinGroupResult.Member(
                                m.memberId, m.groupInstanceId, m.metadata(protocolName)))
                .toList();
    }

    /// The answer to a member of this generation.
    JoinGroupResult joined(String memberId, boolean skipAssignment) {
        return new JoinGroupResult(
                Errors.NONE,
                generation,
                protocolType,
                protocolName,
                leaderId == null ? "" : leaderId,
                skipAssignment,
                memberId,
                isLeader(memberId) ? membersForLeader() : List.of());
    }

    /// The record of this generation. A member that is missing in `assignments` gets no partitions.
    GroupStored stored(SortedMap<String, Bytes> assignments) {
        return new GroupStored(
                groupId,
                protocolType == null ? "" : protocolType,
                generation,
                protocolName,
                leaderId,
                stateSinceMs,
                members.values().stream()
                        .map(m ->
                                m.stored(
                                        protocolName,
                                        assignments.getOrDefault(
                                                m.memberId, ClassicMember.NO_ASSIGNMENT)))
                        .toList());
    }

    // ---- changes --------------------------------------------------------------------------------

    void become(ClassicState next, long dateMs) {
        Invariant.check(
                state.mayBecome(next), "a group's states follow one another", groupId, state, next);
        previousState = state;
        state = next;
        stateSinceMs = dateMs;
        if (next != ClassicState.COMPLETING_REBALANCE) {
            assignmentInFlight = false;
        }
    }

    /// The first member determines the protocol type and becomes the leader.
    void add(ClassicMember member, String type) {
        if (members.isEmpty()) {
            protocolType = type;
        }
        if (leaderId == null) {
            leaderId = member.memberId;
        }
        members.put(member.memberId, member);
        if (member.groupInstanceId != null) {
            staticMembers.put(member.groupInstanceId, member.memberId);
        }
        pendingJoin.remove(member.memberId);
    }

    void addPendingJoin(String memberId) {
        pendingJoin.add(memberId);
    }

    /// Removes a member or a pending member. When the leader goes, the member that joined first
    /// becomes the leader.
    void remove(String memberId) {
        ClassicMember member = members.remove(memberId);
        if (member != null && member.groupInstanceId != null) {
            staticMembers.remove(member.groupInstanceId, memberId);
        }
        if (memberId.equals(leaderId)) {
            leaderId = members.isEmpty() ? null : members.firstEntry().getKey();
        }
        pendingJoin.remove(memberId);
        pendingSync.remove(memberId);
    }

    /// A static member rejoined under a new member id. If a request still waits under the old
    /// member id, it comes from another process with the same instance id: that process is fenced.
    ClassicMember replaceStatic(String groupInstanceId, String oldMemberId, String newMemberId) {
        ClassicMember old = members.remove(oldMemberId);
        Invariant.check(
                old != null, "a static member is a member", groupId, groupInstanceId, oldMemberId);
        Objects.requireNonNull(old);
        old.answerJoin(JoinGroupResult.rejected(Errors.FENCED_INSTANCE_ID, oldMemberId));
        old.answerSync(SyncGroupResult.rejected(Errors.FENCED_INSTANCE_ID));
        ClassicMember replacement = old.withMemberId(newMemberId);
        members.put(newMemberId, replacement);
        staticMembers.put(groupInstanceId, newMemberId);
        if (oldMemberId.equals(leaderId)) {
            leaderId = newMemberId;
        }
        pendingSync.remove(oldMemberId);
        return replacement;
    }

    /// Makes sure that the leader is one of the members that have joined.
    ///
    /// @return false when no member has joined
    boolean electLeaderAmongJoined() {
        ClassicMember leader = leaderId == null ? null : members.get(leaderId);
        if (leader != null && leader.isAwaitingJoin()) {
            return true;
        }
        for (ClassicMember member : members.values()) {
            if (member.isAwaitingJoin()) {
                leaderId = member.memberId;
                return true;
            }
        }
        return false;
    }

    /// Begins a generation with the current members. Without members the group becomes empty.
    void beginGeneration(long dateMs) {
        generation++;
        if (members.isEmpty()) {
            protocolName = null;
            become(ClassicState.EMPTY, dateMs);
        } else {
            protocolName = electProtocol();
            become(ClassicState.COMPLETING_REBALANCE, dateMs);
        }
        subscribedTopics = subscriptions();
    }

    void expectSync(String memberId) {
        pendingSync.add(memberId);
    }

    void syncReceived(String memberId) {
        pendingSync.remove(memberId);
    }

    void clearPendingSync() {
        pendingSync.clear();
    }

    /// The topics of all members; null when they are not consumers, or when a subscription cannot
    /// be read.
    private @Nullable SortedSet<String> subscriptions() {
        if (!isConsumers() || (protocolName == null && !members.isEmpty())) {
            return null;
        }
        return ConsumerProtocolReader.topics(
                members.values().stream().map(m -> m.metadata(protocolName)).toList());
    }
}
