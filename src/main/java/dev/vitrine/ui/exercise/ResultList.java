package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.ExerciseText;
import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.classroom.exercise.Verdict;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.PanelIcon;

import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.IntConsumer;

/// The tests of an exercise, each with its result and the reason. A click on a test that has run
/// shows it.
final class ResultList extends ScrollPane {
    private static final PseudoClass SHOWN = PseudoClass.getPseudoClass("shown");

    private final VBox column = new VBox();
    private final List<Chapter> tests;
    private final List<Button> buttons;

    /// The row to scroll to after the next layout.
    private @Nullable Node toReveal;

    /// @param onChoose gets the number of a test, from 1
    ResultList(List<Chapter> tests, IntConsumer onChoose) {
        this.tests = tests;
        setId("exercise-results");
        setContent(column);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        buttons = tests.stream().map(_ -> new Button()).toList();
        for (int i = 0; i < buttons.size(); i++) {
            int number = i + 1;
            Button button = buttons.get(i);
            button.setId("test-" + number);
            button.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
            button.setOnAction(event -> onChoose.accept(number));
            StackPane row = new StackPane(button, new HBox());
            row.getStyleClass().add("v-result");
            column.getChildren().add(row);
        }
    }

    /// @param begun how many tests have begun
    /// @param shown the number of the test in the picture; 0 for none
    void show(List<TestResult> results, int begun, int shown, boolean isRunning) {
        for (int i = 0; i < tests.size(); i++) {
            TestResult result = i < results.size() ? results.get(i) : null;
            StackPane row = (StackPane) column.getChildren().get(i);
            Button button = buttons.get(i);
            button.setDisable(i >= begun || isRunning);
            button.pseudoClassStateChanged(SHOWN, i + 1 == shown);
            button.setAccessibleText(result == null ? tests.get(i).title() : spoken(result));
            row.getChildren().set(1, face(i + 1, result, i + 1 == shown));
            toReveal = i + 1 == shown ? row : toReveal;
        }
        requestLayout();
    }

    private static String spoken(TestResult result) {
        String line = ExerciseText.line(result);
        return result.passed() ? say("Passed. %s", line) : say("Not passed. %s", line);
    }

    private Node face(int number, @Nullable TestResult result, boolean isShown) {
        Label sign = new Label();
        sign.getStyleClass().add("v-result-sign");
        String title = tests.get(number - 1).title();
        boolean hasReason = result != null && !result.reason().isEmpty();
        Text reason = new Text(result == null ? "" : result.reason());
        VBox words = new VBox(new TextFlow(new Text(hasReason ? title + ": " : title), reason));
        HBox.setHgrow(words, Priority.ALWAYS);
        HBox face = new HBox(sign, words);
        face.setMouseTransparent(true);
        face.getStyleClass().add("v-result-face");
        if (result == null || result.verdict() == Verdict.NOT_RUN) {
            sign.setText(Integer.toString(number));
            return face;
        }
        sign.setGraphic((result.passed() ? PanelIcon.TICK : PanelIcon.CROSS).node());
        face.getStyleClass().add(result.passed() ? "v-passed" : "v-failed");
        reason.getStyleClass().add("v-reason");
        if (isShown && !result.detail().isEmpty()) {
            words.getChildren().add(PanelParts.text(result.detail(), "v-result-detail"));
        }
        if (isShown && !result.account().isEmpty()) {
            words.getChildren()
                    .add(PanelParts.text(String.join("\n", result.account()), "v-muted"));
        }
        return face;
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        Node row = toReveal;
        toReveal = null;
        column.layout();
        double room = getViewportBounds().getHeight();
        double beyond = column.getHeight() - room;
        if (row != null && beyond > 0) {
            double top = row.getBoundsInParent().getMinY();
            double wanted = Math.min(top, row.getBoundsInParent().getMaxY() - room);
            setVvalue(Math.clamp(wanted / beyond, 0, 1));
        }
    }
}
