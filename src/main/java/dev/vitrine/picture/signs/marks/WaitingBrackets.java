package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Draws brackets at the records that a group has not read yet: at those that it has committed
/// anyway, and at those that wait for it.
record WaitingBrackets(SignLines lines, Box line, Readings readings) {
    private static final double HOOK = 5;
    private static final double WIDTH = 1.5;
    private static final double GAP = 12;

    /// @param position the group's mark in its line; null for none
    void draw(StageOptions options, @Nullable Box position) {
        if (options.explains(Term.COMMITTED_OFFSET)) {
            onlyCommitted(position);
        }
        // Records wait for a closed group also in a lesson that has no word for it yet.
        boolean isAway = options.explains(Term.COMMITTED_OFFSET) && !readings.reader().hasOwner();
        if (options.explains(Term.LAG) || isAway) {
            waiting(options, position);
        }
    }

    private void onlyCommitted(@Nullable Box position) {
        List<Cell> cells = readings.cells().stream().filter(readings::isOnlyCommitted).toList();
        if (cells.isEmpty()) {
            return;
        }
        Reader reader = readings.reader();
        String count = count(Math.max(reader.passed(), reader.knownFrom()), reader.committed());
        draw(
                Sign.UNREAD,
                Ink.WARNING_TEXT,
                List.of(say("%s committed, but not done", count), say("%s not done", count)),
                cells,
                position);
    }

    private void waiting(StageOptions options, @Nullable Box position) {
        Reader reader = readings.reader();
        long from = Math.max(readings.next(), reader.committed());
        long to = lines.log().row().log().highWatermark();
        List<Cell> cells =
                readings.cells().stream()
                        .filter(cell ->
                                from <= cell.offset() && cell.offset() < to && readings.gets(cell))
                        .toList();
        if (from >= 0 && !cells.isEmpty()) {
            // Beside the rule for commits, "waiting" would read as "not fetched yet".
            boolean isAboutWork =
                    options.refersTo(reader.meaning(Sign.COMMIT_RULE, Ink.TEXT, lines.replica()));
            String count = count(from, to);
            String text = isAboutWork ? say("%s not done", count) : say("%s waiting", count);
            // The lag counts deleted records, too.
            long deleted =
                    readings.cells().stream()
                            .filter(cell ->
                                    from <= cell.offset() && cell.state() == RecordState.DELETED)
                            .count();
            List<String> texts =
                    deleted > 0 && lines.track().window().shows(from)
                            ? List.of(say("%s (+ %s deleted)", text, deleted), text)
                            : List.of(text);
            if (from == reader.committed() && explainsLag(options, lines.replica())) {
                String sum =
                        say(
                                "end %s − committed %s = lag %s",
                                NumberFormats.grouped(to),
                                NumberFormats.grouped(from),
                                NumberFormats.grouped(to - from));
                texts = List.of(sum, text);
            }
            draw(Sign.LAG, reader.textInk(), texts, cells, position);
        }
    }

    /// Whether the texts refer to the lag of a log, and to the end from which it is computed.
    static boolean explainsLag(StageOptions options, Subject replica) {
        return options.refersTo(SignMeaning.of(Sign.LAG, Ink.TEXT, replica))
                && options.refersTo(SignMeaning.of(Sign.HIGH_WATERMARK, Ink.TEXT, replica));
    }

    /// The records between two offsets. Outside the row each offset counts as one.
    private String count(long from, long to) {
        ReplicaView log = lines.log().row().log();
        long first = Math.max(from, log.logStartOffset());
        long end = Math.min(to, log.logEndOffset());
        long others =
                readings.cells().stream()
                        .filter(cell ->
                                first <= cell.offset()
                                        && cell.offset() < end
                                        && (!readings.gets(cell) || readings.isDeadLetter(cell)))
                        .count();
        return NumberFormats.grouped(end - first - others);
    }

    /// @param texts the first one that fits is written
    private void draw(
            Sign sign, Ink ink, List<String> texts, List<Cell> cells, @Nullable Box position) {
        long from = cells.getFirst().offset();
        long to = cells.getLast().offset() + 1;
        Box span = lines.at(line, from, to);
        for (String text : texts) {
            double width = lines.drawing().width(text, TextStyle.STRONG);
            for (Box place : places(span, width, position)) {
                if (lines.takeUnwanted(place)) {
                    Tint on = lines.track().on();
                    lines.drawing()
                            .label(place.x(), place.centreY() + 1, text, TextStyle.STRONG, ink, on);
                    if (place.y() > line.y() && cells.stream().anyMatch(this::isRepeated)) {
                        bracketAround(place, span, ink);
                    } else {
                        bracket(span, ink);
                    }
                    Reader reader = readings.reader();
                    lines.drawing()
                            .sign(
                                    lines.log().row().id(sign.word() + "-" + reader.group().name()),
                                    text,
                                    span.union(place),
                                    reader.meaning(sign, ink, lines.replica()).at(from, to));
                    return;
                }
            }
        }
    }

    private List<Box> places(Box span, double width, @Nullable Box position) {
        List<Box> places = new ArrayList<>();
        Box middle = SignLines.in(line, Math.rint(span.centreX() - width / 2), width);
        if (position == null || position.right() + GAP <= middle.x()) {
            places.add(middle);
        } else {
            places.add(SignLines.in(line, position.right() + GAP, width));
        }
        places.add(SignLines.in(line, span.x(), width));
        Box spare = lines.spare();
        if (spare != null) {
            places.add(SignLines.in(spare, middle.x(), width));
        }
        return places;
    }

    /// Its mark, such as "×2", has the whole height of the line.
    private boolean isRepeated(Cell cell) {
        return readings.of(cell).size() > 1;
    }

    /// Draws the two halves of a bracket in the line of its text.
    private void bracketAround(Box text, Box span, Ink ink) {
        if (span.x() < text.x() - HOOK) {
            double y = Math.rint(text.centreY()) + 1;
            half(span.x(), text.x() - HOOK, y, ink);
            half(span.right(), text.right() + HOOK, y, ink);
        }
    }

    private void half(double hook, double end, double y, Ink ink) {
        lines.drawing()
                .add(
                        new Shape.Path(
                                List.of(hook, hook, end),
                                List.of(y - HOOK, y, y),
                                WIDTH,
                                Tint.of(ink),
                                Shape.Dash.SOLID));
    }

    private void bracket(Box span, Ink ink) {
        double y = span.y();
        lines.drawing()
                .add(
                        new Shape.Path(
                                List.of(span.x(), span.x(), span.right(), span.right()),
                                List.of(y - HOOK, y, y, y - HOOK),
                                WIDTH,
                                Tint.of(ink),
                                Shape.Dash.SOLID));
    }
}
