package dev.vitrine.lesson.file;

import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The translation of a lesson: a JSON file that maps English texts to another language. It has the
/// name of the lesson file and is in a folder named after the language, such as `de`.
///
/// Texts without a translation stay in English, also when the English text has changed since.
record Translation(Map<String, String> texts) {
    static final Translation NONE = new Translation(Map.of());

    /// @throws LessonFileException if the file has a mistake
    static Translation read(String source, String text) {
        return read(source, Json.parse(source, text));
    }

    static Translation read(String source, Json json) {
        if (!(json instanceof Json.Obj object)) {
            throw new IllegalStateException("what is parsed is an object");
        }
        Map<String, String> texts = new LinkedHashMap<>();
        object.fields()
                .forEach((english, field) -> {
                    if (!(field.value() instanceof Json.Str(Json.At _, String there))) {
                        throw new LessonFileException(
                                source,
                                field.value().at(),
                                "found " + field.value().describe() + ", expected a text");
                    }
                    // A translator leaves empty what is still to do.
                    if (!there.isBlank()) {
                        texts.put(english, there);
                    }
                });
        return new Translation(texts);
    }

    /// The same file with translated texts. All positions stay the same.
    Json of(ObjectSchema schema, Json json) {
        return texts.isEmpty() ? json : value(new Kind.Part(schema), json);
    }

    private Json value(Kind kind, Json json) {
        return switch (kind) {
            case Kind.Prose() when json instanceof Json.Str(Json.At at, String text) ->
                    new Json.Str(at, texts.getOrDefault(text, text));
            case Kind.Items(Kind item, int _, int _)
                    when json instanceof Json.Arr(Json.At at, List<Json> items) ->
                    new Json.Arr(at, items.stream().map(each -> value(item, each)).toList());
            case Kind.Part(ObjectSchema schema)
                    when json instanceof Json.Obj(Json.At at, var fields) -> {
                Map<String, Json.Field> there = new LinkedHashMap<>();
                fields.forEach((name, field) ->
                        there.put(
                                name,
                                schema.has(name)
                                        ? new Json.Field(
                                                field.nameAt(),
                                                value(schema.kind(name), field.value()))
                                        : field));
                yield new Json.Obj(at, there);
            }
            default -> json;
        };
    }

    /// All texts for students in a file, in order, each with its first position.
    static Map<String, Json.At> textsOf(ObjectSchema schema, Json json) {
        Map<String, Json.At> found = new LinkedHashMap<>();
        collect(new Kind.Part(schema), json, found);
        return found;
    }

    private static void collect(Kind kind, Json json, Map<String, Json.At> found) {
        switch (kind) {
            case Kind.Prose() when json instanceof Json.Str(Json.At at, String text) ->
                    found.putIfAbsent(text, at);
            case Kind.Items(Kind item, int _, int _) when json instanceof Json.Arr list ->
                    list.items().forEach(each -> collect(item, each, found));
            case Kind.Part(ObjectSchema schema) when json instanceof Json.Obj object ->
                    object.fields()
                            .forEach((name, field) -> {
                                if (schema.has(name)) {
                                    collect(schema.kind(name), field.value(), found);
                                }
                            });
            default -> {}
        }
    }
}
