package dev.vitrine.export.film;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.picture.playback.Frame;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Films a run. The thread that calls [#writeTo] computes the frames and writes the files. The
/// JavaFX thread only draws, one picture at a time, so that the window stays responsive.
public final class Filming implements AutoCloseable {
    /// How long [#close] waits for the finished pictures to be written.
    private static final long WRITTEN_MS_MAX = 2_000;

    /// How long a GIF shows its last picture, before it begins again.
    private static final int RESULT_MS = 3_000;

    /// Is called on the JavaFX thread before each picture.
    public interface Progress {
        void show(int finished, long all);
    }

    private final Recording run;
    private final FilmPlan plan;
    private final Function<Frame, BufferedImage> painter;
    private final Executor window;
    private final Progress progress;
    private final CountDownLatch written = new CountDownLatch(1);
    private volatile boolean stopped;
    private volatile boolean closed;
    private volatile long pictures;

    /// The picture that is being drawn, or the last one.
    private volatile CompletableFuture<BufferedImage> next = new CompletableFuture<>();

    /// @param painter is called on the JavaFX thread
    /// @param window runs tasks on the JavaFX thread
    public Filming(
            Recording run,
            FilmPlan plan,
            Function<Frame, BufferedImage> painter,
            Executor window,
            Progress progress) {
        this.run = run;
        this.plan = plan;
        this.painter = painter;
        this.window = window;
        this.progress = progress;
        this.pictures = plan.pictures();
    }

    /// Makes the pictures. Not for the JavaFX thread.
    ///
    /// @return the number of pictures: fewer than [#pictures] when it was stopped
    /// @throws IOException when they cannot be written
    public int writeTo(Path file) throws IOException {
        try (Film film = plan.kind().open(file)) {
            return write(film);
        } finally {
            written.countDown();
        }
    }

    /// Like [#writeTo], into an open film.
    public int write(Film film) throws IOException {
        long counted = plan.frames(run).takeWhile(_ -> !stopped).count();
        pictures = stopped ? pictures : counted;
        Iterator<Frame> frames = plan.frames(run).iterator();
        int made = 0;
        try {
            while (!stopped && frames.hasNext()) {
                film.add(
                        picture(frames.next(), made),
                        made + 1 < pictures ? plan.stayMs() : RESULT_MS);
                made++;
            }
        } catch (CancellationException e) {
            // The window is closed.
        }
        return made;
    }

    /// The number of all pictures. It includes those of slow motion once filming has begun.
    public long pictures() {
        return pictures;
    }

    private BufferedImage picture(Frame frame, int number) {
        CompletableFuture<BufferedImage> drawn =
                CompletableFuture.supplyAsync(
                        () -> {
                            progress.show(number, pictures);
                            return painter.apply(frame);
                        },
                        window);
        next = drawn;
        if (closed) {
            drawn.cancel(false);
        }
        return drawn.join();
    }

    /// Stops filming and keeps the finished pictures. For any thread.
    public void stop() {
        stopped = true;
    }

    /// Like [#stop], for the JavaFX thread when it will not draw any more. Returns when the
    /// finished pictures are written.
    @Override
    public void close() {
        stopped = true;
        closed = true;
        next.cancel(false);
        try {
            written.await(WRITTEN_MS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
