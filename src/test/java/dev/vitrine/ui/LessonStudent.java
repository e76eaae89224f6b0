package dev.vitrine.ui;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;

import javafx.scene.input.KeyCode;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/// A student who takes a lesson in the lesson view, with the mouse on the stage or with keys alone.
final class LessonStudent {
    /// More turns mean that a lesson goes round in circles.
    private static final int TURNS_MAX = 60;

    private static final int ACTIONS_MAX = 5;

    private final OpenWindow open;
    private final LessonModel lesson;

    /// Whether the student does on the stage what the lesson says. Otherwise Space does it.
    private final boolean acts;

    /// How often the student presses each key and clicks each control.
    private int times = 1;

    /// What the student does before the lesson asks for it, in order.
    private final Deque<Action> early = new ArrayDeque<>();

    LessonStudent(OpenWindow open, boolean acts) {
        this.open = open;
        this.lesson = open.window().lesson();
        this.acts = acts;
    }

    /// The student presses each key and clicks each control twice.
    LessonStudent twice() {
        times = 2;
        return this;
    }

    /// The student does the actions of all turns as soon as they are possible, with all panels
    /// open.
    LessonStudent early(Lesson played) {
        played.chapters().stream()
                .flatMap(chapter -> chapter.steps().stream())
                .filter(step -> step.guidance().isStudentsTurn())
                .forEach(step -> early.addAll(step.actions()));
        return this;
    }

    /// How many early actions were not possible yet.
    int notDone() {
        return early.size();
    }

    /// @return how the lesson ended
    Phase playToItsEnd() {
        for (int turn = 0; turn < TURNS_MAX; turn++) {
            Await.until("the student's turn", this::waits);
            if (Fx.on(() -> lesson.phaseProperty().get()) != Phase.RUNNING) {
                return Fx.on(() -> lesson.phaseProperty().get());
            }
            doOneThing();
        }
        throw new AssertionError("the lesson has no end: " + lesson.narrationProperty().get());
    }

    boolean waits() {
        ShownQuestion question = lesson.questionProperty().get();
        return (question != null && question.waits())
                || lesson.promptProperty().get() != Prompt.NONE
                || lesson.phaseProperty().get() != Phase.RUNNING;
    }

    /// Answers, acts or goes on.
    void doOneThing() {
        if (!early.isEmpty() && isPossible(early.getFirst())) {
            exploreAndDo(early.removeFirst());
        }
        ShownQuestion asked = Fx.on(() -> lesson.questionProperty().get());
        if (asked != null && asked.waits()) {
            press(asked.choices().isEmpty() ? KeyCode.DIGIT5 : KeyCode.DIGIT1);
            Await.until("the answer is selected", () -> lesson.selectedProperty().get() != null);
            press(KeyCode.SPACE);
            Await.until("the answer is given", () -> !waitsFor(asked));
        } else if (acts && Fx.on(() -> lesson.promptProperty().get()) == Prompt.TURN) {
            actOnTheStage();
        } else {
            press(KeyCode.SPACE);
        }
    }

    private void press(KeyCode key) {
        for (int i = 0; i < times; i++) {
            open.robot.type(key);
        }
    }

    private boolean isPossible(Action action) {
        List<String> running = open.session().run().workload().clients();
        return switch (action) {
            case Action.StartConsumer(var plan) -> !running.contains(plan.name());
            case Action.StopClient(String client) -> running.contains(client);
            default -> throw new AssertionError("no student does this early: " + action.text());
        };
    }

    private void exploreAndDo(Action action) {
        open.click("#explore");
        Await.until("all panels", () -> open.window().stage().isVisible());
        open.session().perform(action);
        open.click("#backToLesson");
        Await.until("the lesson again", () -> open.window().layout().isShown());
    }

    private boolean waitsFor(ShownQuestion asked) {
        ShownQuestion now = lesson.questionProperty().get();
        return now != null && now.waits() && now.text().equals(asked.text());
    }

    /// Clicks the control of each action until none is left.
    private void actOnTheStage() {
        for (int i = 0; i < ACTIONS_MAX && Fx.on(() -> lesson.turnProperty().get()) != null; i++) {
            int before = Fx.on(this::actionsLeft);
            String control = Fx.on(this::control);
            String turn = Fx.on(() -> String.valueOf(lesson.turnProperty().get()));
            open.click(open.window().layout().stage(), control);
            for (int again = 1; again < times; again++) {
                Mouse.clickAgain();
            }
            Await.until(control + " has an effect on " + turn, () -> actionsLeft() < before);
        }
    }

    private int actionsLeft() {
        var turn = lesson.turnProperty().get();
        return turn == null ? 0 : turn.actions().size();
    }

    /// The first control of the turn that is on the stage. Buttons with words are pressed in the
    /// order of the turn.
    private String control() {
        List<String> controls =
                open.window().layout().stage().drawing().elements().stream()
                        .filter(element -> element.action() != null)
                        .filter(element -> List.of("STARTS", "STOPS").contains(element.state()))
                        .map(DrawnElement::id)
                        .toList();
        return controls.stream()
                .filter(id ->
                        !id.startsWith("turn-")
                                || controls.stream()
                                        .noneMatch(other ->
                                                other.startsWith("turn-")
                                                        && other.compareTo(id) < 0))
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError(
                                "no control for "
                                        + Objects.requireNonNull(lesson.turnProperty().get())));
    }
}
