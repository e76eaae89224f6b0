package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.picture.frames.grid.Readers.Reading;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;

import java.util.List;

/// Shows in a row of a group what is committed and what waits. All bars have the same scale. While
/// the lag is small, each record that waits is a square.
final class LagBars {

    private static final double SQUARE_PITCH = 14;
    private static final double SQUARE_PITCH_MIN = 6;
    private static final double HEIGHT = 18;
    private static final double LOW_HEIGHT = 8;
    private static final double LOW_WIDTH = 22;
    private static final double AIR = 4;

    /// Keeps the committed offset and the lag from reading as one number.
    private static final double APART = 24;

    /// The most that the committed records take of a tall row's bar.
    private static final double COMMITTED_SHARE_MAX = 0.7;

    /// In a narrower column a low row has only the number.
    private static final double LOW_BAR_FROM = 128;

    private final Grid grid;
    private final long lagMax;
    private final double committedWidth;

    LagBars(Grid grid) {
        this.grid = grid;
        this.lagMax =
                grid.frame().groups().stream()
                        .flatMap(place -> place.readers().rows().values().stream())
                        .mapToLong(Reading::lag)
                        .reduce(1, Math::max);
        long committedMax =
                grid.frame().rows().stream()
                        .mapToLong(row -> row.partition().logEnd())
                        .reduce(10, Math::max);
        this.committedWidth = widest(say("committed %s", grouped(committedMax))) + 3 * AIR;
    }

    /// What the lag takes at the right of a low row.
    double lowWidth(Box column) {
        return numberWidth() + lowBar(column);
    }

    private double numberWidth() {
        return widest(grouped(lagMax)) + 2 * AIR;
    }

    /// All digits count as the widest one, so that little moves when a number changes.
    private double widest(String text) {
        return Math.ceil(grid.above().width(text.replaceAll("\\d", "4"), TextStyle.STRONG));
    }

    private static double lowBar(Box column) {
        return column.width() >= LOW_BAR_FROM ? LOW_WIDTH + AIR : 0;
    }

    void draw(Readers group, Reading reading, GridRow row, Box column, Tint on) {
        Box cells = row.cells(column);
        Tint hue = Tint.of(Ink.hue(grid.scene().hue(row.partition().id())));
        if (row.isTall()) {
            tall(group, reading, row, cells, hue, on);
        } else {
            low(reading, row, cells, hue, on);
        }
    }

    private void tall(Readers group, Reading reading, GridRow row, Box cells, Tint hue, Tint on) {
        Box line =
                new Box(cells.x(), Math.floor(cells.centreY() - HEIGHT / 2), cells.width(), HEIGHT);
        double forNumber = row.hasSecondLine() ? 0 : numberWidth();
        double most = Math.min(line.width() * COMMITTED_SHARE_MAX, line.width() - forNumber - AIR);
        double pole = line.x() + Math.floor(Math.min(committedWidth, most));
        Note committed = reading.committed();
        if (committed != null && reading.lag() < 0) {
            grid.placer().add(committed, List.of(Place.leftIn(line, on)));
        } else if (committed != null) {
            Tint pale = Tint.mix(group.ink(), 0.1, on);
            Box done = new Box(line.x(), line.y(), pole - line.x(), HEIGHT);
            grid.above().add(new Shape.Plate(done, AIR, pale, null, 0, Shape.Dash.SOLID));
            grid.above()
                    .add(
                            new Shape.Line(
                                    pole,
                                    line.y() - 1,
                                    pole,
                                    line.bottom() + 1,
                                    2,
                                    Tint.of(group.ink())));
            Box words = new Box(done.x() + AIR, done.y(), done.width() - 2 * AIR, HEIGHT);
            grid.placer().add(committed, List.of(Place.rightIn(words, pale)));
        }
        Note waiting = reading.waiting();
        if (waiting == null || reading.lag() <= 0) {
            return;
        }
        Box rest = new Box(pole + AIR, line.y(), line.right() - pole - AIR, HEIGHT);
        double side = SQUARE_PITCH - 2;
        bar(
                reading.lag(),
                new Box(rest.x(), rest.centreY() - side / 2, rest.width() - forNumber, side),
                hue,
                on);
        // Beside another note, a bare number would read as a part of it.
        List<Place> places =
                row.hasSecondLine()
                        ? List.of(
                                new Place(row.secondLine(cells), rest.x(), on),
                                Place.rightIn(row.words(cells), on))
                        : List.of(Place.rightIn(rest, on));
        grid.placer().add(waiting, places);
    }

    private void low(Reading reading, GridRow row, Box cells, Tint hue, Tint on) {
        Box words = new Box(cells.x(), cells.y(), cells.width() - lowBar(cells), cells.height());
        Note waiting = reading.waiting();
        if (waiting != null) {
            grid.placer().add(waiting.shortest(), List.of(Place.rightIn(words, on)));
            Box room =
                    new Box(
                            cells.right() - LOW_WIDTH,
                            cells.centreY() - LOW_HEIGHT / 2,
                            LOW_WIDTH,
                            LOW_HEIGHT);
            bar(lowBar(cells) > 0 ? reading.lag() : 0, room, hue, on);
        }
        Note committed = reading.committed();
        if (committed != null && committed.isNamed()) {
            // A bare number would read as the lag.
            Box left =
                    new Box(
                            words.x(),
                            words.y(),
                            words.width() - numberWidth() - APART,
                            words.height());
            Box below =
                    new Box(
                            words.x(),
                            words.centreY() + TextStyle.STRONG.height() / 2,
                            words.width(),
                            row.height() / 2 - TextStyle.STRONG.height() / 2);
            grid.placer()
                    .add(
                            committed.longest(),
                            List.of(
                                    Place.rightIn(left, on),
                                    Place.leftIn(
                                            row.lineBelow(words).findFirst().orElse(below), on)));
        }
    }

    private void bar(long lag, Box room, Tint hue, Tint on) {
        if (lag <= 0 || room.width() <= 0) {
            return;
        }
        double unit = Math.min(SQUARE_PITCH, room.width() / lagMax);
        if (unit >= SQUARE_PITCH_MIN) {
            double pitch = Math.floor(unit);
            Box first = new Box(room.x(), room.y(), pitch - 2, room.height());
            grid.above().add(new Shape.Cells(first, pitch, (int) lag, Shape.Look.SOLID, hue, on));
        } else {
            Box bar =
                    new Box(room.x(), room.y(), Math.max(2, Math.floor(lag * unit)), room.height());
            grid.above().add(new Shape.Plate(bar, 2, hue, null, 0, Shape.Dash.SOLID));
        }
    }
}
