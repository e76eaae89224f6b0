package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.ClientMetadata.About;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Leader;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Stale;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Compares the cached metadata of the app's clients with the cluster's state, whenever either
/// changes.
public final class ClientMetadataFold implements Copyable {
    private static final String NOBODY = "nobody";
    private static final String NOTHING = "nothing";

    private final TopicsFold topics;
    private final GroupsFold groups;
    private final Map<String, CachedView> cachedViews = new TreeMap<>();
    private @Nullable List<ClientMetadata> view = List.of();

    public ClientMetadataFold(TopicsFold topics, GroupsFold groups) {
        this.topics = topics;
        this.groups = groups;
    }

    public void started(Event.ClientStarted event) {
        if (cachedViews.size() < SnapshotLimits.CLIENTS_MAX
                || cachedViews.containsKey(event.client())) {
            boolean reads = event.kind() == Event.ClientKind.CONSUMER;
            cachedViews.put(event.client(), new CachedView(event.client(), event.group(), reads));
            view = null;
        }
    }

    /// A stopped client has no cached metadata.
    public void stopped(String client) {
        if (cachedViews.remove(client) != null) {
            view = null;
        }
    }

    public void onClientBelieved(Event.ClientBelieved event) {
        CachedView cached = cachedViews.get(event.client());
        if (cached != null) {
            cached.onClientBelieved(event);
            cached.compareAll(event.atMs());
            view = null;
        }
    }

    public void onLeaderChanged(TopicPartition id, long atMs) {
        for (CachedView cached : cachedViews.values()) {
            cached.compareLeader(id, atMs);
        }
    }

    public void onGroupChanged(String group, long atMs) {
        for (CachedView cached : cachedViews.values()) {
            if (cached.group.equals(group)) {
                cached.compareAssignment(atMs);
            }
        }
    }

    public List<ClientMetadata> view() {
        List<ClientMetadata> known = view;
        if (known == null) {
            known =
                    cachedViews.values().stream()
                            .filter(cached -> cached.hasReported)
                            .map(CachedView::view)
                            .toList();
            view = known;
        }
        return known;
    }

    /// The cached metadata of one client, and its outdated entries.
    private final class CachedView implements Copyable {
        final String client;
        final String group;

        /// Whether the client is a consumer. For a consumer, only the leaders of its assigned
        /// partitions are compared.
        final boolean reads;

        final Map<TopicPartition, Integer> leaders = new TreeMap<>();
        final Map<String, Stale> stale = new LinkedHashMap<>();
        final RingBuffer<Stale> healed = new RingBuffer<>(ClientMetadata.HEALED_MAX);
        List<TopicPartition> assignment = List.of();
        String memberId = "";
        int generation = -1;
        boolean hasReported;
        @Nullable ClientMetadata its;

        CachedView(String client, String group, boolean reads) {
            this.client = client;
            this.group = group;
            this.reads = reads;
        }

        void onClientBelieved(Event.ClientBelieved event) {
            its = null;
            hasReported = true;
            leaders.clear();
            event.leaders()
                    .forEach((topic, nodes) -> {
                        for (int i = 0;
                                i < nodes.size() && leaders.size() < ClientMetadata.PARTITIONS_MAX;
                                i++) {
                            leaders.put(new TopicPartition(topic, i), nodes.get(i));
                        }
                    });
            List<TopicPartition> ids = new ArrayList<>();
            event.assignment()
                    .forEach((topic, numbers) ->
                            numbers.forEach(n -> ids.add(new TopicPartition(topic, n))));
            ids.sort(null);
            assignment = List.copyOf(ids);
            memberId = event.memberId();
            generation = event.generation();
        }

        void compareAll(long atMs) {
            for (Stale wrong : List.copyOf(stale.values())) {
                TopicPartition id = wrong.id();
                if (id != null && !concerns(id)) {
                    markCurrent(key(id), atMs);
                }
            }
            leaders.keySet().forEach(id -> compareLeader(id, atMs));
            compareAssignment(atMs);
        }

        void compareLeader(TopicPartition id, long atMs) {
            Integer believed = leaders.get(id);
            Integer truth = topics.leader(id);
            if (believed != null && truth != null && !believed.equals(truth) && concerns(id)) {
                compare(key(id), About.LEADER, id, node(believed), node(truth), atMs);
            } else if (!stale.isEmpty()) {
                markCurrent(key(id), atMs);
            }
        }

        private boolean concerns(TopicPartition id) {
            return reads ? assignment.contains(id) : leaders.containsKey(id);
        }

        private static String key(TopicPartition id) {
            return id.toString();
        }

        /// The key of the assignment in `stale`. It cannot collide with a partition name, which
        /// ends with a digit.
        private static final String OF_ASSIGNMENT = "assignment";

        void compareAssignment(long atMs) {
            if (group.isEmpty() || !hasReported || !groups.knows(group)) {
                return;
            }
            MemberView member = groups.member(group, memberId);
            List<TopicPartition> truth = member == null ? List.of() : member.assignment();
            String words = member == null ? NOTHING + ", it is not a member" : text(truth);
            compare(
                    OF_ASSIGNMENT,
                    About.ASSIGNMENT,
                    null,
                    text(assignment),
                    assignment.equals(truth) ? text(assignment) : words,
                    atMs);
        }

        private void compare(
                String key,
                About about,
                @Nullable TopicPartition id,
                String believed,
                String truth,
                long atMs) {
            if (believed.equals(truth)) {
                markCurrent(key, atMs);
                return;
            }
            Stale known = stale.get(key);
            long sinceMs = known == null ? atMs : known.sinceMs();
            Stale now = new Stale(about, id, believed, truth, sinceMs, Stale.STILL);
            if (!Objects.equals(now, stale.put(key, now))) {
                its = null;
                view = null;
            }
        }

        private void markCurrent(String key, long atMs) {
            Stale was = stale.remove(key);
            if (was == null) {
                return;
            }
            its = null;
            view = null;
            healed.add(
                    new Stale(
                            was.about(),
                            was.id(),
                            was.believed(),
                            was.truth(),
                            was.sinceMs(),
                            Math.max(was.sinceMs(), atMs)));
        }

        ClientMetadata view() {
            ClientMetadata known = its;
            if (known == null) {
                List<Stale> wrong = new ArrayList<>(stale.values());
                wrong.sort((one, other) -> one.about().compareTo(other.about()));
                known =
                        new ClientMetadata(
                                client,
                                leaders.entrySet().stream()
                                        .map(entry -> new Leader(entry.getKey(), entry.getValue()))
                                        .toList(),
                                assignment,
                                memberId,
                                generation,
                                List.copyOf(wrong),
                                healed.view());
                its = known;
            }
            return known;
        }
    }

    private static String node(int id) {
        return id < 0 ? NOBODY : Integer.toString(id);
    }

    private static String text(List<TopicPartition> ids) {
        return ids.isEmpty()
                ? NOTHING
                : ids.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
