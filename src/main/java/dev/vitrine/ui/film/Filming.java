package dev.vitrine.ui.film;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.draw.OffscreenRenderer;
import dev.vitrine.ui.draw.Picture;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/// Films a run. The thread that calls [#writeTo] computes the snapshots and writes the files. The
/// JavaFX thread only draws, one picture at a time, so that the window stays responsive.
public final class Filming implements AutoCloseable {
    /// How long [#close] waits for the finished pictures to be written.
    private static final long WRITTEN_MS_MAX = 2_000;

    private final Recording run;
    private final FilmPlan plan;
    private final OffscreenRenderer renderer;
    private final Executor window;
    private final IntConsumer progress;
    private final CountDownLatch written = new CountDownLatch(1);
    private volatile boolean stopped;
    private volatile boolean closed;

    /// The picture that is being drawn, or the last one.
    private volatile CompletableFuture<BufferedImage> next = new CompletableFuture<>();

    /// @param renderer draws the run
    /// @param window runs tasks on the JavaFX thread
    /// @param progress is called on that thread before each picture, with the number of finished
    ///   pictures
    public Filming(
            Recording run,
            FilmPlan plan,
            OffscreenRenderer renderer,
            Executor window,
            IntConsumer progress) {
        this.run = run;
        this.plan = plan;
        this.renderer = renderer;
        this.window = window;
        this.progress = progress;
    }

    /// Makes the pictures. Not for the JavaFX thread.
    ///
    /// @return the number of pictures: fewer than planned when it was stopped
    /// @throws IOException when they cannot be written
    public int writeTo(Path file) throws IOException {
        int made = 0;
        try (Film film = plan.kind().open(file, plan.stayMs())) {
            while (made < plan.pictures() && !stopped) {
                film.add(picture(made));
                made++;
            }
        } catch (CancellationException e) {
            // The window is closed.
        } finally {
            written.countDown();
        }
        return made;
    }

    private BufferedImage picture(int number) {
        long ms = plan.atMs(number);
        Snapshot then = run.at(run.momentAt(ms));
        CompletableFuture<BufferedImage> drawn =
                CompletableFuture.supplyAsync(
                        () -> {
                            progress.accept(number);
                            return Picture.pixels(renderer.frame(then, ms));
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
