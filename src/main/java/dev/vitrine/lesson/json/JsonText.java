package dev.vitrine.lesson.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// The text of a valid JSON file. A change replaces only the characters of one value, so comments,
/// layout and unknown fields stay. Places are JSON pointers: `/chapters/0/title`.
public final class JsonText {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /// @param start of the field's name, or of the value in a list
    /// @param from the start of the value
    /// @param last the last member of an object or a list; null for none
    private record Span(int start, int from, int to, @Nullable Span last) {}

    private final String source;
    private final String text;

    /// The text with spaces in place of comments.
    private final String bare;

    private final JsonNode tree;
    private final Map<JsonPointer, Span> spans = new HashMap<>();

    /// @throws LessonFileException if it is no JSON, or exceeds a limit of [Json]
    public JsonText(String source, String text) {
        Json.parse(source, text);
        this.source = source;
        this.text = text;
        this.bare = TypedText.withoutComments(text);
        try (JsonParser places = Json.FACTORY.createParser(bare.toCharArray());
                JsonParser values = Json.FACTORY.createParser(TypedText.asJson(text))) {
            places.nextToken();
            read(places, JsonPointer.empty(), 0);
            this.tree = MAPPER.readTree(values);
        } catch (IOException e) {
            throw new LessonFileException(source, "the file cannot be read: " + e.getMessage());
        }
    }

    private Span read(JsonParser parser, JsonPointer place, int start) throws IOException {
        int from = offset(parser);
        Span last = null;
        if (parser.currentToken().isStructStart()) {
            for (int index = 0; !parser.nextToken().isStructEnd(); index++) {
                int member = offset(parser);
                JsonPointer inner = place.appendIndex(index);
                if (parser.currentToken() == JsonToken.FIELD_NAME) {
                    inner = place.appendProperty(TypedText.withMeaning(parser.currentName()));
                    parser.nextToken();
                }
                last = read(parser, inner, member);
            }
        }
        int length = parser.getTextLength();
        int to =
                parser.currentToken() == JsonToken.VALUE_STRING
                        ? (int) parser.currentLocation().getCharOffset()
                        : offset(parser) + length;
        Span span = new Span(start, from, to, last);
        spans.put(place, span);
        return span;
    }

    private static int offset(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    public String text() {
        return text;
    }

    /// A copy of a value; a missing node if there is none.
    public JsonNode at(String place) {
        return tree.at(place).deepCopy();
    }

    public boolean has(String place) {
        return !tree.at(place).isMissingNode();
    }

    /// Replaces a value, or adds it as the last one of its object or list.
    public JsonText with(String place, JsonNode value) {
        JsonPointer pointer = JsonPointer.compile(place);
        Span old = spans.get(pointer);
        if (old != null) {
            return tree.at(pointer).equals(value)
                    ? this
                    : replaced(old.from, old.to, written(value, gapBefore(old)));
        }
        Span parent = Objects.requireNonNull(spans.get(pointer.head()), place);
        String name =
                tree.at(pointer.head()).isArray()
                        ? ""
                        : TextNode.valueOf(pointer.last().getMatchingProperty()) + ": ";
        if (parent.last == null) {
            return replaced(parent.from + 1, parent.from + 1, name + value);
        }
        String gap = gapBefore(parent.last);
        return replaced(parent.last.to, parent.last.to, "," + gap + name + written(value, gap));
    }

    /// Adds an item to a list, which may be missing.
    public JsonText withItem(String list, JsonNode item) {
        return has(list)
                ? with(list + "/" + tree.at(list).size(), item)
                : with(list, MAPPER.createArrayNode().add(item));
    }

    /// Removes a value with its comma, if it is there.
    public JsonText without(String place) {
        Span old = spans.get(JsonPointer.compile(place));
        if (old == null) {
            return this;
        }
        int next = bare.length() - bare.substring(old.to).stripLeading().length();
        int previous = bare.substring(0, old.start).stripTrailing().length() - 1;
        // The line break after a comment must stay.
        int start = text.substring(previous + 1, old.start).isBlank() ? previous + 1 : old.start;
        if (bare.charAt(next) == ',') {
            return replaced(start, next + 1, text.substring(old.to, next));
        }
        return bare.charAt(previous) == ','
                ? replaced(previous, old.to, text.substring(previous + 1, start))
                : replaced(start, old.to, "");
    }

    /// The line break and the indentation before a member; a space if it does not begin a line.
    private String gapBefore(Span member) {
        int line = bare.lastIndexOf('\n', member.start) + 1;
        String indentation = bare.substring(line, member.start);
        return line == 0 || !indentation.isBlank()
                ? " "
                : (text.contains("\r\n") ? "\r\n" : "\n") + indentation;
    }

    private static String written(JsonNode value, String gap) {
        return gap.equals(" ")
                ? value.toString()
                : value.toPrettyString().lines().collect(Collectors.joining(gap));
    }

    private JsonText replaced(int from, int to, String part) {
        return new JsonText(source, text.substring(0, from) + part + text.substring(to));
    }
}
