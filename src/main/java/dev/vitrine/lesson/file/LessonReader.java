package dev.vitrine.lesson.file;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.Wording;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Reads lesson files strictly: all fields are known, all names exist, and all conditions can be
/// computed. The first mistake causes a [LessonFileException] with its position.
public final class LessonReader {
    public static final long FILE_BYTES_MAX = 1_000_000;

    private final String source;
    private final SymbolTable symbols;
    private final ActionReader actions;
    private final StepReader steps;
    private final Consumer<String> warnings;

    private LessonReader(String source, SymbolTable symbols, Consumer<String> warnings) {
        this.source = source;
        this.symbols = symbols;
        this.warnings = warnings;
        this.actions = new ActionReader(source, symbols);
        this.steps = new StepReader(source, symbols, actions, warnings);
    }

    /// @throws LessonFileException if the file has a mistake or cannot be read
    public static Lesson read(Path file) {
        return read(file, Translation.NONE);
    }

    static Lesson read(Path file, Translation translation) {
        return read(file, textOf(file), translation);
    }

    /// @param text the contents, which may differ from the stored file
    static Lesson read(Path file, String text, Translation translation) {
        String name = String.valueOf(file.getFileName());
        Json json = translation.of(LessonSchema.LESSON, Json.parse(name, text));
        return read(name, json, folderOf(file), translation.names(), _ -> {});
    }

    private static Path folderOf(Path file) {
        return file.toAbsolutePath().resolveSibling("");
    }

    /// @throws LessonFileException if the file cannot be read
    static String textOf(Path file) {
        return JsonFile.text(file, FILE_BYTES_MAX);
    }

    /// Reads a lesson without its programs, because a text has no folder.
    ///
    /// @param name the name of the file, for error messages and the id
    /// @throws LessonFileException if the text has a mistake
    public static Lesson read(String name, String text) {
        return read(name, Json.parse(name, text), null, ShownNames.NONE, _ -> {});
    }

    /// @param warnings gets a sentence with its position for each text whose braces contain no
    ///   expression
    static Lesson read(Path file, Json json, Consumer<String> warnings) {
        return read(
                String.valueOf(file.getFileName()),
                json,
                folderOf(file),
                ShownNames.NONE,
                warnings);
    }

    private static Lesson read(
            String name,
            Json json,
            @Nullable Path folder,
            ShownNames names,
            Consumer<String> warnings) {
        SchemaFields fields = SchemaFields.of(name, LessonSchema.LESSON, json);
        SchemaFields topology = fields.part("topology");
        int brokers = topology.integer("brokers");
        int controllers = topology.integerUpTo("controllers", ActionSchema.BROKERS_MAX - brokers);
        SymbolTable symbols =
                SymbolTable.of(brokers, controllers).withSides(fields.has("sideBySide"));
        return new LessonReader(
                        name, fields.has("exercise") ? symbols.withProgram() : symbols, warnings)
                .lesson(fields, folder, names);
    }

    private Lesson lesson(SchemaFields fields, @Nullable Path folder, ShownNames names) {
        Topology topology = topology(fields.part("topology"));
        List<Chapter> chapters;
        Challenge challenge = null;
        Exercise exercise = null;
        Puzzle puzzle = null;
        if (fields.has("exercise")) {
            ExerciseReader reader = new ExerciseReader(symbols, actions, steps);
            exercise = reader.exercise(fields.part("exercise"));
            chapters = reader.tests(fields.part("exercise"));
        } else if (fields.has("diagnosis")) {
            SchemaFields part = fields.part("diagnosis");
            actions.collectNames(part.list("steps"));
            List<Step> shared =
                    part.numberedParts("steps", (step, place) -> step(step, "1." + place, false));
            DiagnosisReader reader = new DiagnosisReader(source, symbols, actions, warnings, part);
            chapters = List.of(reader.read(shared).chapter(fields.text("title")));
        } else if (fields.has("puzzle")) {
            chapters = List.of();
            puzzle =
                    new PuzzleReader(
                                    source,
                                    symbols,
                                    actions,
                                    warnings,
                                    new ChallengeReader(source, symbols, topology))
                            .read(fields.part("puzzle"));
        } else if (fields.has("challenge")) {
            ChallengeReader reader = new ChallengeReader(source, symbols, topology);
            chapters = List.of(reader.test(fields.part("challenge"), actions, steps));
            challenge = reader.challenge(fields.part("challenge"), steps);
        } else {
            fields.list("chapters").forEach(each -> actions.collectNames(each.itemsOf("steps")));
            int last = fields.list("chapters").size();
            chapters =
                    fields.numberedParts(
                            "chapters", (each, number) -> chapter(each, number, number == last));
        }
        Lesson read =
                new Lesson(
                        JsonFile.withoutSuffix(source),
                        fields.text("title"),
                        fields.text("summary"),
                        fields.text("watchFor"),
                        fields.text("level"),
                        fields.texts("tags"),
                        TimingPreset.called(fields.text("timings")),
                        topology,
                        chapters,
                        fields.integer("minutes"),
                        fields.has("knows") ? StepReader.terms(fields, "knows") : null,
                        challenge,
                        puzzle,
                        exercise,
                        fields.parts("measures", steps::measure),
                        null,
                        new Wording(
                                fields.text("practice"),
                                fields.text("subtitle"),
                                card(fields),
                                fields.texts("learnt"),
                                code(fields, folder),
                                names,
                                fields.isTrue("freePlay")));
        if (puzzle != null) {
            read = new PuzzleLessons(read).solved(puzzle.solutions().getFirst());
        }
        String shown = read.wording().card().step();
        if (!shown.isEmpty() && !read.stepNumbers().contains(shown)) {
            throw fields.part("card")
                    .wrong(
                            "step",
                            "there is no step \""
                                    + shown
                                    + "\": write its chapter and its number, as in \"1.2\"");
        }
        return SideBySideFields.read(fields, read);
    }

    /// After all steps, because its lines can use their names.
    private CodePage code(SchemaFields lesson, @Nullable Path folder) {
        if (!lesson.has(CodeReader.FIELD)) {
            return CodePage.NONE;
        }
        if (!lesson.has("chapters")) {
            throw lesson.wrong(CodeReader.FIELD, "only a lesson with chapters can show programs");
        }
        SchemaFields page = lesson.part(CodeReader.FIELD);
        return folder == null
                ? CodePage.NONE
                : new CodeReader(folder, symbols, warnings).read(page);
    }

    private static Wording.Card card(SchemaFields lesson) {
        if (!lesson.has("card")) {
            return Wording.Card.NONE;
        }
        SchemaFields card = lesson.part("card");
        return new Wording.Card(card.text("step"), card.text("words"));
    }

    private Topology topology(SchemaFields fields) {
        List<String> racks = fields.texts("racks");
        if (racks.size() > symbols.brokers()) {
            throw fields.wrong("racks", "there are more racks than brokers");
        }
        Map<String, String> settings = fields.settings(BrokerSettings.ALL.keySet());
        fields.check("settings", () -> Settings.ofBroker(settings));
        return new Topology(
                symbols.brokers(),
                symbols.controllers(),
                racks,
                settings,
                actions.rights().users(fields),
                fields.parts("acls", actions.rights()::acl),
                fields.parts("topics", each -> TopicFields.topic(actions, each)),
                new Clients(
                        fields.parts("producers", each -> ProducerFields.producer(actions, each)),
                        fields.parts("consumers", each -> ConsumerFields.consumer(actions, each))),
                fields.isTrue("repeatable"));
    }

    private Chapter chapter(SchemaFields fields, int number, boolean isLast) {
        List<Expectation> throughout = steps.expectations(fields, "throughout", number + ".0");
        if (!throughout.stream().allMatch(Expectation::isWatched)) {
            throw fields.wrong("throughout", "facts in \"throughout\" must use always or never");
        }
        int last = isLast ? fields.list("steps").size() : 0;
        List<Step> read =
                fields.numberedParts(
                        "steps", (step, place) -> step(step, number + "." + place, place == last));
        return new Chapter(
                fields.text("title"),
                throughout,
                read,
                null,
                Lesson.Picture.of(fields.text("stage")));
    }

    private Step step(SchemaFields fields, String number, boolean isLast) {
        if (fields.has("tryWith") && !isLast) {
            throw fields.wrong(
                    "tryWith",
                    "only the last step can have \"tryWith\": the student gets the controls when"
                            + " the lesson is over");
        }
        return steps.step(fields, number);
    }
}
