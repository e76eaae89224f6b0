package dev.vitrine.ui.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Check;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.LessonModel.Verdict;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lesson.LessonSidebar;
import dev.vitrine.ui.lesson.LessonStyles;
import dev.vitrine.ui.lesson.LessonView;

import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Beside all panels, the lesson view's parts show the lesson and pass on what the student does.
final class LessonSidebarTest {
    private final List<String> asked = new ArrayList<>();
    private final LessonModel model = new LessonModel();

    @Test
    void stepsAreWaysBackAndForth() {
        Fx.on(() -> {
            LessonSidebar panel = panel();
            model.begin("Kill the leader", List.of("One", "Two"));
            model.enterChapter(0);
            button(panel, "#step-2-1").fire();
            button(panel, "#restart-lesson").fire();
            button(panel, "#leave-lesson").fire();
            return asked;
        });
        assertThat(asked).containsExactly("goTo [2, 1]", "goTo [1, 1]", "leave");
    }

    @Test
    void factsTickAsTheyComeTrueAndTheVerdictStands() {
        Fx.on(() -> {
            panel();
            model.begin("Kill the leader", List.of("One"));
            model.enterStep("A sentence.", List.of("It holds.", "It fails."));
            model.preview("It holds.", true);
            model.preview("It fails.", true);
            assertThat(model.checks())
                    .extracting(Check::verdict)
                    .containsExactly(Verdict.SO_FAR, Verdict.SO_FAR);
            model.preview("It fails.", false);
            model.showResult(new Check("It holds.", Verdict.HOLDS, "3"));
            model.preview("It holds.", false);
            return 0;
        });
        assertThat(model.checks())
                .extracting(Check::verdict)
                .containsExactly(Verdict.HOLDS, Verdict.OPEN);
    }

    @Test
    void continueWaitsForTheLesson() {
        Fx.on(() -> {
            LessonSidebar panel = panel();
            model.begin("Kill the leader", List.of("One", "Two"));
            model.enterStep("A sentence.", List.of("A fact."));
            button(panel, "#main-button").fire();
            model.promptProperty().set(Prompt.CONTINUE);
            button(panel, "#main-button").fire();
            return asked;
        });
        assertThat(asked).containsExactly("press");
    }

    @Test
    void questionTakesOneAnswerAndRevealsTheTruth() {
        List<String> words =
                Fx.on(() -> {
                    LessonSidebar panel = panel();
                    model.begin("Kill the leader", List.of("One"));
                    ShownQuestion question =
                            ShownQuestion.of(
                                    "Who leads next?",
                                    List.of(
                                            new Choice("Broker 1", 1, null),
                                            new Choice("Broker 3", 3, null)));
                    model.questionProperty().set(question);
                    assertThat(texts(panel)).contains("Who leads next?");
                    button(panel, "#answer-1").fire();
                    model.questionProperty().set(question.answer(1));
                    assertThat(texts(panel)).doesNotContain("Who leads next?");
                    assertThat(panel.lookup("#answer-2")).isNull();
                    model.questionProperty().set(question.answer(1).reveal(3, "Broker 3"));
                    model.explanationProperty().set("It is the next in line.");
                    return texts(panel);
                });
        assertThat(asked).containsExactly("press 1");
        assertThat(words)
                .containsSubsequence(
                        "Not quite. Right answer: Broker 3", "It is the next in line.");
    }

    @Test
    void inALowPanelAQuestionIsSeenWithItsAnswersAndTheNextStepFromItsBeginning() {
        Fx.on(() -> {
            LessonSidebar panel = panel();
            panel.resize(290, 420);
            model.begin("Kill the leader", List.of("One", "Two", "Three"));
            model.enterStep("A sentence that goes on and on. ".repeat(6), List.of("A fact."));
            model.questionProperty()
                    .set(
                            ShownQuestion.of(
                                    "Who leads next?",
                                    List.of(
                                            new Choice("Broker 1", 1, null),
                                            new Choice("Broker 3", 3, null))));
            assertSeen(panel, "#answer-2");
            model.questionProperty().set(null);
            model.enterStep("Another sentence that goes on. ".repeat(6), List.of("A fact."));
            assertSeen(panel, "#sentence");
            return 0;
        });
    }

    /// One that only just does not fit into a line has two.
    @Test
    void chapterTitlesOfEveryLengthAreShownWhole() {
        Fx.on(() -> {
            LessonSidebar panel = panel();
            panel.resize(290, 600);
            for (int letters = 1; letters <= 40; letters++) {
                String title = "One answer makes a " + "i".repeat(letters);
                model.begin("Kill the leader", List.of(title));
                model.enterChapter(0);
                panel.applyCss();
                panel.layout();
                Parent row = (Parent) Objects.requireNonNull(panel.lookup(".v-strong"));
                assertThat(row.getChildrenUnmodifiable())
                        .filteredOn(Text.class::isInstance)
                        .extracting(text -> ((Text) text).getText().replace('\n', ' '))
                        .containsExactly("Chapter 1: " + title);
            }
            return 0;
        });
    }

    private static void assertSeen(LessonSidebar panel, String css) {
        panel.applyCss();
        panel.layout();
        Node node = Objects.requireNonNull(panel.lookup(css), css);
        Node place = Objects.requireNonNull(panel.lookup(".viewport"), "viewport");
        assertThat(place.localToScene(place.getLayoutBounds()).getMaxY() + 1)
                .as(css)
                .isGreaterThanOrEqualTo(node.localToScene(node.getLayoutBounds()).getMaxY());
        assertThat(place.localToScene(place.getLayoutBounds()).getMinY() - 1)
                .as(css)
                .isLessThanOrEqualTo(node.localToScene(node.getLayoutBounds()).getMinY());
    }

    @Test
    void aClickOnTheStageIsAnAnswer() {
        ShownQuestion question =
                ShownQuestion.of(
                        "Where does it go?",
                        List.of(
                                new Choice("Nowhere", 0, null),
                                new Choice("To orders-1", 1, new Subject.OfPartition("orders", 1)),
                                new Choice("To broker 3", 2, new Subject.OfNode(3))));
        assertThat(question.answerBy(new Subject.OfReplica("orders", 1, 3))).hasValue(1);
        assertThat(question.answerBy(new Subject.OfNode(3))).hasValue(2);
        assertThat(question.answerBy(new Subject.OfReplica("orders", 0, 3))).isEmpty();
        assertThat(question.answerBy(new Subject.OfClient("shop"))).isEmpty();
    }

    @Test
    void numberIsAnsweredOnlyWithANumber() {
        Fx.on(() -> {
            LessonSidebar panel = panel();
            model.begin("Kill the leader", List.of("One"));
            model.questionProperty().set(ShownQuestion.of("How many?", List.of()));
            panel.applyCss();
            panel.layout();
            TextField field = (TextField) Objects.requireNonNull(panel.lookup("#number"), "field");
            field.setText("five");
            button(panel, "#main-button").fire();
            assertThat(field.getText()).isEmpty();
            field.setText("5");
            button(panel, "#main-button").fire();
            return asked;
        });
        assertThat(asked).containsExactly("press 5");
    }

    @Test
    void aFractionIsExplainedAndNotTakenForAnotherNumber() {
        Fx.on(() -> {
            LessonSidebar panel = panel();
            model.begin("Kill the leader", List.of("One"));
            model.questionProperty().set(ShownQuestion.of("How many?", List.of()));
            panel.applyCss();
            panel.layout();
            TextField field = (TextField) Objects.requireNonNull(panel.lookup("#number"), "field");
            field.requestFocus();
            List.of("1", ".", "5").forEach(field::appendText);

            assertThat(model.selectedProperty().get()).isNull();
            assertThat(field.getText()).isEqualTo("1.5");
            assertThat(panel.getScene().getFocusOwner()).isSameAs(field);
            assertThat(((Labeled) panel.lookup("#answer-first")).getText())
                    .isEqualTo("The answer is a whole number, without a unit.");
            return true;
        });
    }

    @Test
    void numberThatWasTypedInTheOtherLayoutIsShown() {
        String shown =
                Fx.on(() -> {
                    LessonSidebar panel = panel();
                    model.begin("Kill the leader", List.of("One"));
                    model.ask(ShownQuestion.of("How many?", List.of()));
                    model.selectedProperty().set(12L);
                    return ((TextField) Objects.requireNonNull(panel.lookup("#number"))).getText();
                });
        assertThat(shown).isEqualTo("12");
    }

    @Test
    void factsTickAndAreCounted() {
        List<String> words =
                Fx.on(() -> {
                    LessonSidebar panel = panel();
                    model.begin("Kill the leader", List.of("One"));
                    model.enterStep("A sentence.", List.of("It holds.", "It fails."));
                    model.showResult(new Check("It holds.", Verdict.HOLDS, "3"));
                    model.showResult(new Check("It fails.", Verdict.FAILS, "4"));
                    return texts(panel);
                });
        assertThat(words).contains("✓ It holds.", "✗ It fails.", "1 fact held so far.");
        assertThat(model.checks())
                .extracting(Check::verdict)
                .containsExactly(Verdict.HOLDS, Verdict.FAILS);
    }

    private LessonSidebar panel() {
        LessonView.Actions actions =
                (LessonView.Actions)
                        Proxy.newProxyInstance(
                                LessonSidebarTest.class.getClassLoader(),
                                new Class<?>[] {LessonView.Actions.class},
                                (_, method, values) -> {
                                    Object with =
                                            values == null
                                                    ? model.selectedProperty().get()
                                                    : List.of(values);
                                    asked.add(method.getName() + (with == null ? "" : " " + with));
                                    return null;
                                });
        LessonSidebar panel =
                new LessonSidebar(
                        model,
                        actions,
                        () -> asked.add("leave"),
                        new GlossaryPanel(
                                model, new SimpleObjectProperty<>(), (_, _) -> {}, _ -> {}),
                        new SimpleBooleanProperty(true));
        Scene scene = new Scene(panel, 300, 700);
        Theme.DARK.applyTo(scene);
        scene.getStylesheets().addAll(PanelStyles.sheet(), LessonStyles.sheet());
        panel.applyCss();
        panel.layout();
        return panel;
    }

    private static Button button(LessonSidebar panel, String id) {
        panel.applyCss();
        panel.layout();
        return (Button) Objects.requireNonNull(panel.lookup(id), id);
    }

    private static List<String> texts(Parent panel) {
        panel.applyCss();
        panel.layout();
        List<String> texts = new ArrayList<>();
        for (Node node : panel.lookupAll(".label")) {
            if (node instanceof Labeled labeled) {
                texts.add(labeled.getText());
            }
        }
        return texts;
    }
}
