package dev.vitrine.ui.still;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.run.RunData;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.film.RunPart;
import dev.vitrine.ui.run.StillRecords;
import dev.vitrine.ui.slide.PlayedLesson;
import dev.vitrine.ui.slide.StillSnapshots;
import dev.vitrine.ui.web.PageFormat;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/// Draws the stage of a lesson's window frame by frame, with its own time and size. On the JavaFX
/// thread.
final class LessonFrames {

    private final LessonLayout layout;
    private final ReceivedRecords received;
    private final Side left;
    private final @Nullable Side right;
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

    LessonFrames(LessonLayout layout, PlayedLesson played) {
        this.layout = layout;
        this.received = played.received();
        this.left = new Side(played::data);
        this.right = played.sides() == null ? null : new Side(played::rightData);
    }

    /// Shows the present state.
    void show(Snapshot snapshot, Snapshot onRight) {

        readFrom(side -> side.present);
        left.clients = snapshot.clients().stream().filter(ClientView::inApp).toList();
        if (right != null) {
            right.clients = onRight.clients().stream().filter(ClientView::inApp).toList();
        }
        layout.showRight(onRight);
        shown = Frame.still(snapshot, StillSnapshots.laterMs(snapshot));
        layout.show(shown);
    }

    /// Reads the records from the frames of a clip from now on.
    void beginClip() {
        readFrom(Side::past);
    }

    /// Shows a frame of a clip in the next drawing.
    void show(Frame frame) {
        Frame onRight = right == null || frame.right() == null ? null : right.show(frame.right());
        shown = left.show(frame).withRight(onRight);
        layout.show(shown.at(shown.frameMs(), frameMs));
    }

    /// The frame that the next drawing shows. For any thread that has waited for [#show].
    Frame shown() {
        return shown;
    }

    private void readFrom(Function<Side, RecordContents> contents) {
        layout.setRecords(contents.apply(left), received);
        if (right != null) {
            layout.setRightRecords(contents.apply(right));
        }
    }

    /// Advances the time by one frame, and draws that frame.
    Drawing next() {
        frameMs += RunPart.FRAME_MS;
        return draw(DrawingView.TRAVEL_MS);
    }

    /// Sets the format of the next frames.
    void use(PageFormat next) {
        format = next;
        layout.setNarrow(next == PageFormat.NARROW);
    }

    /// Draws the stage with no animation in progress. The next frames begin from this picture.
    Drawing still(PageFormat in) {
        use(in);
        return draw(0);
    }

    private Drawing draw(double travelMs) {
        layout.frame(shown.at(shown.frameMs(), frameMs));
        layout.stage().setTravelMs(travelMs);
        return StillRecords.settled(
                () -> layout.stage().drawingAt(format.width(), format.height(right != null)));
    }
}
