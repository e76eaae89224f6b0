package dev.vitrine.picture.details.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ReplicaViews;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

class LogReadCacheTest {
    private static final TopicPartition ID = new TopicPartition("orders", 0);

    private final Port port = new Port();
    private long nanos;
    private final LogReadCache cache = new LogReadCache(port, () -> nanos);

    private record Asked(int node, long from, int records, CompletableFuture<LogRange> answer) {}

    private static final class Port implements LogPort {
        private final List<Asked> asked = new ArrayList<>();
        private boolean past;
        private Object run = "one";

        @Override
        public Object run() {
            return run;
        }

        @Override
        public boolean isPast() {
            return past;
        }

        @Override
        public CompletableFuture<LogRange> read(
                TopicPartition id, int node, long fromOffset, int recordsMax) {
            Asked question = new Asked(node, fromOffset, recordsMax, new CompletableFuture<>());
            asked.add(question);
            return question.answer();
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return null;
        }

        void answer(long from, long to, int epoch) {
            asked.getLast()
                    .answer()
                    .complete(
                            new LogRange(
                                    from,
                                    to,
                                    LongStream.range(from, to)
                                            .mapToObj(offset -> row(offset, epoch))
                                            .toList(),
                                    List.of()));
        }
    }

    private static RecordRow row(long offset, int epoch) {
        return new RecordRow(offset, epoch, 0, "k" + offset, "v", "", "", -1, null, null);
    }

    private static ReplicaView log(long end, Ghost... ghosts) {
        return ReplicaViews.log(ID, 1, 0, end, List.of(new EpochStart(0, 0)), List.of(ghosts));
    }

    private void rest() {
        nanos += LogReadCache.REST_NANOS;
    }

    @Test
    void nodeIsAskedOnceForWhatIsInViewAndThenOnlyForWhatIsNew() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), true, 4, 12);
        cache.requestRecords(log(10), true, 4, 12);
        assertThat(port.asked).hasSize(1);
        assertThat(port.asked.getFirst().from()).isEqualTo(4);
        assertThat(port.asked.getFirst().records()).isEqualTo(6);
        port.answer(4, 10, 0);

        rest();
        cache.requestRecords(log(10), true, 4, 12);
        assertThat(port.asked).as("all is known").hasSize(1);
        cache.requestRecords(log(13), true, 5, 14);
        assertThat(port.asked.getLast().from()).isEqualTo(10);
        port.answer(10, 13, 0);
        assertThat(cache.of(1).row(4)).isNotNull();
        assertThat(cache.of(1).row(12)).isNotNull();
    }

    @Test
    void whatWasReadOfAnotherRunIsReadAnew() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), true, 0, 10);
        port.answer(0, 10, 0);
        port.run = "another";
        cache.selectPartition(ID);
        assertThat(cache.of(1).row(4)).isNull();
        cache.requestRecords(log(10), true, 0, 10);
        assertThat(port.asked).hasSize(2);
    }

    @Test
    void nodeRestsBetweenTwoQuestionsAndLongerWhenItGaveNoAnswer() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), true, 0, 12);
        port.answer(0, 10, 0);
        cache.requestRecords(log(11), true, 0, 12);
        assertThat(port.asked).hasSize(1);
        rest();
        cache.requestRecords(log(11), true, 0, 12);
        assertThat(port.asked).hasSize(2);
        port.asked.getLast().answer().completeExceptionally(new IllegalStateException("down"));
        rest();
        cache.requestRecords(log(11), true, 0, 12);
        assertThat(port.asked).hasSize(2);
        nanos += LogReadCache.RETRY_PAUSE_NANOS;
        cache.requestRecords(log(11), true, 0, 12);
        assertThat(port.asked).hasSize(3);
    }

    @Test
    void logThatWasCutIsReadAnewAndWhatWasCutOffIsKept() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), true, 0, 12);
        port.answer(0, 10, 0);
        Ghost ghost = new Ghost(new Range(8, 10), 5, List.of(), List.of(new EpochStart(0, 0)));
        rest();
        cache.requestRecords(log(9, ghost), true, 0, 12);
        assertThat(port.asked.getLast().from()).isZero();
        port.answer(0, 9, 1);
        assertThat(cache.of(1).row(9)).isNull();
        RecordRow cut = cache.of(1).cutOff(9);
        assertThat(cut).isNotNull();
        assertThat(cut.key()).isEqualTo("k9");
        assertThat(cache.of(1).cutOff(7)).isNull();
    }

    @Test
    void whatCompactionTookIsAGapAndWhatWasNotReadIsNone() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), true, 2, 12);
        port.asked
                .getLast()
                .answer()
                .complete(new LogRange(2, 10, List.of(row(3, 0), row(7, 0)), List.of()));
        assertThat(cache.of(1).isGap(2)).isTrue();
        assertThat(cache.of(1).isGap(3)).isFalse();
        assertThat(cache.of(1).isGap(1)).as("not looked at").isFalse();
        assertThat(cache.of(1).isGap(10)).as("beyond").isFalse();
    }

    @Test
    void ofThePastNodesThatAreDownAnswerTooAndWithoutRest() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), false, 0, 12);
        assertThat(port.asked).isEmpty();
        cache.requestRecords(log(10), true, 0, 12);
        port.answer(0, 10, 0);

        port.past = true;
        cache.selectPartition(ID);
        assertThat(cache.of(1).row(4)).as("what is now was not so then").isNull();
        cache.requestRecords(log(6), false, 0, 12);
        port.answer(0, 6, 0);
        cache.requestRecords(log(5), false, 0, 12);
        assertThat(port.asked).hasSize(3);
        port.answer(0, 5, 0);
        assertThat(cache.of(1).row(4)).isNotNull();

        port.past = false;
        cache.selectPartition(ID);
        assertThat(cache.of(1).row(4)).isNull();
    }

    @Test
    void answerAboutAnotherPartitionIsDropped() {
        cache.selectPartition(ID);
        cache.requestRecords(log(10), true, 0, 12);
        cache.selectPartition(new TopicPartition("orders", 1));
        port.answer(0, 10, 0);
        assertThat(cache.of(1).rows()).isEmpty();
    }
}
