package dev.vitrine.picture.details.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.TimeAxis;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/// Draws the partitions of a member in a row of a [GroupGantt]: a lane for each partition, or a
/// ribbon whose height is their number.
final class OwnershipBars {
    /// With more partitions than this a row is a ribbon.
    static final int LANES_MAX = 16;

    private static final double ROW_MIN = 34;
    private static final double LABELLED_PITCH = 15;
    private static final double PITCH_MIN = 6;
    private static final double PITCH_MAX = 10;
    private static final double RIBBON = 30;
    private static final double NARROWEST = 1.5;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    private final DrawingBuilder drawing;
    private final GroupRows rows;
    private final TimeAxis axis;
    private final ToIntFunction<TopicPartition> hue;
    private final Palette palette;
    private final boolean ribbons;
    private final double pitch;
    private final double rowHeight;

    /// The ribbons of each row, and last that of partitions without an owner; empty for lanes.
    private final List<List<GroupRibbon.Step>> steps = new ArrayList<>();

    private int most = 1;

    /// @param room the preferred height of a row
    OwnershipBars(
            DrawingBuilder drawing,
            GroupRows rows,
            TimeAxis axis,
            double room,
            ToIntFunction<TopicPartition> hue,
            Palette palette) {
        this.drawing = drawing;
        this.rows = rows;
        this.axis = axis;
        this.hue = hue;
        this.palette = palette;
        int lanes = Math.max(1, rows.ids().size());
        this.ribbons = lanes > LANES_MAX;
        this.pitch =
                room >= lanes * LABELLED_PITCH
                        ? LABELLED_PITCH
                        : Math.clamp(Math.floor(room / lanes), PITCH_MIN, PITCH_MAX);
        this.rowHeight = ribbons ? RIBBON : Math.max(ROW_MIN, lanes * pitch);
        for (List<Hold> holds : ribbons ? rows.holds() : List.<List<Hold>>of()) {
            List<GroupRibbon.Step> rowSteps =
                    GroupRibbon.steps(
                            holds, (long) axis.fromMs(), (long) axis.toMs(), axis.nowMs());
            rowSteps.forEach(step -> most = Math.max(most, step.total()));
            steps.add(rowSteps);
        }
    }

    boolean areRibbons() {
        return ribbons;
    }

    double rowHeight() {
        return rowHeight;
    }

    /// The number of partitions in a ribbon of full height.
    int most() {
        return most;
    }

    /// Draws the partitions of one row.
    ///
    /// @param ribbon the colour of a ribbon; not used for lanes
    void draw(int row, double y, Paint ribbon) {
        if (ribbons) {
            ribbon(row, y, ribbon);
        } else {
            lanes(row, y);
        }
    }

    private void lanes(int row, double y) {
        List<Hold> holds = rows.holds().get(row);
        for (int i = holds.size() - 1; i >= 0; i--) {
            Hold hold = holds.get(i);
            if (!hold.isOpen() && hold.toMs() < axis.fromMs()) {
                break;
            }
            long until = hold.until(axis.nowMs());
            if (axis.shows(hold.fromMs(), until)) {
                int lane = rows.ids().indexOf(hold.id());
                double x = axis.clampedX(hold.fromMs());
                double width = Math.max(NARROWEST, axis.clampedX(until) - x);
                span(hold, new Box(x, y + lane * pitch, width, pitch - 2));
            }
        }
        for (Hold hold : rows.open().get(row)) {
            int lane = rows.ids().indexOf(hold.id());
            laneElement(hold, row, new Box(axis.left(), y + lane * pitch, axis.width(), pitch));
        }
    }

    private void span(Hold hold, Box at) {
        Paint paint = Paint.of(Colour.hue(hue.applyAsInt(hold.id())));
        if (hold.ownership() == Ownership.UNOWNED) {
            paint = Paint.of(Colour.WARNING);
        }
        drawing.add(new Shape.Cells(at, at.width(), 1, look(hold.ownership()), paint, GROUND));
        if (hold.ownership() != Ownership.OWNED || pitch < LABELLED_PITCH) {
            return;
        }
        String text = drawing.fit(hold.id().toString(), at.width() - 8, TextStyle.SMALL);
        if (!text.isEmpty()) {
            Colour colour = palette.letterOn(paint);
            drawing.label(at.x() + 4, at.centreY(), text, TextStyle.SMALL, colour, paint);
        }
    }

    static Shape.Look look(Ownership ownership) {
        return switch (ownership) {
            case OWNED -> Shape.Look.SOLID;
            case REVOKING -> Shape.Look.HATCHED;
            case PAUSED -> Shape.Look.BARRED;
            case UNOWNED -> Shape.Look.OPEN;
        };
    }

    /// The text in the legend.
    static String word(Ownership ownership) {
        return switch (ownership) {
            case OWNED -> say("owned");
            case REVOKING -> say("being revoked");
            case PAUSED -> say("paused");
            case UNOWNED -> say("no owner");
        };
    }

    private void laneElement(Hold hold, int row, Box lane) {
        String who =
                hold.memberId().isEmpty()
                        ? say("no owner")
                        : rows.rows().get(row).last().name() + ", " + word(hold.ownership());
        drawing.add(
                new DrawnElement(
                        "groups-lane-" + hold.id(),
                        DrawnElement.Role.PARTITION,
                        hold.id().toString(),
                        hold.ownership().name(),
                        say(
                                        "%s: %s for %s",
                                        hold.id(),
                                        who,
                                        NumberFormats.duration(hold.lengthMs(axis.nowMs())))
                                + previousOwnerText(hold),
                        lane,
                        new Subject.OfPartition(hold.id().topic(), hold.id().partition())));
    }

    /// The tooltip suffix that names the previous owner; empty if that is unknown.
    private String previousOwnerText(Hold now) {
        Hold hold = rows.lastEnded().get(now.id());
        if (hold == null) {
            return "";
        }
        Integer row = rows.rowOf().get(hold.memberId());
        String state = word(hold.ownership());
        String time = NumberFormats.duration(hold.lengthMs(axis.nowMs()));
        return "; "
                + (row == null
                        ? say("before that, %s for %s", state, time)
                        : say(
                                "before that, %s by %s for %s",
                                state, rows.rows().get(row).last().name(), time));
    }

    private void ribbon(int row, double y, Paint paint) {
        for (GroupRibbon.Step step : steps.get(row)) {
            double x = axis.clampedX(step.fromMs());
            double width = Math.max(NARROWEST, axis.clampedX(step.toMs()) - x);
            double base = y + rowHeight;
            for (Map.Entry<Ownership, Integer> part : step.counts().entrySet()) {
                double height = (double) part.getValue() / most * rowHeight;
                base -= height;
                drawing.add(
                        new Shape.Cells(
                                new Box(x, base, width, height),
                                width,
                                1,
                                look(part.getKey()),
                                paint,
                                GROUND));
            }
        }
    }
}
