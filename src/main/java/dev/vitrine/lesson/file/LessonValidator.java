package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.text.SpellingSuggestion;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Checks any file in a folder of lessons ([LessonLibrary]). Reports the first mistake, and
/// warnings about parts that are valid but probably wrong.
public final class LessonValidator {
    private final Path file;
    private final String source;

    /// The name in small letters, which says what kind of file it is.
    private final String kind;

    private final List<String> warnings = new ArrayList<>();
    private @Nullable Lesson lesson;

    /// @param text what kind of file it is, such as `a lesson of 2 chapters, …`
    /// @param warnings warnings with their positions
    /// @param lesson null for another kind of file
    public record Result(String text, List<String> warnings, @Nullable Lesson lesson) {}

    private LessonValidator(Path file) {
        this.file = file;
        this.source = String.valueOf(file.getFileName());
        this.kind = FileNames.key(file);
    }

    /// @throws LessonFileException if the file has a mistake
    public static Result read(Path file) {
        return read(file, LessonReader.textOf(file));
    }

    /// @param text the contents, which may differ from the stored file
    public static Result read(Path file, String text) {
        LessonValidator reader = new LessonValidator(file);
        String description = reader.read(text);
        return new Result(description, List.copyOf(reader.warnings), reader.lesson);
    }

    private String read(String text) {
        Path folder = folder();
        Path original =
                LessonLibrary.isLanguage(folder)
                        ? FileNames.find(folder.resolveSibling(""), source)
                        : file;
        if (LessonLibrary.isLanguage(folder) && Phrases.isOne(kind)) {
            Phrases.read(translationName(), text);
            Json.At start = Json.parse(translationName(), text).at();
            Map<String, Json.At> english = new LinkedHashMap<>();
            Phrases.english().forEach(each -> english.put(each, start));
            return translation(text, english);
        }
        if (kind.equals(LessonLibrary.WORDS)) {
            boolean isTranslation = LessonLibrary.isLanguage(folder);
            Set<String> explained = explainedIn(isTranslation ? folder.resolveSibling("") : folder);
            int terms =
                    Glossary.words(isTranslation ? translationName() : source, text, explained)
                            .size();
            return "the words for " + Quantity.of(terms, "term");
        }
        if (LessonLibrary.isLanguage(folder)
                && !Files.isRegularFile(original)
                && looksLikeTranslation(text)) {
            throw new LessonFileException(
                    translationName(),
                    "there is no "
                            + source
                            + " to translate: give this file the name of its original, or delete"
                            + " it");
        }
        if (LessonLibrary.isLanguage(folder) && kind.equals(LessonLibrary.GLOSSARY)) {
            return translation(text, GlossaryFile.parse(LessonReader.textOf(original)).texts());
        }
        if (LessonLibrary.isLanguage(folder) && Files.isRegularFile(original)) {
            ObjectSchema schema =
                    kind.equals(LessonLibrary.COURSE) ? LessonSchema.COURSE : LessonSchema.LESSON;
            if (!kind.equals(LessonLibrary.COURSE)) {
                checkNames(text, original);
            }
            return translation(
                    text,
                    Translation.textsOf(schema, Json.parse(source, LessonReader.textOf(original))));
        }
        return switch (kind) {
            case LessonLibrary.COURSE -> course(text);
            case Schema.FILE -> schema(text);
            case LessonLibrary.GLOSSARY -> glossary(text);
            case Phrases.FILE, Phrases.SENTENCES ->
                    "a list of " + Quantity.of(names(Json.parse(source, text)).size(), "text");
            default -> lesson(text);
        };
    }

    /// A folder such as `cs` may also hold lessons. A translation has only texts, and no `title`.
    private boolean looksLikeTranslation(String text) {
        return Json.parse(translationName(), text) instanceof Json.Obj object
                && !object.fields().containsKey("title")
                && object.fields().entrySet().stream()
                        .filter(field -> !field.getKey().equals(Translation.NAMES))
                        .allMatch(field -> field.getValue().value() instanceof Json.Str);
    }

    private Path folder() {
        return file.toAbsolutePath().normalize().resolveSibling("");
    }

    private static LessonLibrary shipped() {
        return LessonLibrary.shipped(LessonLibrary.ENGLISH);
    }

    /// The lessons and exercises that a file in this folder can name.
    private Map<String, Path> available() {
        return shipped().withCourse(folder(), source).available();
    }

    private boolean isShipped() {
        return shipped().has(file);
    }

    private void warn(String source, Json.At at, String sentence) {
        warnings.add(Warning.at(source, at, sentence));
    }

    // ---- each kind -----------------------------------------------------------------------------

    private String lesson(String text) {
        Json json = Json.parse(source, text);
        Lesson read = LessonReader.read(file, json, warnings::add);
        StartCheck.check(source, read, json);
        lesson = read;
        warnings.addAll(LessonLinter.of(source, read, json));
        checkOwnTerms(read, json);
        checkPractice(read.wording().practice(), json);
        if (read.exercise() != null) {
            return "an exercise with %s, %s and %s"
                    .formatted(
                            Quantity.of(read.chapters().size(), "test"),
                            Quantity.of(read.exercise().hints().size(), "hint"),
                            Quantity.of(read.facts().size(), "fact"));
        }
        Puzzle puzzle = read.puzzle();
        if (puzzle != null) {
            return "a puzzle of at most %s, with %s and %s"
                    .formatted(
                            Quantity.of(puzzle.movesMax(), "move"),
                            Quantity.of(puzzle.hints().size(), "hint"),
                            Quantity.of(puzzle.solutions().size(), "solution"));
        }
        Diagnosis diagnosis = read.diagnosis();
        if (diagnosis != null) {
            // The variants of a case have the same mistakes.
            List<String> once = warnings.stream().distinct().toList();
            warnings.clear();
            warnings.addAll(once);
            return "a diagnosis with %s in %s"
                    .formatted(
                            Quantity.of(diagnosis.causes().size(), "cause"),
                            Quantity.of(diagnosis.cases().size(), "case"));
        }
        if (read.challenge() != null) {
            return "a challenge with %s to change, %s and %s"
                    .formatted(
                            Quantity.of(read.challenge().mayChange().size(), "setting"),
                            Quantity.of(read.challenge().hints().size(), "hint"),
                            Quantity.of(read.facts().size(), "fact"));
        }
        return "a lesson of %s, %s and %s"
                .formatted(
                        Quantity.of(read.chapters().size(), "chapter"),
                        Quantity.of(read.steps(), "step"),
                        Quantity.of(read.facts().size(), "fact"));
    }

    private void checkPractice(String id, Json json) {
        Path exercise = id.isEmpty() ? null : available().get(id);
        if (!id.isEmpty() && (exercise == null || !LessonReader.read(exercise).isExercise())) {
            warn(
                    source,
                    names(json).getOrDefault("practice", json.at()),
                    "there is no exercise \"" + id + "\"");
        }
    }

    private void checkOwnTerms(Lesson lesson, Json json) {
        for (GlossaryTerm term : lesson.explains()) {
            if (term instanceof GlossaryTerm.Own(String word)
                    && !explainedIn(folder()).contains(word)) {
                String hint =
                        SpellingSuggestion.to(word, Term.words())
                                .map(near -> "; did you mean \"" + near + "\"?")
                                .orElse("");
                warn(
                        source,
                        json.at(),
                        "no glossary.json beside the lesson explains \"" + word + "\"" + hint);
            }
        }
    }

    /// The terms in the glossary of a folder; empty if it has none.
    private static Set<String> explainedIn(Path folder) {
        Path glossary = FileNames.find(folder, LessonLibrary.GLOSSARY);
        return Files.isRegularFile(glossary)
                ? names(Json.parse(LessonLibrary.GLOSSARY, LessonReader.textOf(glossary))).keySet()
                : Set.of();
    }

    /// The names of an object's fields, with their positions.
    private static Map<String, Json.At> names(Json json) {
        Map<String, Json.At> names = new LinkedHashMap<>();
        if (json instanceof Json.Obj object) {
            object.fields().forEach((name, field) -> names.put(name, field.nameAt()));
        }
        return names;
    }

    /// `de/kill-the-leader.json`
    private String translationName() {
        return file.toAbsolutePath().resolveSibling("").getFileName() + "/" + source;
    }

    /// @param english the texts to translate, with their positions in the original
    private String translation(String text, Map<String, Json.At> english) {
        String there = translationName();
        Json json = Json.parse(there, text);
        Map<String, String> texts = Translation.read(there, json).texts();
        if (json instanceof Json.Obj object) {
            object.fields()
                    .forEach((sentence, field) -> {
                        if (!english.containsKey(sentence) && !sentence.equals(Translation.NAMES)) {
                            warn(
                                    there,
                                    field.nameAt(),
                                    (Phrases.isOne(kind) ? "the window" : source)
                                            + " has no such text");
                        }
                    });
        }
        english.forEach((sentence, at) -> {
            if (!texts.containsKey(sentence) && !kind.equals(Phrases.SENTENCES)) {
                warn(source, at, there + " does not translate \"" + sentence + "\"");
            }
        });
        return "a translation of " + Quantity.of(texts.size(), "text");
    }

    /// Warns of names for clients and groups that a lesson does not have.
    private void checkNames(String text, Path original) {
        if (Json.parse(translationName(), text) instanceof Json.Obj all
                && all.fields().containsKey(Translation.NAMES)) {
            Json.Field given = Objects.requireNonNull(all.fields().get(Translation.NAMES));
            Set<String> ids = LessonReader.read(original).clientsAndGroups();
            names(given.value())
                    .forEach((id, at) -> {
                        if (!ids.contains(id)) {
                            warn(
                                    translationName(),
                                    at,
                                    source
                                            + " has no client or group \""
                                            + id
                                            + "\""
                                            + SpellingSuggestion.hint(id, ids));
                        }
                    });
        }
    }

    private String course(String text) {
        Json json = Json.parse(source, text);
        Course course = Course.read(source, json);
        LessonLibrary own = new LessonLibrary(folder(), LessonLibrary.ENGLISH);
        List<String> there = new ArrayList<>(own.ids());
        Set<String> allowed = available().keySet();
        if (!isShipped()) {
            there.addAll(own.exercises().ids());
        }
        Set<String> named = new HashSet<>();
        SchemaFields whole = SchemaFields.of(source, LessonSchema.COURSE, json);
        for (SchemaFields part : whole.parts("parts", fields -> fields)) {
            for (Json each : part.list("lessons")) {
                String id = Course.id(part.string(each).text());
                if (LessonLibrary.OTHER_FILES.contains(FileNames.key(id + ".json"))) {
                    throw new LessonFileException(
                            source,
                            each.at(),
                            id
                                    + ".json has another meaning in a course: give the lesson"
                                    + " another name");
                }
                part.checkExists(each.at(), "lesson", id, allowed);
                if (!named.add(id)) {
                    warn(source, each.at(), "\"" + id + "\" is in the course twice");
                }
            }
        }
        for (String id : there) {
            if (!named.contains(id)) {
                warn(source, json.at(), "the lesson \"" + id + "\" is in no part of the course");
            }
        }
        QuestionCheck.check(whole, course.lessons(), shipped().withCourse(folder(), source));
        return "a course of " + Quantity.of(course.lessons().size(), "lesson");
    }

    private String glossary(String text) {
        GlossaryFile glossary = GlossaryFile.parse(text);
        Map<String, GlossaryEntry> read = glossary.entries(Translation.NONE);
        Json.At start = Json.parse(source, text).at();
        for (String term : Term.words()) {
            if (isShipped() && !read.containsKey(term)) {
                warn(source, start, "the glossary does not explain \"" + term + "\"");
            }
        }
        Set<String> ids = available().keySet();
        glossary.fields()
                .forEach((term, field) -> {
                    for (String id : read.getOrDefault(term, GlossaryEntry.NONE).lessons()) {
                        if (!ids.contains(id)) {
                            warn(
                                    source,
                                    field.nameAt(),
                                    "there is no lesson \""
                                            + id
                                            + "\""
                                            + SpellingSuggestion.guess(id, ids));
                        }
                    }
                });
        return "a glossary of " + Quantity.of(read.size(), "term");
    }

    private String schema(String text) {
        Json json = Json.parse(source, text);
        if (!text.equals(Schema.text())) {
            warn(source, json.at(), "this schema is from another version of Vitrine");
        }
        return "the schema that helps editors with lesson files";
    }
}
