package dev.vitrine.lesson.file;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.workload.Administrator.Owner;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.LessonProducer;
import dev.vitrine.workload.NewOffsets;
import dev.vitrine.workload.NewOffsets.Position;
import dev.vitrine.workload.ProducerPlan;
import dev.vitrine.workload.TransactionCall;

import org.apache.kafka.clients.producer.ProducerConfig;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/// Writes a lesson as JSON for [LessonReader]. Leaves out default values.
public final class LessonWriter {
    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private LessonWriter() {}

    public static String write(Lesson lesson) {
        ObjectNode json = MAPPER.createObjectNode();
        json.put("$schema", Schema.FILE);
        json.put("title", lesson.title());
        json.put("summary", lesson.summary());
        text(json, "watchFor", lesson.watchFor());
        text(json, "level", lesson.level(), "basics");
        texts(json, "tags", lesson.tags());
        text(json, "timings", lesson.timings().word(), TimingPreset.CLASSROOM.word());
        number(json, "minutes", lesson.minutes(), 0);
        if (lesson.knows() != null) {
            ArrayNode knows = json.putArray("knows");
            lesson.knows().forEach(term -> knows.add(term.word()));
        }
        write(json.putObject("topology"), lesson.topology());
        if (lesson.challenge() == null) {
            each(json, "chapters", lesson.chapters(), LessonWriter::write);
        } else {
            write(json.putObject("challenge"), lesson.challenge(), lesson.chapters().getFirst());
        }
        markUnknownTopics(json);
        try {
            return MAPPER.writeValueAsString(json) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of JSON can be written", e);
        }
    }

    /// Marks the producers that write to a topic before anybody has created it.
    private static void markUnknownTopics(ObjectNode lesson) {
        Set<String> known = new HashSet<>();
        JsonNode topology = lesson.path("topology");
        topology.path("topics").forEach(topic -> known.add(topic.path("name").asText()));
        topology.path("producers").forEach(producer -> markUnknownTopic(producer, known));
        for (JsonNode actions : lesson.path("chapters").findValues("act")) {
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

    private static void write(ObjectNode json, Topology topology) {
        json.put("brokers", topology.brokers());
        number(json, "controllers", topology.controllers(), 0);
        texts(json, "racks", topology.racks());
        settings(json, topology.settings());
        each(json, "topics", topology.topics(), LessonWriter::write);
        each(
                json,
                "producers",
                topology.clients().producers(),
                (producer, start) -> write(producer, start.plan()));
        each(
                json,
                "consumers",
                topology.clients().consumers(),
                (consumer, start) -> write(consumer, start.plan()));
    }

    private static void write(ObjectNode json, Chapter chapter) {
        json.put("title", chapter.title());
        each(json, "throughout", chapter.throughout(), LessonWriter::write);
        each(json, "steps", chapter.steps(), LessonWriter::write);
    }

    private static void write(ObjectNode json, Challenge challenge, Chapter test) {
        each(
                json,
                "mayChange",
                challenge.mayChange(),
                (setting, of) -> {
                    setting.put(of.owner().name().toLowerCase(Locale.ROOT), of.name());
                    setting.put("setting", of.setting());
                    texts(setting, "values", of.values());
                });
        texts(json, "hints", challenge.hints());
        json.put("about", test.title());
        each(json, "test", test.steps(), LessonWriter::write);
        if (!challenge.solution().isEmpty()) {
            challenge.solution().forEach(json.putObject("solution")::put);
        }
        text(json, "success", challenge.success());
    }

    private static void write(ObjectNode json, Step step) {
        text(json, "narrate", step.narration());
        if (!step.directive().equals(ViewDirective.UNCHANGED)) {
            write(json.putObject("look"), step.directive());
        }
        if (!step.lets().isEmpty()) {
            ObjectNode lets = json.putObject("let");
            step.lets().forEach(binding -> lets.put(binding.name(), binding.value().toString()));
        }
        Question question = step.question();
        if (question != null) {
            write(json.putObject("ask"), question);
        }
        text(json, "yourTurn", step.guidance().turn());
        ParsedExpression until = step.guidance().turnUntil();
        if (until != null) {
            json.put("yourTurnUntil", until.toString());
        }
        each(json, "act", step.actions(), LessonWriter::write);
        each(
                json,
                "wait",
                step.waits(),
                (wait, of) -> {
                    text(wait, "for", of.text(), of.until().toString());
                    wait.put("until", of.until().toString());
                    number(wait, "withinMs", of.withinMs(), Wait.WITHIN_MS);
                });
        each(json, "expect", step.expectations(), LessonWriter::write);
        text(json, "explain", step.explanation());
        text(json, "tryThis", step.variation());
        if (step.guidance().running()) {
            json.put("running", true);
        }
        if (step.guidance().varies()) {
            json.put("varies", true);
        }
        texts(json, "introduces", step.guidance().introduces().stream().map(Term::word).toList());
        text(json, "repeat", step.guidance().repeat());
        text(json, "notes", step.guidance().notes());
    }

    private static void write(ObjectNode json, ViewDirective directive) {
        if (directive.selected() != null) {
            json.put("select", directive.selected().toString());
        }
        texts(
                json,
                "highlight",
                directive.highlighted().stream().map(ViewDirective.Target::toString).toList());
        text(json, "zoom", directive.zoom());
        text(json, "tab", directive.tab());
    }

    private static void write(ObjectNode json, Expectation fact) {
        json.put("fact", fact.text());
        json.put(fact.when().word(), fact.condition().toString());
        number(json, "withinMs", fact.withinMs(), Wait.WITHIN_MS);
        text(json, "otherwise", fact.otherwise());
    }

    private static void write(ObjectNode json, Question question) {
        json.put("question", question.text());
        switch (question) {
            case Question.OfNumber(String _, ParsedExpression number) ->
                    json.put("number", number.toString());
            case Question.OfBroker(String _, ParsedExpression broker) ->
                    json.put("broker", broker.toString());
            case Question.OfChoice(String _, var choices) ->
                    each(
                            json,
                            "choices",
                            choices,
                            (choice, of) -> {
                                choice.put("answer", of.text());
                                if (of.thing() != null) {
                                    choice.put("click", ViewDirective.Target.nameOf(of.thing()));
                                }
                                choice.put("rightIf", of.rightIf().toString());
                            });
        }
    }

    // ---- actions -------------------------------------------------------------------------------

    private static void write(ObjectNode json, Action action) {
        switch (action) {
            case Action.Unawaited(Action.Administrative request) -> {
                write(json, request);
                json.put("unawaited", true);
            }
            case Action.CreateTopic(TopicPlan topic) -> write(json.putObject("createTopic"), topic);
            case Action.CreatePartitions(String topic, int partitions, var replicas) -> {
                ObjectNode more = json.putObject("createPartitions");
                more.put("topic", topic);
                more.put("partitions", partitions);
                replicas(more, replicas);
            }
            case Action.DeleteTopic(String topic) -> json.put("deleteTopic", topic);
            case Action.Reassign(var partition, var replicas) -> {
                ObjectNode move = json.putObject("reassign").put("partition", partition.toString());
                replicas.forEach(move.putArray("replicas")::add);
            }
            case Action.Elect(var partition, boolean unclean) -> {
                ObjectNode election = json.putObject("elect");
                election.put("partition", partition.toString());
                if (unclean) {
                    election.put("unclean", true);
                }
            }
            case Action.SetOffsets(NewOffsets offsets) ->
                    write(json.putObject("setOffsets"), offsets);
            case Action.CrashClient(String client) -> json.put("crashClient", client);
            case Action.StartProducer(ProducerPlan plan) ->
                    write(json.putObject("startProducer"), plan);
            case Action.StartConsumer(ConsumerPlan plan) ->
                    write(json.putObject("startConsumer"), plan);
            case Action.StopClient(String client) -> json.put("stopClient", client);
            case Action.PauseClient(String client) -> json.put("pauseClient", client);
            case Action.ResumeClient(String client) -> json.put("resumeClient", client);
            case Action.AddBroker() -> json.putObject("addBroker");
            case Action.Send(String producer, int records, int partition, var key, var value) -> {
                ObjectNode send = json.putObject("send");
                send.put("producer", producer);
                number(send, "records", records, 1);
                number(send, "partition", partition, LessonProducer.AS_PLANNED);
                text(send, "key", key);
                text(send, "value", value);
            }
            case Action.DeleteKey(String producer, String key) ->
                    json.putObject("deleteKey").put("producer", producer).put("key", key);
            case Action.Transact(String producer, TransactionCall call) ->
                    json.put(call.method(), producer);
            case Action.Configure configure -> write(json.putObject("configure"), configure);
            case Action.Break(FaultTemplate fault) -> json.put("fault", fault.toString());
            case Action.Time(var command) ->
                    json.put("time", command.text().substring("time ".length()));
        }
    }

    private static void write(ObjectNode json, Action.Configure configure) {
        switch (configure.owner()) {
            case Owner.Topic(String name) -> json.put("topic", name);
            case Owner.Broker(int id) -> json.put("broker", id);
            case Owner.Group(String name) -> json.put("group", name);
            case Owner.AllBrokers() -> json.put("allBrokers", true);
        }
        json.put("setting", configure.setting());
        String value = configure.value();
        if (value != null) {
            json.put("value", value);
        }
    }

    private static void write(ObjectNode json, NewOffsets offsets) {
        json.put("group", offsets.group());
        json.put(offsets.isOfAllPartitions() ? "topic" : "partition", offsets.place());
        switch (offsets.position()) {
            case Position.Beginning() -> json.put("to", "beginning");
            case Position.End() -> json.put("to", "end");
            case Position.At(long offset) -> json.put("offset", offset);
        }
    }

    private static void write(ObjectNode json, TopicPlan topic) {
        json.put("name", topic.name());
        if (topic.replicas().isEmpty()) {
            json.put("partitions", topic.partitions());
            json.put("replicationFactor", topic.replicationFactor());
        }
        replicas(json, topic.replicas());
        settings(json, topic.settings());
    }

    private static void write(ObjectNode json, ProducerPlan plan) {
        json.put("name", plan.name());
        json.put("topic", plan.topic());
        number(json, "partition", plan.partition(), LessonProducer.AS_PLANNED);
        text(json, "acks", plan.acks(), "all");
        if (plan.idempotent() != plan.acks().equals("all")) {
            json.put("idempotence", plan.idempotent());
        }
        if (!plan.keys().isEmpty()) {
            plan.keys().forEach(json.putArray("keys")::add);
        }
        texts(json, "values", plan.values());
        number(json, "recordBytes", plan.recordBytes(), 0);
        if (plan.recordsPerSecond() > 0) {
            json.put("recordsPerSecond", plan.recordsPerSecond());
        }
        text(json, "transactionalId", plan.transactionalId());
        settings(json, plan.with(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "").settings());
    }

    private static void write(ObjectNode json, ConsumerPlan plan) {
        json.put("name", plan.name());
        text(json, "group", plan.group());
        plan.topics().forEach(json.putArray("topics")::add);
        text(json, "commit", plan.commit().text(), ConsumerPlan.Commit.AUTO.text());
        number(json, "processingMs", plan.processingMs(), 0);
        number(json, "stuckAfter", plan.stuckAfter(), ConsumerPlan.NEVER_STUCK);
        text(json, "failsOn", plan.failures().on());
        if (plan.failures().skipped()) {
            json.put("skipsFailures", true);
        }
        text(json, "deadLetterTopic", plan.failures().deadLetterTopic());
        text(json, "writesTo", plan.output().topic());
        text(json, "transactionalId", plan.output().transactionalId());
        settings(json, plan.settings());
    }

    // ---- parts ---------------------------------------------------------------------------------

    private static void replicas(ObjectNode json, List<List<Integer>> replicas) {
        if (!replicas.isEmpty()) {
            ArrayNode partitions = json.putArray("replicas");
            replicas.forEach(brokers -> brokers.forEach(partitions.addArray()::add));
        }
    }

    private static void settings(ObjectNode json, Map<String, String> settings) {
        if (!settings.isEmpty()) {
            settings.forEach(json.putObject("settings")::put);
        }
    }

    private static void text(ObjectNode json, String name, String text) {
        text(json, name, text, "");
    }

    /// @param defaultValue the default value, which is left out
    private static void text(ObjectNode json, String name, String text, String defaultValue) {
        if (!text.equals(defaultValue)) {
            json.put(name, text);
        }
    }

    private static void number(ObjectNode json, String name, long number, long defaultValue) {
        if (number != defaultValue) {
            json.put(name, number);
        }
    }

    private static void texts(ObjectNode json, String name, Collection<String> texts) {
        if (!texts.isEmpty()) {
            texts.forEach(json.putArray(name)::add);
        }
    }

    private static <T> void each(
            ObjectNode json, String name, Collection<T> items, BiConsumer<ObjectNode, T> write) {
        if (!items.isEmpty()) {
            ArrayNode array = json.putArray(name);
            items.forEach(item -> write.accept(array.addObject(), item));
        }
    }
}
