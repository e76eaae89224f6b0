package dev.vitrine.lesson.expression;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fills values into the texts for students. In `Broker {old} is down.` the braces contain an
/// expression. Braces around anything else are text.
public final class TextWithValues {
    private static final Pattern BRACES = Pattern.compile("\\{([^{}]+)}");

    private static final Pattern SPECIAL = Pattern.compile("[\\[\\]{}]|&(?=#)");

    /// These characters by their numbers, as in HTML and Markdown.
    private static final Pattern ESCAPE = Pattern.compile("&#(38|91|93|123|125);");

    private static final String NOTHING = "–";
    private static final String UNKNOWN = "?";

    private TextWithValues() {}

    /// The parts of a text that are in braces, with their positions.
    public static Stream<MatchResult> braces(String text) {
        return BRACES.matcher(text).results();
    }

    /// @param expressions by their text between the braces
    public static String of(
            String text, Map<String, ParsedExpression> expressions, ExpressionValues facts) {
        return unescaped(
                BRACES.matcher(text)
                        .replaceAll(found -> {
                            ParsedExpression inside = expressions.get(found.group(1));
                            return Matcher.quoteReplacement(
                                    inside == null
                                            ? found.group()
                                            : escaped(text(facts.value(inside.expression()))));
                        }));
    }

    /// A text for a lesson file that has neither values nor references, whatever it looks like.
    public static String escaped(String plain) {
        return SPECIAL.matcher(plain)
                .replaceAll(found -> "&#" + found.group().codePointAt(0) + ";");
    }

    public static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(found -> Character.toString(Integer.parseInt(found.group(1))));
    }

    /// A value as students read it, in any language: `2`, `1, 3` or `–`.
    private static String text(Value value) {
        return switch (value) {
            case Value.Number(long number) ->
                    number == Value.NONE ? NOTHING : Long.toString(number);
            case Value.Numbers(var numbers) ->
                    numbers.isEmpty()
                            ? NOTHING
                            : numbers.stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(", "));
            case Value.Bool bool -> bool.toString();
            case Value.Text(String text) -> text;
            case Value.Unknown() -> UNKNOWN;
        };
    }
}
