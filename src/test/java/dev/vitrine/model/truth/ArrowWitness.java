package dev.vitrine.model.truth;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares the arrows of an episode with the requests and answers that the nodes have reported. It
/// uses no fold.
///
/// @param events all of the run, from its start
public record ArrowWitness(List<Event> events) {
    /// The APIs that can say what each kind of arrow says.
    private static String apisOf(Arrow.Kind kind) {
        return switch (kind) {
            case FAILED_WRITE, WRITE, STORE_RECORD, REFUSAL, STORED -> "Produce";
            case FAILED_FETCH, FETCH, RECORD -> "(Share)?Fetch";
            case FAILED_METADATA_FETCH, DECISION, FETCH_FROM, CUT_AT, COPIES, HAS_RECORD -> "Fetch";
            case NOT_LEADER -> "Produce|(Share)?Fetch";
            case WANTS_TO_STOP, HEARTBEAT -> "BrokerHeartbeat";
            case ASKS_FOR_VOTE, VOTE -> "Vote";
            case WHO_LEADS, LEADER, PARTITION_COUNT -> "Metadata";
            case WHO_COORDINATES, COORDINATOR -> "FindCoordinator";
            case STILL_MEMBER -> "JoinGroup|(\\w+Group)?Heartbeat";
            case REGISTRATION -> "BrokerRegistration";
            case IN_SYNC -> "AlterPartition";
            case JOIN -> "JoinGroup|\\w+GroupHeartbeat";
            case LEAVE -> "LeaveGroup|\\w+GroupHeartbeat";
            case JOIN_AGAIN -> "Heartbeat";
            case YOU_ASSIGN -> "JoinGroup";
            case WHOLE_ASSIGNMENT -> "SyncGroup";
            case OWN_PARTITIONS, GIVE_UP -> "SyncGroup|\\w+GroupHeartbeat";
            case GIVEN_UP -> "\\w+GroupHeartbeat";
            case WHICH_OFFSETS, OFFSETS -> "OffsetFetch";
            case COMMIT -> "OffsetCommit";
        };
    }

    public List<String> objections(Episode episode) {
        List<String> all = new ArrayList<>();
        for (Episode.Phase phase : episode.phases()) {
            Map<Subject, Long> lastEvents = new HashMap<>();
            for (Arrow arrow : phase.arrows()) {
                if (!isRecorded(arrow)) {
                    all.add("no such message: " + arrow);
                } else if (arrow.kind().form() == Arrow.Form.FAILED
                        ? isAnswered(arrow)
                        : isGone(arrow.to(), arrow.first().events())) {
                    all.add("a wrong end: " + arrow);
                }
            }
            for (Arrow arrow :
                    Arrow.inTurns(phase.arrows()).stream().flatMap(List::stream).toList()) {
                if (lastEvents.merge(arrow.asker(), arrow.first().events(), Math::max)
                        != arrow.first().events()) {
                    all.add("out of order: " + arrow);
                }
            }
        }
        return all;
    }

    private Event eventOf(Arrow arrow) {
        return events.get((int) arrow.first().events() - 1);
    }

    private boolean isRecorded(Arrow arrow) {
        boolean isAnswer = arrow.kind().form() == Arrow.Form.ANSWER;
        return arrow.api().matches(apisOf(arrow.kind()))
                && switch (eventOf(arrow)) {
                    case Event.RequestReceived e ->
                            !isAnswer
                                    && e.api().equals(arrow.api())
                                    && is(arrow.from(), e.fromNode(), e.clientId())
                                    && is(arrow.to(), e.node(), "");
                    case Event.ResponseSent e ->
                            isAnswer
                                    && e.api().equals(arrow.api())
                                    && is(arrow.to(), e.toNode(), e.clientId())
                                    && is(arrow.from(), e.node(), "")
                                    && says(e, arrow);
                    default -> false;
                };
    }

    private static boolean is(Subject party, int node, String clientId) {
        return party instanceof Subject.OfClient(String name)
                ? node == Event.OUTSIDE && EpisodeWitness.isOf(clientId, name)
                : party.equals(new Subject.OfNode(node));
    }

    private static boolean says(Event.ResponseSent answer, Arrow arrow) {
        return answer.bytes() > 0
                && switch (arrow.kind()) {
                    case DECISION, COPIES, RECORD -> answer.recordBytes() > 0;
                    case NOT_LEADER, REFUSAL -> answer.hasError();
                    case JOIN_AGAIN -> answer.error().equals("REBALANCE_IN_PROGRESS");
                    case COORDINATOR, YOU_ASSIGN, OWN_PARTITIONS, GIVE_UP -> !answer.hasError();
                    default -> true;
                };
    }

    /// Whether a request got its answer before its receiver ended.
    private boolean isAnswered(Arrow arrow) {
        Event.RequestReceived request = (Event.RequestReceived) eventOf(arrow);
        return events.stream()
                .skip(arrow.first().events())
                .filter(each -> each.node() == request.node())
                .takeWhile(each -> !(each instanceof Event.NodeEnded))
                .anyMatch(each ->
                        each instanceof Event.ResponseSent e
                                && e.connection() == request.connection()
                                && e.correlationId() == request.correlationId());
    }

    private boolean isGone(Subject party, long at) {
        for (Event event : events.subList(0, (int) at).reversed()) {
            Subject about =
                    switch (event) {
                        case Event.NodeStarted _, Event.NodeEnded _ ->
                                new Subject.OfNode(event.node());
                        case Event.ClientStarted e -> new Subject.OfClient(e.client());
                        case Event.ClientStopped e -> new Subject.OfClient(e.client());
                        default -> null;
                    };
            if (party.equals(about)) {
                return event instanceof Event.NodeEnded || event instanceof Event.ClientStopped;
            }
        }
        return false;
    }
}
