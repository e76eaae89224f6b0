package dev.vitrine.run.saved;

import static dev.vitrine.support.text.Texts.say;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.file.ActionReader;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.json.Json;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Reads and writes a [ClusterPlan] as JSON. Its actions have the form and the checks of those in a
/// lesson.
final class PlanFile {
    static final String NAME = "vitrine-cluster.json";
    static final int VERSION = 1;
    static final int BYTES_MAX = 10_000_000;
    private static final int ORDINAL_MAX = 1_000_000;

    /// The maximum number of leaders that are read. This many fit into one line of a recording,
    /// even with the longest names.
    private static final int LEADERS_MAX = 3_000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private PlanFile() {}

    static byte[] write(ClusterPlan plan) throws IOException {
        ObjectNode json =
                JSON.createObjectNode()
                        .put("version", VERSION)
                        .put("changed", plan.isChanged())
                        .put("timings", plan.timings().word())
                        .put("brokers", plan.brokers())
                        .put("controllers", plan.controllers());
        json.putPOJO("racks", plan.racks()).putPOJO("settings", plan.settings());
        json.putObject("ordinals")
                .putPOJO("topics", plan.ordinals().topics())
                .putPOJO("groups", plan.ordinals().groups());
        json.putObject("lastRun")
                .putPOJO("down", plan.lastRun().down())
                .put("hadFaults", plan.lastRun().hadFaults())
                .putPOJO("leaders", plan.lastRun().leaders());
        ArrayNode actions = json.putArray("actions");
        for (Action each : plan.actions()) {
            actions.add(JSON.readTree(LessonWriter.line(each)));
        }
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json);
    }

    /// @param source the cluster's name in error messages
    /// @throws ClusterException with one sentence if the content is damaged or too new
    static ClusterPlan read(String source, InputStream in) throws IOException {
        try {
            JsonNode json = JSON.readTree(in.readNBytes(BYTES_MAX));
            if (json.required("version").asInt() > VERSION) {
                throw new ClusterException(
                        say(
                                "The cluster %s is from a newer version of Vitrine. Update Vitrine"
                                        + " to open it.",
                                source));
            }
            ClusterPlan plan = read(source, json);
            plan.config().check();
            return plan;
        } catch (JsonProcessingException | CharConversionException | IllegalArgumentException e) {
            throw damaged(source, e);
        }
    }

    private static ClusterPlan read(String source, JsonNode json) {
        Map<String, String> settings = new TreeMap<>();
        json.required("settings").forEachEntry((name, value) -> settings.put(name, value.asText()));
        JsonNode listed = json.required("actions");
        SymbolTable symbols = SymbolTable.of(Cluster.NODES_MAX, 0);
        // Only the data folder knows the topics.
        Stream.of("topic", "topics", "writesTo", "deadLetterTopic")
                .flatMap(field -> listed.findValues(field).stream())
                .flatMap(each -> each.isArray() ? each.valueStream() : Stream.of(each))
                .forEach(topic -> symbols.partitions().put(topic.asText(), Integer.MAX_VALUE));
        List<Action> actions = new ArrayList<>();
        for (JsonNode each : listed) {
            if (Stream.of("startProducer", "startConsumer", "pauseClient", "configure")
                    .noneMatch(each::has)) {
                throw new IllegalArgumentException("an action of another kind");
            }
            actions.add(ActionReader.read(source, Json.parse(source, each.toString()), symbols));
        }
        return new ClusterPlan(
                nodes(json, "brokers"),
                nodes(json, "controllers"),
                json.required("racks").valueStream().map(JsonNode::asText).toList(),
                settings,
                TimingPreset.called(json.required("timings").asText()),
                List.copyOf(actions),
                json.path("changed").asBoolean(true),
                new Ordinals(ordinals(json, "topics"), ordinals(json, "groups")),
                lastRun(json.path("lastRun")));
    }

    /// Reads the ordinals, which older files lack. Skips an invalid ordinal, because it only
    /// decides a colour.
    private static Map<String, Integer> ordinals(JsonNode json, String field) {
        Map<String, Integer> all = new TreeMap<>();
        json.path("ordinals")
                .path(field)
                .forEachEntry((name, value) -> {
                    if (value.isInt() && value.asInt() >= 0 && value.asInt() <= ORDINAL_MAX) {
                        all.put(name, value.asInt());
                    }
                });
        return all;
    }

    /// Reads the state of the last run, which older files lack. It only decides a sentence and the
    /// leaders, so it is not validated.
    private static Event.LastRun lastRun(JsonNode json) {
        Map<String, Integer> leaders = new TreeMap<>();
        json.path("leaders")
                .propertyStream()
                .limit(LEADERS_MAX)
                .forEach(each -> leaders.put(each.getKey(), each.getValue().asInt()));
        return new Event.LastRun(
                json.path("down")
                        .valueStream()
                        .limit(Cluster.NODES_MAX)
                        .map(JsonNode::asInt)
                        .toList(),
                json.path("hadFaults").asBoolean(),
                leaders);
    }

    private static int nodes(JsonNode json, String field) {
        return Math.clamp(json.required(field).asInt(), 0, Cluster.NODES_MAX);
    }

    static ClusterException damaged(String source, Exception cause) {
        return new ClusterException(say("The cluster %s is incomplete or damaged.", source), cause);
    }
}
