package dev.vitrine.lesson.json;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Handles what comes into a file when people type it, or paste from a slide: comments, and
/// characters that nobody sees.
public final class TypedText {
    /// Soft hyphen, zero-width space, word joiner and byte order mark. The joiners that emojis and
    /// Persian need are not among them.
    private static final Pattern WITHOUT_MEANING = Pattern.compile("[\u00AD\u200B\u2060\uFEFF]");

    /// What stays, which is plain characters and texts in quotation marks, or what counts as space.
    private static final Pattern PART =
            Pattern.compile(
                    "(?<kept>[\\s!$-.0-~]++|\"(?:[^\"\\\\\r\n]++|\\\\.)*+\"?)"
                            + "|(?://|#)[^\r\n]*+|(?s:/\\*.*?(?:\\*/|\\z))|[\\p{Z}\\p{Cf}&&[^ ]]");

    private static final Pattern IN_LINE = Pattern.compile("[^\r\n]");
    private static final Pattern OTHER_SPACE = Pattern.compile("[\\p{Z}&&[^ ]]");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ ]]");

    private TypedText() {}

    /// The text for a parser of JSON. Every line keeps its number.
    static String asJson(String typed) {
        return withoutComments(withMeaning(typed));
    }

    static String withMeaning(String typed) {
        return WITHOUT_MEANING.matcher(typed).replaceAll("");
    }

    /// Every character keeps its position.
    static String withoutComments(String text) {
        StringBuilder json = new StringBuilder(text.length());
        int copied = 0;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            if (part.start("kept") < 0) {
                json.append(text, copied, part.start());
                json.append(
                        IN_LINE.matcher(part.group())
                                .replaceAll(each -> " ".repeat(each.group().length())));
                copied = part.end();
            }
        }
        return json.append(text, copied, text.length()).toString();
    }

    /// For conditions and faults, where every kind of space separates words. All positions stay.
    public static String withPlainSpaces(String text) {
        return OTHER_SPACE.matcher(text).replaceAll(" ");
    }

    /// For messages, so that a name with an invisible character does not look like the right one.
    static String visible(String text) {
        return INVISIBLE.matcher(text).replaceAll(found -> name(found.group().codePointAt(0)));
    }

    private static String name(int character) {
        return switch (character) {
            case '\u00A0', '\u202F' -> "<no-break space>";
            case '\t' -> "<tab>";
            case '\n', '\r' -> "<line break>";
            default -> "<invisible U+%04X>".formatted(character);
        };
    }
}
