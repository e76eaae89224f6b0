package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.LogPlaces;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Placer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A drawn log, with the lines above and below it that the layout reserves for marks. Marks access
/// the layout only through this class.
public final class LinesAroundLog {
    /// The height of a sign in a line that is high enough.
    private static final double SIGN = DrawingBuilder.PILL_HEIGHT;

    /// The gap between two signs of a line, and between the offsets and the first line.
    private static final double APART = 2;

    /// How far signs may extend into the padding of the card.
    private static final double REACH = 6;

    private static final double REACH_SHARE = 0.05;

    private final LogDrawing log;
    private final ShownNames names;
    private final LogLines heights;
    private final Placer placer;
    private final TakenPlaces taken;
    private final LogPlaces notePlaces;

    /// The number of group lines above the spare line.
    private final int beforeSpare;

    /// The areas reserved for read ticks.
    private final TakenPlaces tickAreas = new TakenPlaces();

    /// @param title the lines that hold the replica's name
    /// @param groups the groups that have marks at this log
    LinesAroundLog(
            LogDrawing log,
            List<Box> title,
            LogLines heights,
            List<GroupView> groups,
            ShownNames names,
            Placer placer) {
        this.log = log;
        this.heights = heights;
        this.names = names;
        this.placer = placer;
        this.taken = placer.taken();
        List<GroupView> plain = groups.stream().filter(group -> !group.isShared()).toList();
        // The spare line stays with the consumer groups, which stand above the share groups.
        this.beforeSpare =
                !plain.isEmpty() && plain.size() < groups.size()
                        ? Math.min(plain.size(), heights.count())
                        : heights.count();
        Map<String, Box> own = new LinkedHashMap<>();
        plain.stream()
                .limit(heights.count())
                .forEach(group -> own.put(group.name(), below(own.size())));
        this.notePlaces = new LogPlaces(log, title, all(!groups.isEmpty()), own, tickAreas);
    }

    LogLines heights() {
        return heights;
    }

    Placer placer() {
        return placer;
    }

    public void add(Note note) {
        notePlaces.add(placer, note);
    }

    /// The fallback for a mark whose shape does not fit: if a text refers to the mark, adds it as
    /// an ordinary note.
    void addIfReferenced(Note note) {
        if (note.isReferenced()) {
            add(note);
        }
    }

    LogDrawing log() {
        return log;
    }

    LogTrack track() {
        return log.track();
    }

    DrawingBuilder drawing() {
        return log.track().drawing();
    }

    Subject replica() {
        ReplicaView view = log.row().log();
        return new Subject.OfReplica(view.id().topic(), view.id().partition(), view.node());
    }

    /// The n-th line for groups, from 0. Its height is 0 if the layout has fewer lines.
    Box below(int n) {
        double height = n < heights.count() ? Math.min(SIGN, heights.line()) : 0;
        return across(
                top() + (n + 1) * heights.line() - height + (n < beforeSpare ? 0 : heights.spare()),
                height);
    }

    private double top() {
        return track().box().bottom() + heights.toGroups() + APART;
    }

    /// The line above the cells; null on a tight stage.
    @Nullable Box above() {
        return heights.above() == 0 ? null : across(track().box().y() - heights.above(), SIGN);
    }

    /// The spare line below the lines of the consumer groups; null if there is none.
    @Nullable Box spare() {
        return heights.spare() == 0
                ? null
                : across(top() + beforeSpare * heights.line(), heights.spare() - APART);
    }

    private Box across(double y, double height) {
        Box cells = track().box();
        double reach = Math.min(REACH, Math.floor(cells.width() * REACH_SHARE));
        return new Box(cells.x() - reach, y, cells.width() + 2 * reach, height);
    }

    /// A part of a line.
    public static Box in(Box line, double x, double width) {
        return new Box(x, line.y(), width, line.height());
    }

    /// The part of a line that spans a range of cells.
    ///
    /// @param to exclusive
    Box at(Box line, long from, long to) {
        double x = track().cell(from).x();
        return in(line, x, track().cell(to - 1).right() - x);
    }

    /// Reserves the box if it is within the row and free, and returns whether it did.
    boolean take(Box box) {
        Box all = across(box.y(), box.height());
        return box.height() > 0
                && box.x() >= all.x()
                && box.right() <= all.right()
                && taken.take(box);
    }

    TakenPlaces taken() {
        return taken;
    }

    /// The lines for notes about the log itself, the preferred line first.
    ///
    /// @param isRead whether groups use the lines below the cells
    public List<Box> all(boolean isRead) {
        Stream<Box> below = IntStream.range(0, heights.count()).mapToObj(this::below);
        Stream<Box> others = Stream.of(above(), spare()).filter(Objects::nonNull);
        return (isRead ? Stream.concat(others, below) : Stream.concat(below, others)).toList();
    }

    /// Reserves space for a read tick. The reservation is weak: ticks are drawn last, so a sign
    /// that fits nowhere else can take their space.
    void reserveForTick(Box box) {
        tickAreas.reserve(box);
    }

    /// Like [#take], but also fails if the box overlaps the space reserved for ticks.
    boolean takeAvoidingTicks(Box box) {
        return tickAreas.isFree(box) && take(box);
    }

    /// Adds the element of a sign. A click selects the sign's first subject.
    void describe(String id, String text, String tip, Box box, SignMeaning meaning) {
        String state = meaning.sign() == null ? "" : meaning.sign().name();
        Subject subject = meaning.about().getFirst();
        drawing()
                .add(
                        new DrawnElement(
                                        id,
                                        DrawnElement.Role.READING,
                                        text,
                                        state,
                                        tip,
                                        box,
                                        subject)
                                .with(meaning));
    }

    /// The display name of a client or a group.
    String nameOf(String id) {
        return names.of(id);
    }

    /// Draws a vertical line, with gaps for the labels that it would cross.
    void pole(double x, double top, double bottom, double width, Colour colour, Shape.Dash dash) {
        List<Box> gaps = new ArrayList<>(taken.textsIn(new Box(x - 1, top, 2, bottom - top)));
        gaps.add(new Box(x, bottom, 0, 0));
        gaps.sort(Comparator.comparingDouble(Box::y));
        double from = top;
        for (Box gap : gaps) {
            if (gap.y() - from > APART) {
                drawing()
                        .add(
                                new Shape.Path(
                                        List.of(x, x),
                                        List.of(from, gap.y()),
                                        width,
                                        Paint.of(colour),
                                        dash));
            }
            from = Math.max(from, gap.bottom());
        }
    }
}
