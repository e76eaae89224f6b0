package dev.vitrine.model.projection.news;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The text that the window shows during a phase of an episode.
///
/// @param text the main sentence, which names the actor and the action
/// @param more explains a term or a consequence; may be empty
/// @param aside explains how a failover affects a group's coordinator; may be empty
public record PhaseText(Message text, Message more, Message aside) {

    private static final Set<String> EAGER_ASSIGNORS = Set.of("range", "roundrobin", "sticky");

    /// The maximum number of new partition owners that a sentence names.
    private static final int OWNERS_MAX = 3;

    private PhaseText(Message text, Message more) {
        this(text, more, Message.EMPTY);
    }

    /// The second line followed by the aside, for a reader who knows about groups.
    public Message moreWithAside() {
        return aside.isEmpty()
                ? more
                : more.isEmpty() ? aside : Message.join(" ", List.of(more, aside));
    }

    /// The name of a phase in the row of phases.
    public static Message label(Phase phase) {
        List<Move> moves = phase.movesOfPartitions();
        return switch (phase.step()) {
            case BROKER_DIES -> Message.of(moves.isEmpty() ? "A broker dies" : "The leader dies");
            case DECISION ->
                    Message.of(
                            moves.isEmpty()
                                    ? "Out of sync"
                                    : withLeader(moves).isEmpty() ? "No leader" : "A new leader");
            case CLIENTS_FOLLOW ->
                    phase.isPartial() ? Message.of("Some clients follow") : label(phase.step());
            default -> label(phase.step());
        };
    }

    /// The name of a step in the row of phases, before its phase has begun.
    public static Message label(Step step) {
        return Message.of(
                switch (step) {
                    case BROKER_DIES -> "A broker dies";
                    case BROKER_STOPS -> "A broker stops";
                    case BROKER_PAUSES -> "A broker is paused";
                    case BROKER_IS_CUT_OFF -> "A broker is cut off";
                    case BROKER_IS_SILENT -> "No answer";
                    case NEW_CONTROLLER -> "A new controller";
                    case NO_HEARTBEAT, MEMBER_IS_MISSED -> "No heartbeat";
                    case DECISION -> "A new leader";
                    case CLIENTS_FOLLOW -> "The clients follow";
                    case BROKER_RETURNS -> "A broker is back";
                    case TRUNCATION -> "It deletes";
                    case COPYING -> "It copies";
                    case IN_SYNC -> "In sync again";
                    case MEMBER_JOINS -> "A member joins";
                    case MEMBER_REJOINS -> "A member asks";
                    case TOPIC_CHANGES -> "A topic changes";
                    case MEMBER_LEAVES -> "A member leaves";
                    case MEMBER_IS_REMOVED -> "A member is removed";
                    case REVOCATION -> "Members revoke";
                    case ASSIGNMENT -> "New assignment";
                    case READING -> "Reading resumes";
                });
    }

    /// One sentence for a whole episode. It needs only the first phase.
    public static PhaseText of(Episode episode, Snapshot now) {
        Phase first = episode.phases().getFirst();
        Message who = actors(first);
        int count = first.actors().size();
        String group = episode.group();
        Message text =
                switch (first.step()) {
                    case BROKER_DIES ->
                            failure(Message.of("Broker %s is dead", episode.broker()), first);
                    case BROKER_STOPS ->
                            failure(Message.of("Broker %s stops", episode.broker()), first);
                    case BROKER_PAUSES ->
                            failure(Message.of("Broker %s is paused", episode.broker()), first);
                    case BROKER_IS_CUT_OFF ->
                            failure(Message.of("Broker %s is cut off", episode.broker()), first);
                    case MEMBER_JOINS ->
                            Message.of(
                                    "%s {3$joins|join} the group %s, and {3$waits|wait} for an"
                                            + " assignment.",
                                    who, group, count);
                    case MEMBER_LEAVES ->
                            Message.of(
                                    "%s {3$leaves|leave} the group %s, so the group rebalances.",
                                    who, group, count);
                    case MEMBER_IS_MISSED ->
                            Message.of(
                                    "%s {3$sends|send} no heartbeat, so the group %s will"
                                            + " rebalance.",
                                    who, group, count);
                    default -> of(episode, first, now).text;
                };
        return new PhaseText(text, Message.EMPTY);
    }

    private static Message failure(Message cause, Phase first) {
        return first.movesOfPartitions().isEmpty()
                ? Message.of("%s. It is no leader, so no leader has to change.", cause)
                : Message.of(
                        "%s, so the controller must choose a new leader for %s.",
                        cause, partitions(first.moves()));
    }

    /// @param now a snapshot from the beginning of the phase, or later
    public static PhaseText of(Episode episode, Phase phase, Snapshot now) {
        int broker = episode.broker();
        String group = episode.group();
        Message who = actors(phase);
        int count = phase.actors().size();
        Message partitions = partitions(phase.moves());
        Message coordinator =
                Message.of(
                        "The coordinator is the broker that keeps the list of the group's"
                                + " members.");
        return switch (phase.step()) {
            case BROKER_DIES ->
                    down(phase, broker, Message.of("Broker %s is dead", broker), partitions);
            case BROKER_PAUSES ->
                    down(phase, broker, Message.of("Broker %s is paused", broker), partitions);
            case BROKER_STOPS ->
                    new PhaseText(
                            Message.of(
                                    "Broker %s tells the controller that it wants to stop.",
                                    broker),
                            Message.of(
                                    "The controller is the server that chooses the leaders. It can"
                                            + " act at once."));
            case BROKER_IS_CUT_OFF ->
                    new PhaseText(
                            Message.of("Broker %s is cut off from the other brokers.", broker),
                            phase.movesOfPartitions().isEmpty()
                                    ? Message.of("It still runs, but it can no longer copy.")
                                    : Message.of(
                                            "It still runs, and still believes that it leads %s.",
                                            partitions));
            case BROKER_IS_SILENT ->
                    new PhaseText(
                            Message.of("Broker %s does not answer.", broker),
                            phase.movesOfPartitions().isEmpty()
                                    ? Message.EMPTY
                                    : Message.of("It was the leader of %s.", partitions));
            case NEW_CONTROLLER ->
                    new PhaseText(
                            Message.of(
                                    isBroker(phase.authority(), now)
                                            ? "Broker %s is elected as the new controller."
                                            : "Node %s is elected as the new controller.",
                                    phase.authority()),
                            Message.of("Without a controller, nobody could choose a new leader."));
            case NO_HEARTBEAT ->
                    new PhaseText(
                            Message.of(
                                    "The controller waits for a heartbeat from broker %s.", broker),
                            Message.of(
                                    "A heartbeat is a message that says “I am alive”. The"
                                            + " controller waits at most %s s.",
                                    limit(phase.why())));
            case DECISION -> decision(episode, phase, now);
            case CLIENTS_FOLLOW ->
                    new PhaseText(
                            Message.of(
                                    "%s {2$learns|learn} who leads now, and {2$turns|turn} to the"
                                            + " new leader.",
                                    who, count),
                            Message.of(
                                    "A client can ask any broker who the leader is. Nobody has to"
                                            + " restart the client."));
            case BROKER_RETURNS ->
                    phase.moves().stream()
                                    .anyMatch(each ->
                                            each.from() != null && !each.from().equals(each.to()))
                            ? new PhaseText(
                                    Message.of(
                                            "Broker %s is back, and starts as a follower.", broker),
                                    Message.of("It must catch up before it may lead again."))
                            : new PhaseText(
                                    Message.of("Broker %s is back.", broker), Message.EMPTY);
            case TRUNCATION ->
                    new PhaseText(
                            Message.of(
                                    "Broker %s deletes records of %s that the leader does not"
                                            + " have.",
                                    broker, partitions),
                            Message.of("A follower must have the same log as its leader."));
            case COPYING ->
                    new PhaseText(
                            Message.of("Broker %s copies the records that it has missed.", broker),
                            Message.of("It fetches them from the leaders, as each follower does."));
            case IN_SYNC ->
                    new PhaseText(
                            Message.of("Broker %s is in sync again.", broker),
                            Message.of("It has caught up with the leader, so it could take over."));
            case MEMBER_JOINS ->
                    new PhaseText(
                            Message.of(
                                    "%s {3$asks|ask} the coordinator to join the group %s.",
                                    who, group, count),
                            coordinator);
            case MEMBER_REJOINS ->
                    new PhaseText(
                            Message.of(
                                    "%s {2$asks|ask} the coordinator for another assignment.",
                                    who, count),
                            coordinator);
            case TOPIC_CHANGES ->
                    new PhaseText(
                            Message.of(
                                    "The coordinator notices that the topic %s has changed.", who),
                            coordinator);
            case MEMBER_LEAVES ->
                    new PhaseText(
                            Message.of(
                                    "%s {3$tells|tell} the coordinator that {3$it leaves|they"
                                            + " leave} the group %s.",
                                    who, group, count),
                            coordinator);
            case MEMBER_IS_MISSED ->
                    new PhaseText(
                            Message.of("The coordinator waits for a heartbeat from %s.", who),
                            Message.of(
                                    "A member that ends without leaving keeps its partitions until"
                                            + " its session is over."));
            case MEMBER_IS_REMOVED ->
                    new PhaseText(
                            Message.of("The coordinator removes %s from the group %s.", who, group),
                            Message.of(
                                    phase.why() instanceof Reason.RebalanceTimedOut
                                            ? "The rebalance has waited for %s s."
                                            : "No heartbeat has come for %s s.",
                                    limit(phase.why())));
            case REVOCATION -> revocation(phase, now.group(group), partitions, now);
            case ASSIGNMENT -> assignment(phase, now);
            case READING -> reading(phase, now.group(group));
        };
    }

    private static PhaseText down(Phase phase, int broker, Message cause, Message partitions) {

        return new PhaseText(
                phase.movesOfPartitions().isEmpty()
                        ? Message.of("%s. It is no leader.", cause)
                        : Message.of("%s, so nobody can write or read %s.", cause, partitions),
                Message.of(
                        phase.authority() == broker
                                ? "It was also the controller, the server that chooses the leaders."
                                : phase.authority() < 0
                                        ? "The controller is the server that chooses the leaders."
                                                + " There is none now."
                                        : "The controller is the server that chooses the leaders."
                                                + " It has not noticed anything yet."),
                ofGroups(phase)
                        .map(each ->
                                Message.of(
                                        "Broker %s was the coordinator of %s.",
                                        broker, name(each.subject())))
                        .orElse(Message.EMPTY));
    }

    private static PhaseText decision(Episode episode, Phase phase, Snapshot now) {
        List<Move> moves = phase.movesOfPartitions();
        List<Move> led = withLeader(moves);
        List<Move> unled = moves.stream().filter(each -> each.to() == null).toList();
        Message coordinator = newCoordinator(phase);
        if (moves.isEmpty()) {
            return new PhaseText(
                    episode.kind() == Episode.Kind.FAILOVER
                            ? Message.of(
                                    "The controller no longer counts on broker %s.",
                                    episode.broker())
                            : Message.of(
                                    "The controller changes the leaders of Kafka's own topics."),
                    episode.kind() == Episode.Kind.FAILOVER
                            ? Message.of(
                                    "The leaders stay the same. They no longer wait for its"
                                            + " copies.")
                            : Message.EMPTY,
                    coordinator);
        }
        if (led.isEmpty()) {
            return new PhaseText(
                    Message.of("The controller finds no new leader for %s.", partitions(unled)),
                    Message.of("No other broker that is in sync can take over."));
        }
        Message text =
                led.stream().map(Move::to).distinct().count() == 1
                        ? Message.of(
                                "The controller makes broker %s the leader of %s.",
                                name(requireNonNull(led.getFirst().to())), partitions(led))
                        : Message.of("The controller chooses new leaders for %s.", partitions(led));
        List<Move> unclean = led.stream().filter(Move::isUnclean).toList();
        if (!unclean.isEmpty()) {
            return new PhaseText(
                    text,
                    Message.of(
                            "The new leader of %s was not in sync, so records may be lost.",
                            partitions(unclean)));
        } else if (!unled.isEmpty()) {
            return new PhaseText(
                    text,
                    Message.of("The controller finds no new leader for %s.", partitions(unled)));
        }
        // A watched cluster does not say whether an election was clean.
        Message rule =
                now.isWatched()
                        ? Message.EMPTY
                        : Message.of("Only a broker with all readable records may take over.");
        return new PhaseText(text, rule, coordinator);
    }

    private static Optional<Move> ofGroups(Phase phase) {
        return phase.moves().stream()
                .filter(each -> each.subject() instanceof Subject.OfGroup)
                .findFirst();
    }

    private static Message newCoordinator(Phase phase) {
        return ofGroups(phase)
                .filter(each -> each.to() != null)
                .map(each ->
                        Message.of(
                                "Broker %s becomes the coordinator of %s.",
                                name(requireNonNull(each.to())), name(each.subject())))
                .orElse(Message.EMPTY);
    }

    private static PhaseText revocation(
            Phase phase, @Nullable GroupView group, Message partitions, Snapshot now) {
        Message who = actors(phase);
        int count = phase.actors().size();
        boolean isEager =
                group != null
                        && group.protocol() == GroupProtocol.CLASSIC
                        && EAGER_ASSIGNORS.contains(group.assignor());
        if (isEager && !now.isWatched()) {
            return new PhaseText(
                    Message.of("%s {2$gives|give} up all {2$its|their} partitions.", who, count),
                    Message.of("Nobody reads them until they are assigned again."));
        }
        return new PhaseText(
                Message.of("%s {3$gives|give} up %s.", who, partitions, count),
                isEager
                        ? Message.EMPTY
                        : Message.of(
                                "Only partitions that move are given up. The members go on reading"
                                        + " the others."));
    }

    private static PhaseText assignment(Phase phase, Snapshot now) {
        Map<Subject, List<Move>> moved =
                phase.moves().stream()
                        .filter(each -> !Objects.equals(each.from(), each.to()))
                        .collect(
                                Collectors.groupingBy(
                                        each -> requireNonNull(each.to()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        Message owners =
                moved.isEmpty()
                        ? Message.of("No partition gets another owner.")
                        : moved.size() > OWNERS_MAX
                                ? Message.of("%s members get partitions.", moved.size())
                                : Message.join(
                                        " ",
                                        moved.entrySet().stream()
                                                .map(each ->
                                                        Message.of(
                                                                "%s gets %s.",
                                                                name(each.getKey()),
                                                                partitions(each.getValue())))
                                                .toList());
        if (now.isWatched()) {
            return new PhaseText(Message.of("The group has a new assignment."), owners);
        } else if (phase.moves().isEmpty()) {
            return new PhaseText(Message.of("The coordinator sends the assignment."), owners);
        }
        return new PhaseText(
                phase.actors().getFirst() instanceof Subject.OfClient(String leader)
                        ? Message.of(
                                "%s computes the assignment, and the coordinator passes it on.",
                                leader)
                        : Message.of(
                                "The coordinator computes the assignment, and sends it to the"
                                        + " members."),
                owners);
    }

    private static PhaseText reading(Phase phase, @Nullable GroupView group) {
        boolean isShared = group != null && group.isShared();
        boolean continues = phase.moves().stream().allMatch(each -> each.from() != null);
        return new PhaseText(
                Message.of(
                        continues
                                ? "%s {2$continues|continue} at the committed offsets."
                                : "%s {2$begins|begin} to read.",
                        actors(phase),
                        phase.actors().size()),
                Message.of(
                        isShared
                                ? "In a share group, several members read one partition."
                                : "In a group, only one member reads each partition."));
    }

    private static List<Move> withLeader(List<Move> moves) {
        return moves.stream().filter(each -> each.to() != null).toList();
    }

    private static boolean isBroker(int id, Snapshot now) {
        Snapshot.NodeView node = now.node(id);
        return node != null && node.broker();
    }

    private static BigDecimal limit(Reason why) {
        return Draft.seconds(
                switch (why) {
                    case Reason.BrokerSessionTimedOut(long ms) -> ms;
                    case Reason.MemberSessionTimedOut(String _, long ms) -> ms;
                    case Reason.RebalanceTimedOut(Reason.MemberTask _, long ms) -> ms;
                    default -> 0;
                });
    }

    private static Message actors(Phase phase) {
        return NameLists.of(phase.actors().stream().map(PhaseText::name).sorted().toList());
    }

    private static String name(Subject thing) {
        return switch (thing) {
            case Subject.OfNode(int node) -> Integer.toString(node);
            case Subject.OfClient(String client) -> client;
            case Subject.OfGroup(String group) -> group;
            case Subject.OfTopic(String topic) -> topic;
            default -> "";
        };
    }

    private static Message partitions(List<Move> moves) {
        return NameLists.of(
                moves.stream()
                        .flatMap(each -> Stream.ofNullable(each.partition()))
                        .distinct()
                        .sorted()
                        .toList());
    }
}
