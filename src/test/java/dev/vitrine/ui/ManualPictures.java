package dev.vitrine.ui;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.course.StartOptions;

import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.control.Labeled;
import javafx.scene.image.Image;
import javafx.scene.image.WritableImage;
import javafx.scene.input.KeyCode;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/// Makes the pictures of `src/docs/WINDOW.md` from a real cluster, a stored run and exhibits. `mvn
/// -q -Pbench -Dbench=dev.vitrine.ui.ManualPictures`. Look at them before you commit them.
final class ManualPictures {
    private static final Path FOLDER = Path.of("assets", "manual");

    /// The shop sends for this long before the broker dies, so that the logs have records.
    private static final long FILLING_MS = 12_000;

    private static final long SETTLING_MS = 3_000;

    /// The exhibit for each picture of a drawing.
    private static final Map<String, String> EXHIBITS =
            Map.of("charts", "charts-storm", "faults", "stage-faults");

    private ManualPictures() {}

    public static void main(String[] args) throws IOException {
        writeFreePlay();

        write("time-bar", TimeBarGoldenTest.picture(Look.LIGHT));
        for (Map.Entry<String, String> each : EXHIBITS.entrySet()) {
            Exhibit exhibit = Exhibits.named(each.getValue());
            write(each.getKey(), Fx.on(() -> exhibit.picture(Theme.LIGHT)));
        }
        Platform.exit();
        System.exit(0);
    }

    /// Explores freely as a new user, opens a menu, and kills broker 2.
    private static void writeFreePlay() throws IOException {
        StartOptions start = StartOptions.ofWelcome().onPort(0);
        LessonLibrary lessons = LessonLibrary.shipped(LessonLibrary.ENGLISH);
        WindowPreferences none = WindowPreferences.none();
        try (OpenWindow open =
                OpenWindow.of(() -> new WindowParts(new VitrineWindow(start, none, lessons)))) {
            WindowParts window = open.window();
            open.click("#all-lessons");
            open.click("#explore");
            Await.until("the orders", () -> open.hasElement("replica-orders-2@3"));
            letRun(window, FILLING_MS);
            // A travelling record could cover a flag.
            open.click(window.stage(), "pause-shop");
            letRun(window, SETTLING_MS);
            open.offer("replica-orders-0@2");
            open.robot.moveTo("#offered-lead");
            write("menu", Fx.on(() -> withMenu(window)));
            open.robot.type(KeyCode.ESCAPE, KeyCode.ESCAPE);
            open.click(window.stage(), "resume-shop");
            letRun(window, SETTLING_MS);
            open.click(window.stage(), "kill-2");
            open.robot.moveTo(0, 0);
            Await.until("the failover", () -> tellsOfFailover(open));
            write("explore", picture(window, 1_366, 768));
            open.click("#phases-messages");
            open.side()
                    .clickMessage(row ->
                            row.form() == Arrow.Form.ANSWER && row.term().equals("Metadata"));
            open.robot.moveTo(0, 0);
            write("messages", picture(window, 1_366, 768));
            open.click("#phases-skip");
            open.click("#side-details");
            open.click(() -> open.cornerOf("group-kitchen"));
            open.robot.moveTo(0, 0);
            write("details", picture(window, 1_366, 768));
        }
    }

    private static boolean tellsOfFailover(OpenWindow open) {
        return ((Labeled) open.node("#news-more")).getText().contains("now leads");
    }

    private static Image picture(WindowParts window, int width, int height) {
        Fx.on(() -> {
            Window frame = window.scene().getWindow();
            frame.setWidth(width);
            frame.setHeight(height);
            return true;
        });
        letRun(window, SETTLING_MS);
        return Fx.on(() -> window.scene().snapshot(null));
    }

    private static void letRun(WindowParts window, long durationMs) {
        long untilMs = Fx.on(window.model()::nowMs) + durationMs;
        Await.until("the cluster's time", () -> window.model().nowMs() >= untilMs);
    }

    private static void write(String name, Image picture) throws IOException {
        Picture.write(picture, FOLDER.resolve(name + ".png"));
    }

    /// A menu and its note are windows of their own.
    private static Image withMenu(WindowParts window) {
        WritableImage all = window.scene().snapshot(null);
        for (Window each : Window.getWindows()) {
            if (each instanceof PopupWindow) {
                Image its = each.getScene().snapshot(null);
                Point2D at = window.scene().getRoot().screenToLocal(each.getX(), each.getY());
                all.getPixelWriter()
                        .setPixels(
                                (int) at.getX(),
                                (int) at.getY(),
                                (int) its.getWidth(),
                                (int) its.getHeight(),
                                its.getPixelReader(),
                                0,
                                0);
            }
        }
        return all;
    }
}
