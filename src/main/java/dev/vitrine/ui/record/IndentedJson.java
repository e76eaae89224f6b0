package dev.vitrine.ui.record;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/// Indents JSON. Only the space between its tokens changes, so `9.30` stays `9.30`, and escapes and
/// repeated names stay, too.
final class IndentedJson {
    /// Deeper parts stay on one line.
    static final int INDENTS_MAX = 20;

    /// A text that is nested deeper, or whose result would be longer than `CHARS_MAX`, is not
    /// indented.
    static final int DEPTH_MAX = 100_000;

    static final int CHARS_MAX = 8_000_000;

    private static final String INDENT = "  ";
    private static final JsonFactory JSON =
            JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(DEPTH_MAX)
                                    .maxNumberLength(CHARS_MAX)
                                    .maxNameLength(CHARS_MAX)
                                    .build())
                    .build();

    private final String text;
    private final StringBuilder indented = new StringBuilder();
    private int depth;

    /// Whether the last token has opened an object or an array.
    private boolean hasOpened;

    private IndentedJson(String text) {
        this.text = text;
    }

    /// The indented text; null unless the text is one JSON object or array within the limits.
    static @Nullable String of(String text) {
        return isJson(text) ? new IndentedJson(text).indent() : null;
    }

    private static boolean isJson(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            JsonToken first = parser.nextToken();
            return first != null
                    && first.isStructStart()
                    && parser.skipChildren().nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }

    private @Nullable String indent() {
        int at = 0;
        while (at < text.length() && indented.length() <= CHARS_MAX) {
            char next = text.charAt(at);
            int end = next == '"' ? endOfString(at) : at + 1;
            if (next > ' ') {
                add(next, at, end);
            }
            at = end;
        }
        return at < text.length() ? null : indented.toString();
    }

    private int endOfString(int quote) {
        int at = quote + 1;
        while (text.charAt(at) != '"') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at + 1;
    }

    private void add(char first, int from, int to) {
        boolean closes = first == '}' || first == ']';
        if (closes != hasOpened && depth <= INDENTS_MAX) {
            breakLine(closes ? depth - 1 : depth);
        }
        indented.append(text, from, to);
        hasOpened = first == '{' || first == '[';
        depth += hasOpened ? 1 : closes ? -1 : 0;
        if (first == ',' && depth <= INDENTS_MAX) {
            breakLine(depth);
        } else if (first == ',' || first == ':') {
            indented.append(' ');
        }
    }

    private void breakLine(int indents) {
        indented.append('\n').repeat(INDENT, indents);
    }
}
