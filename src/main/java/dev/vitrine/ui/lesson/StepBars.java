package dev.vitrine.ui.lesson;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Chapter;

import javafx.beans.Observable;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;

/// A bar for each step of the lesson. Pressing it replays the lesson up to there.
final class StepBars extends HBox {
    private static final double STEP_GAP = 4;
    private static final double CHAPTER_GAP = 12;

    private final LessonModel model;
    private final LessonView.Actions actions;

    StepBars(LessonModel model, LessonView.Actions actions) {
        super(STEP_GAP);
        this.model = model;
        this.actions = actions;
        setAlignment(Pos.CENTER_LEFT);
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.welcomeProperty(),
                        model.chapters(),
                        model.stepProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    private void arrange() {
        getChildren().setAll(model.welcomeProperty().get() == null ? steps() : List.of());
    }

    private List<Node> steps() {
        List<Node> bars = new ArrayList<>();
        List<Chapter> chapters = List.copyOf(model.chapters());
        for (int chapter = 1; chapter <= chapters.size(); chapter++) {
            Chapter each = chapters.get(chapter - 1);
            for (int step = 1; step <= each.steps(); step++) {
                Button bar = bar(chapter, step, each);
                if (step == 1 && chapter > 1) {
                    HBox.setMargin(bar, new Insets(0, 0, 0, CHAPTER_GAP));
                }
                bars.add(bar);
            }
        }
        return bars;
    }

    private Button bar(int chapter, int step, Chapter of) {
        Button bar = new Button();
        bar.getStyleClass().add(LessonStyles.STEP);
        int here = model.stepProperty().get();
        switch (of.progress()) {
            case DONE -> bar.getStyleClass().add(LessonStyles.STEP_PAST);
            case NOW -> {
                if (step < here) {
                    bar.getStyleClass().add(LessonStyles.STEP_PAST);
                } else if (step == here) {
                    bar.getStyleClass().add(LessonStyles.STEP_HERE);
                }
            }
            case TO_COME -> {}
        }
        String where = say("Chapter %d, step %d", chapter, step) + ": " + of.title();
        bar.setId("step-" + chapter + "-" + step);
        bar.setAccessibleText(where);
        bar.setTooltip(new Tooltip(where));
        bar.setOnAction(event -> actions.goTo(chapter, step));
        return bar;
    }
}
