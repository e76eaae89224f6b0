package dev.vitrine.picture.signs;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note.Look;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Lays out the signs of the stage: each gets a free position near its subject; see [Owners].
///
/// Signs that a text refers to go first, and then the others in the order in which they were added.
/// A note gets its longest form that fits at any of its candidate positions.
public final class Placer {
    /// The gap between a note and its neighbours in a line, in pixels.
    private static final double GAP = 6;

    /// The maximum width of a note that extends beyond its line. The shortest form is exempt.
    private static final double BEYOND_WIDTH_MAX = 130;

    private static final double IN_LINE_MIN = 20;

    /// The height of a pill that has a text just above or below it.
    private static final double LOW_PILL = 15;

    /// How far a badge extends into the margin at its left.
    private static final double BADGE_REACH = 4;

    private record Request(boolean isReferenced, Runnable draw) {}

    /// A referenced note that did not fit into its lines, and waits for a fallback position.
    ///
    /// @param cells the bounds of the note's records; null for none
    private record Left(Note note, List<Place> places, @Nullable Box cells) {

        /// The position between two records that the note marks; empty if it has none or that is
        /// out of view.
        Optional<Box> gap() {
            return places.stream()
                    .filter(place -> place.staysAtPoint() && note.at() instanceof Anchor.Gap)
                    .findFirst()
                    .map(place -> new Box(place.x(), place.line().y(), 0, place.line().height()));
        }

        /// How far the note may extend beyond its line. In the next column, it would seem to be
        /// about another broker.
        double reach(double width) {
            if (note.at() instanceof Anchor.Gap) {
                return width / 2 - GAP;
            }
            boolean isOfBroker =
                    note.meaning().about().stream()
                            .limit(1)
                            .anyMatch(it ->
                                    it instanceof Subject.OfReplica
                                            || it instanceof Subject.OfNode);
            return isOfBroker ? width - IN_LINE_MIN : width + GAP;
        }
    }

    private final DrawingBuilder drawing;
    private final TakenPlaces taken;
    private final Predicate<Note> isShown;
    private final List<Request> requests = new ArrayList<>();
    private final List<Runnable> last = new ArrayList<>();
    private final List<Left> left = new ArrayList<>();

    /// The forms of the notes that are already drawn.
    private final Set<List<String>> written = new HashSet<>();

    /// The bounds of the whole stage; null until the layout starts.
    private @Nullable Box stage;

    /// Created lazily, when the first note needs it.
    private @Nullable Owners owners;

    /// @param drawing the builder to which the notes are added
    public Placer(DrawingBuilder drawing, TakenPlaces taken) {
        this(drawing, taken, _ -> true);
    }

    /// @param isShown selects the notes to draw
    public Placer(DrawingBuilder drawing, TakenPlaces taken, Predicate<Note> isShown) {
        this.isShown = isShown;
        this.drawing = drawing;
        this.taken = taken;
    }

    public TakenPlaces taken() {
        return taken;
    }

    /// Queues a callback that draws a sign with its own shapes, such as a flag. The callback uses
    /// [#find] or [#taken] to find a free position. Once the layout has started, the callback runs
    /// immediately.
    public void add(boolean isReferenced, Runnable draw) {
        if (stage == null) {
            requests.add(new Request(isReferenced, withKey(drawing.key(), draw)));
        } else {
            draw.run();
        }
    }

    /// Queues a callback that runs after all signs are drawn, for lines that must avoid every
    /// label.
    public void addLast(Runnable draw) {
        last.add(withKey(drawing.key(), draw));
    }

    /// Wraps a deferred callback, so that its shapes get the given key.
    private Runnable withKey(ShapeKey key, Runnable draw) {
        return () -> {
            try (var _ = drawing.as(key)) {
                draw.run();
            }
        };
    }

    /// @param places the candidate positions, the preferred first
    public void add(Note note, List<Place> places) {
        add(note, places, null);
    }

    /// @param cells the bounds of the note's records; null for none
    void add(Note note, List<Place> places, @Nullable Box cells) {
        if (isShown.test(note)) {
            add(note.isReferenced(), withKey(note.key(), () -> draw(note, places, cells)));
        }
    }

    /// Draws the queued signs. A referenced note that does not fit into its lines extends beyond a
    /// line, becomes a [Callout] nearby, or else is [Dropped].
    ///
    /// @param area the bounds of the whole stage
    public void draw(Box area) {
        stage = area;
        requests.sort(Comparator.comparing(request -> !request.isReferenced));
        requests.forEach(request -> request.draw.run());
        requests.clear();
        for (Left each : left.reversed()) {
            Sign sign = each.note.meaning().sign();
            if (each.cells != null
                    && sign != null
                    && sign.has(SignTrait.SHARES_ITS_WORDS)
                    && !written.add(each.note.forms())) {
                drawing.add(each.note.element(each.note.forms().getLast(), each.cells));
            } else {
                try (var _ = drawing.as(each.note.key())) {
                    if (each.cells != null || !drawBeyondLine(each)) {
                        callOut(each, area);
                    }
                }
            }
        }
        left.clear();
        last.forEach(Runnable::run);
    }

    /// Tries to draw the note in its line, extended sideways. Above or below its line, a note would
    /// seem to belong to another row.
    ///
    /// @return whether the note was drawn
    private boolean drawBeyondLine(Left each) {
        Note note = each.note;
        for (String text : note.forms()) {
            double width = drawing.pillWidth(text);
            if (text.isEmpty()
                    || (width > BEYOND_WIDTH_MAX && !text.equals(note.forms().getLast()))) {
                continue;
            }
            for (Place place : each.places) {
                Box line = place.line();
                double reach = each.reach(width);
                Box wider =
                        new Box(
                                line.x() - reach,
                                line.y(),
                                line.width() + 2 * reach,
                                line.height());
                Optional<Box> free =
                        find(
                                        new Place(wider, line.centreX() - width / 2, place.on()),
                                        width,
                                        DrawingBuilder.PILL_HEIGHT)
                                .filter(box ->
                                        line.width() > 0
                                                && box.height() == DrawingBuilder.PILL_HEIGHT
                                                && isNearOwner(note, box));
                if (free.isPresent()) {
                    Box box = free.get();
                    drawing.add(
                            note.element(
                                    text,
                                    drawing.pill(
                                            box.centreX(),
                                            box.centreY(),
                                            text,
                                            note.meaning().colour(),
                                            true)));
                    return true;
                }
            }
        }
        return false;
    }

    /// Draws the note as a callout, or else marks it as dropped. If no position near its subject is
    /// free, the callout may stand elsewhere, because its line shows the owner. A note about a
    /// whole row may not: it would seem to describe the row in which it stands.
    private void callOut(Left each, Box area) {
        Note note = each.note;
        boolean isAboutRow =
                each.cells == null
                        && each.gap().isEmpty()
                        && note.meaning().about().stream()
                                .limit(1)
                                .anyMatch(it ->
                                        it instanceof Subject.OfPartition
                                                || it instanceof Subject.OfReplica);
        if (!callOut(each, area, place -> isNearOwner(note, place))
                && (isAboutRow || !callOut(each, area, _ -> true))) {
            drawing.add(new Dropped(note.meaning(), Dropped.DropReason.NO_ROOM).element(note.id()));
        }
    }

    /// @return whether the note was drawn
    private boolean callOut(Left each, Box area, Predicate<Box> isAllowed) {
        Note note = each.note;
        for (String text : note.forms()) {
            Optional<Box> box =
                    Optional.ofNullable(each.cells)
                            .or(each::gap)
                            .or(() -> each.places.stream().map(Place::line).findFirst())
                            .filter(_ -> !text.isEmpty())
                            .flatMap(thing ->
                                    new Callout(drawing, taken, area)
                                            .drawIfFree(
                                                    thing,
                                                    text,
                                                    note.meaning().colour(),
                                                    isAllowed));
            if (box.isPresent()) {
                drawing.add(note.element(text, box.get()));
                return true;
            }
        }
        return false;
    }

    private void draw(Note note, List<Place> places, @Nullable Box cells) {
        Look look = note.look();
        for (String text : note.forms().stream().filter(form -> !form.isEmpty()).toList()) {
            double width =
                    look.isPill()
                            ? drawing.pillWidth(text)
                            : Math.ceil(drawing.width(text, look.style()));
            boolean isStretched = cells != null && (look == Look.BAR || look.isBracket());
            // Only the shortest form may be much wider than its records.
            if (cells != null
                    && isStretched
                    && !fits(look, width, cells)
                    && !text.equals(note.forms().getLast())) {
                continue;
            }
            double full = cells != null && isStretched ? Math.max(width, cells.width()) : width;
            // In a crowded line, a bracket needs space only for its label.
            if (write(note, text, full, places, cells)
                    || (cells != null
                            && look.isBracket()
                            && write(note, text, width, along(cells, places), cells))) {
                return;
            }
        }
        if (cells != null && (look == Look.FRAME || !(note.at() instanceof Anchor.Cells))) {
            // The look of the records already shows the meaning, so add the element without a
            // label.
            drawing.add(note.element(note.forms().getLast(), cells));
        } else if (note.isReferenced()) {
            left.add(new Left(note, places, cells));
        }
    }

    private boolean isNearOwner(Note note, Box place) {
        if (owners == null) {
            owners = new Owners(drawing.elements());
        }
        return owners.fits(note.meaning(), place);
    }

    /// Whether a label of this width suits a bar or a bracket along the cells.
    static boolean fits(Look look, double width, Box cells) {
        return Math.ceil(width) <= cells.width() + (look == Look.BAR ? 3 : -2) * GAP;
    }

    private static List<Place> along(Box cells, List<Place> places) {
        return places.stream()
                .map(place ->
                        new Place(
                                new Box(
                                        cells.x(),
                                        place.line().y(),
                                        cells.width(),
                                        place.line().height()),
                                cells.centreX(),
                                0.5,
                                false,
                                place.on()))
                .toList();
    }

    /// Draws the text at the first candidate position that is free.
    ///
    /// @return whether the text was drawn
    private boolean write(
            Note note, String text, double width, List<Place> places, @Nullable Box cells) {
        Look look = note.look();
        double height = look.isPill() ? DrawingBuilder.PILL_HEIGHT : look.style().height();
        for (Place place : places) {
            Optional<Box> free =
                    find(place, width, height)
                            .filter(box -> cells != null || isNearOwner(note, box));
            if (free.isPresent()) {
                Box box = paint(note, text, free.get(), place.on(), cells);
                written.add(note.forms());
                // The frame around a lag's element must not include the cells: in low rows, such
                // frames would overlap.
                boolean withCells =
                        look != Look.BAR
                                && note.meaning().sign() != Sign.LAG
                                && !(note.at() instanceof Anchor.Cells && look == Look.FILLED_PILL);
                drawing.add(
                        note.element(text, cells != null && withCells ? box.union(cells) : box));
                return true;
            }
        }
        return false;
    }

    /// Reserves the free place that is nearest to the wanted one, for a label that has no lines to
    /// stand in, such as a mark of an episode.
    ///
    /// @param within the label does not move out of these bounds
    public Box takeNear(Box wanted, Box within) {
        Box box = new NearestPlace(taken).of(wanted, within);
        taken.reserve(box);
        return box;
    }

    /// The free box in the line that is nearest to the preferred position. Its height is limited to
    /// the line's height.
    public Optional<Box> find(Place place, double width, double height) {
        Box line = place.line();
        if (width > line.width() || line.height() < TextStyle.STRONG.height()) {
            return Optional.empty();
        }
        double high = Math.min(height, line.height());
        double y = line.y() + Math.round((line.height() - high) / 2);
        List<Box> near = taken.in(new Box(line.x(), y, line.width(), high));
        double wanted =
                Math.clamp(
                        Math.rint(place.x() - place.align() * width),
                        line.x(),
                        line.right() - width);
        // Bars over neighbouring records are as close as their cells.
        double spacing =
                place.staysAtPoint()
                        ? TakenPlaces.APART + (height < DrawingBuilder.PILL_HEIGHT ? 1 : 0)
                        : GAP;
        return Stream.concat(
                        Stream.of(wanted),
                        near.stream()
                                .flatMap(box ->
                                        Stream.of(
                                                box.right() + spacing, box.x() - spacing - width)))
                .filter(x -> x >= line.x() && x <= line.right() - width)
                .filter(x ->
                        !place.staysAtPoint()
                                || (x + GAP <= place.x() && place.x() <= x + width - GAP))
                .sorted(Comparator.comparingDouble(x -> Math.abs(x - wanted)))
                .map(x -> new Box(x, y, width, high))
                .filter(box -> stage == null || stage.contains(box.inset(1)))
                .filter(box -> near.stream().noneMatch(box.inset(1 - spacing)::overlaps))
                .findFirst();
    }

    /// @return the bounds of the label, including its bracket
    private Box paint(Note note, String text, Box box, Paint on, @Nullable Box cells) {
        Look look = note.look();
        Paint colour = Paint.of(note.meaning().colour());
        if (look.isPill()) {
            Paint card = Paint.of(Colour.CARD);
            Paint fill = look == Look.PILL ? card : colour;
            // Flatten the pill next to a text, or pills in neighbouring lines would touch.
            Box plate =
                    taken.hasNoText(box.inset(-TakenPlaces.APART - 1))
                            ? box
                            : new Box(box.x(), box.centreY() - LOW_PILL / 2, box.width(), LOW_PILL);
            drawing.add(
                    new Shape.Plate(plate, plate.height() / 2, fill, colour, 1, Shape.Dash.SOLID));
            drawing.labelCentred(
                    box.centreX(),
                    box.centreY(),
                    text,
                    look.style(),
                    look == Look.PILL ? colour : card,
                    fill);
            return box;
        }
        if (look == Look.BADGE) {
            Box badge =
                    new Box(
                            box.x() - BADGE_REACH,
                            box.y() - 1,
                            box.width() + BADGE_REACH,
                            box.height() + 1);
            drawing.add(new Shape.Plate(badge, BADGE_REACH, colour, null, 0, Shape.Dash.SOLID));
            drawing.labelCentred(
                    badge.centreX(),
                    badge.centreY(),
                    text,
                    TextStyle.SMALL_STRONG,
                    Paint.of(Colour.CARD),
                    colour);
            return box;
        }
        drawing.labelCentred(box.centreX(), box.centreY(), text, look.style(), colour, on);
        if (!look.isBracket() || cells == null) {
            taken.reserve(box);
            return box;
        }
        double width = drawing.width(text, look.style());
        Box words = new Box(box.centreX() - width / 2, box.y(), width, box.height());
        taken.reserve(words);
        return new Bracket(drawing, taken, note, words, cells).draw();
    }
}
