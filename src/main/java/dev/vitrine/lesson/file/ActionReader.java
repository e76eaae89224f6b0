package dev.vitrine.lesson.file;

import dev.vitrine.config.BrokerSettings;
import dev.vitrine.config.GroupSettings;
import dev.vitrine.config.Settings;
import dev.vitrine.config.TopicSettings;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.fault.FaultSyntaxException;
import dev.vitrine.fault.TimeCommand;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.json.SpellingSuggestion;
import dev.vitrine.workload.Administrator.Owner;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ConsumerPlan.Commit;
import dev.vitrine.workload.ConsumerPlan.Failures;
import dev.vitrine.workload.ConsumerPlan.Output;
import dev.vitrine.workload.LessonProducer;
import dev.vitrine.workload.NewOffsets;
import dev.vitrine.workload.NewOffsets.Position;
import dev.vitrine.workload.ProducerPlan;
import dev.vitrine.workload.TransactionCall;
import dev.vitrine.workload.WorkloadException;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the actions of steps, and the topics and clients that they create.
public final class ActionReader {
    private static final List<String> COMMITS =
            Stream.of(Commit.values()).map(Commit::text).toList();
    private static final Pattern NOT_IN_TOPIC = Pattern.compile("[^A-Za-z0-9._-]\\p{M}*");
    private static final int TOPIC_CHARS_MAX = 249;

    /// The most bytes that one `send` may write. Each replica needs that much of the disk.
    private static final long SEND_BYTES_MAX = 4_000_000_000L;

    private final String source;

    /// The size of the records of each producer that was read.
    private final Map<String, Integer> recordBytes = new TreeMap<>();

    public ActionReader(String source) {
        this.source = source;
    }

    /// Collects the brokers, topics, clients and groups that steps create, so that facts for a
    /// whole chapter can name them.
    void collectNames(Json chapters, SymbolTable symbols) {
        for (Json chapter : SchemaFields.list(source, chapters, 1, ObjectSchema.CHAPTERS_MAX)) {
            Json steps = chapter instanceof Json.Obj object ? valueOf(object, "steps") : null;
            if (steps instanceof Json.Arr(Json.At _, List<Json> all)) {
                collectNamesOfSteps(all, symbols);
            }
        }
    }

    /// Collects the names that the steps of a chapter or a test create.
    void collectNamesOfSteps(List<Json> steps, SymbolTable symbols) {
        for (Json step : steps) {
            Json act = step instanceof Json.Obj object ? valueOf(object, "act") : null;
            if (act instanceof Json.Arr actions) {
                actions.items().forEach(action -> collectNamesOf(action, symbols));
            }
        }
    }

    private void collectNamesOf(Json action, SymbolTable symbols) {
        if (!(action instanceof Json.Obj object)) {
            return;
        }
        object.fields()
                .forEach((kind, field) -> {
                    switch (kind) {
                        case "createTopic" -> topic(field.value(), symbols);
                        case "createPartitions" -> partitions(field.value(), symbols);
                        case "startProducer" -> producer(field.value(), symbols);
                        case "startConsumer" -> consumer(field.value(), symbols);
                        case "addBroker" -> symbols.addBroker();
                        default -> {}
                    }
                });
    }

    private static @Nullable Json valueOf(Json.Obj object, String name) {
        Json.Field field = object.fields().get(name);
        return field == null ? null : field.value();
    }

    // ---- topics and clients --------------------------------------------------------------------

    TopicPlan topic(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.TOPIC, json);
        String name = topicName(fields, "name");
        List<List<Integer>> replicas = replicas(fields, symbols);
        if (!replicas.isEmpty() && (fields.has("partitions") || fields.has("replicationFactor"))) {
            throw fields.wrong(
                    "replicas",
                    "use either replicas, or partitions and replicationFactor, not both");
        }
        int partitions = replicas.isEmpty() ? fields.integer("partitions", 1) : replicas.size();
        int factor =
                replicas.isEmpty()
                        ? fields.integer(
                                "replicationFactor",
                                Math.min(3, symbols.brokers()),
                                symbols.brokers())
                        : replicas.getFirst().size();
        Map<String, String> settings = fields.settings("settings", TopicSettings.ALL.keySet());
        try {
            Settings.ofTopic(settings, Settings.ofBroker(Map.of()));
        } catch (IllegalArgumentException e) {
            throw fields.wrong("settings", String.valueOf(e.getMessage()));
        }
        symbols.partitions().put(name, partitions);
        return new TopicPlan(name, partitions, factor, replicas, settings);
    }

    private static String topicName(SchemaFields fields, String field) {
        String name = fields.text(field);
        Matcher illegal = NOT_IN_TOPIC.matcher(name);
        if (illegal.find()) {
            throw fields.wrong(
                    field,
                    "\""
                            + name
                            + "\" is not a topic name: Kafka allows only the letters a to z and A"
                            + " to Z, digits, dots, dashes and underscores, so not \""
                            + illegal.group()
                            + "\"");
        }
        if (name.length() > TOPIC_CHARS_MAX) {
            throw fields.wrong(
                    field, "a topic name has at most " + TOPIC_CHARS_MAX + " characters");
        }
        return name;
    }

    /// `[[1, 2], [2, 3]]`: two partitions on two brokers each.
    private List<List<Integer>> replicas(SchemaFields fields, SymbolTable symbols) {
        List<List<Integer>> all = new ArrayList<>();
        for (Json each : fields.list("replicas")) {
            List<Integer> brokers = new ArrayList<>();
            for (Json broker : SchemaFields.list(source, each, 1, symbols.brokers())) {
                brokers.add(SchemaFields.integer(source, broker, 1, symbols.lastNode()));
            }
            if (new TreeSet<>(brokers).size() < brokers.size()
                    || (!all.isEmpty() && all.getFirst().size() != brokers.size())) {
                throw new LessonFileException(
                        source,
                        each.at(),
                        "all partitions must have the same number of replicas, each on a different"
                                + " broker");
            }
            all.add(List.copyOf(brokers));
        }
        return List.copyOf(all);
    }

    Action.StartProducer producer(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.PRODUCER, json);
        if (fields.truth("unknownTopic", false)) {
            symbols.partitions().putIfAbsent(topicName(fields, "topic"), 1);
        }
        String topic = fields.existingName("topic", "topic", symbols.partitions().keySet());
        int partitions = symbols.partitions().getOrDefault(topic, 1);
        String acks = fields.oneOf("acks", "all");
        try {
            ProducerPlan plan =
                    new ProducerPlan(
                            fields.text("name"),
                            topic,
                            fields.integer("partition", -1, partitions - 1),
                            acks,
                            fields.truth("idempotence", acks.equals("all")),
                            keys(fields),
                            fields.texts("values"),
                            fields.integer("recordBytes", 0),
                            fields.number("recordsPerSecond", 0),
                            producerSettings(fields));
            plan.checkSettings();
            recordBytes.put(plan.name(), plan.recordBytes());
            symbols.producers().add(plan.name());
            symbols.keys().addAll(plan.keys());
            if (plan.isTransactional()) {
                symbols.transactionalIds().add(plan.transactionalId());
            }
            return new Action.StartProducer(plan);
        } catch (WorkloadException e) {
            throw new LessonFileException(source, fields.at(), String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> producerSettings(SchemaFields fields) {
        Map<String, String> settings =
                new TreeMap<>(fields.settings("settings", ProducerConfig.configNames()));
        if (fields.has("transactionalId")) {
            String id = fields.text("transactionalId");
            String other = settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
            if (other != null) {
                throw fields.wrong(
                        "transactionalId",
                        "use either transactionalId or the setting transactional.id, not both");
            }
        }
        return settings;
    }

    private static List<String> keys(SchemaFields fields) {
        if (fields.has("keys")) {
            if (fields.has("key")) {
                throw fields.wrong("keys", "use either key or keys, not both");
            }
            return fields.texts("keys");
        }
        return fields.has("key") ? List.of(fields.text("key")) : List.of();
    }

    Action.StartConsumer consumer(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.CONSUMER, json);
        List<String> topics = fields.texts("topics");
        for (String topic : topics) {
            if (!symbols.partitions().containsKey(topic)) {
                throw fields.wrong(
                        "topics",
                        "there is no topic \""
                                + topic
                                + "\""
                                + SpellingSuggestion.hint(topic, symbols.partitions().keySet()));
            }
        }
        try {
            ConsumerPlan plan =
                    ConsumerPlan.of(
                                    fields.text("name"),
                                    fields.text("group", ""),
                                    topics,
                                    fields.settings("settings", ConsumerConfig.configNames()))
                            .with(commit(fields), fields.integer("processingMs", 0))
                            .withStuckAfter(fields.integer("stuckAfter", ConsumerPlan.NEVER_STUCK))
                            .withFailures(failures(fields, symbols))
                            .withOutput(output(fields, symbols));
            plan.checkSettings();
            symbols.consumers().add(plan.name());
            if (!plan.failures().deadLetterTopic().isEmpty()) {
                symbols.producers().add(plan.deadLetterProducer());
            }
            if (!plan.output().topic().isEmpty()) {
                symbols.producers().add(plan.resultProducer().name());
            }
            if (plan.output().isTransactional()) {
                symbols.transactionalIds().add(plan.output().transactionalId());
            }
            if (!plan.group().isEmpty()) {
                symbols.groups().add(plan.group());
            }
            return new Action.StartConsumer(plan);
        } catch (WorkloadException e) {
            throw new LessonFileException(source, fields.at(), String.valueOf(e.getMessage()));
        }
    }

    private static Failures failures(SchemaFields fields, SymbolTable symbols) {
        return new Failures(
                fields.text("failsOn", ""),
                fields.truth("skipsFailures", false),
                fields.has("deadLetterTopic")
                        ? fields.existingName(
                                "deadLetterTopic", "topic", symbols.partitions().keySet())
                        : "");
    }

    private static Output output(SchemaFields fields, SymbolTable symbols) {
        String topic =
                fields.has("writesTo")
                        ? fields.existingName("writesTo", "topic", symbols.partitions().keySet())
                        : "";
        return new Output(topic, fields.text("transactionalId", ""));
    }

    @SuppressWarnings("EnumOrdinal") // COMMITS has the order of the constants.
    private static Commit commit(SchemaFields fields) {
        String words = fields.oneOf("commit", Commit.AUTO.text());
        return Commit.values()[COMMITS.indexOf(words)];
    }

    /// Reads an action.
    public Action read(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.ACTION, json);
        Action action = read(fields, symbols);
        if (!fields.truth("unawaited", false)) {
            return action;
        }
        if (action instanceof Action.Administrative asked) {
            return new Action.Unawaited(asked);
        }
        throw fields.wrong(
                "unawaited",
                "unawaited only works with administrative actions, such as createTopic and"
                        + " reassign");
    }

    private Action read(SchemaFields fields, SymbolTable symbols) {
        String kind = fields.chosen();
        Json value = fields.required(kind);
        return switch (kind) {
            case "createTopic" -> new Action.CreateTopic(topic(value, symbols));
            case "createPartitions" -> partitions(value, symbols);
            case "deleteTopic" ->
                    new Action.DeleteTopic(
                            fields.existingName(kind, "topic", symbols.partitions().keySet()));
            case "startProducer" -> producer(value, symbols);
            case "startConsumer" -> consumer(value, symbols);
            case "stopClient" -> new Action.StopClient(client(fields, kind, symbols));
            case "crashClient" -> new Action.CrashClient(client(fields, kind, symbols));
            case "pauseClient" -> new Action.PauseClient(client(fields, kind, symbols));
            case "resumeClient" -> new Action.ResumeClient(client(fields, kind, symbols));
            case "send" -> send(value, symbols);
            case "deleteKey" -> {
                SchemaFields delete = SchemaFields.of(source, ObjectSchema.DELETE_KEY, value);
                yield new Action.DeleteKey(
                        delete.existingName("producer", "producer", symbols.producers()),
                        delete.existingName("key", "key", symbols.keys()));
            }
            case "beginTransaction" -> transact(fields, TransactionCall.BEGIN, symbols);
            case "commitTransaction" -> transact(fields, TransactionCall.COMMIT, symbols);
            case "abortTransaction" -> transact(fields, TransactionCall.ABORT, symbols);
            case "addBroker" -> {
                SchemaFields.of(source, ObjectSchema.NEW_BROKER, value);
                yield new Action.AddBroker();
            }
            case "configure" -> configure(value, symbols);
            case "reassign" -> reassign(value, symbols);
            case "elect" -> elect(value, symbols);
            case "setOffsets" -> offsets(value, symbols);
            case "time" -> time(fields.string(kind));
            case "fault" ->
                    new Action.Break(FaultTemplate.read(source, fields.string(kind), symbols));
            default -> throw new IllegalStateException("nothing reads the action " + kind);
        };
    }

    private static Action transact(SchemaFields fields, TransactionCall call, SymbolTable symbols) {
        return new Action.Transact(
                fields.existingName(call.method(), "producer", symbols.producers()), call);
    }

    private static String client(SchemaFields fields, String name, SymbolTable symbols) {
        return fields.existingName(name, "client", symbols.clients());
    }

    /// From here on the lesson can name the new partitions.
    private Action partitions(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.PARTITIONS, json);
        String topic = fields.existingName("topic", "topic", symbols.partitions().keySet());
        int partitions = fields.integer("partitions", 0);
        symbols.partitions().merge(topic, partitions, Math::max);
        return new Action.CreatePartitions(topic, partitions, replicas(fields, symbols));
    }

    private Action reassign(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.REASSIGN, json);
        return new Action.Reassign(
                partition(fields, symbols), fields.integers("replicas", symbols.lastNode()));
    }

    private Action elect(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.ELECT, json);
        return new Action.Elect(partition(fields, symbols), fields.truth("unclean", false));
    }

    private Action offsets(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.OFFSETS, json);
        String group = fields.text("group");
        symbols.groups().add(group);
        if (fields.has("to") == fields.has("offset")) {
            throw new LessonFileException(
                    source, fields.at(), "say either to or offset: \"to\": \"beginning\"");
        }
        Position position =
                fields.has("offset")
                        ? new Position.At(fields.integer("offset", 0))
                        : fields.oneOf("to", "").equals("end")
                                ? new Position.End()
                                : new Position.Beginning();
        if (fields.chosen().equals("topic")) {
            String topic = fields.existingName("topic", "topic", symbols.partitions().keySet());
            return new Action.SetOffsets(
                    new NewOffsets(group, topic, NewOffsets.ALL_PARTITIONS, position));
        }
        TopicPartition id = partition(fields, symbols);
        return new Action.SetOffsets(new NewOffsets(group, id.topic(), id.partition(), position));
    }

    private TopicPartition partition(SchemaFields fields, SymbolTable symbols) {
        return ExpressionReader.partition(source, fields.string("partition"), symbols);
    }

    private Action send(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.SEND, json);
        String value = fields.text("value", "");
        try {
            ProducerPlan.checkContent(value);
        } catch (WorkloadException e) {
            throw fields.wrong("value", String.valueOf(e.getMessage()));
        }
        String key = fields.text("key", "");
        if (!key.isEmpty()) {
            symbols.keys().add(key);
        }
        String producer = fields.existingName("producer", "producer", symbols.producers());
        int records = fields.integer("records", 1);
        long bytes = recordBytes.getOrDefault(producer, 0);
        if (records * bytes > SEND_BYTES_MAX) {
            throw fields.wrong(
                    "records",
                    "%d records of %d bytes are more than the %d GB that can be sent at once"
                            .formatted(records, bytes, SEND_BYTES_MAX / 1_000_000_000));
        }
        return new Action.Send(
                producer,
                records,
                fields.integer("partition", LessonProducer.AS_PLANNED),
                key,
                value);
    }

    private Action configure(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.CONFIGURE, json);
        Owner owner =
                switch (fields.chosen()) {
                    case "topic" ->
                            new Owner.Topic(
                                    fields.existingName(
                                            "topic", "topic", symbols.partitions().keySet()));
                    case "broker" ->
                            new Owner.Broker(fields.integer("broker", 1, symbols.lastNode()));
                    case "group" -> new Owner.Group(fields.text("group"));
                    default -> {
                        if (!fields.truth("allBrokers", true)) {
                            throw fields.wrong("allBrokers", "allBrokers must be true or left out");
                        }
                        yield new Owner.AllBrokers();
                    }
                };
        String setting = fields.setting("setting", settings(owner));
        String value = fields.has("value") ? fields.scalar("value") : null;
        if (value != null) {
            try {
                check(owner, Map.of(setting, value));
            } catch (IllegalArgumentException e) {
                throw fields.wrong("setting", String.valueOf(e.getMessage()));
            }
        }
        return new Action.Configure(owner, setting, value);
    }

    private static Set<String> settings(Owner owner) {
        return switch (owner) {
            case Owner.Topic _ -> TopicSettings.ALL.keySet();
            case Owner.Broker _, Owner.AllBrokers _ -> BrokerSettings.ALL.keySet();
            case Owner.Group _ -> GroupSettings.ALL.keySet();
        };
    }

    private static void check(Owner owner, Map<String, String> setting) {
        switch (owner) {
            case Owner.Topic _ -> Settings.ofTopic(setting, Settings.ofBroker(Map.of()));
            case Owner.Broker _, Owner.AllBrokers _ -> Settings.ofBroker(setting);
            case Owner.Group _ -> {}
        }
    }

    private Action time(Json.Str words) {
        try {
            return new Action.Time(TimeCommand.parse("time " + words.text()));
        } catch (FaultSyntaxException e) {
            throw new LessonFileException(source, words.at(), String.valueOf(e.getMessage()));
        }
    }
}
