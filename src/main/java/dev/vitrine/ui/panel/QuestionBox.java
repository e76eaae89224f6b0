package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.ui.model.LessonModel.Choice;
import dev.vitrine.ui.model.LessonModel.Question;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.function.LongConsumer;

/// A question, and after it is answered the right answer.
final class QuestionBox extends VBox {
    /// A valid number.
    private static final String NUMBER = "-?\\d{1,18}";

    private final LongConsumer answers;

    QuestionBox(LongConsumer answers) {
        this.answers = answers;
        getStyleClass().add(Styles.BOX);
        setId("question");
    }

    void show(Question asked) {
        getChildren().setAll(PanelParts.text(asked.text(), Styles.STRONG));
        if (asked.choices().isEmpty()) {
            getChildren().add(numberRow(asked));
        }
        for (Choice choice : asked.choices()) {
            boolean matters = asked.right() == null || isRight(asked, choice);
            if (matters || isGiven(asked, choice)) {
                getChildren().add(choice(asked, choice));
            }
        }
        if (asked.waits() && asked.choices().stream().anyMatch(each -> each.thing() != null)) {
            getChildren()
                    .add(PanelParts.text(say("Or click the broker in the picture."), Styles.MUTED));
        }
        if (asked.right() != null) {
            String verdict =
                    asked.given() == null
                            ? english("It was: %s")
                            : asked.isRight()
                                    ? english("Right: %s")
                                    : english("Not quite. It was: %s");
            getChildren().add(PanelParts.text(say(verdict, asked.because()), Styles.MUTED));
        }
    }

    private VBox numberRow(Question asked) {
        TextField number = new TextField(asked.given() == null ? "" : asked.given().toString());
        number.setId("answer");
        number.setPromptText(say("A number"));
        number.setDisable(!asked.waits());
        number.setPrefColumnCount(8);
        Button answer = new Button(say("Answer"));
        answer.setId("give-answer");
        answer.setDisable(!asked.waits());
        VBox rows = new VBox(6, new HBox(8, number, answer));
        Label rejection = PanelParts.text(say("Use digits: 5, not five."), PanelStyles.REJECTION);
        Runnable give =
                () -> {
                    String entered = number.getText().strip();
                    rows.getChildren().remove(rejection);
                    if (entered.matches(NUMBER)) {
                        answers.accept(Long.parseLong(entered));
                    } else {
                        rows.getChildren().add(rejection);
                    }
                };
        answer.setOnAction(event -> give.run());
        number.setOnAction(event -> give.run());
        return rows;
    }

    private Button choice(Question asked, Choice choice) {
        Button button = PanelParts.button(choice.text());
        button.setId("choice-" + choice.value());
        button.setWrapText(true);
        button.setMaxWidth(Double.MAX_VALUE);
        button.setMinHeight(Region.USE_PREF_SIZE);
        button.setAlignment(Pos.CENTER_LEFT);
        button.getStyleClass().add(PanelStyles.CHOICE);
        button.setOnAction(event -> answers.accept(choice.value()));
        button.setMouseTransparent(!asked.waits());
        button.setFocusTraversable(asked.waits());
        if (isRight(asked, choice)) {
            button.getStyleClass().add(PanelStyles.CHOICE_RIGHT);
            button.setGraphic(PanelIcon.TICK.node());
        } else if (isGiven(asked, choice)) {
            button.getStyleClass()
                    .add(asked.right() == null ? Styles.STRONG : PanelStyles.CHOICE_WRONG);
            button.setGraphic(
                    asked.right() == null ? PanelIcon.RIGHT.node() : PanelIcon.CROSS.node());
        }
        return button;
    }

    private static boolean isRight(Question asked, Choice choice) {
        return asked.right() != null && asked.right() == choice.value();
    }

    private static boolean isGiven(Question asked, Choice choice) {
        return asked.given() != null && asked.given() == choice.value();
    }
}
