package dev.vitrine.ui.still;

import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.ValueMarks;
import dev.vitrine.ui.console.StageLight;
import dev.vitrine.ui.course.StepOnStage;
import dev.vitrine.ui.lesson.SmallScreen;
import dev.vitrine.ui.lesson.StageRoom;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws the stage of a lesson as a [StillWindow] on a small screen has it, without a window. On
/// the JavaFX thread.
final class StillStage {
    private final LessonModel model = new LessonModel();
    private final StageLayout layout = new StageLayout();
    private final StepOnStage step = new StepOnStage(model, layout);
    private final TextMeasure measure;
    private final SmallScreen screen;
    private final ReceivedRecords history;

    /// Null for a lesson with one cluster.
    private final @Nullable SidesLayout sides;

    private @Nullable Subject selection;

    /// The state on the stage. It stays while a diagnosis hides the cluster.
    private Snapshot shown = Snapshot.EMPTY;

    /// @param scale screen pixels per pixel of the drawing
    /// @param visible the part of the drawing that is on the screen
    record Picture(Drawing drawing, Box visible, double scale) {}

    /// @param library in the language of the lesson
    /// @param isLecture whether the screen is a projector
    StillStage(PlayedLesson played, LessonLibrary library, boolean isLecture, TextMeasure measure) {
        this.measure = measure;
        model.languageProperty().set(library.phrases());
        model.setLecture(isLecture);
        history = played.received();
        layout.setContents(StillRecords.of(played::data));
        SideHistory both = played.sides();
        sides =
                both == null
                        ? null
                        : new SidesLayout(
                                layout,
                                both,
                                StillRecords.of(played::rightData),
                                played.receivedOnRight());
        screen = new SmallScreen(model, sides != null, library::glossary);
    }

    LessonModel model() {
        return model;
    }

    void follow(ViewDirective.Resolved directive) {
        step.follow(directive);
        if (directive.selected() != null) {
            selection = StepOnStage.selectionOf(directive);
        }
    }

    /// Sets the state of the next drawings.
    void show(PlayedLesson.State state) {
        LessonMoments.hidePorts(model);
        layout.setReceived(RepeatableSnapshot.received(history, state.left(), state.varies()));
        if (sides != null) {
            sides.showRight(state.right());
        }
        if (!model.diagnosis().isHidden()) {
            shown = state.left();
        }
    }

    Picture draw() {
        step.showOptions(false);
        StageRoom room =
                screen.stage((width, height) ->
                        sides == null
                                ? layout.detail(shown, width, height, measure)
                                : sides.detail(shown, width, height, measure));
        DrawingInput input =
                new DrawingInput(
                        shown,
                        StillSnapshots.laterMs(shown),
                        room.width(),
                        room.height(),
                        0,
                        selection,
                        RecordHighlight.NONE,
                        step.pointedOut(),
                        Theme.LIGHT.palette(),
                        DrawingInput.NO_PULSE);
        DrawingSource source = sides == null ? layout : sides;
        Drawing drawn = StillRecords.settled(() -> source.draw(input, measure));
        List<OutputValue> lit =
                ValueMarks.of(model).lit(model.references().outputsProperty().get());
        return new Picture(
                lit.isEmpty() ? drawn : StageLight.withRings(drawn, lit),
                new Box(0, 0, room.width(), room.height()),
                room.scale());
    }
}
