package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Usage;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Computes the [Usage]. It expects events whose client ids are already replaced by unique names.
public final class UsageFold implements Copyable {
    private static final long LOOK_MS = 250;

    private final ClientsFold cards;
    private final TopicsFold topics;
    private final GroupsFold groups;
    private final AccountsFold accounts;
    private final Map<String, ClientActivityFold> clients = new LinkedHashMap<>();
    private final KeysFold keys = new KeysFold();
    private final LossesFold losses;
    private final MemberSessionsFold sessions = new MemberSessionsFold();
    private long completeFromMs;
    private long nextLookMs;
    private boolean hasAudit = true;

    public UsageFold(
            ClientsFold cards, TopicsFold topics, GroupsFold groups, AccountsFold accounts) {
        this.accounts = accounts;
        this.cards = cards;
        this.topics = topics;
        this.groups = groups;
        losses = new LossesFold(topics);
    }

    /// Switches off the audit's counts, so that only the logs show which records of the app's
    /// producers are lost.
    public void withoutAudit() {
        hasAudit = false;
    }

    /// Must be called before the other folds get the event.
    public void apply(Event event) {
        losses.apply(event);
        switch (event) {
            case Event.ClientStarted e -> clients.remove(e.client());
            case Event.ClientStopped e -> {
                with(e.client(), client -> client.left(e.atMs()));
                sessions.ended(e.client(), e.atMs());
            }
            case Event.GroupChanged e -> sessions.changed(e);
            case Event.ProducerProgressed e -> e.newest().forEach(each -> keys.named(each.key()));
            case Event.RequestReceived e when e.fromNode() == Event.OUTSIDE -> requested(e);
            case Event.ResponseSent e when e.toNode() == Event.OUTSIDE ->
                    with(e.clientId(), client -> answered(client, e));
            case Event.NodeEnded e -> {
                clients.values().forEach(client -> client.disconnected(e.node()));
                sessions.nodeEnded(e.node());
            }
            case Event.GroupMemberJoined e ->
                    with(e.clientId(), client -> client.joinedGroup(e.atMs()));
            case Event.GroupMemberLeft e ->
                    Optional.ofNullable(groups.member(e.group(), e.memberId()))
                            .ifPresent(member ->
                                    with(member.clientId(), client -> client.leftGroup(e.why())));

            case Event.TopicDeleted e
                    when topics.identity(e.topic())
                            .equals(TopicsFold.identity(e.topic(), e.topicId())) -> {
                clients.values().forEach(client -> client.topicDeleted(e.topic()));
                keys.topicDeleted(e.topic());
                losses.topicDeleted(e.topic());
            }
            default -> {}
        }
    }

    private void with(String name, Consumer<ClientActivityFold> action) {
        ClientActivityFold client = clients.get(name);
        if (client != null) {
            action.accept(client);
        }
    }

    private void requested(Event.RequestReceived request) {
        String name = request.clientId();
        ClientActivityFold known = clients.get(name);
        if ((known == null || known.leftAtMs() != ClientActivity.NEVER) && cards.isHere(name)) {
            clients.put(name, new ClientActivityFold(name, cards.isInApp(name), request.atMs()));
        }
        with(
                name,
                client -> {
                    client.requested(request);
                    sessions.requested(request, client.sessionTimeoutMs());
                });
    }

    private void answered(ClientActivityFold client, Event.ResponseSent answer) {
        client.answered(answer);
        for (OffsetUse use : answer.offsets()) {
            TopicPartition id = new TopicPartition(use.topic(), use.partition());
            switch (use.kind()) {
                case FETCHED, FETCHED_COMMITTED ->
                        client.fetched(id, use, answer.atMs(), topics, groups);
                case OUT_OF_RANGE -> client.wasOutOfRange(id, use.from());
                case LISTED_END -> {
                    if (groups.committed(client.group(), id) == Snapshot.Lag.UNKNOWN) {
                        client.listedEnd(id, use.to());
                    }
                }
                case ACKNOWLEDGED -> {
                    keys.written(
                            use,
                            new Usage.KeyPlace(
                                    answer.clientId(),
                                    id,
                                    topics.partitions(id.topic()),
                                    answer.atMs()));
                    losses.acknowledged(answer.node(), id, answer.clientId(), client.acks(), use);
                }
            }
        }
    }

    /// Handles a closed connection of a client.
    ///
    /// @param mayBeFault whether a fault may have closed the connection, in which case the client
    ///   may still be running
    public void disconnected(String name, Event.ClientDisconnected event, boolean mayBeFault) {
        if (cards.isInApp(name) || mayBeFault) {
            return;
        }
        sessions.closed(new ClientsFold.Wire(event.node(), event.connection()), event.atMs());
        if (!cards.isHere(name)) {
            with(name, client -> client.left(event.atMs()));
        }
    }

    /// @param isComplete false if request events are currently being missed
    public void timePassed(long nowMs, boolean isComplete) {
        completeFromMs = isComplete ? completeFromMs : nowMs;
        losses.compareChanged(nowMs);
        if (nowMs < nextLookMs) {
            return;
        }
        nextLookMs = nowMs + LOOK_MS;
        long keptFromMs =
                clients.size() > 2 * SnapshotLimits.CLIENTS_MAX ? nowMs : nowMs - Usage.KEPT_MS;
        clients.entrySet()
                .removeIf(each ->
                        !cards.has(each.getKey())
                                && (each.getValue().leftAtMs() == ClientActivity.NEVER
                                        || each.getValue().leftAtMs() < keptFromMs));
        keys.forgetBefore(nowMs - Usage.KEPT_MS);
        losses.keepOnly(clients.keySet());
        losses.compareLostAgain(nowMs);
    }

    /// Looks up the causes of new losses. Must be called after [#timePassed].
    public void explainLosses(HarmCauses causes) {
        losses.explainNew(causes);
    }

    /// Whether all clients of a group are outside programs that stayed members for as long as they
    /// ran. False if the group has no known client.
    public boolean hasOnlySteadyPrograms(String group) {
        List<ClientActivityFold> its =
                clients.values().stream().filter(each -> each.group().equals(group)).toList();
        return !its.isEmpty() && its.stream().allMatch(ClientActivityFold::isSteadyProgram);
    }

    /// Whether the consumers of a group have fetched a partition up to an offset.
    public boolean hasFetched(String group, TopicPartition id, long offset) {
        return clients.values().stream()
                .filter(each -> each.group().equals(group))
                .map(each -> each.view().readings().get(id))
                .anyMatch(each -> each != null && each.position() >= offset);
    }

    /// The consumers of a group, including consumers that left recently.
    Stream<ClientActivity> consumersOf(String group) {
        return clients.values().stream()
                .filter(each -> each.group().equals(group))
                .map(ClientActivityFold::view);
    }

    public Usage view(List<Usage.Refused> refusals, Map<String, String> settings, long nowMs) {
        Map<String, ClientActivity> all = new LinkedHashMap<>();
        clients.forEach((name, client) -> all.put(name, client.view()));
        return new Usage(
                Collections.unmodifiableMap(all),
                sessions.view(nowMs),
                keys.view(),
                keys.spreads(),
                losses.view(hasAudit),
                refusals,
                settings,
                completeFromMs,
                accounts.view());
    }
}
