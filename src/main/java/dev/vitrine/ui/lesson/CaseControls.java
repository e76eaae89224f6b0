package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.model.NumberInput;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.beans.Observable;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;

import java.util.List;

/// The part of the header for a diagnosis: the number of the case, and after the answer *Why?*.
final class CaseControls extends HBox {
    private static final NumberInput CASES = NumberInput.ofCount(1, Diagnosis.NUMBER_MAX);

    private final LessonModel model;
    private final Label name = new Label();
    private final TextField number = new TextField();
    private final Label rejection = PanelParts.label("", PanelStyles.REJECTION);
    private final Button start = new Button();
    private final Button why = new Button();

    CaseControls(LessonModel model, LessonView.Actions actions) {
        this.model = model;
        getStyleClass().add("v-case");
        number.setId("case-number");
        rejection.setId("case-refusal");
        number.setOnAction(event -> start.fire());
        start.setId("start-case");
        start.setOnAction(event -> {
            if (isOtherNumber()) {
                actions.chooseCase(CASES.read(number.getText()).intValueExact());
            }
        });
        why.setId("why-cause");
        why.setOnAction(event -> actions.showWhy());
        getChildren().addAll(name, number, rejection, start, why);
        model.lessonProperty()
                .subscribe(_ -> {
                    Diagnosis played = model.diagnosis().played();
                    number.setText(played == null ? "" : Integer.toString(played.number()));
                    arrange();
                });
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.stepProperty(),
                        model.diagnosis().hiddenProperty(),
                        number.textProperty())) {
            each.addListener(changed -> arrange());
        }
    }

    private boolean isOtherNumber() {
        Diagnosis played = model.diagnosis().played();
        return played != null
                && CASES.parse(number.getText())
                        .filter(typed -> typed.intValueExact() != played.number())
                        .isPresent();
    }

    private void arrange() {
        Diagnosis played = model.diagnosis().played();
        PanelParts.show(this, played != null);
        if (played == null) {
            return;
        }
        name.setText(say("Case"));
        number.setAccessibleText(say("The number of your case"));
        start.setText(say("Start this case"));
        why.setText(say("Why?"));
        boolean isAnswered =
                !model.diagnosis().isHidden()
                        && model.phaseProperty().get() != Phase.FAILED
                        && model.stepProperty().get() > played.faultStep();
        rejection.setText(CASES.explanation(number.getText()));
        PanelParts.show(rejection, CASES.parse(number.getText()).isEmpty());
        PanelParts.show(start, isOtherNumber());
        PanelParts.show(why, isAnswered && !isOtherNumber());
    }
}
