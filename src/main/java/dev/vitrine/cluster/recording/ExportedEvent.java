package dev.vitrine.cluster.recording;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.StoredName;

import java.io.IOException;

/// An event as people and their scripts read it: one JSON object, with reasons as text. Recordings
/// keep reasons as values instead ([EventJson]).
final class ExportedEvent {
    private static final JsonMapper MAPPER = mapper();
    private static final ObjectWriter WRITER = MAPPER.writerFor(Event.class);

    private ExportedEvent() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface Typed {}

    private static JsonMapper mapper() {
        JsonMapper.Builder builder =
                JsonMapper.builder()
                        .addMixIn(Event.class, Typed.class)
                        .addModule(new SimpleModule("text").addSerializer(new ReasonWriter()));
        for (Class<?> kind : Event.class.getPermittedSubclasses()) {
            builder.registerSubtypes(new NamedType(kind, StoredName.of(kind)));
        }
        return builder.build();
    }

    /// Without a line's end.
    static byte[] write(Event event) {
        try {
            return switch (event) {
                case Event.GroupMemberLeft e -> withOldFields(e);
                case Event.GroupTopicChanged e -> withOldFields(e);
                case Event.ClientStarted e -> withOldFields(e);
                default -> WRITER.writeValueAsBytes(event);
            };
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("every event is a plain record", e);
        }
    }

    /// Before reasons had types, this event had the member's own words in a field of their own.
    private static byte[] withOldFields(Event.GroupMemberLeft event)
            throws JsonProcessingException {
        ObjectNode json = MAPPER.valueToTree(event);
        boolean isRequested = event.why() instanceof Reason.MemberRequested;
        if (isRequested) {
            json.put("why", "");
        }
        json.put("reason", isRequested ? ReasonText.of(event.why()) : "");
        return MAPPER.writeValueAsBytes(json);
    }

    /// Before reasons had types, this event had its reason in the field `words`.
    private static byte[] withOldFields(Event.GroupTopicChanged event)
            throws JsonProcessingException {
        ObjectNode json = MAPPER.valueToTree(event);
        json.remove("why");
        json.put("words", "topic " + event.topic() + ": " + ReasonText.of(event.why()));
        return MAPPER.writeValueAsBytes(json);
    }

    /// Before there was a list of topics, this event had them in the field `topic`.
    private static byte[] withOldFields(Event.ClientStarted event) throws JsonProcessingException {
        ObjectNode json = MAPPER.valueToTree(event);
        json.put("topic", String.join(", ", event.topics()));
        return MAPPER.writeValueAsBytes(json);
    }

    private static final class ReasonWriter extends StdSerializer<Reason> {
        private static final long serialVersionUID = 1L;

        ReasonWriter() {
            super(Reason.class);
        }

        @Override
        public void serialize(Reason reason, JsonGenerator json, SerializerProvider provider)
                throws IOException {
            json.writeString(ReasonText.of(reason));
        }
    }
}
