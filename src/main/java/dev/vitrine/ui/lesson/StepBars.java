package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Chapter;

import javafx.beans.Observable;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;

/// A row with a bar for each step of the lesson. Pressing a bar replays the lesson up to that step.
final class StepBars extends HBox {
    private static final double STEP_GAP = 4;
    private static final double CHAPTER_GAP = 12;

    private final LessonModel model;
    private final LessonView.Actions actions;

    StepBars(LessonModel model, LessonView.Actions actions) {
        super(STEP_GAP);
        getStyleClass().add("v-step-bars");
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

    /// Updates the bars. Reuses the existing buttons, because styling new ones is slow.
    private void arrange() {
        List<Chapter> chapters =
                model.welcomeProperty().get() == null ? List.copyOf(model.chapters()) : List.of();
        int count = 0;
        for (int chapter = 1; chapter <= chapters.size(); chapter++) {
            Chapter each = chapters.get(chapter - 1);
            for (int step = 1; step <= each.steps(); step++) {
                if (count == getChildren().size()) {
                    getChildren().add(bar());
                }
                show((Button) getChildren().get(count++), chapter, step, each);
            }
        }
        getChildren().remove(count, getChildren().size());
    }

    private static Button bar() {
        Button bar = new Button();
        bar.setTooltip(new Tooltip());
        return bar;
    }

    private void show(Button bar, int chapter, int step, Chapter of) {
        List<String> styles = new ArrayList<>(List.of("button", LessonStyles.STEP));
        int here = model.stepProperty().get();
        switch (of.progress()) {
            case DONE -> styles.add(LessonStyles.STEP_PAST);
            case NOW -> {
                if (step < here) {
                    styles.add(LessonStyles.STEP_PAST);
                } else if (step == here) {
                    styles.add(LessonStyles.STEP_HERE);
                }
            }
            case TO_COME -> {}
        }
        if (!styles.equals(bar.getStyleClass())) {
            bar.getStyleClass().setAll(styles);
        }
        HBox.setMargin(bar, step == 1 && chapter > 1 ? new Insets(0, 0, 0, CHAPTER_GAP) : null);
        String where = say("Chapter %d, step %d", chapter, step) + ": " + of.title();
        bar.setId("step-" + chapter + "-" + step);
        bar.setAccessibleText(where);
        bar.getTooltip().setText(where);
        bar.setOnAction(event -> actions.goTo(chapter, step));
    }
}
