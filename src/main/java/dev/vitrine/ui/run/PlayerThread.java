package dev.vitrine.ui.run;

import dev.vitrine.player.Audience;
import dev.vitrine.player.Player;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.function.Consumer;

/// Runs a lesson's player on its own thread until the lesson ends or the window leaves it.
final class PlayerThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PlayerThread.class);

    private final Player player;
    private final Audience audience;
    private final Consumer<Throwable> failed;
    private final Thread thread;
    private volatile boolean isClosed;

    /// @param audience called on that thread
    /// @param failed called there when the player fails with an internal error
    PlayerThread(Player player, Audience audience, Consumer<Throwable> failed) {
        this.player = player;
        this.audience = audience;
        this.failed = failed;
        this.thread = new Thread(this::play, "lesson");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void play() {
        try {
            player.play(audience);
        } catch (InterruptedException e) {
            // The window left the lesson.
        } catch (RuntimeException | Error e) {
            // The window waits for the lesson, so every failure must reach it.
            if (!isClosed) {
                LOG.error("\"{}\" stopped with an internal error", player.lesson().title(), e);
            }
            failed.accept(e);
        }
    }

    /// Stops the player and waits for it. Its cluster must not be closed before.
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
