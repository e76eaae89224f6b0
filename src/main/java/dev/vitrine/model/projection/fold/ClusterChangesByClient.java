package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Accounts.ClientChange.Aspect;
import dev.vitrine.model.projection.snapshot.ConfigResource;
import dev.vitrine.model.projection.snapshot.RequestApi;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the client that has changed a commit or a topic, and adds the change to its account. No
/// such event names a client. A broker answers only after the change, so the client is the one
/// whose request is open. A change that could be of several clients goes to none.
///
/// It must get each event before the folds of topics and groups.
///
/// @param connections a view of the open connections
record ClusterChangesByClient(
        Collection<AccountConnectionFold> connections,
        TopicsFold topics,
        GroupsFold groups,
        AbortedRecordsFold aborted) {

    void apply(Event event) {
        switch (event) {
            case Event.OffsetCommitted e when !e.found() -> committed(e);
            case Event.PartitionChanged e
                    when !topics.knows(new TopicPartition(e.topic(), e.partition())) -> {
                long before = topics.partitions(e.topic());
                onlyClient(request -> addsPartitionsTo(e.topic(), request))
                        .ifPresent(it ->
                                it.changed(
                                        Aspect.PARTITIONS,
                                        e.topic(),
                                        before,
                                        before + 1,
                                        e.atMs()));
            }
            case Event.TopicDeleted e
                    when topics.identity(e.topic())
                            .equals(TopicsFold.identity(e.topic(), e.topicId())) -> {
                long before = topics.partitions(e.topic());
                onlyClient(request -> is(request, RequestApi.DELETE_TOPICS))
                        .ifPresent(it ->
                                it.changed(Aspect.PARTITIONS, e.topic(), before, 0L, e.atMs()));
            }
            case Event.ConfigChanged e
                    when ConfigResource.of(e) instanceof ConfigResource.OfTopic(String topic) ->
                    configured(topic, e);
            default -> {}
        }
    }

    private static boolean is(Event.RequestReceived request, RequestApi api) {
        return RequestApi.of(request.api()) == api;
    }

    private boolean addsPartitionsTo(String topic, Event.RequestReceived request) {
        return is(request, RequestApi.CREATE_TOPICS)
                ? request.topics().contains(topic)
                : is(request, RequestApi.CREATE_PARTITIONS) && !TopicsFold.isInternal(topic);
    }

    /// Several members may commit at once. Then the owner of the partition has sent this commit.
    private void committed(Event.OffsetCommitted e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        List<AccountFold> all =
                clients(request ->
                        is(request, RequestApi.OFFSET_COMMIT)
                                && request.node() == e.node()
                                && request.group().equals(e.group()));
        only(all)
                .or(() -> only(all.stream().filter(each -> each.owns(id)).toList()))
                .or(() -> only(all.stream().filter(each -> each.hasFetched(id)).toList()))
                .ifPresent(it ->
                        it.committed(
                                id,
                                groups.committed(e.group(), id),
                                e.offset(),
                                e.atMs(),
                                aborted));
    }

    private void configured(String topic, Event.ConfigChanged e) {
        onlyClient(request ->
                        is(request, RequestApi.ALTER_CONFIGS)
                                || is(request, RequestApi.INCREMENTAL_ALTER_CONFIGS))
                .ifPresent(it ->
                        it.changed(
                                Aspect.TOPIC_SETTING,
                                topic + " " + e.key(),
                                setting(topic, e.key()),
                                Objects.requireNonNullElse(e.value(), ""),
                                e.atMs()));
    }

    /// The topic's own value; empty for none.
    private String setting(String topic, String name) {
        return topics.view().stream()
                .filter(each -> each.name().equals(topic))
                .map(each -> each.configs().getOrDefault(name, ""))
                .findFirst()
                .orElse("");
    }

    private Optional<AccountFold> onlyClient(Predicate<Event.RequestReceived> request) {
        return only(clients(request));
    }

    private static Optional<AccountFold> only(List<AccountFold> all) {
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    private List<AccountFold> clients(Predicate<Event.RequestReceived> request) {
        return connections.stream()
                .filter(each -> each.waitsFor(request))
                .flatMap(each -> Stream.ofNullable(each.account))
                .distinct()
                .toList();
    }
}
