package dev.vitrine.lesson.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A JSON value that knows its position in the file.
public sealed interface Json {
    At at();

    /// A position in a file. Both numbers start at 1.
    record At(int line, int column) {
        /// @param offset in characters, from 0
        static At of(String text, int offset) {
            String[] lines = text.substring(0, offset).split("\r\n|\r|\n", -1);
            return new At(lines.length, lines[lines.length - 1].length() + 1);
        }

        public At plus(int columns) {
            return new At(line, column + columns);
        }
    }

    record Obj(At at, Map<String, Field> fields) implements Json {}

    /// @param nameAt the position of the field's name
    record Field(At nameAt, Json value) {}

    record Arr(At at, List<Json> items) implements Json {}

    record Str(At at, String text) implements Json {}

    record Num(At at, String text) implements Json {}

    record Bool(At at, boolean isTrue) implements Json {}

    record Null(At at) implements Json {}

    /// The maximum nesting depth of objects and arrays.
    int DEPTH_MAX = 20;

    /// The maximum length of a text.
    int TEXT_CHARS_MAX = 4_000;

    /// The value as text, for error messages.
    default String describe() {
        return switch (this) {
            case Obj _ -> "an object";
            case Arr _ -> "a list";
            case Str(At _, String text) -> "\"" + text + "\"";
            case Num(At _, String text) -> text;
            case Bool(At _, boolean isTrue) -> Boolean.toString(isTrue);
            case Null _ -> "null";
        };
    }

    /// The list in a field of this object; empty if it is no object or has no such list.
    default List<Json> itemsOf(String field) {
        return this instanceof Obj(At _, var fields)
                        && fields.get(field) instanceof Field(At _, Arr(At _, var items))
                ? items
                : List.of();
    }

    /// The mistake that a file has this value in place of another kind.
    ///
    /// @param expected for example `a list in brackets`
    default LessonFileException isNot(String source, String expected) {
        return new LessonFileException(
                source, at(), "found " + describe() + ", expected " + expected);
    }

    /// Also reads comments, a comma after the last entry, and invisible characters ([TypedText]).
    ///
    /// @throws LessonFileException if the text is not valid JSON or exceeds one of the limits above
    static Json parse(String source, String text) {
        String content = TypedText.asJson(text);
        try (JsonParser parser = FACTORY.createParser(content)) {
            try {
                return whole(source, parser);
            } catch (JsonProcessingException e) {
                throw SyntaxMistake.of(source, content, parser, e);
            }
        } catch (IOException e) {
            throw new LessonFileException(source, "the file cannot be read: " + e.getMessage());
        }
    }

    private static Json whole(String source, JsonParser parser) throws IOException {
        if (parser.nextToken() == null) {
            throw new LessonFileException(source, new At(1, 1), "the file is empty");
        }
        Json whole = value(source, parser);
        At after = at(parser);
        if (parser.nextToken() != null) {
            throw new LessonFileException(
                    source, at(parser), "unexpected text after the last closing brace");
        }
        if (!(whole instanceof Obj)) {
            throw new LessonFileException(source, after, "expected an object in braces");
        }
        return whole;
    }

    private static Json value(String source, JsonParser parser) throws IOException {
        At at = at(parser);
        JsonToken token = parser.currentToken();
        return switch (token) {
            case START_OBJECT -> {
                Map<String, Field> fields = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    At nameAt = at(parser);
                    String name = parser.currentName();
                    parser.nextToken();
                    if (fields.put(name, new Field(nameAt, value(source, parser))) != null) {
                        throw new LessonFileException(
                                source, nameAt, "the field \"" + name + "\" is there twice");
                    }
                }
                yield new Obj(at, fields);
            }
            case START_ARRAY -> {
                List<Json> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(source, parser));
                }
                yield new Arr(at, items);
            }
            case VALUE_STRING -> new Str(at, parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Num(at, parser.getText());
            case VALUE_TRUE -> new Bool(at, true);
            case VALUE_FALSE -> new Bool(at, false);
            default -> new Null(at);
        };
    }

    private static At at(JsonParser parser) {
        JsonLocation where = parser.currentTokenLocation();
        return new At(where.getLineNr(), where.getColumnNr());
    }

    JsonFactory FACTORY =
            JsonFactory.builder()
                    .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(DEPTH_MAX)
                                    .maxStringLength(TEXT_CHARS_MAX)
                                    .maxNameLength(TEXT_CHARS_MAX)
                                    .build())
                    .build();
}
