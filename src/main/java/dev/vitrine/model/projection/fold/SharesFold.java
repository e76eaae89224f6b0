package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ShareRange;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Shares;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Computes the [Shares] of one group from the events of the partitions' leaders.
final class SharesFold implements Copyable {
    private final Map<TopicPartition, Part> parts = new TreeMap<>();
    private final Set<String> paused = new TreeSet<>();
    private @Nullable Shares view;

    private static final class Part implements Copyable {
        final ShareSpans spans = new ShareSpans();
        int leader = -1;
        int leaderEpoch = -1;
        long startOffset = -1;
    }

    /// Updates a partition's leader, and returns the partition's state. Returns null for an
    /// outdated leader epoch, or if the partition limit is reached.
    private @Nullable Part updateLeader(TopicPartition id, int leader, int leaderEpoch) {
        Part part =
                parts.size() < SnapshotLimits.GROUP_PARTITIONS_MAX
                        ? parts.computeIfAbsent(id, _ -> new Part())
                        : parts.get(id);
        if (part == null || leaderEpoch < part.leaderEpoch) {
            return null;
        }
        view = null;
        part.leader = leader;
        part.leaderEpoch = leaderEpoch;
        return part;
    }

    void loaded(Event.SharePartitionLoaded event) {
        Part part =
                updateLeader(
                        new TopicPartition(event.topic(), event.partition()),
                        event.node(),
                        event.leaderEpoch());
        if (part != null) {
            part.startOffset = event.startOffset();
            part.spans.remove(event.startOffset(), Long.MAX_VALUE);
            event.ranges().forEach(range -> part.spans.put(ShareSpan.loaded(range)));
            part.spans.startAt(event.startOffset());
        }
    }

    /// @param client the name of the event's member, or its member id if it has left
    /// @return the new spans
    List<ShareSpan> changed(Event.ShareRecordsChanged event, String client) {
        Part part =
                updateLeader(
                        new TopicPartition(event.topic(), event.partition()),
                        event.node(),
                        event.leaderEpoch());
        if (part == null) {
            return List.of();
        }
        List<ShareSpan> changed = new ArrayList<>();
        for (ShareRange range : event.ranges()) {
            String name =
                    part.spans.remove(range.firstOffset(), range.lastOffset() + 1).stream()
                            .filter(before -> before.memberId().equals(event.memberId()))
                            .map(ShareSpan::client)
                            .findFirst()
                            .orElse(client);
            changed.add(ShareSpan.of(event, range, name));
            part.spans.put(changed.getLast());
        }
        part.startOffset = event.startOffset();
        part.spans.startAt(event.startOffset());
        return changed;
    }

    void reset(Event.ShareStateReset event) {
        TopicPartition id = new TopicPartition(event.topic(), event.partition());
        view = null;
        parts.remove(id);
        Part part = event.startOffset() < 0 ? null : updateLeader(id, -1, -1);
        if (part != null) {
            part.startOffset = event.startOffset();
        }
    }

    void partitionChanged(Event.PartitionChanged event) {
        Part part = parts.get(new TopicPartition(event.topic(), event.partition()));
        if (part != null
                && event.leaderEpoch() > part.leaderEpoch
                && event.leader() != part.leader) {
            view = null;
            part.leaderEpoch = event.leaderEpoch();
            part.spans.dropLocks();
        }
    }

    void nodeEnded(int node) {
        view = null;
        parts.values().stream()
                .filter(part -> part.leader == node)
                .forEach(part -> part.spans.dropLocks());
    }

    void topicDeleted(String topic) {
        view = null;
        parts.keySet().removeIf(id -> id.topic().equals(topic));
    }

    void setPaused(String client, boolean isPaused) {
        if (isPaused ? paused.add(client) : paused.remove(client)) {
            view = null;
        }
    }

    Shares view() {
        if (view == null) {
            List<SharedPartition> all = new ArrayList<>();
            parts.forEach((id, part) ->
                    all.add(new SharedPartition(id, part.startOffset, part.spans.view())));
            view = new Shares(List.copyOf(all), List.copyOf(paused));
        }
        return view;
    }
}
