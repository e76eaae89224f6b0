package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The last poll of a cluster that is watched from outside, and the age of the data that this poll
/// could not refresh.
///
/// @param metadataAtMs when leaders and ISRs were last seen
/// @param silentGroups for each group that the poll got no response for, the time of the last
///   response
public record Observation(
        Event.ClusterObserved poll,
        long firstAtMs,
        long metadataAtMs,
        SortedMap<String, Long> silentGroups) {
    public static Observation after(@Nullable Observation before, Event.ClusterObserved poll) {
        SortedMap<String, Long> silent = new TreeMap<>();
        poll.silentGroups()
                .forEach(name ->
                        silent.put(
                                name,
                                before == null
                                        ? poll.atMs()
                                        : before.silentGroups.getOrDefault(
                                                name, before.poll.atMs())));
        return new Observation(
                poll,
                before == null ? poll.atMs() : before.firstAtMs,
                before != null && poll.unseen().contains(Event.Unseen.METADATA)
                        ? before.metadataAtMs
                        : poll.atMs(),
                Collections.unmodifiableSortedMap(silent));
    }

    /// Whether leaders and ISRs may be out of date. Without a quorum, Kafka's metadata keeps dead
    /// brokers in them.
    public boolean isInDoubt() {
        return poll.unseen().contains(Event.Unseen.METADATA)
                || poll.brokers().stream().anyMatch(each -> each.listed() && !each.answers());
    }

    /// Whether a broker answers, but no active controller does.
    public boolean lacksController() {
        return poll.unseen().contains(Event.Unseen.NO_CONTROLLER);
    }
}
