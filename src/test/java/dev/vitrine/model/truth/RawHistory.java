package dev.vitrine.model.truth;

import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ShareRange;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.engine.group.GroupCoordinator;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// What controllers, coordinators and clients have reported, kept without the folds.
final class RawHistory {
    final TallyWitness tallies = new TallyWitness();

    /// The faults that were in effect at any look.
    final Set<Fault> earlierFaults = new HashSet<>();

    /// @param what such as `2 leads orders-0`
    record Fact(long atMs, String what) {}

    private final List<Fact> facts = new ArrayList<>();
    private final Map<String, String> topicIds = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Set<Event> ofCoordinators = new HashSet<>();
    private final Set<String> found = new HashSet<>();
    private final Set<String> deletedIds = new HashSet<>();
    final Map<String, Event.PartitionChanged> partitions = new TreeMap<>();
    final Map<String, Event.GroupChanged> groups = new TreeMap<>();

    /// By group, and then by partition.
    final Map<String, Map<String, Long>> commits = new TreeMap<>();

    final Map<String, Long> highestEnds = new HashMap<>();
    final Set<String> started = new TreeSet<>();

    /// The client of each member id.
    final Map<String, String> clients = new HashMap<>();

    /// The member ids whose client has ended.
    final Set<String> orphans = new HashSet<>();

    /// What each running consumer takes for its own.
    final Map<String, Set<String>> believed = new HashMap<>();

    /// The newest metadata of each client.
    final Map<String, Event.ClientBelieved> beliefs = new HashMap<>();

    /// By keys such as `queue orders-0 7`.
    final Map<String, ShareRange> shares = new HashMap<>();

    final Map<String, Long> shareChangedAtMs = new HashMap<>();

    /// The start offset that a leader last loaded for a share group, by keys such as `queue
    /// orders-0`.
    final Map<String, Long> loadedStarts = new HashMap<>();

    /// How often a group has got a record, by the same keys.
    final Map<String, Integer> reads = new HashMap<>();

    final ScoreClaims score = new ScoreClaims();
    final OutcomeClaims outcome = new OutcomeClaims();
    final TroubleClaims troubles = new TroubleClaims();

    /// The offset after the last one that a group has got, by keys such as `kitchen orders-0`.
    final Map<String, Long> positions = new HashMap<>();

    /// The same keys, for what was read since the look before.
    final Set<String> justRead = new HashSet<>();

    /// The offset after the last one that a broker has sent to a client, by partition, and then by
    /// client id and connection. For an outside client, the offset of its last fetch.
    private final Map<String, Map<Sender, Long>> fetchEnds = new HashMap<>();

    /// The records of the newest answer to each client, by partition.
    private final Map<String, Map<String, Integer>> newestAnswers = new HashMap<>();

    private record Sender(String clientId, int node, long connection) {}

    /// How many records the brokers have taken from each client, or sent to it.
    final Map<String, Long> answered = new HashMap<>();

    final Map<String, TransactionState> transactions = new HashMap<>();

    /// When each client last sent a request, by keys such as `shop Produce` and `shop Produce 2`.
    final Map<String, Long> requests = new HashMap<>();

    /// The newest request that has named a partition, by its client, its API and the partition.
    final Map<String, Event.RequestReceived> asked = new HashMap<>();

    /// Each change of a leader, by its partition.
    final List<Fact> leaderChanges = new ArrayList<>();

    /// The last look at which a fault was in effect, or a node did not work.
    long troubledAtMs;

    /// Whether a report of a group came from its coordinator, and not from a former one.
    boolean isOfCoordinator(Event.GroupChanged report) {
        return ofCoordinators.contains(report);
    }

    void take(Event event) {
        outcome.take(event);
        troubles.take(event);
        switch (event) {
            case Event.NodeStarted e -> add(e, e.node() + " started");
            case Event.NodeEnded e ->
                    add(
                            e,
                            e.node()
                                    + (e.ending() == Event.Ending.STOPPED
                                            ? " stopped"
                                            : " killed"));
            case Event.NodePaused e -> add(e, e.node() + (e.paused() ? " paused" : " resumed"));
            case Event.NodeStopping e -> add(e, e.node() + " asked to stop");
            case Event.BrokerUnregistered e -> add(e, e.broker() + " removed");
            case Event.BrokerFencingChanged e ->
                    add(e, e.broker() + (e.fenced() ? " fenced" : " unfenced"));
            case Event.FaultInjected e ->
                    add(
                            e,
                            "fault "
                                    + Fault.parse(e.words())
                                            .description(node -> Message.of("broker %s", node))
                                            .sentence());
            case Event.TopicCreated e when !deletedIds.contains(e.topicId()) -> {
                topicIds.put(e.topic(), e.topicId());
                e.configs()
                        .forEach((key, value) ->
                                settings.putIfAbsent("topic " + e.topic() + " " + key, value));
                add(e, e.topic() + " created");
            }
            case Event.TopicDeleted e when deletedIds.add(e.topicId()) -> {
                topicIds.remove(e.topic());
                partitions.values().removeIf(each -> each.topic().equals(e.topic()));
                commits.values().forEach(its -> its.keySet().retainAll(partitions.keySet()));
                add(e, e.topic() + " deleted");
            }
            case Event.ConfigChanged e -> {
                settings.put(e.resource() + " " + e.key(), e.value());
                add(e, e.key() + " of " + e.resource() + " set to " + e.value());
            }
            case Event.PartitionChanged e when topicIds.containsKey(e.topic()) -> partition(e);
            case Event.ClientStarted e -> {
                started.add(e.client());
                add(e, e.client() + " started");
            }
            case Event.ConsumerStopping e -> add(e, e.client() + " asked to stop");
            case Event.ClientStopped e -> {
                add(
                        e,
                        e.client()
                                + (!(e.why() instanceof Reason.None)
                                        ? " failed"
                                        : e.crashed() ? " killed" : " stopped"));
                believed.remove(e.client());
                clients.keySet().stream()
                        .filter(id -> clients.get(id).equals(e.client()))
                        .forEach(orphans::add);
            }
            case Event.ClientBelieved e -> {
                believed.put(e.client(), ids(e.assignment()));
                beliefs.put(e.client(), e);
            }
            case Event.SharePartitionLoaded e ->
                    loadedStarts.put(
                            e.group() + " " + e.topic() + "-" + e.partition(), e.startOffset());
            case Event.ShareRecordsChanged e -> {
                for (ShareRange range : e.ranges()) {
                    for (long offset = range.firstOffset();
                            offset <= range.lastOffset();
                            offset++) {
                        String key =
                                e.group() + " " + e.topic() + "-" + e.partition() + " " + offset;
                        shares.put(key, range);
                        shareChangedAtMs.put(key, e.atMs());
                    }
                }
            }
            case Event.GroupMemberJoined e -> {
                clients.put(e.memberId(), e.clientId());
                add(e, e.clientId() + " joined " + e.group());
            }
            case Event.GroupMemberLeft e ->
                    add(e, clients.get(e.memberId()) + " left " + e.group());
            case Event.GroupChanged e
                    when coordinator(e.group()) == e.node() || coordinator(e.group()) < 0 -> {
                groups.put(e.group(), e);
                ofCoordinators.add(e);
                e.members().forEach(each -> clients.putIfAbsent(each.memberId(), each.clientId()));
                add(e, e.group() + " " + e.state());
            }
            case Event.GroupDeleted e -> {
                groups.remove(e.group());
                commits.remove(e.group());
                add(e, e.group() + " deleted");
            }
            case Event.OffsetCommitted e ->
                    commits.computeIfAbsent(e.group(), _ -> new TreeMap<>())
                            .put(e.topic() + "-" + e.partition(), e.offset());
            case Event.TransactionChanged e -> {
                transactions.put(e.transactionalId(), e.state());
                add(e, e.transactionalId() + " " + e.state().name());
            }
            case Event.RequestReceived e when e.fromNode() == Event.OUTSIDE -> {
                requests.put(e.clientId() + " " + e.api(), e.atMs());
                ids(e.partitions())
                        .forEach(id -> asked.put(e.clientId() + " " + e.api() + " " + id, e));
                requests.put(e.clientId() + " " + e.api() + " " + e.node(), e.atMs());
            }
            case Event.ResponseSent e when e.toNode() == Event.OUTSIDE -> {
                answered.merge(e.clientId(), (long) e.records(), Long::sum);
                takeFetches(e);
                if (e.hasError()) {
                    add(e, e.clientId() + " got " + e.error());
                }
            }
            case Event.RecordsAppended e ->
                    highestEnds.merge(
                            e.topic() + "-" + e.partition(), e.lastOffset() + 1, Math::max);
            case Event.LogTruncated e ->
                    add(e, e.node() + " truncated " + e.topic() + "-" + e.partition());
            case Event.LogCompacted e -> add(e, e.topic() + "-" + e.partition() + " compacted");
            case Event.LogStartMoved e ->
                    add(e, e.topic() + "-" + e.partition() + " begins at " + e.logStartOffset());
            default -> {}
        }
    }

    private void takeFetches(Event.ResponseSent answer) {
        for (OffsetUse use : answer.offsets()) {
            if (use.kind() == OffsetUse.Kind.FETCHED
                    || use.kind() == OffsetUse.Kind.FETCHED_COMMITTED) {
                fetchEnds
                        .computeIfAbsent(use.topic() + "-" + use.partition(), _ -> new HashMap<>())
                        .put(
                                new Sender(answer.clientId(), answer.node(), answer.connection()),
                                RandomStudent.isOutside(answer.clientId()) ? use.from() : use.to());
                newestAnswers
                        .computeIfAbsent(answer.clientId(), _ -> new HashMap<>())
                        .put(use.topic() + "-" + use.partition(), use.records());
            }
        }
    }

    /// The records that a client was sent, and that no later fetch of it has followed.
    long unconfirmed(String client) {
        return newestAnswers.getOrDefault(client, Map.of()).values().stream()
                .mapToLong(each -> each)
                .sum();
    }

    /// Whether the last fetch of a client has ended at this offset. After a loss, the offset may be
    /// beyond the leader's log.
    boolean fetchesAt(Predicate<String> clientId, String partition, long offset) {
        return fetchEnds.getOrDefault(partition, Map.of()).entrySet().stream()
                .anyMatch(
                        each -> clientId.test(each.getKey().clientId) && each.getValue() == offset);
    }

    static Set<String> ids(Map<String, List<Integer>> partitions) {
        Set<String> all = new TreeSet<>();
        partitions.forEach(
                (topic, numbers) -> numbers.forEach(each -> all.add(topic + "-" + each)));
        return all;
    }

    /// The partition that has the offsets of a group.
    String offsetsOf(String group) {
        long count =
                partitions.keySet().stream()
                        .filter(id -> id.startsWith("__consumer_offsets"))
                        .count();
        return "__consumer_offsets-"
                + (count == 0 ? 0 : GroupCoordinator.partitionFor(group, (int) count));
    }

    int coordinator(String group) {
        Event.PartitionChanged partition = partitions.get(offsetsOf(group));
        return partition == null ? -1 : partition.leader();
    }

    private void add(Event event, String what) {
        facts.add(new Fact(event.atMs(), what));
    }

    private void partition(Event.PartitionChanged now) {
        String id = now.topic() + "-" + now.partition();
        Event.PartitionChanged before = partitions.get(id);
        if (before != null && before.partitionEpoch() >= now.partitionEpoch()) {
            return;
        }
        partitions.put(id, now);
        if (before == null) {
            add(now, id + " added");
        } else if (!id.startsWith("__")) {
            if (before.leader() != now.leader()) {
                leaderChanges.add(new Fact(now.atMs(), id));
                add(
                        now,
                        now.leader()
                                + " took "
                                + id
                                + (before.isr().contains(now.leader())
                                        ? ""
                                        : " from outside the ISR"));
                add(now, before.leader() + " gave up " + id);
            }
            before.isr().stream()
                    .filter(node -> !now.isr().contains(node))
                    .forEach(node -> add(now, node + " left the ISR"));
            now.isr().stream()
                    .filter(node -> !before.isr().contains(node))
                    .forEach(node -> add(now, node + " joined the ISR"));
        }
    }

    /// How many facts match a regular expression, from a moment on.
    long count(String regex, long fromMs) {
        Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
        return facts.stream()
                .filter(each -> each.atMs >= fromMs && matches.test(each.what))
                .count();
    }

    long lastMs(String regex) {
        Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
        return facts.reversed().stream()
                .filter(each -> matches.test(each.what))
                .findFirst()
                .orElseThrow()
                .atMs;
    }

    /// Whether it ever happened. That proves a statement about the past; for an excuse, use
    /// [Witness#lately].
    boolean has(String regex) {
        return found.contains(regex) || (count(regex, 0) > 0 && found.add(regex));
    }

    /// The sum of the rates that the student has last given to each producer.
    double recordsPerSecond() {
        Pattern start =
                Pattern.compile("did startProducer name (\\S+) .*recordsPerSecond ([\\d.]+)");
        Map<String, Double> rates = new HashMap<>();
        facts.stream()
                .flatMap(each -> start.matcher(each.what).results())
                .forEach(it -> rates.put(it.group(1), Double.valueOf(it.group(2))));
        return rates.values().stream().mapToDouble(each -> each).sum();
    }

    /// Null unless the topic sets it.
    String setting(String topic, String name) {
        return settings.get("topic " + topic + " " + name);
    }

    /// The student has begun an action.
    void acted(long atMs, String line) {
        facts.add(new Fact(atMs, "did " + line.replaceAll("[{}':,]+", " ").strip()));
    }

    void take(LedgerEntry entry) {
        if (entry instanceof LedgerEntry.Read read) {
            String place = read.group() + " " + read.topic() + "-" + read.partition();
            reads.merge(place + " " + read.offset(), 1, Integer::sum);
            positions.put(place, read.offset() + 1);
            justRead.add(place);
        }
    }
}
