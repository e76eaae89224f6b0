package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.UnexpectedErrors;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.catalogue.CourseCards;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.run.Session;

import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.util.Subscription;

import org.controlsfx.control.NotificationPane;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// A user who visits one mode after the other, and makes random inputs there without waiting for
/// their effects. Between the inputs it checks what must always hold.
final class RandomUser implements AutoCloseable {
    /// Lessons that start no program, and between them have most parts of the lesson view.
    private static final String[] SHIPPED = {
        "failover",
        "why-kafka",
        "acks-side-by-side",
        "cut-off-leader",
        "break-two-leaders",
        "challenge-lost-payments"
    };

    /// They must be in the window whenever they are shown.
    private static final Set<String> MAIN_CONTROLS =
            Set.of(
                    "main-button",
                    "time-slider",
                    "time-pause",
                    "time-live",
                    "start-over",
                    "run-tests",
                    "edit-play");

    /// One of them leads on from every screen: the first ones back from a question, the others to
    /// the course.
    private static final List<String> WAYS_OUT =
            List.of("discard-cluster", "unsaved-question-discard", "all-lessons", "backToLesson");

    /// More clicks and keys than any screen needs to reach the course.
    private static final int WAY_OUT_MAX = 12;

    private static final int VISIT_INPUTS_MAX = 400;

    /// The most inputs between two frames, as on a very slow computer.
    private static final int BURST_MAX = 24;

    /// How long the user looks at most, before the next input.
    private static final int LOOK_FRAMES_MAX = 60;

    /// Enough for the first question of a lesson.
    private static final int PRESSES_TO_VERDICT_MAX = 12;

    private final Random random;
    private final Path files;
    private final LessonLibrary library;
    private final WindowPreferences preferences;
    private final OpenWindow open;
    private final RandomInputs hands;
    private final List<String> steps = new ArrayList<>();
    private int inputs;

    /// The lessons whose end the window has shown. Only used on the JavaFX thread.
    private final Set<String> earned = new HashSet<>();

    private final ConfirmedAnswers answers;

    RandomUser(long seed, Path home) throws IOException {
        random = new Random(seed);
        files = Files.createDirectories(home.resolve("files"));
        library = QuickCourse.in(home.resolve("course"), SHIPPED);
        preferences = WindowPreferences.in(home.resolve("settings/window.properties"));
        preferences.size(1366, 768);
        preferences.ownLesson(QuickCourse.copy("lesson", files.resolve("own.json")));
        StartOptions welcome = StartOptions.ofWelcome().onPort(0);
        open =
                OpenWindow.of(
                        () -> new WindowParts(new VitrineWindow(welcome, preferences, library)));
        answers = Fx.on(() -> new ConfirmedAnswers(open.window()));
        hands =
                Fx.on(() -> {
                    open.window().files().answer(this::chooseFile);
                    // The test needs its window.
                    open.window().commands().on(Command.QUIT).runs(() -> {});
                    watchEndings(open.window().lesson());

                    return new RandomInputs(
                            random, (Stage) open.window().scene().getWindow(), steps::add);
                });
    }

    int inputs() {
        return inputs;
    }

    List<String> steps() {
        return steps;
    }

    private Path chooseFile(ExtensionFilter kind, String suggested) {
        if (!suggested.isEmpty()) {
            return files.resolve(suggested);
        }
        if (kind.getExtensions().contains("*")) {
            return files;
        }
        // Also a file of the wrong kind.
        try (Stream<Path> all = Files.list(files)) {
            List<Path> there = all.filter(Files::isRegularFile).sorted().toList();
            return there.get(random.nextInt(there.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void watchEndings(LessonModel model) {
        model.phaseProperty()
                .subscribe(phase -> {
                    if (phase == Phase.FINISHED) {
                        earned.add(model.lessonProperty().get().id());
                    }
                });
        model.puzzle()
                .stateProperty()
                .subscribe(_ -> {
                    if (model.puzzle().isWon()) {
                        earned.add(model.puzzle().lessonProperty().get().id());
                    }
                });
    }

    // ---- inputs ----

    /// Goes to another mode, and makes random inputs there. The first visit is to the first screen.
    void visit() {
        if (inputs > 0) {
            changeMode();
        }
        boolean stays = random.nextInt(3) > 0;
        int until = inputs + 1 + random.nextInt(VISIT_INPUTS_MAX);
        if (random.nextBoolean()) {
            undoWhilePaused();
        }
        if (random.nextInt(4) == 0) {
            answerAfterAuto();
        }
        while (inputs < until) {
            int burst = 1 + random.nextInt(BURST_MAX);
            Fx.on(() -> {
                for (int i = 0; i < burst; i++) {
                    hands.next(stays);
                    open.window().scene().getRoot().layout();
                }
                return true;
            });
            inputs += burst;
            check();
            if (random.nextInt(40) == 0) {
                undoWhilePaused();
            }
        }
    }

    /// Few visits come as far as an answer, so this one goes straight to a lesson with a question.
    void visitQuestion() {
        openCourse();
        chooseInCourse("lesson-lesson-" + random.nextInt(1, 3));
        look(() -> shown("main-button").isPresent());
        answerAfterAuto();
    }

    /// Answers the question before a failover, and leaves the step or the lesson during the
    /// episode.
    void leaveDuringEpisode() {
        openCourse();
        chooseInCourse("lesson-failover");
        LessonModel model = open.window().lesson();
        if (Fx.on(() -> model.lectureProperty().get() || model.auto().isPlaying())) {
            return;
        }
        input("start again", () -> open.window().lessons().goTo(1, 1));
        fire("discard-cluster");
        Await.until("the question", () -> shown("answer-1").isPresent());
        fire("answer-" + random.nextInt(1, 3));
        fire("main-button");
        Await.until(
                "the kill",
                () -> {
                    shown("main-button").ifPresent(button -> ((ButtonBase) button).fire());
                    return open.window().shown().nodes().stream().anyMatch(each -> !each.isUp());
                });
        look(() -> random.nextInt(LOOK_FRAMES_MAX) == 0);
        if (random.nextBoolean()) {
            int step = random.nextInt(1, 3);
            input("go to step " + step, () -> open.window().lessons().goTo(1, step));
        } else {
            changeMode();
        }
        check();
    }

    private void input(Runnable input) {
        Fx.on(() -> {
            input.run();
            return true;
        });
        inputs++;
    }

    private void input(String name, Runnable input) {
        steps.add(name);
        input(input);
    }

    /// Waits for some frames, or until the condition holds.
    private boolean look(BooleanSupplier condition) {
        int[] frames = {0};
        Await.until("some frames", () -> condition.getAsBoolean() || ++frames[0] > LOOK_FRAMES_MAX);
        return Fx.on(condition::getAsBoolean);
    }

    private Optional<Node> shown(String id) {
        return RandomInputs.shown(open.window().scene().getRoot())
                .filter(each -> id.equals(each.getId()) && !each.isDisabled())
                .findFirst();
    }

    private void fire(String id) {
        input("press " + id, () -> shown(id).ifPresent(button -> ((ButtonBase) button).fire()));
    }

    private void changeMode() {
        openCourse();
        int choice = random.nextInt(10);
        String id =
                switch (choice) {
                    case 0, 1, 2 -> "explore";
                    case 3 -> "lesson-first-producer";
                    case 4 -> "more-own";
                    case 5, 6 -> "lesson-puzzle-" + random.nextInt(1, 3);
                    default -> "lesson-" + library.ids().get(random.nextInt(library.ids().size()));
                };
        chooseInCourse(id);
        if (random.nextInt(3) > 0) {
            look(() ->
                    open.window().shown().nodes().stream()
                            .anyMatch(each -> each.isUp() && !each.fenced()));
            look(() -> !open.window().shown().clients().isEmpty());
            look(() ->
                    !open.window().lesson().puzzle().isShown()
                            || open.window().lesson().puzzle().stateProperty().get().phase()
                                    != PuzzleAttempt.Phase.STARTING);
        }
    }

    private void chooseInCourse(String id) {
        input(
                "clear the search",
                () ->
                        shown("lesson-search")
                                .ifPresent(search -> ((TextInputControl) search).clear()));
        if (look(() -> isInCourse(id))) {
            input(
                    "choose " + id,
                    () -> {
                        if (shown(id).orElse(null) instanceof MenuButton menu) {
                            Menus.all(Menus.itemsOf(menu))
                                    .filter(each -> "edit-lesson".equals(each.getId()))
                                    .forEach(MenuItem::fire);
                        } else {
                            shown(id).ifPresent(button -> ((ButtonBase) button).fire());
                        }
                    });
            fire("discard-cluster");
        }
    }

    private boolean isInCourse(String id) {
        CourseCards.scrollTo(open.window().scene(), "#" + id);
        return shown(id).isPresent();
    }

    /// Fails at a dead end.
    private void openCourse() {
        for (int i = 0; i < WAY_OUT_MAX; i++) {
            Optional<String> way =
                    Fx.on(() -> WAYS_OUT.stream().filter(id -> shown(id).isPresent()).findFirst());
            if (Fx.on(
                    () -> open.window().course().isShown() && shown("discard-cluster").isEmpty())) {
                return;
            }
            if (way.isEmpty() || i % 2 == 1) {
                input(() -> hands.key(KeyCode.ESCAPE, List.of()));
            } else {
                fire(way.get());
            }
            // The editor tries the recorded steps first.
            Await.until(
                    "the end of a try",
                    () -> !open.window().notifications().shown().matches(".*(twice|zweimal).*"));
            check();
        }
        throw new AssertionError("a dead end: nothing leads to the course");
    }

    /// Lets *Auto* play for some frames, or not at all, and then goes on by hand to an answer.
    private void answerAfterAuto() {
        LessonModel model = open.window().lesson();
        if (Fx.on(() -> Menus.wayTo(open.window().scene(), "auto-play").isEmpty())) {
            return;
        }
        double pace = random.nextInt(2);
        input("Auto at pace " + pace, () -> open.window().autoPlay().setPace(pace));
        input("choose auto-play", () -> Menus.item(open.window().scene(), "auto-play").fire());
        check();
        if (random.nextBoolean()) {
            fire("auto-play");
        } else {
            input(() -> hands.key(KeyCode.SHIFT, List.of()));
        }
        BooleanSupplier isJudged =
                () ->
                        model.questionProperty().get() != null
                                && model.questionProperty().get().right() != null;
        for (int i = 0; i < PRESSES_TO_VERDICT_MAX && !Fx.on(isJudged::getAsBoolean); i++) {
            if (Fx.on(() -> shown("lesson-strip").isEmpty())) {
                return;
            }
            look(() -> shown("main-button").isPresent() || shown("answer-1").isPresent());
            fire("answer-1");
            fire("main-button");
            check();
        }
    }

    /// An undo that is refused must stay on the button.
    private void undoWhilePaused() {
        fire("time-live");
        check();
        Session session = Fx.on(() -> open.window().session());
        if (session == null || Fx.on(() -> shown("time-pause").isEmpty())) {
            return;
        }
        if (random.nextInt(4) > 0 && !session.cluster().clock().isPaused()) {
            // Most other actions can be undone while time is paused.
            input("choose addTopic", () -> hands.choose("addTopic"));
            check();
            fire("add-topic-submit");
            look(() -> shown("add-topic").isEmpty());
        }
        String refusal = "while time is paused";
        if (!session.cluster().clock().isPaused()) {
            fire("time-pause");
        }
        if (look(session.cluster().clock()::isPaused)) {
            String before = Fx.on(this::undoButton);
            int actions = session.run().executor().actionLog().newest().size();
            List<String> notices = new ArrayList<>();
            Subscription listening =
                    Fx.on(() -> {
                        open.window().notifications().info("");
                        return ((NotificationPane) open.window().notifications().pane())
                                .textProperty()
                                .subscribe((_, now) -> notices.add(now));
                    });
            fire("undo");
            look(() -> !notices.isEmpty());
            Fx.on(() -> {
                listening.unsubscribe();
                boolean isRefused =
                        notices.size() == 1
                                && notices.getFirst().contains(refusal)
                                && session == open.window().session()
                                && actions == session.run().executor().actionLog().newest().size();
                assertThat(isRefused && !undoButton().equals(before))
                        .as("the refused \"%s\" has left the button", before)
                        .isFalse();
                return true;
            });
            fire("time-pause");
        }
    }

    private String undoButton() {
        return open.window().current().newestActionProperty().get().text();
    }

    // ---- what must always hold ----

    private void check() {
        Await.until(
                "the next frame",
                () -> {
                    checkControls();
                    answers.check();
                    for (String id : library.ids()) {
                        assertThat(preferences.work().progress(id).done() && !earned.contains(id))
                                .as("%s is done, but has not ended", id)
                                .isFalse();
                    }
                    assertThat(
                                    open.window().lesson().phaseProperty().get() == Phase.IDLE
                                            && shown("lesson-view").isPresent())
                            .as("the lesson view has no lesson")
                            .isFalse();
                    return true;
                });
        UnexpectedErrors.first()
                .ifPresent(error -> {
                    throw error;
                });
    }

    private void checkControls() {
        Scene scene = open.window().scene();
        ScaledRoot.settle(scene);
        Bounds window = new BoundingBox(-1, -1, scene.getWidth() + 2, scene.getHeight() + 2);
        RandomInputs.shown(scene.getRoot())
                .filter(each -> each.getId() != null && MAIN_CONTROLS.contains(each.getId()))
                .forEach(each -> {
                    Bounds place = each.localToScene(each.getLayoutBounds());
                    assertThat(window.contains(place))
                            .as(
                                    "%s at %s is in a window of %s x %s",
                                    each.getId(), place, scene.getWidth(), scene.getHeight())
                            .isTrue();
                });
    }

    /// Goes to an exercise, which has no cluster until its tests run.
    void rest() {
        openCourse();
        chooseInCourse("lesson-first-producer");
        check();
    }

    @Override
    public void close() {
        Fx.on(() -> {
            List.copyOf(Window.getWindows()).stream()
                    .filter(PopupWindow.class::isInstance)
                    .forEach(Window::hide);
            return true;
        });
        open.close();
    }
}
