package dev.vitrine.paint;

import static dev.vitrine.paint.SvgPainter.number;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import java.util.function.Function;

/// Writes a run of cells as SVG paths that look like those of [CellPainter]. All cells have the
/// same relative commands, so the paths compress well.
record SvgCells(Shape.Cells cells, Function<Paint, String> colors) {
    String markup() {
        Paint paint = cells.paint();
        double half = cells.first().height() / 2;
        return switch (cells.look()) {
            case SOLID -> fill(rounded(0), paint);
            case HATCHED -> pale(CellPainter.HATCH_GROUND) + stroke(hatch(), paint, 1.1, "none");
            case OPEN -> outline(paint);
            case BARRED -> pale(CellPainter.HATCH_GROUND) + fill(bars(), paint);
            case GHOST -> faint(outline(paint), CellPainter.GHOST) + cross();
            case CUT ->
                    fill(to('m', 0, half) + rectangle(cells.first().width(), half), paint)
                            + outline(paint);
            case LOST -> pale(CellPainter.LOST_GROUND) + outline(paint) + cross();
        };
    }

    /// Fills the cells with their background, and tints it with their colour at the opacity
    /// `share`.
    private String pale(double share) {
        return fill(rounded(0), cells.on()) + faint(fill(rounded(0), cells.paint()), share);
    }

    private static String faint(String markup, double share) {
        return "<g opacity=\"" + number(share) + "\">" + markup + "</g>\n";
    }

    private String outline(Paint paint) {
        return stroke(rounded(0.5), paint, 1, "2.4 1.8");
    }

    private String cross() {
        Box cell = cells.first();
        double reach = CellPainter.crossReach(cell);
        double side = 2 * reach;
        String lines =
                to('m', cell.width() / 2 - reach, cell.height() / 2 - reach)
                        + to('l', side, side)
                        + to('m', -side, 0)
                        + to('l', side, -side);
        return stroke(lines, cells.paint(), 1.2, "none");
    }

    private String rounded(double inset) {
        Box box = cells.first().inset(inset);
        double r = Math.min(CellPainter.RADIUS, Math.min(box.width(), box.height()) / 2);
        double across = box.width() - 2 * r;
        double down = box.height() - 2 * r;
        return to('m', inset, inset + r)
                + to('l', 0, down)
                + corner(r, r)
                + to('l', across, 0)
                + corner(r, -r)
                + to('l', 0, -down)
                + corner(-r, -r)
                + to('l', -across, 0)
                + corner(-r, r)
                + 'z';
    }

    private static String corner(double x, double y) {
        return to('a', Math.abs(x), Math.abs(y)) + " 0 0 0" + to(' ', x, y);
    }

    private String bars() {
        StringBuilder bars = new StringBuilder();
        double bar = CellPainter.BAR;
        for (double x = 0; x < cells.first().width() - bar; x += 2 * bar) {
            bars.append(rectangle(bar, cells.first().height())).append(to('m', 2 * bar, 0));
        }
        return bars.toString();
    }

    private String hatch() {
        double inset = CellPainter.HATCH_INSET;
        Box inner = cells.first().inset(inset);
        StringBuilder lines = new StringBuilder();
        double x = -inset;
        double y = -inset;
        for (double sum = CellPainter.HATCH / 2;
                sum < inner.width() + inner.height();
                sum += CellPainter.HATCH) {
            double from = Math.max(0, sum - inner.height());
            double until = Math.min(inner.width(), sum);
            lines.append(to('m', from - x, sum - from - y))
                    .append(to('l', until - from, from - until));
            x = until;
            y = sum - until;
        }
        return lines.toString();
    }

    private static String rectangle(double width, double height) {
        return to('l', width, 0) + to('l', 0, height) + to('l', -width, 0) + 'z';
    }

    private static String to(char command, double x, double y) {
        return command + number(x) + ' ' + number(y);
    }

    private String fill(String cell, Paint paint) {
        return path(cell) + " fill=\"" + colors.apply(paint) + "\"/>\n";
    }

    private String stroke(String cell, Paint paint, double width, String dashes) {
        return path(cell)
                + " fill=\"none\" stroke=\"%s\" stroke-width=\"%s\" stroke-dasharray=\"%s\"/>\n"
                        .formatted(colors.apply(paint), number(width), dashes);
    }

    /// @param cell the commands for one cell, from its upper left corner
    private String path(String cell) {
        StringBuilder path = new StringBuilder("<path d=\"");
        for (int i = 0; i < cells.count(); i++) {
            path.append(to('M', cells.box(i).x(), cells.first().y())).append(cell);
        }
        return path.append('"').toString();
    }
}
