package dev.vitrine.picture.messages;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedField.Kind;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;

/// Describes the fields of a frame.
public final class FieldText {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /// By their ids.
    private final Map<String, String> topicNames = new HashMap<>();

    public FieldText(Snapshot now) {
        now.topics().forEach(topic -> topicNames.put(topic.topicId(), topic.name()));
    }

    /// The topic that a field names, by its name or by its id.
    String nameIn(DecodedField field) {
        return topicNames.getOrDefault(field.value(), field.value());
    }

    /// A field's value as JSON would have it.
    static String shown(DecodedField field) {
        return switch (field.kind()) {
            case TEXT -> '"' + field.value().replace("\n", "\\n").replace("\t", "\\t") + '"';
            case BYTES ->
                    field.unpacked()
                            ? ""
                            : field.value().isEmpty() ? say("0 bytes") : "0x" + field.value();
            case NUMBER, NULL, FRAMING -> field.value();
            case UNKNOWN -> say("not decoded");
            case STRUCT ->
                    field.parts().size() == 1 && field.type().equals("tagged fields")
                            ? say("none")
                            : "";
            case ARRAY -> field.parts().size() <= 1 ? "[ ]" : "";
        };
    }

    /// The field's value as text; for an array, the number of its elements.
    public static String value(DecodedField field) {
        String value = shown(field);
        return value.isEmpty() && field.kind() == Kind.ARRAY && field.type().equals("array")
                ? "[" + (field.parts().size() - 1) + "]"
                : value;
    }

    /// An explanation of the value; empty for none.
    public String note(DecodedField field) {
        if (!field.note().isEmpty()) {
            return field.note();
        }
        if (field.type().equals("UUID")) {
            return topicNames.getOrDefault(field.value(), "");
        }
        if (field.type().equals("INT64") && field.name().endsWith("imestamp")) {
            long ms = Long.parseLong(field.value().isEmpty() ? "-1" : field.value());
            return ms <= 0 || ms > Integer.MAX_VALUE * 10_000L
                    ? ""
                    : say("%s UTC", TIME.format(Instant.ofEpochMilli(ms)));
        }
        return "";
    }

    /// The full description, with the position of the field.
    public String tip(DecodedField field) {
        String value = value(field);
        String note = note(field);
        String where =
                field.bytes() == 0
                        ? say("no bytes of its own")
                        : field.bytes() == 1
                                ? say("byte %s", field.from())
                                : say("bytes %s to %s", field.from(), field.to() - 1);
        return field.name()
                + (value.isEmpty() ? "" : ": " + value)
                + (note.isEmpty() ? "" : " (" + note + ")")
                + "\n"
                + field.type()
                + ", "
                + where
                + (field.unpacked() ? ", " + say("decompressed for display") : "");
    }
}
