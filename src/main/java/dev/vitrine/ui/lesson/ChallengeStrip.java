package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.Result;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.glossary.KeptFocus;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.panel.PanelParts;

import javafx.beans.Observable;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The strip below the stage in a challenge: the goal, what the test does and finds, a hint, and
/// the button that runs the test.
final class ChallengeStrip extends Strip {
    private static final double LINE_GAP = 8;
    private static final double FOUND_GAP = 3;
    private static final double BUTTON_GAP = 12;

    private final ChallengeModel challenge;
    private final GlossaryPanel glossary;
    private final LessonView.Actions actions;
    private final VBox text = new VBox(LINE_GAP);
    private final Button second = new Button();

    ChallengeStrip(LessonModel model, GlossaryPanel glossary, LessonView.Actions actions) {
        super("challenge-strip", model);
        this.challenge = model.challenge();
        this.glossary = glossary;
        this.actions = actions;
        second.setId("second-button");
        second.getStyleClass().add(LessonStyles.SECOND);
        second.setOnAction(event -> actSecond());
        second.setMinSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        VBox buttons = new VBox(BUTTON_GAP, second, main);
        buttons.setAlignment(Pos.BOTTOM_RIGHT);
        ScrollPane scroll = new ScrollPane(text);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("v-quiet");
        fill(scroll, buttons);
        hideDuringAuto(buttons);
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.glossaryProperty(),
                        model.nextProperty(),
                        model.auto().announcementProperty(),
                        challenge.lessonProperty(),
                        challenge.stateProperty(),
                        challenge.results(),
                        challenge.hintProperty(),
                        challenge.eventProperty(),
                        model.spokenProperty())) {
            each.addListener(changed -> arrange());
        }
        arrange();
    }

    private void arrange() {
        Lesson lesson = challenge.lessonProperty().get();
        Challenge now = challenge.challenge();
        if (lesson == null || now == null) {
            text.getChildren().clear();
            return;
        }
        State state = challenge.stateProperty().get();
        Set<GlossaryTerm> linked = new HashSet<>();
        List<Node> parts = new ArrayList<>();
        String sentence =
                state == State.CHANGING
                        ? announcementOr(challenge.sentence())
                        : challenge.sentence();
        if (model.spokenProperty().get().isEmpty()) {
            parts.add(glossary.text(sentence, LessonStyles.GOAL, "goal", linked));
        } else {
            parts.addAll(narrator(glossary, "goal", linked));
        }
        if (!challenge.hasVerdict() && challenge.eventProperty().get().isEmpty()) {
            String about = lesson.chapters().getFirst().title();
            parts.add(glossary.text(about, LessonStyles.HINT, "about-test", linked));
        }
        if (state == State.PASSED && !lesson.learnt().isEmpty()) {
            parts.add(new LearntList(lesson.learnt()));
        } else {
            challenge.results().forEach(each -> parts.add(row(each)));
        }
        int hint = challenge.hintProperty().get();
        if (hint > 0 && state != State.PASSED) {
            String words = say("Hint %d of %d", hint, now.hints().size()) + ": ";
            parts.add(
                    glossary.text(
                            words + now.hints().get(hint - 1),
                            LessonStyles.ONCE_MORE,
                            "hint-text",
                            linked));
        }
        KeptFocus.onTerm(text, parts);
        arrangeButtons(state);
        setAccessibleText(spoken(parts));
    }

    private Node row(Result result) {
        Label mark = new Label(result.sign());
        mark.setMinWidth(Region.USE_PREF_SIZE);
        mark.getStyleClass()
                .add(
                        switch (result.verdict()) {
                            case OPEN, SO_FAR -> LessonStyles.HINT;
                            case HOLDS -> LessonStyles.RIGHT;
                            case FAILS -> LessonStyles.WRONG;
                        });
        VBox words = new VBox(FOUND_GAP, PanelParts.text(result.text(), LessonStyles.FACT));
        if (!result.found().isEmpty()) {
            String id = "found-" + result.id().replace('.', '-');
            Set<GlossaryTerm> unlinked = glossary.allTerms();
            words.getChildren()
                    .add(glossary.text(result.found(), LessonStyles.WRONG, id, unlinked));
        }
        HBox.setHgrow(words, Priority.ALWAYS);
        return new HBox(10, mark, words);
    }

    private String spoken(List<Node> parts) {
        List<String> lines = new ArrayList<>();
        if (challenge.stateProperty().get() == State.PASSED) {
            lines.add(say("Test passed") + ".");
        }
        for (Node part : parts) {
            if (part instanceof LinkedText words) {
                lines.add(words.getText());
            } else if (part instanceof LearntList learnt) {
                lines.add(learnt.getAccessibleText());
            }
        }
        challenge.results().forEach(each -> lines.add(each.text() + " " + each.found()));
        return String.join(" ", lines) + " " + main.getText() + ": " + keyHint.getText() + ".";
    }

    // ---- buttons -------------------------------------------------------------------------------

    private void arrangeButtons(State state) {
        String next = model.nextProperty().get();
        main.setText(
                switch (state) {
                    case STARTING, CHANGING, TESTING -> say("Run the test");
                    case FAILED, BROKEN -> say("Run the test again");
                    case PASSED -> say("Next: %s", next);
                });
        keyHint.setText(Command.GO_ON.keyText());
        main.setDisable(state == State.STARTING || state == State.TESTING);
        main.setVisible(state != State.PASSED || !next.isEmpty());
        second.setText(
                say(state == State.PASSED ? "Save this run…" : "See what happened to the records"));
        second.setVisible(state == State.PASSED || state == State.FAILED);
    }

    @Override
    void act() {
        // Take the focus now. The focused setting will be disabled, and would pass the focus to
        // another button.
        requestFocus();
        switch (challenge.stateProperty().get()) {
            case STARTING, TESTING -> {}
            case CHANGING -> actions.runTest();
            case FAILED, BROKEN -> actions.tryAgain();
            case PASSED -> actions.startNext();
        }
    }

    private void actSecond() {
        if (challenge.stateProperty().get() == State.PASSED) {
            actions.saveRun();
        } else {
            actions.showRecords();
        }
    }
}
