package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.DeliveryState;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.ShareState;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.words.TransactionPart;

import java.util.List;
import java.util.stream.Stream;

/// Draws a share group's delivery state, holder and delivery count below each record.
///
/// ```text
/// share group kitchen ─────────────────
/// (locked)     (done)       (free)
///  Cook1        Cook2
///  delivery 2   delivery 1   delivery 1
/// ```
///
/// On a tight stage, a single pill shows the holder or the state, and the count if it is above 1.
record ShareMarks(LinesAroundLog lines, StageScene scene, GroupView group) {

    private static final double SPACING = 6;

    /// @param first the index of the group's first line
    void draw(int first, List<Cell> cells) {
        SharedPartition partition = group.shares().of(lines.log().row().log().id());
        boolean isWhole = lines.heights().ofShareGroup() == MarkRoom.SHARE_LINES;
        if (isWhole) {
            caption(lines.below(first));
        }
        for (CellRun<ShareSpan> run : CellRun.of(cells, cell -> partition.at(cell.offset()))) {
            if (run.value().hasRecords() && isWhole) {
                drawFullState(first + 1, run);
            } else if (run.value().hasRecords()) {
                drawCompactState(first, run);
            }
        }
        if (isWhole) {
            cells.stream()
                    .filter(cell -> isNew(cell, partition))
                    .forEach(cell -> free(first + 1, cell));
        }
        if (isWhole && scene.shows(Sign.DELIVERIES)) {
            cells.reversed().stream()
                    .filter(cell -> partition.at(cell.offset()) != null)
                    .findFirst()
                    .ifPresent(last ->
                            nameCounts(lines.below(first + MarkRoom.SHARE_LINES - 1), last));
        }
    }

    /// Whether the record is available and was never delivered. False for a transactional record,
    /// whose availability depends on a setting of the group.
    private static boolean isNew(Cell cell, SharedPartition partition) {
        return cell.state() == RecordState.COMMITTED
                && cell.part() == TransactionPart.NONE
                && partition.startOffset() >= 0
                && cell.offset() >= partition.startOffset()
                && (partition.spans().isEmpty()
                        || cell.offset() >= partition.spans().getLast().to());
    }

    private void free(int line, Cell cell) {
        Box box = lines.at(lines.below(line), cell.offset(), cell.offset() + 1);
        String word = say("free");
        if (drawing().width(word, TextStyle.SMALL_STRONG) <= box.width() && lines.take(box)) {
            write(box, Colour.MUTED, lines.track().on(), word);
        }
    }

    private void caption(Box line) {
        Box cells = lines.track().box();
        Box box = LinesAroundLog.in(line, cells.x(), cells.width());
        if (lines.take(box)) {
            Colour colour = ClientColours.colour(group);
            String text =
                    drawing()
                            .fit(
                                    say("share group %s", lines.nameOf(group.name())),
                                    box.width() - SPACING,
                                    TextStyle.STRONG);
            double end =
                    drawing()
                            .label(
                                    box.x(),
                                    box.centreY(),
                                    text,
                                    TextStyle.STRONG,
                                    colour,
                                    lines.track().on());
            double y = Math.round(box.centreY());
            drawing()
                    .add(
                            new Shape.Line(
                                    end + SPACING,
                                    y,
                                    box.right(),
                                    y,
                                    1,
                                    Paint.mix(colour, 0.4, Colour.CARD)));
        }
    }

    /// Adds the caption "deliveries" after the last count, if the cells are too narrow to include
    /// that word.
    private void nameCounts(Box line, Cell last) {
        Box cell = lines.track().cell(last.offset());
        String word = "← " + say("deliveries");
        Box box =
                LinesAroundLog.in(
                        line, cell.right() + SPACING / 2, drawing().width(word, TextStyle.STRONG));
        if (!hasWideCells() && lines.take(box)) {
            drawing()
                    .label(
                            box.x(),
                            box.centreY(),
                            word,
                            TextStyle.STRONG,
                            Colour.MUTED,
                            lines.track().on());
        }
    }

    private boolean hasWideCells() {
        return drawing().width(say("delivery %s", 0), TextStyle.STRONG)
                <= lines.track().window().cellWidth();
    }

    private void drawFullState(int line, CellRun<ShareSpan> run) {
        ShareSpan span = run.value();
        Box top = at(line, run);
        Box count = at(line + 2, run);
        if (!lines.take(top.union(count))) {
            return;
        }
        pill(top, span, say(span.word()));
        write(
                at(line + 1, run),
                state(span).colour(),
                lines.track().on(),
                state(span).byWhom(scene.names()));
        describe(state(span).sign(), state(span).colour(), top.union(at(line + 1, run)), run);
        if (scene.shows(Sign.DELIVERIES)) {
            Colour colour = span.deliveries() > 1 ? Colour.WARNING_TEXT : Colour.MUTED;
            write(
                    count,
                    colour,
                    lines.track().on(),
                    hasWideCells()
                            ? say("delivery %s", span.deliveries())
                            : span.deliveries() + "×");
            describe(Sign.DELIVERIES, colour, count, run);
        }
    }

    private void drawCompactState(int line, CellRun<ShareSpan> run) {
        ShareSpan span = run.value();
        Box above = lines.above();
        Box box =
                line >= lines.heights().count() && above != null
                        ? lines.at(above, run.from(), run.to())
                        : at(line, run);
        if (lines.take(box)) {
            String word = span.isLocked() ? lines.nameOf(span.client()) : say(span.word());
            String count = span.deliveries() + "×";
            boolean hasCount =
                    span.deliveries() > 1
                            || scene.refersTo(
                                    state(span)
                                            .meaning(Sign.DELIVERIES, lines.replica())
                                            .at(run.from(), run.to()));
            if (hasCount) {
                pill(box, span, word + " " + count, count);
            } else {
                pill(box, span, word);
            }
            describe(state(span).sign(), state(span).colour(), box, run);
            if (hasCount) {
                describe(Sign.DELIVERIES, state(span).colour(), box, run);
            }
        } else {
            Sign sign = state(span).sign();
            lines.addIfReferenced(
                    scene.note(
                                    lines.log().row().id(sign.word() + "-" + group.name())
                                            + "-"
                                            + run.from(),
                                    Note.Look.PILL,
                                    state(span)
                                            .meaning(sign, lines.replica())
                                            .at(run.from(), run.to()),
                                    say(span.message()),
                                    say(span.word()))
                            .after(new Range(run.from(), run.to())));
        }
    }

    private Box at(int line, CellRun<ShareSpan> run) {
        return lines.at(lines.below(line), run.from(), run.to());
    }

    private void pill(Box box, ShareSpan span, String... forms) {
        Colour colour = state(span).colour();
        boolean isFilled = span.isLocked() || span.state() == DeliveryState.ARCHIVED;
        Paint fill = Paint.of(isFilled ? colour : Colour.CARD);
        Shape.Dash dash =
                span.state() == DeliveryState.AVAILABLE ? Shape.Dash.DASHED : Shape.Dash.SOLID;
        drawing().add(new Shape.Plate(box, box.height() / 2, fill, Paint.of(colour), 1, dash));
        write(box.inset(1), isFilled ? Colour.CARD : colour, fill, forms);
    }

    /// Draws the first form that fits, or else the last form shortened.
    private void write(Box box, Colour colour, Paint on, String... forms) {
        TextStyle small = TextStyle.SMALL_STRONG;
        String text =
                Stream.of(forms)
                        .filter(each -> drawing().width(each, small) <= box.width())
                        .findFirst()
                        .orElseGet(() ->
                                drawing().fitName(forms[forms.length - 1], box.width(), small));
        TextStyle style =
                drawing().width(text, TextStyle.STRONG) + SPACING <= box.width()
                        ? TextStyle.STRONG
                        : small;
        if (!text.isEmpty()) {
            drawing().labelCentred(box.centreX(), box.centreY(), text, style, Paint.of(colour), on);
        }
    }

    private ShareState state(ShareSpan span) {
        return new ShareState(group, span);
    }

    private void describe(Sign sign, Colour colour, Box box, CellRun<ShareSpan> run) {
        ShareSpan span = run.value();
        String count = say("delivery %s", span.deliveries());
        SignMeaning meaning =
                SignMeaning.of(
                        sign,
                        colour,
                        new Subject.OfGroup(group.name()),
                        new Subject.OfClient(span.client()),
                        lines.replica());
        lines.describe(
                lines.log().row().id(sign.word() + "-" + group.name()) + "-" + run.from(),
                sign == Sign.DELIVERIES ? count : say(span.message()),
                say("share group %s", lines.nameOf(group.name()))
                        + "\n"
                        + say(span.message())
                        + "\n"
                        + count,
                box,
                meaning.at(run.from(), run.to()));
    }

    private DrawingBuilder drawing() {
        return lines.drawing();
    }
}
