package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.Event;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.fault.LinkEnd;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Delivery;
import dev.vitrine.projection.snapshot.Delivery.Attempt;
import dev.vitrine.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A request of a producer that does not take the usual way: it is held, lost or refused, or it is
/// a repeat. [ExchangeLane] draws it.
///
/// @param error Kafka's name of the error in the answer; empty for none
/// @param number see [Attempt#number]
record Exchange(
        ClientView producer,
        int node,
        List<TopicPartition> partitions,
        Kind kind,
        String error,
        int number) {
    enum Kind {
        CUT,
        REQUEST_HELD,
        REQUEST_LOST,
        WAITING,
        UNANSWERED,
        ANSWER_HELD,
        ANSWER_LOST,
        REFUSED,
        STORED;

        boolean stopsRequest() {
            return this == CUT || this == REQUEST_HELD || this == REQUEST_LOST;
        }

        boolean stopsAnswer() {
            return this == UNANSWERED || this == ANSWER_HELD || this == ANSWER_LOST;
        }

        /// Whether the connection has ended.
        boolean isBroken() {
            return this == REQUEST_LOST || this == UNANSWERED || this == ANSWER_LOST;
        }
    }

    /// Those of all producers. With the internals the stage shows each frame instead.
    static List<Exchange> of(StageContent content) {
        List<Exchange> all = new ArrayList<>();
        if (!content.options().showsInternals()) {
            for (ClientView client : content.left()) {
                if (client.produces()) {
                    all.addAll(of(content, client));
                }
            }
        }
        return all;
    }

    private static List<Exchange> of(StageContent content, ClientView producer) {
        List<Exchange> stopped = producer.isHere() ? stopped(content, producer) : List.of();
        List<Exchange> all = new ArrayList<>();
        Delivery delivery = producer.delivery();
        for (Attempt each : delivery.attempts()) {
            boolean isStopped =
                    !each.result().isBroken()
                            && stopped.stream().anyMatch(other -> other.node == each.node());
            boolean isShown =
                    producer.isHere()
                            ? each.result().isFailure()
                                    || (each.isRepeat() && !delivery.hasFailed())
                            : each.result() == Delivery.Result.REFUSED;
            if (isShown && !isStopped) {
                all.add(
                        new Exchange(
                                producer,
                                each.node(),
                                each.partitions(),
                                kind(each.result()),
                                each.error(),
                                each.number()));
            }
        }
        all.addAll(stopped);
        return all;
    }

    private static Kind kind(Delivery.Result result) {
        return switch (result) {
            case WAITING -> Kind.WAITING;
            case STORED -> Kind.STORED;
            case REFUSED -> Kind.REFUSED;
            case REQUEST_LOST -> Kind.REQUEST_LOST;
            case UNANSWERED -> Kind.UNANSWERED;
            case ANSWER_LOST -> Kind.ANSWER_LOST;
        };
    }

    /// What a fault stops now, at most one for each broker.
    private static List<Exchange> stopped(StageContent content, ClientView producer) {
        List<Held> frames =
                content.snapshot().traffic().heldByFaults().stream()
                        .filter(each -> each.client().equals(producer.name()) && isProduce(each))
                        .toList();
        List<PartitionUse> uses = PartitionUse.ofProducer(content, producer);
        List<Exchange> all = new ArrayList<>();
        for (NodeView broker : content.brokers()) {
            int node = broker.id();
            List<TopicPartition> ids =
                    uses.stream().filter(use -> use.node() == node).map(PartitionUse::id).toList();
            if (frames.stream().anyMatch(each -> each.from() == node)) {
                Attempt last = newestAt(producer.delivery(), node);
                all.add(
                        new Exchange(
                                producer,
                                node,
                                ids,
                                Kind.ANSWER_HELD,
                                last.error(),
                                last.number()));
            } else if (frames.stream().anyMatch(each -> each.to() == node)) {
                all.add(new Exchange(producer, node, ids, Kind.REQUEST_HELD, "", 1));
            } else if (!ids.isEmpty() && isCut(content, producer.name(), node)) {
                all.add(new Exchange(producer, node, ids, Kind.CUT, "", 1));
            }
        }
        return all;
    }

    private static Attempt newestAt(Delivery delivery, int node) {
        return delivery.attempts().reversed().stream()
                .filter(each -> each.node() == node)
                .findFirst()
                .orElse(new Attempt(node, List.of(), Delivery.Result.WAITING, "", 1));
    }

    static boolean isProduce(Held frame) {
        return RequestApi.of(frame.apiKey()) == RequestApi.PRODUCE
                && (frame.from() == Event.OUTSIDE || frame.to() == Event.OUTSIDE);
    }

    static boolean isCut(StageContent content, String client, int node) {
        return content.snapshot()
                .traffic()
                .faults()
                .isCut(LinkEnd.ofClient(client), LinkEnd.of(node));
    }

    boolean isRepeat() {
        return number > 1;
    }

    /// Whether the cells of the records lie on the line. In a topic with several partitions the
    /// stage does not know which records a request has.
    boolean showsRecords(StageContent content) {
        TopicView topic = content.snapshot().topic(producer.topic());
        Produced totals = Objects.requireNonNullElse(producer.produced(), Produced.NOTHING);
        return topic != null
                && topic.partitions().size() == 1
                && producer.delivery().records() > 0
                && (kind != Kind.CUT || totals.pending() > 0)
                && (isRepeat() || !kind.stopsAnswer());
    }

    /// What the barrier does; empty for none.
    String barrier() {
        return switch (kind) {
            case CUT -> say("no connection");
            case REQUEST_HELD -> say("held");
            case REQUEST_LOST -> say("never arrived");
            case UNANSWERED -> say("no answer");
            case ANSWER_HELD -> say("answer held");
            case ANSWER_LOST -> say("answer lost");
            case WAITING, REFUSED, STORED -> "";
        };
    }

    /// What the broker answered, or that the producer waits for it; empty for neither.
    String answer(StageOptions options) {
        if (!error.isEmpty()) {
            return refusal(options);
        }
        return switch (kind) {
            case WAITING -> say("no answer yet");
            case ANSWER_HELD, ANSWER_LOST -> producer.inApp() ? say("stored") : "";
            case STORED -> number == 2 ? say("2nd try: stored") : say("stored");
            case CUT, REQUEST_HELD, REQUEST_LOST, UNANSWERED, REFUSED -> "";
        };
    }

    private String refusal(StageOptions options) {
        String why =
                switch (error) {
                    case "NOT_LEADER_OR_FOLLOWER" ->
                            options.explains(Term.LEADER) ? say("not the leader") : "";
                    case "NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND" ->
                            options.explains(Term.REPLICA) ? say("not enough replicas") : "";
                    case "INVALID_PRODUCER_EPOCH", "PRODUCER_FENCED" ->
                            options.explains(Term.FENCED_PRODUCER) ? say("old epoch") : "";
                    case "MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE" -> say("too large");
                    case "OUT_OF_ORDER_SEQUENCE_NUMBER" -> say("wrong order");
                    case "REQUEST_TIMED_OUT" -> say("took too long");
                    default -> "";
                };
        return why.isEmpty() ? say("refused") : say("refused: %s", why);
    }

    /// All that its signs belong to.
    Subject[] subjects() {
        return Stream.concat(
                        Stream.of(new Subject.OfClient(producer.name()), new Subject.OfNode(node)),
                        partitions.stream()
                                .map(id -> new Subject.OfReplica(id.topic(), id.partition(), node)))
                .toArray(Subject[]::new);
    }

    /// The id of one of its signs.
    String id(String sign) {
        return sign + "-" + producer.name() + "@" + node + (kind.isBroken() ? "-before" : "");
    }
}
