package dev.vitrine.picture.shapes;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.text.Texts;

import java.util.Locale;

/// Formats numbers and durations for the window, with thin spaces between thousands and the decimal
/// separator of the current language.
public final class NumberFormats {
    public static final char THIN_SPACE = '\u2009';

    private static final long SECOND_MS = 1_000;
    private static final long MINUTE_MS = 60 * SECOND_MS;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final int GROUP = 3;

    private NumberFormats() {}

    /// `1 041`
    public static String grouped(long number) {
        String digits = Long.toString(Math.abs(number));
        StringBuilder text = new StringBuilder(number < 0 ? "−" : "");
        for (int i = 0; i < digits.length(); i++) {
            if (i > 0 && (digits.length() - i) % GROUP == 0) {
                text.append(THIN_SPACE);
            }
            text.append(digits.charAt(i));
        }
        return text.toString();
    }

    /// Minutes and seconds: `01:41`, `01:41.8`, `01:41.812`.
    ///
    /// @param decimals of a second, at most 3
    public static String minutes(long ms, int decimals) {
        long positive = Math.max(0, ms);
        String exactly =
                String.format(
                        Locale.ROOT,
                        "%02d:%02d.%03d",
                        positive / MINUTE_MS,
                        positive / SECOND_MS % 60,
                        positive % SECOND_MS);
        int cut = decimals == 0 ? 4 : 3 - decimals;
        return exactly.substring(0, exactly.length() - cut).replace('.', Texts.decimalPoint());
    }

    private static String decimal(long digit) {
        return Texts.decimalPoint() + Long.toString(digit);
    }

    /// `0.9 kB`, `16.4 kB`
    public static String kilobytes(long bytes) {
        return say("%s kB", tenths(bytes / 1_000.0));
    }

    /// `2.5`, `1 041.0`; not for negative numbers.
    public static String tenths(double number) {
        long all = Math.round(number * 10);
        return grouped(all / 10) + decimal(all % 10);
    }

    /// `1.2 s`, `42 s`, `3 min`, `2 h`
    public static String duration(long ms) {
        long positive = Math.max(0, ms);
        if (positive < 10 * SECOND_MS) {
            return positive / SECOND_MS + decimal(positive % SECOND_MS / 100) + " s";
        }
        if (positive < MINUTE_MS) {
            return positive / SECOND_MS + " s";
        }
        if (positive < HOUR_MS) {
            return say("%s min", positive / MINUTE_MS);
        }
        return positive / HOUR_MS + " h";
    }

    /// Formats a duration that may be short: `640 ms`, `1.5 s`.
    public static String brief(long ms) {
        return ms < 1_000 ? say("%s ms", Math.max(0, ms)) : duration(ms);
    }
}
