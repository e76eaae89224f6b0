package dev.vitrine.ui;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.cli.pictures.KeptScreenshots;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.robot.Robot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The real window on a running cluster, for the tests in `dev.vitrine.screenshots`.
///
/// The set-up leaves nothing to chance. The same broker is the controller, the same brokers lead,
/// motion is reduced, and a producer sends only in [#sendOrders]. The course is [QuickCourse].
///
/// Each method waits for its event, and fails with a picture of the window if that does not come.
public final class TestWindow implements AutoCloseable {
    private static final Path FREE_PLAY = Path.of("src/test/resources/quick/shop-and-kitchen.json");
    private static final int WIDTH = 1_366;
    private static final int HEIGHT = 768;

    /// From the corner of a card into its name. Its middle belongs to one of its parts.
    private static final Point2D NAME = new Point2D(16, 10);

    private final OpenWindow open;
    private final WindowParts window;

    private TestWindow(OpenWindow open) {
        this.open = open;
        this.window = open.window();
    }

    /// A new user's first screen. With a `home` that was used before, the course covers it.
    ///
    /// @param home an empty folder for the settings and the course
    public static TestWindow onFirstScreen(Path home) {
        return open(home, StartOptions.ofWelcome(), null);
    }

    /// @param id `lesson-1` or `challenge-1` of [QuickCourse], a lesson of Vitrine's course, or a
    ///   file in `src/test/resources/quick`
    public static TestWindow inLesson(String id, Path home) {
        boolean isQuick = id.matches("(lesson|puzzle|challenge)-[12]");
        Path file = course(home, isQuick ? List.of() : List.of(id)).find(id).orElseThrow();
        return open(home, StartOptions.ofLesson(file, null, 1, "en"), null);
    }

    /// Free play with three brokers; broker 1 is the controller. The topic `orders` has three
    /// partitions, which the brokers 1, 2 and 3 lead. `shop` writes to it, and `cook1` and `cook2`
    /// of the group `kitchen` read it.
    public static TestWindow inFreePlay(Path home) {
        CompletableFuture<Long> ready = new CompletableFuture<>();
        Lesson start =
                new LessonLibrary(FREE_PLAY.getParent(), LessonLibrary.ENGLISH).read(FREE_PLAY);
        TestWindow opened =
                open(
                        home,
                        StartOptions.ofFreePlay(),
                        play ->
                                play.modes()
                                        .enter(
                                                new Mode.FreePlay(),
                                                () ->
                                                        play.sessions()
                                                                .playFreelyAfter(
                                                                        start, ready::complete)));
        Await.until("the cluster of free play", ready::isDone);
        return opened;
    }

    /// The system chooses the ports. A fixed one could be in use, by another test or by Vitrine.
    private static TestWindow open(Path home, StartOptions start, Consumer<FreePlay> first) {
        LessonLibrary course = course(home, List.of());
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(WIDTH, HEIGHT);
        preferences.look(Look.LIGHT);
        preferences.motion(Motion.REDUCED);
        preferences.slowMotion(SlowMotion.NEVER);
        StartOptions options = start.onPort(0);
        return new TestWindow(
                OpenWindow.of(() ->
                        new WindowParts(new VitrineWindow(options, preferences, course), first)));
    }

    /// Writes the course, unless `home` has it already.
    private static LessonLibrary course(Path home, List<String> furtherIds) {
        Path folder = home.resolve("course");
        if (Files.exists(folder)) {
            return new LessonLibrary(folder, LessonLibrary.ENGLISH);
        }
        try {
            LessonLibrary course = QuickCourse.in(folder, furtherIds.toArray(String[]::new));
            makeRepeatable(course.welcome().orElseThrow());
            for (Path each : course.files()) {
                makeRepeatable(each);
            }
            return course;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void makeRepeatable(Path lesson) throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode root = (ObjectNode) json.readTree(lesson.toFile());
        ObjectNode topology = root.withObjectProperty("topology").put("repeatable", true);
        topology.path("producers").forEach(each -> ((ObjectNode) each).remove("recordsPerSecond"));
        json.writeValue(lesson.toFile(), root);
    }

    /// Lets `shop` send records, and waits until each is acknowledged and read. They go one by one,
    /// because records of several partitions would arrive in any order.
    public void sendOrders(int count) {
        Await.until("the shop", () -> window.shown().client("shop") != null);
        awaitIdle();
        Action send = new Action.Send("shop", 1, LessonProducer.AS_PLANNED);
        for (int i = 0; i < count; i++) {
            long before = Fx.on(this::acknowledged);
            Fx.on(open::session).run().executor().execute(send, /* scripted= */ true).join();
            Await.until("the acknowledgement of an order", () -> acknowledged() > before);
            awaitIdle();
        }
    }

    private long acknowledged() {
        ClientView shop = window.shown().client("shop");
        return shop == null || shop.produced() == null ? 0 : shop.produced().acknowledged();
    }

    /// The place of a drawn element on the screen, for the robot.
    ///
    /// @param id such as `kill-2`, `broker-2`, `client-shop` or `group-kitchen`. If the stage has
    ///   no such element, the failure lists all ids
    public Point2D onStage(String id) {
        awaitIdle();
        Drawing drawing = Fx.on(() -> stage().drawing());
        DrawnElement element = drawing.element(id);
        if (element == null) {
            List<String> ids = drawing.elements().stream().map(DrawnElement::id).toList();
            throw new AssertionError("the stage has no " + id + ", but " + ids);
        }
        return Fx.on(() -> {
            DrawingView stage = stage();
            Box box = element.bounds();
            return stage.localToScreen(
                    box.x() + Math.min(NAME.getX(), box.width() / 2),
                    box.y() + Math.min(NAME.getY(), box.height() / 2) - stage.scrollY());
        });
    }

    /// A control of the window or of an open menu, as soon as it is shown and enabled.
    ///
    /// @param query its id, such as `#main-button`, or its text
    public Node control(String query) {
        Await.until(query, () -> open.enabled(query).isPresent());
        return Fx.on(() -> {
            ScaledRoot.settle(window.scene());
            return open.enabled(query).orElseThrow();
        });
    }

    /// Waits until a shown and enabled control has a text that contains this one.
    ///
    /// @param query such as `#news-text` for the sentence of free play, or `#sentence` in a lesson
    public void awaitText(String query, String text) {
        String[] seen = {"nothing"};
        try {
            Await.until(
                    query + " with " + text,
                    () -> {
                        seen[0] = open.enabled(query).map(WindowText::of).orElse("nothing");
                        return seen[0].contains(text);
                    });
        } catch (AssertionError e) {
            throw new AssertionError(query + " shows: " + seen[0] + "\n" + e.getMessage(), e);
        }
    }

    /// The work that the student could hand in now.
    public AnswerSheet handIn() {
        return Fx.on(() -> window.progress().sheet());
    }

    /// Waits until the cluster is at rest, and compares the window with the kept screenshot.
    ///
    /// @param name of its files in `src/test/resources/screenshots`
    /// @param masked the queries of further controls that differ from run to run
    public void compareScreenshot(String name, String... masked) {
        Fx.on(() -> {
            // Nothing is highlighted under the pointer there.
            new Robot().mouseMove(window.scene().getRoot().localToScreen(2, 2));
            return true;
        });
        awaitRest();
        // The phases of a failover depend on which broker the cluster has elected as its
        // controller.
        Fx.on(() -> {
            window.playback().forgetEpisode();
            return true;
        });
        awaitIdle();
        KeptScreenshots.compare(
                Fx.on(() -> new WindowShot(window, stage(), List.of(masked)).take(name)));
    }

    private DrawingView stage() {
        return window.layout().isShown() ? window.layout().stage() : window.stage();
    }

    private void awaitIdle() {
        Await.until("a cluster without work", new WindowRest(window, this::stage, 0));
    }

    private void awaitRest() {
        Await.until(
                "a cluster at rest", new WindowRest(window, this::stage, StillSnapshots.QUIET_MS));
    }

    @Override
    public void close() {
        open.close();
    }
}
