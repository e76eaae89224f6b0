package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.TopicCreation;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Tracks CreateTopics requests, to tell topics that a client created from topics that a broker
/// created. A broker forwards a client's request, so the first request for a topic identifies the
/// originator.
public final class TopicCreationFold implements Copyable {
    private static final String AUTO_CREATE = "auto.create.topics.enable";

    /// The error codes that are not refusals: the topic exists afterwards, or the client retries.
    private static final Set<String> NO_REFUSAL =
            Set.of(
                    Event.ResponseSent.NO_ERROR,
                    "TOPIC_ALREADY_EXISTS",
                    "REQUEST_TIMED_OUT",
                    "NOT_CONTROLLER");

    private final Map<String, Boolean> isFromClient = new LinkedHashMap<>();
    private final Set<Integer> switchedOff = new TreeSet<>();

    /// The topics in the newest request of a client.
    private List<String> newest = List.of();

    private @Nullable TopicCreation view = TopicCreation.NONE;

    public void apply(Event event) {
        switch (event) {
            case Event.RequestReceived e when isCreation(e.api()) -> received(e);
            case Event.ResponseSent e when isRefusal(e) -> newest.forEach(this::forget);
            case Event.TopicCreationFailed e -> forget(e.topic());
            case Event.TopicDeleted e -> forget(e.topic());
            case Event.NodeConfigured e -> configured(e);
            default -> {}
        }
    }

    private static boolean isCreation(String api) {
        return RequestApi.of(api) == RequestApi.CREATE_TOPICS;
    }

    private static boolean isRefusal(Event.ResponseSent answer) {
        return isCreation(answer.api())
                && answer.toNode() == Event.OUTSIDE
                && !NO_REFUSAL.contains(answer.error());
    }

    private void received(Event.RequestReceived request) {
        boolean isClient = request.fromNode() == Event.OUTSIDE;
        newest = isClient ? request.topics() : newest;
        for (String topic : request.topics()) {
            if (isFromClient.putIfAbsent(topic, isClient) == null) {
                view = null;
            }
            if (isFromClient.size() > TopicCreation.TOPICS_MAX) {
                forget(isFromClient.keySet().iterator().next());
            }
        }
    }

    private void forget(String topic) {
        if (isFromClient.remove(topic) != null) {
            view = null;
        }
    }

    private void configured(Event.NodeConfigured node) {
        boolean isOff = "false".equalsIgnoreCase(node.settings().get(AUTO_CREATE));
        if (isOff ? switchedOff.add(node.node()) : switchedOff.remove(node.node())) {
            view = null;
        }
    }

    public TopicCreation view() {
        TopicCreation known = view;
        if (known == null) {
            known = new TopicCreation(topics(true), topics(false), List.copyOf(switchedOff));
            view = known;
        }
        return known;
    }

    private List<String> topics(boolean ofClients) {
        return isFromClient.entrySet().stream()
                .filter(each -> each.getValue() == ofClients)
                .map(Map.Entry::getKey)
                .toList();
    }
}
