package dev.vitrine.ui.log;

import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.draw.TextStyle;

/// The text on the cell of a record: all of it, if need be in thinner letters, or else its
/// beginning with an ellipsis. It never ends inside a number, because the rest would read as
/// another number.
public record CellLabel(String text, TextStyle style) {
    private static final String ELLIPSIS = "…";

    /// The width of a text includes this much free room before its first and after its last letter.
    private static final double BEARINGS = 1;

    /// No cell has room for more.
    private static final int CHARS_MAX = 24;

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

    /// The narrowest cell that shows all of a text.
    public static double widthMin(String text, TextMeasure measure) {
        return measure.width(text, TextStyle.SMALL) - BEARINGS;
    }

    private static boolean mayEndAt(String text, int end) {
        boolean isInNumber =
                Character.isDigit(text.charAt(end - 1)) && Character.isDigit(text.charAt(end));
        return !isInNumber && !Character.isLowSurrogate(text.charAt(end));
    }
}
