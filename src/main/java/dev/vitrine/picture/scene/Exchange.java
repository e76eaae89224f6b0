package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Delivery.Attempt;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Throttling;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.picture.shapes.Colour;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// An unusual request of a producer: it is held, throttled, lost, refused or not confirmed, or it
/// is a retry. `ExchangeLane` draws it.
///
/// @param attempt the request; only partly known if no broker has received it
/// @param held how many requests a fault holds
/// @param pauseMs the length of the pause of a throttled producer
public record Exchange(ClientView producer, Kind kind, Attempt attempt, int held, int pauseMs) {
    Exchange(ClientView producer, Kind kind, Attempt attempt, int held) {
        this(producer, kind, attempt, held, 0);
    }

    public enum Kind {
        CUT,
        WRONG_ADDRESS,
        REQUEST_HELD,
        /// The broker has asked for a pause, and records wait for its end.
        THROTTLED,
        REQUEST_LOST,
        WAITING,
        UNANSWERED,
        ANSWER_HELD,
        ANSWER_LOST,
        REFUSED,
        /// The answer has an error, but the records may be stored.
        UNCONFIRMED,
        STORED,
        /// A Metadata request for the leader, without records.
        METADATA;

        public boolean stopsRequest() {
            return this == CUT
                    || this == WRONG_ADDRESS
                    || this == REQUEST_HELD
                    || this == THROTTLED
                    || this == REQUEST_LOST;
        }

        public boolean stopsAnswer() {
            return this == UNANSWERED || this == ANSWER_HELD || this == ANSWER_LOST;
        }

        /// Whether the connection has ended.
        public boolean isBroken() {
            return this == REQUEST_LOST || this == UNANSWERED || this == ANSWER_LOST;
        }
    }

    /// The exchanges of all producers. Empty with the internals, where the stage shows each frame
    /// instead.
    public static List<Exchange> of(StageScene scene) {
        List<Exchange> all = new ArrayList<>();
        if (!scene.has(Feature.EACH_LINK)) {
            for (ClientView client : scene.left()) {
                if (client.produces() && !isDenied(scene, client.name(), client.topic())) {
                    all.addAll(of(scene, client));
                }
            }
        }
        return all;
    }

    private static List<Exchange> of(StageScene scene, ClientView producer) {
        List<Exchange> stopped = producer.isHere() ? stopped(scene, producer) : List.of();
        List<Exchange> all = new ArrayList<>();
        Delivery delivery = producer.delivery();
        for (Attempt each : delivery.attempts()) {
            boolean isStopped =
                    !each.result().isBroken()
                            && stopped.stream().anyMatch(other -> other.node() == each.node());
            boolean isShown =
                    producer.isHere()
                            ? each.result().isFailure()
                                    || (each.isRepeat() && !delivery.hasFailed())
                            : each.result().isError();
            // An arrow from a broker that is down would look like a new answer.
            boolean isOver =
                    each.result() == Delivery.Result.STORED
                            ? !scene.isUp(each.node()) || !showsPastTries(scene)
                            : isStoredLater(each, delivery)
                                    && !showsPastTries(scene)
                                    && !scene.refersTo(Sign.INJECTED);
            // The answer comes when the records have arrived in the picture.
            boolean isEarly =
                    each.result() == Delivery.Result.STORED && scene.isOnItsWay(producer.name());
            if (isShown && !isStopped && !isOver && !isEarly) {
                all.add(new Exchange(producer, kind(each.result()), each, 0));
            }
        }
        all.addAll(stopped);
        if (scene.isFocused()
                && !scene.refersTo(Sign.BARRIER)
                && all.stream().anyMatch(each -> !each.kind.isBroken())) {
            // Hide the broken attempt, because two attempts would show two moments at once.
            all.removeIf(each -> each.kind.isBroken());
        }
        if (all.stream().allMatch(each -> each.kind.isBroken())) {
            MetadataQuestion.of(scene, producer).ifPresent(all::add);
        }
        return all;
    }

    private static boolean showsPastTries(StageScene scene) {
        return !scene.isFocused() || scene.refersTo(SignTrait.BRINGS_PAST_TRIES);
    }

    /// Whether a later attempt has stored the records. Shown alone, the failed attempt would look
    /// like the last one.
    private static boolean isStoredLater(Attempt failed, Delivery delivery) {
        return delivery.attempts().stream()
                .anyMatch(each ->
                        each.result() == Delivery.Result.STORED
                                && each.number() > failed.number()
                                && each.partitions().containsAll(failed.partitions()));
    }

    private static Kind kind(Delivery.Result result) {
        return switch (result) {
            case WAITING -> Kind.WAITING;
            case STORED -> Kind.STORED;
            case REFUSED -> Kind.REFUSED;
            case UNCONFIRMED -> Kind.UNCONFIRMED;
            case REQUEST_LOST -> Kind.REQUEST_LOST;
            case UNANSWERED -> Kind.UNANSWERED;
            case ANSWER_LOST -> Kind.ANSWER_LOST;
        };
    }

    /// The exchanges that a fault, a quota or a wrong address stops now, at most one for each
    /// broker.
    private static List<Exchange> stopped(StageScene scene, ClientView producer) {
        List<Held> frames =
                scene.snapshot().traffic().heldByFaults().stream()
                        .filter(each -> each.client().equals(producer.name()) && isProduce(each))
                        .toList();
        List<PartitionUse> uses = PartitionUse.ofProducer(scene, producer);
        List<Exchange> all = new ArrayList<>();
        for (NodeView broker : scene.brokers()) {
            int node = broker.id();
            List<TopicPartition> ids =
                    uses.stream().filter(use -> use.node() == node).map(PartitionUse::id).toList();
            Attempt first = new Attempt(node, ids, Delivery.Result.WAITING, "", 1);
            int held = (int) frames.stream().filter(each -> each.to() == node).count();
            List<TopicPartition> unreachable = new Addresses(scene, producer).unreachable(node);
            if (frames.stream().anyMatch(each -> each.from() == node)) {
                Attempt last = newestAt(producer.delivery(), node);
                Attempt answered =
                        new Attempt(node, ids, last.result(), "", last.number())
                                .withError(last.error(), last.injected());
                all.add(new Exchange(producer, Kind.ANSWER_HELD, answered, 0));
            } else if (held > 0) {
                all.add(new Exchange(producer, Kind.REQUEST_HELD, first, held));
            } else if (!ids.isEmpty() && isCut(scene, producer.name(), node)) {
                all.add(new Exchange(producer, Kind.CUT, first, 0));
            } else if (!unreachable.isEmpty()) {
                Attempt tried = new Attempt(node, unreachable, Delivery.Result.WAITING, "", 1);
                all.add(new Exchange(producer, Kind.WRONG_ADDRESS, tried, 0));
            } else if (!ids.isEmpty()) {
                throttled(scene, producer, first).ifPresent(all::add);
            }
        }
        return all;
    }

    private static Optional<Exchange> throttled(
            StageScene scene, ClientView producer, Attempt next) {
        Produced totals = producer.produced();
        return scene
                .snapshot()
                .throttling()
                .pauses(producer.name(), QuotaKey.PRODUCER_BYTE_RATE)
                .stream()
                .map(Throttling.Client::last)
                .filter(last ->
                        last.node() == next.node() && (totals == null || totals.pending() > 0))
                .findFirst()
                .map(last -> new Exchange(producer, Kind.THROTTLED, next, 0, last.throttleMs()));
    }

    private static Attempt newestAt(Delivery delivery, int node) {
        return delivery.attempts().reversed().stream()
                .filter(each -> each.node() == node)
                .findFirst()
                .orElse(new Attempt(node, List.of(), Delivery.Result.WAITING, "", 1));
    }

    /// Whether a client may not use a topic. Then its wire ends before the broker.
    public static boolean isDenied(StageScene scene, String client, String topic) {
        return switch (scene.snapshot().rights().denials().get(client)) {
            case Denial.OfRight right ->
                    right.isOfTopic(topic) || !right.resourceType().equals(AclRule.TOPIC);
            case Denial.OfLogin _ -> true;
            case null -> false;
        };
    }

    public static boolean isProduce(Held frame) {
        return RequestApi.of(frame.apiKey()) == RequestApi.PRODUCE
                && (frame.from() == Event.OUTSIDE || frame.to() == Event.OUTSIDE);
    }

    public static boolean isCut(StageScene scene, String client, int node) {
        return scene.snapshot()
                .traffic()
                .faults()
                .isCut(NumberedName.endOf(client), LinkEnd.of(node));
    }

    public int node() {
        return attempt.node();
    }

    public List<TopicPartition> partitions() {
        return attempt.partitions();
    }

    /// Kafka's name of the error in the answer; empty for none.
    String error() {
        return attempt.error();
    }

    boolean isRepeat() {
        return attempt.isRepeat();
    }

    /// The label above the wire; empty for none.
    public String request() {
        if (kind == Kind.METADATA) {
            return say("asks: who leads?");
        }
        return isRepeat() ? say("sent again") : "";
    }

    /// Whether the cells of the records are drawn on the wire. In a topic with several partitions
    /// the stage does not know which records a request has.
    public boolean showsRecords(StageScene scene) {
        TopicView topic = scene.snapshot().topic(producer.topic());
        Produced totals = Objects.requireNonNullElse(producer.produced(), Produced.NOTHING);
        return topic != null
                && kind != Kind.METADATA
                && topic.partitions().size() == 1
                && producer.delivery().records() > 0
                && (kind != Kind.CUT || totals.pending() > 0)
                && (isRepeat() || !kind.stopsAnswer());
    }

    /// Whether several requests are held, each with one batch.
    public boolean holdsBatches(StageScene scene) {
        return kind == Kind.REQUEST_HELD
                && held > 1
                && partitions().size() == 1
                && scene.explains(Term.BATCH);
    }

    /// The label of the barrier; empty for none.
    public String barrier(StageScene scene) {
        return switch (kind) {
            case CUT -> say("no connection");
            case WRONG_ADDRESS -> say("wrong address: nobody listens");
            case REQUEST_HELD -> holdsBatches(scene) ? say("%s batches held", held) : say("held");
            case THROTTLED -> say("must wait %s", Durations.of(pauseMs));
            case REQUEST_LOST -> say("never arrived");
            case UNANSWERED ->
                    producer.delivery().hasFailed()
                            ? say("no answer: it may be stored")
                            : say("no answer");
            case ANSWER_HELD -> say("answer held");
            case ANSWER_LOST -> say("answer lost");
            case WAITING, REFUSED, UNCONFIRMED, STORED, METADATA -> "";
        };
    }

    /// The label for the broker's answer, or for the producer's wait; empty for neither.
    public String answer(StageScene scene) {
        if (!error().isEmpty()) {
            return UnknownOutcome.isUnknownAfter(error()) ? unconfirmed() : refusal(scene);
        }
        return switch (kind) {
            case WAITING -> say("no answer yet");
            case ANSWER_LOST -> producer.inApp() ? say("stored") : "";
            case STORED -> stored();
            case METADATA -> say("broker %s leads", attempt.leader());
            case ANSWER_HELD,
                    CUT,
                    WRONG_ADDRESS,
                    REQUEST_HELD,
                    THROTTLED,
                    REQUEST_LOST,
                    UNANSWERED,
                    REFUSED,
                    UNCONFIRMED ->
                    "";
        };
    }

    private String stored() {
        if (attempt.storedAt() != Attempt.UNKNOWN) {
            return say("had it already");
        }
        return attempt.number() == 2 ? say("2nd try: stored") : say("stored");
    }

    private String notTheLeader(StageScene scene) {
        if (scene.explains(Term.METADATA) && attempt.leader() >= 0) {
            return say("broker %s leads", attempt.leader());
        }
        return scene.explains(Term.LEADER) ? say("not the leader") : "";
    }

    /// The label for an error with an unknown outcome. An injected error has its own label, because
    /// the broker then stores nothing.
    private String unconfirmed() {
        return attempt.injected()
                ? say("not confirmed: %s", say("injected error"))
                : say(UnknownOutcome.message(error()));
    }

    private String refusal(StageScene scene) {
        if (attempt.injected()) {
            return say("refused: %s", say("injected error"));
        }
        String why =
                switch (error()) {
                    case "NOT_LEADER_OR_FOLLOWER" -> notTheLeader(scene);
                    case "NOT_ENOUGH_REPLICAS" ->
                            scene.explains(Term.REPLICA) ? say("not enough replicas") : "";
                    case "INVALID_PRODUCER_EPOCH", "PRODUCER_FENCED" ->
                            scene.explains(Term.FENCED_PRODUCER) ? say("old epoch") : "";
                    case "MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE" -> say("too large");
                    case "OUT_OF_ORDER_SEQUENCE_NUMBER" -> say("wrong order");
                    default -> "";
                };
        return why.isEmpty() ? say("refused") : say("refused: %s", why);
    }

    public Colour answerColour() {
        if (!error().isEmpty()) {
            return ErrorLook.of(error()).textColour();
        }
        if (kind() == Kind.METADATA) {
            return Colour.ACCENT;
        }
        return kind() == Kind.WAITING ? Colour.WARNING_TEXT : Colour.GOOD_TEXT;
    }

    /// The warning colour for a held or throttled exchange, which loses nothing; otherwise the
    /// danger colour.
    public Colour barrierColour() {
        return kind == Kind.REQUEST_HELD || kind == Kind.ANSWER_HELD || kind == Kind.THROTTLED
                ? Colour.WARNING_TEXT
                : Colour.DANGER_TEXT;
    }

    /// The subjects of the exchange's signs: the producer, the broker and the replicas.
    public Subject[] subjects() {
        return Stream.concat(
                        Stream.of(
                                new Subject.OfClient(producer.name()), new Subject.OfNode(node())),
                        partitions().stream()
                                .map(id ->
                                        new Subject.OfReplica(id.topic(), id.partition(), node())))
                .toArray(Subject[]::new);
    }

    /// The id of one of its signs.
    public String id(String sign) {
        return sign + "-" + producer.name() + "@" + node() + (kind.isBroken() ? "-before" : "");
    }
}
