package dev.vitrine.run;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Timeline;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A request of a recording with its outcome and its bytes.
///
/// @param previous the bytes of the request before it with the same sender, receiver and API, as
///   far as they are kept
/// @param then the cluster soon after the request
public record RecordedExchange(
        Snapshot.Message message, RequestResponse bytes, RequestResponse previous, Snapshot then) {
    /// How long after a request its answer is looked for. A fetch waits for half of this time.
    private static final long ANSWER_MS = 900;

    /// Finds the request or the answer that is the event of a mark. Slow; any thread may call it.
    ///
    /// @param live has the newest frames, also those that the recording has left out
    public static Optional<RecordedExchange> at(
            Episode.Mark mark, Recording recording, @Nullable RunData live) {
        if (mark.events() < 1 || mark.events() > recording.size()) {
            return Optional.empty();
        }
        List<Event> events = new ArrayList<>();
        recording.events(mark.events() - 1, mark.events(), events::add);
        Event event = events.getFirst();
        // A heartbeat leaves the snapshots a second after its answer.
        long later = Math.max(mark.events(), recording.momentAt(mark.atMs() + ANSWER_MS));
        return LongStream.of(later, mark.events())
                .mapToObj(recording::at)
                .flatMap(then ->
                        requestsOf(then)
                                .filter(each -> isOf(each, event))
                                .map(each -> of(each, then, recording, live)))
                .findFirst();
    }

    /// Finds the first of the heartbeats or empty fetches that a snapshot has only counted. Slow;
    /// any thread may call it.
    public static Optional<RecordedExchange> firstOf(
            Timeline.Beats run, Recording recording, @Nullable RunData live) {
        Snapshot then = recording.at(recording.momentAt(run.fromMs() + ANSWER_MS));
        return requestsOf(then)
                .filter(each ->
                        each.atMs() == run.fromMs()
                                && each.to() == run.to()
                                && each.from().equals(run.from())
                                && each.api().equals(run.api()))
                .findFirst()
                .map(each -> of(each, then, recording, live));
    }

    /// Reads the bytes of a request that a snapshot has. Slow; any thread may call it.
    public static RecordedExchange of(
            Snapshot.Message message, Snapshot then, Recording recording, @Nullable RunData live) {
        RequestResponse previous =
                requestsOf(then)
                        .filter(each ->
                                each.seq() < message.seq()
                                        && each.to() == message.to()
                                        && each.api().equals(message.api())
                                        && each.from().equals(message.from()))
                        .reduce((_, later) -> later)
                        .map(each -> bytesOf(each, then, recording, live))
                        .orElse(RequestResponse.FORGOTTEN);
        return new RecordedExchange(
                message, bytesOf(message, then, recording, live), previous, then);
    }

    private static RequestResponse bytesOf(
            Snapshot.Message message, Snapshot then, Recording recording, @Nullable RunData live) {
        RequestResponse recorded =
                recording.exchange(
                        message.to(),
                        message.connection(),
                        message.correlationId(),
                        Math.max(then.atMs(), message.endedAtMs()) + ANSWER_MS);
        boolean isWhole =
                recorded.request() != null
                        && (recorded.response() != null
                                || message.outcome() != RequestOutcome.ANSWERED);
        if (isWhole || live == null) {
            return recorded;
        }
        RequestResponse newest =
                live.frames(message.to(), message.connection(), message.correlationId());
        return newest.request() == null ? recorded : newest;
    }

    private static Stream<Snapshot.Message> requestsOf(Snapshot snapshot) {
        return Stream.concat(snapshot.messages().stream(), snapshot.nodeMessages().stream());
    }

    private static boolean isOf(Snapshot.Message message, Event event) {
        return switch (event) {
            case Event.RequestReceived e ->
                    message.to() == e.node()
                            && message.connection() == e.connection()
                            && message.correlationId() == e.correlationId()
                            && message.atMs() == e.atMs();
            case Event.ResponseSent e ->
                    message.to() == e.node()
                            && message.connection() == e.connection()
                            && message.correlationId() == e.correlationId()
                            && message.endedAtMs() == e.atMs();
            default -> false;
        };
    }
}
