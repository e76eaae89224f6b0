package dev.vitrine.truth;

import dev.vitrine.broker.NodeState;
import dev.vitrine.broker.NodeState.Replica;
import dev.vitrine.event.Event;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.fault.Fault;
import dev.vitrine.fault.LinkEnd;
import dev.vitrine.fault.Links;
import dev.vitrine.live.Cluster;
import dev.vitrine.live.LoggedRecord;
import dev.vitrine.live.NodeStates;
import dev.vitrine.live.NodeStatus;
import dev.vitrine.run.action.ClusterLogs;
import dev.vitrine.workload.Auditor;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.Workload;
import dev.vitrine.workload.ledger.Ledger;
import dev.vitrine.workload.ledger.RecordFate;
import dev.vitrine.workload.ledger.RecordId;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is so at one moment: the memory and the logs of the nodes, the faults in effect, and what
/// each client has sent and got. It uses nothing of `projection`.
final class Witness {
    final RawHistory history;
    final long nowMs;
    final List<Fault> faults;

    private final Map<String, List<LoggedRecord>> logs = new HashMap<>();
    private final Cluster cluster;
    private final Workload inside;
    private final Workload outside;
    private final Map<Integer, NodeStatus> nodes = new TreeMap<>();
    private final Map<Integer, NodeState> states = new TreeMap<>();
    private final Map<String, Ledger.Produced> produced = new HashMap<>();
    private final Map<String, Ledger.Consumed> consumed = new HashMap<>();

    Witness(Cluster cluster, Workload inside, Workload outside, RawHistory history) {
        this.cluster = cluster;
        this.inside = inside;
        this.outside = outside;
        this.history = history;
        faults = cluster.faults();
        for (NodeStatus each : cluster.nodes()) {
            nodes.put(each.node(), each);
            if (works(each.node())) {
                NodeStates.of(cluster, each.node())
                        .ifPresent(state -> states.put(each.node(), state));
            }
        }
        for (String client : running()) {
            produced.put(client, produced(client));
            consumed.put(client, consumed(client));
        }
        nowMs = cluster.clock().nowMs();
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

    long votersThatWork() {
        return nodes.values().stream()
                .filter(each -> each.controllerPort() > 0 && works(each.node()))
                .count();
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

    /// The records of the leader from an offset on; none if it does not answer.
    List<LoggedRecord> records(String id, long from) {
        Event.PartitionChanged it = partition(id);
        long end = replica(id, it.leader()).map(log -> log.logEndOffset()).orElse(0L);
        return logs
                .computeIfAbsent(
                        id,
                        _ ->
                                replica(id, it.leader())
                                        .map(log ->
                                                cluster.records(
                                                                it.leader(),
                                                                it.topic(),
                                                                it.partition(),
                                                                log.logStartOffset(),
                                                                2_000)
                                                        .join()
                                                        .records())
                                        .orElse(List.of()))
                .stream()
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
        return isWhole ? lag == known : lag >= known;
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

    Workload of(String client) {
        return RandomStudent.isOutside(client) ? outside : inside;
    }

    List<String> running() {
        return Stream.concat(inside.clients().stream(), outside.clients().stream()).toList();
    }

    ConsumerPlan plan(String consumer) {
        return Optional.ofNullable(of(consumer).lastConsumerPlan(consumer)).orElseThrow();
    }

    boolean hasSetting(String consumer, String name, String value) {
        return value.equals(plan(consumer).settings().get(name));
    }

    Ledger.Produced produced(String client) {
        return produced.containsKey(client)
                ? produced.get(client)
                : of(client).ledger().produced(client);
    }

    Ledger.Consumed consumed(String client) {
        return consumed.containsKey(client)
                ? consumed.get(client)
                : of(client).ledger().consumed(client);
    }

    List<RecordFate> sent(String client) {
        return of(client).ledger().fates(each -> each.id().producer().equals(client));
    }

    /// The lost records of the app's producers in a partition.
    long lost(String id) {
        return inside.ledger()
                .fates(each ->
                        each.state() == RecordFate.State.LOST
                                && id.equals(each.topic() + "-" + each.partition()))
                .size();
    }

    /// How many acknowledged records of a producer the leaders cannot show at their offsets.
    long missing(String client) {
        Map<String, Map<Long, RecordId>> ids = new HashMap<>();
        return sent(client).stream()
                .filter(each -> each.offset() >= 0)
                .filter(each ->
                        !each.id()
                                .equals(
                                        ids.computeIfAbsent(
                                                        each.topic() + "-" + each.partition(),
                                                        id -> {
                                                            Auditor.Stretch read =
                                                                    new ClusterLogs(
                                                                                    cluster,
                                                                                    of(client))
                                                                            .records(
                                                                                    new TopicPartition(
                                                                                            each
                                                                                                    .topic(),
                                                                                            each
                                                                                                    .partition()),
                                                                                    partition(id)
                                                                                            .leader(),
                                                                                    0,
                                                                                    2_000);
                                                            return read == null
                                                                    ? Map.of()
                                                                    : read.byOffset();
                                                        })
                                                .get(each.offset())))
                .count();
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
                        produced,
                        consumed)
                .map(String::valueOf)
                .collect(Collectors.joining("\n  "));
    }
}
