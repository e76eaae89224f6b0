package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.panel.PanelParts;

import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.List;

/// Lists the sentences that sum up a lesson or a challenge, each with a tick.
final class LearntList extends VBox {
    private static final double GAP = 5;
    private static final double TICK_GAP = 10;

    LearntList(List<String> sentences) {
        super(GAP);
        setId("learnt");
        Label heading = PanelParts.text(say("What you have learnt"), LessonStyles.TRY_HEADING);
        getChildren().add(heading);
        for (String sentence : sentences) {
            Label tick = new Label("✓");
            tick.getStyleClass().addAll(LessonStyles.LEARNT, LessonStyles.RIGHT);
            tick.setMinWidth(USE_PREF_SIZE);
            getChildren()
                    .add(new HBox(TICK_GAP, tick, PanelParts.text(sentence, LessonStyles.LEARNT)));
        }
        setAccessibleText(heading.getText() + ": " + String.join(" ", sentences));
    }
}
