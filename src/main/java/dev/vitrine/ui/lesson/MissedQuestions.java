package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.presenter.Ending.Missed;
import dev.vitrine.ui.draw.DoubleClicks;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.List;

/// Shows the wrongly answered questions, one at a time. The box is as high as the longest question,
/// so paging does not change the layout.
final class MissedQuestions extends VBox {
    private static final double GAP = 4;

    private final StackPane questions = new StackPane();
    private final Label place = PanelParts.text("", LessonStyles.HINT);
    private int shown;

    /// @param isOfClass whether the answers are the votes of a class
    MissedQuestions(List<Missed> missed, boolean isOfClass, LessonView.Actions actions) {
        super(GAP);
        setId("missed");
        HBox heading =
                new HBox(
                        2 * GAP,
                        PanelParts.text(
                                isOfClass
                                        ? say("Questions that the class missed")
                                        : say("Questions that you missed"),
                                LessonStyles.TRY_HEADING));
        heading.setAlignment(Pos.CENTER_LEFT);
        if (missed.size() > 1) {
            heading.getChildren()
                    .addAll(
                            pagingButton("missed-before", "‹", say("The question before"), -1),
                            place,
                            pagingButton("missed-next", "›", say("The next question"), 1));
        }
        missed.forEach(each -> questions.getChildren().add(question(each, isOfClass, actions)));
        getChildren().addAll(heading, questions);
        turn(0);
    }

    private Button pagingButton(String id, String arrow, String spoken, int step) {
        Button button = new Button(arrow);
        button.setId(id);
        button.getStyleClass().add(LessonStyles.TURNER);
        button.setAccessibleText(spoken);
        button.setOnAction(event -> turn(step));
        DoubleClicks.countBoth(button);
        return button;
    }

    private void turn(int step) {
        List<Node> all = questions.getChildren();
        shown = Math.floorMod(shown + step, all.size());
        for (int i = 0; i < all.size(); i++) {
            all.get(i).setVisible(i == shown);
        }
        place.setText((shown + 1) + " / " + all.size());
    }

    private static VBox question(Missed missed, boolean isOfClass, LessonView.Actions actions) {
        VBox lines = new VBox(GAP, PanelParts.text(missed.question(), LessonStyles.ONCE_MORE));
        if (!missed.given().isEmpty()) {
            String said =
                    isOfClass
                            ? say("The class said: %s", missed.given())
                            : say("You said: %s", missed.given());
            lines.getChildren().add(PanelParts.text(said, LessonStyles.HINT));
        }
        if (!missed.right().isEmpty()) {
            lines.getChildren()
                    .add(
                            PanelParts.text(
                                    say("The right answer: %s", missed.right()),
                                    LessonStyles.CORRECTED));
        }
        actions.find(missed.lesson())
                .ifPresent(lesson -> {
                    Hyperlink link = new Hyperlink(say("Repeat “%s”", lesson.title()));
                    link.getStyleClass().add(LessonStyles.HINT);
                    link.setOnAction(event -> actions.start(lesson.file()));
                    lines.getChildren().add(link);
                });
        return lines;
    }
}
