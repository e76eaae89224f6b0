package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.choice;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

import java.util.List;

/// Describes, reads and writes the action that sets a group's offsets.
final class OffsetFields {
    static final ObjectSchema OFFSETS =
            choice(
                    "setOffsets",
                    "new offsets of a group",
                    List.of("topic", "partition"),
                    required("group", new Text(), "The consumer group. It must have no members."),
                    field("topic", new Text(), "Changes the offsets of all partitions of a topic."),
                    field("partition", new Text(), "Changes one partition, such as orders-0."),
                    field(
                            "to",
                            new Text(),
                            "Where the group continues: beginning, end, or a time in UTC such as"
                                + " 2026-12-01T10:00. A time means the first record at or after it,"
                                + " or the end if there is none."),
                    field(
                            "offset",
                            new Whole(0, Integer.MAX_VALUE),
                            "The group continues at this offset."),
                    field(
                            "mayFail",
                            new Bool(),
                            "The lesson continues if Kafka refuses the change because the group has"
                                    + " members."));

    private OffsetFields() {}

    static Action offsets(ActionReader reader, SchemaFields fields) {
        String group = fields.text("group");
        reader.symbols().groups().add(group);
        if (fields.has("to") == fields.has("offset")) {
            throw fields.wrong("say either to or offset: \"to\": \"beginning\"");
        }
        Position position =
                fields.has("offset") ? new Position.At(fields.integer("offset")) : position(fields);
        boolean mayFail = fields.isTrue("mayFail");
        if (fields.chosen().equals("topic")) {
            String topic = reader.existingTopic(fields, "topic");
            return new Action.SetOffsets(
                    new NewOffsets(group, topic, NewOffsets.ALL_PARTITIONS, position, mayFail));
        }
        TopicPartition id = TopicFields.partition(reader, fields);
        return new Action.SetOffsets(
                new NewOffsets(group, id.topic(), id.partition(), position, mayFail));
    }

    private static Position position(SchemaFields fields) {
        String to = fields.text("to");
        if (Character.isDigit(to.charAt(0))) {
            return new Position.Time(fields.time("to"));
        }
        return switch (to) {
            case "beginning" -> new Position.Beginning();
            case "end" -> new Position.End();
            default ->
                    throw fields.wrong(
                            "to", "say beginning, end or a time such as " + UtcTime.EXAMPLE);
        };
    }

    static void write(FieldWriter json, NewOffsets offsets) {
        json.put("group", offsets.group());
        json.put(offsets.isOfAllPartitions() ? "topic" : "partition", offsets.place());
        switch (offsets.position()) {
            case Position.Beginning() -> json.put("to", "beginning");
            case Position.End() -> json.put("to", "end");
            case Position.At(long offset) -> json.putAlways("offset", offset);
            case Position.Time(var time) -> json.put("to", time.text());
        }
        json.put("mayFail", offsets.mayFail());
    }
}
