package dev.vitrine.ui;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.StartingPoint;

import javafx.scene.control.Button;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/// A window with the [QuickCourse], and the ways to each of its screens.
final class Screens implements AutoCloseable {
    final OpenWindow open;
    final WindowPreferences preferences;

    /// The user's own lesson.
    final Path own;

    Screens(Path home, int width, int height, String language) throws IOException {
        LessonLibrary library = QuickCourse.in(home.resolve("course"));
        own = QuickCourse.copy("lesson", home.resolve("files/own.json"));
        preferences = WindowPreferences.in(home.resolve("settings/window.properties"));
        preferences.size(width, height);
        preferences.language(language);
        StartOptions welcome = StartOptions.ofWelcome().onPort(0);
        open =
                OpenWindow.of(
                        () -> new WindowParts(new VitrineWindow(welcome, preferences, library)));
        Await.until(
                "the list of lessons",
                () -> window().lessonList().catalogueProperty().get() != null);
    }

    WindowParts window() {
        return open.window();
    }

    void run(Runnable inWindow) {
        Fx.on(() -> {
            inWindow.run();
            return true;
        });
    }

    /// Changes the mode, and gives up the running cluster if the window asks.
    private void change(Runnable change) {
        run(() -> {
            window().overlays().hide();
            change.run();
            if (window().scene().lookup("#discard-cluster") instanceof Button discard) {
                discard.fire();
            }
        });
    }

    /// Starts the scope anew, and waits until it is ready for the user.
    void enter(Scope scope) {
        run(() -> window().lecture().end());
        switch (scope) {
            case COURSE -> {
                enter(Scope.EXPLORE);
                run(() -> window().course().show());
            }
            case LESSON -> startOwnLesson(1);
            case PUZZLE -> {
                start("puzzle-1");
                Await.until(
                        "the moves",
                        () ->
                                window().lesson().puzzle().stateProperty().get().phase()
                                        == PuzzleAttempt.Phase.SOLVING);
            }
            case EXPLORE -> {
                change(() -> window().freePlay().start(StartingPoint.ORDERS, () -> {}));
                Await.until(
                        "the orders",
                        () ->
                                window().current().isReady()
                                        && window().shown().partition("orders", 0) != null
                                        && window().shown().clients().size() >= 2);
            }
            case WAITING, ASKING -> {
                startOwnLesson(scope == Scope.WAITING ? 1 : 2);
                open.exploreFreely();
            }
            case EXERCISE -> start("first-producer");
            case EDITOR -> {
                startOwnLesson(1);
                change(() -> window().commands().run(Command.EDIT_LESSON));
            }
            case LECTURE -> {
                start("lesson-1");
                awaitStep(1);
                run(() -> window().lecture().start());
            }
        }
        Await.until(scope.name(), () -> window().commands().scope() == scope);
    }

    void start(String id) {
        Path file =
                Fx.on(() ->
                        Objects.requireNonNull(window().lessonList().catalogueProperty().get())
                                .find(id)
                                .orElseThrow()
                                .file());
        change(() -> window().lessons().start(file, 1));
    }

    /// Its second step has a question.
    void startOwnLesson(int step) {
        change(() -> window().lessons().start(own, 1, step));
        awaitStep(step);
    }

    private void awaitStep(int step) {
        LessonModel model = window().lesson();
        Await.until(
                "step " + step,
                () ->
                        model.stepProperty().get() == step
                                && window().current().isReady()
                                && (step == 1
                                        ? model.promptProperty().get() == Prompt.SHOW
                                        : model.questionProperty().get() != null));
    }

    @Override
    public void close() {
        open.close();
    }
}
