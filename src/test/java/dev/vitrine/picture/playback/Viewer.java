package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Episode;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Watches a stored run as if its cluster were running, with a frame clock of its own.
final class Viewer implements AutoCloseable {
    static final long FRAME_MS = 50;

    private static final long WAIT_MS_MAX = 120_000;

    final Recording recording = new Recording();
    final Playback playback;

    /// All frames so far.
    final List<Frame> frames = new ArrayList<>();

    Direction direction = Direction.FREE_PLAY;

    /// Whether the cluster's time stands still.
    boolean isClusterPaused;

    private final List<Event> events = new ArrayList<>();
    private final Projector projector = new Projector();
    private final List<Runnable> reads = new ArrayList<>();
    private boolean holdsReads;
    private int next;
    private long nowMs;
    private long screenMs;

    /// @param startMs the cluster's time of the first frame, since the first event
    Viewer(Path run, long startMs) {
        try (Recording stored = RecordingFile.open(run)) {
            stored.events(0, stored.size(), events::add);
        }
        nowMs = firstMs() + startMs;
        playback = new Playback(source());
        playback.setDirector(() -> direction);
        step();
    }

    Source source() {
        return new Source(recording, this::read, (_, _) -> List.of());
    }

    private <T> CompletableFuture<T> read(Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        reads.add(() -> result.completeAsync(work, Runnable::run));
        holdReads(holdsReads);
        return result;
    }

    /// @param holds whether the recording delivers no moment
    void holdReads(boolean holds) {
        holdsReads = holds;
        while (!holds && !reads.isEmpty()) {
            reads.removeFirst().run();
        }
    }

    long firstMs() {
        return events.getFirst().atMs();
    }

    /// The cluster's present time.
    long nowMs() {
        return nowMs;
    }

    Frame frame() {
        return playback.frame();
    }

    Frame step() {
        for (; next < events.size() && events.get(next).atMs() <= nowMs; next++) {
            recording.add(events.get(next));
            projector.apply(events.get(next));
        }
        playback.take(projector.snapshot(), nowMs, 0);
        frames.add(playback.step(screenMs));
        screenMs += FRAME_MS;
        nowMs += isClusterPaused ? 0 : FRAME_MS;
        return frame();
    }

    /// Watches for a time, and returns the frames of that time.
    List<Frame> watch(long ms) {
        return Stream.generate(this::step).limit(ms / FRAME_MS).toList();
    }

    /// Watches up to the first frame that meets a condition, and returns the time that took.
    long until(Predicate<Frame> condition) {
        long ms = FRAME_MS;
        for (; !condition.test(step()); ms += FRAME_MS) {
            assertThat(ms)
                    .as("the wait, at “%s”", frame().sentence().text())
                    .isLessThan(WAIT_MS_MAX);
        }
        return ms;
    }

    long untilPhase(Episode.Step step) {
        return until(frame -> stepOf(frame) == step);
    }

    long untilNoPhase() {
        return until(frame -> frame.phase() == null);
    }

    static Episode.@Nullable Step stepOf(Frame frame) {
        return frame.phase() == null ? null : frame.phase().step();
    }

    /// The values of the frames in their order, without repetitions in a row and without null.
    static <T> List<T> sequence(List<Frame> frames, Function<Frame, @Nullable T> value) {
        List<T> values = new ArrayList<>();
        T before = null;
        for (Frame frame : frames) {
            T now = value.apply(frame);
            if (now != null && !now.equals(before)) {
                values.add(now);
            }
            before = now;
        }
        return values;
    }

    @Override
    public void close() {
        recording.close();
    }

    /// @param known null for all terms
    static Direction ofLesson(Direction.Screen screen, @Nullable Set<Term> known, Pace pace) {
        return new Direction(screen, true, known, pace, ShownNames.NONE, 1, null);
    }
}
