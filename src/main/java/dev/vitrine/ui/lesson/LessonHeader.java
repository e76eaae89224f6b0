package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.ui.draw.AutoInputs;
import dev.vitrine.ui.model.AutoModel;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Phase;
import dev.vitrine.ui.model.LessonModel.Welcome;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The bar above the stage: the button to the lesson list, the progress, and the button to explore
/// freely.
final class LessonHeader extends HBox {

    private final LessonModel model;

    private final Button lessons = new Button();
    private final Label title = new Label();
    private final StepBars progress;
    private final LessonView.Actions actions;
    private final ToggleButton auto = new ToggleButton();
    private final BooleanProperty checks = new SimpleBooleanProperty(this, "checks");
    private final ToggleButton glossaryToggle = new ToggleButton();
    private final Button hint = new Button();
    private final Button startOver = new Button();
    private final Button skip = new Button();

    private final Button explore = new Button();
    private final MenuButton language = new MenuButton();
    private final MenuButton look = new MenuButton();
    private final Region gap = new Region();
    private boolean isNarrow;

    LessonHeader(LessonModel model, LessonView.Actions actions) {
        this.model = model;
        this.actions = actions;
        progress = new StepBars(model, actions);
        getStyleClass().add(LessonStyles.HEADER);
        // More bars leave less room for the title.
        title.getStyleClass().addAll(Styles.TITLE, LessonStyles.STEP_POSITION);
        title.setMinWidth(60);
        HBox.setHgrow(progress, Priority.ALWAYS);
        lessons.setId("to-lessons");
        lessons.setOnAction(event -> actions.showLessons());

        auto.setId("auto-play");

        auto.setOnAction(_ -> model.auto().toggle());
        AutoInputs.exempt(auto);
        look.setId("lesson-more");
        glossaryToggle.setId("show-words");
        hint.setId("hint");
        hint.setOnAction(_ -> {
            if (model.puzzle().isShown()) {
                model.puzzle().showHint();
            } else {
                model.challenge().showHint();
            }
        });
        skip.setId("puzzle-skip");
        skip.setOnAction(_ -> actions.startNext());
        startOver.setId("start-over");
        startOver.setOnAction(event -> actions.goTo(1, 1));

        language.setId("language");
        explore.setId("explore");
        explore.setOnAction(event -> actions.explore());
        getChildren()
                .addAll(
                        lessons,
                        title,
                        progress,
                        gap,
                        hint,
                        startOver,
                        skip,
                        auto,
                        glossaryToggle,
                        language,
                        explore,
                        look);
        getChildren().add(getChildren().indexOf(hint), new CaseControls(model, actions));
        explore.disableProperty().bind(model.diagnosis().hiddenProperty());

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
                        model.auto().stateProperty(),
                        model.lessonProperty(),
                        model.welcomeProperty(),
                        model.challenge().lessonProperty(),
                        model.challenge().hintProperty())) {
            each.addListener(changed -> arrange());
        }
        model.puzzle().changes().forEach(each -> each.addListener(_ -> arrange()));
        arrange();
    }

    /// A narrow header hides the progress bars of the steps.
    void setNarrow(boolean isNarrow) {
        this.isNarrow = isNarrow;
        arrange();
    }

    MenuButton language() {
        return language;
    }

    /// The menu for appearance and help.
    MenuButton look() {
        return look;
    }

    /// The items of the menu *More* that belong to the lesson. A beginner needs none of them.
    List<MenuItem> menuItems() {
        List<MenuItem> items = new ArrayList<>();
        if (model.welcomeProperty().get() == null) {
            boolean isTask = model.challenge().challenge() != null || model.puzzle().isShown();
            if (!auto.isVisible()) {
                items.add(
                        item(
                                "auto-play",
                                say("Let the lesson play by itself (Auto)"),
                                model.auto()::toggle));
            }
            if (!isTask && model.diagnosis().played() == null) {
                items.add(
                        toggle(
                                "half-speed",
                                say("½ speed"),
                                model.halfSpeedProperty().get(),
                                isOn -> {
                                    model.halfSpeedProperty().set(isOn);
                                    actions.setHalfSpeed(isOn);
                                }));
            }
            if (!isTask && model.phaseProperty().get() != Phase.IDLE) {
                items.add(toggle("show-checks", say("Checks"), checks.get(), checks::set));
                items.getLast().setDisable(model.diagnosis().hiddenProperty().get());
            }
        }
        if (actions.canEdit()) {
            items.add(item("to-editor", say("Edit this lesson"), actions::edit));
        }
        return items;
    }

    private static MenuItem item(String id, String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setId(id);
        item.setOnAction(_ -> action.run());
        return item;
    }

    private static MenuItem toggle(String id, String text, boolean isOn, Consumer<Boolean> change) {
        CheckMenuItem item = new CheckMenuItem(text);
        item.setId(id);
        item.setSelected(isOn);
        item.setOnAction(_ -> change.accept(!isOn));
        return item;
    }

    /// Whether the student wants to see the facts of each step.
    ReadOnlyBooleanProperty checksProperty() {
        return checks;
    }

    /// Whether the glossary is shown.
    BooleanProperty wordsProperty() {
        return glossaryToggle.selectedProperty();
    }

    private void arrange() {
        Welcome welcome = model.welcomeProperty().get();
        lessons.setText(
                welcome == null ? "‹ " + say("Lessons") : say("All %d lessons", welcome.lessons()));
        // Hide the button until the number of lessons is known. The list is read while the window
        // opens.
        lessons.setVisible(welcome == null || welcome.lessons() > 0);
        title.setText(model.titleProperty().get());
        title.setTooltip(new Tooltip(title.getText()));
        look.setText(isNarrow ? "" : say("More"));
        auto.setSelected(model.auto().isPlaying());
        auto.setText(say("Auto"));
        auto.setTooltip(
                new Tooltip(
                        say(
                                "Let the lesson play by itself. Any input pauses it. The steps that"
                                        + " Auto plays are not stored as your work.")));
        show(auto, model.auto().stateProperty().get() != AutoModel.State.OFF);
        glossaryToggle.setText(say("Words"));

        show(progress, !isNarrow);
        // The bars take all free space, so that their area does not depend on their number.
        HBox.setHgrow(gap, isNarrow ? Priority.ALWAYS : Priority.NEVER);
        show(language, welcome != null);
        explore.setText(say("Explore freely"));
        Challenge challenge = model.challenge().challenge();
        int hints = challenge == null ? 0 : challenge.hints().size();
        boolean isPuzzle = model.puzzle().isShown();
        boolean isTask = challenge != null || isPuzzle;
        hint.setText(
                isPuzzle
                        ? model.puzzle().nextHint()
                        : hints == 0
                                ? ""
                                : say(
                                        "Hint %d of %d",
                                        model.challenge().hintProperty().get() % hints + 1, hints));
        startOver.setText(say("Start over"));
        skip.setText(say("Skip"));
        show(hint, !hint.getText().isEmpty() && !model.puzzle().isWon());
        show(startOver, isTask);
        show(skip, isPuzzle && !isNarrow);
        boolean isPlain = welcome == null && !isTask && model.diagnosis().played() == null;

        show(title, isPlain || !isNarrow);
        show(glossaryToggle, isPlain || !isNarrow);
        show(explore, !isTask || !isNarrow);
    }

    private static void show(Node node, boolean shown) {
        node.setVisible(shown);
        node.setManaged(shown);
    }
}
