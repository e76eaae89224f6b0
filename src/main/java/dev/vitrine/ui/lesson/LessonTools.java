package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.presenter.AutoModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.LanguageButton;
import dev.vitrine.ui.command.Tools;
import dev.vitrine.ui.draw.AutoInputs;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.ResponsiveRow;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The tools of the lesson view: the title, the progress, and the buttons of a task.
public final class LessonTools {
    private final LessonModel model;
    private final Label title = new Label();
    private final StepBars progress;
    private final Region gap = Tools.gap();
    private final CaseControls cases;
    private final Button hint;
    private final Button startOver;
    private final Button skip;
    private final ToggleButton auto;
    private final ToggleButton glossary;
    private final LanguageButton language;

    /// The nodes that a narrow toolbar has no room for.
    private final Set<Node> leftOut = new HashSet<>();

    public LessonTools(LessonModel model, LessonView.Actions actions, CommandSet commands) {
        this.model = model;
        progress = new StepBars(model, actions);
        cases = new CaseControls(model, actions);
        // More bars leave less room for the title.
        title.getStyleClass().addAll(Styles.TITLE, LessonStyles.STEP_POSITION);
        title.setMinWidth(60);
        title.setTooltip(new Tooltip());
        // The bars take all free space, so that their area does not depend on their number.
        HBox.setHgrow(progress, Priority.ALWAYS);
        hint = commands.button(Command.HINT);
        startOver = commands.button(Command.START_OVER);
        skip = commands.button(Command.SKIP);
        auto = commands.toggle(Command.AUTO);
        LiveText.setText(auto, english("Auto"));
        LiveText.setTip(
                auto,
                english(
                        "Let the lesson play by itself. Any input pauses it. The steps that Auto"
                                + " plays are not stored as your work."));
        AutoInputs.exempt(auto);
        glossary = commands.toggle(Command.GLOSSARY);
        language = new LanguageButton(commands);
        cases.setMinWidth(Region.USE_PREF_SIZE);
        List<Observable> changes =
                new ArrayList<>(
                        List.of(
                                model.languageProperty(),
                                model.phaseProperty(),
                                model.titleProperty(),
                                model.auto().stateProperty(),
                                model.lessonProperty(),
                                model.welcomeProperty(),
                                model.challenge().lessonProperty(),
                                model.challenge().hintProperty()));
        changes.addAll(model.puzzle().changes());
        changes.forEach(each ->
                each.addListener(_ -> {
                    arrange();
                    commands.refresh();
                    ResponsiveRow.fitAround(title);
                }));
        arrange();
    }

    public Tools tools() {
        return new Tools(
                List.of(
                        title, progress, gap, cases, hint, startOver, skip, auto, glossary,
                        language),
                Stream.of(progress, glossary, skip, title, startOver)
                        .map(this::leavingOut)
                        .toList());
    }

    private Consumer<Boolean> leavingOut(Node node) {
        return taken -> {
            if (taken ? leftOut.add(node) : leftOut.remove(node)) {
                arrange();
            }
        };
    }

    /// The text of the button for the next hint; empty if the task has none, or if there is no
    /// task.
    public static String nextHint(LessonModel model) {
        if (model.puzzle().isShown()) {
            return model.puzzle().isWon() ? "" : model.puzzle().nextHint();
        }
        Challenge challenge = model.challenge().challenge();
        int hints = challenge == null ? 0 : challenge.hints().size();
        return hints == 0
                ? ""
                : say("Hint %d of %d", model.challenge().hintProperty().get() % hints + 1, hints);
    }

    private void arrange() {
        title.setText(model.titleProperty().get());
        title.getTooltip().setText(title.getText());
        hint.setText(nextHint(model));
        show(title, true);
        show(progress, true);
        show(gap, !progress.isVisible());
        show(hint, !hint.getText().isEmpty());
        show(startOver, model.isTask());
        show(skip, model.puzzle().isShown());
        show(auto, model.auto().stateProperty().get() != AutoModel.State.OFF);
        show(glossary, true);
        show(language, model.welcomeProperty().get() != null);
    }

    private void show(Node node, boolean isWanted) {
        PanelParts.show(node, isWanted && !leftOut.contains(node));
    }
}
