package dev.vitrine.export.film;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.OffscreenRenderer;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TextMeasure;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.util.Objects;
import java.util.function.Function;

/// Draws a frame of a run's film: the stage, the sentence, the phases and the time. On the JavaFX
/// thread.
public final class DatedStage implements DrawingSource {
    private final StageLayout stage = new StageLayout();
    private final CaptionedStage captioned = new CaptionedStage(stage);
    private final long startMs;
    private Frame shown = Frame.EMPTY;

    /// @param startMs when the run began: times are counted from there
    /// @param level the zoom level; null for the closest one at which everything fits
    public DatedStage(long startMs, @Nullable ZoomLevel level) {
        this.startMs = startMs;
        stage.choose(level);
    }

    /// Lets the stage read the contents of records from its frames. Returns this object.
    public DatedStage withRecords() {
        // A press handler makes the stage explorable. Such a stage shows the records wherever they
        // fit.
        stage.setOnPress(_ -> false);
        stage.setContents(StillRecords.of(() -> Objects.requireNonNull(shown.moment().recorded())));
        return this;
    }

    /// Takes the frame for the next drawing. Its state comes with the input of [#draw].
    public void show(Frame frame) {
        shown = frame;
        var _ = stage.show(frame);
    }

    /// Returns a function that paints the frames of a film, one after the other.
    public Function<Frame, BufferedImage> painter(
            FilmPlan plan, @Nullable Subject selection, Theme theme) {
        OffscreenRenderer renderer =
                new OffscreenRenderer(this, selection, theme, plan.width(), plan.height(), 1);
        return frame -> {
            show(frame);
            return Picture.pixels(renderer.frame(frame.snapshot(), frame.nowMs(), frame.frameMs()));
        };
    }

    @Override
    public String id() {
        return captioned.id();
    }

    @Override
    public String describe(Snapshot snapshot) {
        return captioned.describe(snapshot);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        captioned.say(Caption.of(shown), NumberFormats.minutes(input.nowMs() - startMs, 1));
        return StillRecords.settled(() -> captioned.draw(input, measure));
    }
}
