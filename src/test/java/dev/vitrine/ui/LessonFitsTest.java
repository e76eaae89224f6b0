package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.run.player.Turn;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.layout.Pane;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// In each step of each lesson, the student can read the sentence, the question and all answers,
/// and reach the button, whatever the size of the window and of the text. `-Dlessons=epochs,racks`
/// selects lessons.
@Tag("slow")
@ExtendWith(BackToEnglish.class)
final class LessonFitsTest {
    /// A lower stage could not show anything.
    private static final double STAGE_HEIGHT_MIN = 100;

    private static final double PIXEL = 1;

    /// The height of a projector's picture, in the smallest letters that it may have.
    private static final double LETTERS_PER_HEIGHT = 50;

    /// The same for the answers that a class votes on.
    private static final double ANSWERS_PER_HEIGHT = 38;

    private static WindowParts window;

    @BeforeAll
    static void opens() {
        window =
                Fx.on(() -> {
                    WindowParts opened =
                            CannedWindow.of(1_440, 900, 100, false, WindowPreferences.Look.LIGHT);
                    opened.layout().shownProperty().set(true);
                    // Hidden panels follow the lesson too, and would be styled at each step.
                    Node view = opened.scene().lookup("#lesson-view");
                    ((Pane) view.getParent()).getChildren().removeIf(each -> !each.isVisible());
                    return opened;
                });
    }

    @AfterAll
    static void closes() {
        Fx.on(() -> {
            window.close();
            return true;
        });
    }

    /// A larger window adds no case if its enlarged content has the same room: 1920×1080 at 200 %
    /// is laid out like 1280×720 at 200 %, and 3840×2160 at 200 % like 1920×1080 at 100 %.
    @ParameterizedTest(name = "{0}×{1} at {2} %, in {3}")
    @CsvSource({
        "1280, 720, 100, en",
        "1280, 720, 200, en",
        "1280, 720, 200, de",
        "1440, 900, 100, en",
        "1440, 900, 200, en",
        "1920, 1080, 100, en"
    })
    void everythingIsInTheWindow(int width, int height, int percent, String language) {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        Fx.on(() -> {
            // Only its size matters here.
            window.layout().stage().setVisible(false);
            window.appearance().setPercent(percent);
            window.scene().getRoot().resize(width, height);
            Texts.use(library.phrases());
            window.lesson().languageProperty().set(Texts.language());
            return true;
        });
        List<String> found = new ArrayList<>();
        for (Path file : Sweep.lessons(library)) {
            Lesson lesson = library.read(file);
            found.addAll(
                    Fx.on(() ->
                            lesson.isPuzzle()
                                    ? faultsOfMoves(lesson, width, height)
                                    : lesson.challenge() == null
                                            ? faults(lesson, width, height)
                                            : faults(lesson, lesson.challenge(), width, height)));
            if (lesson.isPuzzle()) {
                PuzzleLessons of = new PuzzleLessons(lesson);
                Lesson prevention = of.prevention(of.puzzle().solutions().getFirst());
                found.addAll(
                        Fx.on(() -> faults(prevention, prevention.challenge(), width, height)));
            }
        }
        assertThat(found).isEmpty();
    }

    /// In English and German, also with the largest letters in a small window.
    @ParameterizedTest(name = "the header at {0} % in {1}")
    @CsvSource({"100, en", "200, en", "200, de"})
    void everyButtonOfTheHeaderIsInTheWindow(int percent, String language) {
        int width = 1280;
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        List<Node> buttons =
                Fx.on(() -> {
                    window.appearance().setPercent(percent);
                    window.scene().getRoot().resize(width, 720);
                    Texts.use(library.phrases());
                    window.lesson().languageProperty().set(Texts.language());
                    window.lesson()
                            .begin(library.read(library.find("kill-the-leader").orElseThrow()));
                    CannedWindow.settle(window);
                    return RandomInputs.shown(window.scene().lookup("#toolbar"))
                            .filter(each ->
                                    each instanceof ButtonBase
                                            && !each.getStyleClass().contains("v-step"))
                            .toList();
                });
        assertThat(buttons)
                .extracting(Node::getId)
                .containsExactlyInAnyOrder("all-lessons", "explore", "show-words");
        assertThat(buttons)
                .allSatisfy(button ->
                        assertThat(button.localToScene(button.getBoundsInLocal()).getMaxX())
                                .as(button.getId())
                                .isLessThanOrEqualTo(width));
    }

    /// The class also reads the smallest letter, and sees the votes beside all answers.
    @ParameterizedTest(name = "a lecture on {0}×{1}, in {2}")
    @CsvSource({"1024, 768, en", "1280, 720, de", "1920, 1080, en"})
    void everythingIsLargeAndInTheWindowInALecture(int width, int height, String language) {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        Fx.on(() -> {
            window.layout().stage().setVisible(true);
            window.appearance().setPercent(100);
            window.appearance().setLecture(true);
            window.lesson().setLecture(true);
            window.scene().getRoot().resize(width, height);
            Texts.use(library.phrases());
            window.lesson().languageProperty().set(Texts.language());
            return true;
        });
        List<String> found = new ArrayList<>();
        try {
            for (Path file : Sweep.lessons(library)) {
                Lesson lesson = library.read(file);
                if (lesson.challenge() == null && !lesson.isPuzzle()) {
                    found.addAll(Fx.on(() -> faults(lesson, width, height)));
                }
            }
            found.addAll(Fx.on(() -> faultsOfLongChoices(width, height)));
        } finally {
            Fx.on(() -> {
                window.lesson().setLecture(false);
                window.appearance().setLecture(false);
                return true;
            });
        }
        assertThat(found).isEmpty();
    }

    private static List<String> faults(Lesson lesson, double width, double height) {
        List<String> found = new ArrayList<>();
        LessonModel model = window.lesson();
        model.begin(lesson);
        for (Lesson.Chapter chapter : lesson.chapters()) {
            for (Step step : chapter.steps()) {
                String where = lesson.id() + " \"" + step.narration() + "\": ";
                model.enterStep(step.narration(), List.of());
                Question question = step.question();
                if (question != null) {
                    model.ask(question(question));
                    find(where, width, height, found);
                    if (model.lectureProperty().get()) {
                        findSmallQuestion(where, height, found);
                    }
                    findReplies(step, where, width, height, found);
                    if (model.lectureProperty().get()) {
                        findResult(step, where, width, height, found);
                    }
                    model.questionProperty().set(null);
                }
                model.promptProperty().set(Prompt.SHOW);
                if (step.guidance().isStudentsTurn()) {
                    model.turnProperty().set(new Turn(step.guidance().turn(), List.of()));
                    model.promptProperty().set(Prompt.TURN);
                }
                find(where, width, height, found);
                model.turnProperty().set(null);
                model.explanationProperty().set(step.explanation());
                model.promptProperty().set(Prompt.CONTINUE);
                showReview(true);
                find(where, width, height, found);
                showReview(false);
            }
        }
        findLastPage(lesson, width, height, found);
        return found;
    }

    /// The first half of a puzzle.
    private static List<String> faultsOfMoves(Lesson puzzle, double width, double height) {
        List<String> found = new ArrayList<>();
        window.lesson().begin(puzzle);
        window.lesson().puzzle().begin(puzzle);
        CannedWindow.settle(window);
        find(
                window.scene().lookup("#puzzle MoveButtons"),
                puzzle.id() + ": ",
                width,
                height,
                found);
        window.lesson().puzzle().leave();
        return found;
    }

    /// All controls of an earlier step.
    private static void showReview(boolean shown) {
        window.lesson().review().replayableProperty().set(shown);
        window.lesson().review().earlierProperty().set(shown);
    }

    /// Its bottom line. The lesson's own title stands for that of the next one.
    private static void findLastPage(
            Lesson lesson, double width, double height, List<String> found) {
        LessonModel model = window.lesson();
        model.finish();
        model.nextProperty().set(lesson.title());
        model.review().replayableProperty().set(true);
        CannedWindow.settle(window);
        Node line = window.layout().view().lookup("#start-again").getParent();
        assertThat(line.lookup("#show-again").isVisible()).isTrue();
        find(line, lesson.id() + " at its end: ", width, height, found);
        showReview(false);
    }

    /// Of a challenge, the goal, the buttons and the settings must be in the window. Long results
    /// scroll.
    private static List<String> faults(
            Lesson lesson, Challenge challenge, double width, double height) {
        List<String> found = new ArrayList<>();
        ChallengeModel model = window.lesson().challenge();
        window.lesson().begin(lesson);
        model.begin(lesson, false);
        for (State state : State.values()) {
            model.stateProperty().set(state);
            if (state == State.FAILED) {
                lesson.facts()
                        .forEach(fact ->
                                model.show(
                                        new FactResult(
                                                fact, true, false, "", 0, fact.otherwise())));
                challenge.hints().forEach(hint -> model.showHint());
            }
            String where = lesson.id() + " " + state + ": ";
            CannedWindow.settle(window);
            List<String> parts =
                    lesson.puzzle() != null
                            ? List.of(
                                    "#puzzle #main-button",
                                    "#puzzle #second-button",
                                    state == State.PASSED ? "#puzzle-status" : "#puzzle FlowPane")
                            : List.of(
                                    "#goal",
                                    "#challenge-strip #main-button",
                                    "#challenge-strip #second-button",
                                    "#may-change");
            for (String part : parts) {
                Node shown = window.scene().lookup("#lesson-view").lookup(part);
                find(shown, where, width, height, found);
            }
            double stage = window.layout().stage().localToScene(bounds()).getHeight();
            if (stage < STAGE_HEIGHT_MIN) {
                found.add(where + "the stage is only " + stage + " high");
            }
        }
        model.leave();
        window.lesson().puzzle().leave();
        return found;
    }

    private static List<String> faultsOfLongChoices(double width, double height) {
        List<String> found = new ArrayList<>();
        String choice = "The shop got no answer from the old leader, so it sent both orders again.";
        LessonModel model = window.lesson();
        model.begin("Long choices", List.of("Why"));
        model.enterStep("Only broker 3 had the last two orders, and its process died.", List.of());
        model.ask(
                ShownQuestion.of(
                        "Why does the kitchen get both orders all the same?",
                        IntStream.range(0, 3).mapToObj(i -> new Choice(choice, i, null)).toList()));
        find("long choices: ", width, height, found);
        findSmallQuestion("long choices: ", height, found);
        return found;
    }

    private static void findSmallQuestion(String where, double height, List<String> found) {
        Node view = window.layout().view();
        Node question = view.lookup("#question-text");
        double drawn =
                TextStyle.DISPLAY.size()
                        * window.layout().stage().getLocalToSceneTransform().getMyy();
        if (drawn >= size(question)) {
            found.add(where + "the stage has larger letters than the question");
        }
        for (Node other : view.lookupAll("*")) {
            if (other instanceof Labeled
                    && !other.equals(question)
                    && size(other) >= size(question)) {
                found.add(where + other + " is as large as the question");
            }
        }
        for (Node answer : view.lookupAll(".v-answer")) {
            if (size(answer) < height / ANSWERS_PER_HEIGHT) {
                found.add(where + answer + " is only " + size(answer) + " high");
            }
        }
    }

    private static double size(Node text) {
        return ((Labeled) text).getFont().getSize() * text.getLocalToSceneTransform().getMyy();
    }

    /// Each reply, beside the choice that has none.
    private static void findReplies(
            Step step, String where, double width, double height, List<String> found) {
        LessonModel model = window.lesson();
        ShownQuestion asked = model.questionProperty().get();
        for (Choice wrong : asked.choices()) {
            if (wrong.reply() != null) {
                Choice right =
                        asked.choices().stream()
                                .filter(each -> each.reply() == null)
                                .findFirst()
                                .orElseThrow();
                model.questionProperty()
                        .set(asked.answer(wrong.value()).reveal(right.value(), right.text()));
                model.explanationProperty().set(step.explanation());
                find(where, width, height, found);
            }
        }
        model.explanationProperty().set("");
        model.questionProperty().set(asked);
    }

    /// After the vote of a class.
    private static void findResult(
            Step step, String where, double width, double height, List<String> found) {
        LessonModel model = window.lesson();
        model.choose(0);
        ShownQuestion voted = model.questionProperty().get();
        model.questionProperty().set(voted.endVote().reveal(1, "the second one"));
        model.explanationProperty().set(step.explanation());
        find(where, width, height, found);
        model.explanationProperty().set("");
    }

    private static ShownQuestion question(Question question) {
        List<Choice> choices =
                switch (question) {
                    case Question.OfChoice of -> ShownQuestion.of(of, Snapshot.EMPTY).choices();
                    case Question.OfBroker _ ->
                            IntStream.rangeClosed(1, 3)
                                    .mapToObj(id -> new Choice("Broker " + id, id, null))
                                    .toList();
                    case Question.OfNumber _ -> List.of();
                };
        return ShownQuestion.of(question.text(), choices);
    }

    private static void find(String where, double width, double height, List<String> found) {
        CannedWindow.settle(window);
        Node strip = window.scene().lookup("#lesson-strip");
        find(strip, where, width, height, found);
        if (window.lesson().lectureProperty().get()) {
            double smallest = SmallestLetter.of(window.layout().view());
            if (smallest < height / LETTERS_PER_HEIGHT) {
                found.add(where + "a letter is only " + smallest + " high");
            }
        }
        double stage = window.layout().stage().localToScene(bounds()).getHeight();
        if (stage < STAGE_HEIGHT_MIN) {
            found.add(where + "the stage is only " + stage + " high");
        }
    }

    private static Bounds bounds() {
        return window.layout().stage().getLayoutBounds();
    }

    private static void find(
            Node node, String where, double width, double height, List<String> found) {
        if (!node.isVisible()) {
            return;
        }
        if (node instanceof Labeled || node instanceof TextField) {
            Bounds at = node.localToScene(node.getLayoutBounds());
            if (at.getMinX() < -PIXEL
                    || at.getMinY() < -PIXEL
                    || at.getMaxX() > width + PIXEL
                    || at.getMaxY() > height + PIXEL) {
                found.add(where + node + " lies at " + at);
            }
        }
        if (node instanceof Labeled labeled && isCut(labeled)) {
            found.add(where + "not all of \"" + labeled.getText() + "\" can be read");
        } else if (node instanceof Parent parent) {
            for (Node child : parent.getChildrenUnmodifiable()) {
                find(child, where, width, height, found);
            }
        }
    }

    private static boolean isCut(Labeled labeled) {
        for (Node part : labeled.getChildrenUnmodifiable()) {
            if (part instanceof javafx.scene.text.Text text) {
                return !text.getText().equals(labeled.getText());
            }
        }
        return false;
    }
}
