package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.run.player.replay.PuzzleAttempt;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.StartOptions;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Goes from each mode to each other one. The student has achieved all that the first mode offers,
/// and nothing in the second. Exactly that must be stored, and the window must show only the
/// second.
@Tag("slow")
final class ModePairsTest {
    private static final List<String> EXERCISES = List.of("first-producer", "first-consumer");

    private enum Kind {
        WELCOME(Mode.Welcome.class),
        LESSON(Mode.InLesson.class),
        PUZZLE(Mode.Puzzle.class),
        CHALLENGE(Mode.Challenge.class),
        EXERCISE(Mode.Exercise.class),
        EDITOR(Mode.Editor.class),
        FREE_PLAY(Mode.FreePlay.class);

        final Class<? extends Mode> mode;

        Kind(Class<? extends Mode> mode) {
            this.mode = mode;
        }

        boolean isPlayed() {
            return Mode.Played.class.isAssignableFrom(mode);
        }

        String id(int number) {
            return name().toLowerCase(Locale.ROOT) + "-" + number;
        }
    }

    @TempDir static Path course;
    private static LessonLibrary library;

    @TempDir Path home;
    private OpenWindow open;

    @BeforeAll
    static void writeCourse() throws IOException {
        library = QuickCourse.in(course);
    }

    static Stream<Arguments> pairs() {
        List<Kind> all = List.of(Kind.values());
        return Sweep.of(all, List.of(Kind.PUZZLE)).stream()
                .flatMap(from ->
                        Sweep.of(all, List.of(Kind.LESSON, Kind.PUZZLE)).stream()
                                .map(to -> Arguments.of(from, to)));
    }

    @Test
    void everyModeHasAKind() {
        assertThat(Stream.of(Mode.class.getDeclaredClasses()).filter(Class::isRecord).toList())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.<Class<?>>concat(
                                        Stream.of(Mode.None.class),
                                        Stream.of(Kind.values()).map(each -> each.mode))
                                .toList());
    }

    @ParameterizedTest(name = "{0} to {1}")
    @MethodSource("pairs")
    void onlyWhatWasEarnedIsStored(Kind from, Kind to) throws IOException {
        Path file = home.resolve("window.properties");
        WindowPreferences preferences = WindowPreferences.in(file);
        preferences.size(1366, 768);
        for (int number = 1; number <= 2; number++) {
            preferences.ownLesson(
                    QuickCourse.copy("lesson", home.resolve(Kind.EDITOR.id(number) + ".json")));
        }
        StartOptions welcome = StartOptions.ofWelcome().onPort(0);
        AnswerSheet sheet;
        try (OpenWindow window = OpenWindow.with(welcome, preferences, library)) {
            open = window;
            Await.until(
                    "the list", () -> open.window().lessonList().catalogueProperty().get() != null);
            enter(from, 1);
            achieveAll(from);
            enter(to, 2);
            assertOnlyShown(to);
            sheet = Fx.on(() -> open.window().progress().sheet());
        }

        assertThat(sheet.finished()).isEqualTo(from.isPlayed() ? List.of(from.id(1)) : List.of());
        assertThat(sheet.answers())
                .extracting(AnswerSheet.Entry::lesson)
                .isEqualTo(from == Kind.LESSON ? List.of("lesson-1") : List.of());
        assertThat(sheet.challenges())
                .extracting(AnswerSheet.Solution::lesson)
                .isEqualTo(from == Kind.CHALLENGE ? List.of("challenge-1") : List.of());
        assertThat(sheet.exercises()).isEmpty();
        StudentWork stored = WindowPreferences.in(file).work();
        // The teacher learns of a won puzzle, but the list calls it done only after its second
        // half.
        assertThat(library.ids())
                .filteredOn(id -> stored.progress(id).done())
                .isEqualTo(from == Kind.PUZZLE ? List.of() : sheet.finished());
        assertThat(stored.progress("lesson-2"))
                .isEqualTo(to == Kind.LESSON ? new Progress(1, 1, false, 1, 2) : Progress.NONE);
    }

    @Test
    void aLessonThatStartsAgainReplaysNoStepOfTheRunBefore() {
        StartOptions lesson =
                new StartOptions(
                        3,
                        0,
                        library.find("lesson-1").orElseThrow(),
                        null,
                        1,
                        null,
                        null,
                        false,
                        null);
        try (OpenWindow window = OpenWindow.with(lesson, library)) {
            open = window;
            LessonModel model = open.window().lesson();
            Await.until("the first step", () -> model.promptProperty().get() == Prompt.SHOW);
            run(() -> open.window().lessons().continueLesson());
            Await.until("its result", () -> model.promptProperty().get() == Prompt.CONTINUE);

            run(() -> open.window().lessons().goTo(1, 1));

            Await.until("the first step again", () -> model.promptProperty().get() == Prompt.SHOW);
            assertThat(Fx.on(() -> model.review().replayableProperty().get())).isFalse();
        }
    }

    private void run(Runnable inWindow) {
        Fx.on(() -> {
            inWindow.run();
            return true;
        });
    }

    private void enter(Kind kind, int number) {
        LessonModel model = open.window().lesson();
        if (kind == Kind.WELCOME) {
            // Only the start of the window leads there.
            run(() -> open.window().lessons().welcome());
        } else {
            run(() -> open.window().course().show());
        }
        switch (kind) {
            case WELCOME -> run(() -> open.window().course().hide());
            case LESSON, PUZZLE, CHALLENGE -> open.click("#lesson-" + kind.id(number));
            case EXERCISE -> open.click("#lesson-" + EXERCISES.get(number - 1));
            case EDITOR -> {
                open.click("#more-" + kind.id(number));
                open.click("#edit-lesson");
            }
            case FREE_PLAY -> open.click("#explore");
        }
        Await.until(
                kind + " " + number,
                () ->
                        kind.mode.isInstance(open.window().mode())
                                && !open.window().course().isShown()
                                && switch (kind) {
                                    case WELCOME, LESSON -> model.stepProperty().get() == 1;
                                    case PUZZLE ->
                                            model.puzzle().stateProperty().get().phase()
                                                    == PuzzleAttempt.Phase.SOLVING;
                                    case CHALLENGE ->
                                            model.challenge().stateProperty().get()
                                                    == ChallengeModel.State.CHANGING;
                                    case EXERCISE, EDITOR -> true;
                                    case FREE_PLAY -> open.window().session() != null;
                                });
    }

    private void achieveAll(Kind kind) {
        LessonModel model = open.window().lesson();
        switch (kind) {
            case LESSON -> Await.until("the last page", () -> goOn(model));
            case PUZZLE -> {
                open.click("#move-kill-broker");
                open.click("#choose-broker-3");
                Await.until("the win", () -> model.puzzle().isWon());
            }
            case CHALLENGE -> {
                open.click("#challenge-strip #main-button");
                Await.until("the verdict", () -> model.phaseProperty().get() == Phase.FINISHED);
            }
            case WELCOME, EXERCISE, EDITOR, FREE_PLAY -> {}
        }
    }

    /// @return whether the lesson has ended
    private boolean goOn(LessonModel model) {
        ShownQuestion asked = model.questionProperty().get();
        if (asked != null && asked.waits()) {
            model.choose(asked.choices().getFirst().value());
            open.window().lessons().continueLesson();
        } else if (model.promptProperty().get() != Prompt.NONE) {
            open.window().lessons().continueLesson();
        }
        return model.phaseProperty().get() == Phase.FINISHED;
    }

    private void assertOnlyShown(Kind kind) {
        run(() -> {
            LessonModel model = open.window().lesson();
            Map<Kind, Boolean> shown =
                    Map.of(
                            Kind.WELCOME, model.welcomeProperty().get() != null,
                            Kind.PUZZLE, isShown("#puzzle"),
                            Kind.CHALLENGE, isShown("#challenge-strip"),
                            Kind.EXERCISE, isShown("#exercise"),
                            Kind.EDITOR, isShown("#editor"));
            shown.forEach(
                    (each, isShown) -> assertThat(isShown).as(each.name()).isEqualTo(each == kind));
            assertThat(isShown("#lesson-view"))
                    .isEqualTo(
                            Set.of(Kind.WELCOME, Kind.LESSON, Kind.PUZZLE, Kind.CHALLENGE)
                                    .contains(kind));
            assertThat(isShown("#time")).isEqualTo(kind == Kind.FREE_PLAY);
            assertThat(isShown("#backToLesson")).isFalse();
            assertThat(open.window().session() == null)
                    .isEqualTo(kind == Kind.EXERCISE || kind == Kind.EDITOR);
        });
    }

    private boolean isShown(String id) {
        return open.has(id) && Menus.isShown(open.node(id));
    }
}
