package dev.vitrine.picture.sides;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.SettingChange;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.Shift;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// Draws two stages side by side, or stacked in a narrow window. Each stage has its setting as a
/// heading, and a strip below both lists the differences. The input holds the snapshot of the left
/// cluster. The ids of the right stage's elements begin with `right-`.
public final class SidesLayout implements DrawingSource {
    /// The size at which both stages have room, in pixels at 100 %.
    public static final double WIDTH = 1_280;

    public static final double HEIGHT = 500;

    /// The height reserved for a heading, which also uses the free space at the top of its stage.
    private static final double HEADING = 20;

    private static final double MARGIN = 16;

    /// The minimum height of a stacked stage. If the window has less space, the picture scrolls.
    private static final double STACKED_MIN = 240;

    /// The height that the stages cannot use.
    public static final double AROUND = HEADING + DifferenceStrip.HEIGHT;

    /// The clusters report their counts at different moments. So the table waits until the counts
    /// have not changed for a while, in the pulse's time.
    private static final long QUIET_MS = 400;

    private static final long WAIT_MS_MAX = 1_500;

    private final StageLayout left;
    private final StageLayout right = new StageLayout();
    private final SideHistory history;
    private Snapshot onRight = Snapshot.EMPTY;
    private Differences shown = new Differences(List.of(), List.of());
    private Differences newest = shown;
    private long changedAtMs;
    private long waitsSinceMs;

    /// The bounds of the right stage, or of the lower stage when stacked.
    private Box second = new Box(0, 0, 0, 0);

    /// The height of the window's controls below the strip; 0 in a lesson.
    private double below;

    /// @param left the left stage; the right stage copies its options
    /// @param contents the record contents of the right cluster
    /// @param received the received records of the right cluster
    public SidesLayout(
            StageLayout left,
            SideHistory history,
            RecordContents contents,
            ReceivedRecords received) {
        this.left = left;
        this.history = history;
        right.setContents(contents);
        right.setReceived(received);
    }

    /// Lets the user explore both stages, in the window with all panels.
    ///
    /// @param controlsHeight the height to keep free below the strip
    public void explore(double controlsHeight) {
        below = controlsHeight;
        right.setOnPress(element -> !isRecord(element) && left.pressed(element));
    }

    /// The right stage ignores clicks on records, because the panel would show the left cluster's
    /// record, which may differ.
    private static boolean isRecord(DrawnElement element) {
        return element.role() == DrawnElement.Role.RECORD || element.value() instanceof RecordLink;
    }

    @Override
    public boolean pressed(DrawnElement element) {
        return (second.contains(element.bounds().centreX(), element.bounds().centreY())
                        ? right
                        : left)
                .pressed(element);
    }

    @Override
    public boolean isButton(DrawnElement element) {
        return left.isButton(element);
    }

    @Override
    public boolean moved(Gesture gesture) {
        return below > 0 && left.moved(gesture);
    }

    /// Replaces the source of the right stage's record contents.
    public void setRightContents(RecordContents contents) {
        right.setContents(contents);
    }

    /// Sets the right cluster's state for the next drawings.
    public void showRight(Snapshot snapshot) {
        var _ = showRight(Frame.still(snapshot, snapshot.atMs()));
    }

    /// Sets the right cluster's frame for the next drawings.
    ///
    /// @return whether the caller must redraw the stage
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public boolean showRight(Frame frame) {
        boolean isNew = frame.snapshot() != onRight;
        onRight = frame.snapshot();
        return right.show(frame) || isNew;
    }

    @Override
    public String id() {
        return "sides";
    }

    @Override
    public String describe(Snapshot snapshot) {
        SideBySide sides = history.sides();
        return say(
                "Two clusters: %s on the left, %s on the right",
                DifferenceStrip.text(sides.left()), DifferenceStrip.text(sides.right()));
    }

    @Override
    public String description(DrawingInput input) {
        right.followOptions(left);
        List<String> lines = new ArrayList<>(List.of(describe(input.snapshot()) + "."));
        left.description(input).lines().forEach(line -> lines.add(say("Left side") + ", " + line));
        right.description(input.with(onRight))
                .lines()
                .forEach(line -> lines.add(say("Right side") + ", " + line));
        List<Differences.Row> rows = history.between(input.snapshot(), onRight).different();
        lines.add(rows.isEmpty() ? say("Nothing differs") + "." : say("What differs") + ":");
        rows.forEach(row -> lines.add(DifferenceStrip.sentence(row, left.options().names()) + "."));
        return String.join("\n", lines);
    }

    @Override
    public boolean awaitsRecords() {
        return left.awaitsRecords() || right.awaitsRecords();
    }

    @Override
    public boolean isMoving() {
        return left.isMoving() || right.isMoving() || !shown.equals(newest);
    }

    /// The sum of [StageLayout#detail] for both stages; -1 if the width is too small for them.
    public int detail(Snapshot snapshot, double width, double height, TextMeasure measure) {
        right.followOptions(left);
        double half = Math.floor(width / 2);
        return width < WIDTH
                ? -1
                : left.detail(snapshot, half, height - AROUND, measure)
                        + right.detail(onRight, half, height - AROUND, measure);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        right.followOptions(left);
        right.choose(left.chosen());
        boolean isStacked = left.isNarrow();
        double half = isStacked ? input.width() : Math.floor(input.width() / 2);
        double room = Math.max(0, input.height() - AROUND - below);
        DrawingInput one =
                new DrawingInput(
                        input.snapshot(),
                        Math.max(input.nowMs(), onRight.atMs()),
                        half,
                        isStacked
                                ? Math.max(STACKED_MIN, Math.floor((room - 2 * HEADING) / 2))
                                : room,
                        input.travelMs(),
                        input.selection(),
                        input.highlight(),
                        input.pointedOut(),
                        input.palette(),
                        input.frameMs());
        Drawing first = left.draw(one, measure);
        Drawing other = right.draw(one.with(onRight), measure);
        compare(input);

        DrawingBuilder drawing = new DrawingBuilder(measure);
        double heading = isStacked ? HEADING + MARGIN : HEADING;
        second =
                isStacked
                        ? new Box(0, heading + first.height(), half, heading + other.height())
                        : new Box(
                                half,
                                0,
                                half,
                                heading
                                        + Math.max(
                                                one.height(),
                                                Math.max(first.height(), other.height())));
        new Shift(0, heading).copy(first, "", drawing);
        new Shift(second.x(), second.y() + heading).copy(other, "right-", drawing);
        double bottom = second.bottom();
        SideBySide sides = history.sides();
        // The texts speak of left and right, also when the clusters are stacked.
        heading(
                drawing,
                MARGIN,
                0,
                half,
                isStacked ? say("Left side") : sides.leftTitle(),
                sides.left());
        heading(
                drawing,
                second.x() + MARGIN,
                second.y(),
                half,
                isStacked ? say("Right side") : sides.rightTitle(),
                sides.right());
        drawing.add(
                new Shape.Line(
                        second.x(),
                        second.y(),
                        half,
                        isStacked ? second.y() : bottom,
                        1,
                        Paint.of(Colour.CARD_BORDER)));
        new DifferenceStrip(
                        drawing,
                        new Box(0, bottom, input.width(), DifferenceStrip.HEIGHT),
                        left.options().names())
                .draw(
                        sides,
                        shown,
                        history.actionsBefore(input.nowMs()),
                        history.partedAtMs(input.nowMs(), !shown.different().isEmpty()));
        double end = bottom + DifferenceStrip.HEIGHT;
        if (below > 0) {
            drawing.add(
                    new Shape.Plate(
                            new Box(0, end, input.width(), below),
                            0,
                            Paint.of(Colour.PANEL),
                            null,
                            0,
                            Shape.Dash.SOLID));
            try (var _ = drawing.as(ShapeKey.of("panels"))) {
                drawing.label(
                        MARGIN,
                        end + below / 2,
                        drawing.fit(
                                say("Panels and console: left cluster"),
                                input.width() / 3,
                                TextStyle.BODY),
                        TextStyle.BODY,
                        Colour.MUTED,
                        Paint.of(Colour.PANEL));
            }
        }
        return drawing.drawing(input.width(), end + below);
    }

    /// Updates the table from the snapshots that the stages show.
    private void compare(DrawingInput input) {
        Differences now = history.between(input.snapshot(), onRight);
        long frameMs = input.frameMs();
        if (shown.equals(newest)) {
            waitsSinceMs = frameMs;
        }
        if (!now.equals(newest)) {
            newest = now;
            changedAtMs = frameMs;
        }
        if (input.isStill()
                || frameMs - changedAtMs >= QUIET_MS
                || frameMs - waitsSinceMs >= WAIT_MS_MAX) {
            shown = now;
        }
    }

    private static void heading(
            DrawingBuilder drawing,
            double x,
            double top,
            double width,
            String title,
            SettingChange change) {
        try (var _ = drawing.as(ShapeKey.of("heading-" + title))) {
            Paint ground = Paint.of(Colour.STAGE);
            double y = top + 18;
            double end =
                    title.isEmpty()
                            ? x
                            : drawing.label(
                                            x,
                                            y,
                                            drawing.fit(title, width / 2, TextStyle.HEADING),
                                            TextStyle.HEADING,
                                            Colour.TEXT,
                                            ground)
                                    + 10;
            String text =
                    drawing.fit(
                            DifferenceStrip.text(change),
                            x + width - end - 3 * MARGIN,
                            TextStyle.MONO_LARGE);
            drawing.badge(
                    end,
                    y,
                    22,
                    text,
                    TextStyle.MONO_LARGE,
                    Colour.TEXT,
                    Paint.of(Colour.CARD),
                    Paint.of(Colour.ACCENT),
                    Shape.Dash.SOLID);
        }
    }
}
