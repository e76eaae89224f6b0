package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.TrialModel.Offer;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.LiveText;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The strip after the last step. It suggests an experiment, and has the controls for it. Its main
/// button continues towards the last page.
final class TrialStrip extends Strip {
    private static final double GAP = 8;
    private static final double CONTROL_GAP = 16;

    private final GlossaryPanel glossary;
    private final LessonView.Actions actions;
    private final VBox text = new VBox(GAP / 4);
    private final FlowPane row = new FlowPane(CONTROL_GAP, GAP);
    private final List<ControlBox> controls = new ArrayList<>();
    private final Button why = PanelParts.button("");

    TrialStrip(LessonModel model, GlossaryPanel glossary, LessonView.Actions actions) {
        super("trial-strip", model);
        this.glossary = glossary;
        this.actions = actions;
        getStyleClass().add(LessonStyles.STEP_STRIP);
        row.getStyleClass().add(LessonStyles.CONTROLS);
        row.setAlignment(Pos.CENTER_LEFT);
        why.setId("cause");
        why.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(why, english("Why?"));
        why.setOnAction(_ -> actions.explainCause());
        VBox.setVgrow(text, Priority.ALWAYS);
        ReviewControls review = new ReviewControls(model, actions, this).withoutReplay();
        review.setMinWidth(USE_PREF_SIZE);
        HBox.setHgrow(row, Priority.ALWAYS);
        HBox bottom = new HBox(CONTROL_GAP, review, row);
        bottom.setAlignment(Pos.BOTTOM_LEFT);
        bottom.setFillHeight(false);
        fill(new VBox(GAP, text, bottom), main);
        model.languageProperty().subscribe(this::arrange);
        model.glossaryProperty().subscribe(this::arrange);
        model.trial().offerProperty().subscribe(offer -> arrange());
        model.spokenProperty()
                .map(said -> List.of(said.text(), said.more()))
                .subscribe(this::showText);
    }

    private void arrange() {
        Offer offer = model.trial().offerProperty().get();
        main.setText(say("Continue"));
        keyHint.setText(Command.GO_ON.keyText());
        controls.clear();
        for (Control each : offer.controls()) {
            int number = controls.size() + 1;
            controls.add(new ControlBox(each, number, chosen -> pressed(number, chosen)));
        }
        row.getChildren().setAll(controls);
        markNext(1);
        showText();
    }

    /// The suggestion is the large sentence until the narrator speaks, and then its heading.
    private void showText() {
        Offer offer = model.trial().offerProperty().get();
        Sentence said = model.spokenProperty().get();
        Set<GlossaryTerm> linked = new HashSet<>();
        List<Node> parts = new ArrayList<>();
        Label heading = PanelParts.text(say("Try this"), LessonStyles.TRY_HEADING);
        if (said.isEmpty()) {
            parts.add(heading);
            parts.add(glossary.text(offer.text(), LessonStyles.SENTENCE, "try-this", linked));
        } else {
            heading.setMinWidth(USE_PREF_SIZE);
            why.setVisible(said.headline() != null);
            Node suggestion = glossary.text(offer.text(), LessonStyles.HINT, "try-this", linked);
            HBox.setHgrow(suggestion, Priority.ALWAYS);
            if (said.kind() != Sentence.Kind.PHASE) {
                parts.add(new HBox(GAP, heading, suggestion, why));
            }
            parts.addAll(narrator(glossary, "trial-sentence", linked));
        }
        text.getChildren().setAll(parts);
        StringBuilder spoken = new StringBuilder(heading.getText() + ": " + offer.text());
        spoken.append(said.isEmpty() ? "" : " " + said.text());
        int number = 0;
        for (Control each : offer.controls()) {
            spoken.append(' ').append(++number).append(": ").append(each.button()).append('.');
        }
        setAccessibleText(spoken + " " + main.getText() + ": " + keyHint.getText() + ".");
    }

    private void pressed(int number, Control control) {
        markNext(number + 1);
        actions.tryOut(control);
    }

    private void markNext(int number) {
        for (int i = 0; i < controls.size(); i++) {
            controls.get(i).setNext(i + 1 == number);
        }
    }

    /// Presses the control with this number, from 1.
    ///
    /// @return false if no control has this number
    boolean select(int number) {
        boolean isThere = number >= 1 && number <= controls.size();
        if (isThere) {
            controls.get(number - 1).press();
        }
        return isThere;
    }

    @Override
    void act() {
        model.trial().openProperty().set(false);
    }
}
