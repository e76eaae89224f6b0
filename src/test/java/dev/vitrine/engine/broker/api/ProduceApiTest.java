package dev.vitrine.engine.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.controller.MetadataRecord;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.ReadResult;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Produce requests, from frame to frame, at one broker.
final class ProduceApiTest {
    private static final int VERSION = 12;
    private static final byte[] KEY = {1};

    private final OneBroker broker = new OneBroker();

    /// What the broker asks the coordinators of transactions, unanswered.
    private final List<Consumer<Errors>> questions = new ArrayList<>();

    /// Whether the last question asked the coordinator to add the partition.
    private boolean added;

    ProduceApiTest() {
        broker.serve(
                new ProduceApi(
                        broker.metadata,
                        broker.replicas,
                        broker.disk,
                        broker.throttles,
                        (claim, partition, adds, done) -> {
                            added = adds;
                            questions.add(done);
                        }));
        broker.topic("a", 1);
        broker.topic("b", 1, 2);
    }

    @Test
    void recordsAreRefusedWhileTheLogsAreOverTheirQuota() {
        broker.disk.isOverQuota = true;
        ProduceResponseData answer = ask(request(to("a", records("x"))));
        assertThat(errorOf(answer)).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(only(answer).errorMessage()).contains("Delete a topic");
        assertThat(broker.partition("a").log().logEndOffset()).isZero();

        broker.disk.isOverQuota = false;
        assertThat(errorOf(ask(request(to("a", records("x")))))).isZero();
    }

    @Test
    void aPartitionThatIsThereTwiceTakesWhatComesLast() {
        ProduceRequestData request = request(to("a", records("x")), to("a", records("y", "z")));
        ProduceResponseData answer = ask(request);
        assertThat(answer.responses()).hasSize(1);
        assertThat(only(answer).errorCode()).isZero();
        assertThat(broker.partition("a").log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void aWaitingFetchGetsAllBatchesOfARequestInOneAnswer() {
        broker.topic("c", 1, 2);
        broker.serve(new FetchApi(broker.metadata, broker.replicas, broker.throttles, broker.env));
        FetchRequestData fetch =
                new FetchRequestData().setReplicaId(2).setMinBytes(1).setMaxWaitMs(500);
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(1_000);
        for (String topic : List.of("b", "c")) {
            fetch.topics()
                    .add(
                            new FetchRequestData.FetchTopic()
                                    .setTopic(topic)
                                    .setPartitions(List.of(partition)));
        }
        Asked<FetchResponseData> waiting =
                broker.send(FetchResponseData.class, ApiKeys.FETCH, VERSION, fetch);
        assertThat(waiting.isAnswered()).isFalse();

        ask(request(to("b", records("x")), to("c", records("y"))).setAcks((short) 1));

        assertThat(waiting.answer().responses())
                .flatMap(topic -> topic.partitions())
                .hasSize(2)
                .allMatch(FetchSession::hasRecords);
    }

    @Test
    void whatFollowsTheBatchAndIsNoneIsCutOff() {
        assertThat(errorOf(ask(request(to("a", records("x"), new byte[5]))))).isZero();
        assertThat(broker.partition("a").log().sizeBytes()).isEqualTo(records("x").length);
        assertThat(errorOf(ask(request(to("a", records("x"), records("y"))))))
                .isEqualTo(Errors.INVALID_RECORD.code());
        assertThat(errorOf(ask(request(to("a", records("x"), new byte[30])))))
                .isEqualTo(Errors.CORRUPT_MESSAGE.code());
    }

    @Test
    void bytesThatBeginNoBatchRejectTheWholeRequest() {
        ProduceResponseData answer = ask(request(to("a", records("x")), to("b", new byte[100])));
        assertThat(answer.responses())
                .flatMap(topic -> topic.partitionResponses())
                .hasSize(2)
                .allMatch(each -> each.errorCode() == Errors.CORRUPT_MESSAGE.code())
                .allMatch(each -> each.errorMessage().contains("minimum record overhead"));
        assertThat(broker.partition("a").log().logEndOffset()).isZero();
    }

    @Test
    void oldFormatsAndEmptyRecordsAreInvalid() {
        for (int magic : new int[] {0, 1}) {
            byte[] old = records("x");
            old[16] = (byte) magic;
            assertThat(errorOf(ask(request(to("a", old))))).isEqualTo(Errors.INVALID_RECORD.code());
        }
        assertThat(errorOf(ask(request(to("a", new byte[0])))))
                .isEqualTo(Errors.INVALID_RECORD.code());
        assertThat(errorOf(ask(request(to("a"))))).isEqualTo(Errors.INVALID_RECORD.code());
    }

    @Test
    void zstdNeedsVersionSeven() {
        byte[] zstd = bytes(Compression.zstd().build(), "x");
        assertThat(errorOf(ask(request(to("a", zstd)), 6)))
                .isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE.code());
        assertThat(errorOf(ask(request(to("a", zstd)), 7))).isZero();
    }

    private static byte[] transactional(int sequence) {
        MemoryRecords batch =
                MemoryRecords.withTransactionalRecords(
                        Compression.NONE,
                        7,
                        (short) 0,
                        sequence,
                        new SimpleRecord(1_000, "x".getBytes()));
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        return bytes;
    }

    @Test
    void transactionalBatchesNeedATransactionalId() {
        assertThat(errorOf(ask(request(to("a", transactional(0))))))
                .isEqualTo(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
        assertThat(errorOf(ask(request(to("a", records("x"))).setTransactionalId("t")))).isZero();
        assertThat(questions).isEmpty();
    }

    private Asked<ProduceResponseData> sendTransactional(int version, int sequence) {
        return send(request(to("a", transactional(sequence))).setTransactionalId("t"), version);
    }

    /// KIP-890.
    @Test
    void theFirstBatchOfATransactionWaitsForTheCoordinator() {
        Asked<ProduceResponseData> first = sendTransactional(11, 0);
        assertThat(first.isAnswered()).isFalse();
        assertThat(broker.partition("a").log().logEndOffset()).isZero();
        questions.removeFirst().accept(Errors.NONE);
        assertThat(errorOf(first.answer())).isZero();
        assertThat(errorOf(sendTransactional(11, 1).answer())).isZero();
        assertThat(questions).isEmpty();
    }

    @Test
    void fromVersion12OnTheFirstBatchAddsThePartition() {
        sendTransactional(11, 0);
        assertThat(added).isFalse();
        Asked<ProduceResponseData> first = sendTransactional(12, 0);
        assertThat(added).isTrue();
        questions.getLast().accept(Errors.NONE);
        assertThat(errorOf(first.answer())).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "12, CONCURRENT_TRANSACTIONS, CONCURRENT_TRANSACTIONS",
        "12, NOT_COORDINATOR, NOT_ENOUGH_REPLICAS",
        "11, TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE",
        "10, TRANSACTION_ABORTABLE, INVALID_TXN_STATE",
        "11, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "11, CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS",
        "11, NOT_COORDINATOR, NOT_ENOUGH_REPLICAS"
    })
    void aBatchThatTheCoordinatorDoesNotConfirmIsRejected(int version, Errors said, Errors told) {
        Asked<ProduceResponseData> asked = sendTransactional(version, 0);
        questions.removeFirst().accept(said);
        assertThat(errorOf(asked.answer())).isEqualTo(told.code());
        assertThat(broker.partition("a").log().logEndOffset()).isZero();
    }

    /// A producer has several batches on their way, and the coordinator may confirm the second
    /// before the first.
    @ParameterizedTest
    @ValueSource(ints = {11, 12})
    void aBatchCannotOvertakeTheOneThatBeginsTheTransaction(int version) {
        Asked<ProduceResponseData> first = sendTransactional(version, 0);
        Asked<ProduceResponseData> second = sendTransactional(version, 1);
        questions.removeFirst().accept(Errors.COORDINATOR_NOT_AVAILABLE);
        questions.removeFirst().accept(Errors.NONE);
        assertThat(errorOf(first.answer())).isEqualTo(Errors.NOT_ENOUGH_REPLICAS.code());
        assertThat(errorOf(second.answer())).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.code());
        for (int sequence = 0; sequence < 2; sequence++) {
            Asked<ProduceResponseData> again = sendTransactional(version, sequence);
            questions.forEach(each -> each.accept(Errors.NONE));
            questions.clear();
            assertThat(errorOf(again.answer())).isZero();
        }
    }

    /// With the newer protocol each transaction has an epoch of its own, and begins with 0.
    @Test
    void aTransactionOfTheNewerProtocolBeginsWithSequence0() {
        Asked<ProduceResponseData> later = sendTransactional(12, 3);
        questions.removeFirst().accept(Errors.NONE);
        assertThat(errorOf(later.answer())).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER.code());
        Asked<ProduceResponseData> older = sendTransactional(11, 3);
        questions.removeFirst().accept(Errors.NONE);
        assertThat(errorOf(older.answer())).isZero();
    }

    /// The broker was a follower for a while, and another leader took the batch.
    @Test
    void aBatchThatCameByAnotherLeaderIsNotMissed() {
        sendTransactional(11, 0);
        questions.removeFirst().accept(Errors.NONE);
        mark(ControlRecordType.COMMIT);
        sendTransactional(11, 1);
        questions.removeFirst().accept(Errors.COORDINATOR_NOT_AVAILABLE);
        broker.partition("a")
                .append(
                        MemoryRecords.readableRecords(ByteBuffer.wrap(transactional(1))),
                        -1,
                        (short) 1,
                        0,
                        result -> assertThat(result.error()).isEqualTo(Errors.NONE));
        mark(ControlRecordType.COMMIT);
        Asked<ProduceResponseData> next = sendTransactional(11, 2);
        questions.removeFirst().accept(Errors.NONE);
        assertThat(errorOf(next.answer())).isZero();
    }

    @Test
    void aMarkerThatComesBeforeTheConfirmationCounts() {
        Asked<ProduceResponseData> asked = sendTransactional(11, 0);
        mark(ControlRecordType.ABORT);
        questions.removeFirst().accept(Errors.NONE);
        assertThat(errorOf(asked.answer())).isEqualTo(Errors.INVALID_TXN_STATE.code());
    }

    private void mark(ControlRecordType type) {
        broker.partition("a")
                .appendAsCoordinator(
                        MemoryRecords.withEndTransactionMarker(
                                1_000, 7, (short) 0, new EndTransactionMarker(type, 0)),
                        BelowMinIsr.REFUSE,
                        -1,
                        0,
                        result -> {});
    }

    // ---- what the broker does with time, and after a restart ------------------------------------

    @Test
    void aProducerThatWasSilentForLongMayGoOnWithAnySequence() {
        OneBroker forgetful = new OneBroker("producer.id.expiration.ms", "60000");
        forgetful.topic("a", 1);
        assertThat(appended(forgetful, 0)).isEqualTo(Errors.NONE);
        forgetful.pass(60_000);
        assertThat(appended(forgetful, 7)).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        forgetful.pass(600_000);
        assertThat(appended(forgetful, 7)).isEqualTo(Errors.NONE);
    }

    @Test
    void recordsAreFlushedWhenTheyHaveWaitedForLong() {
        OneBroker careful =
                new OneBroker(
                        "log.flush.interval.ms", "3000", "log.flush.scheduler.interval.ms", "1000");
        careful.topic("a", 1);
        careful.pass(60_000);
        careful.append("a", 1);
        careful.pass(2_000);
        assertThat(careful.partition("a").log().flushedOffset()).isZero();
        careful.pass(2_000);
        assertThat(careful.partition("a").log().flushedOffset()).isEqualTo(1);
    }

    @Test
    void highWatermarksAreCheckpointedAtTheConfiguredInterval() {
        OneBroker seldom = new OneBroker("replica.high.watermark.checkpoint.interval.ms", "20000");
        seldom.pass(19_999);
        assertThat(seldom.env.storage().readWhole("replication-offset-checkpoint")).isEmpty();
        seldom.pass(1);
        assertThat(seldom.env.storage().readWhole("replication-offset-checkpoint")).isPresent();
    }

    @Test
    void aRestartedFollowerKnowsWhatWasCommittedAndWhereTheLogStarts() {
        broker.topic("c", 2, 1);
        Partition follower = broker.partition("c");
        follower.onFetched(
                follower.fetchState(),
                new ReadResult(
                        Errors.NONE,
                        2,
                        1,
                        null,
                        MemoryRecords.readableRecords(ByteBuffer.wrap(records("x", "y", "z")))));
        broker.run(60_000);
        broker.restart();
        assertThat(broker.partition("c").log().logEndOffset()).isEqualTo(3);
        assertThat(broker.partition("c").highWatermark()).isEqualTo(2);
        assertThat(broker.partition("c").log().logStartOffset()).isEqualTo(1);
    }

    @Test
    void truncationOfADamagedLogAtRestartIsReported() {
        broker.append("a", 10);
        broker.append("a", 10);
        int size = (int) broker.partition("a").log().sizeBytes();
        broker.disk.damage("a-0/00000000000000000000.log", size - 1, -1);
        broker.restart();
        assertThat(broker.events)
                .filteredOn(Event.LogCut.class::isInstance)
                .singleElement()
                .extracting("topic", "partition", "endOffset", "bytes")
                .containsExactly("a", 0, 1L, size / 2L);
    }

    @Test
    void aTopicThatWasMadeAgainWhileTheBrokerWasDownIsEmpty() {
        broker.append("a", 10);
        broker.append("a", 10);
        broker.partition("a").deleteRecords(1);
        broker.run(60_000);
        broker.replay(new MetadataRecord.TopicDeleted("a", broker.topicId("a").toString()));
        broker.restart();
        broker.topic("a", 1);
        assertThat(broker.partition("a").log().logStartOffset()).isZero();
        assertThat(broker.partition("a").log().logEndOffset()).isZero();
        broker.append("a", 10);
        broker.restart();
        assertThat(broker.partition("a").log().logEndOffset()).isEqualTo(1);
    }

    @Test
    void aDeletedTopicLeavesNothingOnTheDisk() {
        broker.append("a", 10);
        broker.delete("a");
        assertThat(broker.disk.list("a-0")).isEmpty();
        assertThat(broker.events)
                .endsWith(new Event.ReplicaDeleted(OneBroker.ID, broker.nowMs, "a", 0));
    }

    /// As in Kafka the set is looked at every half of `replica.lag.time.max.ms`.
    @Test
    void aFollowerThatStaysAwayIsProposedOutWithinOneAndAHalfTimesTheLimit() {
        OneBroker strict = new OneBroker("replica.lag.time.max.ms", "10000");
        long startedMs = strict.nowMs;
        strict.topic("a", 1, 2);
        strict.append("a", 10);
        strict.run(15_000);
        assertThat(strict.events)
                .filteredOn(Event.IsrProposed.class::isInstance)
                .singleElement()
                .extracting("atMs", "isr")
                .containsExactly(startedMs + 15_000, List.of(1));
    }

    @Test
    void oldRecordsAreDeletedAtTheConfiguredInterval() {
        OneBroker tidy =
                new OneBroker(
                        "log.retention.ms", "1000", "log.retention.check.interval.ms", "20000");
        tidy.topic("a", 1);
        tidy.append("a", 10);
        tidy.run(19_999);
        assertThat(tidy.partition("a").log().logStartOffset()).isZero();
        tidy.run(1);
        assertThat(tidy.events)
                .anyMatch(Event.SegmentDeleted.class::isInstance)
                .endsWith(new Event.LogStartMoved(OneBroker.ID, tidy.nowMs, "a", 0, 1));
    }

    @Test
    void logsAreCompactedUnlessTheCleanerIsOff() {
        assertThat(compacted("true")).containsExactly("a 0 to 2");
        assertThat(compacted("false")).isEmpty();
    }

    /// What a broker tells of a log with two records of one key, and one after them.
    private static List<String> compacted(String enable) {
        OneBroker tidy =
                new OneBroker(
                        "log.cleanup.policy",
                        "compact",
                        "log.roll.ms",
                        "1000",
                        "log.cleaner.enable",
                        enable);
        tidy.topic("a", 1);
        for (int i = 0; i < 3; i++) {
            SimpleRecord record =
                    new SimpleRecord(i < 2 ? tidy.nowMs : tidy.nowMs + 2_000, KEY, new byte[10]);
            tidy.partition("a")
                    .append(
                            MemoryRecords.withRecords(Compression.NONE, record),
                            -1,
                            (short) 1,
                            0,
                            result -> assertThat(result.error()).isEqualTo(Errors.NONE));
        }
        tidy.run(60_000);
        return tidy.events.stream()
                .filter(Event.LogCompacted.class::isInstance)
                .map(Event.LogCompacted.class::cast)
                .map(each -> each.topic() + " " + each.fromOffset() + " to " + each.toOffset())
                .toList();
    }

    private static Errors appended(OneBroker to, int sequence) {
        List<Errors> outcome = new ArrayList<>();
        to.partition("a")
                .append(
                        MemoryRecords.withIdempotentRecords(
                                Compression.NONE,
                                7,
                                (short) 0,
                                sequence,
                                new SimpleRecord(to.nowMs, "x".getBytes())),
                        -1,
                        (short) 1,
                        0,
                        result -> outcome.add(result.error()));
        return outcome.getFirst();
    }

    // ---- what is answered -----------------------------------------------------------------------

    @Test
    void rejectionByTheLeaderHasTheLogStartOffset() {
        byte[] corrupt = records("x");
        corrupt[corrupt.length - 1]++;
        assertThat(only(ask(request(to("a", corrupt)))).logStartOffset()).isEqualTo(-1);
        byte[] offset = records("x");
        ByteBuffer.wrap(offset).putLong(0, 5);
        PartitionProduceResponse rejected = only(ask(request(to("a", offset))));
        assertThat(rejected.errorCode()).isEqualTo(Errors.INVALID_RECORD.code());
        assertThat(rejected.logStartOffset()).isZero();
        assertThat(rejected.errorMessage()).isNull();
    }

    @Test
    void anAnswerThatComesTooLateStillSaysWhereTheRecordsAre() {
        Asked<ProduceResponseData> waiting = send(request(to("b", records("x"))), VERSION);
        assertThat(waiting.isAnswered()).isFalse();
        broker.pass(5_000);
        PartitionProduceResponse late = only(waiting.answer());
        assertThat(late.errorCode()).isEqualTo(Errors.REQUEST_TIMED_OUT.code());
        assertThat(late.baseOffset()).isZero();
        assertThat(late.logStartOffset()).isZero();
    }

    @Test
    void everyRequestThatWaitsIsAnsweredWhenItsOwnTimeIsUp() {
        Asked<ProduceResponseData> patient =
                send(request(to("b", records("x"))).setTimeoutMs(9_000), VERSION);
        Asked<ProduceResponseData> hasty = send(request(to("b", records("y"))), VERSION);
        broker.run(4_999);
        assertThat(hasty.isAnswered()).isFalse();
        broker.run(1);
        assertThat(errorOf(hasty.answer())).isEqualTo(Errors.REQUEST_TIMED_OUT.code());
        assertThat(patient.isAnswered()).isFalse();
        broker.run(4_000);
        assertThat(errorOf(patient.answer())).isEqualTo(Errors.REQUEST_TIMED_OUT.code());
    }

    @Test
    void answerOfTheWrongBrokerNamesTheLeader() {
        broker.elect("b", 2, 1);
        ProduceResponseData answer = ask(request(to("b", records("x"))));
        assertThat(errorOf(answer)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(only(answer).currentLeader().leaderId()).isEqualTo(2);
        assertThat(only(answer).currentLeader().leaderEpoch()).isEqualTo(1);
        assertThat(answer.nodeEndpoints().find(2).port()).isEqualTo(9_002);
        assertThat(ask(request(to("b", records("x"))), 9).nodeEndpoints()).isEmpty();
    }

    @Test
    void nobodyAnswersAcksZeroButAnErrorClosesTheConnection() {
        Asked<ProduceResponseData> good =
                send(request(to("a", records("x"))).setAcks((short) 0), VERSION);
        assertThat(good.isClosed()).isFalse();
        Asked<ProduceResponseData> bad =
                send(request(to("nowhere", records("x"))).setAcks((short) 0), VERSION);
        assertThat(bad.isClosed()).isTrue();
        assertThat(bad.isAnswered()).isFalse();
    }

    @Test
    void acksAreAsked() {
        for (int acks : new int[] {-2, 2, Short.MAX_VALUE}) {
            ProduceRequestData request = request(to("a", records("x"))).setAcks((short) acks);
            assertThat(errorOf(ask(request))).isEqualTo(Errors.INVALID_REQUIRED_ACKS.code());
        }
        assertThat(broker.partition("a").log().logEndOffset()).isZero();
    }

    // ---- words ----------------------------------------------------------------------------------

    private record Sent(String topic, byte[]... bytes) {}

    private static Sent to(String topic, byte[]... bytes) {
        return new Sent(topic, bytes);
    }

    private static byte[] records(String... values) {
        return bytes(Compression.NONE, values);
    }

    private static byte[] bytes(Compression compression, String... values) {
        SimpleRecord[] records = new SimpleRecord[values.length];
        for (int i = 0; i < values.length; i++) {
            records[i] = new SimpleRecord(1_000, values[i].getBytes());
        }
        MemoryRecords batch = MemoryRecords.withRecords(compression, records);
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        return bytes;
    }

    private static ProduceRequestData request(Sent... sent) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(5_000);
        for (Sent each : sent) {
            ByteBuffer all = ByteBuffer.allocate(10_000);
            for (byte[] bytes : each.bytes) {
                all.put(bytes);
            }
            request.topicData()
                    .mustAdd(
                            new TopicProduceData()
                                    .setName(each.topic)
                                    .setPartitionData(
                                            List.of(
                                                    new PartitionProduceData()
                                                            .setRecords(
                                                                    MemoryRecords.readableRecords(
                                                                            all.flip())))));
        }
        return request;
    }

    private Asked<ProduceResponseData> send(ProduceRequestData request, int version) {
        return broker.send(ProduceResponseData.class, ApiKeys.PRODUCE, version, request);
    }

    private ProduceResponseData ask(ProduceRequestData request) {
        return ask(request, VERSION);
    }

    private ProduceResponseData ask(ProduceRequestData request, int version) {
        return send(request, version).answer();
    }

    private static PartitionProduceResponse only(ProduceResponseData answer) {
        return answer.responses().iterator().next().partitionResponses().getFirst();
    }

    private static short errorOf(ProduceResponseData answer) {
        return only(answer).errorCode();
    }
}
