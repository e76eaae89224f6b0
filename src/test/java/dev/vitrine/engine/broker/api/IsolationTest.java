package dev.vitrine.engine.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.ReadLimit;
import dev.vitrine.engine.replica.ReadResult;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

import java.util.List;

/// What a consumer gets while transactions are open, and after they were aborted.
final class IsolationTest {
    private static final byte UNCOMMITTED = 0;
    private static final byte COMMITTED = 1;
    private static final long LATEST = -1;

    private final OneBroker broker = new OneBroker();

    IsolationTest() {
        broker.serve(new FetchApi(broker.metadata, broker.replicas, broker.throttles, broker.env))
                .serve(new ListOffsetsApi(broker.metadata, broker.replicas));
    }

    private void send(long producer, int sequence, int bytes) {
        broker.partition("a")
                .append(
                        MemoryRecords.withTransactionalRecords(
                                Compression.NONE,
                                producer,
                                (short) 0,
                                sequence,
                                new SimpleRecord(1_000, new byte[bytes])),
                        -1,
                        (short) 1,
                        0,
                        result -> assertThat(result.error()).isEqualTo(Errors.NONE));
    }

    private void end(long producer, ControlRecordType type) {
        broker.partition("a")
                .appendAsCoordinator(
                        MemoryRecords.withEndTransactionMarker(
                                1_000, producer, (short) 0, new EndTransactionMarker(type, 0)),
                        BelowMinIsr.REFUSE,
                        -1,
                        60_000,
                        result -> assertThat(result.error()).isEqualTo(Errors.NONE));
    }

    private Asked<FetchResponseData> fetch(byte isolation, long offset, int minBytes) {
        return broker.send(
                FetchResponseData.class,
                ApiKeys.FETCH,
                12,
                new FetchRequestData()
                        .setReplicaId(-1)
                        .setIsolationLevel(isolation)
                        .setMaxBytes(1 << 20)
                        .setSessionEpoch(FetchSessions.FINAL)
                        .setMinBytes(minBytes)
                        .setMaxWaitMs(minBytes == 0 ? 0 : 60_000)
                        .setTopics(
                                List.of(
                                        new FetchTopic()
                                                .setTopic("a")
                                                .setPartitions(
                                                        List.of(
                                                                new FetchPartition()
                                                                        .setFetchOffset(offset)
                                                                        .setPartitionMaxBytes(
                                                                                1 << 20))))));
    }

    private static PartitionData found(Asked<FetchResponseData> asked) {
        return asked.answer().responses().getFirst().partitions().getFirst();
    }

    private static int batches(PartitionData found) {
        int count = 0;
        for (var _ : ((MemoryRecords) found.records()).batches()) {
            count++;
        }
        return count;
    }

    private long latest(byte isolation) {
        return broker.send(
                        ListOffsetsResponseData.class,
                        ApiKeys.LIST_OFFSETS,
                        11,
                        new ListOffsetsRequestData()
                                .setReplicaId(-1)
                                .setIsolationLevel(isolation)
                                .setTopics(
                                        List.of(
                                                new ListOffsetsTopic()
                                                        .setName("a")
                                                        .setPartitions(
                                                                List.of(
                                                                        new ListOffsetsPartition()
                                                                                .setTimestamp(
                                                                                        LATEST))))))
                .answer()
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .offset();
    }

    @Test
    void readCommittedEndsBeforeAnOpenTransaction() {
        broker.topic("a", 1);
        broker.append("a", 10);
        send(7, 0, 10);
        broker.append("a", 10);

        PartitionData all = found(fetch(UNCOMMITTED, 0, 0));
        assertThat(batches(all)).isEqualTo(3);
        assertThat(all.abortedTransactions()).isNull();
        PartitionData stable = found(fetch(COMMITTED, 0, 0));
        assertThat(batches(stable)).isEqualTo(1);
        assertThat(stable.highWatermark()).isEqualTo(3);
        assertThat(stable.lastStableOffset()).isEqualTo(1);
        assertThat(stable.abortedTransactions()).isEmpty();
        assertThat(latest(UNCOMMITTED)).isEqualTo(3);
        assertThat(latest(COMMITTED)).isEqualTo(1);

        end(7, ControlRecordType.COMMIT);
        assertThat(batches(found(fetch(COMMITTED, 0, 0)))).isEqualTo(4);
        assertThat(latest(COMMITTED)).isEqualTo(4);
    }

    @Test
    void readCommittedLearnsWhichTransactionsWereAborted() {
        broker.topic("a", 1);
        send(7, 0, 10);
        send(8, 0, 10);
        end(8, ControlRecordType.COMMIT);
        end(7, ControlRecordType.ABORT);
        AbortedTransaction ofSeven = new AbortedTransaction().setProducerId(7).setFirstOffset(0);
        assertThat(found(fetch(COMMITTED, 0, 0)).abortedTransactions()).containsExactly(ofSeven);
        assertThat(found(fetch(COMMITTED, 2, 0)).abortedTransactions()).containsExactly(ofSeven);
        assertThat(found(fetch(UNCOMMITTED, 0, 0)).abortedTransactions()).isNull();
    }

    /// The marker is small, but it makes all that was committed before it readable.
    @Test
    void aFetchThatWaitsWakesWhenTheMarkerIsCommitted() {
        broker.topic("a", 1, 2);
        send(7, 0, 5_000);
        followerAt(1);
        Asked<FetchResponseData> waiting = fetch(COMMITTED, 0, 4_000);
        broker.append("a", 10);
        followerAt(2);
        assertThat(waiting.isAnswered()).isFalse();
        end(7, ControlRecordType.COMMIT);
        assertThat(waiting.isAnswered()).isFalse();
        followerAt(3);
        assertThat(batches(found(waiting))).isEqualTo(3);
    }

    private void followerAt(long offset) {
        broker.partition("a")
                .read(
                        new ReadResult.Ask(
                                2, 2, offset, 0, -1, -1, 0, false, true, true, ReadLimit.LOG_END));
    }
}
