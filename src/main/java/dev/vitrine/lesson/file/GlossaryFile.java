package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.lesson.file.GlossaryEntry.Owner;
import dev.vitrine.lesson.file.GlossaryEntry.Setting;
import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The file `glossary.json`. Each term has its meaning as a text, or an object that says more.
///
/// @param fields by the terms
record GlossaryFile(Map<String, Json.Field> fields) {
    /// In each list of an entry.
    private static final int ITEMS_MAX = 10;

    private static final Kind PROSE = new Kind.Items(new Kind.Prose(), 1, ITEMS_MAX);
    private static final Kind NAMES = new Kind.Items(new Kind.Text(), 1, ITEMS_MAX);

    private static final ObjectSchema SETTINGS =
            object(
                    "settings",
                    "the list of settings",
                    Stream.of(Owner.values())
                            .map(each ->
                                    field(each.word(), NAMES, "Each as name, or name=default."))
                            .toArray(Field[]::new));

    private static final ObjectSchema ERROR =
            object(
                    "error",
                    "an error message",
                    required(
                            "contains",
                            NAMES,
                            "Parts of the message that do not change. The entry shows the first"
                                    + " one."),
                    required("means", new Kind.Prose(), "What the message means, and what to do."));

    private static final ObjectSchema ENTRY =
            object(
                    "entry",
                    "an entry of the glossary",
                    required("meaning", new Kind.Prose(), "What the term means, in two sentences."),
                    field("more", PROSE, "Further paragraphs."),
                    field(
                            "errors",
                            new Kind.Items(new Kind.Part(ERROR), 1, ITEMS_MAX),
                            "Error messages that the entry explains."),
                    field("otherNames", PROSE, "What else it is called."),
                    field("settings", new Kind.Part(SETTINGS), "Its settings, by who has them."),
                    field("lessons", NAMES, "The ids of lessons and exercises that show it."));

    /// @throws LessonFileException if the text is no JSON object
    static GlossaryFile parse(String text) {
        if (!(Json.parse(LessonLibrary.GLOSSARY, text) instanceof Json.Obj object)) {
            throw new IllegalStateException("what is parsed is an object");
        }
        return new GlossaryFile(object.fields());
    }

    /// The entries by their terms. Those that the author has left empty are missing.
    ///
    /// @throws LessonFileException if an entry has a mistake
    Map<String, GlossaryEntry> entries(Translation translation) {
        Map<String, GlossaryEntry> entries = new LinkedHashMap<>();
        fields.forEach((term, field) -> {
            GlossaryEntry entry = entry(field.value(), translation);
            if (!term.isBlank() && !entry.meaning().isBlank()) {
                entries.put(term, entry);
            }
        });
        return entries;
    }

    private static GlossaryEntry entry(Json json, Translation translation) {
        if (json instanceof Json.Str(Json.At _, String meaning)) {
            return GlossaryEntry.of(translation.texts().getOrDefault(meaning, meaning));
        }
        if (!(json instanceof Json.Obj)) {
            throw json.isNot(LessonLibrary.GLOSSARY, "a text or an object");
        }
        SchemaFields english = SchemaFields.of(LessonLibrary.GLOSSARY, ENTRY, json);
        SchemaFields there =
                SchemaFields.of(LessonLibrary.GLOSSARY, ENTRY, translation.of(ENTRY, json));
        // Students of every language meet the English names in Kafka's documentation.
        List<String> names =
                Stream.of(there, english)
                        .flatMap(each -> each.texts("otherNames").stream())
                        .filter(distinctInAnyCase())
                        .toList();
        List<String> errors =
                there.parts(
                        "errors",
                        each ->
                                "“"
                                        + each.texts("contains").getFirst()
                                        + "”: "
                                        + each.text("means"));
        return new GlossaryEntry(
                there.text("meaning"),
                Stream.concat(there.texts("more").stream(), errors.stream()).toList(),
                names,
                there.has("settings") ? settings(there.part("settings")) : List.of(),
                there.texts("lessons").stream().map(Course::id).toList(),
                english.parts("errors", each -> each.texts("contains")).stream()
                        .flatMap(List::stream)
                        .toList());
    }

    private static Predicate<String> distinctInAnyCase() {
        Set<String> seen = new HashSet<>();
        return name -> seen.add(name.toLowerCase(Locale.ROOT).replace('-', ' '));
    }

    private static List<Setting> settings(SchemaFields fields) {
        List<Setting> settings = new ArrayList<>();
        for (Owner owner : Owner.values()) {
            for (String text : fields.texts(owner.word())) {
                String[] parts = text.split("=", 2);
                settings.add(
                        new Setting(
                                owner,
                                parts[0].strip(),
                                parts.length == 1 ? "" : parts[1].strip()));
            }
        }
        return List.copyOf(settings);
    }

    /// All texts for students, with their positions.
    Map<String, Json.At> texts() {
        Map<String, Json.At> texts = new LinkedHashMap<>();
        for (Json.Field field : fields.values()) {
            if (field.value() instanceof Json.Str(Json.At at, String text)) {
                texts.put(text, at);
            } else {
                texts.putAll(Translation.textsOf(ENTRY, field.value()));
            }
        }
        return texts;
    }
}
