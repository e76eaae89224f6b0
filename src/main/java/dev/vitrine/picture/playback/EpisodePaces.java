package dev.vitrine.picture.playback;

import dev.vitrine.lesson.Pace;
import dev.vitrine.model.projection.snapshot.Episode;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Chooses the pace of each episode. It remembers which episode of a run was the first of its kind,
/// so an episode has the same pace each time that it is played.
public final class EpisodePaces {
    private final Map<Episode.Kind, Long> firstIds = new EnumMap<>(Episode.Kind.class);

    /// The kinds that free play has shown slowly, in this run or an earlier one.
    private final Set<Episode.Kind> seenInFreePlay = EnumSet.noneOf(Episode.Kind.class);

    private SlowMotion choice = SlowMotion.FIRST;

    void choose(SlowMotion next) {
        choice = next;
    }

    /// Another run reuses the ids of episodes.
    void beginRun() {
        firstIds.clear();
    }

    EpisodePaces copy() {
        EpisodePaces copy = new EpisodePaces();
        copy.firstIds.putAll(firstIds);
        copy.seenInFreePlay.addAll(seenInFreePlay);
        copy.choice = choice;
        return copy;
    }

    /// @param isTypical whether the episode is shown from its beginning, and has all that its kind
    ///   is about
    /// @param directed the pace of a script's step; null in free play
    /// @return not [Pace#USUAL]
    Pace of(Episode episode, boolean isTypical, @Nullable Pace directed) {
        if (choice == SlowMotion.NEVER || (choice == SlowMotion.FIRST && directed == Pace.QUICK)) {
            return Pace.QUICK;
        }
        // An episode that goes on in a script's next step keeps its pace.
        boolean isFirst =
                isTypical
                        ? isFirst(episode, directed == null)
                        : directed != null && wasFirst(episode);
        if (directed == Pace.WAIT) {
            return Pace.WAIT;
        }
        return isFirst || directed == Pace.SLOW || choice == SlowMotion.ALWAYS
                ? Pace.SLOW
                : Pace.QUICK;
    }

    private boolean isFirst(Episode episode, boolean isFreePlay) {
        if (!isFreePlay || seenInFreePlay.add(episode.kind())) {
            firstIds.putIfAbsent(episode.kind(), episode.id());
        }
        return wasFirst(episode);
    }

    private boolean wasFirst(Episode episode) {
        return Objects.equals(firstIds.get(episode.kind()), episode.id());
    }
}
