package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.cluster.workload.ledger.Filling;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Number;
import dev.vitrine.lesson.file.ObjectSchema.Kind.OneOf;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Settings;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

import org.apache.kafka.clients.producer.ProducerConfig;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes, reads and writes producers.
final class ProducerFields {
    static final ObjectSchema PRODUCER =
            object(
                    "producer",
                    "a producer",
                    required(
                            "name",
                            new Text(),
                            "The name of the producer, which is also its client id."),
                    required("topic", new Text(), "The topic to which the producer sends."),
                    field(
                            "unknownTopic",
                            new Bool(),
                            "The topic does not exist yet. Kafka creates it for the first record,"
                                    + " if auto.create.topics.enable is true."),
                    field(
                            "partition",
                            TopicFields.PARTITION,
                            "The partition for all records. Without it the key decides; without a"
                                    + " key Kafka's partitioner decides."),
                    field(
                            "acks",
                            new OneOf(List.of("0", "1", "all")).orElse("all"),
                            "How many replicas must store a record before the producer gets its"
                                    + " answer. Default: all."),
                    field(
                            "idempotence",
                            new Bool(),
                            "Whether brokers detect records that are sent twice. Default: true with"
                                    + " acks=all, otherwise false."),
                    field("key", new Text(), "One key for all records of the producer."),
                    field(
                            "keys",
                            new Items(new Text(), 1, ProducerPlan.KEYS_MAX),
                            "Keys that the producer uses in turn."),
                    field(
                            "values",
                            new Items(new Prose(), 1, ProducerPlan.KEYS_MAX),
                            "Contents of the records, which the producer uses in turn. A value"
                                    + " consists of the record's id and its content."),
                    field(
                            "recordBytes",
                            new Whole(0, ProducerPlan.RECORD_BYTES_MAX),
                            "The minimum size of a record's value, in bytes."),
                    field(
                            "filling",
                            new OneOf(Stream.of(Filling.values()).map(Filling::word).toList())
                                    .orElse(Filling.DOTS.word()),
                            "What fills a value up to recordBytes. json compresses like real data,"
                                    + " dots much better, random hardly. Default: dots."),
                    field(
                            "recordsPerSecond",
                            new Number(ProducerPlan.RECORDS_PER_SECOND_MAX),
                            "How many records the producer sends per second of the cluster's time."
                                    + " Without it the producer sends only when a step says so."),
                    field(
                            "transactionalId",
                            new Text(),
                            "Kafka's transactional.id. The producer sends all records in"
                                    + " transactions: those after beginTransaction in one, until a"
                                    + " step commits or aborts it, and otherwise those of each send"
                                    + " in one of their own."),
                    RightsFields.USER,
                    RightsFields.WRONG_PASSWORD,
                    field("settings", new Settings(), "More settings of Kafka's producer."));

    private ProducerFields() {}

    static Action.StartProducer producer(ActionReader reader, SchemaFields fields) {
        if (fields.isTrue("unknownTopic")) {
            reader.symbols().partitions().putIfAbsent(TopicFields.topicName(fields, "topic"), 1);
        }
        String topic = reader.existingTopic(fields, "topic");
        int partitions = reader.symbols().partitions().getOrDefault(topic, 1);
        String acks = fields.text("acks");
        if (fields.has("filling") && !fields.has("recordBytes")) {
            throw fields.wrong("filling", "a filling needs recordBytes, the size of the values");
        }
        try {
            ProducerPlan plan =
                    new ProducerPlan(
                            fields.text("name"),
                            topic,
                            fields.integerUpTo("partition", partitions - 1),
                            acks,
                            fields.has("idempotence")
                                    ? fields.isTrue("idempotence")
                                    : acks.equals("all"),
                            keys(fields),
                            fields.texts("values"),
                            fields.integer("recordBytes"),
                            Filling.called(fields.text("filling")),
                            fields.number("recordsPerSecond"),
                            reader.rights().login(fields),
                            producerSettings(fields));
            plan.checkSettings();
            reader.recordBytes().put(plan.name(), plan.recordBytes());
            reader.symbols().producers().add(plan.name());
            reader.symbols().keys().addAll(plan.keys());
            reader.addValues(fields.texts("values"));
            if (plan.isTransactional()) {
                reader.symbols().transactionalIds().add(plan.transactionalId());
            }
            return new Action.StartProducer(plan);
        } catch (WorkloadException e) {
            throw fields.wrong(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> producerSettings(SchemaFields fields) {
        Map<String, String> settings = new TreeMap<>(fields.settings(ProducerConfig.configNames()));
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

    static void write(FieldWriter json, ProducerPlan plan) {
        json.put("name", plan.name());
        json.put("topic", plan.topic());
        json.put("partition", plan.partition());
        json.put("acks", plan.acks());
        if (plan.idempotent() != plan.acks().equals("all")) {
            json.putAlways("idempotence", plan.idempotent());
        }
        json.put("keys", plan.keys());
        json.put("values", plan.values());
        json.put("recordBytes", plan.recordBytes());
        if (plan.recordBytes() > 0) {
            json.put("filling", plan.filling().word());
        }
        json.put("recordsPerSecond", plan.recordsPerSecond());
        json.put("transactionalId", plan.transactionalId());
        RightsFields.write(json, plan.login());
        json.put("settings", plan.with(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "").settings());
    }
}
