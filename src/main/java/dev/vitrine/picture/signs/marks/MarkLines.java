package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogMark;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.ProgressRule;

import java.util.List;
import java.util.stream.Stream;

/// Adds sign elements for the lines of the high watermark and the last stable offset, so that texts
/// can refer to them. Also labels the leader's high watermark. [LeaderMarks] labels the last stable
/// offset.
record MarkLines(LogSigns signs) {
    /// The gap between a line and its label.
    private static final double GAP = 7;

    /// Makes the box of a line wide enough for the mouse.
    private static final double SPACING = 6;

    void draw() {
        StageScene scene = signs.replication().scene();
        ReplicaView log = signs.log();
        Box stable = signs.drawn().line(LogMark.LAST_STABLE_OFFSET);
        Box high = signs.drawn().line(LogMark.HIGH_WATERMARK);
        if (high != null) {
            // Without followers, the high watermark is the log end, which needs no label.
            boolean matters =
                    (signs.replication().partition().replicas().size() > 1 || stable != null)
                            && (log.highWatermark() < log.logEndOffset()
                                    || scene.shows(Sign.HIGH_WATERMARK));
            String text = say("high watermark %s", NumberFormats.grouped(log.highWatermark()));
            if (!matters
                    && ProgressRule.explainsLag(scene, signs.replication().replica(log.node()))) {
                matters = true;
                text = say("end %s", NumberFormats.grouped(log.highWatermark()));
            }
            Box box = matters ? drawLabel(high, text) : high;
            sign(Sign.HIGH_WATERMARK, text, box.union(widened(high)), Colour.TEXT);
        } else if (signs.isLeader()) {
            signs.around()
                    .addIfReferenced(
                            signs.replication()
                                    .scene()
                                    .note(
                                            signs.drawn().row().id("line-high-watermark"),
                                            Note.Look.STRONG,
                                            signs.meaning(Sign.HIGH_WATERMARK, Colour.TEXT),
                                            say(
                                                    "high watermark %s",
                                                    NumberFormats.grouped(log.highWatermark())))
                                    .before(log.highWatermark()));
        }
        if (stable != null && scene.allows(Sign.LAST_STABLE_OFFSET)) {
            String text =
                    say("last stable offset %s", NumberFormats.grouped(log.lastStableOffset()));
            sign(Sign.LAST_STABLE_OFFSET, text, widened(stable), Colour.ACCENT);
        }
    }

    private static Box widened(Box line) {
        return new Box(line.x() - SPACING, line.y(), line.width() + 2 * SPACING, line.height());
    }

    private void sign(Sign sign, String text, Box box, Colour colour) {
        signs.sign("line-" + sign.word(), text, box, signs.meaning(sign, colour));
    }

    /// Draws the label beside the line. If cells are in the way, the line is extended up or down to
    /// the label.
    ///
    /// @return the bounds of the label, or of the line if it gets no label
    private Box drawLabel(Box line, String text) {
        if (!signs.isLeader() || signs.window().detail() == Detail.BAR) {
            return line;
        }
        double width = signs.drawing().width(text, LogSigns.STYLE);
        double height = LogSigns.STYLE.height();
        double x = line.centreX();
        Box cells = signs.drawn().track().box();
        TakenPlaces taken = signs.placer().taken();
        for (Box row : Stream.concat(Stream.of(cells), signs.lines().stream()).toList()) {
            for (double left : List.of(x + GAP, x - GAP - width)) {
                Box name = new Box(left, row.centreY() - height / 2, width, height);
                double top = Math.min(name.y(), line.bottom());
                double bottom = Math.max(name.bottom(), line.y());
                boolean isReached =
                        row.equals(cells) || taken.hasNoText(new Box(x - 2, top, 4, bottom - top));
                if (row.contains(name) && isReached && taken.take(name)) {
                    if (!row.equals(cells)) {
                        signs.drawing().add(LogMark.HIGH_WATERMARK.line(x, top, bottom));
                    }
                    signs.drawing()
                            .label(
                                    left,
                                    name.centreY(),
                                    text,
                                    LogSigns.STYLE,
                                    Colour.TEXT,
                                    signs.drawn().track().on());
                    return name;
                }
            }
        }
        return line;
    }
}
