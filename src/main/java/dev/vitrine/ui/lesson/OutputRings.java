package dev.vitrine.ui.lesson;

import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.ValueMarks;
import dev.vitrine.ui.console.StageLight;

import javafx.beans.Observable;

import java.util.List;

/// Highlights values of a step's output with rings on the stage. The value that the student points
/// at gets rings. If there is none, the values that stand out in the output get them.
record OutputRings(LessonModel model, StageLight light) {
    static void install(LessonModel model, StageLight light) {
        OutputRings rings = new OutputRings(model, light);
        for (Observable each :
                List.of(
                        model.references().pointedProperty(),
                        model.references().outputsProperty(),
                        model.references().allProperty(),
                        model.narrationProperty(),
                        model.explanationProperty(),
                        model.questionProperty(),
                        model.selectedProperty())) {
            each.addListener(changed -> rings.show());
        }
    }

    private void show() {
        OutputValue pointed = model.references().pointedProperty().get();
        ShownQuestion asked = model.questionProperty().get();
        List<OutputValue> lit =
                ValueMarks.of(model).lit(model.references().outputsProperty().get());
        // While a question waits for the output, explaining a value would reveal the answer.
        OutputValue explained = asked != null && asked.waitsForOutput() ? null : pointed;
        light.showAll(pointed == null ? lit : List.of(pointed), explained);
    }
}
