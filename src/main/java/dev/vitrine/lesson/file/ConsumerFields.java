package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ConsumerPlan.CountsBy;
import dev.vitrine.cluster.workload.ConsumerPlan.Failures;
import dev.vitrine.cluster.workload.ConsumerPlan.Output;
import dev.vitrine.cluster.workload.ConsumerPlan.Share;
import dev.vitrine.cluster.workload.CountingTopology;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.OneOf;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Settings;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

import org.apache.kafka.clients.consumer.ConsumerConfig;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Describes, reads and writes consumers.
final class ConsumerFields {
    static final ObjectSchema CONSUMER =
            object(
                    "consumer",
                    "a consumer",
                    required(
                            "name",
                            new Text(),
                            "The name of the consumer, which is also its client id."),
                    required(
                            "topics",
                            new Items(new Text(), 1, ConsumerPlan.TOPICS_MAX),
                            "The topics that the consumer reads."),
                    field(
                            "group",
                            new Text(),
                            "The consumer group. Without a group the consumer reads all partitions"
                                    + " itself."),
                    field(
                            "commit",
                            new OneOf(Stream.of(Commit.values()).map(Commit::text).toList())
                                    .orElse(Commit.AUTO.text()),
                            "When the consumer commits its offsets. Default: auto."),
                    field(
                            "processingMs",
                            new Whole(0, (int) ConsumerPlan.PROCESSING_MS_MAX),
                            "How long the consumer works on each record, in milliseconds of the"
                                    + " cluster's time."),
                    field(
                            "stuckAfter",
                            new Whole(0, LessonProducer.SEND_MAX).orElse(ConsumerPlan.NEVER_STUCK),
                            "The consumer finishes this many records and hangs on the next."),
                    field(
                            "loop",
                            new OneOf(
                                            Stream.of(ConsumerPlan.Loop.values())
                                                    .map(ConsumerPlan.Loop::text)
                                                    .toList())
                                    .orElse(ConsumerPlan.Loop.PLAIN.text()),
                            "With worker thread, the consumer polls again before its records are"
                                    + " processed. With no catch, a CommitFailedException ends it."
                                    + " Default: plain."),
                    field(
                            "failsOn",
                            new Prose(),
                            "The consumer cannot process records whose value contains this text. It"
                                    + " stops with an error."),
                    field(
                            "skipsFailures",
                            new Bool(),
                            "The consumer does not stop at records that it cannot process. It skips"
                                    + " them."),
                    field(
                            "deadLetterTopic",
                            new Text(),
                            "The consumer does not stop at records that it cannot process. It"
                                    + " writes them to this topic and continues."),
                    field(
                            "writesTo",
                            new Text(),
                            "The consumer is a pipeline: it writes a result for each record to this"
                                    + " topic, with the same key and content. Its producer has its"
                                    + " name and -producer."),
                    field(
                            "transactionalId",
                            new Text(),
                            "The transactional.id of a pipeline. It commits its results and its"
                                    + " offsets in the same transaction."),
                    field(
                            "countsBy",
                            new OneOf(Stream.of(CountsBy.values()).map(CountsBy::text).toList())
                                    .orElse(CountsBy.NOTHING.text()),
                            "The consumer is a Kafka Streams program that counts its records by key"
                                    + " or by value. Its group is the application.id."),
                    field(
                            "share",
                            new OneOf(Stream.of(Share.values()).map(Share::text).toList())
                                    .orElse(Share.NO.text()),
                            "The group is a share group. automatic accepts each record after"
                                + " processingMs; manual holds it until an action accepts, releases"
                                + " or rejects it."),
                    RightsFields.USER,
                    RightsFields.WRONG_PASSWORD,
                    field("settings", new Settings(), "More settings of Kafka's consumer."));

    private ConsumerFields() {}

    static Action.StartConsumer consumer(ActionReader reader, SchemaFields fields) {
        List<String> topics = fields.texts("topics");
        for (String topic : topics) {
            fields.checkExists(
                    fields.required("topics").at(),
                    "topic",
                    topic,
                    reader.symbols().partitions().keySet());
        }
        try {
            ConsumerPlan plan =
                    ConsumerPlan.of(
                                    fields.text("name"),
                                    fields.text("group"),
                                    topics,
                                    fields.settings(ConsumerConfig.configNames()))
                            .with(commit(fields), fields.integer("processingMs"))
                            .withStuckAfter(fields.integer("stuckAfter"))
                            .withFailures(failures(reader, fields))
                            .withOutput(output(reader, fields))
                            .with(Share.valueOf(fields.text("share").toUpperCase(Locale.ROOT)))
                            .with(
                                    ConsumerPlan.Loop.valueOf(
                                            fields.text("loop")
                                                    .replace(' ', '_')
                                                    .toUpperCase(Locale.ROOT)))
                            .with(reader.rights().login(fields));
            plan.checkSettings();
            reader.symbols().consumers().add(plan.name());
            if (!plan.failures().deadLetterTopic().isEmpty()) {
                reader.symbols().producers().add(plan.deadLetterProducer());
            }
            if (!plan.output().topic().isEmpty()) {
                reader.symbols().producers().add(plan.resultProducer().name());
            }
            if (plan.output().isTransactional()) {
                reader.symbols().transactionalIds().add(plan.output().transactionalId());
            }
            if (!plan.group().isEmpty()) {
                reader.symbols().groups().add(plan.group());
            }
            for (String own : CountingTopology.topicsOf(plan)) {
                reader.symbols()
                        .partitions()
                        .put(own, reader.symbols().partitions().getOrDefault(topics.getFirst(), 1));
            }
            if (plan.output().countsBy() == CountsBy.VALUE) {
                reader.countValues();
            }
            return new Action.StartConsumer(plan);
        } catch (WorkloadException e) {
            throw fields.wrong(String.valueOf(e.getMessage()));
        }
    }

    private static Failures failures(ActionReader reader, SchemaFields fields) {
        return new Failures(
                fields.text("failsOn"),
                fields.isTrue("skipsFailures"),
                reader.existingTopic(fields, "deadLetterTopic"));
    }

    private static Output output(ActionReader reader, SchemaFields fields) {
        return new Output(
                reader.existingTopic(fields, "writesTo"),
                fields.text("transactionalId"),
                CountsBy.valueOf(fields.text("countsBy").toUpperCase(Locale.ROOT)));
    }

    private static Commit commit(SchemaFields fields) {
        String words = fields.text("commit");
        return Stream.of(Commit.values())
                .filter(each -> each.text().equals(words))
                .findAny()
                .orElseThrow();
    }

    static void write(FieldWriter json, ConsumerPlan plan) {
        json.put("name", plan.name());
        json.put("group", plan.group());
        json.put("topics", plan.topics());
        json.put("commit", plan.commit().text());
        json.put("processingMs", plan.processingMs());
        json.put("stuckAfter", plan.stuckAfter());
        json.put("loop", plan.loop().text());
        json.put("failsOn", plan.failures().on());
        json.put("skipsFailures", plan.failures().skipped());
        json.put("deadLetterTopic", plan.failures().deadLetterTopic());
        json.put("writesTo", plan.output().topic());
        json.put("transactionalId", plan.output().transactionalId());
        json.put("countsBy", plan.output().countsBy().text());
        json.put("share", plan.share().text());
        RightsFields.write(json, plan.login());
        json.put("settings", plan.settings());
    }
}
