package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Detects faults that have no effect, because no frame ever takes their route.
///
/// [Fault#parse] does not use this check: a recording with such a fault must stay readable.
public record IdleFaults(IntPredicate isBroker, IntPredicate isController) {
    /// For a cluster whose nodes are not known yet.
    public static final IdleFaults ANY_ROLES = new IdleFaults(_ -> true, _ -> true);

    private static final Set<String> NOT_SERVED =
            names(
                    """
                    LEADER_AND_ISR STOP_REPLICA UPDATE_METADATA CONTROLLED_SHUTDOWN FETCH_SNAPSHOT
                    CONTROLLER_REGISTRATION ASSIGN_REPLICAS_TO_DIRS ADD_RAFT_VOTER REMOVE_RAFT_VOTER
                    UPDATE_RAFT_VOTER STREAMS_GROUP_HEARTBEAT STREAMS_GROUP_DESCRIBE
                    STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE UNREGISTER_CONTROLLER
                    """);

    /// The APIs that only nodes send, and only to controllers.
    private static final Set<String> ONLY_TO_CONTROLLERS =
            names(
                    """
                    VOTE BEGIN_QUORUM_EPOCH END_QUORUM_EPOCH ALTER_PARTITION ENVELOPE
                    BROKER_REGISTRATION BROKER_HEARTBEAT ALLOCATE_PRODUCER_IDS
                    """);

    private static final Set<String> ALSO_TO_CONTROLLERS =
            names(
                    """
                    FETCH API_VERSIONS CREATE_TOPICS DELETE_TOPICS DESCRIBE_ACLS CREATE_ACLS
                    DELETE_ACLS ALTER_CONFIGS CREATE_PARTITIONS ELECT_LEADERS
                    INCREMENTAL_ALTER_CONFIGS ALTER_PARTITION_REASSIGNMENTS
                    LIST_PARTITION_REASSIGNMENTS ALTER_CLIENT_QUOTAS ALTER_USER_SCRAM_CREDENTIALS
                    DESCRIBE_QUORUM UPDATE_FEATURES DESCRIBE_CLUSTER UNREGISTER_BROKER
                    """);

    /// All APIs that a broker sends to the broker listener of another broker.
    private static final Set<String> BETWEEN_BROKERS =
            names(
                    """
                    FETCH LIST_OFFSETS ADD_PARTITIONS_TO_TXN WRITE_TXN_MARKERS
                    INITIALIZE_SHARE_GROUP_STATE READ_SHARE_GROUP_STATE WRITE_SHARE_GROUP_STATE
                    DELETE_SHARE_GROUP_STATE READ_SHARE_GROUP_STATE_SUMMARY
                    """);

    /// The direction of a request that a route may mean.
    private record Request(LinkEnd asker, LinkEnd asked) {}

    private static Set<String> names(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    /// Whether a listener of Vitrine's nodes answers an API.
    public static boolean isServed(String api, boolean atController) {
        return atController
                ? ONLY_TO_CONTROLLERS.contains(api) || ALSO_TO_CONTROLLERS.contains(api)
                : !ONLY_TO_CONTROLLERS.contains(api) && !NOT_SERVED.contains(api);
    }

    /// Explains why a fault has no effect, and how to correct it. Empty for any other fault, and
    /// for each repair.
    public Optional<Message> why(Fault fault) {
        Optional<Message> reason =
                switch (fault) {
                    case Fault.Hold(Route route) -> why(route, false);
                    case Fault.Deliver(Route route) -> why(route, false);
                    case Fault.Swallow(Route route) -> why(route, false);
                    case Fault.Fail it when it.times() != 0 -> why(it.route(), false);
                    case Fault.Delay it when it.msMax() != 0 -> why(it.route(), true);
                    case Fault.Drop(Route route) -> why(route, true);
                    case Fault.OfLinks _, Fault.OfFrame _, Fault.OfNode _ -> Optional.empty();
                };
        return reason.map(it -> Message.of("this fault would do nothing: %s", it));
    }

    /// @param meansAnswers whether the route also covers the responses that travel in its direction
    private Optional<Message> why(Route route, boolean meansAnswers) {
        List<Request> requests =
                Stream.of(
                                new Request(route.from(), route.to()),
                                new Request(route.to(), route.from()))
                        .limit(meansAnswers || route.to().isClient() ? 2 : 1)
                        .filter(each -> !each.asked.isClient())
                        .toList();
        return ofApi(route, requests).or(() -> ofRoles(route, requests));
    }

    private static Optional<Message> ofApi(Route route, List<Request> requests) {
        String api = route.api();
        if (api.isEmpty()) {
            return Optional.empty();
        }
        boolean nodesAsk = requests.stream().anyMatch(each -> !each.asker.isClient());
        boolean clientsAsk =
                requests.stream()
                        .anyMatch(each -> each.asker.isClient() || each.asker.equals(LinkEnd.ANY));
        if (NOT_SERVED.contains(api)) {
            return Optional.of(Message.of("nobody sends %s in Vitrine; choose another API", api));
        }
        if (ONLY_TO_CONTROLLERS.contains(api) && !nodesAsk) {
            return Optional.of(
                    Message.of("only nodes send %s; write any->any controller as the link", api));
        }
        if (!isServed(api, route.toController())) {
            return Optional.of(
                    route.toController()
                            ? Message.of(
                                    "%s goes only to brokers; leave out the word controller", api)
                            : Message.of(
                                    "%s goes only to controllers; write controller after the link",
                                    api));
        }
        return clientsAsk || route.toController() || BETWEEN_BROKERS.contains(api)
                ? Optional.empty()
                : Optional.of(
                        Message.of(
                                "only clients send %s; write clients->any as the link, or"
                                        + " any->clients for the answers",
                                api));
    }

    /// Reports a route whose target node lacks the needed role, broker or controller. A route
    /// without an API or a listener covers both listeners, so it always passes.
    private Optional<Message> ofRoles(Route route, List<Request> requests) {
        IntPredicate listens = route.toController() ? isController : isBroker;
        Predicate<Request> arrives =
                each -> each.asked.equals(LinkEnd.ANY) || listens.test(each.asked.node());
        if ((route.api().isEmpty() && !route.toController())
                || requests.isEmpty()
                || requests.stream().anyMatch(arrives)) {
            return Optional.empty();
        }
        int node = requests.getFirst().asked.node();
        return Optional.of(
                route.toController()
                        ? Message.of("node %s is not a controller; choose one that is", node)
                        : Message.of("node %s is not a broker; choose one that is", node));
    }
}
