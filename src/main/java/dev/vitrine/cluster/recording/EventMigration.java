package dev.vitrine.cluster.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.StoredName;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// Gives events of recordings up to version 5 the fields that they have today.
/// [dev.vitrine.engine.event.ReasonMigration] reads the sentences in `why`.
final class EventMigration {
    /// The last version whose events need it.
    static final int VERSION_MAX = 5;

    private static final JsonMapper MAPPER = new JsonMapper();
    private static final String LEFT = typed(Event.GroupMemberLeft.class);
    private static final String TOPIC_CHANGED = typed(Event.GroupTopicChanged.class);
    private static final String CLIENT_STARTED = typed(Event.ClientStarted.class);

    /// The end of a list of topics that is too long for a label.
    private static final Pattern MORE = Pattern.compile(" and \\d+ more$");

    private EventMigration() {}

    /// @throws RecordingException with one sentence when it is no event
    static Event read(String line) {
        Event event = EventJson.LINES.readOlder(withFieldsOfToday(line));
        return event instanceof Event.RequestReceived request ? withNames(request) : event;
    }

    /// Up to version 5 a request named its group and its topics only in `subject`. That text leaves
    /// out all topics after the second.
    private static Event.RequestReceived withNames(Event.RequestReceived e) {
        // A damaged line may lack any field.
        String subject = Objects.requireNonNullElse(e.subject(), "");
        return switch (Objects.requireNonNullElse(e.api(), "")) {
            case "FindCoordinator",
                    "JoinGroup",
                    "SyncGroup",
                    "Heartbeat",
                    "LeaveGroup",
                    "OffsetCommit",
                    "OffsetFetch",
                    "ConsumerGroupHeartbeat" ->
                    withNames(e, subject, List.of());
            case "Metadata", "CreateTopics" ->
                    subject.isEmpty() || subject.equals("all topics")
                            ? e
                            : withNames(e, "", topics(subject));
            default -> e;
        };
    }

    private static Event.RequestReceived withNames(
            Event.RequestReceived e, String group, List<String> topics) {
        return new Event.RequestReceived(
                e.node(),
                e.atMs(),
                e.connection(),
                e.fromNode(),
                e.clientId(),
                e.api(),
                e.version(),
                e.correlationId(),
                e.bytes(),
                e.subject(),
                e.partitions(),
                group,
                topics);
    }

    private static List<String> topics(String text) {
        return List.of(MORE.matcher(text).replaceFirst("").split(", "));
    }

    private static String typed(Class<?> kind) {
        return "{\"type\":\"" + StoredName.of(kind) + "\"";
    }

    private static String withFieldsOfToday(String line) {
        if (line.startsWith(LEFT)) {
            ObjectNode event = object(line);
            JsonNode message = event.remove("reason");
            if (message != null && event.path("why").asText().isEmpty()) {
                event.putObject("why")
                        .put("type", StoredName.of(Reason.MemberRequested.class))
                        .put("message", message.asText());
            }
            return event.toString();
        }
        if (line.startsWith(TOPIC_CHANGED)) {
            ObjectNode event = object(line);
            JsonNode words = event.remove("words");
            if (words != null) {
                event.set("why", words);
            }
            return event.toString();
        }
        if (line.startsWith(CLIENT_STARTED)) {
            ObjectNode event = object(line);
            JsonNode topic = event.remove("topic");
            ArrayNode topics = event.putArray("topics");
            if (topic != null) {
                topics(topic.asText()).forEach(topics::add);
            }
            return event.toString();
        }
        return line;
    }

    private static ObjectNode object(String line) {
        try {
            return MAPPER.readValue(line, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw new RecordingException("not a valid event: " + e.getOriginalMessage(), e);
        }
    }
}
