package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws a tick at each record that a group has read once. If several members have read in the row,
/// each member's run of records gets one tick and the member's name.
record ReadTicks(LinesAroundLog lines, Box line, ReadCells readings) {
    private static final double PLACE = 16;
    private static final double TICK = 11;
    private static final double PADDING = 4;

    /// Reserves space for the ticks, so that other signs avoid it if they can.
    void reserveSpace() {
        boolean isShared = readings.isShared();
        for (CellRun<String> run : runs()) {
            if (isShared) {
                lines.reserveForTick(lines.at(line, run.from(), run.to()));
            }
            for (long offset = run.from(); offset < run.to(); offset++) {
                lines.reserveForTick(place(offset));
            }
        }
    }

    /// Whether another sign occupies the space of the last tick. The remaining ticks would then
    /// understate how far the group has read.
    boolean wouldEndEarly() {
        List<CellRun<String>> runs = runs();
        return !runs.isEmpty()
                && !readings.isShared()
                && !lines.taken().isFree(place(runs.getLast().to() - 1));
    }

    void draw(Note all) {
        if (line.height() == 0 || runs().isEmpty()) {
            lines.addIfReferenced(all);
            return;
        }
        boolean isShared = readings.isShared();
        // Beside unlabelled ticks, a name without a tick would look like a different sign.
        boolean allFit = runs().stream().allMatch(run -> fits(run, PADDING));
        double around = allFit ? PADDING : PLACE + 2 * PADDING;
        for (CellRun<String> run : runs()) {
            if (!isShared || !fits(run, around) || !drawNamedRun(run)) {
                ticks(run);
            }
        }
    }

    private List<CellRun<String>> runs() {
        return CellRun.of(readings.cells(), this::onlyReader);
    }

    private @Nullable String onlyReader(Cell cell) {
        List<Read> reads = readings.of(cell);
        return reads.size() == 1 ? reads.getFirst().consumer() : null;
    }

    private Box place(long offset) {
        double width = Math.min(PLACE, lines.track().window().cellWidth());
        return LinesAroundLog.in(line, lines.track().cell(offset).centreX() - width / 2, width);
    }

    private void ticks(CellRun<String> run) {
        for (long offset = run.from(); offset < run.to(); offset++) {
            Box box = place(offset);
            if (lines.take(box)) {
                tick(box.centreX());
                describe(box, new CellRun<>(run.value(), offset, offset + 1));
            }
        }
    }

    /// The bounds of a member's run, with a margin for the line between two members.
    private Box stretch(CellRun<String> run) {
        Box cells = lines.at(line, run.from(), run.to());
        return LinesAroundLog.in(
                line, cells.x() + TakenPlaces.APART, cells.width() - 2 * TakenPlaces.APART);
    }

    private boolean fits(CellRun<String> run, double around) {
        double letters = lines.drawing().width(lines.nameOf(run.value()), TextStyle.STRONG);
        return letters + around <= stretch(run).width();
    }

    /// Draws a run as a plate with the member's name.
    ///
    /// @return false if another sign occupies the space
    private boolean drawNamedRun(CellRun<String> run) {
        DrawingBuilder drawing = lines.drawing();
        Box box = stretch(run);
        String name = lines.nameOf(run.value());
        double letters = drawing.width(name, TextStyle.STRONG);
        if (!lines.take(box)) {
            return false;
        }
        GroupProgress progress = readings.progress();
        Paint on = lines.track().on();
        Paint edge = Paint.of(progress.colour());
        drawing.add(new Shape.Plate(box, box.height() / 2, null, edge, 1, Shape.Dash.SOLID));
        double lead = letters + PLACE + 2 * PADDING <= box.width() ? PLACE : 0;
        double x = box.centreX() - (lead + letters) / 2;
        if (lead > 0) {
            tick(x + TICK / 2);
        }
        drawing.label(x + lead, box.centreY(), name, TextStyle.STRONG, progress.textColour(), on);
        describe(box, run);
        return true;
    }

    private void tick(double x) {
        double half = TICK / 2;
        double y = line.centreY();
        lines.drawing()
                .add(
                        new Shape.Path(
                                List.of(x - half, x - half / 4, x + half),
                                List.of(y, y + half * 0.7, y - half * 0.7),
                                2.2,
                                Paint.of(readings.progress().textColour()),
                                Shape.Dash.SOLID));
    }

    private void describe(Box box, CellRun<String> run) {
        GroupProgress progress = readings.progress();
        String group = progress.group().name();
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.READ,
                        progress.textColour(),
                        new Subject.OfGroup(group),
                        new Subject.OfClient(run.value()),
                        lines.replica());
        lines.describe(
                lines.log().row().id("read-" + group) + "-" + run.from(),
                say("read"),
                say("Read by %s", lines.nameOf(run.value())),
                box,
                meaning.at(run.from(), run.to()));
    }
}
