package dev.vitrine.engine.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.coordinator.StoredRecord;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

class ShareCoordinatorTest {
    private static final SharePartitionKey KEY = new SharePartitionKey("a:b", new Uuid(1, 2), 0);

    private long nowMs;
    private final MemoryStateLog log = new MemoryStateLog(() -> nowMs);

    @BeforeEach
    void initialize() {
        log.ask(new StateRequest.Initialize(KEY, 2, 0));
    }

    @Test
    void theLatestStateOfEachRecordCountsAlsoAfterPruningAndLoading() {
        Random random = new Random(1);
        TreeMap<Long, Integer> expected = new TreeMap<>();
        for (int start = 0; start < 200; start++) {
            long first = start + random.nextInt(20) - 5L;
            var batch =
                    new StateBatch(
                            first,
                            first + random.nextInt(8),
                            (byte) (2 * random.nextInt(3)),
                            (short) random.nextInt(4));
            assertThat(write(2, 0, start, batch)).isEqualTo(Errors.NONE);
            addTo(expected, batch);
            expected.headMap((long) start).clear();
            if (start % 7 == 0) {
                prune();
                assertThat(log.records).hasSize(1);
            }
            if (start % 3 == 0) {
                log.reload();
            }
            TreeMap<Long, Integer> stored = new TreeMap<>();
            state().batches().forEach(each -> addTo(stored, each));
            assertThat(stored).isEqualTo(expected);
        }
    }

    private static void addTo(Map<Long, Integer> ranks, StateBatch batch) {
        for (long at = batch.firstOffset(); at <= batch.lastOffset(); at++) {
            ranks.merge(at, batch.deliveryCount() * 10 + batch.state(), Math::max);
        }
    }

    @Test
    void aNewLeaderAndAResetFenceOlderWrites() {
        log.ask(new StateRequest.Read(KEY, 4));
        log.reload();
        assertThat(write(2, 3, 9)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        log.ask(new StateRequest.Initialize(KEY, 3, 5));
        assertThat(write(2, 4, 9)).isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(state().startOffset()).isEqualTo(5);
    }

    @Test
    void lateCopiesOfRequestsDoNotMoveTheStartBack() {
        write(2, 0, 9);
        write(2, 0, 4);
        log.ask(new StateRequest.Initialize(KEY, 2, 0));
        assertThat(state().startOffset()).isEqualTo(9);
    }

    @Test
    void aSlowWriteIsAnsweredOnceAndMayStillCount() {
        List<Errors> answers = new ArrayList<>();
        log.coordinator.handle(
                new StateRequest.Initialize(KEY, 3, 7), result -> answers.add(result.error()));
        nowMs = log.coordinator.nextMs();
        log.coordinator.onTime();
        assertThat(state().startOffset()).isEqualTo(7);
        assertThat(answers).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aSummaryWaitsForTheWriteOfAnotherSharePartition() {
        List<Errors> answers = new ArrayList<>();
        var other = new SharePartitionKey("other", KEY.topicId(), KEY.partition());
        log.coordinator.handle(new StateRequest.Initialize(other, 1, 0), _ -> {});
        log.coordinator.handle(
                new StateRequest.Summary(KEY), result -> answers.add(result.error()));
        assertThat(answers).isEmpty();
        log.settle();
        assertThat(answers).containsExactly(Errors.NONE);
    }

    @Test
    void pruningDeletesNothingWithoutItsSnapshots() {
        log.outcome = Errors.NOT_ENOUGH_REPLICAS;
        prune();
        log.reload();
        assertThat(state().stateEpoch()).isEqualTo(2);
    }

    @Test
    void pruningForgetsDeletedTopics() {
        log.hasTopic = false;
        prune();
        assertThat(log.records.values()).singleElement().returns(null, StoredRecord::value);
    }

    @Test
    void aKeyMayHaveColonsInItsGroup() {
        assertThat(SharePartitionKey.parse(KEY.coordinatorKey())).contains(KEY);
        assertThat(List.of("", ":", "::", "g:x:0"))
                .allMatch(text -> SharePartitionKey.parse(text).isEmpty());
    }

    private void prune() {
        nowMs = log.coordinator.nextMs();
        log.coordinator.onTime();
        log.settle();
    }

    private ShareState state() {
        return log.ask(new StateRequest.Summary(KEY)).state();
    }

    private Errors write(int stateEpoch, int leaderEpoch, long start, StateBatch... batches) {
        return log.ask(
                        new StateRequest.Write(
                                KEY,
                                new ShareState(
                                        stateEpoch, leaderEpoch, start, 0, List.of(batches))))
                .error();
    }
}
