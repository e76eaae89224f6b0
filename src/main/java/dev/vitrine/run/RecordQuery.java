package dev.vitrine.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.live.SerializedNumber;

import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A text to search for in keys, values and headers, ignoring case. The query also finds a
/// serialized number by its digits, and bytes by `0x` and their hexadecimal digits.
public final class RecordQuery {
    /// The number of characters in an excerpt before and after the match.
    private static final int BEFORE = 12;

    private static final int AFTER = 80;
    private static final Pattern HEX = Pattern.compile("0x(\\p{XDigit}{2})++");
    private static final Pattern UNPRINTABLE = Pattern.compile("\\p{Cntrl}");

    private final String searchText;
    private final Pattern pattern;

    /// The bytes that a `0x` query names, as hexadecimal digits; empty for other queries.
    private final String hex;

    public enum Part {
        KEY,
        VALUE,
        HEADER
    }

    /// @param excerpt one line that contains the match
    public record Match(Part part, String excerpt) {}

    /// @param searchText empty finds every record
    public RecordQuery(String searchText) {
        this.searchText = searchText;
        pattern =
                Pattern.compile(
                        searchText,
                        Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        HexFormat digits = HexFormat.of();
        hex =
                HEX.matcher(searchText).matches()
                        ? digits.formatHex(digits.parseHex(searchText.substring(2)))
                        : "";
    }

    public boolean isEmpty() {
        return searchText.isEmpty();
    }

    /// The index of the first match in a text; -1 if there is none or the query is empty.
    public int indexIn(String text) {
        Matcher found = pattern.matcher(text);
        return !isEmpty() && found.find() ? found.start() : -1;
    }

    public int length() {
        return searchText.length();
    }

    /// The first match in the value, the key or the headers, in this order; null if there is none.
    @Nullable Match in(LoggedRecord record) {
        if (isEmpty()) {
            return new Match(Part.VALUE, "");
        }
        String inValue = in(record.value());
        if (inValue != null) {
            return new Match(Part.VALUE, inValue);
        }
        String inKey = in(record.key());
        if (inKey != null) {
            return new Match(Part.KEY, inKey);
        }
        for (LoggedRecord.Header header : record.headers()) {
            Payload value = header.value();
            String line = header.key() + "=" + (value == null ? "" : lenient(value));
            String found = in(line);
            if (found == null && (found = in(value)) != null) {
                found = Payload.oneLine(header.key()) + "=" + found;
            }
            if (found != null) {
                return new Match(Part.HEADER, found);
            }
        }
        return null;
    }

    private @Nullable String in(@Nullable Payload payload) {
        if (payload == null) {
            return null;
        }
        List<SerializedNumber> numbers = payload.numbers();
        if (!numbers.isEmpty() && payload.utf8() == null) {
            for (SerializedNumber number : numbers) {
                if (number.digits().equals(searchText)) {
                    return number.toString();
                }
            }
        }
        String found = in(lenient(payload));
        return found != null || hex.isEmpty() ? found : inBytes(payload);
    }

    private @Nullable String inBytes(Payload payload) {
        String all = HexFormat.of().formatHex(payload.bytes());
        for (int at = all.indexOf(hex); at >= 0; at = all.indexOf(hex, at + 1)) {
            if (at % 2 == 0) {
                return "0x" + excerpt(all, at, at + hex.length());
            }
        }
        return null;
    }

    /// Decodes any bytes as UTF-8, because binary formats such as Avro contain text, too.
    private static String lenient(Payload payload) {
        return new String(payload.bytes(), UTF_8);
    }

    private @Nullable String in(String text) {
        int at = indexIn(text);
        return at < 0 ? null : excerpt(text, at, at + length());
    }

    private static String excerpt(String text, int from, int to) {
        int start = Math.max(0, from - BEFORE);
        int end = Math.min(text.length(), to + AFTER);
        start += Character.isLowSurrogate(text.charAt(start)) ? 1 : 0;
        end += end < text.length() && Character.isLowSurrogate(text.charAt(end)) ? 1 : 0;
        String line = Payload.oneLine(text.substring(start, end));
        return (start > 0 ? "…" : "")
                + UNPRINTABLE.matcher(line).replaceAll("·").replace('\uFFFD', '·')
                + (end < text.length() ? "…" : "");
    }
}
