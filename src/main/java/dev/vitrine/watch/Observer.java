package dev.vitrine.watch;

import dev.vitrine.event.Event;
import dev.vitrine.event.Event.Unseen;
import dev.vitrine.event.TopicPartition;

import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Polls a cluster. A poll has at most eight requests for each broker, and two more. Belongs to one
/// thread at a time.
public final class Observer implements AutoCloseable {
    /// A larger cluster needs a filter.
    public static final int PARTITIONS_MAX = 10_000;

    public static final int GROUPS_MAX = 1_000;

    /// After a longer time without metadata, a difference is no news.
    private static final long GAP_MS_MAX = 10_000;

    private final Target target;
    private final Connections connections;
    private final BrokerPoll brokers;
    private final QuorumPoll quorum;
    private final GroupPoll groups;
    private final LogPoll logs;
    private SortedMap<String, Look.Topic> topics = new TreeMap<>();
    private long seenAtMs = Long.MIN_VALUE;

    /// @throws WatchException if no broker can be reached
    public Observer(Target target) {
        this.target = target;
        connections = new Connections(target.config());
        try {
            brokers =
                    new BrokerPoll(
                            connections, new FirstContact(connections).brokers(target.bootstrap()));
        } catch (RuntimeException e) {
            connections.close();
            throw e;
        }
        quorum = new QuorumPoll(connections);
        groups = new GroupPoll(connections, target);
        logs = new LogPoll(connections);
    }

    /// @param atMs the time that its events get
    public Look poll(long atMs) {
        Set<Unseen> unseen = EnumSet.noneOf(Unseen.class);
        Optional<Node> source = brokers.poll();
        quorum.poll(source);
        SortedMap<String, Look.Topic> now =
                source.flatMap(this::metadata).map(answer -> topics(answer, unseen)).orElse(null);
        boolean continues = atMs - GAP_MS_MAX <= seenAtMs;
        if (now == null) {
            unseen.add(Unseen.METADATA);
        } else {
            topics = now;
            seenAtMs = atMs;
        }
        List<Look.Partition> partitions =
                topics.values().stream().flatMap(each -> each.partitions().stream()).toList();
        List<Event.SeenBroker> seen =
                brokers.seen(
                        partitions.stream()
                                .flatMap(each -> each.replicas().stream())
                                .collect(Collectors.toSet()));
        List<Node> coordinators = brokers.answering().stream().filter(brokers::isListed).toList();
        // The commits come before the logs, so that none seems to be beyond the end.
        GroupPoll.Result found = groups.poll(coordinators, coordinators.size() == seen.size());
        if (found.listed() > GROUPS_MAX) {
            unseen.add(Unseen.TOO_MUCH);
        }
        if (quorum.isRefused()) {
            unseen.add(Unseen.CONTROLLER);
        }
        Map<Look.Replica, Look.Log> ends = logs.poll(brokers.answering(), partitions);
        return new Look(
                new Event.ClusterObserved(
                        Event.OUTSIDE,
                        atMs,
                        continues,
                        seen,
                        quorum.leader(),
                        quorum.epoch(),
                        groups.unanswered(found),
                        List.copyOf(unseen)),
                now,
                ends,
                found.groups(),
                found.commits(),
                found.gone());
    }

    private Optional<MetadataResponse> metadata(Node source) {
        List<MetadataResponse> answers = new ArrayList<>();
        connections.ask(
                source,
                new MetadataRequest.Builder(
                        target.topics().isExact() ? target.topics().names() : null, false),
                MetadataResponse.class,
                answers::add);
        connections.await();
        return answers.stream().findFirst();
    }

    /// Null if they are too many.
    private @Nullable SortedMap<String, Look.Topic> topics(
            MetadataResponse answer, Set<Unseen> unseen) {
        SortedMap<String, Look.Topic> all = new TreeMap<>();
        for (var topic : answer.data().topics()) {
            if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()) {
                unseen.add(Unseen.DENIED_TOPIC);
            } else if (topic.errorCode() == 0
                    && (!topic.isInternal() || target.topics().names().contains(topic.name()))
                    && target.topics().has(topic.name())) {
                String id = topic.topicId().toString();
                Look.Topic known = topics.get(topic.name());
                Map<TopicPartition, Look.Partition> newest = new TreeMap<>();
                if (known != null && known.id().equals(id)) {
                    known.partitions().forEach(each -> newest.put(each.id(), each));
                }
                for (var each : topic.partitions()) {
                    Look.Partition told =
                            new Look.Partition(
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    each.leaderId(),
                                    each.leaderEpoch(),
                                    List.copyOf(each.replicaNodes()),
                                    each.isrNodes().stream().sorted().toList());
                    // A broker that was frozen may answer with an older epoch.
                    newest.merge(
                            told.id(),
                            told,
                            (before, next) -> next.epoch() < before.epoch() ? before : next);
                }
                all.put(topic.name(), new Look.Topic(id, List.copyOf(newest.values())));
            }
        }
        if (all.values().stream().mapToInt(each -> each.partitions().size()).sum()
                > PARTITIONS_MAX) {
            unseen.add(Unseen.TOO_MUCH);
            return null;
        }
        return all;
    }

    /// Waits, and meanwhile completes the connections to brokers that have come back.
    public void idle(long ms) {
        connections.workUntil(() -> false, ms);
    }

    @Override
    public void close() {
        connections.close();
    }
}
