package dev.vitrine.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.coordinator.StoredRecord;
import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.request.ConsumerGroupHeartbeat;
import dev.vitrine.engine.group.request.DescribedConsumerGroup;
import dev.vitrine.engine.group.request.DescribedGroup;
import dev.vitrine.engine.group.request.Heartbeat;
import dev.vitrine.engine.group.request.JoinGroup;
import dev.vitrine.engine.group.request.JoinGroup.Protocol;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.LeaveGroup;
import dev.vitrine.engine.group.request.LeaveGroupResult;
import dev.vitrine.engine.group.request.ListGroups;
import dev.vitrine.engine.group.request.OffsetCommit;
import dev.vitrine.engine.group.request.OffsetCommitResult;
import dev.vitrine.engine.group.request.OffsetFetch;
import dev.vitrine.engine.group.request.OffsetFetchResult;
import dev.vitrine.engine.group.request.SyncGroup;
import dev.vitrine.engine.group.request.SyncGroupResult;
import dev.vitrine.engine.share.state.MemoryStateLog;

import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/// One partition of `__consumer_offsets` and its successive coordinators, in virtual time. Writes
/// are committed at once unless a test calls [#hold].
final class GroupFixture {
    static final int PARTITION = 0;
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 60_000;
    static final int INITIAL_DELAY_MS = 3_000;

    /// How long a client waits for a write (`offsets.commit.timeout.ms`).
    static final int WRITE_MS = 5_000;

    long nowMs = 1_000_000;
    int leaderEpoch;
    GroupCoordinator coordinator;

    /// The committed records, in order.
    final List<GroupRecord> log = new ArrayList<>();

    /// The topics that members of the consumer protocol can subscribe to.
    final Topics topics = new Topics();

    final MemoryStateLog shareStates = new MemoryStateLog(() -> nowMs);

    final List<Event> events = new ArrayList<>();
    private final List<Pending> pending = new ArrayList<>();
    private final Map<String, String> settings = new TreeMap<>();
    private boolean holding;

    private record Pending(
            List<GroupRecord> records, TransactionalProducer producer, Consumer<Errors> done) {}

    /// The producers of the records that belong to transactions.
    private final IdentityHashMap<GroupRecord, Long> producers = new IdentityHashMap<>();

    GroupFixture with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /// A broker becomes the leader and loads the log.
    GroupFixture start() {
        elect();
        load();
        return this;
    }

    void elect() {
        leaderEpoch++;
        Environment env =
                new Environment(() -> nowMs, null, null, new SplittableRandom(leaderEpoch), null);
        Settings broker = Settings.ofBroker(settings);
        coordinator =
                new GroupCoordinator(
                        GroupConfig.of(leaderEpoch, broker),
                        env,
                        topics,
                        events::add,
                        (partition, producer, records, done) ->
                                pending.add(new Pending(records, producer, done)),
                        shareStates);
        coordinator.setPartitionCount(1);
        coordinator.onElected(PARTITION, leaderEpoch);
    }

    /// Removes each record that has a later one with its key, like a replica that has the first
    /// `kept` records already and fetches the others from a leader that has compacted its log.
    void compactFrom(int kept) {
        Map<ByteBuffer, GroupRecord> last = new HashMap<>();
        List<GroupRecord> rest = log.subList(kept, log.size());
        rest.forEach(record -> last.put(record.key(), record));
        rest.removeIf(record -> last.get(record.key()) != record);
    }

    void load() {
        List<StoredRecord> stored = new ArrayList<>();
        for (GroupRecord record : log) {
            stored.add(
                    new StoredRecord(
                            record.key(), record.value(), producers.getOrDefault(record, -1L)));
        }
        coordinator.load(PARTITION, leaderEpoch, stored);
        coordinator.loadComplete(PARTITION, leaderEpoch);
    }

    /// The coordinator's broker crashes, and another one takes over. Uncommitted records are lost.
    void failOver() {
        failOver(false);
    }

    /// @param kept whether the next leader has the uncommitted records, and so commits them
    void failOver(boolean kept) {
        coordinator.onResigned(PARTITION, leaderEpoch);
        if (kept) {
            pending.forEach(p -> log.addAll(p.records));
        }
        fail(Errors.NOT_LEADER_OR_FOLLOWER);
        holding = false;
        start();
    }

    // ---- the log --------------------------------------------------------------------------------

    void hold() {
        holding = true;
    }

    int inFlight() {
        return pending.size();
    }

    void commit() {
        holding = false;
        commitPending();
    }

    /// Commits only the oldest write.
    void commitNext() {
        Pending next = pending.removeFirst();
        log.addAll(next.records);
        if (next.producer != null) {
            next.records.forEach(record -> producers.put(record, next.producer.id()));
        }
        next.done.accept(Errors.NONE);
    }

    void fail(Errors error) {
        List<Pending> failed = List.copyOf(pending);
        pending.clear();
        failed.forEach(p -> p.done.accept(error));
    }

    private void commitPending() {
        while (!holding && !pending.isEmpty()) {
            commitNext();
        }
    }

    // ---- time -----------------------------------------------------------------------------------

    void advance(long ms) {
        long until = nowMs + ms;
        commitPending();
        for (long next = coordinator.onTime(); next <= until; next = coordinator.onTime()) {
            nowMs = Math.max(nowMs, next);
            coordinator.onTime();
            commitPending();
        }
        nowMs = until;
        coordinator.onTime();
        commitPending();
    }

    /// Advances the time until the first rebalance has ended.
    void advanceUntilJoined(List<Member> members) {
        for (int i = 0; i < 100 && !members.stream().allMatch(m -> m.joinReply.isDone()); i++) {
            advance(INITIAL_DELAY_MS / 10);
        }
    }

    // ---- requests -------------------------------------------------------------------------------

    /// Receives exactly one answer.
    static final class Reply<T> implements Consumer<T> {
        private T value;

        @Override
        public void accept(T answer) {
            assertThat(value).as("a request is answered once").isNull();
            value = answer;
        }

        boolean isDone() {
            return value != null;
        }

        T get() {
            assertThat(value).as("the answer").isNotNull();
            return value;
        }
    }

    Reply<JoinGroupResult> send(JoinGroup request) {
        Reply<JoinGroupResult> reply = new Reply<>();
        coordinator.joinGroup(request, reply);
        commitPending();
        return reply;
    }

    Reply<SyncGroupResult> send(SyncGroup request) {
        Reply<SyncGroupResult> reply = new Reply<>();
        coordinator.syncGroup(request, reply);
        commitPending();
        return reply;
    }

    Reply<ConsumerGroupHeartbeat.Result> send(ConsumerGroupHeartbeat request) {
        Reply<ConsumerGroupHeartbeat.Result> reply = new Reply<>();
        coordinator.consumerGroupHeartbeat(request, reply);
        commitPending();
        return reply;
    }

    DescribedConsumerGroup describeConsumers(String group) {
        Reply<List<DescribedConsumerGroup>> reply = new Reply<>();
        coordinator.describeConsumerGroups(List.of(group), reply);
        return reply.get().getFirst();
    }

    Reply<OffsetCommitResult> send(OffsetCommit request) {
        Reply<OffsetCommitResult> reply = new Reply<>();
        coordinator.offsetCommit(request, reply);
        commitPending();
        return reply;
    }

    Reply<LeaveGroupResult> send(LeaveGroup request) {
        Reply<LeaveGroupResult> reply = new Reply<>();
        coordinator.leaveGroup(request, reply);
        commitPending();
        return reply;
    }

    Errors commitOffset(String group, int generation, String memberId, String topic, long offset) {
        return send(commitOf(group, generation, memberId, topic, offset, ""))
                .get()
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .error();
    }

    static OffsetCommit commitOf(
            String group, int generation, String memberId, String topic, long offset, String text) {
        return new OffsetCommit(
                group,
                generation,
                memberId,
                null,
                -1,
                List.of(
                        new OffsetCommit.Topic(
                                topic,
                                Uuid.ZERO_UUID,
                                List.of(new OffsetCommit.Partition(0, offset, 7, text)))),
                10);
    }

    long offset(String group, String topic) {
        return fetch(group, topic).topics().getFirst().partitions().getFirst().offset();
    }

    OffsetFetchResult fetch(String group, String topic) {
        return fetch(group, topic, false).get().getFirst();
    }

    Reply<List<OffsetFetchResult>> fetch(String group, String topic, boolean requireStable) {
        Reply<List<OffsetFetchResult>> reply = new Reply<>();
        List<OffsetFetch.Topic> topics =
                topic == null
                        ? null
                        : List.of(new OffsetFetch.Topic(topic, Uuid.ZERO_UUID, List.of(0)));
        coordinator.offsetFetch(
                new OffsetFetch(
                        List.of(new OffsetFetch.Group(group, null, -1, topics)), requireStable),
                reply);
        return reply;
    }

    Errors deleteGroup(String group) {
        Reply<SortedMap<String, Errors>> reply = new Reply<>();
        coordinator.deleteGroups(List.of(group), reply);
        commitPending();
        return reply.get().get(group);
    }

    DescribedGroup describe(String group) {
        Reply<List<DescribedGroup>> reply = new Reply<>();
        coordinator.describeGroups(List.of(group), reply);
        return reply.get().getFirst();
    }

    ListGroups.Result list(List<String> states, List<String> types) {
        Reply<ListGroups.Result> reply = new Reply<>();
        coordinator.listGroups(new ListGroups(states, types), reply);
        return reply.get();
    }

    Event.GroupChanged lastState(String group) {
        return events.stream()
                .filter(e -> e instanceof Event.GroupChanged g && g.group().equals(group))
                .map(Event.GroupChanged.class::cast)
                .reduce((_, last) -> last)
                .orElseThrow();
    }

    // ---- members --------------------------------------------------------------------------------

    Member member(String group) {
        return new Member(group, null);
    }

    Member member(String group, String instanceId) {
        return new Member(group, instanceId);
    }

    /// Creates a stable group. Each member has one partition.
    List<Member> stableGroup(String group, int count) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Member member = member(group);
            member.join();
            members.add(member);
        }
        advanceUntilJoined(members);
        completeRebalance(members);
        return members;
    }

    /// Ends a rebalance after all members have joined. The first member gets partition 0, the
    /// second partition 1, and so on.
    void completeRebalance(List<Member> members) {
        Map<String, List<Integer>> plan = new LinkedHashMap<>();
        for (int i = 0; i < members.size(); i++) {
            members.get(i).acceptGeneration();
            plan.put(members.get(i).id, List.of(i));
        }
        members.stream().filter(Member::isLeader).forEach(m -> m.assign(plan));
        members.stream().filter(m -> !m.isLeader()).forEach(Member::sync);
    }

    /// A classic member, as the coordinator sees it. It uses the newest versions of the requests.
    final class Member {
        final String group;
        final String instanceId;
        String id = "";
        int generation = -1;
        String leader = "";
        String protocolType = "consumer";
        String topic = "orders";
        List<String> assignors = List.of("range");
        List<TopicPartition> owned = List.of();
        String reason = "";
        boolean usesOldVersion;
        Reply<JoinGroupResult> joinReply;
        Reply<SyncGroupResult> syncReply;

        Member(String group, String instanceId) {
            this.group = group;
            this.instanceId = instanceId;
        }

        JoinGroup request() {
            Bytes subscription =
                    Bytes.wrap(
                            Utils.toArray(
                                    ConsumerProtocol.serializeSubscription(
                                            new Subscription(List.of(topic), null, owned))));
            return new JoinGroup(
                    group,
                    id,
                    instanceId,
                    "app",
                    "/127.0.0.1",
                    protocolType,
                    assignors.stream().map(a -> new Protocol(a, subscription)).toList(),
                    SESSION_MS,
                    REBALANCE_MS,
                    !usesOldVersion,
                    !usesOldVersion,
                    reason);
        }

        /// Joins the group. A dynamic member gets its member id first.
        Reply<JoinGroupResult> join() {
            joinReply = send(request());
            if (joinReply.isDone() && joinReply.get().error() == Errors.MEMBER_ID_REQUIRED) {
                id = joinReply.get().memberId();
                joinReply = send(request());
            }
            return joinReply;
        }

        void acceptGeneration() {
            JoinGroupResult joined = joinReply.get();
            assertThat(joined.error()).isEqualTo(Errors.NONE);
            id = joined.memberId();
            generation = joined.generationId();
            leader = joined.leader();
        }

        boolean isLeader() {
            return id.equals(leader);
        }

        Reply<SyncGroupResult> sync() {
            syncReply = send(syncRequest(new TreeMap<>()));
            return syncReply;
        }

        Reply<SyncGroupResult> assign(Map<String, List<Integer>> plan) {
            TreeMap<String, Bytes> assignments = new TreeMap<>();
            plan.forEach((memberId, partitions) -> assignments.put(memberId, bytes(partitions)));
            syncReply = send(syncRequest(assignments));
            return syncReply;
        }

        private SyncGroup syncRequest(TreeMap<String, Bytes> assignments) {
            return new SyncGroup(
                    group,
                    generation,
                    id,
                    instanceId,
                    protocolType,
                    assignors.getFirst(),
                    assignments);
        }

        Bytes bytes(List<Integer> partitions) {
            return Bytes.wrap(
                    Utils.toArray(
                            ConsumerProtocol.serializeAssignment(
                                    new Assignment(
                                            partitions.stream()
                                                    .map(p -> new TopicPartition(topic, p))
                                                    .toList()))));
        }

        List<Integer> assigned() {
            assertThat(syncReply.get().error()).isEqualTo(Errors.NONE);
            return ConsumerProtocolReader.assigned(syncReply.get().assignment())
                    .getOrDefault(topic, List.of());
        }

        Errors heartbeat() {
            return sendHeartbeat().get();
        }

        Reply<Errors> sendHeartbeat() {
            Reply<Errors> reply = new Reply<>();
            coordinator.heartbeat(new Heartbeat(group, generation, id, instanceId), reply);
            return reply;
        }

        Errors commit(long offset) {
            return commitOffset(group, generation, id, topic, offset);
        }

        LeaveGroupResult leave() {
            return sendLeave().get();
        }

        Reply<LeaveGroupResult> sendLeave() {
            return send(
                    new LeaveGroup(group, List.of(new LeaveGroup.Member(id, instanceId, reason))));
        }
    }
}
