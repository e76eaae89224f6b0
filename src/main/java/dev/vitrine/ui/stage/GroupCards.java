package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.GroupProtocol;
import dev.vitrine.projection.snapshot.GroupState;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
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

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Draws the groups at the right with their members, assignments and lags, and below them the
/// consumers without a group.
final class GroupCards {
    private static final double RADIUS = 12;
    private static final double PADDING = 11;
    private static final double MEMBER_GAP = 6;
    private static final double MEMBER_LINE = 20;
    private static final double HEAD = 54;
    private static final double FOOT = 36;
    private static final double BADGE_GAP = 8;
    private static final double GAP_MIN = 12;
    private static final double GAP_MAX = 36;
    private static final double BAR_PITCH = 6;
    private static final int BARS_MAX = 12;
    private static final double BAR_HEIGHT = 14;

    private final DrawingBuilder drawing;
    private final StageContent content;
    private final Box column;
    private final Highlight highlight;
    private final List<Placed> placed = new ArrayList<>();
    private final Map<String, Box> readers = new LinkedHashMap<>();
    private final Map<TopicPartition, Map<String, Double>> chipY = new LinkedHashMap<>();
    private int hidden;

    /// How detailed the members are, most detailed first. All groups have the same form.
    enum Form {
        /// A card per member, with its partitions.
        CARDS,
        /// A line per member: the number of its partitions, and its lag.
        LINES,
        /// The number of members.
        COUNT,
        /// The number of members, and the group's lag beside it.
        BRIEF
    }

    /// How long the line below a group's name is.
    private enum Wording {
        FULL,
        SHORT,
        LEAST
    }

    /// A group and where it is.
    private record Placed(GroupView group, Box box, Form form, List<MemberCard> members) {}

    GroupCards(
            DrawingBuilder drawing,
            StageContent content,
            Box column,
            double top,
            Highlight highlight) {
        this.drawing = drawing;
        this.content = content;
        this.column = column;
        this.highlight = highlight;
        place(top);
    }

    private void place(double top) {
        List<GroupView> groups = content.groups();
        List<ClientView> alone = content.right();
        int count = groups.size() + alone.size();
        if (count == 0) {
            return;
        }
        double room = column.bottom() - top;
        Form form = form(room);
        double needed = needed(form);
        double gap = StageGeometry.clamp((room - needed) / (count + 1), GAP_MIN, GAP_MAX);
        double y = top;
        for (GroupView group : groups) {
            Placed here = place(group, y, form);
            if (here.box().bottom() > column.bottom()) {
                hidden++;
                continue;
            }
            placed.add(here);
            y = here.box().bottom() + gap;
        }
        for (ClientView client : alone) {
            if (y + ClientCards.HEIGHT > column.bottom()) {
                hidden++;
                continue;
            }
            readers.put(
                    client.name(),
                    new Box(column.x(), Math.round(y), column.width(), ClientCards.HEIGHT));
            y += ClientCards.HEIGHT + gap;
        }
    }

    /// The most detailed form in which all groups fit.
    private Form form(double room) {
        int gaps = content.groups().size() + content.right().size() - 1;
        for (Form form : Form.values()) {
            if (needed(form) + gaps * GAP_MIN <= room) {
                return form;
            }
        }
        return Form.BRIEF;
    }

    private double needed(Form form) {
        double needed = content.right().size() * ClientCards.HEIGHT;
        for (GroupView group : content.groups()) {
            needed += place(group, 0, form).box().height();
        }
        return needed;
    }

    private Placed place(GroupView group, double top, Form form) {
        double innerWidth = column.width() - 2 * PADDING;
        double y = Math.round(top) + HEAD;
        List<MemberCard> members = new ArrayList<>();
        switch (form) {
            case CARDS -> {
                for (MemberView member : group.members()) {
                    MemberCard card =
                            MemberCard.of(drawing, member, column.x() + PADDING, y, innerWidth);
                    members.add(card);
                    y += card.box().height() + MEMBER_GAP;
                }
            }
            case LINES -> {
                for (MemberView member : group.members()) {
                    Box line = new Box(column.x() + PADDING, y, innerWidth, MEMBER_LINE);
                    members.add(new MemberCard(member, line, List.of(), 0));
                    y += MEMBER_LINE;
                }
                y += MEMBER_GAP;
            }
            case COUNT -> y += MEMBER_LINE;
            case BRIEF -> y += MEMBER_LINE - 8 - FOOT + 6;
        }
        double height = y + FOOT - 6 - Math.round(top);
        Box box = new Box(column.x(), Math.round(top), column.width(), height);
        return new Placed(group, box, form, members);
    }

    /// @param left the clients at the left, by name
    ClientPlaces places(Map<String, Box> left) {
        Map<String, Box> members = new LinkedHashMap<>();
        Map<String, Box> groups = new LinkedHashMap<>();
        for (Placed each : placed) {
            groups.put(each.group().name(), each.box());
            for (MemberCard member : each.members()) {
                members.put(member.member().memberId(), member.box());
            }
        }
        return new ClientPlaces(left, readers, members, groups, chipY, column.x());
    }

    /// Computes the heights of the chips. Call it before drawing the wires.
    void settle() {
        for (Placed each : placed) {
            for (MemberCard member : each.members()) {
                for (int line = 0; line < member.lines().size(); line++) {
                    double y = member.chipCentre(line);
                    for (TopicPartition id : member.lines().get(line)) {
                        chipY.computeIfAbsent(id, absent -> new LinkedHashMap<>())
                                .put(member.member().memberId(), y);
                    }
                }
            }
        }
    }

    void draw() {
        placed.forEach(this::group);
        for (ClientView client : content.right()) {
            Box box = readers.get(client.name());
            if (box != null) {
                ClientCards.card(drawing, content, client, box, highlight);
            }
        }
        if (content.groups().isEmpty() && content.right().isEmpty()) {
            ClientCards.placeholder(drawing, column, say("no consumer yet"));
        }
        if (hidden > 0) {
            drawing.label(
                    column.x(),
                    column.bottom() + 10,
                    say("+ %s more", hidden),
                    TextStyle.SMALL,
                    Ink.MUTED,
                    Tint.of(Ink.STAGE));
        }
    }

    private void group(Placed here) {
        GroupView group = here.group();
        Box box = here.box();
        Subject subject = new Subject.OfGroup(group.name());
        boolean selected = highlight.has(subject) || hidesLit(here);
        Tint ground = Tint.of(Ink.PANEL);
        Tint edge = Tint.of(selected ? Ink.ACCENT : Ink.CARD_BORDER);
        drawing.add(new Shape.Plate(box, RADIUS, ground, edge, selected ? 2 : 1, Shape.Dash.SOLID));
        drawing.add(
                new DrawnElement(
                        "group-" + group.name(),
                        DrawnElement.Role.GROUP,
                        group.name(),
                        group.state().toString(),
                        Tooltips.of(group),
                        box,
                        subject));
        head(group, box, ground);
        for (MemberCard member : here.members()) {
            if (here.form() == Form.CARDS) {
                member.draw(drawing, content, group, highlight);
            } else {
                member.drawLine(drawing, content, group, highlight);
            }
        }
        switch (here.form()) {
            case CARDS, LINES -> foot(group, box, ground);
            case COUNT -> {
                count(group, box, box.y() + HEAD + MEMBER_LINE / 2 - 2, false, ground);
                foot(group, box, ground);
            }
            case BRIEF -> count(group, box, box.bottom() - MEMBER_LINE / 2 - 3, true, ground);
        }
    }

    /// Whether a highlighted member is not drawn on its own.
    private boolean hidesLit(Placed here) {
        return here.members().isEmpty()
                && here.group().members().stream()
                        .anyMatch(member -> MemberCard.isLit(here.group(), member, highlight));
    }

    /// The number of members, and how many of them have no partitions.
    private void count(GroupView group, Box box, double y, boolean withLag, Tint ground) {
        int members = group.members().size();
        long idle = group.members().stream().filter(each -> each.assignment().isEmpty()).count();
        String words =
                say("%s {member|members}", NumberFormats.grouped(members))
                        + (idle == 0 ? "" : " · " + say("%s idle", NumberFormats.grouped(idle)))
                        + (withLag ? " · " + say("lag %s", LagText.total(group.lags())) : "");
        double x = box.x() + PADDING + 1;
        String text = drawing.fit(words, box.right() - PADDING - x, TextStyle.BODY);
        double end = drawing.label(x, y, text, TextStyle.BODY, Ink.TEXT, ground);
        drawing.add(
                new DrawnElement(
                        "members-" + group.name(),
                        DrawnElement.Role.NOTE,
                        words,
                        Integer.toString(members),
                        group.name() + ": " + words,
                        new Box(x, y - MEMBER_LINE / 2, end - x, MEMBER_LINE),
                        new Subject.OfGroup(group.name())));
    }

    /// The state is beside the name, or below it when the name would not fit otherwise. Then the
    /// text below is shortened.
    private void head(GroupView group, Box box, Tint ground) {
        double x = box.x() + PADDING + 1;
        double y = box.y() + 20;
        double room = box.right() - PADDING - x;
        String word = stateWord(group.state());
        double badge =
                word.isEmpty() ? 0 : drawing.badgeWidth(word, TextStyle.SMALL_STRONG) + BADGE_GAP;
        boolean beside = drawing.width(group.name(), TextStyle.NAME) + badge <= room;
        String name = drawing.fit(group.name(), room, TextStyle.NAME);
        double end = drawing.label(x, y, name, TextStyle.NAME, Ink.TEXT, ground);
        double secondX = x;
        if (!word.isEmpty()) {
            double right = state(group, word, beside ? end + BADGE_GAP : x, beside ? y : y + 19);
            secondX = beside ? x : right + BADGE_GAP;
        }
        double secondRoom = x + room - secondX;
        String second =
                Stream.of(Wording.values())
                        .map(wording -> second(group, wording))
                        .filter(words -> drawing.width(words, TextStyle.BODY) <= secondRoom)
                        .findFirst()
                        .orElse("");
        if (!second.isEmpty()) {
            drawing.label(secondX, y + 19, second, TextStyle.BODY, Ink.MUTED, ground);
        }
    }

    /// @return its right end
    private double state(GroupView group, String word, double x, double y) {
        Ink ink = stateInk(group.state());
        return drawing.badge(
                        x,
                        y,
                        18,
                        word,
                        TextStyle.SMALL_STRONG,
                        ink,
                        Tint.of(Ink.PANEL),
                        Tint.mix(ink, 0.5, Ink.PANEL),
                        Shape.Dash.SOLID)
                .right();
    }

    private static String stateWord(GroupState state) {
        return state.isRebalancing() ? "REBALANCING" : state.toString().toUpperCase(Locale.ROOT);
    }

    private static Ink stateInk(GroupState state) {
        if (state.isRebalancing()) {
            return Ink.WARNING_TEXT;
        }
        return state == GroupState.STABLE ? Ink.GOOD_TEXT : Ink.MUTED;
    }

    /// The protocol, the assignor and the generation or epoch; shorter for a narrow card, at least
    /// `epoch 12`.
    private static String second(GroupView group, Wording wording) {
        boolean classic = group.protocol() == GroupProtocol.CLASSIC;
        List<String> words = new ArrayList<>();
        if (wording != Wording.LEAST) {
            words.add(
                    classic
                            ? say("classic")
                            : say(wording == Wording.FULL ? "consumer protocol" : "consumer"));
        }
        if (classic && wording == Wording.FULL && !group.assignor().isEmpty()) {
            words.add(group.assignor());
        }
        words.add(say(classic ? "gen %s" : "epoch %s", group.generation()));
        return String.join(" · ", words);
    }

    /// The lag as a number, and as bars for the last seconds. The highest one has the full height.
    private void foot(GroupView group, Box box, Tint ground) {
        double y = box.bottom() - FOOT / 2 + 1;
        double x = box.x() + PADDING + 1;
        double end = drawing.label(x, y, say("lag") + " ", TextStyle.BODY, Ink.MUTED, ground);
        String lag = LagText.total(group.lags());
        end = drawing.label(end, y, lag, TextStyle.STRONG, Ink.TEXT, ground) + 10;
        if (!group.isLagKnown()) {
            String why = LagText.missing(group.lags());
            if (drawing.width(why, TextStyle.SMALL) <= box.right() - PADDING - end) {
                drawing.label(end, y, why, TextStyle.SMALL, Ink.MUTED, ground);
            }
            return;
        }
        List<Long> history = group.lagHistory();
        int bars =
                (int)
                        Math.min(
                                Math.min(BARS_MAX, history.size()),
                                (box.right() - PADDING - end) / BAR_PITCH);
        if (bars < 2) {
            return;
        }
        List<Long> shown = history.subList(history.size() - bars, history.size());
        double most = Math.max(1, shown.stream().mapToLong(Long::longValue).max().orElse(1));
        List<Double> heights = shown.stream().map(sample -> sample / most).toList();
        Box area =
                new Box(
                        Math.round(end),
                        Math.round(y + 4.5 - BAR_HEIGHT),
                        bars * BAR_PITCH,
                        BAR_HEIGHT);
        drawing.add(new Shape.Bars(area, heights, Tint.of(Ink.FAINT)));
    }
}
