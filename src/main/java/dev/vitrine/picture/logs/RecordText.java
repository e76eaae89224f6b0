package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Formats a record: the short text on its cell, and the long text in its tooltip.
public final class RecordText {
    private static final String NO_KEY = "–";
    private static final String TOMBSTONE = "(tombstone)";

    /// The dots that pad a value to its size.
    private static final Pattern FILLING = Pattern.compile(" [.…]+$");

    /// The end of a serialized number, as in `7 (long)`, or of a wrapped value.
    private static final Pattern TYPE =
            Pattern.compile(
                    "(?<=\\d) \\((short|int|long|float|double)\\)$| \\((schema id \\d+|payload),"
                            + " #\\p{XDigit}{8}\\)$");

    /// Matches a JSON field name, an escaped line break or tab, or else a word. Only a word is
    /// captured, as group 1.
    private static final Pattern WORD =
            Pattern.compile(
                    "\"[^\"]*+\"\\s*+:|\\\\[nrt]|"
                            + "((?:[^\\s…·:,;=\"{}\\[\\]\\\\]++|(?<=\\d)[:,](?=\\d))++)");

    /// The record id with which a producer inside Vitrine begins a value. A program that copies the
    /// value keeps the id.
    private static final Pattern COPIED_ID = Pattern.compile("^([\\w.-]++)#(\\d{1,18}+) ");

    /// The maximum number of characters of a key or a value in a tooltip. A click shows the rest.
    private static final int TIP_CHARS_MAX = 80;

    private RecordText() {}

    /// The key; without one the first word of the content: `Ann` for `Ann: 2 pizzas`. A record
    /// without content has its number: `#7`.
    public static String onCell(RecordRow row) {
        if (row.control() != null) {
            return "";
        }
        if (hasKey(row)) {
            return withoutType(row.key());
        }
        if (row.isFromOutside() && !isTombstone(row)) {
            return words(row).getFirst();
        }
        String content = content(row);
        if (content.isEmpty()) {
            return row.id() == null ? "" : "#" + row.id().number();
        }
        return firstWord(content);
    }

    /// The cell text of a record that is in no log yet: its key, its first word, or its number.
    public static String onCell(SentRecord sent) {
        if (!sent.key().isEmpty()) {
            return sent.key();
        }
        return sent.content().isBlank() ? "#" + sent.number() : firstWord(sent.content().strip());
    }

    /// For a cell that is as wide as its text: the key, or else all of the content.
    public static String onWideCell(RecordRow row) {
        return row.control() != null || hasKey(row) || content(row).isEmpty()
                ? onCell(row)
                : content(row);
    }

    static String withoutType(String text) {
        boolean mayHaveOne = text.endsWith(")");
        return mayHaveOne ? TYPE.matcher(text).replaceFirst("") : text;
    }

    /// The words of a value, at least one. JSON field names are omitted.
    static List<String> words(RecordRow row) {
        String value = withoutType(row.value());
        List<String> words =
                WORD.matcher(value)
                        .results()
                        .map(found -> found.group(1))
                        .filter(Objects::nonNull)
                        .toList();
        return words.isEmpty() ? List.of(value) : words;
    }

    /// Cuts a text to the length that a tooltip shows.
    public static String brief(String text) {
        boolean isLong = text.codePointCount(0, text.length()) > TIP_CHARS_MAX;
        return isLong ? text.substring(0, text.offsetByCodePoints(0, TIP_CHARS_MAX)) + "…" : text;
    }

    private static String firstWord(String content) {
        int end = 0;
        while (end < content.length() && !endsWord(content, end)) {
            end++;
        }
        return content.substring(0, end);
    }

    /// `1,5` and `12:30` are one word each.
    private static boolean endsWord(String text, int at) {
        boolean isInNumber =
                ":,".indexOf(text.charAt(at)) >= 0
                        && at > 0
                        && at + 1 < text.length()
                        && Character.isDigit(text.charAt(at - 1))
                        && Character.isDigit(text.charAt(at + 1));
        return !isInNumber && " :,;=".indexOf(text.charAt(at)) >= 0;
    }

    public static boolean hasKey(RecordRow row) {
        return !row.key().isEmpty() && !row.key().equals(NO_KEY);
    }

    /// Whether the row has the complete key, so that the key can be compared with another.
    static boolean hasWholeKey(RecordRow row) {
        return hasKey(row) && !row.key().endsWith("…") && row.timestampMs() >= 0;
    }

    static boolean isTombstone(RecordRow row) {
        return row.control() == null && row.value().equals(TOMBSTONE);
    }

    /// The value without the record's id. Empty if only padding dots remain.
    public static String content(RecordRow row) {
        String value = row.value();
        String id = row.id() == null ? "" : row.id().toString();
        String content =
                !id.isEmpty() && value.startsWith(id) ? value.substring(id.length()) : value;
        String plain = content.strip();
        return plain.chars().allMatch(letter -> letter == '.' || letter == '…') ? "" : plain;
    }

    /// The content without the dots that pad the record to its size.
    public static String withoutFilling(RecordRow row) {
        return FILLING.matcher(content(row)).replaceFirst("");
    }

    /// Whether two records have the same key and the same non-empty content.
    public static boolean haveSameContent(RecordRow one, RecordRow other) {
        String content = withoutFilling(one);
        return !content.isEmpty()
                && one.key().equals(other.key())
                && content.equals(withoutFilling(other));
    }

    /// Whether an external program has copied the key and the value of one of Vitrine's records.
    /// The copy's cell looks like the original's.
    static boolean isCopy(RecordRow row) {
        return row.isFromOutside() && hasKey(row) && COPIED_ID.matcher(row.value()).find();
    }

    /// The id of Vitrine's record whose value a program has copied; null for none.
    public static @Nullable RecordId originalOf(RecordRow row) {
        Matcher id = COPIED_ID.matcher(row.value());
        return id.find() ? new RecordId(id.group(1), Long.parseLong(id.group(2))) : null;
    }

    /// The value that a large cell shows below the key; empty for none.
    public static String belowKey(RecordRow row) {
        if (row.control() != null || !hasKey(row)) {
            return "";
        }
        String content = withoutType(content(row));
        content = isCopy(row) ? COPIED_ID.matcher(content).replaceFirst("") : content;
        return isTombstone(row) ? say("no value") : FILLING.matcher(content).replaceFirst("");
    }

    /// The record as text for a tooltip: `key Ann, "2 pizzas"`.
    public static String inTip(RecordRow row) {
        if (row.control() != null) {
            return say("a control record, which consumers do not get");
        }
        String key = hasKey(row) ? say("key %s", brief(row.key())) : say("no key");
        if (isTombstone(row)) {
            return say("%s, a tombstone: it deletes the key", key);
        }
        String content = content(row);
        return content.isEmpty() ? key : key + ", " + brief(content);
    }
}
