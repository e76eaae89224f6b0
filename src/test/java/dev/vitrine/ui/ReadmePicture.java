package dev.vitrine.ui;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.film.GifFile;
import dev.vitrine.ui.model.Forms;

import javafx.application.Platform;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Makes the animation of the README from free play: the calm cluster, a failover and a rebalance,
/// both in slow motion. `mvn -q -Pbench -Dbench=dev.vitrine.ui.ReadmePicture`. It needs 3 GB of
/// memory. Look at the film before you commit it.
final class ReadmePicture {
    private static final Path FILE = Path.of("assets", "failover.gif");
    private static final int WIDTH = 1_366;
    private static final int HEIGHT = 768;
    private static final long BYTES_MAX = 1_500_000;

    /// How long a picture is shown. The first one that keeps the file small enough is taken.
    private static final List<Integer> STAYS_MS = List.of(100, 150, 200, 300, 500);

    private static final int FIRST_MS = 500;
    private static final int LAST_MS = 2_000;

    /// The shop sends for this long before the film, so that the logs have records.
    private static final long FILLING_MS = 10_000;

    private static final long CALM_MS = 3_000;

    /// @param atMs in the animation
    private record Shot(BufferedImage picture, long atMs) {}

    private ReadmePicture() {}

    public static void main(String[] args) throws IOException {
        HeadlessScreen.removeCopying();
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(WIDTH, HEIGHT);
        List<Shot> shots;
        try (OpenWindow open = OpenWindow.asAtFirst(preferences)) {
            shots = play(open);
        } finally {
            Platform.exit();
        }
        write(shots);
        System.exit(0);
    }

    private static List<Shot> play(OpenWindow open) {
        open.click("#new-cluster-orders");
        Await.until("a commit", () -> open.hasElement("bar-committed-orders-2-kitchen"));
        letRunUntil(open, nowMs(open) + FILLING_MS);

        List<Shot> shots = new ArrayList<>();
        film(open, CALM_MS, shots);
        press(open, "kill-" + followerOfQuorum(open));
        filmEpisode(open, shots);
        if (!Fx.on(() -> ManualPictures.tellsOfFailover(open))) {
            throw new IllegalStateException("no broker has taken over");
        }
        Fx.on(() -> {
            open.window()
                    .current()
                    .command(now -> now.start(new Forms.Consumer("cook3", "kitchen", "orders")));
            return true;
        });
        filmEpisode(open, shots);
        return shots;
    }

    /// A broker that is neither the controller nor the coordinator, so that the failover has only
    /// its usual phases.
    private static int followerOfQuorum(OpenWindow open) {
        Snapshot now = open.shown();
        return now.nodes().stream()
                .mapToInt(Snapshot.NodeView::id)
                .filter(id ->
                        id != now.controller().node() && id != now.group("kitchen").coordinator())
                .findFirst()
                .orElseThrow();
    }

    private static void filmEpisode(OpenWindow open, List<Shot> shots) {
        Playback player = open.window().playback();
        Await.until("an episode", () -> player.frame().phase() != null);
        while (Fx.on(() -> player.frame().phase() != null)) {
            film(open, STAYS_MS.getLast(), shots);
        }
        film(open, CALM_MS, shots);
    }

    /// Takes the mouse away afterwards, so that it lights nothing.
    private static void press(OpenWindow open, String element) {
        open.click(open.window().stage(), element);
        open.robot.moveTo(0, 0);
    }

    private static void film(OpenWindow open, long durationMs, List<Shot> shots) {
        int stayMs = STAYS_MS.getFirst();
        long offsetMs = shots.isEmpty() ? 0 : shots.getLast().atMs() + stayMs;
        long startMs = nowMs(open);
        for (long atMs = 0; atMs < durationMs; atMs = nowMs(open) - startMs) {
            BufferedImage picture =
                    Picture.pixels(Fx.on(() -> open.window().scene().snapshot(null)));
            shots.add(new Shot(picture, offsetMs + atMs));
            letRunUntil(open, startMs + (atMs / stayMs + 1) * stayMs);
        }
    }

    private static long nowMs(OpenWindow open) {
        return Fx.on(open.window().model()::nowMs);
    }

    private static void letRunUntil(OpenWindow open, long untilMs) {
        Await.until("the cluster's time", () -> open.window().model().nowMs() >= untilMs);
    }

    private static void write(List<Shot> shots) throws IOException {
        for (int stayMs : STAYS_MS) {
            GifFile.write(evenly(shots, stayMs), stayMs, FILE);
            if (Files.size(FILE) <= BYTES_MAX) {
                System.out.println(
                        FILE
                                + ": "
                                + Files.size(FILE)
                                + " bytes, a picture each "
                                + stayMs
                                + " ms");
                return;
            }
        }
        throw new IllegalStateException(FILE + " has more than " + BYTES_MAX + " bytes");
    }

    /// The pictures at even times. The first and the last stay longer.
    private static List<BufferedImage> evenly(List<Shot> shots, int stayMs) {
        List<BufferedImage> pictures =
                new ArrayList<>(Collections.nCopies(FIRST_MS / stayMs, shots.getFirst().picture()));
        long atMs = 0;
        for (int i = 1; i < shots.size(); i++) {
            for (; atMs < shots.get(i).atMs(); atMs += stayMs) {
                pictures.add(shots.get(i - 1).picture());
            }
        }
        pictures.addAll(Collections.nCopies(LAST_MS / stayMs, shots.getLast().picture()));
        return pictures;
    }
}
