package dev.vitrine.cluster.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

final class SeekableStreamTest {
    private static final int CHUNK = SeekableStream.CHUNK_ITEMS;

    private final CompressionThread packer = new CompressionThread();
    private final Store store = new Store();

    /// How many items the stream itself has applied.
    private final AtomicLong applied = new AtomicLong();

    private final SeekableStream<Event, Sum> stream =
            new SeekableStream<>(new Sums(), packer, store, Long.MAX_VALUE);
    private final Sum ofReader = new Sum();

    private static final class Sum implements Copyable {
        long ms;
    }

    private final class Sums implements SeekableStream.Kind<Event, Sum> {
        @Override
        public JsonLines<Event> lines() {
            return EventJson.LINES;
        }

        @Override
        public long atMs(Event event) {
            return event.atMs();
        }

        @Override
        public Sum begin() {
            return new Sum();
        }

        @Override
        public void apply(Sum sum, long number, Event event) {
            applied.incrementAndGet();
            sum.ms += event.atMs();
        }
    }

    @AfterEach
    void close() {
        packer.close();
        store.close();
    }

    private void addAndOffer(int count) {
        for (int i = 0; i < count; i++) {
            long point = stream.size() + 1;
            stream.add(new Event.NodePaused(1, point, true));
            ofReader.ms += point;
            stream.offer(point, ofReader);
        }
    }

    private void awaitPacker() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        packer.run(() -> done.complete(null));
        done.join();
    }

    private void assertStateAt(long point) {
        long ms = stream.at(point, sum -> sum.ms);
        assertThat(ms).isEqualTo(point * (point + 1) / 2);
    }

    @Test
    void aThreadThatKeepsUpMakesTheKeyframes() {
        for (int i = 0; i < 8; i++) {
            addAndOffer(CHUNK);
            awaitPacker();
        }

        assertThat(applied.getAndSet(0)).isEqualTo(8 * CHUNK);
        assertStateAt(7 * CHUNK + 5);
        assertThat(applied).hasValue(5);
    }

    @Test
    void theReaderMakesTheKeyframesOfAThreadThatIsBehind() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        packer.run(released::join);
        addAndOffer(SeekableStream.BEHIND_ITEMS_MAX + 2 * CHUNK + 5);

        assertStateAt(stream.size());
        released.complete(null);
        addAndOffer(CHUNK);
        awaitPacker();

        assertThat(applied).as("only the items after the newest keyframe").hasValue(5);
        assertStateAt(CHUNK + 1);
        assertStateAt(stream.size());
    }

    @Test
    void theLastMomentsOfALongRunStayNearAKeyframe() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        packer.run(released::join);
        addAndOffer(SeekableStream.BEHIND_ITEMS_MAX + CHUNK);
        released.complete(null);
        addAndOffer((Recording.KEYFRAMES_MAX + 4) * CHUNK + 5);

        assertStateAt(stream.size());
        assertStateAt(stream.size() - CHUNK);

        assertThat(applied).hasValue(2 * 5);
    }
}
