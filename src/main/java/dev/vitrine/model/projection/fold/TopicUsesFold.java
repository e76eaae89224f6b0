package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.TopicUse;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Remembers which client writes and reads which topics. It keeps the newest
/// [SnapshotLimits#CLIENTS_MAX] clients.
public final class TopicUsesFold implements Copyable {
    /// The requests that only a member of a group sends, or a producer that commits for one.
    private static final Set<RequestApi> OF_GROUP =
            Set.of(
                    RequestApi.JOIN_GROUP,
                    RequestApi.CONSUMER_GROUP_HEARTBEAT,
                    RequestApi.SHARE_GROUP_HEARTBEAT,
                    RequestApi.OFFSET_COMMIT,
                    RequestApi.ADD_OFFSETS_TO_TXN,
                    RequestApi.TXN_OFFSET_COMMIT);

    private static final long FORGET_EVERY_MS = 500;

    private final LinkedHashMap<String, TopicUse> uses = new LinkedHashMap<>();
    private final ClientsFold clients;
    private final AccountsFold accounts;
    private @Nullable List<TopicUse> view;
    private long nextForgetMs;

    public TopicUsesFold(ClientsFold clients, AccountsFold accounts) {
        this.clients = clients;
        this.accounts = accounts;
    }

    public void started(Event.ClientStarted event) {
        boolean writes = event.kind() == Event.ClientKind.PRODUCER;
        put(
                new TopicUse(
                        event.client(),
                        event.client(),
                        event.client(),
                        true,
                        event.group(),
                        writes ? event.topics() : List.of(),
                        writes ? List.of() : event.topics()));
    }

    /// Handles a request of an outside client.
    ///
    /// @param about the existing partitions that the request names
    public void requested(Event.RequestReceived event, List<TopicPartition> about) {
        RequestApi api = RequestApi.of(event.api());
        boolean namesGroup = OF_GROUP.contains(api) && !event.group().isEmpty();
        if (api != RequestApi.PRODUCE && !api.fetches() && !namesGroup) {
            return;
        }
        String name = event.clientId();
        if (!clients.has(name)) {
            return;
        }
        TopicUse before = uses.get(name);
        String group = before == null ? "" : before.group();
        List<String> writes = before == null ? List.of() : before.writes();
        List<String> reads = before == null ? List.of() : before.reads();
        if (namesGroup) {
            // A new group means that the program was restarted: forget its old topics.
            reads = group.isEmpty() || group.equals(event.group()) ? reads : List.of();
            group = event.group();
        } else if (api == RequestApi.PRODUCE) {
            writes = with(writes, about);
        } else {
            reads = with(reads, about);
        }
        reads = reads.stream().filter(topic -> !accounts.hasUnsubscribed(name, topic)).toList();
        put(
                before == null
                        ? new TopicUse(
                                name,
                                name,
                                NumberedName.clientIdOf(name),
                                false,
                                group,
                                writes,
                                reads)
                        : before.with(name, group, writes, reads));
    }

    private static List<String> with(List<String> topics, List<TopicPartition> about) {
        if (topics.size() >= SnapshotLimits.CLIENT_TOPICS_MAX
                || about.stream().allMatch(id -> topics.contains(id.topic()))) {
            return topics;
        }
        return Stream.concat(topics.stream(), about.stream().map(TopicPartition::topic))
                .distinct()
                .limit(SnapshotLimits.CLIENT_TOPICS_MAX)
                .sorted()
                .toList();
    }

    /// Removes the topic from the outside clients, so that a new topic of the same name does not
    /// inherit them.
    public void topicDeleted(String topic) {
        for (TopicUse use : List.copyOf(uses.values())) {
            if (!use.inApp()) {
                put(
                        use.with(
                                use.id(),
                                use.group(),
                                without(use.writes(), topic),
                                without(use.reads(), topic)));
            }
        }
    }

    private static List<String> without(List<String> topics, String topic) {
        return topics.stream().filter(each -> !each.equals(topic)).toList();
    }

    /// Gives new ids to the entries of outside clients that `ClientsFold` has dropped, so that new
    /// clients can reuse their names.
    public void timePassed(long nowMs) {
        if (nowMs < nextForgetMs) {
            return;
        }
        nextForgetMs = nowMs + FORGET_EVERY_MS;
        List<TopicUse> all = List.copyOf(uses.values());
        if (all.stream().anyMatch(this::isClientDropped)) {
            uses.clear();
            for (TopicUse use : all) {
                String id = isClientDropped(use) ? use.client() + "@" + nowMs : use.id();
                put(use.with(id, use.group(), use.writes(), use.reads()));
            }
        }
    }

    private boolean isClientDropped(TopicUse use) {
        return !use.inApp() && !use.isForgotten() && !clients.has(use.client());
    }

    private void put(TopicUse use) {
        if (!use.equals(uses.put(use.id(), use))) {
            view = null;
        }
        if (uses.size() > SnapshotLimits.CLIENTS_MAX) {
            uses.remove(
                    uses.values().stream()
                            .filter(TopicUse::isForgotten)
                            .map(TopicUse::id)
                            .findFirst()
                            .orElse(uses.firstEntry().getKey()));
        }
    }

    public List<TopicUse> view() {
        List<TopicUse> known = view;
        if (known == null) {
            known = List.copyOf(uses.values());
            view = known;
        }
        return known;
    }
}
