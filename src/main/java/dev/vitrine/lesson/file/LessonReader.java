package dev.vitrine.lesson.file;

import dev.vitrine.config.BrokerSettings;
import dev.vitrine.config.Settings;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Reads lesson files strictly: all fields are known, all names exist, and all conditions can be
/// computed. The first mistake causes a [LessonFileException] with its position.
public final class LessonReader {
    public static final long FILE_BYTES_MAX = 1_000_000;

    private final String source;
    private final ActionReader actions;
    private final StepReader steps;
    private SymbolTable symbols = SymbolTable.of(0, 0);

    private LessonReader(String source, Consumer<String> warnings) {
        this.source = source;
        this.actions = new ActionReader(source);
        this.steps = new StepReader(source, actions, new TextExpressionReader(source, warnings));
    }

    /// @throws LessonFileException if the file has a mistake or cannot be read
    public static Lesson read(Path file) {
        return read(file, Translation.NONE);
    }

    static Lesson read(Path file, Translation translation) {
        return read(String.valueOf(file.getFileName()), textOf(file), translation);
    }

    /// @throws LessonFileException if the file cannot be read
    static String textOf(Path file) {
        return JsonFile.text(file, FILE_BYTES_MAX);
    }

    /// @param name the name of the file, for error messages and the id
    /// @throws LessonFileException if the text has a mistake
    public static Lesson read(String name, String text) {
        return read(name, text, Translation.NONE);
    }

    private static Lesson read(String name, String text, Translation translation) {
        return read(name, translation.of(ObjectSchema.LESSON, Json.parse(name, text)), _ -> {});
    }

    /// @param warnings gets a sentence with its position for each text whose braces contain no
    ///   expression
    static Lesson read(String name, Json json, Consumer<String> warnings) {
        return new LessonReader(name, warnings).lesson(JsonFile.withoutSuffix(name), json);
    }

    private Lesson lesson(String id, Json json) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.LESSON, json);
        Topology topology = topology(fields.required("topology"));
        List<Chapter> chapters = new ArrayList<>();
        Challenge challenge = null;
        Json posed = fields.value("challenge");
        if (posed != null) {
            ChallengeReader reader = new ChallengeReader(source, actions, steps);
            challenge = reader.challenge(posed, topology, symbols);
            chapters.add(reader.test(posed, symbols));
        } else {
            actions.collectNames(fields.required("chapters"), symbols);
        }
        for (Json each : fields.list("chapters")) {
            chapters.add(chapter(chapters.size() + 1, each));
        }
        return new Lesson(
                id,
                fields.text("title"),
                fields.text("summary"),
                fields.text("watchFor", ""),
                fields.oneOf("level", "basics"),
                fields.texts("tags"),
                TimingPreset.called(fields.oneOf("timings", TimingPreset.CLASSROOM.word())),
                topology,
                List.copyOf(chapters),
                fields.integer("minutes", 0),
                fields.has("knows") ? StepReader.terms(fields, "knows") : null,
                challenge);
    }

    private Topology topology(Json json) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.TOPOLOGY, json);
        int brokers = fields.integer("brokers", 3);
        int controllers = fields.integer("controllers", 0, ObjectSchema.BROKERS_MAX - brokers);
        List<String> racks = fields.texts("racks");
        if (racks.size() > brokers) {
            throw fields.wrong("racks", "there are more racks than brokers");
        }
        symbols = SymbolTable.of(brokers, controllers);
        Map<String, String> settings = fields.settings("settings", BrokerSettings.ALL.keySet());
        try {
            Settings.ofBroker(settings);
        } catch (IllegalArgumentException e) {
            throw fields.wrong("settings", String.valueOf(e.getMessage()));
        }
        List<TopicPlan> topics = new ArrayList<>();
        for (Json each : fields.list("topics")) {
            topics.add(actions.topic(each, symbols));
        }
        List<Action.StartProducer> producers = new ArrayList<>();
        for (Json each : fields.list("producers")) {
            producers.add(actions.producer(each, symbols));
        }
        List<Action.StartConsumer> consumers = new ArrayList<>();
        for (Json each : fields.list("consumers")) {
            consumers.add(actions.consumer(each, symbols));
        }
        return new Topology(
                brokers,
                controllers,
                racks,
                settings,
                List.copyOf(topics),
                new Clients(List.copyOf(producers), List.copyOf(consumers)));
    }

    private Chapter chapter(int number, Json json) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.CHAPTER, json);
        List<Expectation> throughout =
                steps.expectations(fields, "throughout", number + ".0", symbols);
        for (Expectation each : throughout) {
            if (!each.isWatched()) {
                throw fields.wrong(
                        "throughout", "facts in \"throughout\" must use always or never");
            }
        }
        List<Step> read = new ArrayList<>();
        for (Json each : fields.list("steps")) {
            read.add(steps.step(number + "." + (read.size() + 1), each, symbols));
        }
        return new Chapter(fields.text("title"), throughout, List.copyOf(read));
    }
}
