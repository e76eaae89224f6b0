package dev.vitrine.ui.still;

import dev.vitrine.export.film.RunPart;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.export.web.PageFormat;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.RunData;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.course.StepOnStage;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/// Draws the stage of a lesson for its page, frame by frame and without a window. On the JavaFX
/// thread.
final class LessonFrames implements DrawingSource {
    private final LessonModel model = new LessonModel();
    private final StageLayout layout = new StageLayout();
    private final StepOnStage step = new StepOnStage(model, layout);
    private final FontMeasure measure = new FontMeasure();

    /// Null for a lesson with one cluster.
    private final @Nullable SidesLayout sides;

    private final Side left;
    private final @Nullable Side right;
    private @Nullable Subject selection;
    private Frame shown = Frame.EMPTY;
    private long frameMs;
    private PageFormat format = PageFormat.WIDE;

    /// The records of one cluster, in the present and at the replayed moment.
    private static final class Side {

        final RecordContents present;
        RunData replayed;

        /// The clients of the last still picture.
        List<ClientView> clients = List.of();

        Side(Supplier<RunData> data) {
            this.present = StillRecords.of(data);
            this.replayed = data.get();
        }

        RecordContents past() {
            return StillRecords.of(() -> replayed);
        }

        Frame show(Frame frame) {
            replayed = Objects.requireNonNull(frame.moment().recorded());
            return frame.with(StillSnapshots.withClients(frame.snapshot(), clients));
        }
    }

    /// @param library in the language of the lesson
    LessonFrames(PlayedLesson played, LessonLibrary library) {
        Texts.use(library.phrases());
        model.languageProperty().set(library.phrases());
        model.glossaryProperty().set(library.glossary());
        layout.setReceived(played.received());
        left = new Side(played::data);
        SideHistory both = played.sides();
        if (both == null) {
            right = null;
            sides = null;
        } else {
            right = new Side(played::rightData);
            sides = new SidesLayout(layout, both, right.present, played.receivedOnRight());
        }
    }

    /// The state of the lesson, from which the stage takes its labels and controls.
    LessonModel model() {
        return model;
    }

    void follow(ViewDirective.Resolved directive) {
        step.follow(directive);
        if (directive.selected() != null) {
            selection = StepOnStage.selectionOf(directive);
        }
    }

    /// Shows the present state.
    void show(Snapshot snapshot, Snapshot onRight) {
        readFrom(side -> side.present);
        left.clients = snapshot.clients().stream().filter(ClientView::inApp).toList();
        if (right != null && sides != null) {
            right.clients = onRight.clients().stream().filter(ClientView::inApp).toList();
            sides.showRight(onRight);
        }
        shown = Frame.still(snapshot, StillSnapshots.laterMs(snapshot));
    }

    /// Reads the records from the frames of a clip from now on.
    void beginClip() {
        readFrom(Side::past);
    }

    /// Shows a frame of a clip in the next drawing.
    void show(Frame frame) {
        Frame onRight = right == null || frame.right() == null ? null : right.show(frame.right());
        shown = left.show(frame).withRight(onRight);
    }

    /// The frame that the next drawing shows. For any thread that has waited for [#show].
    Frame shown() {
        return shown;
    }

    private void readFrom(Function<Side, RecordContents> contents) {
        layout.setContents(contents.apply(left));
        if (right != null && sides != null) {
            sides.setRightContents(contents.apply(right));
        }
    }

    /// Advances the time by one frame, and draws that frame.
    Drawing next() {
        frameMs += RunPart.FRAME_MS;
        DrawingInput input = prepare(DrawingInput.TRAVEL_MS);
        Drawing drawn = source().draw(input, measure);
        return source().awaitsRecords() ? settled(input) : drawn;
    }

    /// Sets the format of the next frames, and takes the options of the model's step.
    void use(PageFormat next) {
        format = next;
        layout.setNarrow(next == PageFormat.NARROW);
        step.showOptions(false);
    }

    /// Draws the stage with no animation in progress. The next frames begin from this picture.
    Drawing still(PageFormat in) {
        use(in);
        return settled(prepare(0));
    }

    private Drawing settled(DrawingInput input) {
        return StillRecords.settled(() -> source().draw(input, measure));
    }

    /// Gives the shown frame to the layouts, and returns their input.
    private DrawingInput prepare(double travelMs) {
        Frame now = shown.at(shown.frameMs(), frameMs);
        var _ = layout.show(now);
        if (sides != null && now.right() != null) {
            var _ = sides.showRight(now.right());
        }
        return input(format.width(), format.height(right != null), travelMs, Theme.LIGHT.palette());
    }

    /// The picture in words.
    String description() {
        return source().description(
                        input(
                                format.width(),
                                format.height(right != null),
                                0,
                                Theme.LIGHT.palette()));
    }

    private DrawingInput input(double width, double height, double travelMs, Palette palette) {
        return new DrawingInput(
                shown.snapshot(),
                shown.nowMs(),
                width,
                height,
                travelMs,
                selection,
                RecordHighlight.NONE,
                step.pointedOut(),
                palette,
                frameMs);
    }

    private DrawingSource source() {
        return sides == null ? layout : sides;
    }

    @Override
    public String id() {
        return source().id();
    }

    @Override
    public String describe(Snapshot any) {
        return source().describe(shown.snapshot());
    }

    /// Draws the shown state at rest, in another size or theme.
    @Override
    public Drawing draw(DrawingInput asked, TextMeasure letters) {
        return source().draw(input(asked.width(), asked.height(), 0, asked.palette()), letters);
    }
}
