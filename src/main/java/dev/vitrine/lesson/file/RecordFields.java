package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Scalar;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

import java.util.List;

/// Describes, reads and writes the actions that send records.
final class RecordFields {
    /// The most bytes that one `send` may write. Each replica needs that much of the disk.
    private static final long SEND_BYTES_MAX = 4_000_000_000L;

    private static final int EVERY_MS_MAX = 60_000;

    static final ObjectSchema SEND =
            object(
                    "send",
                    "a send",
                    required("producer", new Text(), "The producer that sends the records."),
                    field(
                            "topic",
                            new Text(),
                            "The topic for these records, so that one transaction can write to"
                                    + " several. Default: the producer's topic."),
                    field(
                            "records",
                            new Whole(1, LessonProducer.SEND_MAX).orElse(1),
                            "How many records to send. Default: 1."),
                    field(
                            "everyMs",
                            new Whole(0, EVERY_MS_MAX).orElse(0),
                            "The time from one record to the next. The step goes on after the last."
                                    + " Default, and in the student's turn: all at once."),
                    field(
                            "partition",
                            TopicFields.PARTITION,
                            "The partition for these records. Default: the producer chooses as"
                                    + " usual."),
                    field(
                            "key",
                            new Text(),
                            "The key of these records. Default: the producer's keys."),
                    field(
                            "value",
                            new Prose(),
                            "The content of these records. Default: the producer's values."),
                    field(
                            "timestamp",
                            new Text(),
                            "The timestamp of these records in UTC, such as 2026-12-01T10:00."
                                + " Default: the time of sending. Give the topic retention.ms -1,"
                                + " or it deletes old records."));

    static final ObjectSchema DELETE_KEY =
            object(
                    "deleteKey",
                    "a deletion",
                    required("producer", new Text(), "The producer that sends the tombstone."),
                    required("key", new Text(), "The key to delete."));

    static final ObjectSchema HEADER =
            object(
                    "header",
                    "a header",
                    required("name", new Text(), "The name of the header."),
                    field("value", new Scalar(), "Its value. Without it the value is null."));

    static final ObjectSchema SEND_RECORD =
            object(
                    "sendRecord",
                    "a record",
                    required("topic", new Text(), "The topic that gets the record."),
                    field(
                            "partition",
                            TopicFields.PARTITION,
                            "Its partition. Default: the key decides, and records without a key go"
                                    + " to the partitions in turn."),
                    field("key", new Scalar(), "The key. Without it the record has none."),
                    field(
                            "value",
                            new Scalar(),
                            "The whole value. Without it the record is a tombstone."),
                    field(
                            "headers",
                            new Items(new Part(HEADER), 1, HandRecord.HEADERS_MAX),
                            "The headers, in order."));

    private RecordFields() {}

    static Action send(ActionReader reader, SchemaFields fields) {
        String value = fields.text("value");
        fields.check("value", () -> ProducerPlan.checkContent(value));
        reader.addValues(List.of(value));
        String key = fields.text("key");
        if (!key.isEmpty()) {
            reader.symbols().keys().add(key);
        }
        String producer = fields.existingName("producer", "producer", reader.symbols().producers());
        int records = fields.integer("records");
        long bytes = reader.recordBytes().getOrDefault(producer, 0);
        if (records * bytes > SEND_BYTES_MAX) {
            throw fields.wrong(
                    "records",
                    "%d records of %d bytes are more than the %d GB that can be sent at once"
                            .formatted(records, bytes, SEND_BYTES_MAX / 1_000_000_000));
        }
        UtcTime time = fields.has("timestamp") ? fields.time("timestamp") : null;
        return new Action.Send(
                producer,
                records,
                fields.integer("partition"),
                key,
                value,
                time,
                reader.existingTopic(fields, "topic"),
                fields.integer("everyMs"));
    }

    static void write(FieldWriter json, Action.Send send) {
        UtcTime time = send.timestamp();
        json.put("producer", send.producer());
        json.put("topic", send.topic());
        json.put("records", send.records());
        json.put("everyMs", send.everyMs());
        json.put("partition", send.partition());
        json.put("key", send.key());
        json.put("value", send.value());
        json.put("timestamp", time == null ? "" : time.text());
    }

    static Action deleteKey(ActionReader reader, SchemaFields fields) {
        return new Action.DeleteKey(
                fields.existingName("producer", "producer", reader.symbols().producers()),
                fields.existingName("key", "key", reader.symbols().keys()));
    }

    static void write(FieldWriter json, Action.DeleteKey deletion) {
        json.put("producer", deletion.producer());
        json.put("key", deletion.key());
    }

    static Action sendRecord(ActionReader reader, SchemaFields fields) {
        String topic = reader.existingTopic(fields, "topic");
        int partitions = reader.symbols().partitions().getOrDefault(topic, 1);
        return new Action.SendRecord(
                new HandRecord(
                        topic,
                        fields.integerUpTo("partition", partitions - 1),
                        fields.textOrNull("key"),
                        fields.textOrNull("value"),
                        fields.parts("headers", RecordFields::header)));
    }

    private static HandRecord.Header header(SchemaFields fields) {
        return new HandRecord.Header(fields.text("name"), fields.textOrNull("value"));
    }

    static void write(FieldWriter json, HandRecord record) {
        json.put("topic", record.topic());
        json.put("partition", record.partition());
        json.putUnlessNull("key", record.key());
        json.putUnlessNull("value", record.value());
        json.parts(
                "headers",
                record.headers(),
                (part, header) -> {
                    part.put("name", header.name());
                    part.putUnlessNull("value", header.value());
                });
    }
}
