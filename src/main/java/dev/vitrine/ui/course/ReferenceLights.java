package dev.vitrine.ui.course;

import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.ReferenceModel;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.input.MouseEvent;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Colours each reference in the lesson's text like its element on the stage, and highlights the
/// reference while the mouse is over that element. Use it only on the JavaFX thread.
final class ReferenceLights {
    private final LessonModel lesson;
    private final ReferenceModel references;
    private final DrawingView stage;

    private ReferenceLights(LessonModel lesson, DrawingView stage) {
        this.lesson = lesson;
        this.references = lesson.references();
        this.stage = stage;
    }

    static void install(LessonModel lesson, DrawingView stage) {
        ReferenceLights lights = new ReferenceLights(lesson, stage);
        stage.setOnDrawn(lights::update);
        stage.addEventHandler(MouseEvent.MOUSE_MOVED, lights::light);
        stage.addEventHandler(
                MouseEvent.MOUSE_EXITED, _ -> lights.references.litProperty().set(null));
    }

    private void light(MouseEvent event) {
        List<DrawnElement> elements = stage.drawing().elements();
        references
                .litProperty()
                .set(
                        ReferencedElements.at(
                                event.getX(), event.getY(), lesson.shownReferences(), elements));
    }

    /// Updates the colours after each new drawing. A reference keeps its colour while its element
    /// is missing.
    private void update() {
        Map<Reference, Colour> before = references.coloursProperty().get();
        Map<Reference, Colour> colours = new HashMap<>();
        for (Reference each : lesson.stageReferences()) {
            ReferencedElements named = ReferencedElements.of(each, stage.drawing().elements());
            colours.put(
                    each,
                    named.elements().isEmpty()
                            ? before.getOrDefault(each, Colour.TEXT)
                            : named.colour());
        }
        if (!colours.equals(before)) {
            references.coloursProperty().set(colours);
        }
    }
}
