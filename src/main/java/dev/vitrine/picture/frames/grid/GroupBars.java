package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Draws a [GroupBar] in each row of a group. All bars of a topic have one scale. It changes in
/// large steps, and then the bars get notches.
final class GroupBars {
    private static final long SPAN_MIN = 50;
    private static final int SPAN_STEP = 5;

    /// In a lesson, up to this many unread records do not cause a bar to appear.
    private static final int CALM_UNREAD_MAX = 4;

    private static final double HEIGHT = 12;
    private static final double THIN = 2;

    /// The minimum width of a part of the bar, so that a single record is still visible.
    private static final double PART_MIN = 2;

    /// A lower row has its bar beside its lag, and not above it.
    private static final double STACKED_FROM = 66;

    private static final double LAG_WIDTH = 58;
    private static final Paint CARD = Paint.of(Colour.CARD);

    private final Grid grid;
    private final StageScene scene;
    private final Map<String, Long> largestLags = new HashMap<>();
    private final Map<String, Map<TopicPartition, Lag>> lags = new HashMap<>();

    GroupBars(Grid grid) {
        this.grid = grid;
        this.scene = grid.model().scene();
        for (GridFrame.GroupPlace place : grid.frame().groups()) {
            GroupView group = scene.snapshot().group(place.readers().name());
            for (Lag lag : group == null ? List.<Lag>of() : group.lags()) {
                largestLags.merge(lag.id().topic(), lag.lag(), Math::max);
                lags.computeIfAbsent(place.readers().name(), _ -> new HashMap<>())
                        .put(lag.id(), lag);
            }
        }
    }

    private long span(String topic) {
        boolean hasFewRecords =
                scene.has(Feature.STEADY_ROOM)
                        && scene.chapterNeeds().producers().stream()
                                .noneMatch(plan -> plan.recordsPerSecond() > 0);
        long span = hasFewRecords ? SPAN_MIN / SPAN_STEP : SPAN_MIN;
        while (span < largestLags.getOrDefault(topic, 0L) && span < Long.MAX_VALUE / SPAN_STEP) {
            span *= SPAN_STEP;
        }
        return span;
    }

    /// Hands the group's bar for one row to the placer.
    ///
    /// @param inner the bounds of a member's card, without its padding
    /// @return the bounds of the bar if it has a line of labels below it; otherwise null
    @Nullable Box add(GridGroup readers, GridRow row, Box inner, Paint on) {
        GroupView group = scene.snapshot().group(readers.name());
        TopicPartition id = row.partition().id();
        Lag lag = lags.getOrDefault(readers.name(), Map.of()).get(id);
        if (group == null || lag == null) {
            return null;
        }
        GroupBar bar =
                GroupBar.of(
                                grid.model(),
                                group,
                                row.partition(),
                                lag,
                                row.isLarge() || !scene.has(Feature.ALL_BARS))
                        .withSpan(span(id.topic()));
        if (!isShown(bar, id)) {
            return null;
        }
        Box line = row.lastLine(inner);
        Colour hue = Colour.hue(scene.hue(id));
        if (!row.isLarge()) {
            double height = row.height() >= 2 * HEIGHT + THIN ? THIN + 1 : THIN;
            Box edge =
                    new Box(
                            inner.x(),
                            row.bottom() - height - (row.height() > RowSizes.THIN_MIN + 4 ? 2 : -1),
                            inner.width(),
                            height);
            grid.placer()
                    .addLast(() -> {
                        if (grid.placer().taken().hasNoText(edge.inset(0.75))) {
                            draw(bar, edge, hue, readers.colour());
                        }
                    });
            return null;
        }
        boolean isStacked = row.height() >= STACKED_FROM;
        Box box =
                isStacked
                        ? new Box(line.x(), line.y() - HEIGHT - 4, line.width(), HEIGHT)
                        : new Box(
                                line.x(),
                                line.centreY() - HEIGHT / 2,
                                line.width() - LAG_WIDTH,
                                HEIGHT);
        // In a lesson the bar has no priority, so that referenced notes are placed first.
        grid.placer()
                .add(
                        scene.has(Feature.ALL_BARS),
                        () -> {
                            if (grid.placer().taken().hasNoText(box.inset(-1))) {
                                draw(bar, box, hue, readers.colour());
                                grid.placer().taken().reserve(box.inset(-2));
                            }
                        });
        if (isStacked && scene.has(Feature.ALL_BARS)) {
            addNotes(bar, group, id, line, on);
        }
        return isStacked ? box : null;
    }

    /// A lesson has bars where it is about amounts, or where records pile up.
    private boolean isShown(GroupBar bar, TopicPartition id) {
        return scene.has(Feature.ALL_BARS)
                || scene.has(Feature.BARS_FOR_AMOUNTS)
                || scene.shownGroups().shown(id).size() > 1
                || (scene.allows(Sign.LAG)
                        && (bar.unread() > CALM_UNREAD_MAX
                                || bar.missed().size() > 0
                                || bar.heldFrom() < bar.end()));
    }

    private void draw(GroupBar bar, Box box, Colour hue, Colour ofGroup) {
        DrawingBuilder drawing = grid.above();
        boolean isThin = box.height() < HEIGHT;
        drawing.add(
                new Shape.Plate(
                        box,
                        2,
                        Paint.mix(Colour.FAINT, 0.14, Colour.CARD),
                        null,
                        0,
                        Shape.Dash.SOLID));
        long firstUnread = bar.heldFrom() - bar.unread();
        part(bar, box, bar.logStart(), firstUnread)
                .ifPresent(part ->
                        fill(
                                part,
                                Paint.mix(bar.read() < 0 ? Colour.FAINT : hue, 0.3, Colour.CARD)));
        part(bar, box, 0, bar.logStart())
                .ifPresent(part ->
                        drawing.add(
                                new Shape.Path(
                                        List.of(part.x(), part.right()),
                                        List.of(part.centreY(), part.centreY()),
                                        THIN,
                                        Paint.of(Colour.FAINT),
                                        Shape.Dash.DOTTED)));
        part(bar, box, bar.missed().from(), bar.missed().to())
                .ifPresent(part ->
                        drawing.add(
                                new Shape.Cells(
                                        part,
                                        part.width(),
                                        1,
                                        isThin ? Shape.Look.SOLID : Shape.Look.HATCHED,
                                        Paint.of(Colour.DANGER),
                                        CARD)));
        part(bar, box, firstUnread, bar.heldFrom()).ifPresent(part -> fill(part, Paint.of(hue)));
        part(bar, box, bar.heldFrom(), bar.end())
                .ifPresent(part ->
                        drawing.add(
                                new Shape.Plate(
                                        part,
                                        0,
                                        CARD,
                                        Paint.of(Colour.ACCENT),
                                        1.5,
                                        Shape.Dash.DASHED)));
        for (int notch = 1; !isThin && bar.span() > SPAN_MIN && notch < SPAN_STEP; notch++) {
            double x = Math.round(box.x() + notch * box.width() / SPAN_STEP);
            drawing.add(new Shape.Line(x, box.y(), x, box.bottom(), 1, CARD));
        }
        double reach = isThin ? 0 : 3;
        if (bar.committed() >= 0 && scene.allows(Sign.COMMITTED)) {
            fill(
                    new Box(
                            bar.x(box, bar.committed()) - 1.5,
                            box.y() - reach,
                            3,
                            box.height() + 2 * reach),
                    Paint.of(ofGroup));
        }
        drawing.add(
                new DrawnElement(
                                "bar-"
                                        + bar.replica().topic()
                                        + "-"
                                        + bar.replica().partition()
                                        + "-"
                                        + bar.group(),
                                DrawnElement.Role.READING,
                                "",
                                "",
                                tip(bar),
                                new Box(
                                        box.x(),
                                        box.y() - 3,
                                        box.width(),
                                        box.height() + 3 + reach),
                                new Subject.OfGroup(bar.group()))
                        .with(bar));
    }

    /// The bounds of an offset range on the bar; empty if none of the offsets is on the bar.
    private static Optional<Box> part(GroupBar bar, Box box, long from, long to) {
        double width = Math.max(PART_MIN, bar.x(box, to) - bar.x(box, from));
        return to <= Math.max(from, bar.first())
                ? Optional.empty()
                : Optional.of(
                        new Box(
                                Math.min(bar.x(box, from), box.right() - width),
                                box.y(),
                                width,
                                box.height()));
    }

    private void fill(Box part, Paint paint) {
        grid.above().add(new Shape.Plate(part, 1, paint, null, 0, Shape.Dash.SOLID));
    }

    private String tip(GroupBar bar) {
        String tip =
                say(
                        "Pale: read. Strong: unread. Dashed: held back by a transaction. Red:"
                                + " deleted unread. The bar has room for %s records.",
                        grouped(bar.span()));
        return scene.has(Feature.CONTROLS) && !scene.snapshot().isWatched()
                ? tip + "\n" + say("Drag the line to move the committed offset.")
                : tip;
    }

    /// Adds the bar's notes: the committed offset below the bar, and missed or held-back records
    /// above it.
    private void addNotes(GroupBar bar, GroupView group, TopicPartition id, Box line, Paint on) {
        Subject[] about = {new Subject.OfGroup(group.name()), bar.replica()};
        String at = id + "-" + group.name();
        if (!group.isShared() && bar.committed() >= 0) {
            grid.placer()
                    .add(
                            Note.of(
                                    "bar-committed-" + at,
                                    Note.Look.QUIET,
                                    SignMeaning.of(
                                            Sign.COMMITTED, ClientColours.colour(group), about),
                                    say("committed %s", grouped(bar.committed())),
                                    grouped(bar.committed())),
                            List.of(Place.leftIn(line, on)));
        }
        List<Place> above =
                List.of(
                        Place.leftIn(
                                new Box(
                                        line.x(),
                                        line.y() - HEIGHT - line.height() - 6,
                                        line.width(),
                                        line.height() - 2),
                                on));
        if (bar.missed().size() > 0 && bar.missed().to() > bar.first()) {
            grid.placer()
                    .add(
                            Note.of(
                                    "bar-missed-" + at,
                                    Note.Look.STRONG,
                                    SignMeaning.of(Sign.MISSED, Colour.DANGER_TEXT, about)
                                            .at(bar.missed().from(), bar.missed().to()),
                                    say("%s deleted unread", grouped(bar.missed().size()))),
                            above);
        } else if (bar.heldFrom() < bar.end()) {
            grid.placer()
                    .add(
                            Note.of(
                                    "bar-held-" + at,
                                    Note.Look.STRONG,
                                    SignMeaning.ofWords(Colour.ACCENT, about),
                                    say("%s held back", grouped(bar.end() - bar.heldFrom()))),
                            above);
        }
    }
}
