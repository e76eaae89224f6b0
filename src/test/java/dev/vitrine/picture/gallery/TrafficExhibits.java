package dev.vitrine.picture.gallery;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.messages.SequenceDrawing;
import dev.vitrine.picture.messages.TrafficSequence;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextMeasure;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Scripted requests, as the sequence diagram of *Messages* draws them.
public final class TrafficExhibits {
    private static final double WIDTH = 460;
    private static final double HEIGHT = 640;
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);

    private TrafficExhibits() {}

    static List<Exhibit> all() {
        return List.of(selected(), failover());
    }

    /// Draws the requests of the selection.
    private record Diagram() implements DrawingSource {
        @Override
        public String id() {
            return "messages";
        }

        @Override
        public String describe(Snapshot snapshot) {
            return say("All messages");
        }

        @Override
        public Drawing draw(DrawingInput input, TextMeasure measure) {
            Subject about = Objects.requireNonNullElse(input.selection(), new Subject.OfCluster());
            Sequence all =
                    new TrafficSequence(
                                    input.snapshot(),
                                    about,
                                    TrafficSequence.Filter.NONE,
                                    ShownNames.NONE)
                            .list();
            return new SequenceDrawing(all, input.width(), measure).whole();
        }
    }

    private static Exhibit exhibit(
            String name, String words, Traffic traffic, @Nullable Subject selected) {
        return Exhibit.of(Diagram::new, name, words, traffic.script, selected, WIDTH, HEIGHT);
    }

    /// Requests with connections and numbers of their own, so that several may be on their way.
    private static final class Traffic {
        final ClusterScript script = new ClusterScript();
        private final Map<String, Long> connections = new TreeMap<>();
        private final Map<String, String> apis = new LinkedHashMap<>();
        private int correlationId;

        void ask(String from, int fromNode, int to, String api, String subject) {
            String key = from + ">" + to + (api.equals("Fetch") ? "f" : "");
            long connection = connections.computeIfAbsent(key, absent -> 100L + connections.size());
            apis.put(key, api);
            script.emit(
                    new Event.RequestReceived(
                            to,
                            script.nowMs(),
                            connection,
                            fromNode,
                            fromNode > 0 ? "vitrine-node-" + fromNode : from,
                            api,
                            api.equals("Fetch") ? 18 : 13,
                            ++correlationId,
                            212,
                            subject,
                            subject.isEmpty() ? Map.of() : Map.of("orders", List.of(0))));
        }

        void answer(String from, int to, String api, int recordBytes, String error) {
            String key = from + ">" + to + (api.equals("Fetch") ? "f" : "");
            script.emit(
                    new Event.ResponseSent(
                            to,
                            script.nowMs(),
                            Objects.requireNonNull(connections.get(key)),
                            Event.OUTSIDE,
                            from,
                            Objects.requireNonNull(apis.get(key)),
                            correlationId,
                            60,
                            recordBytes,
                            error));
        }

        /// Asked and answered, `ms` later.
        void whole(String from, int to, String api, String subject, long ms, String error) {
            ask(from, Event.OUTSIDE, to, api, subject);
            script.pass(ms);
            answer(from, to, api, api.equals("Fetch") ? 300 : 0, error);
        }

        void beat(int fromNode, int to, String api) {
            ask("n" + fromNode, fromNode, to, api, "");
            script.pass(2);
            answer("n" + fromNode, to, api, 0, "NONE");
        }
    }

    private static Traffic running() {
        Traffic traffic = new Traffic();
        ClusterScript script = traffic.script;
        script.nodes(3);
        script.controller(3, 4);
        script.topic("orders", List.of(REPLICAS));
        script.producer("checkout", "orders", Map.of());
        script.consumer("billing-1", "orders", "billing");
        for (int node : REPLICAS) {
            script.connect("checkout", node, "apache-kafka-java 4.4.0");
            script.connect("billing-1", node, "apache-kafka-java 4.4.0");
        }
        script.group(
                2,
                "billing",
                "consumer",
                "Stable",
                1,
                "uniform",
                List.of(ClusterScript.member("billing-1", "orders", 0)));
        script.pass(700);
        return traffic;
    }

    /// A second of a quiet cluster: records and heartbeats.
    private static void second(Traffic traffic, int leader) {
        for (int i = 0; i < 2; i++) {
            traffic.whole("checkout", leader, "Produce", "orders-0 ×3", 6, "NONE");
            traffic.script.pass(40);
            traffic.whole("billing-1", leader, "Fetch", "orders-0", 4, "NONE");
            for (int node : REPLICAS) {
                if (node != leader && traffic.script.up().contains(node)) {
                    traffic.beat(node, leader, "Fetch");
                }
            }
            traffic.script.pass(430);
        }
        traffic.beat(2, 3, "BrokerHeartbeat");
    }

    private static Exhibit selected() {
        Traffic traffic = running();
        for (int i = 0; i < 3; i++) {
            second(traffic, 1);
        }
        traffic.ask("billing-1", Event.OUTSIDE, 1, "Fetch", "orders-0");
        traffic.script.pass(150);
        return exhibit(
                "producer", "The producer is selected", traffic, new Subject.OfClient("checkout"));
    }

    private static Exhibit failover() {
        Traffic traffic = running();
        ClusterScript script = traffic.script;
        second(traffic, 1);
        second(traffic, 1);
        traffic.ask("checkout", Event.OUTSIDE, 1, "Produce", "orders-0 ×3");
        script.pass(120);
        script.end(1, Event.Ending.KILLED);
        script.pass(500);
        traffic.whole("checkout", 2, "Produce", "orders-0 ×3", 3, "NOT_LEADER_OR_FOLLOWER");
        script.pass(300);
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "cut 2 clients"));
        script.pass(350);
        script.emit(new Event.NodePaused(3, script.nowMs(), true));
        script.pass(400);
        script.emit(new Event.NodePaused(3, script.nowMs(), false));
        script.pass(100);
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "heal"));
        script.pass(50);
        script.partition("orders", 0, List.of(2, 3), 2);
        script.pass(250);
        second(traffic, 2);
        second(traffic, 2);
        script.start(1);
        second(traffic, 2);
        return exhibit("failover", "The leader is killed, and another one leads", traffic, null);
    }

    /// A thousand requests a second.
    public static Snapshot crowded() {
        Traffic traffic = running();
        for (int i = 0; i < 3_000; i++) {
            traffic.whole(
                    "checkout",
                    i % 7 == 0 ? 2 : 1,
                    "Produce",
                    "orders-0 ×1",
                    1,
                    i % 400 == 399 ? "NOT_ENOUGH_REPLICAS" : "NONE");
            if (i % 10 == 0) {
                traffic.whole("billing-1", 1, "Fetch", "orders-0", 1, "NONE");
            }
            if (i > 1_500) {
                traffic.script.pass(1);
            }
        }
        return traffic.script.snapshot();
    }
}
