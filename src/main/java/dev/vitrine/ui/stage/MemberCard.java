package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.model.LagText;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Draws a member of a group and its partitions, as a card or as a line.
///
/// @param lines the chips of a card, line by line; empty for a line
/// @param more the number of partitions without a chip
record MemberCard(MemberView member, Box box, List<List<TopicPartition>> lines, int more) {
    private static final double RADIUS = 9;
    private static final double CHIP_HEIGHT = 18;
    private static final double CHIP_GAP = 5;
    private static final double CHIP_LINE = 22;
    private static final int CHIP_LINES_MAX = 3;
    private static final double REST_GAP = 8;

    static MemberCard of(
            DrawingBuilder drawing, MemberView member, double x, double y, double width) {
        List<List<TopicPartition>> lines = lines(drawing, member.assignment(), width - 20);
        int more = member.assignment().size() - lines.stream().mapToInt(List::size).sum();
        double height = 31 + Math.max(1, lines.size()) * CHIP_LINE;
        return new MemberCard(member, new Box(x, y, width, height), lines, more);
    }

    /// Breaks the chips into at most [#CHIP_LINES_MAX] lines, with room for "+n" when some do not
    /// fit.
    private static List<List<TopicPartition>> lines(
            DrawingBuilder drawing, List<TopicPartition> owned, double width) {
        List<List<TopicPartition>> lines = new ArrayList<>();
        List<TopicPartition> line = new ArrayList<>();
        double x = 0;
        for (int i = 0; i < owned.size(); i++) {
            double chip = chipWidth(drawing, owned.get(i), width);
            boolean last = lines.size() == CHIP_LINES_MAX - 1;
            double reserve = last && i < owned.size() - 1 ? 34 : 0;
            if (!line.isEmpty() && x + chip > width - reserve) {
                lines.add(line);
                if (lines.size() == CHIP_LINES_MAX) {
                    return lines;
                }
                line = new ArrayList<>();
                x = 0;
            }
            line.add(owned.get(i));
            x += chip + CHIP_GAP;
        }
        if (!line.isEmpty()) {
            lines.add(line);
        }
        return lines;
    }

    private @Nullable StaleBadge stale(StageContent content) {
        return StaleBadge.of(content.snapshot(), member.clientId(), content.nowMs());
    }

    private static double chipWidth(DrawingBuilder drawing, TopicPartition id, double max) {
        return Math.min(max, drawing.badgeWidth(id.toString(), TextStyle.CHIP));
    }

    /// The lags of its own partitions.
    private List<Lag> lags(GroupView group) {
        return group.lags().stream()
                .filter(each -> each.memberId().equals(member.memberId()))
                .toList();
    }

    double chipCentre(int line) {
        return box.y() + 29 + line * CHIP_LINE + CHIP_HEIGHT / 2;
    }

    static boolean isLit(GroupView group, MemberView member, Highlight highlight) {
        return highlight.has(new Subject.OfMember(group.name(), member.memberId()))
                || highlight.has(new Subject.OfClient(member.clientId()));
    }

    private void element(DrawingBuilder drawing, GroupView group) {
        drawing.add(
                new DrawnElement(
                        "member-" + member.memberId(),
                        DrawnElement.Role.MEMBER,
                        member.clientId(),
                        member.assignment().isEmpty() ? "IDLE" : "OWNS",
                        Tooltips.of(group, member, lags(group)),
                        box,
                        new Subject.OfMember(group.name(), member.memberId())));
    }

    /// Draws the name, and if there is room the number of partitions and the lag.
    void drawLine(
            DrawingBuilder drawing, StageContent content, GroupView group, Highlight highlight) {
        Tint ground = Tint.of(Ink.PANEL);
        if (isLit(group, member, highlight)) {
            ground = Tint.mix(Ink.ACCENT, 0.14, Ink.PANEL);
            drawing.add(new Shape.Plate(box, 6, ground, null, 0, Shape.Dash.SOLID));
        }
        element(drawing, group);
        double y = box.centreY();
        StaleBadge stale = stale(content);
        double room = box.width() - 5 - (stale == null ? 0 : stale.width(drawing));
        String name = drawing.fit(member.clientId(), room, TextStyle.SMALL_STRONG);
        double end = drawing.label(box.x() + 2, y, name, TextStyle.SMALL_STRONG, Ink.TEXT, ground);
        if (stale != null) {
            stale.draw(drawing, end + 7, y, ground);
            end += stale.width(drawing);
        }
        double right = box.right() - 3;
        for (String words : rests(group)) {
            if (drawing.width(words, TextStyle.SMALL) <= right - end - REST_GAP) {
                drawing.labelRight(right, y, words, TextStyle.SMALL, Ink.MUTED, ground);
                return;
            }
        }
    }

    /// The texts to try behind the name, longest first.
    private List<String> rests(GroupView group) {
        int owned = member.assignment().size();
        if (owned == 0) {
            return List.of(say("no partitions"), say("idle"));
        }
        String owns = say("owns %s", NumberFormats.grouped(owned));
        String lag = say("lag %s", LagText.total(lags(group)));
        return List.of(owns + " · " + lag, owns, lag);
    }

    void draw(DrawingBuilder drawing, StageContent content, GroupView group, Highlight highlight) {
        boolean selected = isLit(group, member, highlight);
        Tint ground = Tint.of(Ink.CARD);
        Tint edge = Tint.of(selected ? Ink.ACCENT : Ink.CARD_BORDER);
        drawing.add(new Shape.Plate(box, RADIUS, ground, edge, selected ? 2 : 1, Shape.Dash.SOLID));
        element(drawing, group);
        double x = box.x() + 10;
        ClientView client = content.snapshot().client(member.clientId());
        boolean outside = client != null && !client.inApp();
        double badge = outside ? drawing.badgeWidth(say("external"), TextStyle.SMALL) + 7 : 0;
        boolean withBadge =
                outside
                        && drawing.width(member.clientId(), TextStyle.NAME) + badge
                                <= box.width() - 20;
        StaleBadge stale = stale(content);
        double staleWidth = stale == null ? 0 : stale.width(drawing);
        String name =
                drawing.fit(
                        member.clientId(),
                        box.width() - 20 - (withBadge ? badge : 0) - staleWidth,
                        TextStyle.NAME);
        double end = drawing.label(x, box.y() + 16, name, TextStyle.NAME, Ink.TEXT, ground);
        if (stale != null) {
            stale.draw(drawing, end + 7, box.y() + 16, ground);
        }
        if (withBadge) {
            drawing.badge(
                    end + 7,
                    box.y() + 16,
                    16,
                    say("external"),
                    TextStyle.SMALL,
                    Ink.MUTED,
                    ground,
                    Tint.of(Ink.CARD_BORDER),
                    Shape.Dash.SOLID);
        }
        if (lines.isEmpty()) {
            double y = chipCentre(0);
            drawing.label(x, y, say("no partitions"), TextStyle.SMALL, Ink.MUTED, ground);
        }
        for (int line = 0; line < lines.size(); line++) {
            double chipX = box.x() + 10;
            double y = chipCentre(line);
            for (TopicPartition id : lines.get(line)) {
                chipX = chip(drawing, content, group, id, chipX, y, box.width() - 20) + CHIP_GAP;
            }
            if (more > 0 && line == lines.size() - 1) {
                drawing.label(chipX, y, "+" + more, TextStyle.SMALL, Ink.MUTED, ground);
            }
        }
    }

    private static double chip(
            DrawingBuilder drawing,
            StageContent content,
            GroupView group,
            TopicPartition id,
            double x,
            double y,
            double max) {
        int hue = content.hue(id);
        String text = drawing.fit(id, max - 14, TextStyle.CHIP);
        Tint fill = Tint.mix(Ink.hue(hue), 0.08, Ink.CARD);
        Tint edge = Tint.mix(Ink.hue(hue), 0.38, Ink.CARD);
        Box box =
                drawing.badge(
                        x,
                        y,
                        CHIP_HEIGHT,
                        text,
                        TextStyle.CHIP,
                        Ink.hueText(hue),
                        fill,
                        edge,
                        Shape.Dash.SOLID);
        String tip = id.toString();
        for (Lag lag : group.lags()) {
            if (lag.id().equals(id)) {
                tip = Tooltips.of(lag);
            }
        }
        drawing.add(
                new DrawnElement(
                        "chip-" + group.name() + "-" + id,
                        DrawnElement.Role.PARTITION,
                        id.toString(),
                        "",
                        tip,
                        box,
                        new Subject.OfPartition(id.topic(), id.partition())));
        return box.right();
    }
}
