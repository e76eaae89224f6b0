package dev.vitrine.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.ReplicaRole;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.log.EpochEnd;
import dev.vitrine.engine.log.LogConfig;
import dev.vitrine.engine.log.MemoryStorage;
import dev.vitrine.engine.log.PartitionLog;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// Broker 1's replica of a partition with three, as its leader and as a follower.
final class PartitionTest {
    private static final int LAG_MAX_MS = 3_000;
    private static final short ALL = -1;

    private long nowMs = 1_000_000;
    private int minInSync = 1;
    private int decisions;
    private final List<Errors> produced = new ArrayList<>();
    private final List<Event> told = new ArrayList<>();
    private final Proposals proposals = new Proposals();
    private final Environment env =
            new Environment(() -> nowMs, null, new MemoryStorage(), new SplittableRandom(1), null);
    private final Partition partition =
            new Partition(
                    1,
                    assignment(List.of(1, 2, 3), -1, 0, 0),
                    PartitionLog.open(
                            env.storage(),
                            "orders-2",
                            LogConfig.DEFAULT,
                            PartitionLog.Known.NOTHING,
                            env.clock(),
                            env.random()),
                    0,
                    new ReplicaConfig(topic -> minInSync, LAG_MAX_MS),
                    env,
                    told::add,
                    proposals);

    // ---- leader ---------------------------------------------------------------------------------

    @Test
    void highWatermarkWaitsForTheSlowestInSyncReplica() {
        decide(List.of(1, 2, 3), 1, 1);
        produce(ALL, 2);
        fetches(2, 2);
        fetches(3, 1);
        assertThat(partition.highWatermark()).isEqualTo(1);
        assertThat(produced).isEmpty();

        fetches(3, 2);
        assertThat(partition.highWatermark()).isEqualTo(2);
        assertThat(produced).containsExactly(Errors.NONE);
    }

    @Test
    void changesOfAReplicaAreReported() {
        decide(List.of(1, 2), 1, 1);
        produce((short) 1, 2);
        fetches(2, 2);
        fetches(2, 2);
        int bytes = batch(0, 0, 2).sizeInBytes();
        assertThat(told)
                .containsExactly(
                        new Event.ReplicaOpened(1, nowMs, "orders", 2, 0, 0, 0, List.of()),
                        new Event.ReplicaRoleTaken(1, nowMs, "orders", 2, ReplicaRole.LEADER, 1, 1),
                        new Event.RecordsAppended(
                                1,
                                nowMs,
                                "orders",
                                2,
                                0,
                                1,
                                1,
                                1,
                                bytes,
                                batch(0, 0, 2).firstBatch().checksum()),
                        new Event.FollowerAdvanced(1, nowMs, "orders", 2, 2, 2),
                        new Event.HighWatermarkMoved(1, nowMs, "orders", 2, 2));
    }

    @Test
    void smallSegmentsAreReportedWhenTheyChange() {
        String twoBatches = Integer.toString(2 * batch(0, 0, 2).sizeInBytes());
        Map<String, String> small = Map.of("internal.segment.bytes", twoBatches);
        partition
                .log()
                .configure(LogConfig.ofTopic(Settings.ofTopic(small, Settings.ofBroker(Map.of()))));
        decide(List.of(1), 1, 1);
        for (int i = 0; i < 5; i++) {
            produce((short) 1, 2);
        }
        assertThat(told)
                .filteredOn(Event.SegmentsChanged.class::isInstance)
                .extracting(event -> ((Event.SegmentsChanged) event).baseOffsets())
                .containsExactly(List.of(0L), List.of(0L, 4L), List.of(0L, 4L, 8L));
    }

    @Test
    void nothingIsCommittedWhileTooFewAreInSync() {
        minInSync = 2;
        decide(List.of(1), 1, 1);
        produce((short) 1, 1);
        produce(ALL, 1);
        assertThat(produced).containsExactly(Errors.NONE, Errors.NOT_ENOUGH_REPLICAS);
        assertThat(partition.highWatermark()).isZero();
    }

    @Test
    void followerThatHasCaughtUpIsProposedAndCountsAtOnce() {
        decide(List.of(1, 2), 1, 1);
        produce(ALL, 1);
        fetches(2, 1);
        fetches(3, 1);
        assertThat(proposals.asked).containsExactly(List.of(1, 2, 3));

        // The controller may have agreed already: what broker 3 lacks is not committed.
        produce(ALL, 1);
        fetches(2, 2);
        assertThat(partition.highWatermark()).isEqualTo(1);
        fetches(3, 2);
        assertThat(partition.highWatermark()).isEqualTo(2);
    }

    /// The controller may have agreed, and elect it, before this leader hears of it.
    @Test
    void nothingIsCommittedWithoutAProposedFollowerThoughItLagsAgain() {
        decide(List.of(1, 2), 1, 1);
        fetches(3, 0);
        produce(ALL, 1);
        nowMs += LAG_MAX_MS + 1;
        fetches(2, 1);
        assertThat(partition.highWatermark()).isZero();
        assertThat(produced).isEmpty();
    }

    @Test
    void followerIsProposedAgainAfterARejection() {
        decide(List.of(1, 2), 1, 1);
        fetches(3, 0);
        fetches(3, 0);
        assertThat(proposals.asked).hasSize(1);
        proposals.reject();
        fetches(3, 0);
        assertThat(proposals.asked).containsExactly(List.of(1, 2, 3), List.of(1, 2, 3));
    }

    /// Each fetch of broker 3 takes as long as the next record.
    @Test
    void followerOverASlowLinkJoinsWhileRecordsKeepComing() {
        decide(List.of(1, 2), 1, 1);
        for (int end = 1; end <= 5; end++) {
            produce(ALL, 1);
            fetches(2, end);
            fetches(3, end - 1);
        }
        assertThat(proposals.asked).containsExactly(List.of(1, 2, 3));
    }

    @Test
    void highWatermarkDoesNotWaitForAFollowerThatMayNotJoinOrLags() {
        decide(List.of(1, 2), 1, 1);
        proposals.eligible = false;
        fetches(3, 0);
        produce(ALL, 1);
        fetches(2, 1);
        assertThat(partition.highWatermark()).isEqualTo(1);

        proposals.eligible = true;
        produce(ALL, 1);
        fetches(2, 2);
        assertThat(partition.highWatermark()).isEqualTo(1);

        nowMs += LAG_MAX_MS + 1;
        produce(ALL, 1);
        fetches(2, 3);
        assertThat(partition.highWatermark()).isEqualTo(3);
    }

    /// It must have all that was there when the leader's epoch began, committed or not.
    @Test
    void followerJoinsOnlyWhenItHasReachedTheStartOfTheEpoch() {
        decide(List.of(1, 2), 2, 1);
        answer(found(0, 0, batch(0, 1, 1)));
        answer(found(0, 0, batch(1, 1, 1)));
        decide(List.of(1, 2), 1, 2);
        fetches(3, 1);
        assertThat(partition.highWatermark()).isZero();
        assertThat(proposals.asked).isEmpty();
        fetches(3, 2);
        assertThat(proposals.asked).containsExactly(List.of(1, 2, 3));
    }

    @Test
    void followerThatIsAlwaysOneFetchBehindStaysInSync() {
        decide(List.of(1, 2), 1, 1);
        fetches(2, 0);
        for (int end = 1; end <= 5; end++) {
            produce((short) 1, 1);
            nowMs += LAG_MAX_MS - 1;
            fetches(2, end - 1);
            partition.shrinkIsr();
        }
        assertThat(proposals.asked).isEmpty();
    }

    @Test
    void followerThatLagsTooLongIsProposedOut() {
        decide(List.of(1, 2, 3), 1, 1);
        produce(ALL, 1);
        fetches(2, 1);
        nowMs += LAG_MAX_MS;
        partition.shrinkIsr();
        assertThat(proposals.asked).isEmpty();

        nowMs++;
        partition.shrinkIsr();
        assertThat(proposals.asked).containsExactly(List.of(1, 2));
        assertThat(told)
                .endsWith(
                        new Event.IsrProposed(
                                1,
                                nowMs,
                                "orders",
                                2,
                                List.of(1, 2),
                                new Reason.FollowersFellBehind(List.of(3), 3000)));
        assertThat(produced).isEmpty();

        decide(List.of(1, 2), 1, 1);
        assertThat(produced).containsExactly(Errors.NONE);
    }

    @Test
    void whoWaitsForADeposedLeaderIsSentToTheNext() {
        decide(List.of(1, 2, 3), 1, 1);
        produce(ALL, 1);
        decide(List.of(2, 3), 2, 2);
        assertThat(produced).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(partition.role()).isEqualTo(ReplicaRole.FOLLOWER);
    }

    @Test
    void whoWaitsForALeaderThatGoesOnInAnotherEpochIsNotSentAway() {
        decide(List.of(1, 2, 3), 1, 1);
        produce(ALL, 1);
        decide(List.of(1, 2), 1, 2);
        assertThat(produced).isEmpty();
        fetches(2, 1);
        assertThat(produced).containsExactly(Errors.NONE);

        produce(ALL, 1);
        decide(List.of(1, 2), 1, 4);
        assertThat(produced).last().isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void batchThatIsSentAgainDoesNotWaitForLaterOnes() {
        decide(List.of(1, 2), 1, 1);
        produce(ALL, sequenced(0));
        fetches(2, 1);
        produce(ALL, sequenced(1));
        produce(ALL, sequenced(0));
        assertThat(produced).containsExactly(Errors.NONE, Errors.NONE);
        assertThat(told)
                .endsWith(new Event.DuplicateBatchReceived(1, nowMs, "orders", 2, 0, 0))
                .filteredOn(Event.RecordsAppended.class::isInstance)
                .hasSize(2);
    }

    @Test
    void whoWaitsIsAnsweredWhenTheReplicaIsDeleted() {
        decide(List.of(1, 2), 1, 1);
        produce(ALL, 1);
        partition.retire();
        assertThat(produced).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /// Epoch 0 is one as any other.
    @Test
    void whoBelievesToLeadInAnEarlierEpochAppendsNothing() {
        decide(List.of(1, 2), 1, 1);
        partition.append(
                batch(0, 0, 1), 0, (short) 1, 60_000, answer -> produced.add(answer.error()));
        assertThat(produced).containsExactly(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(partition.log().logEndOffset()).isZero();
    }

    @Test
    void followerWithRecordsOfTheFirstEpochLearnsWhereTheLogsDiverge() {
        decide(List.of(1, 2), 1, 0);
        produce((short) 1, 1);
        decide(List.of(1, 2), 1, 1);
        produce((short) 1, 2);
        assertThat(partition.read(ask(2, 2, 0)).diverging()).isEqualTo(new EpochEnd(0, 1));
        assertThat(partition.read(ask(2, 1, 0)).diverging()).isNull();
    }

    @Test
    void followerBeforeTheLogsStartGetsTheStartOffset() {
        decide(List.of(1), 1, 1);
        produce((short) 1, 3);
        assertThat(partition.deleteRecords(0)).isEqualTo(new Partition.Deletion(Errors.NONE, 0));
        assertThat(partition.deleteRecords(2)).isEqualTo(new Partition.Deletion(Errors.NONE, 2));
        assertThat(told).endsWith(new Event.LogStartMoved(1, nowMs, "orders", 2, 2));
        assertThat(partition.read(ask(2, 1, -1))).isEqualTo(outOfRange(2));
        assertThat(partition.read(ask(-1, 1, -1))).isEqualTo(outOfRange(-1));
    }

    @Test
    void inSyncFollowersAreKnownByWhatTheyHoldAndHowLongTheyLag() {
        decide(List.of(1, 2, 3), 1, 1);
        produce((short) 1, 2);
        fetches(2, 2);
        fetches(3, 1);
        nowMs += 100;
        assertThat(partition.inSyncFollowersWith(2)).containsExactly(new InSyncFollower(2, 2, 100));
        assertThat(partition.inSyncFollowersWith(1)).hasSize(2);
    }

    // ---- follower -------------------------------------------------------------------------------

    @Test
    void followerCommitsWhatItsLeaderSaysAsFarAsItHasIt() {
        decide(List.of(1, 2, 3), 2, 1);
        assertThat(answer(found(5, 0, batch(0, 1, 2)))).isEqualTo(FetchResult.APPLIED);
        assertThat(partition.highWatermark()).isEqualTo(2);
    }

    /// Consumers may read from a follower too (KIP-392).
    @Test
    void whoWaitsAtAFollowerLearnsHowMuchWasCommitted() {
        decide(List.of(1, 2, 3), 2, 1);
        answer(found(0, 0, batch(0, 1, 1)));
        answer(found(0, 0, batch(1, 1, 2)));
        List<Long> committed = new ArrayList<>();
        partition.await(
                new DelayedOperation() {
                    @Override
                    public void onAppended(long bytes) {}

                    @Override
                    public void onCommitted(long bytes) {
                        committed.add(bytes);
                    }

                    @Override
                    public void onTransactionEnded() {}

                    @Override
                    public void onChanged() {}
                });
        assertThat(answer(found(1, 0, MemoryRecords.EMPTY))).isEqualTo(FetchResult.APPLIED);
        assertThat(committed).containsExactly((long) batch(0, 1, 1).sizeInBytes());
    }

    @Test
    void followerKeepsItsRecordsWhenItsLeaderHasLess() {
        decide(List.of(1, 2, 3), 2, 0);
        answer(found(3, 1, batch(0, 0, 3)));
        assertThat(answer(outOfRange(0))).isEqualTo(FetchResult.REJECTED);
        assertThat(partition.fetchState()).isEqualTo(new FetchState(3, 0, 0, 1));
    }

    @Test
    void followerCutsItsLogWhereTheLeadersParts() {
        decide(List.of(1, 2, 3), 1, 1);
        produce((short) 1, 1);
        produce((short) 1, 2);
        decide(List.of(1, 2, 3), 2, 2);
        ReadResult parted =
                new ReadResult(Errors.NONE, 0, 0, new EpochEnd(1, 1), MemoryRecords.EMPTY);
        assertThat(answer(parted)).isEqualTo(FetchResult.APPLIED);
        assertThat(partition.fetchState()).isEqualTo(new FetchState(1, 1, 2, 0));
        assertThat(told).endsWith(new Event.LogTruncated(1, nowMs, "orders", 2, 1, 3));
    }

    @Test
    void followerWithoutTheEpochThatTheLeaderNamesKeepsOnlyWhatIsOlder() {
        decide(List.of(1, 2, 3), 2, 3);
        answer(found(0, 0, batch(0, 1, 1)));
        answer(found(0, 0, batch(1, 3, 3)));
        ReadResult parted =
                new ReadResult(Errors.NONE, 0, 0, new EpochEnd(2, 2), MemoryRecords.EMPTY);
        assertThat(answer(parted)).isEqualTo(FetchResult.APPLIED);
        assertThat(partition.fetchState()).isEqualTo(new FetchState(1, 1, 3, 0));
    }

    @Test
    void followerBeginsAnewWhereItsLeadersLogStarts() {
        decide(List.of(1, 2, 3), 2, 1);
        answer(found(0, 0, batch(0, 1, 2)));
        assertThat(answer(outOfRange(7))).isEqualTo(FetchResult.APPLIED);
        assertThat(partition.fetchState().offset()).isEqualTo(7);
        assertThat(partition.highWatermark()).isEqualTo(7);
        assertThat(told)
                .contains(
                        new Event.LogStartMoved(1, nowMs, "orders", 2, 7),
                        new Event.LogTruncated(1, nowMs, "orders", 2, 7, 2));
    }

    @Test
    void followerWithNothingBeginsAnewWhereALeaderWithLessStarts() {
        decide(List.of(1, 2, 3), 2, 1);
        answer(outOfRange(7));
        decide(List.of(1, 3), 3, 2);
        assertThat(answer(outOfRange(0))).isEqualTo(FetchResult.APPLIED);
        assertThat(partition.fetchState().offset()).isZero();
        assertThat(partition.highWatermark()).isZero();
    }

    @Test
    void answerToAnOlderQuestionIsDropped() {
        decide(List.of(1, 2, 3), 2, 1);
        FetchState asked = partition.fetchState();
        decide(List.of(1, 2, 3), 3, 2);
        assertThat(partition.onFetched(asked, found(1, 0, batch(0, 1, 1))))
                .isEqualTo(FetchResult.OUTDATED);
        assertThat(partition.log().logEndOffset()).isZero();
    }

    // ---- what happens to it ---------------------------------------------------------------------

    private static Assignment assignment(List<Integer> isr, int leader, int epoch, int decision) {
        return new Assignment(
                "orders", new Uuid(1, 1), 2, List.of(1, 2, 3), isr, leader, epoch, decision);
    }

    /// The controller decides.
    private void decide(List<Integer> isr, int leader, int leaderEpoch) {
        partition.apply(assignment(isr, leader, leaderEpoch, ++decisions));
    }

    private void produce(short acks, int records) {
        produce(acks, batch(0, 0, records));
    }

    private void produce(short acks, MemoryRecords records) {
        partition.append(records, -1, acks, 60_000, answer -> produced.add(answer.error()));
    }

    /// A follower has everything before an offset, and asks for more.
    private void fetches(int follower, long offset) {
        ReadResult answer = partition.read(ask(follower, offset, -1));
        assertThat(answer.error()).isEqualTo(Errors.NONE);
    }

    private static ReadResult.Ask ask(int replicaId, long offset, int lastFetchedEpoch) {
        return new ReadResult.Ask(
                replicaId,
                1,
                offset,
                0,
                -1,
                lastFetchedEpoch,
                1 << 20,
                true,
                true,
                true,
                replicaId < 0 ? ReadLimit.HIGH_WATERMARK : ReadLimit.LOG_END);
    }

    private FetchResult answer(ReadResult answer) {
        return partition.onFetched(partition.fetchState(), answer);
    }

    private static ReadResult found(long highWatermark, long logStart, MemoryRecords records) {
        return new ReadResult(Errors.NONE, highWatermark, logStart, null, records);
    }

    private static ReadResult outOfRange(long logStart) {
        return new ReadResult(Errors.OFFSET_OUT_OF_RANGE, -1, logStart, null, MemoryRecords.EMPTY);
    }

    /// A record of an idempotent producer.
    private static MemoryRecords sequenced(int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, 1, (short) 0, sequence, new SimpleRecord(1_000, new byte[10]));
    }

    private static MemoryRecords batch(long baseOffset, int leaderEpoch, int records) {
        SimpleRecord[] some = new SimpleRecord[records];
        for (int i = 0; i < records; i++) {
            some[i] = new SimpleRecord(1_000, new byte[10]);
        }
        return MemoryRecords.withRecords(baseOffset, Compression.NONE, leaderEpoch, some);
    }

    /// A controller that takes its time.
    private static final class Proposals implements IsrPort {
        private final List<List<Integer>> asked = new ArrayList<>();
        private boolean eligible = true;
        private Runnable rejected = () -> {};

        @Override
        public void propose(Assignment current, List<Integer> isr, Runnable rejected) {
            asked.add(isr);
            this.rejected = rejected;
        }

        private void reject() {
            rejected.run();
        }

        @Override
        public boolean isEligible(int nodeId, long brokerEpoch) {
            return eligible && brokerEpoch == 1;
        }

        @Override
        public boolean isAlive(int nodeId) {
            return true;
        }
    }
}
