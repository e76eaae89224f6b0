package dev.vitrine.lesson.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.ContentReference;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Says why the parser rejected a text, and what to type instead. Jackson tells its reasons apart
/// only by their words; `SyntaxMistakeTest` fails when a new version changes them.
final class SyntaxMistake {
    private static final String OTHER_QUOTES = "“”„‟«»‘’‚‹›'`´";

    /// A typographic quotation mark where a name or a value ends.
    private static final Pattern CLOSING_QUOTE = Pattern.compile("[“”«»’](?=\\s*(?:[,:}\\]]|$))");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_.-]{1,100}");

    private final String source;
    private final String text;
    private final String reason;
    private final JsonStreamContext open;

    /// Where the parser stopped, in characters.
    private final int position;

    private SyntaxMistake(
            String source, String text, JsonParser parser, JsonProcessingException rejection) {
        this.source = source;
        this.text = text;
        this.reason = String.valueOf(rejection.getOriginalMessage());
        this.open = parser.getParsingContext();
        long offset =
                (rejection.getLocation() == null
                                ? parser.currentTokenLocation()
                                : rejection.getLocation())
                        .getCharOffset();
        this.position = Math.clamp(offset, 0, text.length());
    }

    static LessonFileException of(
            String source, String text, JsonParser parser, JsonProcessingException rejection) {
        SyntaxMistake mistake = new SyntaxMistake(source, text, parser, rejection);
        return rejection instanceof StreamConstraintsException ? mistake.limit() : mistake.syntax();
    }

    private LessonFileException limit() {
        return new LessonFileException(
                source,
                Json.At.of(text, position),
                reason.contains("nesting")
                        ? "brackets and braces can have at most " + Json.DEPTH_MAX + " levels"
                        : reason.startsWith("Number")
                                ? "this number is too long"
                                : "a text can have at most " + Json.TEXT_CHARS_MAX + " characters");
    }

    private LessonFileException syntax() {
        if (position == text.length() && reason.contains("end-of-input")) {
            return at(position, "the file ends, but " + unclosed());
        }
        if (text.startsWith("```", position)) {
            return at(position, "delete the lines that begin with ```");
        }
        if (reason.startsWith("Unrecognized token")) {
            return bareValue();
        }
        if (isOtherQuote(position) && !reason.contains("character escape")) {
            return otherQuote(position);
        }
        int lineStart = Math.max(lastBefore('\n'), lastBefore('\r')) + 1;
        String line = text.substring(lineStart).lines().findFirst().orElse("");
        if (line.replaceAll("\\\\.|[^\"]", "").length() % 2 == 1
                && !reason.contains("character escape")) {
            Matcher closing = CLOSING_QUOTE.matcher(line);
            return closing.find()
                    ? otherQuote(lineStart + closing.start())
                    : at(
                            position,
                            "a \" is missing in this line; a text must end in the line in which"
                                    + " it begins");
        }
        return position == text.length() ? at(position, unclosed()) : character();
    }

    private LessonFileException character() {
        String found = Character.toString(text.codePointAt(position));
        char before = position == 0 ? ' ' : text.charAt(position - 1);
        if (reason.contains("character escape")) {
            return at(text.lastIndexOf('\\', position), "write \\\\ for a backslash");
        }
        if (reason.contains("numeric value") || reason.contains("Non-standard token")) {
            return at(position, "write a number as in 7, -7 or 2.5");
        }
        if (reason.contains("close marker") && !open.inRoot()) {
            return at(position, "found " + found + ", but " + unclosed());
        }
        if (reason.contains("expecting a colon")) {
            return at(position, "write a colon after the name of a field");
        }
        if (reason.contains("expecting comma")) {
            return at(position, missingComma(before, found));
        }
        if (before == ',' && Character.isDigit(text.charAt(position))) {
            return at(position - 1, "write a point in a number, as in 2.5");
        }
        if (reason.contains("start field name") && !word(position).isEmpty()) {
            return at(
                    position,
                    "write the name of a field in quotation marks: \"" + word(position) + "\"");
        }
        return at(position, "\"" + found + "\" is not allowed here");
    }

    private static String missingComma(char before, String found) {
        if (before == '"' && Character.isLetterOrDigit(found.codePointAt(0))) {
            return "write \\\" for a quotation mark inside a text";
        }
        return found.matches("[\"{\\[\\d]")
                ? "a comma is missing before this"
                : "found \"" + found + "\", expected a comma";
    }

    /// The parser has read the word, and points at its beginning.
    private LessonFileException bareValue() {
        String word = reason.split("'", 3)[1];
        String small = word.toLowerCase(Locale.ROOT);
        return at(
                position,
                List.of("true", "false", "null").contains(small)
                        ? "write " + small + " in small letters"
                        : "write a text in quotation marks: \"" + word + "\"");
    }

    private String unclosed() {
        return open.inRoot()
                ? "this is incomplete"
                : "the %s in line %d is not closed"
                        .formatted(
                                open.inArray() ? "[" : "{",
                                open.startLocation(ContentReference.unknown()).getLineNr());
    }

    private boolean isOtherQuote(int where) {
        return where < text.length() && OTHER_QUOTES.indexOf(text.charAt(where)) >= 0;
    }

    private LessonFileException otherQuote(int where) {
        return at(where, "write \" in place of " + text.charAt(where));
    }

    private int lastBefore(char lineEnd) {
        return text.lastIndexOf(lineEnd, position - 1);
    }

    private String word(int start) {
        Matcher word = WORD.matcher(text).region(start, text.length());
        return word.lookingAt() ? word.group() : "";
    }

    private LessonFileException at(int where, String sentence) {
        return new LessonFileException(
                source, Json.At.of(text, where), "this is not valid JSON: " + sentence);
    }
}
