package dev.vitrine.ui;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.side.SideTab;

import javafx.animation.AnimationTimer;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// The clicks of [WaitBench]. A wait lasts from the click to the end of the first frame that shows
/// its effect.
final class ClickWaits implements AutoCloseable {
    private static final int ROUNDS = 5;
    private static final int PARTITIONS = 6;
    private static final long EVENTS = 1_000_000;
    private static final long RECORDING_S_MAX = 900;
    private static final long PAUSE_MS = 300;
    private static final Path RECORDING = Path.of("target/million-events.vitrine");
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private final long openedNanos = System.nanoTime();
    private final String input;
    private final OpenWindow open;
    private final WindowParts window;
    private final Map<String, List<Long>> waitsMs = new LinkedHashMap<>();

    private ClickWaits(String input, Function<VitrineWindow, WindowParts> parts, StartOptions at) {
        this.input = input;
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(1_366, 768);
        open = OpenWindow.of(() -> parts.apply(new VitrineWindow(at, preferences, LESSONS)));
        window = open.window();
    }

    static void inLessonsAndFreePlay() throws InterruptedException {
        HeadlessScreen.removeCopying();
        try (ClickWaits waits =
                new ClickWaits("course", WindowParts::new, StartOptions.ofWelcome().onPort(0))) {
            waits.throughTheCourse();
        }
        for (int scale : List.of(1, 10)) {
            String input = scale * PARTITIONS + " partitions";
            try (ClickWaits waits =
                    new ClickWaits(input, WindowParts::new, StartOptions.ofFreePlay(0))) {
                waits.playFreely(scale);
            }
        }
    }

    /// The first call records the run, which takes some minutes.
    static void inALongRecording() throws IOException, InterruptedException {
        HeadlessScreen.removeCopying();
        if (!Files.exists(RECORDING)) {
            record();
        }
        Recording run = RecordingFile.open(RECORDING);
        try (ClickWaits waits =
                new ClickWaits(
                        run.size() + " events",
                        window -> new WindowParts(window, play -> play.show(run)),
                        StartOptions.ofFreePlay(0))) {
            Await.until("the run", () -> waits.open.hasElement("broker-2"));
            for (int i = 0; i < ROUNDS; i++) {
                waits.useThePanel();
                waits.goBackInTime();
            }
        }
    }

    private static void record() throws IOException, InterruptedException {
        try (OpenWindow open = OpenWindow.asAtFirst(WindowPreferences.none())) {
            Process clients = OutsideLoad.start(open.session().cluster().bootstrap(), "20");
            Await.until(
                    "a million events",
                    () -> open.window().shown().counters().events() >= EVENTS,
                    RECORDING_S_MAX);
            clients.getOutputStream().close();
            clients.waitFor();
            open.means(RECORDING.toAbsolutePath());
            open.choose("time-save");
            Await.until("the file", () -> open.hadNotice("Saved: "), RECORDING_S_MAX);
        }
    }

    private void throughTheCourse() throws InterruptedException {
        Await.until("the first screen", () -> isShown("#all-lessons") && window.session() != null);
        open.session().awaitReady();
        for (String id :
                List.of("first-record", "four-cooks", "kill-the-leader", "quorum", "racks")) {
            time("list of lessons", command("all-lessons"), () -> isShown("#course"));
            Await.until(id, () -> open.enabled("#lesson-" + id).isPresent());
            Node card = Fx.on(() -> open.enabled("#lesson-" + id).orElseThrow());
            long began = System.nanoTime() + PAUSE_MS * 1_000_000;
            time("start a lesson", () -> ((ButtonBase) card).fire(), window.layout()::isShown);
            await(
                    "a lesson is ready",
                    began,
                    () ->
                            window.lesson()
                                            .lessonProperty()
                                            .map(Lesson::id)
                                            .orElse("")
                                            .getValue()
                                            .equals(id)
                                    && !window.lesson().narrationProperty().get().isEmpty());
            time("glossary", command("show-words"), () -> window.glossary().isVisible());
            press(command("dismiss"));
        }
    }

    private void playFreely(int scale) throws InterruptedException {
        await("free play is ready", openedNanos, () -> open.hasElement("broker-3"));
        Await.until("the cluster", () -> window.session() != null);
        Session session = open.session();
        session.awaitReady();
        session.create(new Forms.Topic("orders", scale * PARTITIONS, 3, 2));
        session.start(new Forms.Producer("shop", "orders", "all", scale * 10, "", 100));
        session.start(new Forms.Consumer("cook", "kitchen", "orders"));
        Await.until("the consumer", () -> open.hasElement("group-kitchen"));
        for (int i = 0; i < ROUNDS; i++) {
            useThePanel();
            time("menu", click(() -> centreOf("#menu-view")), ClickWaits::showsAMenu);
            press(click(() -> centreOf("#menu-view")));
            time("form", command("addTopic"), () -> isShown("#add-topic"));
            press(command("dismiss"));
            time("Charts", command("tab-charts"), () -> isShown("#lens"));
            time("Console", command("tab-console"), () -> !isShown("#lens"));
            press(command("show-drawer"));
            goBackInTime();
            press(command("time-live"));
        }
        press(() -> window.model().selectionProperty().set(new Subject.OfNode(2)));
        time(
                "kill a broker",
                command("kill-selected"),
                () -> !window.playback().frame().snapshot().isUp(2));
    }

    private void useThePanel() throws InterruptedException {
        time(
                "select a broker, and see Details",
                click(() -> open.cornerOf("broker-2").add(48, 14)),
                () -> window.side().isVisible());
        for (SideTab tab :
                List.of(SideTab.MESSAGES, SideTab.RECORDS, SideTab.HISTORY, SideTab.DETAILS)) {
            time(
                    "tab " + tab.title(),
                    click(() -> centreOf("#side-" + tab.id())),
                    () -> window.side().tabProperty().getValue() == tab);
        }
        time(
                "close the panel",
                click(() -> centreOf("#side-close")),
                () -> !window.side().isVisible());
        press(() -> window.model().selectionProperty().set(null));
    }

    private void goBackInTime() throws InterruptedException {
        Runnable earlier = command("earlier");
        long[] beforeMs = {0};
        time(
                "one second earlier",
                () -> {
                    beforeMs[0] = window.model().momentMs();
                    earlier.run();
                },
                () -> window.model().momentMs() < beforeMs[0]);
    }

    private Runnable command(String id) {
        Await.until(id, () -> Menus.find(window.scene(), id).isPresent());
        return Fx.on(() -> Menus.item(window.scene(), id))::fire;
    }

    private static Runnable click(Supplier<Point2D> place) {
        return () -> Mouse.clickAt(place.get());
    }

    private Point2D centreOf(String id) {
        Node node = window.scene().lookup(id);
        Bounds at = node.localToScreen(node.getLayoutBounds());
        return new Point2D(at.getCenterX(), at.getCenterY());
    }

    private boolean isShown(String id) {
        return window.scene().getRoot().lookupAll(id).stream().anyMatch(Menus::isShown);
    }

    private static boolean showsAMenu() {
        return Window.getWindows().stream().anyMatch(PopupWindow.class::isInstance);
    }

    /// Waits as a person does between two clicks, and clicks.
    ///
    /// @return the time of the click
    private static long press(Runnable click) throws InterruptedException {
        Thread.sleep(PAUSE_MS);
        long asked = System.nanoTime();
        Fx.on(() -> {
            click.run();
            return true;
        });
        return asked;
    }

    private void time(String what, Runnable click, BooleanSupplier effect)
            throws InterruptedException {
        await(what, press(click), effect);
    }

    /// A frame ends when the next one begins.
    private void await(String what, long beganNanos, BooleanSupplier effect) {
        CompletableFuture<Long> ended = new CompletableFuture<>();
        AnimationTimer frames =
                new AnimationTimer() {
                    private boolean hasEffect;

                    @Override
                    public void handle(long pulseNanos) {
                        if (hasEffect) {
                            ended.complete(System.nanoTime());
                            stop();
                        } else {
                            hasEffect = effect.getAsBoolean();
                        }
                    }
                };
        Fx.on(() -> {
            frames.start();
            return true;
        });
        long end =
                ended.orTimeout(Fx.PATIENCE_S, TimeUnit.SECONDS)
                        .exceptionally(e -> {
                            throw new AssertionError(what + ": " + Evidence.save(what), e);
                        })
                        .join();
        waitsMs.computeIfAbsent(what, _ -> new ArrayList<>()).add((end - beganNanos) / 1_000_000);
    }

    @Override
    public void close() {
        open.close();
        System.out.printf("%n%-36s %8s %8s%n", input + ", in ms", "first", "median");
        waitsMs.forEach((what, all) ->
                System.out.printf(
                        "%-36s %8d %8d%n",
                        what, all.getFirst(), all.stream().sorted().toList().get(all.size() / 2)));
    }
}
