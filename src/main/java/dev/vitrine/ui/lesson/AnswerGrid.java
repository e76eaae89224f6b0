package dev.vitrine.ui.lesson;

import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.picture.words.Votes;
import dev.vitrine.ui.draw.DoubleClicks;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.LongConsumer;

/// The answers to choose from, side by side if they are short. In a lecture each has the votes of
/// the class on it, and in the end the right one is marked.
final class AnswerGrid extends GridPane {
    private static final double GAP = 12;
    private static final double VOTES_GAP = 8;
    private static final int SIDE_BY_SIDE = 3;

    /// Longer answers get half of the width.
    private static final int SHORT_CHARS = 34;

    private final ShownQuestion asked;

    /// @param isNarrow whether there is space for only one column
    /// @param selected the value of the selected choice; null for none
    /// @param select receives the value of the pressed choice
    AnswerGrid(
            ShownQuestion asked, boolean isNarrow, @Nullable Long selected, LongConsumer select) {
        this.asked = asked;
        List<Choice> choices = asked.choices();
        getStyleClass().add("v-answers");
        setHgap(GAP);
        setVgap(GAP);
        int longest = choices.stream().mapToInt(each -> each.text().length()).max().orElse(0);
        int fitting = longest <= SHORT_CHARS ? Math.min(choices.size(), SIDE_BY_SIDE) : 2;
        // In the large font of a vote, a few long answers need the least height in a single column.
        boolean isList =
                asked.votes() != null
                        && asked.waits()
                        && longest > SHORT_CHARS
                        && choices.size() <= SIDE_BY_SIDE;
        int columns = isNarrow || isList ? 1 : fitting;
        for (int i = 0; i < columns; i++) {
            ColumnConstraints column = new ColumnConstraints();
            column.setPercentWidth(100.0 / columns);
            column.setFillWidth(true);
            getColumnConstraints().add(column);
        }
        for (int i = 0; i < choices.size(); i++) {
            Choice choice = choices.get(i);
            Label number = new Label(Integer.toString(i + 1));
            number.getStyleClass().add(LessonStyles.ANSWER_NUMBER);
            number.setMinWidth(Region.USE_PREF_SIZE);
            Button answer = PanelParts.button(choice.text());
            answer.setGraphic(number);
            answer.setId("answer-" + (i + 1));
            answer.setWrapText(true);
            answer.setMaxWidth(Double.MAX_VALUE);
            answer.setMinHeight(Region.USE_PREF_SIZE);
            answer.setMaxHeight(Double.MAX_VALUE);
            answer.setGraphicTextGap(GAP);
            answer.getStyleClass().add(LessonStyles.ANSWER);
            if (selected != null && selected == choice.value()) {
                answer.getStyleClass().add(LessonStyles.ANSWER_SELECTED);
            }
            answer.setOnAction(event -> select.accept(choice.value()));
            add(withVotes(answer, choice), i % columns, i / columns);
        }
    }

    private Node withVotes(Button answer, Choice choice) {
        Votes votes = asked.votes();
        if (votes == null) {
            return answer;
        }
        boolean isRight = asked.right() != null && asked.right() == choice.value();
        if (asked.right() != null) {
            answer.setMouseTransparent(true);
            answer.setFocusTraversable(false);
        }
        if (isRight) {
            answer.getStyleClass().add(LessonStyles.ANSWER_RIGHT);
        }
        boolean isTyped = votes.typing() != null && votes.typing().answer() == choice.value();
        if (isTyped) {
            answer.getStyleClass().add(LessonStyles.ANSWER_SELECTED);
        }
        Label count = new Label(votes.of(choice.value()) + (isTyped ? "_" : "×"));
        count.setId(answer.getId() + "-votes");
        count.getStyleClass().add(LessonStyles.VOTES);
        count.setMinSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        count.setMouseTransparent(true);
        answer.getStyleClass().add(LessonStyles.WITH_VOTES);
        DoubleClicks.countBoth(answer);
        StackPane.setAlignment(count, Pos.CENTER_RIGHT);
        StackPane.setMargin(count, new Insets(0, VOTES_GAP, 0, 0));
        return new StackPane(answer, count);
    }
}
