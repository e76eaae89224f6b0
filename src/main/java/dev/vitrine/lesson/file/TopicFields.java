package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ActionSchema.BROKERS_MAX;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.engine.config.TopicSettings;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Settings;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;
import dev.vitrine.lesson.json.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Describes, reads and writes topics, and the actions on their partitions.
final class TopicFields {
    private static final int PARTITIONS_MAX = 200;

    private static final Pattern NOT_IN_TOPIC = Pattern.compile("[^A-Za-z0-9._-]\\p{M}*");

    private static final int TOPIC_CHARS_MAX = 249;

    private static final Pattern INTERNAL_PARTITION =
            Pattern.compile(
                    "(__consumer_offsets|__transaction_state|__share_group_state)-(\\d{1,4})");

    static final Kind PARTITION =
            new Whole(0, PARTITIONS_MAX - 1).orElse(LessonProducer.AS_PLANNED);

    private static final Kind REPLICAS =
            new Items(new Items(new Whole(1, BROKERS_MAX), 1, BROKERS_MAX), 1, PARTITIONS_MAX);

    static final ObjectSchema TOPIC =
            object(
                    "topic",
                    "a topic",
                    required(
                            "name",
                            new Text(),
                            "The topic's name: letters, digits, dots, dashes and underscores."),
                    field(
                            "partitions",
                            new Whole(1, PARTITIONS_MAX).orElse(1),
                            "The number of partitions. Default: 1."),
                    field(
                            "replicationFactor",
                            new Whole(1, BROKERS_MAX),
                            "The number of replicas of each partition. Default: 3."),
                    field(
                            "replicas",
                            REPLICAS,
                            "The brokers that hold each partition; the first one is the preferred"
                                    + " leader. Replaces partitions and replicationFactor."),
                    field("settings", new Settings(), "Kafka settings of the topic."));

    static final ObjectSchema PARTITIONS =
            object(
                    "partitions",
                    "a number of partitions",
                    required("topic", new Text(), "The topic that gets more partitions."),
                    required(
                            "partitions",
                            new Whole(2, PARTITIONS_MAX),
                            "The new total number of partitions."),
                    field(
                            "replicas",
                            REPLICAS,
                            "The brokers that hold each new partition; the first one is the"
                                    + " preferred leader."));

    static final ObjectSchema REASSIGN =
            object(
                    "reassign",
                    "a reassignment",
                    required("partition", new Text(), "The partition, such as orders-0."),
                    required(
                            "replicas",
                            new Items(new Whole(1, BROKERS_MAX), 1, BROKERS_MAX),
                            "The brokers that will hold the partition; the first one is the"
                                    + " preferred leader."),
                    field(
                            "throttle",
                            new Whole(0, Integer.MAX_VALUE).orElse(Action.Reassign.NO_THROTTLE),
                            "How many bytes a second each new replica may copy. Default: no"
                                    + " limit."));

    static final ObjectSchema RECORD_OFFSET =
            object(
                    "recordOffset",
                    "the place of a record",
                    required("partition", new Text(), "The partition, such as orders-0."),
                    required("offset", new Whole(0, Integer.MAX_VALUE), "The record's offset."));

    static final ObjectSchema ELECT =
            object(
                    "elect",
                    "an election",
                    required("partition", new Text(), "The partition, such as orders-0."),
                    field(
                            "unclean",
                            new Bool(),
                            "Whether a replica that is not in sync may become leader, which can"
                                + " lose records. Without it the preferred leader is elected."));

    private TopicFields() {}

    static TopicPlan topic(ActionReader reader, SchemaFields fields) {
        String name = topicName(fields, "name");
        List<List<Integer>> replicas = replicas(reader, fields);
        if (!replicas.isEmpty() && (fields.has("partitions") || fields.has("replicationFactor"))) {
            throw fields.wrong(
                    "replicas",
                    "use either replicas, or partitions and replicationFactor, not both");
        }
        int partitions = replicas.isEmpty() ? fields.integer("partitions") : replicas.size();
        int factor =
                replicas.isEmpty()
                        ? Math.min(3, reader.symbols().brokers())
                        : replicas.getFirst().size();
        if (fields.has("replicationFactor")) {
            factor = fields.integerUpTo("replicationFactor", reader.symbols().brokers());
        }
        Map<String, String> settings = fields.settings(TopicSettings.ALL.keySet());
        fields.check("settings", () -> SettingFields.check(new Owner.Topic(name), settings));
        reader.symbols().partitions().put(name, partitions);
        return new TopicPlan(name, partitions, factor, replicas, settings);
    }

    static void write(FieldWriter json, TopicPlan topic) {
        json.put("name", topic.name());
        if (topic.replicas().isEmpty()) {
            json.putAlways("partitions", topic.partitions());
            json.putAlways("replicationFactor", topic.replicationFactor());
        }
        json.put("replicas", topic.replicas());
        json.put("settings", topic.settings());
    }

    static String topicName(SchemaFields fields, String field) {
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
    private static List<List<Integer>> replicas(ActionReader reader, SchemaFields fields) {
        List<List<Integer>> all = new ArrayList<>();
        for (Json each : fields.list("replicas")) {
            List<Integer> brokers =
                    nodes(reader, fields, fields.list(each, 1, reader.symbols().brokers()));
            if (new TreeSet<>(brokers).size() < brokers.size()
                    || (!all.isEmpty() && all.getFirst().size() != brokers.size())) {
                throw fields.wrong(
                        each.at(),
                        "all partitions must have the same number of replicas, each on a different"
                                + " broker");
            }
            all.add(brokers);
        }
        return List.copyOf(all);
    }

    private static List<Integer> nodes(ActionReader reader, SchemaFields fields, List<Json> ids) {
        return ids.stream().map(id -> fields.integer(id, 1, reader.symbols().lastNode())).toList();
    }

    /// From here on the lesson can name the new partitions.
    static Action partitions(ActionReader reader, SchemaFields fields) {
        String topic = reader.existingTopic(fields, "topic");
        int partitions = fields.integer("partitions");
        reader.symbols().partitions().merge(topic, partitions, Math::max);
        return new Action.CreatePartitions(topic, partitions, replicas(reader, fields));
    }

    static void write(FieldWriter json, Action.CreatePartitions more) {
        json.put("topic", more.topic());
        json.put("partitions", more.partitions());
        json.put("replicas", more.replicas());
    }

    static Action reassign(ActionReader reader, SchemaFields fields) {
        return new Action.Reassign(
                movable(reader, fields),
                nodes(reader, fields, fields.list("replicas")),
                fields.integer("throttle"));
    }

    /// No action creates Kafka's internal topics, but their replicas can move.
    private static TopicPartition movable(ActionReader reader, SchemaFields fields) {
        Matcher internal = INTERNAL_PARTITION.matcher(fields.text("partition"));
        return internal.matches()
                ? new TopicPartition(internal.group(1), Integer.parseInt(internal.group(2)))
                : partition(reader, fields);
    }

    static void write(FieldWriter json, Action.Reassign move) {
        json.put("partition", move.partition().toString());
        json.put("replicas", move.replicas());
        json.put("throttle", move.throttle());
    }

    static Action elect(ActionReader reader, SchemaFields fields) {
        return new Action.Elect(partition(reader, fields), fields.isTrue("unclean"));
    }

    static void write(FieldWriter json, Action.Elect election) {
        json.put("partition", election.partition().toString());
        json.put("unclean", election.unclean());
    }

    static TopicPartition partition(ActionReader reader, SchemaFields fields) {
        return ExpressionReader.partition(
                reader.source(), fields.string("partition"), reader.symbols());
    }
}
