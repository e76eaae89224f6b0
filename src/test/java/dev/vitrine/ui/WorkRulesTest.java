package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.AutoModel.State;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.run.Session;

import javafx.util.Subscription;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// The window follows the rules for a student's work. `page-work.mjs` runs the same table on a web
/// page.
@Tag("slow")
final class WorkRulesTest {
    private static final Path TABLE = Path.of("src/test/resources/work-rules.json");
    private static final String LESSON = "two-questions";

    /// At this pace, no wait of *Auto* ends during a test.
    private static final double NEVER = 1_000;

    record Table(List<String> about, List<Case> cases) {}

    record Case(
            String rule,
            List<String> actions,
            List<String> answers,
            boolean done,
            @Nullable String score) {}

    @TempDir private Path folder;
    private LessonLibrary library;
    private OpenWindow open;
    private LessonModel model;

    static Stream<Named<Case>> cases() throws IOException {
        return new ObjectMapper()
                .readValue(TABLE.toFile(), Table.class).cases().stream()
                        .map(each -> Named.of(each.rule(), each));
    }

    @BeforeEach
    void begin() throws IOException {
        library = QuickCourse.in(folder.resolve("course"), LESSON);
        openAt(LESSON);
    }

    @AfterEach
    void close() {
        open.close();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void windowFollowsTheRule(Case rule) {
        rule.actions().forEach(this::perform);

        AnswerSheet sheet = Fx.on(() -> open.window().progress().sheet());
        assertThat(sheet.answers())
                .map(WorkRulesTest::inWords)
                .as(rule.rule())
                .isEqualTo(rule.answers());
        assertThat(sheet.finished().contains(LESSON)).as(rule.rule()).isEqualTo(rule.done());
        if (rule.score() != null) {
            Ending ending = Objects.requireNonNull(Fx.on(() -> model.endingProperty().get()));
            assertThat(ending.right() + " of " + ending.asked())
                    .as(rule.rule())
                    .isEqualTo(rule.score());
        }
    }

    private static String inWords(AnswerSheet.Entry answer) {
        String verdict = !answer.isJudged() ? "unjudged" : answer.isRight() ? "right" : "wrong";
        return answer.step() + " " + answer.answer() + " " + verdict;
    }

    private void perform(String action) {
        String last = action.substring(action.lastIndexOf(' ') + 1);
        switch (action) {
            case "see the result" -> seeResult();
            case "go on" -> {
                seeResult();
                int step = step();
                press();
                Await.until("the next step", () -> hasLeft(step) && waits());
            }
            case "start again" -> startAnew(() -> open.click("#start-again"));
            case "restart" -> {
                open.close();
                openAt("lesson-1");
                startAnew(() -> run(() -> open.window().lessons().goOn(file(LESSON))));
            }
            case "switch Auto on and off" -> {
                run(() -> open.window().autoPlay().setPace(NEVER));
                for (State state : List.of(State.PLAYING, State.OFF)) {
                    open.click("#auto-play");
                    Await.until(
                            "Auto is " + state, () -> model.auto().stateProperty().get() == state);
                }
            }
            case "Auto shows the result" -> letAutoPlayUntil(this::showsResult);
            case "Auto goes on" -> {
                int step = step();
                letAutoPlayUntil(() -> hasLeft(step));
            }
            case String _ when action.startsWith("select ") -> select(last);
            case String _ when action.startsWith("answer ") -> {
                select(last);
                press();
            }
            case String _ when action.startsWith("play from 1.") -> {
                int step = Integer.parseInt(last.substring("1.".length()));
                startAnew(() -> run(() -> open.window().lessons().goTo(1, step)));
            }
            case String _ when action.startsWith("next student: ") ->
                    changeStudent(action.substring("next student: ".length()));
            default -> throw new AssertionError("unknown action: " + action);
        }
    }

    private void openAt(String id) {
        WindowPreferences preferences = WindowPreferences.in(folder.resolve("window.properties"));
        preferences.motion(Motion.REDUCED);
        open =
                OpenWindow.with(
                        StartOptions.ofLesson(file(id), null, 1, "en").onPort(0),
                        preferences,
                        library);
        model = open.window().lesson();
        Await.until("the first step", this::waits);
    }

    private Path file(String id) {
        return library.find(id).orElseThrow();
    }

    private static void run(Runnable action) {
        Fx.on(Executors.callable(action));
    }

    private void press() {
        run(() -> open.window().lessons().continueLesson());
    }

    private int step() {
        return Fx.on(() -> model.stepProperty().get());
    }

    private boolean hasLeft(int step) {
        return model.stepProperty().get() > step || model.phaseProperty().get() == Phase.FINISHED;
    }

    private boolean showsResult() {
        return model.promptProperty().get() == Prompt.CONTINUE;
    }

    private boolean waits() {
        ShownQuestion asked = model.questionProperty().get();
        return (asked != null && asked.waits())
                || model.promptProperty().get() != Prompt.NONE
                || model.phaseProperty().get() == Phase.FINISHED;
    }

    private void seeResult() {
        Await.until("a button", this::waits);
        if (!Fx.on(this::showsResult)) {
            press();
            Await.until("the result", this::showsResult);
        }
    }

    /// @param answer the text of a choice, or a number
    private void select(String answer) {
        run(() -> {
            ShownQuestion asked = Objects.requireNonNull(model.questionProperty().get());
            assertThat(asked.waits()).as("the question is open").isTrue();
            model.selectedProperty()
                    .set(
                            asked.choices().stream()
                                    .filter(each -> each.text().equals(answer))
                                    .map(ShownQuestion.Choice::value)
                                    .findFirst()
                                    .orElseGet(() -> Long.parseLong(answer)));
        });
    }

    /// Waits until the lesson that `start` begins has its own cluster, and waits for the student.
    private void startAnew(Runnable start) {
        Session before = Fx.on(open::session);
        start.run();
        Await.until(
                "the new run",
                () ->
                        open.window().session() != before
                                && model.phaseProperty().get() == Phase.RUNNING
                                && waits());
    }

    private void letAutoPlayUntil(BooleanSupplier isThere) {
        Runnable pause =
                () -> {
                    if (isThere.getAsBoolean()) {
                        model.auto().onInput();
                    }
                };
        Subscription watching =
                Fx.on(() -> {
                    open.window().autoPlay().setPace(0);
                    model.auto().stateProperty().set(State.PLAYING);
                    return Subscription.combine(
                            model.stepProperty().subscribe(pause),
                            model.promptProperty().subscribe(pause),
                            model.phaseProperty().subscribe(pause));
                });
        Await.until("the end of Auto", () -> !model.auto().isPlaying() && waits());
        run(watching::unsubscribe);
    }

    /// @param button the text of the answer to the window's question
    private void changeStudent(String button) {
        open.click("#hand-in-at-end");
        open.click("#other-student");
        if (button.endsWith("start again")) {
            startAnew(() -> open.click(button));
        } else {
            open.click(button);
        }
    }
}
