package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.scene.ReaderRoom;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The lines above and below one row of named cells.
public final class SignLines {
    /// The height of a sign in a line that is high enough.
    private static final double SIGN = DrawingBuilder.PILL_HEIGHT;

    /// Between two signs of a line, and between the offsets and the first line.
    private static final double APART = 2;

    /// How far signs may reach into the padding of the card.
    private static final double REACH = 6;

    private final LogDrawing log;
    private final ShownNames names;
    private final double top;
    private final double line;
    private final double above;
    private final double spare;
    private final int count;

    /// The number of lines above the spare one.
    private int beforeSpare;

    private final TakenPlaces taken;

    /// The places of the ticks.
    private final TakenPlaces wanted = new TakenPlaces();

    SignLines(LogDrawing log, StageContent content, TakenPlaces taken) {
        this.taken = taken;
        this.names = content.options().names();
        ReaderRoom room = content.readerRoom();
        this.log = log;
        this.top = log.track().box().bottom() + RecordMeasures.belowCells(content) + APART;
        this.line = room.line();
        this.above = room.above(content);
        this.spare = room.spare(content);
        this.count = room.lines(content);
        this.beforeSpare = count;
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

    /// The n-th line below the cells, from 0.
    Box below(int n) {
        double height = Math.min(SIGN, line);
        return across(
                top
                        + (n + 1) * line
                        - height
                        + (n < beforeSpare || beforeSpare == count ? 0 : spare),
                height);
    }

    /// Keeps the spare line with the first groups. Call it before any sign is placed.
    void putSpareAfter(int lines) {
        beforeSpare = lines;
    }

    /// The line above the cells; null on a tight stage.
    @Nullable Box above() {
        return above == 0 ? null : across(track().box().y() - above, SIGN);
    }

    /// The line below those of the groups; null if there is none.
    @Nullable Box spare() {
        return spare == 0 ? null : across(top + beforeSpare * line, spare - APART);
    }

    private Box across(double y, double height) {
        Box cells = track().box();
        return new Box(cells.x() - REACH, y, cells.width() + 2 * REACH, height);
    }

    /// A part of a line.
    public static Box in(Box line, double x, double width) {
        return new Box(x, line.y(), width, line.height());
    }

    /// The part of a line at some cells.
    ///
    /// @param to exclusive
    Box at(Box line, long from, long to) {
        double x = track().cell(from).x();
        return in(line, x, track().cell(to - 1).right() - x);
    }

    /// Takes a place if it is within the row and free.
    boolean take(Box box) {
        Box all = across(box.y(), box.height());
        return box.x() >= all.x() && box.right() <= all.right() && taken.take(box);
    }

    TakenPlaces taken() {
        return taken;
    }

    /// For words about the log itself, the best first.
    ///
    /// @param isRead whether groups have the lines below the cells
    List<Box> all(boolean isRead) {
        Stream<Box> below = IntStream.range(0, count).mapToObj(this::below);
        Stream<Box> others = Stream.of(above(), spare()).filter(Objects::nonNull);
        return (isRead ? Stream.concat(others, below) : Stream.concat(below, others)).toList();
    }

    /// Notes the place of a tick. Ticks come last, so that a sign without another place can cover
    /// them.
    void want(Box box) {
        wanted.reserve(box);
    }

    /// Like [#take], but it leaves the places of ticks free.
    boolean takeUnwanted(Box box) {
        return wanted.isFree(box) && take(box);
    }

    /// Adds the element of a sign. A click selects the first thing that it is about.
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

    /// What the stage calls a client or a group.
    String nameOf(String id) {
        return names.of(id);
    }
}
