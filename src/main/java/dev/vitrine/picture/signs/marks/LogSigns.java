package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Placer;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Draws the signs with their own shapes at one replica's log: placeholder cells for missing or
/// lost records, the epoch bands, and the label of the high watermark.
///
/// @param lines the lines that may hold that label
record LogSigns(Replication replication, LinesAroundLog around, List<Box> lines) {
    static final TextStyle STYLE = TextStyle.STRONG;
    private static final double RADIUS = 5;
    private static final double EDGE = 1.5;
    private static final double WASH = 0.12;

    void draw() {
        StageScene scene = replication.scene();
        Range missing = replication.missing(log());
        if (missing.size() > 0) {
            drawn().track().signs().add(say("%s behind", NumberFormats.grouped(missing.size())));
        }
        // Truncated records keep their cells, so draw no placeholders over them.
        if (window().detail() != Detail.BAR && drawn().row().end() <= missing.from()) {
            places(missing)
                    .forEach(cell ->
                            drawing()
                                    .add(
                                            new Shape.Plate(
                                                    outline(cell),
                                                    Math.min(RADIUS, cell.width() / 4),
                                                    null,
                                                    Paint.of(Colour.FAINT),
                                                    EDGE,
                                                    Shape.Dash.DOTTED)));
        }
        if (window().detail() == Detail.NAMED && isLeader()) {
            Paint fill = Paint.mix(Colour.DANGER, WASH, drawn().track().on());
            places(replication.lostEverywhere())
                    .forEach(cell -> {
                        drawing()
                                .add(
                                        new Shape.Plate(
                                                cell,
                                                RADIUS,
                                                fill,
                                                Paint.of(Colour.DANGER),
                                                EDGE,
                                                Shape.Dash.SOLID));
                        drawing()
                                .add(
                                        new Shape.Icon(
                                                Shape.Glyph.CROSS,
                                                cell,
                                                Paint.of(Colour.DANGER_TEXT)));
                    });
        }
        if (around.heights().epochs() > 0
                && scene.coloursEpochs()
                && replication.partition().replicas().size() > 1) {
            new EpochBands(this).draw();
        }
        // With several growing logs the labels would flicker, so the legend explains the line
        // instead.
        if (scene.has(Feature.SIGNS_AT_EACH_LOG)
                || (scene.partitions().size() == 1 && scene.details().ofLeader(log().id()))) {
            placer().add(scene.refersTo(Sign.HIGH_WATERMARK), new MarkLines(this)::draw);
        }
    }

    /// The bounds of a placeholder cell, as tall as the records beside it.
    private Box outline(Box cell) {
        boolean isPlain =
                around.heights().hangsFlags()
                        && !replication.scene().details().ofFollowers(log().id());
        return (isPlain ? LogDrawing.plain(cell) : cell).inset(1);
    }

    private Stream<Box> places(Range columns) {
        return LongStream.range(
                        Math.max(columns.from(), window().from()),
                        Math.min(columns.to(), window().to()))
                .mapToObj(drawn().track()::cell);
    }

    DrawingBuilder drawing() {
        return drawn().track().drawing();
    }

    ReplicaView log() {
        return drawn().row().log();
    }

    OffsetWindow window() {
        return drawn().track().window();
    }

    boolean isLeader() {
        return replication.partition().leader() == log().node();
    }

    /// The bounds of the visible cells in a range of columns; empty if none is visible.
    ///
    /// @param to exclusive
    Optional<Box> cells(long from, long to) {
        long first = Math.max(from, window().from());
        long last = Math.min(to, window().to()) - 1;
        return first > last
                ? Optional.empty()
                : Optional.of(drawn().track().cell(first).union(drawn().track().cell(last)));
    }

    SignMeaning meaning(Sign sign, Colour colour) {
        return SignMeaning.of(sign, colour, replication.replica(log().node()));
    }

    void sign(String what, String text, Box box, SignMeaning meaning) {
        drawing().sign(drawn().row().id(what), text, box, meaning);
    }

    LogDrawing drawn() {
        return around.log();
    }

    Placer placer() {
        return around.placer();
    }
}
