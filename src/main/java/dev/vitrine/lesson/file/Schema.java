package dev.vitrine.lesson.file;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.lesson.file.ObjectSchema.Kind;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/// Generates the JSON Schema (draft 2020-12) with which editors complete and check lesson files.
/// The result is stored in `scenarios/schema.json`.
///
/// The schema does not check names and conditions. The reader does that.
public final class Schema {
    /// The name of its file, beside the lessons.
    public static final String FILE = "schema.json";

    private static final String TITLE = "A Vitrine lesson";

    /// The title in older versions of Vitrine.
    private static final String OLD_TITLE = "A Vitrine scenario";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final DefaultPrettyPrinter PRINTER =
            new DefaultPrettyPrinter()
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultPrettyPrinter.FixedSpaceIndenter());

    private final Map<String, ObjectNode> definitions = new LinkedHashMap<>();
    private final Deque<ObjectSchema> toDo = new ArrayDeque<>();

    private Schema() {}

    /// The schema, as JSON.
    public static String text() {
        try {
            return JSON.writer(PRINTER).writeValueAsString(new Schema().whole()) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts and numbers can be written", e);
        }
    }

    /// Whether a text is this schema, in any version.
    static boolean isOne(String text) {
        return text.contains("\"" + TITLE + "\"") || text.contains("\"" + OLD_TITLE + "\"");
    }

    private ObjectNode whole() {
        ObjectNode whole = JSON.createObjectNode();
        whole.put("$schema", "https://json-schema.org/draft/2020-12/schema");
        whole.put("title", TITLE);
        whole.setAll(object(LessonSchema.LESSON));
        ObjectNode parts = JSON.createObjectNode();
        while (!toDo.isEmpty()) {
            ObjectSchema next = toDo.removeFirst();
            if (!definitions.containsKey(next.name())) {
                definitions.put(next.name(), object(next));
            }
        }
        definitions.forEach(parts::set);
        whole.set("$defs", parts);
        return whole;
    }

    private ObjectNode object(ObjectSchema schema) {
        ObjectNode object = JSON.createObjectNode();
        object.put("type", "object");
        object.put("additionalProperties", false);
        ObjectNode properties = object.putObject("properties");
        for (ObjectSchema.Field field : schema.fields()) {
            ObjectNode value = value(field.kind());
            value.put("description", field.text());
            properties.set(field.name(), value);
        }
        ArrayNode required = JSON.createArrayNode();
        schema.fields().stream()
                .filter(ObjectSchema.Field::required)
                .forEach(each -> required.add(each.name()));
        if (!required.isEmpty()) {
            object.set("required", required);
        }
        if (!schema.choice().isEmpty()) {
            ArrayNode one = object.putArray("oneOf");
            schema.choice().forEach(each -> one.addObject().putArray("required").add(each));
        }
        return object;
    }

    private ObjectNode value(Kind kind) {
        ObjectNode value = JSON.createObjectNode();
        switch (kind) {
            case Kind.Text(), Kind.Prose() -> value.put("type", "string").put("minLength", 1);
            case Kind.Suggested(var words) ->
                    words.forEach(
                            value.put("type", "string").put("minLength", 1).putArray("examples")
                                    ::add);
            case Kind.OneOf(var words, _) -> {
                ArrayNode allowed = value.putArray("enum");
                words.forEach(allowed::add);
            }
            case Kind.Whole(int min, int max, _) ->
                    value.put("type", "integer").put("minimum", min).put("maximum", max);
            case Kind.Number(double max) ->
                    value.put("type", "number").put("minimum", 0).put("maximum", max);
            case Kind.Bool() -> value.put("type", "boolean");
            case Kind.Scalar() -> scalar(value);
            case Kind.Settings() -> {
                value.put("type", "object");
                scalar(value.putObject("additionalProperties"));
            }
            case Kind.Expressed(String language, String example) -> {
                value.put("type", "string").put("minLength", 1).put("title", language);
                value.putArray("examples").add(example);
            }
            case Kind.Names() -> {
                value.put("type", "object");
                value.putObject("additionalProperties").put("type", "string");
            }
            case Kind.Items(Kind item, int min, int max) -> {
                value.put("type", "array").put("minItems", min).put("maxItems", max);
                value.set("items", value(item));
            }
            case Kind.Part(ObjectSchema schema) -> {
                toDo.add(schema);
                value.put("$ref", "#/$defs/" + schema.name());
            }
        }
        return value;
    }

    private static void scalar(ObjectNode value) {
        value.putArray("type").add("string").add("number").add("boolean");
    }
}
