package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;
import java.util.Optional;

/// Draws a frame with words around some records of a replica: those that are committed or not, that
/// no other broker has, or that it copied to be in sync again. Each is shown only while a text
/// refers to it.
record FramedRecords(LogSigns signs) {
    private static final double AIR = 2;
    private static final double RADIUS = 7;
    private static final double EDGE = 2.5;

    /// From the cells to below their offsets.
    private static final double FOOT = RecordMeasures.READ + RecordMeasures.OFFSETS;

    void draw() {
        Replication replication = signs.replication();
        PartitionView partition = replication.partition();
        ReplicaView log = signs.log();
        long end = log.logEndOffset();
        if (signs.isLeader() && replication.content().isUp(log.node())) {
            frame(
                    Sign.COMMITTED_RECORDS,
                    new Range(log.logStartOffset(), log.highWatermark()),
                    Ink.GOOD_TEXT,
                    say("committed: can be read"),
                    say("committed"));
            frame(
                    Sign.UNCOMMITTED_RECORDS,
                    new Range(log.highWatermark(), end),
                    Ink.WARNING_TEXT,
                    say("written, but nobody can read yet"),
                    say("not committed"));
        }
        frame(
                Sign.ONLY_COPY,
                new Range(replication.onlyCopyFrom(log), end),
                Ink.DANGER_TEXT,
                say("only on this broker"),
                say("only here"));
        Range copied = partition.past().caughtUp().get(log.node());
        if (copied != null && copied.to() <= end && partition.isr().contains(log.node())) {
            frame(
                    Sign.CAUGHT_UP,
                    copied,
                    Ink.GOOD_TEXT,
                    say("copied: in sync again"),
                    say("copied"));
        }
    }

    /// @param texts the longest first
    private void frame(Sign sign, Range range, Ink ink, String... texts) {
        Box cells = signs.cells(range.from(), range.to()).orElse(null);
        if (cells == null || !signs.replication().isNamed(sign, signs.log().node())) {
            return;
        }
        DrawingBuilder drawing = signs.drawing();
        Box frame = cells.inset(-AIR);
        Box box = frame;
        for (String text : texts) {
            Optional<Box> place = place(sign, cells, frame, drawing.pillWidth(text));
            if (place.isPresent()) {
                Box at = place.get();
                box = frame.union(drawing.pill(at.centreX(), at.centreY(), text, ink, true));
                break;
            }
        }
        drawing.add(new Shape.Plate(frame, RADIUS, null, Tint.of(ink), EDGE, Shape.Dash.SOLID));
        signs.sign(
                sign.word(), texts[0], box, signs.meaning(sign, ink).at(range.from(), range.to()));
    }

    /// After the frame, or else below the offsets, or above the frame.
    private Optional<Box> place(Sign sign, Box cells, Box frame, double width) {
        FreeRoom room = signs.room();
        double height = DrawingBuilder.PILL_HEIGHT;
        double rightmost = room.area().right() - width - AIR;
        double x = Math.max(room.area().x(), Math.min(frame.centreX() - width / 2, rightmost));
        Box below = new Box(x, cells.bottom() + FOOT + AIR, width, height);
        Box after = new Box(frame.right() + 2 * AIR, cells.centreY() - height / 2, width, height);
        Box above = new Box(x, frame.y() - height, width, height);
        // Words after the high watermark would seem to mean the records that come there.
        List<Box> places =
                sign == Sign.COMMITTED_RECORDS
                        ? List.of(below, above)
                        : List.of(after, below, above);
        return places.stream().filter(room::isFree).findFirst();
    }
}
