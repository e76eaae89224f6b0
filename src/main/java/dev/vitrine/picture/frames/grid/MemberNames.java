package dev.vitrine.picture.frames.grid;

import dev.vitrine.picture.frames.grid.GridGroup.Member;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Writes the name on a member's card, or the names of all members that share the card. A name is
/// cut only if the card has no room for it.
///
/// @param row the card's first row
/// @param notes those of that row, such as its lag
record MemberNames(DrawingBuilder drawing, Member owner, GridRow row, List<Note> notes, Paint on) {
    private static final double LINE = 15;

    /// The width for a "+3" after a name.
    private static final double MORE_WIDTH = 22;

    private static final double BEFORE_LAG = 7;

    /// A thin row of this height has two lines on a card.
    private static final double TWO_LINES_FROM = 40;

    /// The lines of a large row that belong to its bar and its lag.
    private static final int LINES_OF_BAR = 3;

    /// A long name may break after these characters.
    private static final Pattern BREAK = Pattern.compile("(?<=[-._ ])");

    static boolean standsAboveLag(GridRow row) {
        return !row.isLarge() && row.height() >= TWO_LINES_FROM;
    }

    /// @return the bounds of the names
    Box draw(Box line, Box card) {
        int lines =
                row.isLarge()
                        ? (int) ((Math.min(card.bottom(), row.bottom()) - line.y()) / LINE)
                        : 1;
        // Thin rows without a lag leave their whole card to the name.
        int linesOfOne =
                row.isLarge() || !notes.isEmpty()
                        ? lines - LINES_OF_BAR
                        : (int) ((card.bottom() - line.y()) / LINE) - 2;
        return owner.names().size() > 1
                ? several(line, Math.clamp(lines - LINES_OF_BAR + 1, 1, owner.names().size()))
                : one(line, Math.max(1, linesOfOne));
    }

    /// The width of a line without the lag that stands in it.
    private double beside(Box line) {
        return row.isLarge() || standsAboveLag(row)
                ? line.width()
                : line.width()
                        - notes.stream()
                                .limit(1)
                                .mapToDouble(note ->
                                        drawing.width(note.forms().getLast(), TextStyle.STRONG)
                                                + BEFORE_LAG)
                                .sum();
    }

    private Box one(Box line, int linesMax) {
        double width = beside(line);
        List<TextStyle> styles =
                row.isLarge()
                        ? List.of(TextStyle.TITLE, TextStyle.STRONG)
                        : List.of(TextStyle.SMALL_STRONG);
        TextStyle style =
                styles.stream()
                        .filter(each -> drawing.width(owner.name(), each) <= width)
                        .findFirst()
                        .orElse(styles.getLast());
        List<String> lines = wrapped(width, style);
        if (lines.size() > linesMax
                || lines.stream().anyMatch(each -> drawing.width(each, style) > width)) {
            lines = List.of(drawing.fitName(owner.name(), width, style));
        }
        for (int i = 0; i < lines.size(); i++) {
            write(line, i, lines.get(i), style, owner.isHere() ? Colour.TEXT : Colour.MUTED);
        }
        double widest =
                lines.stream().mapToDouble(each -> drawing.width(each, style)).max().orElseThrow();
        return new Box(line.x(), line.y(), widest, line.height() + (lines.size() - 1) * LINE);
    }

    private List<String> wrapped(double width, TextStyle style) {
        List<String> lines = new ArrayList<>();
        for (String part : BREAK.split(owner.name(), -1)) {
            boolean fits =
                    !lines.isEmpty() && drawing.width(lines.getLast() + part, style) <= width;
            lines.add((fits ? lines.removeLast() : "") + part);
        }
        return lines;
    }

    /// The last line counts the members that are left out.
    private Box several(Box line, int lines) {
        TextStyle style = row.isLarge() ? TextStyle.STRONG : TextStyle.SMALL_STRONG;
        double width = beside(line);
        List<String> rest = owner.names();
        for (int i = 0; i < lines && !rest.isEmpty(); i++) {
            double room = width - (i == lines - 1 && rest.size() > 1 ? MORE_WIDTH : 0);
            List<String> fitted =
                    rest.stream()
                            .map(each -> drawing.fitName(each, owner.names(), room, style))
                            .toList();
            int count = rest.size();
            while (count > 1
                    && drawing.width(listed(fitted, count, i == lines - 1), style) > width) {
                count--;
            }
            write(line, i, listed(fitted, count, i == lines - 1), style, Colour.TEXT);
            rest = rest.subList(count, rest.size());
        }
        return new Box(line.x(), line.y(), width, line.height());
    }

    private static String listed(List<String> names, int count, boolean countsRest) {
        return String.join(", ", names.subList(0, count))
                + (countsRest && count < names.size() ? " +" + (names.size() - count) : "");
    }

    private void write(Box first, int index, String text, TextStyle style, Colour colour) {
        drawing.add(
                drawing.line(
                        first.x(),
                        first.centreY() + index * LINE,
                        text,
                        style,
                        Paint.of(colour),
                        on));
    }
}
