package dev.vitrine.lesson.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Binding;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.lesson.Spot;
import dev.vitrine.lesson.Trial;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.Wording;
import dev.vitrine.lesson.expression.ParsedExpression;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;

/// Writes a lesson as JSON for [LessonReader]. Leaves out default values.
public final class LessonWriter {
    private LessonWriter() {}

    public static String write(Lesson lesson) {
        FieldWriter json = new FieldWriter(LessonSchema.LESSON);
        json.put("$schema", Schema.FILE);
        json.put("title", lesson.title());
        json.put("subtitle", lesson.subtitle());
        json.put("summary", lesson.summary());
        json.put("watchFor", lesson.watchFor());
        json.put("level", lesson.level());
        json.put("tags", lesson.tags());
        json.put("timings", lesson.timings().word());
        json.put("minutes", lesson.minutes());
        json.put("practice", lesson.wording().practice());
        json.put("freePlay", lesson.wording().isFreePlay());
        if (lesson.knows() != null) {
            json.putAlways("knows", words(lesson.knows()));
        }
        Wording.Card card = lesson.wording().card();
        if (!card.equals(Wording.Card.NONE)) {
            FieldWriter part = json.part("card");
            part.put("step", card.step());
            part.put("words", card.words());
        }
        json.put("learnt", lesson.learnt());
        if (!lesson.code().isEmpty()) {
            FieldWriter part = json.part(CodeReader.FIELD);
            lesson.code().examples().forEach(each -> part.put(each.kind().word(), each.file()));
            part.put("note", lesson.code().note());
        }
        write(json.part("topology"), lesson.topology());
        Diagnosis diagnosis = lesson.diagnosis();
        if (diagnosis != null) {
            write(json.part("diagnosis"), diagnosis);
        } else if (lesson.exercise() != null) {
            write(json.part("exercise"), lesson.exercise(), lesson.chapters());
        } else if (lesson.puzzle() != null) {
            write(json.part("puzzle"), lesson.puzzle());
        } else if (lesson.challenge() == null) {
            json.parts("chapters", lesson.chapters(), LessonWriter::write);
        } else {
            write(json.part("challenge"), lesson.challenge(), lesson.chapters().getFirst());
        }
        json.parts("measures", lesson.measures(), LessonWriter::write);
        SideBySide sides = lesson.sideBySide();
        if (sides != null) {
            SideBySideFields.write(json.part("sideBySide"), sides);
        }
        markUnknownTopics(json.node());
        return json.text();
    }

    /// Marks the producers that write to a topic before anybody has created it.
    private static void markUnknownTopics(ObjectNode lesson) {
        Set<String> known = new HashSet<>();
        JsonNode topology = lesson.path("topology");
        topology.path("topics").forEach(topic -> known.add(topic.path("name").asText()));
        topology.path("producers").forEach(producer -> markUnknownTopic(producer, known));
        markUnknownTopics(lesson.path("chapters"), known);
        markUnknownTopics(lesson.path("diagnosis").path("steps"), known);
        lesson.path("diagnosis")
                .path("cases")
                .forEach(each -> markUnknownTopics(each, new HashSet<>(known)));
    }

    private static void markUnknownTopics(JsonNode steps, Set<String> known) {
        for (JsonNode actions : steps.findValues("act")) {
            for (JsonNode action : actions) {
                if (action.has("createTopic")) {
                    known.add(action.path("createTopic").path("name").asText());
                }
                markUnknownTopic(action.path("startProducer"), known);
            }
        }
    }

    private static void markUnknownTopic(JsonNode producer, Set<String> known) {
        if (producer instanceof ObjectNode object && known.add(producer.path("topic").asText())) {
            object.put("unknownTopic", true);
        }
    }

    private static void write(FieldWriter json, Topology topology) {
        json.putAlways("brokers", topology.brokers());
        json.put("controllers", topology.controllers());
        json.put("racks", topology.racks());
        json.put("repeatable", topology.isRepeatable());
        json.put("settings", topology.settings());
        json.put("users", topology.users());
        json.parts("acls", topology.acls(), RightsFields::write);
        json.parts("topics", topology.topics(), TopicFields::write);
        Clients clients = topology.clients();
        json.parts(
                "producers",
                clients.producers(),
                (part, start) -> ProducerFields.write(part, start.plan()));
        json.parts(
                "consumers",
                clients.consumers(),
                (part, start) -> ConsumerFields.write(part, start.plan()));
    }

    private static void write(FieldWriter json, Measure measure) {
        json.put("label", measure.label());
        json.put("value", measure.value().toString());
        json.put("unit", measure.unit());
    }

    private static void write(FieldWriter json, Chapter chapter) {
        json.put("title", chapter.title());
        json.put("stage", chapter.picture().word());
        json.parts("throughout", chapter.throughout(), LessonWriter::write);
        json.parts("steps", chapter.steps(), LessonWriter::write);
    }

    private static void write(FieldWriter json, Challenge challenge, Chapter test) {
        json.parts("mayChange", challenge.mayChange(), LessonWriter::write);
        json.put("hints", challenge.hints());
        json.put("about", test.title());
        json.parts("test", test.steps(), (part, step) -> write(part.as(LessonSchema.STEP), step));
        json.put("solution", challenge.solution());
        json.put("success", Reference.marked(challenge.success(), challenge.references()));
    }

    private static void write(FieldWriter json, Puzzle puzzle) {
        FieldWriter goal = json.part("goal");
        goal.put("let", names(puzzle.goal().lets()));
        goal.put("while", Objects.toString(puzzle.goal().lasting(), ""));
        goal.put("forMs", puzzle.goal().forMs());
        goal.put("when", puzzle.goal().condition().toString());
        goal.parts(
                "nearMisses",
                puzzle.goal().nearMisses(),
                (part, miss) -> {
                    part.put("when", miss.condition().toString());
                    part.put("why", miss.why());
                });
        json.putAlways("moves", puzzle.movesMax());
        json.parts(
                "forbid",
                puzzle.forbidden(),
                (part, rule) -> {
                    part.put("actions", rule.actions());
                    part.put("on", rule.on());
                    part.put("why", rule.why());
                });
        json.put("hints", puzzle.hints());
        json.parts(
                "solutions",
                puzzle.solutions(),
                (part, solution) -> {
                    part.parts("moves", solution.moves(), LessonWriter::write);
                    if (!solution.remedy().isEmpty()
                            || solution.equals(puzzle.solutions().getFirst())) {
                        part.putAlways("remedy", solution.remedy());
                    }
                });
        json.put("success", Reference.marked(puzzle.success(), puzzle.references()));
        json.parts(
                "endings",
                puzzle.endings(),
                (part, ending) -> {
                    part.put("when", ending.condition().toString());
                    part.put("success", ending.success());
                });
        write(json.part("prevent"), puzzle.prevention());
    }

    private static void write(FieldWriter json, Puzzle.Move move) {
        write(json.as(LessonSchema.STEP), move.step());
        json.put("pauseMs", move.pauseMs());
    }

    private static void write(FieldWriter json, Puzzle.Prevention prevention) {
        json.put("task", prevention.task());
        json.parts("mayChange", prevention.mayChange(), LessonWriter::write);
        json.put("hints", prevention.hints());
        json.parts("expect", prevention.facts(), LessonWriter::write);
        json.parts(
                "remedies",
                prevention.remedies(),
                (part, remedy) -> {
                    part.put("with", remedy.settings());
                    part.put("explain", remedy.explanation());
                    part.put("cost", remedy.cost());
                    part.put("lessSafe", remedy.isLessSafe());
                });
    }

    private static void write(FieldWriter json, Diagnosis diagnosis) {
        Diagnosis.Case any = diagnosis.chosen();
        json.parts("steps", diagnosis.shared(), LessonWriter::write);
        json.put("narrate", any.fault().narration());
        json.put("question", Objects.requireNonNull(any.question().question()).text());
        json.parts(
                "commands",
                diagnosis.commands(),
                (part, command) -> {
                    part.put("button", command.button());
                    part.put("run", command.run().text());
                });
        json.parts("cases", diagnosis.cases(), LessonWriter::write);
    }

    /// Each variant is written as a case of its own.
    private static void write(FieldWriter json, Diagnosis.Case hidden) {
        Step fault = hidden.fault();
        Step asks = hidden.question();
        json.put("cause", hidden.cause());
        json.put("let", names(fault.lets()));
        json.parts("act", fault.actions(), LessonWriter::write);
        json.parts("wait", fault.waits(), LessonWriter::write);
        json.parts("expect", fault.expectations(), LessonWriter::write);
        json.put("symptom", fault.explanation());
        json.put("explain", Reference.marked(asks.explanation(), asks.guidance().references()));
        json.put("why", Objects.toString(asks.directive().selected(), ""));
        json.put("varies", asks.guidance().varies());
        json.put("repeat", asks.guidance().repeat());
        write(json.part("evidence").as(LessonSchema.STEP), hidden.evidence());
    }

    private static void write(FieldWriter json, Exercise exercise, List<Chapter> tests) {
        json.put("task", exercise.task());
        json.put("hints", exercise.hints());
        json.put("reads", exercise.reads());
        json.put("writes", exercise.writes());
        json.put("group", exercise.group());
        json.parts("tests", tests, (part, test) -> write(part.as(LessonSchema.CHAPTER), test));
        json.put("success", exercise.success());
    }

    private static void write(FieldWriter json, ChangeableSetting setting) {
        json.put(setting.owner().name().toLowerCase(Locale.ROOT), setting.name());
        json.put("setting", setting.setting());
        json.put("values", setting.values());
    }

    private static void write(FieldWriter json, Step step) {
        List<Reference> references = step.guidance().references();
        json.put("narrate", Reference.marked(step.narration(), references));
        if (!step.directive().equals(ViewDirective.UNCHANGED)) {
            write(json.part("look"), step.directive());
        }
        json.put("let", names(step.lets()));
        Question question = step.question();
        if (question != null) {
            write(
                    json.part("ask"),
                    question.withText(Reference.marked(question.text(), references)));
        }
        json.put("yourTurn", Reference.marked(step.guidance().turn(), references));
        ParsedExpression until = step.guidance().turnUntil();
        if (until != null) {
            json.put("yourTurnUntil", until.toString());
        }
        json.parts("act", step.actions(), LessonWriter::write);
        json.parts("wait", step.waits(), LessonWriter::write);
        json.parts("expect", step.expectations(), LessonWriter::write);
        json.put("explain", Reference.marked(step.explanation(), references));
        Trial trial = step.guidance().trial();
        json.put("tryThis", Reference.marked(step.variation(), trial.references()));
        json.parts("tryWith", trial.controls(), LessonWriter::write);
        json.put("running", step.guidance().running());
        json.put("varies", step.guidance().varies());
        json.put("pace", step.guidance().pace().word());
        RecordOffset record = step.guidance().followed();
        if (record != null) {
            FieldWriter place = json.part("follow");
            place.put("partition", record.partition().toString());
            place.put("offset", record.offset());
        }
        json.put("introduces", words(step.guidance().explains()));
        json.put("repeat", step.guidance().repeat());
        json.put("notes", step.guidance().notes());
        json.put("onPaper", step.guidance().onPaper());
    }

    private static Map<String, String> names(List<Binding> lets) {
        Map<String, String> names = new LinkedHashMap<>();
        lets.forEach(binding -> names.put(binding.name(), binding.value().toString()));
        return names;
    }

    private static void write(FieldWriter json, Control control) {
        json.put("button", control.button());
        json.put("let", names(control.lets()));
        json.parts("act", control.actions(), LessonWriter::write);
        json.put("slider", control.slider());
        json.put("fields", control.fields().stream().map(Control.Field::word).toList());
        json.put("promise", Objects.toString(control.promise(), ""));
        json.put("withinMs", control.withinMs());
    }

    private static List<String> words(List<? extends GlossaryTerm> terms) {
        return terms.stream().map(GlossaryTerm::word).toList();
    }

    private static void write(FieldWriter json, ViewDirective directive) {
        if (directive.selected() != null) {
            json.put("select", directive.selected().toString());
        }
        json.put(
                "highlight",
                directive.highlighted().stream().map(ViewDirective.Target::toString).toList());
        json.put("zoom", directive.zoom());
        json.put("tab", directive.tab());
    }

    private static void write(FieldWriter json, Wait wait) {
        json.put("for", wait.hasOwnText() ? wait.text() : "");
        json.put("until", wait.until().toString());
        json.put("withinMs", wait.withinMs());
        json.put("optional", wait.isOptional());
        json.put("deliver", wait.delivers());
    }

    private static void write(FieldWriter json, Expectation fact) {
        json.put("fact", fact.text());
        json.put(fact.when().word(), fact.condition().toString());
        json.put("withinMs", fact.withinMs());
        json.put("otherwise", Reference.marked(fact.otherwise(), fact.references()));
        json.put("because", fact.because());
    }

    private static void write(FieldWriter json, Question question) {
        json.put("question", question.text());
        switch (question) {
            case Question.OfNumber(String _, ParsedExpression number, List<Spot> offsets) -> {
                json.put("number", number.toString());
                if (!offsets.isEmpty()) {
                    Spot first = offsets.getFirst();
                    String partition = ViewDirective.Target.nameOf(first.thing());
                    json.put(
                            "click",
                            partition + " " + first.offset() + ".." + offsets.getLast().offset());
                }
            }
            case Question.OfBroker(String _, ParsedExpression broker) ->
                    json.put("broker", broker.toString());
            case Question.OfChoice(String _, var choices, var _) ->
                    json.parts("choices", choices, LessonWriter::write);
        }
        json.parts(
                "replaces",
                question.replaces(),
                (part, former) -> {
                    part.put("question", former.text());
                    part.put("answer", former.right());
                });
    }

    private static void write(FieldWriter json, Question.Choice choice) {
        json.put("answer", choice.text());
        json.put("click", Objects.toString(choice.place(), Objects.toString(choice.output(), "")));
        json.put("rightIf", choice.rightIf().toString());
        json.put("reply", choice.reply());
    }

    // ---- actions -------------------------------------------------------------------------------

    /// An action as one line of JSON, as `serve` reads it.
    public static String line(Action action) {
        FieldWriter json = new FieldWriter(ActionSchema.ACTION);
        write(json, action);
        return json.line();
    }

    /// The fields with which a client starts, and its Kafka settings. Those with their default are
    /// left out.
    public static Map<String, String> fields(Action.StartClient start) {
        FieldWriter json = new FieldWriter(ActionSchema.ACTION);
        write(json, start);
        Map<String, String> fields = new LinkedHashMap<>();
        flatten(json.node(), fields);
        return fields;
    }

    private static void flatten(JsonNode object, Map<String, String> fields) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            if (value.isObject()) {
                flatten(value, fields);
            } else if (value.isArray()) {
                StringJoiner items = new StringJoiner(", ");
                value.forEach(item -> items.add(item.asText()));
                fields.put(field.getKey(), items.toString());
            } else {
                fields.put(field.getKey(), value.asText());
            }
        }
    }

    private static void write(FieldWriter json, Action action) {
        if (action instanceof Action.Unawaited(var request)) {
            write(json, request);
            json.put("unawaited", true);
        } else {
            ActionSchema.formOf(action).write(json, action);
        }
    }
}
