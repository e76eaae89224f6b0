package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.logs.LogMark;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// One line below the brokers that explains the cells. Entries that do not fit are left out from
/// the end; leader and follower stay longest.
public record Legend(DrawingBuilder drawing, Palette palette, Box box) {
    private static final double CELL_WIDTH = 10;
    private static final double CELL_HEIGHT = 13;
    private static final double GAP = 16;
    private static final double TEXT_GAP = 6;

    private static final double WATERMARK = 2;

    /// Leader and follower: the first two entries.
    private static final int FIRST = 2;

    private static final String WATERMARK_WORDS = english("high watermark");
    private static final Paint ON = Paint.of(Colour.STAGE);

    private record Entry(Shape.Look look, Paint paint, String text) {
        static Entry of(Shape.Look look, double share, String words) {
            return new Entry(look, Paint.mix(Colour.MUTED, share, Colour.STAGE), words);
        }
    }

    /// Draws the legend for logs: the styles of cells, and the high watermark.
    public void ofLogs() {
        try (var _ = drawing.as(ShapeKey.of("legend-of-logs"))) {
            List<Entry> entries =
                    List.of(
                            Entry.of(Shape.Look.SOLID, 1, say(ReplicaWords.LEADS)),
                            Entry.of(
                                    Shape.Look.SOLID,
                                    palette.paleShare(),
                                    say(ReplicaWords.FOLLOWS)),
                            Entry.of(Shape.Look.OPEN, 1, say(ReplicaWords.NOT_READABLE)),
                            Entry.of(Shape.Look.HATCHED, 0.75, say(ReplicaWords.OUT_OF_SYNC)));
            double last = WATERMARK + TEXT_GAP + width(say(WATERMARK_WORDS));
            List<Entry> fitting = fitting(entries, last + 2);
            if (fitting.size() < FIRST) {
                draw(fitting(entries, -GAP), -GAP, CELL_HEIGHT);
                return;
            }
            double x = draw(fitting, last + 2, CELL_HEIGHT);
            double y = box.centreY();
            double lineX = Math.round(x) + 1;
            drawing.add(LogMark.HIGH_WATERMARK.line(lineX, y - 8, y + 8));
            text(x + WATERMARK + TEXT_GAP, y, say(WATERMARK_WORDS));
        }
    }

    /// Draws the legend for low rows: leader, follower and out of sync.
    public void ofReplicas() {
        try (var _ = drawing.as(ShapeKey.of("legend-of-replicas"))) {
            List<Entry> entries =
                    List.of(
                            Entry.of(Shape.Look.SOLID, 1, say(ReplicaWords.LEADS)),
                            Entry.of(
                                    Shape.Look.SOLID,
                                    palette.paleShare(),
                                    say(ReplicaWords.FOLLOWS)),
                            new Entry(
                                    Shape.Look.OPEN,
                                    Paint.of(Colour.WARNING),
                                    say(ReplicaWords.OUT_OF_SYNC)));
            draw(fitting(entries, -GAP), -GAP, CELL_HEIGHT);
        }
    }

    /// The leading entries that fit into the box.
    ///
    /// @param last the width of the high watermark's entry; negative to omit that entry and its gap
    private List<Entry> fitting(List<Entry> entries, double last) {
        double total = last;
        int fitting = 0;
        while (fitting < entries.size() && total + width(entries.get(fitting)) <= box.width()) {
            total += width(entries.get(fitting));
            fitting++;
        }
        return entries.subList(0, fitting);
    }

    private double width(Entry entry) {
        return CELL_WIDTH + TEXT_GAP + width(entry.text()) + GAP;
    }

    /// Draws the entries centred in the box.
    ///
    /// @return the x at which the high watermark's entry starts
    private double draw(List<Entry> entries, double last, double cellHeight) {
        double total = last + entries.stream().mapToDouble(this::width).sum();
        double x = box.x() + Math.round((box.width() - total) / 2);
        double y = box.centreY();
        for (Entry entry : entries) {
            Box cell =
                    new Box(Math.round(x), Math.round(y - cellHeight / 2), CELL_WIDTH, cellHeight);
            drawing.add(new Shape.Cells(cell, CELL_WIDTH, 1, entry.look(), entry.paint(), ON));
            x = text(cell.right() + TEXT_GAP, y, entry.text()) + GAP;
        }
        return x;
    }

    private double width(String words) {
        return drawing.width(words, TextStyle.SMALL);
    }

    private double text(double x, double y, String words) {
        return drawing.label(x, y, words, TextStyle.SMALL, Colour.MUTED, ON);
    }
}
