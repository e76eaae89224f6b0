package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Check;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;

/// Lists the facts that the lesson checks in this step, for teachers.
final class ChecksBox extends VBox {
    private static final double WIDTH = 260;

    private final LessonModel model;

    ChecksBox(LessonModel model) {
        super(8);
        this.model = model;
        setId("checks");
        getStyleClass().add(Styles.BOX);
        setPrefWidth(WIDTH);
        setMaxSize(WIDTH, Region.USE_PREF_SIZE);
        for (Observable each :
                List.of(
                        model.checks(),
                        model.languageProperty(),
                        model.heldProperty(),
                        model.questionProperty(),
                        visibleProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    private void arrange() {
        if (!isVisible()) {
            getChildren().clear();
            return;
        }
        Label heading = new Label(say("This step checks"));
        heading.getStyleClass().add(Styles.STRONG);
        getChildren().setAll(heading);
        for (Check check : model.checks()) {
            String sign =
                    switch (check.verdict()) {
                        case HOLDS -> "✓ ";
                        case FAILS -> "✗ ";
                        case OPEN, SO_FAR -> "· ";
                    };
            String state =
                    switch (check.verdict()) {
                        case OPEN -> say("not true yet");
                        case SO_FAR -> say("true for now; the end of the step decides");
                        case HOLDS -> say("holds");
                        case FAILS -> say("does not hold");
                    };
            Label row = PanelParts.text(sign + check.text());
            row.setAccessibleText(check.text() + " " + state);
            row.setTooltip(new Tooltip(check.found().isEmpty() ? state : check.found()));
            getChildren().add(row);
        }
        if (model.checks().isEmpty()) {
            ShownQuestion asked = model.questionProperty().get();
            getChildren()
                    .add(
                            PanelParts.text(
                                    asked != null && asked.waits()
                                            ? say(
                                                    "Its facts would tell the answer, so they"
                                                            + " appear after yours.")
                                            : say(
                                                    "Nothing. Other steps check their facts on the"
                                                            + " running cluster.")));
        }
        int held = model.heldProperty().get();
        getChildren().add(PanelParts.text(say("%d {fact|facts} held so far.", held)));
    }
}
