package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.frames.grid.GridGroup.Assignment;
import dev.vitrine.picture.frames.grid.GridGroup.Member;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.Handle;
import dev.vitrine.picture.scene.StageScene;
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
import java.util.HashMap;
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

    /// From one place for a line on a card to the next.
    private static final double STEP = 9;

    private static final double WASH = 0.05;
    private static final double SPARE_WIDTH_MIN = 62;

    /// What a thin row keeps free for its lag.
    private static final double LAG_WIDTH = 44;

    /// The share of a line that a name may take beside a note.
    private static final double NAME_SHARE = 0.58;

    private static final Tint CARD = Tint.of(Ink.CARD);

    private final GridFrame frame;
    private final DrawingBuilder drawing;
    private final Placer placer;
    private final GroupBars bars;
    private final StageScene scene;

    /// How many cards each member has so far, by the id of its element.
    private final Map<String, Integer> cards = new LinkedHashMap<>();

    GroupColumns(Grid grid) {
        this.frame = grid.frame();
        this.drawing = grid.above();
        this.placer = grid.placer();
        this.bars = new GroupBars(grid);
        this.scene = grid.model().scene();
    }

    void draw() {
        frame.groups().forEach(this::group);
    }

    private void group(GridFrame.GroupPlace place) {
        GridGroup group = place.readers();
        Tint on = Tint.mix(group.ink(), WASH, Ink.STAGE);
        Tint edge =
                group.isSelected() ? Tint.of(Ink.ACCENT) : Tint.mix(group.ink(), 0.5, Ink.STAGE);
        Snapshot.GroupView view = scene.snapshot().group(group.name());
        boolean rebalances =
                view != null
                        && view.state().isRebalancing()
                        && scene.options().explains(Term.REBALANCE);
        drawing.add(
                rebalances
                        ? new Shape.Plate(
                                place.frame(),
                                Grid.RADIUS,
                                on,
                                Tint.of(Ink.WARNING),
                                3,
                                Shape.Dash.DASHED)
                        : new Shape.Plate(
                                place.frame(),
                                Grid.RADIUS,
                                on,
                                edge,
                                group.isSelected() ? 2 : 1,
                                Shape.Dash.SOLID));
        drawing.add(group.element().at(place.frame()));
        head(place, on);
        List<List<GridRow>> runs = new ArrayList<>();
        for (GridRow row : place.rows()) {
            if (!runs.isEmpty() && continues(group, runs.getLast().getLast(), row)) {
                runs.getLast().add(row);
            } else if (assignment(group, row) != null) {
                runs.add(new ArrayList<>(List.of(row)));
            }
        }
        // A member has its details on its tallest card.
        runs.sort(Comparator.comparingDouble(run -> run.getFirst().top() - run.getLast().bottom()));
        runs.forEach(run -> run(place, run));
        spare(group, group.spare(), inner(place.foot()), on);
    }

    private static @Nullable Assignment assignment(GridGroup group, GridRow row) {
        return row.isFolded() ? null : group.rows().get(row.partition().id());
    }

    private static boolean continues(GridGroup group, GridRow before, GridRow row) {
        Assignment one = assignment(group, before);
        Assignment next = assignment(group, row);
        return one != null
                && next != null
                && before.bottom() == row.top()
                && ownerOf(one).equals(ownerOf(next));
    }

    private static Box inner(Box box) {
        return new Box(box.x() + PADDING, box.y(), box.width() - 2 * PADDING, box.height());
    }

    /// The places for words in one row of a group, the lowest first.
    static List<Place> linesOf(GridFrame.GroupPlace place, GridRow row) {
        Box last = row.lastLine(inner(inner(place.frame())));
        return Stream.iterate(last.y(), y -> y >= row.top(), y -> y - STEP)
                .map(y -> Place.leftIn(new Box(last.x(), y, last.width(), LINE - 2), CARD))
                .toList();
    }

    private void head(GridFrame.GroupPlace place, Tint on) {
        GridGroup group = place.readers();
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
        GridGroup group = place.readers();
        GridRow first = rows.getFirst();
        Box column = inner(place.frame());
        double top = first.top() + margin(first);
        Box card =
                new Box(
                        column.x(),
                        top,
                        column.width(),
                        rows.getLast().bottom() - margin(rows.getLast()) - top);
        Box inner = inner(card);
        Member owner = Objects.requireNonNull(assignment(group, first)).owner();
        Tint on = owner == null ? Tint.mix(Ink.WARNING, 2 * WASH, Ink.CARD) : CARD;
        Box line =
                first.isLarge()
                        ? new Box(inner.x(), card.y() + 2, inner.width(), LINE)
                        : first.cells(inner);
        List<Place> free = new ArrayList<>();
        for (double y = line.bottom(); y + LINE - 2 <= card.bottom(); y += STEP) {
            free.add(Place.leftIn(new Box(inner.x(), y, inner.width(), LINE - 2), on));
        }
        if (!scene.options().isLesson()) {
            // A thin row has its bar at its lower edge, so words stay in its middle.
            for (GridRow row : rows) {
                if (!row.isLarge()) {
                    free.removeIf(each ->
                            each.line().y() < row.bottom() && row.top() < each.line().bottom());
                    if (row.top() > first.top()) {
                        free.add(Place.leftIn(row.cells(inner), on));
                    }
                }
            }
        }
        boolean hasDetails = owner != null && card(owner, group.ink(), card);
        if (owner == null) {
            drawing.add(
                    new Shape.Plate(card, RADIUS, on, Tint.of(Ink.WARNING), 1, Shape.Dash.DASHED));
        }
        double headEnd = card.bottom();
        for (GridRow row : rows) {
            Assignment own = Objects.requireNonNull(assignment(group, row));
            // A crashed member keeps its rows until its session ends.
            boolean isUnread = owner == null || (!owner.isHere() && own.unowned().isNamed());
            if (isUnread && row.top() == first.top()) {
                placer.add(
                        own.unowned(),
                        Stream.concat(Stream.of(Place.leftIn(line, on)), free.stream()).toList());
            } else if (isUnread && own.unowned().isNamed()) {
                drawing.add(own.unowned().element("", row.cells(inner)));
            }
            List<Place> inRow =
                    Stream.concat(
                                    Stream.of(Place.rightIn(row.lastLine(inner), on)),
                                    free.reversed().stream()
                                            .filter(it ->
                                                    it.line().y() >= row.top()
                                                            && it.line().bottom() <= row.bottom()))
                            .toList();
            own.notes().stream()
                    .filter(note -> note.look() != Note.Look.FILLED_PILL)
                    .forEach(note -> placer.add(note, inRow));
            Box bar = bars.add(group, row, inner, on);
            if (bar != null && rows.size() > 1) {
                headEnd = Math.min(headEnd, bar.y());
            }
            if (owner != null && bar == null && own.notes().isEmpty()) {
                nameRow(row, inner);
            }
            own.notes().stream()
                    .filter(note -> note.look() == Note.Look.FILLED_PILL)
                    .forEach(note -> placer.add(note, inRow));
        }
        if (owner == null) {
            return;
        }
        TextStyle style = first.isLarge() ? TextStyle.TITLE : TextStyle.SMALL_STRONG;
        String name =
                drawing.fitName(
                        owner.name(), line.width() - (first.isLarge() ? 0 : LAG_WIDTH), style);
        write(line, name, style, ink(owner), on);
        if (hasDetails) {
            details(
                    owner,
                    first.isLarge()
                            ? buttons(
                                    owner,
                                    line,
                                    drawing.width(name, style),
                                    first.height() >= 5 * LINE)
                            : line,
                    card,
                    free,
                    headEnd);
        }
    }

    /// A calm row of a lesson has no bar and no lag. Its name says why the card is so tall.
    private void nameRow(GridRow row, Box inner) {
        if (!scene.options().isLesson()
                || !row.isLarge()
                || !scene.options().explains(Term.PARTITION)) {
            return;
        }
        TopicPartition id = row.partition().id();
        String name = id.toString();
        Box line = row.lastLine(inner);
        placer.addLast(() -> {
            if (drawing.width(name, TextStyle.STRONG) <= line.width()
                    && placer.taken().in(line).isEmpty()) {
                write(line, name, TextStyle.STRONG, Ink.hueText(scene.hue(id)), CARD);
            }
        });
    }

    /// A part of the card stands where it has room. Otherwise its note does.
    ///
    /// @param title the line of the name
    /// @param free the lines below it
    /// @param headEnd below it, what the member has read would seem to be about the bar of one row
    private void details(Member member, Box title, Box card, List<Place> free, double headEnd) {
        Map<String, CardPart> parts = new HashMap<>();
        member.parts()
                .apply(card.width() + PADDING)
                .forEach(part -> part.note().ifPresent(note -> parts.put(note.id(), part)));
        for (Note note : member.notes()) {
            CardPart part = parts.get(note.id());
            List<Place> places = new ArrayList<>(free);
            if (note.meaning().sign() == Sign.NOTE
                    && note.look() == Note.Look.QUIET
                    && !note.isNamed()) {
                places.removeIf(place -> place.line().y() > headEnd);
            }
            places.add(
                    note.meaning().sign() == Sign.STATE ? 0 : places.size(),
                    Place.rightIn(title, CARD));
            placer.add(
                    note.isNamed(),
                    () -> {
                        if (part == null || !draw(part, card, free)) {
                            placer.add(note, places);
                        }
                    });
        }
    }

    private boolean draw(CardPart part, Box card, List<Place> free) {
        for (Place place : free) {
            Box area =
                    new Box(
                            place.line().x(),
                            place.line().y(),
                            place.line().width(),
                            part.height());
            if (card.contains(area) && placer.taken().in(area).isEmpty()) {
                part.draw(drawing, area, CARD);
                placer.taken().reserve(area);
                return true;
            }
        }
        return false;
    }

    /// They never take the room of the name. Those without room stand in the next line, if the card
    /// has one to spare. The menu has the same actions.
    ///
    /// @return the rest of the line
    private Box buttons(Member member, Box line, double nameWidth, boolean hasNextLine) {
        List<Handle> all = member.handles();
        int fitting =
                Math.clamp((long) ((line.width() - nameWidth - 2) / Handle.PITCH), 0, all.size());
        // Slower and faster stay together.
        int first =
                fitting == all.size() ? 0 : Math.max(Math.min(2, all.size()), all.size() - fitting);
        double left = Handle.drawAll(drawing, all.subList(first, all.size()), line);
        if (hasNextLine) {
            var _ =
                    Handle.drawAll(
                            drawing,
                            all.subList(0, first),
                            new Box(
                                    line.x(),
                                    line.y() + Handle.PITCH,
                                    line.width(),
                                    line.height()));
        }
        return first == all.size()
                ? line
                : new Box(line.x(), line.y(), left - line.x() - PADDING, line.height());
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
    private void spare(GridGroup group, List<Member> byRank, Box foot, Tint on) {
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
            double side = shown > 1 ? PADDING / 2 : PADDING;
            double line = hasTwoLines ? LINE - 2 : LINE;
            Box first =
                    new Box(
                            box.x() + side,
                            box.y() + (hasTwoLines ? 2 : 1),
                            box.width() - 2 * side,
                            line);
            Box second = new Box(first.x(), first.bottom() + 1, first.width(), line);
            if (hasTwoLines && (shown == 1 || !member.isHere())) {
                first =
                        buttons(
                                member,
                                first,
                                drawing.width(member.name(), TextStyle.STRONG),
                                false);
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
                if (shown > 1
                        && hasTwoLines
                        && note.isNamed()
                        && note.meaning().sign() == Sign.FAILURE) {
                    // A narrow card says "failed", and has the reason as a tooltip.
                    String reason = note.forms().getFirst();
                    drawing.add(note.withTip(reason).element(reason, second));
                    continue;
                }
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

    private static String ownerOf(Assignment assignment) {
        return assignment.owner() == null
                ? ""
                : assignment.owner().element().id() + assignment.owner().name();
    }

    private static double margin(GridRow row) {
        return row.isLarge() ? 2 : row.height() > LINE ? 1 : 0;
    }
}
