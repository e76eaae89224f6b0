package dev.vitrine.ui.export;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.ui.run.StillRecords;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws the stage with a line below it that shows the time and the latest event. Films use it.
public final class DatedStage implements DrawingSource {
    public static final String TIME = "film-time";

    private static final double LINE_HEIGHT = 34;
    private static final double MARGIN = 16;

    /// How long an event is shown.
    private static final long NEWS_MS = 2_000;

    private final StageLayout stage = new StageLayout();
    private final long startMs;
    private Snapshot shown = Snapshot.EMPTY;
    private @Nullable RecordedMoment moment;

    /// @param startMs when the run began: times are counted from there
    /// @param level the zoom level; null for the closest one at which everything fits
    public DatedStage(long startMs, @Nullable ZoomLevel level) {
        this.startMs = startMs;
        stage.choose(level);
    }

    /// Lets the stage read the contents of records from a recording. Returns this object.
    public DatedStage withRecordsOf(Recording recording) {
        RecordedRun run = new RecordedRun(recording);
        // A press handler makes the stage explorable. Such a stage shows the records wherever they
        // fit.
        stage.setOnPress(_ -> false);
        stage.setContents(
                StillRecords.of(() -> {
                    if (moment == null || moment.ms() != shown.atMs()) {
                        moment =
                                new RecordedMoment(
                                        run, shown.atMs(), shown, recording.ledgerAt(shown.atMs()));
                    }
                    return moment;
                }));
        return this;
    }

    @Override
    public String id() {
        return "film";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return stage.describe(snapshot);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        double top = input.height() - LINE_HEIGHT;
        shown = input.snapshot();
        Drawing above = StillRecords.settled(() -> stage.draw(above(input, top), measure));
        DrawingBuilder drawing = new DrawingBuilder(measure);
        above.shapes().forEach(drawing::add);
        above.elements().forEach(drawing::add);
        line(input, new Box(0, top, input.width(), LINE_HEIGHT), drawing);
        return drawing.drawing(input.width(), input.height());
    }

    private static DrawingInput above(DrawingInput input, double height) {
        return new DrawingInput(
                input.snapshot(),
                input.nowMs(),
                input.width(),
                height,
                input.travelMs(),
                input.selection(),
                input.highlight(),
                input.pointedOut(),
                input.palette(),
                input.frameMs());
    }

    private void line(DrawingInput input, Box box, DrawingBuilder drawing) {
        Paint panel = Paint.of(Colour.PANEL);
        drawing.add(new Shape.Plate(box, 0, panel, null, 0, Shape.Dash.SOLID));
        String time = NumberFormats.minutes(input.nowMs() - startMs, 1);
        double right =
                drawing.label(
                        MARGIN, box.centreY(), time, TextStyle.MONO_LARGE, Colour.TEXT, panel);
        drawing.add(new DrawnElement(TIME, DrawnElement.Role.NOTE, time, "", time, box));
        ActivityLine last = news(input);
        if (last != null) {
            double left = right + MARGIN;
            String words =
                    drawing.fit(say(last.message()), box.right() - MARGIN - left, TextStyle.TITLE);
            drawing.label(left, box.centreY(), words, TextStyle.TITLE, colour(last), panel);
        }
    }

    private static @Nullable ActivityLine news(DrawingInput input) {
        List<ActivityLine> story = input.snapshot().activity();
        ActivityLine last = story.isEmpty() ? null : story.getLast();
        return last == null || input.nowMs() - last.atMs() > NEWS_MS ? null : last;
    }

    private static Colour colour(ActivityLine line) {
        return switch (line.severity()) {
            case PLAIN -> Colour.MUTED;
            case GOOD -> Colour.GOOD_TEXT;
            case WARNING -> Colour.WARNING_TEXT;
            case BAD -> Colour.DANGER_TEXT;
        };
    }
}
