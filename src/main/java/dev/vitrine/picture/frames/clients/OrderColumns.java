package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.Comparator;
import java.util.List;

/// Two columns of records, in the order of sending and in the order of reading. A line joins the
/// two positions of each record, so lines cross where one record has overtaken another.
///
/// @param entries in the order of sending
record OrderColumns(List<Entry> entries) implements CardPart {
    private static final double ROW = 15;
    private static final double GAP = 4;

    /// The maximum width of a column, as a fraction of the whole width.
    private static final double COLUMN_SHARE = 0.38;

    /// @param number distinguishes the records of one key; empty if the key has only one record
    /// @param hue of the record's partition
    /// @param readAs the record's index in the order of reading, from 0
    record Entry(String key, String number, int hue, int readAs) {}

    @Override
    public double height() {
        return Line.HEIGHT + entries.size() * ROW;
    }

    @Override
    public String text() {
        List<Entry> read = entries.stream().sorted(Comparator.comparingInt(Entry::readAs)).toList();
        return say("sent") + ": " + names(entries) + "\n" + say("read") + ": " + names(read);
    }

    private static String names(List<Entry> entries) {
        return String.join(", ", entries.stream().map(each -> each.key + each.number).toList());
    }

    @Override
    public void draw(DrawingBuilder drawing, Box area, Paint ground) {
        double column = 0;
        for (Entry each : entries) {
            column = Math.max(column, drawing.width(name(drawing, each, area), TextStyle.STRONG));
        }
        double head = area.y() + Line.HEIGHT / 2;
        drawing.label(area.x(), head, say("sent") + " ↓", TextStyle.STRONG, Colour.TEXT, ground);
        drawing.labelRight(
                area.right(), head, say("read") + " ↓", TextStyle.STRONG, Colour.TEXT, ground);
        double top = area.y() + Line.HEIGHT + ROW / 2;
        double second = area.right() - column;
        for (int i = 0; i < entries.size(); i++) {
            Entry each = entries.get(i);
            String name = name(drawing, each, area);
            Colour colour = Colour.hueText(each.hue);
            double sentY = top + i * ROW;
            double readY = top + each.readAs * ROW;
            drawing.label(area.x(), sentY, name, TextStyle.STRONG, colour, ground);
            drawing.label(second, readY, name, TextStyle.STRONG, colour, ground);
            drawing.add(
                    new Shape.Path(
                            List.of(area.x() + column + GAP, second - GAP),
                            List.of(sentY, readY),
                            1.5,
                            Paint.of(Colour.hue(each.hue)),
                            Shape.Dash.SOLID));
        }
    }

    private static String name(DrawingBuilder drawing, Entry entry, Box area) {
        double room = area.width() * COLUMN_SHARE - drawing.width(entry.number, TextStyle.STRONG);
        return drawing.fit(entry.key, room, TextStyle.STRONG) + entry.number;
    }
}
