package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// Draws the producers' records without an acknowledgement, as a pile at the start of their row.
record Piles(Grid grid) {
    /// The maximum number of cells in a pile. Beyond it, only the count grows.
    private static final int RECORDS_MAX = 18;

    private static final int LINES_MAX = 3;
    private static final double PITCH_MAX = 15;
    private static final double LINE = 11;
    private static final double WORDS = 16;
    private static final double THIN_WIDTH = 54;

    void draw(GridRow row) {
        StageScene scene = grid.model().scene();
        TopicPartition id = row.partition().id();
        List<Subject> about =
                new ArrayList<>(
                        List.of(
                                row.isFolded()
                                        ? new Subject.OfTopic(id.topic())
                                        : new Subject.OfPartition(id.topic(), id.partition())));
        int records = 0;
        for (ClientView client : scene.left()) {
            int own =
                    client.delivery().piles().isEmpty()
                            ? 0
                            : row.partitions().stream()
                                    .mapToInt(each -> scene.traffic().pending(client, each.id()))
                                    .sum();
            if (own > 0) {
                records += own;
                Subject producer = new Subject.OfClient(client.name());
                // If the pile is too small to read, a reference to the producer points at its card
                // instead, which names the records.
                if (isReadable(row) || !scene.details().ofPile(producer)) {
                    about.add(producer);
                }
            }
        }
        boolean isOnCard = about.size() == 1 && !scene.refersToOneLog(Sign.KEPT);
        if (records > 0
                && (!scene.episode().leavesOut(id)
                        || row.isFolded()
                        || scene.has(Feature.ALL_PILES))) {
            draw(
                    row,
                    records,
                    scene.note(
                            "pile-" + id,
                            Note.Look.STRONG,
                            isOnCard
                                    ? SignMeaning.ofWords(Colour.TEXT, about.getFirst())
                                    : SignMeaning.of(Sign.KEPT, Colour.TEXT, about),
                            say("%s pending", grouped(records)),
                            grouped(records)));
        }
    }

    private static int lines(Box room) {
        return Math.max(1, (int) (room.height() / LINE));
    }

    private static double pitch(Box room) {
        int perLine = Math.ceilDiv(RECORDS_MAX, lines(room));
        return Math.clamp(Math.floor(room.width() / perLine), 2, PITCH_MAX);
    }

    private boolean isReadable(GridRow row) {
        return !isSlim(room(row)) && room(row).height() >= LINE;
    }

    /// Whether each record is only a thin line.
    private static boolean isSlim(Box room) {
        return pitch(room) < LINE / 2 + 1;
    }

    private void draw(GridRow row, int records, Note note) {
        Box room = room(row);
        int lines = lines(room);
        int perLine = Math.ceilDiv(RECORDS_MAX, lines);
        double pitch = pitch(room);
        boolean isSlim = isSlim(room);
        Colour hue = Colour.WARNING;
        List<Box> cells =
                IntStream.range(
                                0,
                                Math.min(
                                        records,
                                        Math.min(
                                                RECORDS_MAX, lines * (int) (room.width() / pitch))))
                        .mapToObj(i ->
                                new Box(
                                        room.right() - (i % perLine + 1) * pitch + 2,
                                        room.y() + Math.floorDiv(i, perLine) * LINE,
                                        pitch - (isSlim ? 1 : 2),
                                        Math.min(room.height(), LINE - 2)))
                        .toList();
        cells.forEach(cell ->
                grid.above()
                        .add(
                                new Shape.Plate(
                                        cell,
                                        isSlim ? 0 : 2,
                                        Paint.mix(hue, isSlim ? 1 : 0.45, Colour.CARD),
                                        isSlim ? null : Paint.of(hue),
                                        1.5,
                                        Shape.Dash.SOLID)));
        Box pile = Box.union(cells);
        grid.above()
                .add(
                        note.withTip(
                                        say(
                                                "Records without an acknowledgement: %s",
                                                grouped(records)))
                                .element(note.forms().getFirst(), pile)
                                .copy("cells-", pile.inset(-3)));
        Box labels = grid.frame().labels();
        if (row.isLarge() && !grid.frame().isCompact()) {
            grid.placer()
                    .add(
                            note.referenced(false),
                            DoubleStream.of(
                                            pile.bottom() + 1,
                                            row.cells(labels).centreY(),
                                            row.cells(labels).centreY() + WORDS)
                                    .filter(y -> y + WORDS <= row.bottom() + 2)
                                    .mapToObj(y ->
                                            Place.rightIn(
                                                    new Box(labels.x(), y, labels.width(), WORDS),
                                                    Paint.of(Colour.STAGE)))
                                    .toList());
        }
    }

    /// The area for a row's pile: below the row's name and its notes. A low row has one line above
    /// its name, and a thin row has one before its number.
    private Box room(GridRow row) {
        Box labels = row.cells(grid.frame().labels());
        boolean isCompact = grid.frame().isCompact();
        if (!row.isLarge()) {
            return isCompact || row.isFolded()
                    ? new Box(labels.x(), row.bottom() - 2, labels.width(), 2)
                    : new Box(labels.x(), labels.centreY() - LINE / 2, THIN_WIDTH, LINE);
        }
        int notes = grid.model().scene().has(Feature.REPLICA_LISTS) ? 2 : 1;
        double top = labels.centreY() + 2 + (isCompact ? 0 : notes * WORDS);
        double height = Math.min(LINES_MAX * LINE, row.bottom() - top - (isCompact ? 0 : WORDS));
        return height >= LINE
                ? new Box(labels.x(), top, labels.width(), height)
                : new Box(labels.x(), row.laneIn() + LINE - 1, labels.width(), LINE - 4);
    }
}
