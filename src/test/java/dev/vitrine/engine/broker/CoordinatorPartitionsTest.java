package dev.vitrine.engine.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.broker.api.MetadataView;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.coordinator.Coordinator;
import dev.vitrine.engine.coordinator.StoredRecord;
import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.group.GroupConfig;
import dev.vitrine.engine.group.GroupCoordinator;
import dev.vitrine.engine.group.Topics;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.request.ConsumerGroupHeartbeat;
import dev.vitrine.engine.group.request.OffsetCommit;
import dev.vitrine.engine.group.request.OffsetFetch;
import dev.vitrine.engine.group.request.OffsetFetchResult;
import dev.vitrine.engine.log.LogConfig;
import dev.vitrine.engine.log.MemoryStorage;
import dev.vitrine.engine.log.StepBudget;
import dev.vitrine.engine.replica.Assignment;
import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.IsrPort;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.ReadLimit;
import dev.vitrine.engine.replica.ReadResult;
import dev.vitrine.engine.replica.Replicas;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A broker that leads the one partition of `__consumer_offsets`.
final class CoordinatorPartitionsTest {
    private static final String LOG = MetadataView.OFFSETS_TOPIC + "-0/00000000000000000000.log";

    private long nowMs = 1_000_000;
    private int minInSyncReplicas = 1;
    private final MemoryStorage disk = new MemoryStorage();
    private final Settings settings =
            Settings.ofBroker(
                    new TreeMap<>(
                            Map.of(
                                    "group.consumer.session.timeout.ms", "1000",
                                    "group.consumer.min.session.timeout.ms", "1000",
                                    "group.consumer.heartbeat.interval.ms", "500",
                                    "group.consumer.min.heartbeat.interval.ms", "500")));
    private final Environment env =
            new Environment(() -> nowMs, null, disk, new SplittableRandom(1), null);
    private final Replicas replicas =
            new Replicas(
                    1,
                    env,
                    event -> {},
                    () -> settings,
                    topic -> LogConfig.DEFAULT,
                    topic -> minInSyncReplicas,
                    new Alone());
    private final CoordinatorPartitions offsets =
            new CoordinatorPartitions(
                    MetadataView.OFFSETS_TOPIC, BelowMinIsr.APPEND, env, replicas);
    private final GroupCoordinator groups =
            new GroupCoordinator(
                    GroupConfig.of(1, settings),
                    env,
                    new Topics(),
                    event -> {},
                    (partition, producer, records, done) ->
                            offsets.append(
                                    partition,
                                    producer,
                                    records.stream()
                                            .map(each -> new StoredRecord(each.key(), each.value()))
                                            .toList(),
                                    done),
                    (_, _) -> {});

    CoordinatorPartitionsTest() {
        offsets.coordinate(groups);
        groups.setPartitionCount(1);
        elect(0);
        commit("first", 3);
    }

    @Test
    void whatWasCommittedIsThereAfterTheNextElection() {
        elect(2);
        assertThat(fetched("first")).isEqualTo("NONE 3");
    }

    @Test
    void groupsOfADamagedLogAreNotCoordinatedAndTheBrokerLivesOn() {
        damage();
        elect(2);
        assertThat(fetched("first")).isEqualTo("NOT_COORDINATOR");
    }

    @Test
    void whoLeadsOnInTheNextEpochDoesNotLoadItsGroupsAgain() {
        damage();
        elect(1);
        assertThat(fetched("first")).isEqualTo("NONE 3");
        commit("first", 4);
        assertThat(fetched("first")).isEqualTo("NONE 4");
    }

    /// The follower may have committed offsets that this broker does not know to be committed yet.
    @Test
    void groupsAreLoadedWhenAllThatWasThereBeforeTheElectionIsCommitted() {
        elect(2, 1, 2);
        assertThat(commitOutcome("first", 4)).isEmpty();
        elect(4, 1, 2);
        assertThat(fetched("first")).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");

        followerCatchesUp();
        assertThat(fetched("first")).isEqualTo("NONE 4");
    }

    private void followerCatchesUp() {
        long end = partition().log().logEndOffset();
        partition()
                .read(
                        new ReadResult.Ask(
                                2, 1, end, 0, -1, -1, 1_000, true, true, true, ReadLimit.LOG_END));
        offsets.onTime();
    }

    /// The first one has to wait, the others have not.
    @Test
    void eachPartitionIsLoadedForItsOwnEpoch() {
        String topic = MetadataView.TRANSACTIONS_TOPIC;
        CoordinatorPartitions states =
                new CoordinatorPartitions(topic, BelowMinIsr.REFUSE, env, replicas);
        LoadedEpochs loaded = new LoadedEpochs();
        states.coordinate(loaded);
        states.onAssigned(apply(topic, 0, 1, 1, 2));
        states.onTime();
        StoredRecord record = new StoredRecord(ByteBuffer.allocate(1), ByteBuffer.allocate(1));
        states.append(0, null, List.of(record), _ -> {});

        states.onAssigned(apply(topic, 0, 3, 1, 2));
        states.onAssigned(apply(topic, 1, 5, 1));
        states.onAssigned(apply(topic, 2, 2, 1));
        states.onTime();
        assertThat(loaded.byPartition).isEqualTo(Map.of(0, 1, 1, 5, 2, 2));
    }

    @Test
    void largePartitionIsLoadedInStepsAndAnswersLoadInProgress() {
        fillForThreeSteps();
        commit("first", 4);
        disk.bytesRead = 0;
        elect(2);
        for (int step = 0; step < 2; step++) {
            assertThat(disk.bytesRead).isBetween(1L, StepBudget.BYTES_MAX * 3L / 2);
            assertThat(fetched("first")).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");
            disk.bytesRead = 0;
            long nextMs = offsets.onTime();
            assertThat(nextMs == nowMs).as("another step is due").isEqualTo(step == 0);
        }
        assertThat(fetched("first")).isEqualTo("NONE 4");
    }

    @Test
    void electionDuringTheLoadBeginsItAgain() {
        fillForThreeSteps();
        elect(2);
        assertThat(fetched("first")).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");
        elect(4);
        offsets.onTime();
        offsets.onTime();
        assertThat(fetched("first")).isEqualTo("NONE 3");
    }

    /// Out of order, the marker of the second transaction would commit the first.
    @Test
    void markerDuringTheLoadEndsOnlyItsOwnTransaction() {
        TransactionalProducer producer = new TransactionalProducer(7, (short) 0);
        offsets.append(0, producer, List.of(stored("first", 5, "")), _ -> {});
        fillForThreeSteps();
        endTransaction(ControlRecordType.ABORT);
        offsets.append(0, producer, List.of(stored("second", 6, "")), _ -> {});
        elect(2);
        assertThat(fetched("first")).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");

        endTransaction(ControlRecordType.COMMIT);
        offsets.onTime();
        offsets.onTime();
        assertThat(fetched("first")).isEqualTo("NONE 3");
        assertThat(fetched("second")).isEqualTo("NONE 6");
    }

    private void endTransaction(ControlRecordType how) {
        partition()
                .appendAsCoordinator(
                        MemoryRecords.withEndTransactionMarker(
                                nowMs, 7, (short) 0, new EndTransactionMarker(how, 0)),
                        BelowMinIsr.REFUSE,
                        -1,
                        1_000,
                        result -> {
                            assertThat(result.error()).isEqualTo(Errors.NONE);
                            offsets.onMarker(0, 7, how == ControlRecordType.COMMIT);
                        });
    }

    private void fillForThreeSteps() {
        String metadata = "m".repeat(30_000);
        while (partition().log().sizeBytes() < StepBudget.BYTES_MAX * 11L / 4) {
            offsets.append(0, null, List.of(stored("other", 1, metadata)), _ -> {});
        }
    }

    private StoredRecord stored(String group, long offset, String metadata) {
        GroupRecord record =
                new GroupRecord.OffsetCommitted(
                        group, "orders", 0, offset, -1, metadata, nowMs, -1, Uuid.ZERO_UUID);
        return new StoredRecord(record.key(), record.value());
    }

    private static final class LoadedEpochs implements Coordinator {
        private final Map<Integer, Integer> byPartition = new TreeMap<>();

        @Override
        public void setPartitionCount(int count) {}

        @Override
        public void onElected(int partition, int leaderEpoch) {}

        @Override
        public void load(int partition, int leaderEpoch, Iterable<StoredRecord> records) {}

        @Override
        public void onTransactionEnded(int partition, long producerId, boolean committed) {}

        @Override
        public void loadComplete(int partition, int leaderEpoch) {
            byPartition.put(partition, leaderEpoch);
        }

        @Override
        public void onResigned(int partition, int leaderEpoch) {}

        @Override
        public long onTime() {
            return Node.NEVER;
        }

        @Override
        public long nextMs() {
            return Node.NEVER;
        }
    }

    private Partition partition() {
        return Objects.requireNonNull(replicas.find(MetadataView.OFFSETS_TOPIC, 0));
    }

    @Test
    void commitBelowMinIsrTimesOutAndCountsWhenTheReplicaIsBack() {
        minInSyncReplicas = 2;
        List<Errors> outcome = commitOutcome("first", 9);
        assertThat(outcome).isEmpty();
        nowMs += 5_000;
        offsets.onTime();
        assertThat(outcome).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(fetched("first")).isEqualTo("NONE 3");

        elect(1, 1, 2);
        followerCatchesUp();
        assertThat(fetched("first")).isEqualTo("NONE 9");
    }

    @Test
    void transactionLogRefusesWritesBelowMinIsr() {
        String topic = MetadataView.TRANSACTIONS_TOPIC;
        CoordinatorPartitions states =
                new CoordinatorPartitions(topic, BelowMinIsr.REFUSE, env, replicas);
        states.coordinate(new LoadedEpochs());
        states.onAssigned(apply(topic, 0, 1, 1));
        minInSyncReplicas = 2;
        List<Errors> outcome = new ArrayList<>();
        states.append(0, null, List.of(stored("first", 1, "")), outcome::add);
        states.onTime();
        assertThat(outcome).containsExactly(Errors.NOT_ENOUGH_REPLICAS);
    }

    /// A silent member cannot be removed while too few replicas are in sync. When that write has
    /// missed its deadline, the member gets another session, and the broker must wake at its end.
    @Test
    void aDeadlineThatFollowsFromAnotherIsNotForgotten() {
        groups.consumerGroupHeartbeat(
                new ConsumerGroupHeartbeat(
                        "readers",
                        "member",
                        0,
                        null,
                        null,
                        300_000,
                        List.of("orders"),
                        null,
                        null,
                        Collections.emptySortedSet(),
                        "client",
                        "/127.0.0.1",
                        true,
                        _ -> true),
                joined -> assertThat(joined.error()).isEqualTo(Errors.NONE));
        assertThat(offsets.onTime()).isEqualTo(nowMs + 1_000);
        minInSyncReplicas = 2;
        nowMs += 1_000;
        assertThat(offsets.onTime()).isEqualTo(nowMs + 5_000);
        nowMs += 5_000;
        assertThat(offsets.onTime()).isEqualTo(nowMs + 1_000);
    }

    private void damage() {
        int size = (int) disk.open(LOG).size();
        disk.damage(LOG, size - 1, -1);
    }

    private void commit(String group, long offset) {
        assertThat(commitOutcome(group, offset)).containsExactly(Errors.NONE);
    }

    /// Empty while the commit waits for a follower.
    private List<Errors> commitOutcome(String group, long offset) {
        OffsetCommit.Partition orders = new OffsetCommit.Partition(0, offset, -1, null);
        List<Errors> outcome = new ArrayList<>();
        groups.offsetCommit(
                new OffsetCommit(
                        group,
                        -1,
                        "",
                        null,
                        -1,
                        List.of(new OffsetCommit.Topic("orders", Uuid.ZERO_UUID, List.of(orders))),
                        9),
                result -> outcome.add(result.topics().getFirst().partitions().getFirst().error()));
        offsets.onTime();
        return outcome;
    }

    /// The error and the offset of the group's one partition.
    private String fetched(String group) {
        List<String> found = new ArrayList<>();
        groups.offsetFetch(
                new OffsetFetch(List.of(new OffsetFetch.Group(group, null, -1, null)), false),
                results -> {
                    OffsetFetchResult result = results.getFirst();
                    found.add(result.error().name());
                    result.topics()
                            .forEach(topic ->
                                    topic.partitions()
                                            .forEach(each ->
                                                    found.add(Long.toString(each.offset()))));
                });
        return String.join(" ", found);
    }

    private void elect(int leaderEpoch) {
        elect(leaderEpoch, 1);
    }

    private void elect(int leaderEpoch, Integer... inSync) {
        offsets.onAssigned(apply(MetadataView.OFFSETS_TOPIC, 0, leaderEpoch, inSync));
        offsets.onTime();
    }

    private Partition apply(String topic, int index, int leaderEpoch, Integer... inSync) {
        return replicas.apply(
                new Assignment(
                        topic,
                        new Uuid(1, topic.length()),
                        index,
                        List.of(1, 2),
                        List.of(inSync),
                        1,
                        leaderEpoch,
                        leaderEpoch));
    }

    /// The other replica is not there.
    private static final class Alone implements IsrPort {
        @Override
        public void propose(Assignment current, List<Integer> isr, Runnable rejected) {}

        @Override
        public boolean isEligible(int nodeId, long brokerEpoch) {
            return false;
        }

        @Override
        public boolean isAlive(int nodeId) {
            return false;
        }
    }
}
