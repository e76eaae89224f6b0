package dev.vitrine.picture.gallery;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextMeasure;

/// The stage during a transition to the next less detailed zoom level, frozen.
///
/// @param afterMs the time since the transition started
record MidTransition(ZoomLevel from, long afterMs) implements DrawingSource {
    @Override
    public String id() {
        return "stage";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return Stages.detailed().describe(snapshot);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        StageLayout stage = Stages.detailed(from);
        stage.draw(at(input, 0), measure);
        stage.zoom(-1);
        stage.draw(at(input, 0), measure);
        return stage.draw(at(input, afterMs), measure);
    }

    private static DrawingInput at(DrawingInput input, long frameMs) {
        return new DrawingInput(
                input.snapshot(),
                input.nowMs(),
                input.width(),
                input.height(),
                DrawingInput.TRAVEL_MS,
                input.selection(),
                input.highlight(),
                input.pointedOut(),
                input.palette(),
                frameMs);
    }
}
