package dev.vitrine.model.projection.news;

import static dev.vitrine.model.projection.news.PhaseWords.brokers;
import static dev.vitrine.model.projection.news.PhaseWords.joined;
import static dev.vitrine.model.projection.news.PhaseWords.limitMs;
import static dev.vitrine.model.projection.news.PhaseWords.name;
import static dev.vitrine.model.projection.news.PhaseWords.names;
import static dev.vitrine.model.projection.news.PhaseWords.partitions;
import static dev.vitrine.model.projection.news.PhaseWords.receivers;
import static dev.vitrine.model.projection.news.PhaseWords.senders;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The sentences of a failover, a broker's return and an election.
record BrokerPhases(Episode episode, Phase phase, Snapshot now) {
    /// Kafka's default of `broker.session.timeout.ms`.
    private static final long KAFKAS_SESSION_MS = 9_000;

    /// One sentence for a failover that begins with this phase.
    Optional<Message> summary() {
        return cause().map(cause ->
                phase.movesOfPartitions().isEmpty()
                        ? ofFollower(cause)
                        : Message.of(
                                "%s, so the controller must choose a new leader for %s.",
                                cause, partitions(phase.moves())));
    }

    private Optional<Message> cause() {
        int broker = episode.broker();
        return Optional.ofNullable(
                switch (phase.step()) {
                    case BROKER_DIES -> Message.of("Broker %s is dead", broker);
                    case BROKER_STOPS -> Message.of("Broker %s stops", broker);
                    case BROKER_PAUSES -> Message.of("Broker %s is paused", broker);
                    case BROKER_IS_CUT_OFF -> Message.of("Broker %s is cut off", broker);
                    default -> null;
                });
    }

    private Message ofFollower(Message cause) {
        if (phase.detail() instanceof PhaseDetail.Leaderless(List<TopicPartition> ids)) {
            return Message.of("%s, and no leader works for %s.", cause, NameLists.of(ids));
        }
        return phase.moves().isEmpty()
                ? Message.of("%s. It is no leader.", cause)
                : Message.of(
                        "%s, so the group %s needs a new coordinator.",
                        cause, groups(phase.moves()));
    }

    private static Message groups(List<Move> moves) {
        return names(moves.stream().map(Move::subject).toList());
    }

    PhaseText text() {
        int broker = episode.broker();
        Message partitions = partitions(phase.moves());
        boolean leads = !phase.movesOfPartitions().isEmpty();
        return switch (phase.step()) {
            case BROKER_DIES, BROKER_PAUSES -> down(cause().orElseThrow());
            case BROKER_STOPS -> stopping(broker);
            case BROKER_IS_CUT_OFF ->
                    new PhaseText(
                            Message.of("Broker %s is cut off from the other brokers.", broker),
                            leads
                                    ? Message.of(
                                            "It still runs, and still believes that it leads %s.",
                                            partitions)
                                    : Message.of("It still runs, but it can no longer copy."));
            case BROKER_IS_SILENT ->
                    new PhaseText(
                            Message.of("Broker %s does not answer.", broker),
                            leads
                                    ? Message.of("It was the leader of %s.", partitions)
                                    : Message.EMPTY);
            case NEW_CONTROLLER -> newController();
            case NO_HEARTBEAT -> noHeartbeat(broker);
            case DECISION -> decision();
            case CLIENTS_FOLLOW -> leads ? clientsFollow() : membersFollow();
            case BROKER_RETURNS -> back(broker);
            case TRUNCATION ->
                    new PhaseText(
                            Message.of(
                                    "Broker %s deletes records of %s that the leader does not"
                                            + " have.",
                                    broker, partitions),
                            Message.of(
                                    "The answer to its fetch says where the two logs part. A"
                                            + " follower must have the same log as its leader."));
            case COPYING ->
                    new PhaseText(
                            Message.of("Broker %s copies the records that it has missed.", broker),
                            Message.of("It fetches them from the leaders, as each follower does."));
            case IN_SYNC ->
                    new PhaseText(Message.of("Broker %s is in sync again.", broker), whyInSync());
            default -> throw new IllegalArgumentException("no step of a broker: " + phase.step());
        };
    }

    Message whyInSync() {
        return now.isWatched()
                ? Message.EMPTY
                : Message.of(
                        "It has caught up, so the leader has asked the controller to count it. Now"
                                + " it could take over.");
    }

    private PhaseText down(Message cause) {
        int broker = episode.broker();
        Message controller =
                Message.of(
                        phase.authority() == broker
                                ? "It was also the controller, the server that chooses the leaders."
                                : phase.authority() < 0
                                        ? "The controller is the server that chooses the leaders."
                                                + " There is none now."
                                        : "The controller is the server that chooses the leaders."
                                                + " It has not noticed anything yet.");
        List<Move> groups = phase.movesOfGroups();
        if (phase.movesOfPartitions().isEmpty()) {
            return new PhaseText(
                    ofFollower(cause), groups.isEmpty() ? controller : whoCoordinates());
        }
        return new PhaseText(
                Message.of("%s, so nobody can write or read %s.", cause, partitions(phase.moves())),
                controller,
                groups.isEmpty()
                        ? Message.EMPTY
                        : Message.of(
                                "Broker %s was the coordinator of %s.", broker, groups(groups)));
    }

    private static Message whoCoordinates() {
        return Message.of(
                "A group's coordinator is the leader of one partition of __consumer_offsets.");
    }

    private PhaseText stopping(int broker) {
        if (!phase.arrows(Arrow.Kind.WANTS_TO_STOP).isEmpty()) {
            return new PhaseText(
                    Message.of("Broker %s tells the controller that it wants to stop.", broker),
                    Message.of(
                            "The controller is the server that chooses the leaders. It need not"
                                    + " wait for a time-out."));
        }
        return new PhaseText(
                Message.of("Broker %s begins to stop.", broker),
                Message.of(
                        phase.authority() == broker
                                ? "It is also the controller, the server that chooses the leaders."
                                : "The controller is the server that chooses the leaders."));
    }

    private PhaseText newController() {
        Snapshot.NodeView node = now.node(phase.authority());
        Message winner =
                Message.of(
                        node != null && node.broker() ? "Broker %s" : "Node %s", phase.authority());
        if (phase.arrows(Arrow.Kind.VOTE).isEmpty()) {
            return new PhaseText(
                    Message.of("%s is elected as the new controller.", winner),
                    Message.of("Without a controller, nobody could choose a new leader."));
        }
        return new PhaseText(
                Message.of(
                        "%s asks for votes, gets a majority, and is the new controller.", winner),
                Message.of(
                        "Nothing is handed over. Each controller has its own copy of the"
                                + " metadata."));
    }

    private PhaseText noHeartbeat(int broker) {
        long limitMs = limitMs(phase.why());
        return new PhaseText(
                Message.of("The controller waits for a heartbeat from broker %s.", broker),
                joined(
                        Message.of(
                                "A heartbeat is a message that says “I am alive”. The controller"
                                        + " waits at most %s s.",
                                Draft.seconds(limitMs)),
                        limitMs == KAFKAS_SESSION_MS
                                ? Message.EMPTY
                                : Message.of(
                                        "Kafka's default is %s s.",
                                        Draft.seconds(KAFKAS_SESSION_MS))));
    }

    private PhaseText decision() {
        List<Move> moves = phase.movesOfPartitions();
        if (moves.isEmpty()) {
            return phase.moves().isEmpty() ? withoutMoves() : coordinatorDecision();
        }
        List<Move> led = withSuccessor(moves);
        List<Move> unled = moves.stream().filter(each -> each.to() == null).toList();
        Message none = Message.of("The controller finds no new leader for %s.", partitions(unled));
        if (led.isEmpty()) {
            return new PhaseText(
                    none, Message.of("No other broker that is in sync can take over."));
        }
        List<Subject> leaders = successors(led);
        Message text =
                leaders.size() == 1
                        ? Message.of(
                                "The controller makes broker %s the leader of %s.",
                                name(leaders.getFirst()), partitions(led))
                        : Message.of("The controller chooses new leaders for %s.", partitions(led));
        List<Move> unclean = elected(Episode.Election.UNCLEAN);
        List<Move> last = elected(Episode.Election.LAST_LEADER);
        if (!unclean.isEmpty()) {
            return new PhaseText(
                    text,
                    Message.of(
                            "The new leader of %s was not in sync, so records may be lost.",
                            partitions(unclean)));
        } else if (!last.isEmpty()) {
            return new PhaseText(
                    text,
                    Message.of(
                            "It was the last leader of %s. It lacks records only if its crash has"
                                    + " lost unflushed data.",
                            partitions(last)));
        } else if (!unled.isEmpty()) {
            return new PhaseText(text, none);
        }
        // A watched cluster does not say whether an election was clean.
        Message rule =
                now.isWatched()
                        ? Message.EMPTY
                        : Message.of("Only a broker with all readable records may take over.");
        List<Move> groups = withSuccessor(phase.movesOfGroups());
        return new PhaseText(
                text,
                joined(rule, spread()),
                groups.isEmpty()
                        ? Message.EMPTY
                        : Message.of(
                                "Broker %s becomes the coordinator of %s.",
                                name(successors(groups).getFirst()),
                                name(groups.getFirst().subject())));
    }

    private Message spread() {
        return phase.arrows(Arrow.Kind.DECISION).isEmpty()
                ? Message.EMPTY
                : Message.of("The brokers fetch this decision.");
    }

    private List<Move> elected(Episode.Election how) {
        return phase.moves().stream().filter(each -> each.election() == how).toList();
    }

    private PhaseText withoutMoves() {
        if (episode.kind() == Episode.Kind.FAILOVER
                || phase.why() instanceof Reason.BrokerFenced
                || phase.why() instanceof Reason.BrokerRestarted) {
            return new PhaseText(
                    Message.of("The controller no longer counts on broker %s.", episode.broker()),
                    joined(Message.of("The leaders no longer wait for its copies."), spread()));
        }
        return new PhaseText(
                Message.of("The controller changes the leaders of Kafka's own topics."), spread());
    }

    private PhaseText coordinatorDecision() {
        List<Move> led = withSuccessor(phase.moves());
        if (led.isEmpty()) {
            return new PhaseText(
                    Message.of(
                            "The controller finds no new coordinator for %s.",
                            groups(phase.moves())),
                    whoCoordinates());
        }
        Subject first = successors(led).getFirst();
        return new PhaseText(
                Message.of(
                        "The controller makes broker %s the coordinator of %s.",
                        name(first),
                        groups(led.stream().filter(each -> first.equals(each.to())).toList())),
                whoCoordinates());
    }

    private static List<Move> withSuccessor(List<Move> moves) {
        return moves.stream().filter(each -> each.to() != null).toList();
    }

    private static List<Subject> successors(List<Move> moves) {
        return moves.stream().flatMap(each -> Stream.ofNullable(each.to())).distinct().toList();
    }

    private PhaseText clientsFollow() {
        List<Arrow> questions = phase.arrows(Arrow.Kind.WHO_LEADS);
        List<Arrow> refusals = phase.arrows(Arrow.Kind.NOT_LEADER);
        List<Arrow> requests =
                phase.arrows().stream()
                        .filter(each ->
                                each.kind() == Arrow.Kind.WRITE || each.kind() == Arrow.Kind.FETCH)
                        .toList();
        List<Subject> senders = senders(requests);
        Message turn =
                Message.of("%s {2$turns|turn} to the new leader.", names(senders), senders.size());
        Message rule = Message.of("Each broker knows all leaders. Nobody has to restart a client.");
        Message members =
                phase.arrows(Arrow.Kind.COORDINATOR).isEmpty()
                        ? Message.EMPTY
                        : membersFollow().text();
        if (!questions.isEmpty()) {
            List<Subject> askers = senders(questions);
            return new PhaseText(
                    Message.of(
                            "%s {3$asks|ask} %s who leads now.",
                            names(askers), brokers(receivers(questions)), askers.size()),
                    senders.isEmpty()
                            ? rule
                            : joined(Message.of("Each broker knows all leaders."), turn),
                    members);
        } else if (!refusals.isEmpty()) {
            return new PhaseText(
                    Message.of(
                            "%s {3$learns|learn} from %s that it is no longer the leader.",
                            names(receivers(refusals)),
                            brokers(senders(refusals)),
                            receivers(refusals).size()),
                    senders.isEmpty()
                            ? Message.EMPTY
                            : joined(Message.of("That answer also names the new leader."), turn),
                    members);
        }
        return new PhaseText(
                senders.isEmpty()
                        ? Message.of(
                                "%s {2$knows|know} the new leader.",
                                names(phase.actors()), phase.actors().size())
                        : turn,
                rule,
                members);
    }

    private PhaseText membersFollow() {
        List<Arrow> questions = phase.arrows(Arrow.Kind.WHO_COORDINATES);
        List<Subject> askers = senders(questions);
        return new PhaseText(
                questions.isEmpty()
                        ? Message.of(
                                "The members of %s turn to their new coordinator.",
                                groups(phase.moves()))
                        : Message.of(
                                "%s {3$asks|ask} %s who the coordinator is now.",
                                names(askers), brokers(receivers(questions)), askers.size()),
                Message.of(
                        "The new coordinator has read the members and the committed offsets from"
                                + " its log."));
    }

    private PhaseText back(int broker) {
        List<Move> led =
                phase.moves().stream()
                        .filter(each -> each.from() != null && each.from().equals(each.to()))
                        .toList();
        if (!led.isEmpty()) {
            return new PhaseText(
                    Message.of("Broker %s is back.", broker),
                    Message.of(
                            "No controller has replaced it, so it still counts as the leader of"
                                    + " %s.",
                            partitions(led)));
        }
        return phase.moves().stream().anyMatch(each -> each.from() != null)
                ? new PhaseText(
                        Message.of("Broker %s is back, and starts as a follower.", broker),
                        Message.of("It must catch up before it may lead again."))
                : new PhaseText(Message.of("Broker %s is back.", broker), Message.EMPTY);
    }
}
