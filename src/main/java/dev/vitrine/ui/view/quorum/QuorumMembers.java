package dev.vitrine.ui.view.quorum;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event.QuorumRole;
import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.QuorumStatus.Member;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.view.TextCanvas;

import java.util.Locale;

/// Draws the voters and observers of the quorum: role, log, and how far they are behind.
final class QuorumMembers {
    private static final double ROW = 24;
    private static final double NAME = 72;
    private static final double ROLE = 102;
    private static final double PITCH = 8;
    private static final double CELL = 7;
    private static final double CELL_HEIGHT = 12;
    private static final int CELLS = 8;

    /// From this width on a member's row shows more than its log end.
    private static final double WIDE = 230;

    private QuorumMembers() {}

    /// @return the y coordinate of the bottom edge
    static double draw(TextCanvas canvas, QuorumStatus quorum, double x, double top, double width) {
        long end = quorum.members().stream().mapToLong(Member::logEndOffset).max().orElse(0);
        double y = top + 6;
        canvas.heading(x, y, width, say("Voters"));
        y += 20;
        boolean observers = false;
        for (Member member : quorum.members()) {
            if (!member.voter() && !observers) {
                observers = true;
                canvas.heading(x, y, width, say("Observers"));
                y += 20;
            }
            member(canvas, quorum, member, x, y, width, end);
            y += ROW;
        }
        return y - ROW / 2;
    }

    private static void member(
            TextCanvas canvas,
            QuorumStatus quorum,
            Member member,
            double x,
            double y,
            double width,
            long end) {
        Snapshot snapshot = canvas.input.snapshot();
        NodeView node = snapshot.node(member.node());
        boolean fenced = node != null && node.broker() && node.fenced();
        Subject subject = new Subject.OfNode(member.node());
        Box box = new Box(x - 4, y - ROW / 2 + 1, width, ROW - 2);
        canvas.mark(box, subject);
        String name = say(node == null || node.broker() ? "broker %s" : "node %s", member.node());
        canvas.text(x, y, NAME, name, TextStyle.STRONG, member.up() ? Colour.TEXT : Colour.MUTED);
        String said = name;
        if (fenced) {
            said = say("%s fenced", name);
            canvas.drawing.add(
                    new Shape.Icon(
                            Shape.Glyph.LOCK,
                            new Box(x + NAME - 24, y - 7, 14, 14),
                            Paint.of(Colour.WARNING)));
        }
        String role = role(canvas, member, x + NAME, y);
        double cells = x + NAME + ROLE;
        log(canvas, member, cells, y, end);
        double text = cells + CELLS * PITCH + 10;
        String where = offsetsText(member, end);
        double room = x + width - text - 4;
        boolean fits = room >= WIDE;
        canvas.text(text, y, room, fits ? where : brief(member, end), TextStyle.MONO, Colour.TEXT);
        canvas.element(
                "voter-" + member.node(),
                DrawnElement.Role.BROKER,
                said + " " + role + " " + where,
                role,
                tip(name, member, quorum, end, fenced),
                box,
                subject);
    }

    /// Draws the badge of the member's role.
    ///
    /// @return the text of the badge
    private static String role(TextCanvas canvas, Member member, double x, double y) {
        String word = member.up() ? member.role().name() : say("DOWN");
        switch (member.up() ? member.role() : QuorumRole.UNATTACHED) {
            case LEADER ->
                    canvas.drawing.badge(
                            x,
                            y,
                            TextCanvas.BADGE,
                            word,
                            TextStyle.SMALL_STRONG,
                            Colour.ON_CONTROLLER,
                            Paint.of(Colour.CONTROLLER),
                            Paint.of(Colour.CONTROLLER),
                            Shape.Dash.SOLID);
            case CANDIDATE, PROSPECTIVE, RESIGNED ->
                    canvas.badge(x, y, word, Colour.WARNING_TEXT, Colour.WARNING);
            case FOLLOWER, OBSERVER -> canvas.badge(x, y, word, Colour.TEXT, Colour.FAINT);
            case UNATTACHED -> canvas.badge(x, y, word, Colour.MUTED, Colour.FAINT);
        }
        return word;
    }

    /// Draws the last offsets of the member's log: solid if the node knows that they are committed,
    /// else as outlines.
    private static void log(TextCanvas canvas, Member member, double x, double y, long end) {
        if (member.logEndOffset() < 0) {
            return;
        }
        long from = Math.max(0, end - CELLS);
        Colour hue = Colour.hue(0);
        Paint paint = member.up() ? Paint.of(hue) : Paint.of(Colour.FAINT);
        long committed = Math.min(member.highWatermark(), member.logEndOffset());
        cells(canvas, x, y, from, from, committed, Shape.Look.SOLID, paint);
        cells(
                canvas,
                x,
                y,
                from,
                Math.max(from, committed),
                member.logEndOffset(),
                Shape.Look.OPEN,
                paint);
    }

    private static void cells(
            TextCanvas canvas,
            double x,
            double y,
            long from,
            long first,
            long end,
            Shape.Look look,
            Paint paint) {
        int count = (int) (end - first);
        if (count > 0) {
            Box cell = new Box(x + (first - from) * PITCH, y - CELL_HEIGHT / 2, CELL, CELL_HEIGHT);
            canvas.drawing.add(new Shape.Cells(cell, PITCH, count, look, paint, TextCanvas.GROUND));
        }
    }

    private static String offsetsText(Member member, long end) {
        if (member.logEndOffset() < 0) {
            return say("log end unknown");
        }
        long behind = end - member.logEndOffset();
        String applied =
                member.voter() || member.appliedOffset() < 0
                        ? ""
                        : ", " + say("applied %s", NumberFormats.grouped(member.appliedOffset()));
        return say(
                        "end %s hw %s",
                        NumberFormats.grouped(member.logEndOffset()),
                        NumberFormats.grouped(Math.max(0, member.highWatermark())))
                + applied
                + (behind > 0 ? ", " + say("%s behind", NumberFormats.grouped(behind)) : "");
    }

    private static String brief(Member member, long end) {
        if (member.logEndOffset() < 0) {
            return "";
        }
        long behind = end - member.logEndOffset();
        return say("end %s", NumberFormats.grouped(member.logEndOffset()))
                + (behind > 0 ? " −" + NumberFormats.grouped(behind) : "");
    }

    private static String tip(
            String name, Member member, QuorumStatus quorum, long end, boolean fenced) {
        StringBuilder tip = new StringBuilder(name);
        tip.append(
                member.up()
                        ? ": " + member.role().name().toLowerCase(Locale.ROOT)
                        : ": " + say("down"));
        tip.append(", ").append(say("epoch %s", member.epoch()));
        if (!member.why().isEmpty()) {
            tip.append("\n" + say("Because %s", say(member.why())));
        }
        if (fenced) {
            tip.append("\n" + say("Fenced: it cannot lead partitions"));
        }
        if (member.logEndOffset() < 0) {
            return tip.append("\n" + say("Its log end is not known yet")).toString();
        }
        tip.append("\n" + say("Metadata log end %s", NumberFormats.grouped(member.logEndOffset())));
        tip.append(
                ", "
                        + say(
                                "high watermark %s",
                                NumberFormats.grouped(Math.max(0, member.highWatermark()))));
        if (member.appliedOffset() >= 0) {
            tip.append(
                    ", "
                            + say(
                                    "applied up to offset %s",
                                    NumberFormats.grouped(member.appliedOffset())));
        }
        long behind = end - member.logEndOffset();
        tip.append("\n")
                .append(
                        behind > 0
                                ? say("%s records behind", NumberFormats.grouped(behind))
                                : say("Up to date"));
        if (member.node() != quorum.leader()) {
            tip.append(
                    member.leaderKnows() < 0
                            ? "\n" + say("It has not fetched from the leader in this epoch")
                            : "\n"
                                    + say(
                                            "The leader knows that it has all records before offset"
                                                    + " %s",
                                            NumberFormats.grouped(member.leaderKnows())));
        }
        return tip.toString();
    }
}
