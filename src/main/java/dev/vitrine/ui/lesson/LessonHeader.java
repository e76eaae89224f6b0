package dev.vitrine.ui.lesson;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Chapter;
import dev.vitrine.ui.model.LessonModel.Phase;
import dev.vitrine.ui.model.LessonModel.Welcome;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.ArrayList;
import java.util.List;

/// The line above the stage: the way to the lessons, the progress, and the way to explore.
final class LessonHeader extends HBox {
    private static final double STEP_GAP = 4;
    private static final double CHAPTER_GAP = 12;

    private final LessonModel model;
    private final LessonView.Actions actions;
    private final Button lessons = new Button();
    private final Label title = new Label();
    private final HBox progress = new HBox(STEP_GAP);
    private final Button back = new Button();
    private final ToggleButton halfSpeed = new ToggleButton();
    private final ToggleButton checks = new ToggleButton();
    private final ToggleButton words = new ToggleButton();
    private final Button hint = new Button();
    private final Button startOver = new Button();
    private final Button present = new Button();
    private final Button explore = new Button();
    private final MenuButton look = new MenuButton();

    LessonHeader(LessonModel model, LessonView.Actions actions) {
        this.model = model;
        this.actions = actions;
        getStyleClass().add(LessonStyles.HEADER);
        title.getStyleClass().add(Styles.TITLE);
        title.setMinWidth(60);
        progress.setAlignment(javafx.geometry.Pos.CENTER_LEFT);
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        lessons.setId("to-lessons");
        lessons.setOnAction(event -> actions.showLessons());
        back.setId("one-step-back");
        back.setOnAction(event -> actions.goBack());
        halfSpeed.setId("half-speed");
        halfSpeed.setOnAction(event -> actions.setHalfSpeed(halfSpeed.isSelected()));
        checks.setId("show-checks");
        words.setId("show-words");
        hint.setId("hint");
        hint.setOnAction(event -> model.challenge().showHint());
        startOver.setId("start-over");
        startOver.setOnAction(event -> actions.goTo(1, 1));
        present.setId("present");
        present.setOnAction(event -> actions.present());
        explore.setId("explore");
        explore.setOnAction(event -> actions.explore());
        getChildren()
                .addAll(
                        lessons, title, progress, gap, hint, startOver, back, halfSpeed, checks,
                        words, present, explore, look);
        for (Node each : getChildren()) {
            boolean shrinks = each.equals(title) || each.equals(gap) || each.equals(progress);
            if (!shrinks && each instanceof Region region) {
                region.setMinWidth(USE_PREF_SIZE);
            }
        }
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.titleProperty(),
                        model.welcomeProperty(),
                        model.chapters(),
                        model.challenge().lessonProperty(),
                        model.challenge().hintProperty(),
                        model.stepProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    /// The menu for appearance, language and help.
    MenuButton look() {
        return look;
    }

    /// Whether the student wants to see the facts of each step.
    ReadOnlyBooleanProperty checksProperty() {
        return checks.selectedProperty();
    }

    /// Whether the glossary is shown.
    BooleanProperty wordsProperty() {
        return words.selectedProperty();
    }

    private void arrange() {
        Welcome welcome = model.welcomeProperty().get();
        boolean runs = model.phaseProperty().get() == Phase.RUNNING && welcome == null;
        lessons.setText(
                welcome == null ? "‹ " + say("Lessons") : say("All %d lessons", welcome.lessons()));
        // The list is read while the window opens.
        lessons.setVisible(welcome == null || welcome.lessons() > 0);
        title.setText(model.titleProperty().get());
        title.setTooltip(new Tooltip(title.getText()));
        back.setText(say("Back"));
        halfSpeed.setText(say("½ speed"));
        checks.setText(say("Checks"));
        words.setText(say("Words"));
        present.setText(say("Present"));
        show(present, welcome == null);
        explore.setText(say("Explore freely"));
        Challenge challenge = model.challenge().challenge();
        int hints = challenge == null ? 0 : challenge.hints().size();
        hint.setText(
                hints == 0
                        ? ""
                        : say(
                                "Hint %d of %d",
                                model.challenge().hintProperty().get() % hints + 1, hints));
        startOver.setText(say("Start over"));
        show(hint, hints > 0);
        show(startOver, challenge != null);
        show(back, runs && challenge == null);
        show(
                checks,
                model.phaseProperty().get() != Phase.IDLE && welcome == null && challenge == null);
        show(halfSpeed, welcome == null && challenge == null);
        progress.getChildren().setAll(welcome == null ? steps() : List.of());
    }

    private static void show(Node node, boolean shown) {
        node.setVisible(shown);
        node.setManaged(shown);
    }

    /// A bar for each step. Pressing it replays the lesson up to there.
    private List<Node> steps() {
        List<Node> bars = new ArrayList<>();
        List<Chapter> chapters = List.copyOf(model.chapters());
        for (int chapter = 1; chapter <= chapters.size(); chapter++) {
            Chapter each = chapters.get(chapter - 1);
            for (int step = 1; step <= each.steps(); step++) {
                Button bar = bar(chapter, step, each);
                if (step == 1 && chapter > 1) {
                    HBox.setMargin(bar, new javafx.geometry.Insets(0, 0, 0, CHAPTER_GAP));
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
