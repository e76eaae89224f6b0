package dev.vitrine.picture.details.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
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

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/// Draws which member owned which partition over time: a row for each member with a lane for each
/// partition, and a row for partitions without an owner. With more than [OwnershipBars#LANES_MAX]
/// partitions a row is a ribbon whose height is the number of partitions.
final class GroupGantt {
    static final double NAME_WIDTH = 120;

    /// The width of the right column, which shows how many partitions the member owns now.
    private static final double COUNT_WIDTH = 62;

    private static final double AXIS = 32;
    private static final double ROW_GAP = 6;
    private static final double LEGEND = 26;
    private static final double WORD_GAP = 8;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    private final DrawingBuilder drawing;
    private final GroupView group;
    private final GroupRows rows;
    private final TimeAxis axis;
    private final Box box;
    private final @Nullable Subject selection;
    private final OwnershipBars holds;
    private final double rowHeight;
    private final List<Integer> shown = new ArrayList<>();

    /// @param area the bounds for names, lanes and counts; the drawing may be higher
    GroupGantt(
            DrawingBuilder drawing,
            GroupView group,
            GroupRows rows,
            TimeAxis axis,
            Box area,
            ToIntFunction<TopicPartition> hue,
            Palette palette,
            @Nullable Subject selection) {
        this.drawing = drawing;
        this.group = group;
        this.rows = rows;
        this.axis = axis;
        this.box = area;
        this.selection = selection;
        for (int row = 0; row < rows.rows().size(); row++) {
            if (rows.rows().get(row).wasHere((long) axis.fromMs(), (long) axis.toMs())) {
                shown.add(row);
            }
        }
        double room = (area.height() - AXIS - LEGEND) / (shown.size() + 1) - ROW_GAP;
        this.holds = new OwnershipBars(drawing, rows, axis, room, hue, palette);
        this.rowHeight = holds.rowHeight();
    }

    /// The x coordinate at which the time axis begins in an area.
    static double left(Box area) {
        return area.x() + NAME_WIDTH;
    }

    static double right(Box area) {
        return left(area) + Math.max(60, area.width() - NAME_WIDTH - COUNT_WIDTH);
    }

    double height() {
        return AXIS + (shown.size() + 1) * (rowHeight + ROW_GAP) + LEGEND;
    }

    void draw() {
        double top = box.y() + AXIS;
        double bottom = top + (shown.size() + 1) * (rowHeight + ROW_GAP);
        bands(top, bottom);
        axis.drawTicks(drawing, box.y() + 7, top - 2, bottom - ROW_GAP);
        double y = top;
        for (int row : shown) {
            member(row, y);
            y += rowHeight + ROW_GAP;
        }
        unowned(y);
        legend(bottom + LEGEND / 2);
    }

    // ---- time ----------------------------------------------------------------------------------

    private void bands(double top, double bottom) {
        GroupHistory past = group.past();
        double free = axis.left();
        for (Rebalance rebalance : past.rebalances()) {
            long until = rebalance.isOpen() ? axis.nowMs() : rebalance.toMs();
            if (!axis.shows(rebalance.fromMs(), until)) {
                continue;
            }
            double x = axis.clampedX(rebalance.fromMs());
            double width = Math.max(2, axis.clampedX(until) - x);
            Box band = new Box(x, top - 4, width, bottom - ROW_GAP - top + 4);
            drawing.add(
                    new Shape.Plate(
                            band,
                            2,
                            Paint.mix(Colour.WARNING, 0.16, Colour.STAGE),
                            null,
                            0,
                            Shape.Dash.SOLID));
            String text =
                    say(
                            group.protocol() == GroupProtocol.CLASSIC
                                    ? "generation %s"
                                    : "epoch %s",
                            rebalance.generation());
            double textWidth = drawing.width(text, TextStyle.SMALL);
            double left = Math.max(free, Math.min(x, axis.right() - textWidth));
            double y = box.y() + 21;
            if (left <= x + width + WORD_GAP && left + textWidth <= axis.right() + 1) {
                drawing.label(left, y, text, TextStyle.SMALL, Colour.WARNING_TEXT, GROUND);
                free = left + textWidth + WORD_GAP;
            }
            drawing.add(
                    new DrawnElement(
                            "groups-rebalance-" + rebalance.generation() + "-" + rebalance.fromMs(),
                            DrawnElement.Role.NOTE,
                            text,
                            rebalance.isOpen() ? "OPEN" : "OVER",
                            RebalanceText.of(rebalance, past, axis.nowMs(), group.protocol()),
                            new Box(x, y - 7, Math.max(width, 8), band.bottom() - y + 7)));
        }
    }

    // ---- rows ----------------------------------------------------------------------------------

    private void member(int number, double y) {
        GroupRows.Row row = rows.rows().get(number);
        MemberPast member = row.last();
        List<Hold> open = rows.open().get(number);
        Subject subject = new Subject.OfMember(group.name(), member.memberId());
        boolean selected =
                subject.equals(selection)
                        || new Subject.OfClient(member.clientId()).equals(selection);
        Box whole = new Box(box.x(), y, axis.right() + COUNT_WIDTH - box.x(), rowHeight);
        if (selected) {
            drawing.add(
                    new Shape.Plate(
                            whole.inset(-3),
                            6,
                            null,
                            Paint.of(Colour.ACCENT),
                            1,
                            Shape.Dash.SOLID));
        }
        double room = NAME_WIDTH - 10;
        Colour colour = member.isHere() ? Colour.TEXT : Colour.MUTED;
        drawing.label(
                box.x(),
                y + 8,
                drawing.fitName(member.name(), room, TextStyle.STRONG),
                TextStyle.STRONG,
                colour,
                GROUND);
        drawing.label(
                box.x(),
                y + 23,
                drawing.fit(memberSubtitle(member), room, TextStyle.SMALL),
                TextStyle.SMALL,
                Colour.MUTED,
                GROUND);
        drawing.add(
                new DrawnElement(
                        "groups-member-" + member.memberId(),
                        DrawnElement.Role.MEMBER,
                        member.name(),
                        member.isHere() ? open.isEmpty() ? "IDLE" : "OWNS" : "LEFT",
                        tip(member, open),
                        whole,
                        subject));
        presence(row, y);
        holds.draw(number, y, Paint.mix(Colour.ACCENT, 0.75, Colour.STAGE));
        joinsAndLeaves(row, y);
        if (member.isHere()) {
            int target = member.target().size();
            boolean moves = group.protocol() == GroupProtocol.CONSUMER && target != open.size();
            count(say("has %s", open.size() + (moves ? " → " + target : "")), open.isEmpty(), y);
        }
    }

    private String memberSubtitle(MemberPast member) {
        if (!member.isHere()) {
            return say("left");
        }
        if (group.protocol() == GroupProtocol.CLASSIC) {
            return say(
                    member.memberId().equals(group.leader())
                            ? "generation %s, leader"
                            : "generation %s",
                    member.epoch());
        }
        return say("epoch %s", member.epoch())
                + (member.epoch() == group.generation() ? "" : " → " + group.generation());
    }

    private String tip(MemberPast member, List<Hold> open) {
        StringBuilder tip = new StringBuilder(member.name());
        if (!member.instanceId().isEmpty()) {
            tip.append(", " + say("static member %s", member.instanceId()));
        }
        if (!member.isHere()) {
            tip.append(": ").append(say("left %s", ago(member.leftMs())));
            if (!member.why().isEmpty()) {
                tip.append(", ").append(say(member.why()));
            }
            return tip.toString();
        }
        tip.append(": " + say("owns %s", text(open, Ownership.OWNED)));
        for (Ownership other : List.of(Ownership.REVOKING, Ownership.PAUSED)) {
            if (open.stream().anyMatch(hold -> hold.ownership() == other)) {
                tip.append("; ")
                        .append(OwnershipBars.word(other))
                        .append(' ')
                        .append(text(open, other));
            }
        }
        if (group.protocol() == GroupProtocol.CONSUMER) {
            tip.append("; " + say("target %s", text(member.target())));
        }
        if (member.joinedMs() != GroupHistory.NEVER) {
            tip.append("; " + say("joined %s", ago(member.joinedMs())));
        }
        return tip.toString();
    }

    private String ago(long atMs) {
        return say("%s ago", NumberFormats.duration(axis.nowMs() - atMs));
    }

    private static String text(List<Hold> holds, Ownership ownership) {
        return text(
                holds.stream()
                        .filter(hold -> hold.ownership() == ownership)
                        .map(Hold::id)
                        .toList());
    }

    private static String text(List<TopicPartition> ids) {
        return ids.isEmpty()
                ? say("nothing")
                : String.join(" ", ids.stream().map(TopicPartition::toString).toList());
    }

    /// Draws a thin line for the time of membership, so that members without partitions are
    /// visible.
    private void presence(GroupRows.Row row, double y) {
        for (MemberPast member : row.members()) {
            long until = member.isHere() ? axis.nowMs() : member.leftMs();
            if (axis.shows(member.joinedMs(), until)) {
                double middle = Math.round(y + rowHeight / 2);
                drawing.add(
                        new Shape.Line(
                                axis.clampedX(member.joinedMs()),
                                middle,
                                axis.clampedX(until),
                                middle,
                                1,
                                Paint.mix(Colour.FAINT, 0.6, Colour.STAGE)));
            }
        }
    }

    /// Draws a mark wherever a member of the row joined or left.
    private void joinsAndLeaves(GroupRows.Row row, double y) {
        for (MemberPast member : row.members()) {
            mark(member, true, y);
            if (!member.isHere()) {
                mark(member, false, y);
            }
        }
    }

    private void mark(MemberPast member, boolean joins, double y) {
        long atMs = joins ? member.joinedMs() : member.leftMs();
        if (atMs == GroupHistory.NEVER || atMs < axis.fromMs() || atMs > axis.toMs()) {
            return;
        }
        Colour colour = joins ? Colour.GOOD : Colour.DANGER;
        double x = Math.round(axis.clampedX(atMs));
        drawing.add(new Shape.Line(x, y - 2, x, y + rowHeight + 2, 2, Paint.of(colour)));
        if (joins) {
            drawing.add(new Shape.Dot(x, y - 2, 3, Paint.of(colour), GROUND, 4));
        } else {
            drawing.add(
                    new Shape.Icon(
                            Shape.Glyph.CROSS, new Box(x - 4, y - 6, 8, 8), Paint.of(colour)));
        }
        String what = joins ? say("joined") : say("left");
        String why = !joins && !member.why().isEmpty() ? ": " + say(member.why()) : "";
        drawing.add(
                new DrawnElement(
                        (joins ? "groups-joined-" : "groups-left-") + member.memberId(),
                        DrawnElement.Role.NOTE,
                        what,
                        joins ? "JOINED" : "LEFT",
                        member.name() + " " + what + " " + ago(atMs) + why,
                        new Box(x - 4, y - 4, 8, rowHeight + 8),
                        new Subject.OfMember(group.name(), member.memberId())));
    }

    private void unowned(double y) {
        List<Hold> open = rows.open().get(rows.unownedRow());
        drawing.label(
                box.x(),
                y + 8,
                say("no owner"),
                TextStyle.STRONG,
                open.isEmpty() ? Colour.MUTED : Colour.WARNING_TEXT,
                GROUND);
        drawing.label(
                box.x(),
                y + 23,
                drawing.fit(
                        say(
                                "%s s in total",
                                RebalanceText.seconds(group.past().unownedMs(axis.nowMs()))),
                        NAME_WIDTH - 10,
                        TextStyle.SMALL),
                TextStyle.SMALL,
                Colour.MUTED,
                GROUND);
        drawing.add(
                new DrawnElement(
                        "groups-nobody",
                        DrawnElement.Role.NOTE,
                        say("no owner"),
                        open.isEmpty() ? "NONE" : "SOME",
                        open.isEmpty()
                                ? say("Every partition has an owner")
                                : say("Without an owner now: %s", text(open, Ownership.UNOWNED)),
                        new Box(box.x(), y, axis.right() + COUNT_WIDTH - box.x(), rowHeight)));
        holds.draw(rows.unownedRow(), y, Paint.of(Colour.WARNING));
        count(Integer.toString(open.size()), open.isEmpty(), y);
    }

    private void count(String words, boolean none, double y) {
        drawing.labelRight(
                axis.right() + COUNT_WIDTH,
                y + 8,
                words,
                TextStyle.SMALL,
                none ? Colour.MUTED : Colour.TEXT,
                GROUND);
    }

    // ---- legend --------------------------------------------------------------------------------

    private void legend(double y) {
        double x = axis.left();
        for (Ownership ownership : Ownership.values()) {
            String word = OwnershipBars.word(ownership);
            double width = 24 + drawing.width(word, TextStyle.SMALL) + 14;
            if (x + width > axis.right() + COUNT_WIDTH) {
                return;
            }
            Paint paint =
                    Paint.of(
                            ownership == Ownership.UNOWNED
                                    ? Colour.WARNING
                                    : holds.areRibbons() ? Colour.ACCENT : Colour.MUTED);
            drawing.add(
                    new Shape.Cells(
                            new Box(x, Math.round(y - 5), 18, 10),
                            18,
                            1,
                            OwnershipBars.look(ownership),
                            paint,
                            GROUND));
            drawing.label(x + 24, y, word, TextStyle.SMALL, Colour.MUTED, GROUND);
            x += width;
        }
        String scale =
                holds.areRibbons()
                        ? say("row height: number of partitions; full height: %s", holds.most())
                        : group.past().isTruncated() ? say("older history is not kept") : "";
        String fitting = drawing.fit(scale, axis.right() + COUNT_WIDTH - x, TextStyle.SMALL);
        drawing.label(x, y, fitting, TextStyle.SMALL, Colour.MUTED, GROUND);
    }
}
