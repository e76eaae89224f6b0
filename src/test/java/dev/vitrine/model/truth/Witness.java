package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.engine.broker.NodeState;
import dev.vitrine.engine.broker.NodeState.Replica;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is so at one moment: the memory and the logs of the nodes, the faults in effect, and what
/// each client has sent and got. It uses nothing of `projection`.
final class Witness {
    /// For so long after its end, a fault or an error explains a sign.
    static final long EXCUSE_MS = 30_000;

    private static final Pattern AGE =
            Pattern.compile("(?:for |(?=\\S+ \\w+ ago))(\\d+(?:\\.\\d)?) (s|min)\\b");
    private static final Look.Client UNKNOWN =
            new Look.Client(
                    false,
                    false,
                    new Ledger.Produced(0, 0, 0, 0, 0, 0),
                    new Ledger.Consumed(0, 0, 0, 0, 0, 0),
                    null,
                    List.of());

    final RawHistory history;
    final SentRecords sent;
    final long nowMs;
    final List<Fault> faults;
    private final Map<String, LoggedRecords> logs;
    private final Map<Integer, NodeStatus> nodes;
    private final Map<Integer, NodeState> states;
    private final Map<String, Look.Client> clients;

    Witness(Look look, Map<String, LoggedRecords> logs, RawHistory history, SentRecords sent) {
        this.history = history;
        this.sent = sent;
        this.logs = logs;
        nowMs = look.nowMs();
        faults = look.faults().stream().map(Fault::parse).toList();
        nodes = look.nodes();
        states = look.states();
        clients = look.clients();
    }

    /// Whether a fact of the history is at most [#EXCUSE_MS] old.
    boolean lately(String regex) {
        return history.count(regex, nowMs - EXCUSE_MS) > 0;
    }

    /// Whether a fault was in effect, or a node did not work, within [#EXCUSE_MS].
    boolean hadTrouble() {
        return history.troubledAtMs >= nowMs - EXCUSE_MS
                || lately("fault.*|\\d+ (killed|stopped|paused)");
    }

    /// Whether a partition needs this many in-sync replicas. Kafka never asks for more than there
    /// are.
    boolean needs(String id, int replicas) {
        String set = history.setting(partition(id).topic(), "min.insync.replicas");
        int all = partition(id).replicas().size();
        return set == null ? replicas <= all : replicas == Math.min(all, Integer.parseInt(set));
    }

    /// Whether each "for 5 s" or "2 min ago" in a text is at most the age of the node's state.
    boolean hasAge(int node, String text) {
        long ageMs =
                nowMs
                        - history.lastMs(
                                node + " (started|killed|stopped|paused|resumed|asked to stop)");
        return AGE.matcher(text)
                .results()
                .allMatch(each -> {
                    long unitMs = each.group(2).equals("s") ? 1_000 : 60_000;
                    // The screen's time is that of the last event, which is old if all nodes are
                    // down.
                    return Double.parseDouble(each.group(1)) * unitMs <= ageMs + unitMs;
                });
    }

    Set<Integer> nodes() {
        return nodes.keySet();
    }

    boolean is(int node, NodeStatus.State state) {
        return nodes.containsKey(node) && nodes.get(node).state() == state;
    }

    boolean works(int node) {
        return is(node, NodeStatus.State.RUNNING) || is(node, NodeStatus.State.STOPPING);
    }

    boolean isVoter(int node) {
        return nodes.values().stream()
                .anyMatch(each -> each.node() == node && each.controllerPort() > 0);
    }

    long votersThatWork() {
        return nodes.values().stream()
                .filter(each -> each.controllerPort() > 0 && works(each.node()))
                .count();
    }

    /// Whether a working voter gets the fetches of a majority.
    boolean hasMajority() {
        List<Integer> voters =
                nodes.values().stream()
                        .filter(each -> each.controllerPort() > 0)
                        .map(NodeStatus::node)
                        .toList();
        return voters.stream()
                .filter(this::works)
                .anyMatch(leader ->
                        2
                                        * voters.stream()
                                                .filter(each ->
                                                        each.equals(leader)
                                                                || (works(each)
                                                                        && !blocksFetch(
                                                                                each, leader,
                                                                                true)))
                                                .count()
                                > voters.size());
    }

    boolean canCopy(int follower, Event.PartitionChanged partition) {
        return works(follower)
                && !blocksFetch(follower, partition.leader(), false)
                && !links().holdsPartition(
                                partition.topic(),
                                partition.partition(),
                                follower,
                                partition.leader());
    }

    /// Whether a fault keeps a client from writing to a broker or from reading there.
    boolean blocksClient(String client, int node) {
        LinkEnd from = LinkEnd.ofClient(client);
        LinkEnd to = LinkEnd.of(node);
        return isCut(from, node)
                || Stream.of("PRODUCE", "FETCH")
                        .map(Fault.apiNames()::indexOf)
                        .anyMatch(api ->
                                links().isHeld(api, from, to, false, true)
                                        || links().drop(api, from, to, false) != null
                                        || links().drop(api, to, from, false) != null);
    }

    private boolean blocksFetch(int from, int to, boolean atController) {
        int fetch = Fault.apiNames().indexOf("FETCH");
        return isCut(LinkEnd.of(from), to)
                || links().isHeld(fetch, LinkEnd.of(from), LinkEnd.of(to), atController, true);
    }

    /// Whether a group, or a consumer without one, has got a record of a partition since the look
    /// before.
    boolean getsRecords(String reader, Event.PartitionChanged partition) {
        String id = partition.topic() + "-" + partition.partition();
        return history.groups.containsKey(reader) && history.justRead.contains(reader + " " + id);
    }

    boolean leadsQuorum(int node) {
        return states.containsKey(node) && states.get(node).quorumRole() == Event.QuorumRole.LEADER;
    }

    /// Whether the memory of a node is so. A node that does not answer contradicts nothing.
    boolean node(int node, Predicate<NodeState> isSo) {
        return !states.containsKey(node) || isSo.test(states.get(node));
    }

    NodeStatus status(int node) {
        return Optional.ofNullable(nodes.get(node)).orElseThrow();
    }

    Event.GroupChanged group(String name) {
        return Optional.ofNullable(history.groups.get(name)).orElseThrow();
    }

    /// Whether the leader's record at an offset is so, if the leader has one there.
    boolean record(String id, long offset, Predicate<LoggedRecord> isSo) {
        return records(id, offset).stream()
                .limit(1)
                .filter(each -> each.offset() == offset)
                .allMatch(isSo);
    }

    /// How often the consumers of a group, of the app or not, have got an offset.
    long reads(String group, String id, long offset) {
        return history.reads.getOrDefault(group + " " + id + " " + offset, 0);
    }

    Links links() {
        Links links = Links.CLEAR;
        for (Fault each : faults) {
            links = each instanceof Fault.OfLinks fault ? links.with(fault) : links;
        }
        return links;
    }

    boolean isCut(LinkEnd one, int node) {
        return links().isCut(one, LinkEnd.of(node)) || links().isCut(LinkEnd.of(node), one);
    }

    boolean isCutOff(int node) {
        return nodes().stream().allMatch(other -> other == node || isCut(LinkEnd.of(other), node));
    }

    Event.PartitionChanged partition(String id) {
        return Optional.ofNullable(history.partitions.get(id)).orElseThrow();
    }

    /// Without those of internal topics.
    Stream<Event.PartitionChanged> partitions() {
        return history.partitions.values().stream().filter(each -> !each.topic().startsWith("__"));
    }

    Stream<String> partitionsOf(String topic) {
        return partitions()
                .filter(each -> each.topic().equals(topic))
                .map(each -> topic + "-" + each.partition());
    }

    /// Empty if its node does not answer, or has not heard of it.
    Optional<Replica> replica(String id, int node) {
        return Stream.ofNullable(states.get(node))
                .flatMap(each -> each.replicas().stream())
                .filter(each -> id.equals(each.topic() + "-" + each.partition()))
                .findFirst();
    }

    /// Whether the leader's log is so. A leader that does not answer contradicts nothing.
    boolean log(String id, Predicate<Replica> isSo) {
        return replica(id, partition(id).leader()).map(isSo::test).orElse(true);
    }

    /// The highest end that any log of a partition had.
    long highestEnd(String id) {
        return history.highestEnds.getOrDefault(id, 0L);
    }

    /// Empty if the leader does not answer.
    Optional<LoggedRecords> leaderLog(String id) {
        return Optional.ofNullable(history.partitions.get(id))
                .map(it -> logs.get(Look.logName(id, it.leader())));
    }

    /// Of each replica that answers.
    Stream<LoggedRecords> logsOf(String id) {
        return nodes.keySet().stream()
                .flatMap(node -> Stream.ofNullable(logs.get(Look.logName(id, node))));
    }

    /// The records of the leader from an offset on; none if it does not answer.
    List<LoggedRecord> records(String id, long from) {
        Event.PartitionChanged it = partition(id);
        long end = replica(id, it.leader()).map(log -> log.logEndOffset()).orElse(0L);
        return leaderLog(id).stream()
                .flatMap(log -> log.records().stream())
                // The cluster goes on, so the log may have grown since this moment.
                .filter(each -> each.offset() >= from && each.offset() < end)
                .toList();
    }

    List<Event.GroupMember> members(String group) {
        return history.groups.containsKey(group) ? history.groups.get(group).members() : List.of();
    }

    String state(String group) {
        return history.groups.containsKey(group) ? history.groups.get(group).state() : "Empty";
    }

    boolean isRebalancing(String group) {
        return !Set.of("Stable", "Empty").contains(state(group));
    }

    /// -1 for none.
    long committed(String group, String id) {
        return history.commits.getOrDefault(group, Map.of()).getOrDefault(id, -1L);
    }

    /// Whether a group has this lag. Without all leaders, it cannot be lower than the known part.
    boolean hasLag(String group, long lag) {
        return hasLag(group, lag, _ -> true);
    }

    /// @param lag in some partitions; -1 for unknown
    boolean hasLag(String group, long lag, Predicate<String> partitions) {
        Map<String, Long> commits = new TreeMap<>(history.commits.getOrDefault(group, Map.of()));
        commits.keySet().removeIf(partitions.negate());
        if (lag < 0) {
            return commits.isEmpty();
        }
        long known = 0;
        boolean isWhole = !isShared(group);
        for (var each : commits.entrySet()) {
            Optional<Replica> log =
                    Optional.ofNullable(history.partitions.get(each.getKey()))
                            .flatMap(it -> replica(each.getKey(), it.leader()));
            known += log.map(it -> Math.max(0, it.highWatermark() - each.getValue())).orElse(0L);
            isWhole &= log.isPresent();
        }
        long most =
                history.highestEnds.keySet().stream()
                        .filter(id -> !id.startsWith("__"))
                        .filter(partitions)
                        .mapToLong(this::highestEnd)
                        .sum();
        return isWhole ? lag == known : known <= lag && lag <= most;
    }

    boolean isShared(String group) {
        return history.groups.containsKey(group)
                && history.groups.get(group).protocolType().equals("share");
    }

    /// Whether a group lists a member of a client that has ended.
    boolean hasOrphan(String client) {
        return history.groups.values().stream()
                .flatMap(each -> each.members().stream())
                .anyMatch(each ->
                        each.clientId().equals(client)
                                && (history.orphans.contains(each.memberId())
                                        || !running().contains(client)));
    }

    boolean isPaused(String client) {
        return clients.getOrDefault(client, UNKNOWN).paused();
    }

    List<String> running() {
        return clients.keySet().stream().filter(name -> clients.get(name).runs()).toList();
    }

    Look.Plan plan(String client) {
        return Optional.ofNullable(clients.getOrDefault(client, UNKNOWN).plan()).orElseThrow();
    }

    boolean hasSetting(String consumer, String name, String value) {
        return value.equals(plan(consumer).settings().get(name));
    }

    Ledger.Produced produced(String client) {
        return clients.getOrDefault(client, UNKNOWN).produced();
    }

    Ledger.Consumed consumed(String client) {
        return clients.getOrDefault(client, UNKNOWN).consumed();
    }

    /// Whether the logs lack this many records of a producer, and the last audit has found as many.
    /// Audits take real time, so the screen may know fewer losses than the logs show.
    boolean hasLost(String client, long records) {
        return records <= missing(client) && records == produced(client).lost();
    }

    /// The same for the app's producers in some partitions.
    boolean hasLost(Predicate<String> partitions, long records) {
        Predicate<SentRecords.Acknowledged> among = each -> partitions.test(each.partition());
        return records <= sent.everMissing(among) && records == sent.reportedLost(among);
    }

    /// How many acknowledged records of a producer a leader could not show.
    long missing(String client) {
        return sent.everMissing(each -> each.id().producer().equals(client));
    }

    /// How long a client has not sent a request, such as `Fetch`, or `Produce 2` to broker 2.
    long silentMs(String client, String request) {
        return nowMs - history.requests.getOrDefault(client + " " + request, 0L);
    }

    @Override
    public String toString() {
        return Stream.of(
                        nodes.values().stream()
                                .map(each -> each.node() + " " + each.state())
                                .toList(),
                        faults,
                        running(),
                        partitions()
                                .map(each ->
                                        "%s-%s leader %s of %s, ISR %s %s"
                                                .formatted(
                                                        each.topic(),
                                                        each.partition(),
                                                        each.leader(),
                                                        each.replicas(),
                                                        each.isr(),
                                                        replica(
                                                                        each.topic()
                                                                                + "-"
                                                                                + each.partition(),
                                                                        each.leader())
                                                                .map(log ->
                                                                        List.of(
                                                                                log
                                                                                        .logStartOffset(),
                                                                                log
                                                                                        .lastStableOffset(),
                                                                                log.highWatermark(),
                                                                                log.logEndOffset()))
                                                                .orElse(List.of())))
                                .toList(),
                        history.groups.values().stream()
                                .map(each ->
                                        each.group()
                                                + " "
                                                + each.state()
                                                + each.members().stream()
                                                        .map(it -> it.clientId() + it.assignment())
                                                        .toList())
                                .toList(),
                        history.commits,
                        running().stream()
                                .map(each -> each + " " + produced(each) + " " + consumed(each))
                                .toList())
                .map(String::valueOf)
                .collect(Collectors.joining("\n  "));
    }
}
