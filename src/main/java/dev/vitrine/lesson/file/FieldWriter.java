package dev.vitrine.lesson.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.lesson.file.ObjectSchema.Kind;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.function.BiConsumer;

/// Writes the fields of an object with its [ObjectSchema], as [SchemaFields] reads them.
record FieldWriter(ObjectSchema schema, ObjectNode node) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    FieldWriter(ObjectSchema schema) {
        this(schema, MAPPER.createObjectNode());
    }

    /// The same object with a schema that has more fields.
    FieldWriter as(ObjectSchema wider) {
        return new FieldWriter(wider, node);
    }

    /// Writes a field, unless it is optional and the value is its default.
    ///
    /// @param value a text, a number, a boolean, or a list or map of them
    /// @throws IllegalArgumentException if the schema has no such field
    void put(String name, Object value) {
        JsonNode json = MAPPER.valueToTree(value);
        ObjectSchema.Field field = schema.field(name);
        if (field.required() || !isDefault(field.kind(), json)) {
            node.set(name, json);
        }
    }

    /// Writes a field also if the value is its default.
    void putAlways(String name, Object value) {
        node.set(schema.field(name).name(), MAPPER.valueToTree(value));
    }

    /// Writes a text, also an empty one.
    void putUnlessNull(String name, @Nullable String text) {
        if (text != null) {
            putAlways(name, text);
        }
    }

    private static boolean isDefault(Kind kind, JsonNode value) {
        return switch (kind) {
            case Kind.OneOf words -> value.asText().equals(words.defaultValue());
            case Kind.Whole whole -> value.asLong() == whole.defaultValue();
            case Kind.Number _ -> value.asDouble() == 0;
            case Kind.Bool _ -> !value.asBoolean();
            case Kind.Text _, Kind.Suggested _, Kind.Prose _, Kind.Scalar _, Kind.Expressed _ ->
                    value.asText().isEmpty();
            case Kind.Settings _, Kind.Names _, Kind.Items _, Kind.Part _ -> value.isEmpty();
        };
    }

    /// Adds a field with an object.
    FieldWriter part(String name) {
        return new FieldWriter(((Kind.Part) schema.kind(name)).schema(), node.putObject(name));
    }

    /// Adds a field with a list of objects, unless it is optional and the list is empty.
    <T> void parts(String name, Collection<T> items, BiConsumer<FieldWriter, T> writer) {
        Kind.Part part = (Kind.Part) ((Kind.Items) schema.kind(name)).item();
        ArrayNode list = node.arrayNode();
        items.forEach(
                item -> writer.accept(new FieldWriter(part.schema(), list.addObject()), item));
        if (schema.field(name).required() || !items.isEmpty()) {
            node.set(name, list);
        }
    }

    /// The text of a file with this object.
    String text() {
        return node.toPrettyString() + "\n";
    }

    String line() {
        return node.toString();
    }
}
