package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.grid.Readers.Member;
import dev.vitrine.picture.frames.grid.Readers.Reading;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Draws the groups. A member's card covers the rows that it owns, so a rebalance moves the edges
/// of the cards. Consumers without a partition stand at the foot of their group.
final class GroupColumns {

    private static final double PADDING = 6;
    private static final double RADIUS = 8;
    private static final double LINE = DrawingBuilder.PILL_HEIGHT;
    private static final double WASH = 0.05;
    private static final double SPARE_WIDTH_MIN = 64;

    /// The share of a line that a name may take beside a note.
    private static final double NAME_SHARE = 0.58;

    private static final Tint CARD = Tint.of(Ink.CARD);

    private final GridFrame frame;
    private final DrawingBuilder drawing;
    private final Placer placer;
    private final LagBars bars;

    /// How many cards each member has so far, by the id of its element.
    private final Map<String, Integer> cards = new LinkedHashMap<>();

    GroupColumns(Grid grid) {
        this.frame = grid.frame();
        this.drawing = grid.above();
        this.placer = grid.placer();
        this.bars = new LagBars(grid);
    }

    void draw() {
        frame.groups().forEach(this::group);
    }

    private void group(GridFrame.GroupPlace place) {
        Readers group = place.readers();
        Tint on = Tint.mix(group.ink(), WASH, Ink.STAGE);
        Tint edge =
                group.isSelected() ? Tint.of(Ink.ACCENT) : Tint.mix(group.ink(), 0.5, Ink.STAGE);
        drawing.add(
                new Shape.Plate(
                        place.frame(),
                        Grid.RADIUS,
                        on,
                        edge,
                        group.isSelected() ? 2 : 1,
                        Shape.Dash.SOLID));
        drawing.add(group.element().at(place.frame()));
        head(place, on);
        List<GridRow> run = new ArrayList<>();
        for (GridRow row : place.rows()) {
            if (!run.isEmpty() && !continues(group, run.getLast(), row)) {
                run(place, run);
                run.clear();
            }
            if (reading(group, row) != null) {
                run.add(row);
            }
        }
        if (!run.isEmpty()) {
            run(place, run);
        }
        spare(group, group.spare(), inner(place.foot()), on);
    }

    private static @Nullable Reading reading(Readers group, GridRow row) {
        return row.isFolded() ? null : group.rows().get(row.partition().id());
    }

    private static boolean continues(Readers group, GridRow before, GridRow row) {
        Reading one = reading(group, before);
        Reading next = reading(group, row);
        return one != null
                && next != null
                && before.bottom() == row.top()
                && Objects.equals(one.owner(), next.owner());
    }

    private static Box inner(Box box) {
        return new Box(box.x() + PADDING, box.y(), box.width() - 2 * PADDING, box.height());
    }

    private void head(GridFrame.GroupPlace place, Tint on) {
        Readers group = place.readers();
        Box inner = inner(inner(place.frame()));
        boolean hasTwoLines = place.head() >= 2 * LINE + PADDING / 2;
        double top = inner.y() + (place.head() - (hasTwoLines ? 2 : 1) * LINE) / 2;
        Box first = new Box(inner.x(), Math.floor(top), inner.width(), LINE);
        Box second = new Box(inner.x(), first.bottom() + 1, inner.width(), LINE);
        double room = hasTwoLines ? inner.width() : inner.width() * NAME_SHARE;
        String title =
                group.titles().stream()
                        .filter(each -> drawing.width(each, TextStyle.TITLE) <= room)
                        .findFirst()
                        .orElseGet(() ->
                                drawing.fitName(group.titles().getLast(), room, TextStyle.TITLE));
        write(first, title, TextStyle.TITLE, group.ink(), on);
        for (Note note : group.notes()) {
            placer.add(
                    note,
                    hasTwoLines
                            ? List.of(Place.leftIn(second, on), Place.rightIn(first, on))
                            : List.of(Place.rightIn(first, on)));
        }
    }

    /// Neighbouring rows with the same owner.
    private void run(GridFrame.GroupPlace place, List<GridRow> rows) {
        Readers group = place.readers();
        GridRow first = rows.getFirst();
        Box column = inner(place.frame());
        double air = first.isTall() ? 2 : first.height() > LINE ? 1 : 0;
        double height = rows.getLast().bottom() - first.top();
        Box card = new Box(column.x(), first.top() + air, column.width(), height - 2 * air);
        Box inner = inner(card);
        Reading reading = Objects.requireNonNull(reading(group, first));
        Member owner = reading.owner();
        Box line = first.isTall() ? first.words(inner) : first.cells(inner);
        Tint on = owner == null ? Tint.mix(Ink.WARNING, 2 * WASH, Ink.CARD) : CARD;
        List<Place> places = new ArrayList<>();
        List<Note> notes = List.of();
        if (owner == null) {
            drawing.add(
                    new Shape.Plate(card, RADIUS, on, Tint.of(Ink.WARNING), 1, Shape.Dash.DASHED));
        } else {
            boolean isFirst = card(owner, group.ink(), card);
            TextStyle style = first.isTall() ? TextStyle.TITLE : TextStyle.SMALL_STRONG;
            boolean sharesLine =
                    isFirst
                            && rows.size() == 1
                            && owner.notes().stream()
                                    .anyMatch(note -> note.look() != Note.Look.QUIET);
            double room =
                    first.isTall()
                            ? line.width() * (sharesLine ? NAME_SHARE : 1)
                            : inner.width() - bars.lowWidth(inner);
            String name = drawing.fitName(owner.name(), room, style);
            write(line, name, style, ink(owner), on);
            if (isFirst && first.isTall()) {
                line = button(owner, line, drawing.width(name, style));
            }
            places.add(Place.rightIn(first.isTall() ? line : beforeLag(line), on));
            for (GridRow row : rows) {
                places.addAll(freeLines(row, inner, on));
            }
            notes = isFirst ? owner.notes() : notes;
        }
        for (GridRow row : rows) {
            Reading own = Objects.requireNonNull(reading(group, row));
            if (owner != null && !owner.isHere() && own.unowned().isNamed()) {
                // A crashed member keeps its rows until its session ends.
                if (row.equals(rows.getLast())) {
                    placer.add(own.unowned(), freeLines(row, inner, on));
                } else {
                    drawing.add(own.unowned().element("", row.cells(inner)));
                }
            } else if (owner == null) {
                Box words = row.isTall() ? row.words(inner) : beforeLag(row.cells(inner));
                if (row.top() == first.top()) {
                    placer.add(own.unowned(), List.of(Place.leftIn(words, on)));
                } else if (own.unowned().isNamed()) {
                    drawing.add(own.unowned().element("", row.cells(inner)));
                }
            }
            bars.draw(group, own, row, inner, on);
            List<Place> free = new ArrayList<>(freeLines(row, inner, on));
            if (row.isTall() && own.lag() == 0) {
                free.add(Place.rightIn(row.cells(inner), on));
            }
            (row.isTall() ? own.besideLog() : own.notes()).forEach(note -> placer.add(note, free));
        }
        // After the lags, which matter more.
        notes.forEach(note -> placer.add(note, places));
    }

    /// It never takes the room of the name. The inspector has the same button.
    ///
    /// @return the rest of the line
    private Box button(Member member, Box line, double nameWidth) {
        DrawnElement button = member.button();
        if (button == null || nameWidth + PADDING + LINE > line.width()) {
            return line;
        }
        Box box = new Box(line.right() - LINE, Math.floor(line.centreY() - LINE / 2), LINE, LINE);
        drawing.add(
                new Shape.Plate(box, PADDING, null, Tint.of(Ink.CARD_BORDER), 1, Shape.Dash.SOLID));
        drawing.add(
                new Shape.Icon(
                        member.isHere() ? Shape.Glyph.CROSS : Shape.Glyph.RESTART,
                        box,
                        Tint.of(Ink.MUTED)));
        drawing.add(button.at(box));
        return new Box(line.x(), line.y(), line.width() - LINE - PADDING, line.height());
    }

    /// The lag of a low row never gives way.
    private Box beforeLag(Box line) {
        return new Box(line.x(), line.y(), line.width() - bars.lowWidth(line), line.height());
    }

    private List<Place> freeLines(GridRow row, Box inner, Tint on) {
        if (!row.isTall()) {
            return Stream.concat(row.lineBelow(inner), Stream.of(beforeLag(row.cells(inner))))
                    .map(line -> Place.leftIn(line, on))
                    .toList();
        }
        Place words = Place.leftIn(row.words(inner), on);
        return row.hasSecondLine()
                ? List.of(Place.leftIn(row.secondLine(inner), on), words)
                : List.of(words);
    }

    private static Ink ink(Member member) {
        return member.isHere() ? Ink.TEXT : Ink.MUTED;
    }

    /// @return whether it is the member's first card
    private boolean card(Member member, Ink group, Box box) {
        Ink edge = member.isSelected() ? Ink.ACCENT : member.isHere() ? group : Ink.FAINT;
        Shape.Dash dash = member.isHere() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(
                new Shape.Plate(
                        box, RADIUS, CARD, Tint.of(edge), member.isSelected() ? 2 : 1, dash));
        int number = cards.merge(member.element().id(), 1, Integer::sum);
        drawing.add(member.element().copy(number == 1 ? "" : "part-" + number + "-", box));
        return number == 1;
    }

    /// Side by side, or with long names one below the other. The last place counts those that have
    /// no room.
    private void spare(Readers group, List<Member> byRank, Box foot, Tint on) {
        if (byRank.isEmpty()) {
            return;
        }
        boolean hasTwoLines = foot.height() >= 2 * LINE;
        double widest =
                byRank.stream()
                        .mapToDouble(each -> drawing.width(each.name(), TextStyle.STRONG))
                        .max()
                        .orElse(0);
        int places =
                hasTwoLines
                        ? Math.max(
                                1,
                                (int)
                                        (foot.width()
                                                / Math.max(SPARE_WIDTH_MIN, widest + 2 * PADDING)))
                        : byRank.stream().filter(Member::isNamed).count() > 1 ? 2 : 1;
        // Those that get a card stand in the order of their names, so that they do not change
        // places.
        List<Member> members = new ArrayList<>(byRank);
        members.subList(0, Math.min(members.size(), hasTwoLines ? Math.max(2, places) : places))
                .sort(Comparator.comparing(Member::name));
        if (hasTwoLines && places == 1 && members.size() > 1) {
            double half = Math.floor(foot.height() / 2) - 1;
            spare(
                    group,
                    members.subList(0, 1),
                    new Box(foot.x(), foot.y() - 1, foot.width(), half + 3),
                    on);
            spare(
                    group,
                    members.subList(1, members.size()),
                    new Box(foot.x(), foot.y() + half - 1, foot.width(), half + 3),
                    on);
            return;
        }
        int shown = Math.min(places, members.size());
        List<Member> rest = members.subList(shown, members.size());
        String more = "+" + grouped(rest.size());
        double moreWidth = rest.isEmpty() ? 0 : drawing.width(more, TextStyle.STRONG) + PADDING;
        double pitch = Math.floor((foot.width() - moreWidth + 2) / shown);
        for (int i = 0; i < shown; i++) {
            Member member = members.get(i);
            Box box = new Box(foot.x() + i * pitch, foot.y() + 1, pitch - 2, foot.height() - 4);
            card(member, group.ink(), box);
            double side = shown > 1 ? PADDING - 1 : PADDING;
            double line = hasTwoLines ? LINE - 2 : LINE;
            Box first =
                    new Box(
                            box.x() + side,
                            box.y() + (hasTwoLines ? 2 : 1),
                            box.width() - 2 * side,
                            line);
            Box second = new Box(first.x(), first.bottom() + 1, first.width(), line);
            if (hasTwoLines && shown == 1) {
                first = button(member, first, drawing.width(member.name(), TextStyle.STRONG));
            }
            double room =
                    first.width()
                            * (hasTwoLines || shown > 1 || member.notes().isEmpty()
                                    ? 1
                                    : NAME_SHARE);
            write(
                    first,
                    drawing.fitName(
                            member.name(),
                            group.spare().stream().map(Member::name).toList(),
                            room,
                            TextStyle.STRONG),
                    TextStyle.STRONG,
                    ink(member),
                    CARD);
            Place beside = Place.rightIn(first, CARD);
            Place below = Place.leftIn(second, CARD);
            for (Note note : member.notes()) {
                // The state is one word, and leaves the second line to its cause.
                boolean isBeside = note.meaning().sign() == Sign.STATE && member.notes().size() > 1;
                placer.add(
                        note,
                        !hasTwoLines
                                ? List.of(beside)
                                : isBeside ? List.of(beside, below) : List.of(below, beside));
            }
        }
        if (!rest.isEmpty()) {
            Box box = new Box(foot.right() - moreWidth, foot.y(), moreWidth, foot.height());
            drawing.labelRight(
                    box.right(), box.centreY() - 1, more, TextStyle.STRONG, Ink.MUTED, on);
            String names = rest.stream().map(Member::name).collect(Collectors.joining(", "));
            drawing.add(
                    new DrawnElement(
                            "more-" + rest.getFirst().element().id(),
                            DrawnElement.Role.NOTE,
                            more,
                            "",
                            say("Without a partition: %s", names),
                            box,
                            rest.getFirst().element().subject()));
        }
    }

    private void write(Box line, String text, TextStyle style, Ink ink, Tint on) {
        Shape.Label label = drawing.line(line.x(), line.centreY(), text, style, Tint.of(ink), on);
        drawing.add(label);
    }
}
