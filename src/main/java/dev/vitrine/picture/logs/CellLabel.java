package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// The label on a record's cell: the whole text, in a smaller font if necessary, or else its
/// beginning with an ellipsis. A label is never cut inside a number, because the rest would read as
/// another number.
public record CellLabel(String text, TextStyle style) {
    private static final String ELLIPSIS = "…";

    /// The blank space that a measured width includes before the first and after the last letter.
    private static final double BEARINGS = 1;

    /// More characters fit into no cell.
    private static final int CHARS_MAX = 24;

    /// The text styles for large cells, largest first.
    private static final List<TextStyle> LARGE =
            List.of(TextStyle.DISPLAY, TextStyle.HEADING, TextStyle.TITLE, TextStyle.STRONG);

    /// A cell's minimum width and height as multiples of its font size. This gives all short names
    /// in a row the same size.
    private static final double WIDTH_IN_LETTERS = 3.1;

    private static final double HEIGHT_IN_LETTERS = 1.9;

    /// The padding of a label in a large font, for both sides together.
    static final double SPACING = 6;

    /// The label in the largest font that suits the cell.
    static CellLabel of(String whole, Box cell, TextMeasure measure) {
        for (TextStyle style : LARGE) {
            if (style.size() * WIDTH_IN_LETTERS <= cell.width()
                    && style.size() * HEIGHT_IN_LETTERS <= cell.height()
                    && measure.width(whole, style) + SPACING <= cell.width()) {
                return new CellLabel(whole, style);
            }
        }
        return of(whole, cell.width(), measure);
    }

    static CellLabel of(String whole, double width, TextMeasure measure) {
        if (measure.width(whole, TextStyle.SMALL_STRONG) <= width) {
            return new CellLabel(whole, TextStyle.SMALL_STRONG);
        }
        if (widthMin(whole, measure) <= width) {
            return new CellLabel(whole, TextStyle.SMALL);
        }
        for (int end = Math.min(whole.length() - 1, CHARS_MAX); end > 0; end--) {
            String text = whole.substring(0, end) + ELLIPSIS;
            if (mayEndAt(whole, end) && measure.width(text, TextStyle.SMALL) <= width) {
                return new CellLabel(text, TextStyle.SMALL);
            }
        }
        return new CellLabel(ELLIPSIS, TextStyle.SMALL);
    }

    /// The width of the narrowest cell that shows the whole text.
    public static double widthMin(String text, TextMeasure measure) {
        return measure.width(text, TextStyle.SMALL) - BEARINGS;
    }

    private static boolean mayEndAt(String text, int end) {
        boolean isInNumber =
                Character.isDigit(text.charAt(end - 1)) && Character.isDigit(text.charAt(end));
        return !isInNumber && !Character.isLowSurrogate(text.charAt(end));
    }
}
