package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Subject;

import org.apache.kafka.common.requests.RequestHeader;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Compares arrows with the bytes that the nodes have taken from their sockets, and have written to
/// them. Kafka's own codec reads the header of each request.
final class WireWitness {
    private record Key(int node, long connection, int correlationId, boolean isAnswer) {}

    /// @param number its place among all frames
    /// @param header null for an answer
    private record Seen(long number, RequestHeader header) {}

    private final Map<Key, Seen> frames = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    /// Safe for all threads.
    void take(CapturedBytes bytes) {
        if (bytes instanceof CapturedBytes.Frame frame) {
            frames.put(
                    new Key(
                            frame.node(),
                            frame.connection(),
                            frame.correlationId(),
                            frame.isAnswer()),
                    new Seen(
                            numbers.incrementAndGet(),
                            frame.isAnswer()
                                    ? null
                                    : RequestHeader.parse(ByteBuffer.wrap(frame.bytes()))));
        }
    }

    /// @param events all of the run; they only say which frame an arrow stands for
    List<String> objections(List<Arrow> phase, List<Event> events) {
        List<String> all = new ArrayList<>();
        // Two nodes work at the same time, so only the frames of one node have a sure order.
        Map<List<Object>, Long> newest = new HashMap<>();
        List<Arrow> steps = Arrow.inTurns(phase).stream().flatMap(List::stream).toList();
        for (Arrow arrow : Stream.concat(steps.stream(), phase.stream()).distinct().toList()) {
            Key key =
                    switch (events.get((int) arrow.first().events() - 1)) {
                        case Event.RequestReceived e ->
                                new Key(e.node(), e.connection(), e.correlationId(), false);
                        case Event.ResponseSent e ->
                                new Key(e.node(), e.connection(), e.correlationId(), true);
                        default -> new Key(-1, -1, -1, false);
                    };
            Seen frame = frames.get(key);
            Seen request = frames.get(new Key(key.node, key.connection, key.correlationId, false));
            if (frame == null
                    || request == null
                    || key.isAnswer != (arrow.kind().form() == Arrow.Form.ANSWER)) {
                all.add("no such frame: " + arrow);
            } else if (!request.header.apiKey().name.equals(arrow.api())
                    || !(key.isAnswer ? arrow.from() : arrow.to())
                            .equals(new Subject.OfNode(key.node))
                    || !hasSent(key.isAnswer ? arrow.to() : arrow.from(), request.header)) {
                all.add("the frame %s has other ends than %s".formatted(request.header, arrow));
            } else if (steps.contains(arrow)
                    && newest.merge(List.of(arrow.asker(), key.node), frame.number, Math::max)
                            != frame.number) {
                all.add("out of order on the wire: " + arrow);
            }
        }
        return all;
    }

    /// The client id of a node's request has the node's id as its first number.
    private static boolean hasSent(Subject party, RequestHeader header) {
        return switch (party) {
            case Subject.OfClient(String name) -> EpisodeWitness.isOf(header.clientId(), name);
            case Subject.OfNode(int id) -> header.clientId().matches("\\D*" + id + "(\\D.*)?");
            default -> false;
        };
    }
}
