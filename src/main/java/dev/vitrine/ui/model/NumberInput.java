package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and validates the number that a user has typed into a field. Accepts a decimal point or
/// comma, spaces between thousands, and suitable units. It never rounds.
public record NumberInput(Unit unit, long min, long max) {
    private static final Pattern NUMBER =
            Pattern.compile("([-+]?(?:\\d{1,3}(?:\\h\\d{3})+|\\d*)(?:[.,]\\d+)?)\\h*(\\D*)");

    /// `1,000` is a thousand in English, and one in German. `1.000` is the other way round.
    private static final Pattern AMBIGUOUS = Pattern.compile("[-+]?[1-9]\\d{0,2}[.,]\\d{3}\\D*");

    private static final int CHARS_MAX = 40;

    /// The unit of a field. It applies when the user types no unit.
    public enum Unit {
        COUNT(0, Map.of()),
        PER_SECOND(CHARS_MAX, Map.of("/s", 1.0)),
        RATIO(CHARS_MAX, Map.of("%", 0.01)),
        MILLISECONDS(0, Map.of("ms", 1.0, "s", 1e3, "min", 6e4, "h", 36e5, "d", 864e5)),
        SECONDS(3, Map.of("ms", 1e-3, "s", 1.0, "min", 60.0, "h", 3_600.0, "d", 86_400.0)),
        BYTES(
                0,
                Map.of(
                        "b", 1.0, "bytes", 1.0, "kb", 1e3, "mb", 1e6, "gb", 1e9, "kib", 0x1p10,
                        "mib", 0x1p20, "gib", 0x1p30));

        private final int decimalsMax;

        /// The conversion factor for each unit that the user can type, in lower case.
        @SuppressWarnings("ImmutableEnumChecker") // The maps are those of Map.of.
        private final Map<String, Double> factors;

        Unit(int decimalsMax, Map<String, Double> factors) {
            this.decimalsMax = decimalsMax;
            this.factors = factors;
        }

        /// Empty if the text is no number of this unit.
        public Optional<BigDecimal> parse(String typed) {
            String text = typed.strip().replace('−', '-').toLowerCase(Locale.ROOT);
            Matcher parts = NUMBER.matcher(text);
            if (text.length() > CHARS_MAX || !parts.matches() || isAmbiguous(text)) {
                return Optional.empty();
            }
            String digits = parts.group(1).replaceAll("\\h", "").replace(',', '.');
            Double factor =
                    parts.group(2).isEmpty() ? Double.valueOf(1) : factors.get(parts.group(2));
            if (factor == null || !digits.matches(".*\\d")) {
                return Optional.empty();
            }
            BigDecimal number = new BigDecimal(digits).multiply(BigDecimal.valueOf(factor));
            return Optional.of(number.stripTrailingZeros())
                    .filter(each -> each.scale() <= decimalsMax);
        }
    }

    /// For a whole number without a unit.
    public static NumberInput ofCount(long min, long max) {
        return new NumberInput(Unit.COUNT, min, max);
    }

    /// Converts the typed value of a setting to Kafka's format, such as `2000` for `2 s`. The
    /// setting's name determines the unit. Any other text is only stripped, so that the setting's
    /// own validation reports it.
    public static String ofSetting(String name, String typed) {
        Optional<Unit> unit =
                switch (name.substring(name.lastIndexOf('.') + 1)) {
                    case "ms" -> Optional.of(Unit.MILLISECONDS);
                    case "bytes", "memory" -> Optional.of(Unit.BYTES);
                    case "ratio" -> Optional.of(Unit.RATIO);
                    case "size" -> Optional.of(Unit.BYTES).filter(_ -> name.equals("batch.size"));
                    default -> Optional.empty();
                };
        return unit.flatMap(each -> each.parse(typed))
                .map(BigDecimal::toPlainString)
                .orElse(typed.strip());
    }

    /// Formats a number for a field. Appends a fourth decimal, as in `1.2340`, if three decimals
    /// could be read as thousands.
    public static String text(BigDecimal number) {
        String text = say("%s", number);
        return isAmbiguous(text) ? text + "0" : text;
    }

    private static boolean isAmbiguous(String text) {
        return AMBIGUOUS.matcher(text.strip()).matches();
    }

    /// Empty if the text is no number in the range.
    public Optional<BigDecimal> parse(String typed) {
        return unit.parse(typed)
                .filter(number -> number.compareTo(BigDecimal.valueOf(min)) >= 0)
                .filter(number -> number.compareTo(BigDecimal.valueOf(max)) <= 0);
    }

    /// @throws InvalidInput if the text is no number in the range
    public BigDecimal read(String typed) {
        return parse(typed).orElseThrow(() -> new InvalidInput(explanation(typed)));
    }

    /// The error message for a rejected text. It says which input is valid.
    public String explanation(String typed) {
        if (isAmbiguous(typed)) {
            return say(
                    "“%s” can mean two numbers. Put no point or comma before three digits.",
                    typed.strip());
        }
        return switch (unit) {
            case COUNT -> say("Enter a whole number from %s to %s.", min, max);
            case PER_SECOND, RATIO -> say("Enter a number from %s to %s.", min, max);
            case MILLISECONDS -> say("Enter %s to %s whole milliseconds.", min, max);
            case SECONDS -> say("Enter %s to %s seconds, with at most three decimals.", min, max);
            case BYTES -> say("Enter %s to %s whole bytes.", min, max);
        };
    }
}
