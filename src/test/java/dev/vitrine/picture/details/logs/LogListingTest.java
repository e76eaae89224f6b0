package dev.vitrine.picture.details.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/// The table of records on a partition of one broker, frame by frame.
class LogListingTest {
    private static final long FRAME_MS = 20;
    private static final long NANOS_PER_MS = 1_000_000;

    private final Projector projector = new Projector();
    private final Port port = new Port();
    private final LogListing log =
            new LogListing(
                    port,
                    new RecordFateText(port, ZoneOffset.UTC),
                    () -> {},
                    () -> this.now * NANOS_PER_MS);
    private long now = 1_000;
    private long end;

    /// Answers in the frame after the question, as a broker does.
    private final class Port implements LogPort {
        private final Deque<Runnable> answers = new ArrayDeque<>();
        private boolean silent;

        @Override
        public boolean isPast() {
            return false;
        }

        @Override
        public CompletableFuture<LogRange> read(
                TopicPartition id, int node, long from, int recordsMax) {
            CompletableFuture<LogRange> answer = new CompletableFuture<>();
            long to = Math.min(end, from + recordsMax);
            List<RecordRow> rows =
                    LongStream.range(from, to)
                            .mapToObj(offset ->
                                    new RecordRow(offset, 0, 0, "k", "v", "", "", -1, null, null))
                            .toList();
            if (!silent) {
                answers.add(() -> answer.complete(new LogRange(from, to, rows, List.of())));
            }
            return answer;
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return null;
        }
    }

    LogListingTest() {
        emit(new Event.NodeStarted(1, now, true, true, 9_091, 0, ""));
        emit(new Event.TopicCreated(1, now, "orders", "id", Map.of()));
        List<Integer> only = List.of(1);
        emit(new Event.PartitionChanged(1, now, "orders", 0, only, only, 1, 0, 0));
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 0, 0, 0, List.of(new EpochStart(0, 0))));
    }

    private void emit(Event event) {
        projector.apply(event);
    }

    private LogListing.Page frame(int records) {
        now += FRAME_MS;
        if (records > 0) {
            emit(
                    new Event.RecordsAppended(
                            1, now, "orders", 0, end, end + records - 1, 0, 1, records));
            end += records;
            emit(new Event.HighWatermarkMoved(1, now, "orders", 0, end));
        }
        Snapshot snapshot = projector.snapshot();
        LogListing.Page page = log.page(snapshot, snapshot.partition("orders", 0), -1);
        while (!port.answers.isEmpty()) {
            port.answers.remove().run();
        }
        return page;
    }

    @Test
    void recordsOfABusyPartitionAreListedInEveryFrame() {
        frame(20);
        frame(0);
        for (int perFrame : new int[] {1, 2, 20, 500}) {
            for (int i = 0; i < 50; i++) {
                assertThat(frame(perFrame).entries())
                        .as("%d a frame", perFrame)
                        .hasSizeGreaterThan(4);
            }
            for (int i = 0; i < 50; i++) {
                frame(0);
            }
            assertThat(frame(0).entries().getFirst().place().offset())
                    .as("the newest, when no more come")
                    .isEqualTo(end - 1);
        }
    }

    @Test
    void emptyTableSaysWhy() {
        assertThat(frame(0).state()).contains("There are no records yet.");
        port.silent = true;
        now += 1_000;
        assertThat(frame(10).state()).contains("Reading …");
    }

    @Test
    void pagesReachEachOffsetAndAKeptPageStandsStill() {
        frame(450);
        assertThat(offsets()).hasSize(200).startsWith(449L).endsWith(250L);
        log.turn(-1);
        assertThat(offsets()).startsWith(249L).endsWith(50L);
        log.showOldest();
        assertThat(offsets()).startsWith(199L).endsWith(0L);
        assertThat(frame(0))
                .returns(false, LogListing.Page::hasOlder)
                .returns(true, LogListing.Page::hasNewer);

        log.keep(317);
        List<Long> kept = offsets();
        frame(100);
        assertThat(offsets()).contains(317L).isEqualTo(kept);
    }

    /// The offsets of the page, after its records were read.
    private List<Long> offsets() {
        now += 1_000;
        frame(0);
        return frame(0).entries().stream().map(each -> each.place().offset()).toList();
    }
}
