package dev.vitrine.watch;

import dev.vitrine.event.Event;
import dev.vitrine.event.TopicPartition;

import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks each broker for the groups that it coordinates. It names only groups that were listed: a
/// request for another one would create `__consumer_offsets`.
final class GroupPoll {
    /// While a group changes its coordinator, no broker may list it.
    private static final int MISSED_POLLS_MAX = 3;

    private final Connections connections;
    private final Target target;
    private final Map<String, Integer> missed = new TreeMap<>();

    record Result(
            SortedMap<String, Look.Group> groups,
            Map<String, Map<TopicPartition, Long>> commits,
            List<String> gone,
            int listed) {}

    GroupPoll(Connections connections, Target target) {
        this.connections = connections;
        this.target = target;
    }

    /// @param areAll whether these are all brokers
    Result poll(List<Node> brokers, boolean areAll) {
        Map<Node, List<ListGroupsResponseData.ListedGroup>> lists = new LinkedHashMap<>();
        brokers.forEach(each ->
                connections.ask(
                        each,
                        new ListGroupsRequest.Builder(new ListGroupsRequestData()),
                        ListGroupsResponse.class,
                        answer -> {
                            if (answer.data().errorCode() == 0) {
                                lists.put(
                                        each,
                                        answer.data().groups().stream()
                                                .filter(it ->
                                                        target.groups().has(it.groupId())
                                                                && List.of(
                                                                                "",
                                                                                ConsumerProtocol
                                                                                        .PROTOCOL_TYPE)
                                                                        .contains(
                                                                                it.protocolType()))
                                                .toList());
                            }
                        }));
        connections.await();
        Result result =
                new Result(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new ArrayList<>(),
                        lists.values().stream().mapToInt(List::size).sum());
        if (result.listed > Observer.GROUPS_MAX) {
            return result;
        }
        if (areAll && lists.size() == brokers.size()) {
            missed.replaceAll((_, polls) -> polls + 1);
        }
        lists.forEach((broker, groups) -> {
            groups.forEach(each -> missed.put(each.groupId(), 0));
            Map<Boolean, List<String>> byProtocol =
                    groups.stream()
                            .collect(
                                    Collectors.groupingBy(
                                            each -> each.groupType().equalsIgnoreCase("consumer"),
                                            Collectors.mapping(
                                                    ListGroupsResponseData.ListedGroup::groupId,
                                                    Collectors.toList())));
            byProtocol.forEach((isNew, names) -> {
                if (isNew) {
                    describe(broker, names, result);
                } else {
                    describeClassic(broker, names, result);
                }
            });
            if (!groups.isEmpty()) {
                commits(broker, groups, result);
            }
        });
        connections.await();
        missed.forEach((name, polls) -> {
            if (polls >= MISSED_POLLS_MAX) {
                result.gone.add(name);
            }
        });
        result.gone.forEach(missed::remove);
        return result;
    }

    /// The known groups about which a result lacks something.
    List<String> unanswered(Result result) {
        return missed.keySet().stream()
                .filter(name ->
                        !result.groups.containsKey(name) || !result.commits.containsKey(name))
                .toList();
    }

    private void describeClassic(Node broker, List<String> names, Result result) {
        connections.ask(
                broker,
                new DescribeGroupsRequest.Builder(new DescribeGroupsRequestData().setGroups(names)),
                DescribeGroupsResponse.class,
                answer -> {
                    for (var group : answer.data().groups()) {
                        if (group.errorCode() == 0 && !group.groupState().equals("Dead")) {
                            // During a rebalance Kafka still tells the old assignment.
                            boolean isStable = group.groupState().equals("Stable");
                            result.groups.put(
                                    group.groupId(),
                                    new Look.Group(
                                            broker.id(),
                                            "classic",
                                            group.groupState(),
                                            -1,
                                            group.protocolData(),
                                            sorted(
                                                    group.members().stream()
                                                            .map(each ->
                                                                    member(
                                                                            each.memberId(),
                                                                            each.clientId(),
                                                                            each.clientHost(),
                                                                            isStable
                                                                                    ? assigned(
                                                                                            each
                                                                                                    .memberAssignment())
                                                                                    : Stream
                                                                                            .empty())))));
                        }
                    }
                });
    }

    private static Stream<TopicPartition> assigned(byte[] bytes) {
        try {
            return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(bytes))
                    .partitions()
                    .stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()));
        } catch (SchemaException _) {
            return Stream.empty();
        }
    }

    private void describe(Node broker, List<String> names, Result result) {
        connections.ask(
                broker,
                new ConsumerGroupDescribeRequest.Builder(
                        new ConsumerGroupDescribeRequestData().setGroupIds(names)),
                ConsumerGroupDescribeResponse.class,
                answer -> {
                    for (var group : answer.data().groups()) {
                        if (group.errorCode() == 0) {
                            result.groups.put(
                                    group.groupId(),
                                    new Look.Group(
                                            broker.id(),
                                            "consumer",
                                            group.groupState(),
                                            group.groupEpoch(),
                                            group.assignorName(),
                                            sorted(
                                                    group.members().stream()
                                                            .map(each ->
                                                                    member(
                                                                            each.memberId(),
                                                                            each.clientId(),
                                                                            each.clientHost(),
                                                                            assigned(
                                                                                    each
                                                                                            .assignment()))))));
                        }
                    }
                });
    }

    private static Stream<TopicPartition> assigned(
            ConsumerGroupDescribeResponseData.Assignment assignment) {
        return assignment.topicPartitions().stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(number -> new TopicPartition(topic.topicName(), number)));
    }

    private static Event.GroupMember member(
            String id, String client, String host, Stream<TopicPartition> assigned) {
        return new Event.GroupMember(
                id,
                client,
                host,
                assigned.sorted()
                        .collect(
                                Collectors.groupingBy(
                                        TopicPartition::topic,
                                        TreeMap::new,
                                        Collectors.mapping(
                                                TopicPartition::partition, Collectors.toList()))));
    }

    private static List<Event.GroupMember> sorted(Stream<Event.GroupMember> members) {
        return members.sorted(Comparator.comparing(Event.GroupMember::memberId)).toList();
    }

    private void commits(
            Node broker, List<ListGroupsResponseData.ListedGroup> groups, Result result) {
        OffsetFetchRequestData request =
                new OffsetFetchRequestData()
                        .setGroups(
                                groups.stream()
                                        .map(each ->
                                                new OffsetFetchRequestData.OffsetFetchRequestGroup()
                                                        .setGroupId(each.groupId())
                                                        .setTopics(null))
                                        .toList());
        connections.ask(
                broker,
                OffsetFetchRequest.Builder.forTopicNames(request, false),
                OffsetFetchResponse.class,
                answer ->
                        answer.data().groups().stream()
                                .filter(each -> each.errorCode() == 0)
                                .forEach(group -> {
                                    Map<TopicPartition, Long> offsets = new TreeMap<>();
                                    for (var topic : group.topics()) {
                                        topic.partitions().stream()
                                                .filter(each ->
                                                        each.errorCode() == 0
                                                                && each.committedOffset() >= 0
                                                                && target.topics()
                                                                        .has(topic.name()))
                                                .forEach(each ->
                                                        offsets.put(
                                                                new TopicPartition(
                                                                        topic.name(),
                                                                        each.partitionIndex()),
                                                                each.committedOffset()));
                                    }
                                    result.commits.put(group.groupId(), offsets);
                                }));
    }
}
