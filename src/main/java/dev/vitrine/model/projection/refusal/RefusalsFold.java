package dev.vitrine.model.projection.refusal;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.support.text.Message;

import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds refusals in the events, and reports each once per client and cause. Errors of the app's
/// own clients are not reported: their cards show the errors, and lessons cause them on purpose.
/// [#view] includes those clients too.
public final class RefusalsFold implements Copyable {
    /// The maximum number of remembered causes, and of remembered clients of the app. The oldest
    /// entry is dropped.
    static final int REMEMBERED_MAX = 1_000;

    /// How long a topic may take to appear after a client has asked about it. The first answer is
    /// an error even if the broker creates the topic, or the client does.
    static final long CREATION_MS_MAX = 2_000;

    /// How long a refusal stays current after it last occurred.
    private static final long LASTS_MS = 30_000;

    private static final Map<String, Errors> ERRORS =
            Arrays.stream(Errors.values()).collect(Collectors.toMap(Errors::name, it -> it));

    private record Wire(int node, long connection) {}

    /// @param kind the template of the explanation, or the error about a missing topic
    /// @param about the topic or the group; empty for none
    private record RefusalKey(String client, String kind, String about) {}

    private final KnownCluster cluster = new KnownCluster();
    private final SequencedSet<String> ofApp = new LinkedHashSet<>();
    private final SequencedSet<RefusalKey> reportedCauses = new LinkedHashSet<>();
    private final Map<Wire, String> clientIds = new HashMap<>();

    /// A connection has one open request at a time.
    private final Map<Wire, Event.RequestReceived> openRequests = new HashMap<>();

    /// The responses that reported a missing topic, oldest first. They are announced if the topic
    /// does not appear in time.
    private final SequencedMap<RefusalKey, Event.ResponseSent> missing = new LinkedHashMap<>();

    /// @param request null if the cause does not depend on the cluster's state
    private record Lasting(Usage.Refused refused, Event.@Nullable RequestReceived request) {}

    /// The newest refusal of each client.
    private final SequencedMap<String, Lasting> newest = new LinkedHashMap<>();

    /// The newest refusal of each client, while it is recent and its explanation still holds.
    /// Missing topics, rights and quotas have their own parts of a snapshot.
    public List<Usage.Refused> view(long nowMs) {
        return newest.values().stream()
                .filter(each -> nowMs - each.refused().atMs() < LASTS_MS)
                .filter(each ->
                        each.request() == null
                                || new ErrorText(cluster, each.request())
                                        .of(Errors.valueOf(each.refused().error()))
                                        .equals(each.refused().why()))
                .map(Lasting::refused)
                .toList();
    }

    private void keep(
            Event event,
            String client,
            String error,
            Message why,
            Event.@Nullable RequestReceived request) {
        Lasting before = newest.remove(client);
        long sinceMs =
                before != null
                                && before.refused().why().equals(why)
                                && event.atMs() - before.refused().atMs() < LASTS_MS
                        ? before.refused().sinceMs()
                        : event.atMs();
        newest.put(
                client,
                new Lasting(
                        new Usage.Refused(client, event.node(), error, why, sinceMs, event.atMs()),
                        request));
        if (newest.size() > SnapshotLimits.CLIENTS_MAX) {
            newest.pollFirstEntry();
        }
    }

    /// @param found receives each refusal that is new
    public void apply(Event event, Consumer<Refusal> found) {
        switch (event) {
            case Event.RequestReceived e -> received(e);
            case Event.ResponseSent e -> answered(e, found);
            case Event.AccessDenied e ->
                    denied(
                            e,
                            e.connection(),
                            e.clientId(),
                            new Denial.OfRight(
                                    e.node(),
                                    Names.sanitized(AclRule.userOf(e.principal())),
                                    e.api(),
                                    e.operation(),
                                    e.resourceType(),
                                    Names.sanitized(e.resourceName())),
                            found);
            case Event.LoginFailed e ->
                    denied(
                            e,
                            e.connection(),
                            e.clientId(),
                            new Denial.OfLogin(e.node(), e.user(), e.why()),
                            found);
            case Event.FrameRefused e -> closed(e, found);
            case Event.ClientThrottled e -> throttled(e, found);
            case Event.ClientStarted e -> remember(ofApp, e.client());
            case Event.ClientConnected e -> {
                if (clientIds.size() < SnapshotLimits.CONNECTIONS_MAX) {
                    clientIds.put(new Wire(e.node(), e.connection()), e.clientId());
                }
            }
            case Event.ClientDisconnected e -> {
                clientIds.remove(new Wire(e.node(), e.connection()));
                openRequests.remove(new Wire(e.node(), e.connection()));
            }
            case Event.NodeEnded e -> {
                clientIds.keySet().removeIf(wire -> wire.node() == e.node());
                openRequests.keySet().removeIf(wire -> wire.node() == e.node());
            }
            case Event.TopicCreated e -> {
                cluster.apply(e);
                missing.keySet().removeIf(cause -> cause.about().equals(e.topic()));
            }
            default -> cluster.apply(event);
        }
        while (!missing.isEmpty()
                && event.atMs() - missing.firstEntry().getValue().atMs() >= CREATION_MS_MAX) {
            Map.Entry<RefusalKey, Event.ResponseSent> due = missing.pollFirstEntry();
            Message why = ErrorText.ofMissing(cluster, due.getKey().about());
            refused(due.getKey(), due.getValue(), event.atMs(), why, found);
        }
    }

    private void received(Event.RequestReceived request) {
        if (request.fromNode() == Event.OUTSIDE
                && !ClientsFold.isHidden(request.clientId())
                && openRequests.size() < SnapshotLimits.CONNECTIONS_MAX) {
            openRequests.put(new Wire(request.node(), request.connection()), request);
        }
    }

    private void answered(Event.ResponseSent answer, Consumer<Refusal> found) {
        if (openRequests.isEmpty()) {
            return;
        }
        Event.RequestReceived request =
                openRequests.remove(new Wire(answer.node(), answer.connection()));
        Errors error = ERRORS.getOrDefault(answer.error(), Errors.NONE);
        if (request == null
                || request.correlationId() != answer.correlationId()
                || error == Errors.NONE) {
            return;
        }
        if (answer.injected()) {
            Message why = Message.of("a fault injected this error into %s", answer.api());
            keep(answer, answer.clientId(), answer.error(), why, null);
            refused(
                    new RefusalKey(answer.clientId(), answer.error(), answer.api()),
                    answer,
                    answer.atMs(),
                    why,
                    found);
            return;
        }
        ErrorText text = new ErrorText(cluster, request);
        List<String> topics = text.topicNames();
        if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            topics.stream()
                    .filter(topic -> !cluster.exists(topic))
                    .findFirst()
                    .ifPresent(topic -> awaitCreation(answer, topic));
        } else if (error == Errors.COORDINATOR_NOT_AVAILABLE && text.is(ApiKeys.FIND_COORDINATOR)) {
            String topic =
                    request.group().isEmpty()
                            ? Topic.TRANSACTION_STATE_TOPIC_NAME
                            : Topic.GROUP_METADATA_TOPIC_NAME;
            if (cluster.whyNotCreated(topic).isPresent()) {
                awaitCreation(answer, topic);
            }
        } else {
            Message why = text.of(error);
            if (!why.isEmpty()) {
                keep(answer, answer.clientId(), answer.error(), why, request);
                String about = topics.size() == 1 ? topics.getFirst() : request.group();
                RefusalKey cause = new RefusalKey(answer.clientId(), why.template(), about);
                refused(cause, answer, answer.atMs(), why, found);
            }
        }
    }

    /// Reports a throttled outside client once. Throttling is even harder to notice than an error,
    /// because the client is merely slow.
    private void throttled(Event.ClientThrottled e, Consumer<Refusal> found) {
        if (!ofApp.contains(e.clientId())
                && remember(
                        reportedCauses, new RefusalKey(e.clientId(), e.key(), e.entity().text()))) {
            Message text =
                    Message.of(
                            "broker %s throttles %s: it exceeds %s",
                            e.node(), Names.client(e.clientId()), e.quota());
            found.accept(new Refusal(e.atMs(), e.node(), e.connection(), e.clientId(), text));
        }
    }

    private void awaitCreation(Event.ResponseSent answer, String topic) {
        RefusalKey cause = new RefusalKey(answer.clientId(), answer.error(), topic);
        if (!reportedCauses.contains(cause) && missing.size() < REMEMBERED_MAX) {
            missing.putIfAbsent(cause, answer);
        }
    }

    private void refused(
            RefusalKey cause,
            Event.ResponseSent answer,
            long atMs,
            Message why,
            Consumer<Refusal> found) {
        if (!ofApp.contains(cause.client()) && remember(reportedCauses, cause)) {
            Message text =
                    Message.of(
                            answer.bytes() == 0
                                    ? "broker %s closed a connection of %s (acks=0) after %s: %s"
                                    : UnknownOutcome.isUnknownAfter(answer.error())
                                            ? "broker %s answered %s with %s, so the outcome is"
                                                    + " unknown: %s"
                                            : "broker %s refused %s with %s: %s",
                            answer.node(),
                            Names.client(cause.client()),
                            answer.error(),
                            why);
            found.accept(
                    new Refusal(atMs, answer.node(), answer.connection(), cause.client(), text));
        }
    }

    private void denied(
            Event event, long connection, String client, Denial denial, Consumer<Refusal> found) {
        Message why = denial.message();
        if (!ofApp.contains(client)
                && remember(
                        reportedCauses, new RefusalKey(client, why.template(), why.toString()))) {
            Message text =
                    Message.of("broker %s refused %s: %s", event.node(), Names.client(client), why);
            found.accept(new Refusal(event.atMs(), event.node(), connection, client, text));
        }
    }

    private void closed(Event.FrameRefused event, Consumer<Refusal> found) {
        String client = clientIds.getOrDefault(new Wire(event.node(), event.connection()), "");
        Message why = ClosingText.of(event.why());
        keep(event, client, "", why, null);
        String about = event.why() instanceof Reason.VersionNotServed old ? old.api() : "";
        if (remember(reportedCauses, new RefusalKey(client, why.template(), about))) {
            Message text =
                    Message.of(
                            "broker %s closed a connection of %s: %s",
                            event.node(), Names.client(client), why);
            found.accept(new Refusal(event.atMs(), event.node(), event.connection(), client, text));
        }
    }

    /// @return whether the set did not contain the element yet
    private static <T> boolean remember(SequencedSet<T> all, T one) {
        boolean isNew = all.add(one);
        if (all.size() > REMEMBERED_MAX) {
            all.removeFirst();
        }
        return isNew;
    }
}
