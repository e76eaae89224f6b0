package dev.vitrine.picture.details.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.PartitionAge;
import dev.vitrine.model.projection.snapshot.PartitionPast;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

class StageRecordsTest {
    private static final TopicPartition ID = new TopicPartition("orders", 0);

    private final List<Integer> asked = new ArrayList<>();
    private boolean past;
    private long nanos;
    private Object run = new Object();
    private final StageRecords records = new StageRecords(new Port(), () -> nanos);

    /// Answers at once, with the epoch 1 from offset 5 on node 2, and 0 elsewhere.
    private final class Port implements LogPort {
        @Override
        public boolean isPast() {
            return past;
        }

        @Override
        public Object run() {
            return run;
        }

        @Override
        public CompletableFuture<LogRange> read(
                TopicPartition id, int node, long fromOffset, int recordsMax) {
            asked.add(node);
            long to = fromOffset + recordsMax;
            List<RecordRow> rows =
                    LongStream.range(fromOffset, to)
                            .mapToObj(offset -> row(offset, node == 2 && offset >= 5 ? 1 : 0))
                            .toList();
            return CompletableFuture.completedFuture(new LogRange(fromOffset, to, rows, List.of()));
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return null;
        }
    }

    private static RecordRow row(long offset, int epoch) {
        return new RecordRow(offset, epoch, 0, "k" + offset, "v" + epoch, "", "", -1, null, null);
    }

    private static ReplicaView log(int node, long end, EpochStart... epochs) {
        return new ReplicaView(
                ID,
                node,
                0,
                end,
                end,
                List.of(epochs),
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of());
    }

    private static PartitionView partition(int leader, ReplicaView... logs) {
        List<Integer> nodes = List.of(1, 2, 3);
        return new PartitionView(
                ID,
                nodes,
                List.of(),
                List.of(),
                nodes,
                List.of(),
                List.of(),
                leader,
                0,
                List.of(logs),
                List.of(),
                0,
                0,
                0,
                0,
                0,
                PartitionPast.NONE,
                PartitionAge.NONE);
    }

    private void show(PartitionView partition, int... down) {
        for (ReplicaView log : partition.logs()) {
            boolean up = java.util.Arrays.stream(down).noneMatch(node -> node == log.node());
            records.request(partition, log, up, 0, 20);
        }
        records.sendRequests();
    }

    @Test
    void onlyTheLeaderIsReadWhileFollowersHaveTheSame() {
        EpochStart first = new EpochStart(0, 0);
        ReplicaView follower = log(1, 8, first);
        PartitionView partition = partition(3, follower, log(3, 10, first));
        show(partition);
        assertThat(records.sendRequests()).isFalse();
        assertThat(asked).containsExactly(3);
        assertThat(Objects.requireNonNull(records.row(follower, 7)).key()).isEqualTo("k7");
    }

    @Test
    void aReplicaIsReadForRecordsThatItsLeaderDoesNotHave() {
        ReplicaView other = log(2, 10, new EpochStart(0, 0), new EpochStart(1, 5));
        PartitionView partition = partition(3, other, log(3, 10, new EpochStart(0, 0)));
        show(partition);
        records.sendRequests();
        assertThat(asked).containsExactly(3, 2);
        assertThat(Objects.requireNonNull(records.row(other, 4)).value()).isEqualTo("v0");
        assertThat(Objects.requireNonNull(records.row(other, 5)).value()).isEqualTo("v1");
    }

    @Test
    void aNodeThatIsDownIsAskedOnlyInThePast() {
        PartitionView partition = partition(3, log(3, 10, new EpochStart(0, 0)));
        show(partition, 3);
        assertThat(asked).isEmpty();
        past = true;
        show(partition, 3);
        assertThat(asked).containsExactly(3);
    }

    @Test
    void newRecordIsReadAfterAPauseAndTheStageIsNotified() {
        EpochStart first = new EpochStart(0, 0);
        show(partition(3, log(3, 10, first)));
        long version = records.version();
        show(partition(3, log(3, 11, first)));
        assertThat(asked).hasSize(1);
        nanos += LogReadCache.REST_NANOS;
        assertThat(records.sendRequests()).isTrue();
        assertThat(records.sendRequests()).isFalse();
        assertThat(asked).hasSize(2);
        assertThat(records.version()).isGreaterThan(version);
    }

    @Test
    void partitionThatIsNoLongerShownDoesNotKeepItsRunInMemory() {
        records.isGap(log(1, 5), 0);
        WeakReference<Object> finished = new WeakReference<>(run);
        run = new Object();
        System.gc();

        assertThat(finished.refersTo(null)).isTrue();
    }
}
