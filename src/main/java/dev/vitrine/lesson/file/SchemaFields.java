package dev.vitrine.lesson.file;

import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.json.SpellingSuggestion;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An object of a lesson file, checked with its [ObjectSchema]. Readers get its fields by name.
final class SchemaFields {
    private final String source;
    private final ObjectSchema schema;
    private final Json.Obj object;

    private SchemaFields(String source, ObjectSchema schema, Json.Obj object) {
        this.source = source;
        this.schema = schema;
        this.object = object;
    }

    /// @throws LessonFileException if it is no object, has an unknown field or lacks a required one
    static SchemaFields of(String source, ObjectSchema schema, Json json) {
        if (!(json instanceof Json.Obj object)) {
            throw new LessonFileException(
                    source,
                    json.at(),
                    "found " + json.describe() + ", expected " + schema.text() + " as an object");
        }
        List<String> names = schema.names();
        object.fields()
                .forEach((name, field) -> {
                    if (!names.contains(name)) {
                        throw new LessonFileException(
                                source,
                                field.nameAt(),
                                schema.text()
                                        + " has no field \""
                                        + name
                                        + "\""
                                        + SpellingSuggestion.hint(name, names));
                    }
                });
        SchemaFields fields = new SchemaFields(source, schema, object);
        schema.fields().stream()
                .filter(ObjectSchema.Field::required)
                .forEach(each -> fields.required(each.name()));
        if (!schema.choice().isEmpty()) {
            fields.chosen();
        }
        return fields;
    }

    Json.At at() {
        return object.at();
    }

    boolean has(String name) {
        return object.fields().containsKey(name);
    }

    @Nullable Json value(String name) {
        Json.Field field = object.fields().get(name);
        return field == null ? null : field.value();
    }

    Json required(String name) {
        Json value = value(name);
        if (value == null) {
            throw new LessonFileException(
                    source, object.at(), schema.text() + " needs the field \"" + name + "\"");
        }
        return value;
    }

    /// The one field of the schema's choice that the object has.
    String chosen() {
        List<String> found = schema.choice().stream().filter(this::has).toList();
        if (found.size() != 1) {
            throw new LessonFileException(
                    source,
                    object.at(),
                    schema.text()
                            + " needs exactly one of the fields "
                            + String.join(", ", schema.choice())
                            + (found.isEmpty() ? "" : "; found " + String.join(", ", found)));
        }
        return found.getFirst();
    }

    // ---- texts ---------------------------------------------------------------------------------

    String text(String name) {
        return string(required(name)).text();
    }

    String text(String name, String defaultValue) {
        return has(name) ? text(name) : defaultValue;
    }

    Json.Str string(String name) {
        return string(required(name));
    }

    Json.Str string(Json value) {
        if (value instanceof Json.Str string && !string.text().isBlank()) {
            return string;
        }
        throw new LessonFileException(
                source, value.at(), "found " + value.describe() + ", expected a text");
    }

    /// One of the allowed words.
    String oneOf(String name, String defaultValue) {
        if (!has(name)) {
            return defaultValue;
        }
        List<String> allowed = kind(Kind.OneOf.class, name).text();
        String found = text(name);
        if (!allowed.contains(found)) {
            throw wrong(
                    name,
                    "\""
                            + found
                            + "\" is not allowed as "
                            + name
                            + SpellingSuggestion.hint(found, allowed));
        }
        return found;
    }

    /// A list of allowed words; empty if the field is missing.
    List<String> allOf(String name) {
        List<String> words = new ArrayList<>();
        Kind item = kind(Kind.Items.class, name).item();
        for (Json each : list(name)) {
            String found = string(each).text();
            if (item instanceof Kind.OneOf(List<String> allowed) && !allowed.contains(found)) {
                throw new LessonFileException(
                        source,
                        each.at(),
                        "\""
                                + found
                                + "\" is not allowed in "
                                + name
                                + SpellingSuggestion.hint(found, allowed));
            }
            words.add(found);
        }
        return words;
    }

    /// The name of something that exists.
    String existingName(String name, String kind, Collection<String> existing) {
        String found = text(name);
        if (!existing.contains(found)) {
            throw wrong(
                    name,
                    "there is no "
                            + kind
                            + " \""
                            + found
                            + "\""
                            + SpellingSuggestion.hint(found, existing));
        }
        return found;
    }

    // ---- numbers -------------------------------------------------------------------------------

    int integer(String name, int defaultValue) {
        return integer(name, defaultValue, kind(Kind.Whole.class, name).max());
    }

    /// @param max the maximum for this lesson
    int integer(String name, int defaultValue, int max) {
        Json value = value(name);
        return value == null
                ? defaultValue
                : integer(source, value, kind(Kind.Whole.class, name).min(), max);
    }

    static int integer(String source, Json value, int min, int max) {
        if (value instanceof Json.Num(Json.At _, String digits) && digits.matches("-?\\d{1,9}")) {
            int number = Integer.parseInt(digits);
            if (number >= min && number <= max) {
                return number;
            }
        }
        throw new LessonFileException(
                source,
                value.at(),
                "found "
                        + value.describe()
                        + ", expected a whole number from "
                        + min
                        + " to "
                        + max
                        + unquote(value));
    }

    /// The end of a message about `"3"` in place of `3`; empty for other values.
    private static String unquote(Json value) {
        return value instanceof Json.Str(Json.At _, String text)
                        && text.matches("[\\d.]+|true|false")
                ? ", without quotation marks"
                : "";
    }

    double number(String name, double defaultValue) {
        Json value = value(name);
        if (value == null) {
            return defaultValue;
        }
        double max = kind(Kind.Number.class, name).max();
        if (value instanceof Json.Num(Json.At _, String digits)) {
            double number = Double.parseDouble(digits);
            if (number >= 0 && number <= max) {
                return number;
            }
        }
        throw wrong(
                name,
                "found "
                        + value.describe()
                        + ", expected a number from 0 to "
                        + max
                        + unquote(value));
    }

    boolean truth(String name, boolean defaultValue) {
        Json value = value(name);
        if (value == null) {
            return defaultValue;
        }
        if (value instanceof Json.Bool(Json.At _, boolean isTrue)) {
            return isTrue;
        }
        throw wrong(
                name, "found " + value.describe() + ", expected true or false" + unquote(value));
    }

    // ---- settings ------------------------------------------------------------------------------

    /// Names and values of Kafka settings. A value can be a text, a number, true or false.
    ///
    /// @param known the allowed names
    Map<String, String> settings(String name, Collection<String> known) {
        Json value = value(name);
        Map<String, String> settings = new LinkedHashMap<>();
        if (value == null) {
            return settings;
        }
        if (!(value instanceof Json.Obj found)) {
            throw wrong(name, "found " + value.describe() + ", expected an object of settings");
        }
        found.fields()
                .forEach((setting, field) -> {
                    check(setting, known, field.nameAt());
                    settings.put(setting, scalar(field.value()));
                });
        return settings;
    }

    /// The name of a Kafka setting.
    String setting(String name, Collection<String> known) {
        String setting = text(name);
        check(setting, known, required(name).at());
        return setting;
    }

    private void check(String setting, Collection<String> known, Json.At at) {
        if (!known.contains(setting)) {
            String hint =
                    SpellingSuggestion.to(setting, known)
                            .map(near -> "; did you mean \"" + near + "\"?")
                            .orElse("");
            throw new LessonFileException(
                    source, at, "Kafka has no setting \"" + setting + "\" here" + hint);
        }
    }

    /// The value of a Kafka setting.
    String scalar(String name) {
        return scalar(required(name));
    }

    /// A list of values of a Kafka setting.
    List<String> scalars(String name) {
        return list(name).stream().map(this::scalar).toList();
    }

    private String scalar(Json value) {
        return scalar(source, value);
    }

    static String scalar(String source, Json value) {
        return switch (value) {
            case Json.Str(Json.At _, String text) -> text;
            case Json.Num(Json.At _, String digits) -> digits;
            case Json.Bool(Json.At _, boolean isTrue) -> Boolean.toString(isTrue);
            default ->
                    throw new LessonFileException(
                            source,
                            value.at(),
                            "found " + value.describe() + ", expected the value of a setting");
        };
    }

    // ---- lists ---------------------------------------------------------------------------------

    /// Empty if the field is missing.
    List<Json> list(String name) {
        Kind.Items items = kind(Kind.Items.class, name);
        return has(name) ? list(source, required(name), items.min(), items.max()) : List.of();
    }

    /// Empty if the field is missing.
    List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (Json each : list(name)) {
            texts.add(string(each).text());
        }
        return texts;
    }

    /// Whole numbers; empty if the field is missing.
    List<Integer> integers(String name, int max) {
        List<Integer> numbers = new ArrayList<>();
        for (Json each : list(name)) {
            numbers.add(integer(source, each, 1, max));
        }
        return numbers;
    }

    static List<Json> list(String source, Json value, int min, int max) {
        if (!(value instanceof Json.Arr(Json.At at, List<Json> items))) {
            throw new LessonFileException(
                    source,
                    value.at(),
                    "found " + value.describe() + ", expected a list in brackets");
        }
        if (items.size() < min || items.size() > max) {
            throw new LessonFileException(
                    source,
                    at,
                    "this list must have " + min + " to " + max + " items, not " + items.size());
        }
        return items;
    }

    private <T extends Kind> T kind(Class<T> type, String name) {
        return type.cast(schema.kind(name));
    }

    /// An exception with the position of a field's value.
    LessonFileException wrong(String name, String sentence) {
        return new LessonFileException(source, required(name).at(), sentence);
    }
}
