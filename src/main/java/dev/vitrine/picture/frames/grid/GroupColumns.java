package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.grid.GridGroup.Assignment;
import dev.vitrine.picture.frames.grid.GridGroup.Member;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.Handle;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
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

    /// The vertical step between the candidate positions of a line on a card.
    private static final double STEP = 9;

    private static final double WASH = 0.05;
    private static final double SPARE_WIDTH_MIN = 62;

    /// The share of a line that a name keeps beside a note.
    private static final double NAME_SHARE_MIN = 0.4;

    private static final Paint CARD = Paint.of(Colour.CARD);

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
        for (GridFrame.GroupPlace place : frame.groups()) {
            try (var _ = drawing.as(ShapeKey.ofGroup(place.readers().name()))) {
                group(place);
            }
        }
    }

    private void group(GridFrame.GroupPlace place) {
        GridGroup group = place.readers();
        PartState state = stateOf(group);
        Paint on =
                state.isTrouble()
                        ? Paint.of(state.fill())
                        : Paint.mix(group.colour(), WASH, Colour.STAGE);
        drawing.add(
                state.isTrouble()
                        ? state.plate(place.frame(), Grid.RADIUS, group.isSelected())
                        : frame(place, on));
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
        for (List<GridRow> run : runs) {
            Member owner = Objects.requireNonNull(assignment(group, run.getFirst())).owner();
            String rows = run.getFirst().partition().id() + " " + run.size();
            try (var _ =
                    drawing.as(
                            owner == null
                                    ? new ShapeKey(
                                            "unowned-" + group.name(),
                                            rows,
                                            new Subject.OfGroup(group.name()))
                                    : keyOf(owner, rows))) {
                run(place, run);
            }
        }
        spare(group, group.spare(), inner(place.foot()), on);
    }

    /// The shape key of a member's card. Its first card has the same id at the foot of its group
    /// and over its rows, so that it can move between them.
    ///
    /// @param place a text that identifies the card's position
    private ShapeKey keyOf(Member member, String place) {
        int before = cards.getOrDefault(member.element().id(), 0);
        return ShapeKey.ofClient(member.name(), place + " " + member.look()).numbered(before);
    }

    private PartState stateOf(GridGroup group) {
        Snapshot.GroupView view = scene.snapshot().group(group.name());
        return view == null ? PartState.HEALTHY : scene.stateOf(view);
    }

    private Shape.Plate frame(GridFrame.GroupPlace place, Paint on) {
        GridGroup group = place.readers();
        Snapshot.GroupView view = scene.snapshot().group(group.name());
        if (view != null && view.state().isRebalancing() && scene.has(Feature.REBALANCE_STATE)) {
            return new Shape.Plate(
                    place.frame(), Grid.RADIUS, on, Paint.of(Colour.WARNING), 3, Shape.Dash.DASHED);
        }
        Paint edge =
                group.isSelected()
                        ? Paint.of(Colour.ACCENT)
                        : Paint.mix(group.colour(), 0.4, Colour.STAGE);
        return new Shape.Plate(
                place.frame(), Grid.RADIUS, on, edge, group.isSelected() ? 2 : 1, Shape.Dash.SOLID);
    }

    /// A member's background: the fill of its own trouble, or else that of its group.
    private Paint ground(Member member, GridGroup group) {
        return Paint.of((member.look().isTrouble() ? member.look() : stateOf(group)).fill());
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

    /// The candidate places for notes in one row of a group, the lowest first.
    static List<Place> linesOf(GridFrame.GroupPlace place, GridRow row) {
        Box last = row.lastLine(inner(inner(place.frame())));
        return Stream.iterate(last.y(), y -> y >= row.top(), y -> y - STEP)
                .map(y -> Place.leftIn(new Box(last.x(), y, last.width(), LINE - 2), CARD))
                .toList();
    }

    private void head(GridFrame.GroupPlace place, Paint on) {
        GridGroup group = place.readers();
        Box inner = inner(inner(place.frame()));
        boolean hasTwoLines = place.head() >= 2 * LINE + PADDING / 2;
        double top = inner.y() + (place.head() - (hasTwoLines ? 2 : 1) * LINE) / 2;
        Box first = new Box(inner.x(), Math.floor(top), inner.width(), LINE);
        Box second = new Box(inner.x(), first.bottom() + 1, inner.width(), LINE);
        // The symbol must not shorten the title.
        double needed =
                drawing.width(group.titles().getFirst(), TextStyle.TITLE)
                        + PartState.SYMBOL
                        + PADDING;
        if (hasTwoLines && needed > first.width()) {
            second = stateOf(group).drawSymbol(drawing, second);
        } else {
            first = stateOf(group).drawSymbol(drawing, first);
        }
        double room = hasTwoLines ? first.width() : nameRoom(first, group.notes());
        String title =
                group.titles().stream()
                        .filter(each -> drawing.width(each, TextStyle.TITLE) <= room)
                        .findFirst()
                        .orElseGet(() ->
                                drawing.fitName(group.titles().getLast(), room, TextStyle.TITLE));
        write(first, title, TextStyle.TITLE, group.colour(), on);
        for (Note note : group.notes()) {
            placer.add(
                    note,
                    hasTwoLines
                            ? List.of(Place.leftIn(second, on), Place.rightIn(first, on))
                            : List.of(Place.rightIn(first, on)));
        }
    }

    /// The width of a name that shares its line with notes. It gives way only to a note that is
    /// named or that warns, and only if that note then fits.
    private double nameRoom(Box line, List<Note> notes) {
        return notes.stream()
                .filter(each -> each.isReferenced() || each.look() != Note.Look.QUIET)
                .limit(1)
                .mapToDouble(each ->
                        line.width()
                                - PADDING
                                - 1
                                - (each.look() == Note.Look.STRONG || each.look() == Note.Look.QUIET
                                        ? Math.ceil(
                                                drawing.width(
                                                        each.forms().getLast(), TextStyle.STRONG))
                                        : drawing.pillWidth(each.forms().getLast())))
                .filter(room -> room >= line.width() * NAME_SHARE_MIN)
                .findFirst()
                .orElse(line.width());
    }

    /// Draws one card over adjacent rows with the same owner.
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
        Paint on = owner == null ? Paint.of(Colour.WARNING_CARD) : ground(owner, group);
        Box line =
                first.isLarge() || MemberNames.standsAboveLag(first)
                        ? new Box(
                                inner.x(),
                                card.y() + (first.isLarge() ? 2 : 1),
                                inner.width(),
                                LINE)
                        : first.cells(inner);
        List<Place> free = freeLines(rows, card, line, on);
        boolean hasDetails = owner != null && card(owner, group, card);
        if (owner == null) {
            drawing.add(
                    new Shape.Plate(
                            card, RADIUS, on, Paint.of(Colour.WARNING), 1, Shape.Dash.DASHED));
        }
        List<Place> ofHead =
                Stream.concat(Stream.of(Place.leftIn(line, on)), free.stream()).toList();
        double firstBar = card.bottom();
        List<GridRow> calm = new ArrayList<>();
        for (GridRow row : rows) {
            addUnownedNote(
                    Objects.requireNonNull(assignment(group, row)),
                    row.cells(inner),
                    row.top() == first.top() ? ofHead : List.of());
            Box bar;
            try (var _ =
                    drawing.as(
                            ShapeKey.ofGroup(group.name()).part(row.partition().id().toString()))) {
                bar = row(group, row, inner, free, on, calm);
            }
            if (bar != null) {
                firstBar = Math.min(firstBar, bar.y());
            }
        }
        nameRows(calm, inner);
        if (owner != null) {
            Box rest = owner.look().drawSymbol(drawing, line);
            Box name =
                    new MemberNames(drawing, owner, first, rowNotes(group, first), on)
                            .draw(rest, card);
            if (hasDetails) {
                Box title =
                        first.isLarge()
                                ? buttons(
                                        owner,
                                        rest,
                                        name.width(),
                                        first.height() >= 5 * LINE && name.height() <= LINE)
                                : rest;
                details(owner, title, card, free, rows.size() > 1 ? firstBar : card.bottom());
                Box belowName =
                        new Box(
                                inner.x(),
                                line.bottom(),
                                inner.width(),
                                Math.min(firstBar, first.bottom()) - PADDING - line.bottom());
                if (first.isLarge()) {
                    placer.addLast(() ->
                            new ReadRecords(drawing, placer.taken(), group.colour(), on)
                                    .draw(owner.read(), belowName));
                }
            }
        }
    }

    private static List<Note> rowNotes(GridGroup group, GridRow row) {
        return Objects.requireNonNull(assignment(group, row)).notes().get();
    }

    private static Box lagLine(GridRow row, Box inner) {
        return MemberNames.standsAboveLag(row)
                ? new Box(inner.x(), row.bottom() - LINE - 4, inner.width(), LINE - 2)
                : row.lastLine(inner);
    }

    /// The candidate places for notes on a card, below the line of the name.
    private List<Place> freeLines(List<GridRow> rows, Box card, Box name, Paint on) {
        Box inner = inner(card);
        List<Place> free = new ArrayList<>();
        for (double y = name.bottom(); y + LINE - 2 <= card.bottom(); y += STEP) {
            free.add(Place.leftIn(new Box(inner.x(), y, inner.width(), LINE - 2), on));
        }
        // A thin row has its bar at its lower edge, so notes stay in its middle.
        for (GridRow row : rows) {
            if (!row.isLarge() && scene.has(Feature.ALL_BARS)) {
                free.removeIf(
                        each -> each.line().y() < row.bottom() && row.top() < each.line().bottom());
                if (row.top() > rows.getFirst().top()) {
                    free.add(Place.leftIn(row.cells(inner), on));
                }
            }
        }
        return free;
    }

    /// Adds the note that nobody reads a row. A crashed member keeps its rows until its session
    /// ends.
    ///
    /// @param places empty if a row above already has the note
    private void addUnownedNote(Assignment row, Box box, List<Place> places) {
        Member owner = row.owner();
        Note note = row.unowned().get();
        boolean isUnread = owner == null || (!owner.isHere() && note.isReferenced());
        if (isUnread && !places.isEmpty()) {
            placer.add(note, places);
        } else if (isUnread && note.isReferenced()) {
            drawing.add(note.element("", box));
        }
    }

    /// Adds the notes and the bar of one row on a card.
    ///
    /// @param calm gets the row if it has an owner, but no stacked bar and no note
    /// @return the bounds of the bar if it has a line of labels below it; otherwise null
    private @Nullable Box row(
            GridGroup group,
            GridRow row,
            Box inner,
            List<Place> free,
            Paint on,
            List<GridRow> calm) {
        Assignment own = Objects.requireNonNull(assignment(group, row));
        List<Place> inRow =
                Stream.concat(
                                Stream.of(Place.rightIn(lagLine(row, inner), on)),
                                free.reversed().stream()
                                        .filter(it ->
                                                it.line().y() >= row.top()
                                                        && it.line().bottom() <= row.bottom()))
                        .toList();
        List<Note> notes = own.notes().get();
        notes.stream()
                .filter(note -> note.look() != Note.Look.FILLED_PILL)
                .forEach(note -> placer.add(note, inRow));
        Box bar = bars.add(group, row, inner, on);
        if (own.owner() != null && bar == null && notes.isEmpty()) {
            calm.add(row);
        }
        notes.stream()
                .filter(note -> note.look() == Note.Look.FILLED_PILL)
                .forEach(note -> placer.add(note, inRow));
        return bar;
    }

    /// In a lesson, writes the partition's name into each row without a bar or a lag, to explain
    /// why the card is so tall. Names all these rows or none, because a partial list would mislead.
    private void nameRows(List<GridRow> rows, Box inner) {
        if (!scene.has(Feature.ROW_NAMES_ON_MEMBERS)) {
            return;
        }
        placer.addLast(() -> {
            if (rows.stream()
                    .allMatch(row ->
                            row.isLarge()
                                    && drawing.width(
                                                    row.partition().id().toString(),
                                                    TextStyle.STRONG)
                                            <= inner.width()
                                    && placer.taken().in(row.lastLine(inner)).isEmpty())) {
                for (GridRow row : rows) {
                    TopicPartition id = row.partition().id();
                    write(
                            row.lastLine(inner),
                            id.toString(),
                            TextStyle.STRONG,
                            Colour.hueText(scene.hue(id)),
                            CARD);
                }
            }
        });
    }

    /// Adds a member's details. Each is drawn as a card part if that fits, and otherwise as a note.
    ///
    /// @param title the line of the name
    /// @param free the lines below it
    /// @param headEnd the lowest y for the notes on what the member has read; further down they
    ///   would seem to refer to the bar of one row
    private void details(Member member, Box title, Box card, List<Place> free, double headEnd) {
        Map<String, CardPart> parts = new HashMap<>();
        member.parts()
                .apply(card.width() + PADDING)
                .forEach(part -> part.note().ifPresent(note -> parts.put(note.id(), part)));
        for (Note note : member.notes()) {
            CardPart part = parts.get(note.id());
            List<Place> places = new ArrayList<>(free);
            if (note.meaning().isWords()
                    && note.look() == Note.Look.QUIET
                    && !note.isReferenced()) {
                places.removeIf(place -> place.line().y() > headEnd);
            }
            places.add(
                    note.meaning().sign() == Sign.STATE ? 0 : places.size(),
                    Place.rightIn(title, CARD));
            placer.add(
                    note.isReferenced(),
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

    /// Draws a member's buttons beside its name, without covering the name. Buttons that do not fit
    /// go to the next line if `hasNextLine`, and are otherwise left out. The menu has the same
    /// actions.
    ///
    /// @return the rest of the line
    private Box buttons(Member member, Box line, double nameWidth, boolean hasNextLine) {
        List<Handle> all = member.handles();
        int fitting =
                Math.clamp((long) ((line.width() - nameWidth - 2) / Handle.PITCH), 0, all.size());
        // The buttons "slower" and "faster" stay together.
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

    private static Colour colour(Member member) {
        return member.isHere() ? Colour.TEXT : Colour.MUTED;
    }

    /// Draws the background of a member's card, and returns whether it is the member's first card.
    private boolean card(Member member, GridGroup group, Box box) {
        Paint edge =
                member.isSelected()
                        ? Paint.of(Colour.ACCENT)
                        : member.isHere()
                                ? Paint.mix(group.colour(), 0.5, Colour.CARD)
                                : Paint.of(Colour.FAINT);
        Shape.Dash dash = member.isHere() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(
                member.look().isTrouble()
                        ? member.look().plate(box, RADIUS, member.isSelected())
                        : new Shape.Plate(
                                box,
                                RADIUS,
                                ground(member, group),
                                edge,
                                member.isSelected() ? 2 : 1,
                                dash));
        int number = cards.merge(member.element().id(), 1, Integer::sum);
        drawing.add(member.element().copy(number == 1 ? "" : "part-" + number + "-", box));
        return number == 1;
    }

    /// Draws the members without a partition in the group's foot: side by side, or one below the
    /// other if their names are long. A count at the end stands for the members that do not fit.
    private void spare(GridGroup group, List<Member> byRank, Box foot, Paint on) {
        if (byRank.isEmpty()) {
            return;
        }
        boolean hasTwoLines = foot.height() >= 2 * LINE;
        int places = sparePlaces(byRank, foot);
        // The members that get a card are sorted by name, so that they do not swap positions.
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
            Box box = new Box(foot.x() + i * pitch, foot.y() + 1, pitch - 2, foot.height() - 4);
            try (var _ = drawing.as(keyOf(members.get(i), "foot"))) {
                spareCard(group, members.get(i), box, shown > 1, hasTwoLines);
            }
        }
        if (!rest.isEmpty()) {
            more(
                    rest,
                    more,
                    new Box(foot.right() - moreWidth, foot.y(), moreWidth, foot.height()),
                    on);
        }
    }

    /// How many cards fit side by side.
    private int sparePlaces(List<Member> members, Box foot) {
        if (foot.height() < 2 * LINE) {
            return members.stream().filter(Member::isReferenced).count() > 1 ? 2 : 1;
        }
        double widest =
                members.stream()
                        .mapToDouble(each -> drawing.width(each.name(), TextStyle.STRONG))
                        .max()
                        .orElse(0);
        return Math.max(1, (int) (foot.width() / Math.max(SPARE_WIDTH_MIN, widest + 2 * PADDING)));
    }

    /// @param isNarrow whether the card stands beside other cards
    private void spareCard(
            GridGroup group, Member member, Box box, boolean isNarrow, boolean hasTwoLines) {
        card(member, group, box);
        double side = isNarrow ? PADDING / 2 : PADDING;
        double line = hasTwoLines ? LINE - 2 : LINE;
        Box first =
                new Box(
                        box.x() + side,
                        box.y() + (hasTwoLines ? 2 : 1),
                        box.width() - 2 * side,
                        line);
        Box second = new Box(first.x(), first.bottom() + 1, first.width(), line);
        first = isNarrow ? first : member.look().drawSymbol(drawing, first);
        if (hasTwoLines && (!isNarrow || !member.isHere())) {
            first = buttons(member, first, drawing.width(member.name(), TextStyle.STRONG), false);
        }

        String name =
                drawing.fitName(
                        member.name(),
                        group.spare().stream().map(Member::name).toList(),
                        hasTwoLines || isNarrow ? first.width() : nameRoom(first, member.notes()),
                        TextStyle.STRONG);
        write(first, name, TextStyle.STRONG, colour(member), CARD);
        for (Note note : member.notes()) {
            if (hasTwoLines) {
                spareNote(member, note, first, second, isNarrow);
            } else {
                placer.add(note, List.of(Place.rightIn(first, CARD)));
            }
        }
    }

    private void spareNote(Member member, Note note, Box first, Box second, boolean isNarrow) {
        Place beside = Place.rightIn(first, CARD);
        Place below = Place.leftIn(second, CARD);
        if (isNarrow && note.isReferenced() && note.meaning().sign() == Sign.FAILURE) {
            // A narrow card says "failed", and has the reason as a tooltip.
            String reason = note.forms().getFirst();
            drawing.add(note.withTip(reason).element(reason, second));
        } else if (note.meaning().sign() == Sign.STATE && member.notes().size() > 1) {
            // The state is one word, and leaves the second line to its cause.
            placer.add(note, List.of(beside, below));
        } else {
            placer.add(note, List.of(below, beside));
        }
    }

    /// Counts the members that have no card.
    private void more(List<Member> rest, String count, Box box, Paint on) {
        drawing.labelRight(
                box.right(), box.centreY() - 1, count, TextStyle.STRONG, Colour.MUTED, on);
        String names = rest.stream().map(Member::name).collect(Collectors.joining(", "));
        drawing.add(
                new DrawnElement(
                        "more-" + rest.getFirst().element().id(),
                        DrawnElement.Role.NOTE,
                        count,
                        "",
                        say("Without a partition: %s", names),
                        box,
                        rest.getFirst().element().subject()));
    }

    private void write(Box line, String text, TextStyle style, Colour colour, Paint on) {
        Shape.Label label =
                drawing.line(line.x(), line.centreY(), text, style, Paint.of(colour), on);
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
