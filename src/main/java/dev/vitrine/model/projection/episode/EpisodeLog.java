package dev.vitrine.model.projection.episode;

import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Keeps the newest episodes, and the number and time of the event that is being applied.
final class EpisodeLog implements Copyable {

    /// An episode counts as sampled if it changes within this time after a gap in the events.
    private static final long AFTER_GAP_MS = 1_000;

    private final NavigableMap<Long, Episode> episodes = new TreeMap<>();

    /// The drafts that have changed since they were last copied to [#episodes].
    private final Map<Long, EpisodeDraft> changed = new TreeMap<>();

    private List<Episode> view = List.of();
    private boolean isOutdated;
    private long nextId;
    private long events;
    private long atMs;
    private long sampledUntilMs = Long.MIN_VALUE;
    private Episode.@Nullable Mark start;

    void moveTo(long eventsSoFar, long nowMs) {
        events = eventsSoFar;
        start = null;
        atMs = nowMs;
    }

    Episode.Mark now() {
        return new Episode.Mark(events, atMs);
    }

    /// The event with which the present change began. A node reports the parts of a metadata record
    /// before the record itself.
    Episode.Mark start() {
        return start == null ? now() : start;
    }

    /// @param mark valid until the next event; null for the present event
    void setStart(Episode.@Nullable Mark mark) {
        start = mark;
    }

    long nowMs() {
        return atMs;
    }

    /// Creates a draft. The episode is listed as soon as it has a phase.
    EpisodeDraft begin(Episode.Kind kind, Subject subject) {
        if (changed.size() >= Episode.EPISODES_MAX) {
            takeChanges();
        }
        return new EpisodeDraft(this, nextId++, kind, subject);
    }

    /// Notes that requests before the present event were left out.
    void markGap() {
        sampledUntilMs = atMs + AFTER_GAP_MS;
    }

    void changed(long id, EpisodeDraft draft) {
        if (atMs <= sampledUntilMs) {
            draft.markSampled();
        }
        changed.put(id, draft);
        isOutdated = true;
    }

    private void takeChanges() {
        changed.forEach(
                (id, draft) -> draft.episode().ifPresent(episode -> episodes.put(id, episode)));
        changed.clear();
        while (episodes.size() > Episode.EPISODES_MAX) {
            episodes.pollFirstEntry();
        }
    }

    /// Oldest first.
    List<Episode> view() {
        if (isOutdated) {
            takeChanges();
            view = List.copyOf(episodes.values());
            isOutdated = false;
        }
        return view;
    }
}
