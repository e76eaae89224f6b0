package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Episode;

/// The row of phases: the episode that is played, or was played last.
///
/// @param current the index of the phase on the screen; -1 after the episode
/// @param isPaused whether the viewer has stopped the episode
/// @param isStuck whether the episode's next phase is overdue
/// @param share how much of its least time the phase has been on the screen, 0 to 1
public record PhaseList(
        Episode episode,
        int current,
        boolean isSlow,
        boolean isPaused,
        boolean isStuck,
        double share) {
    public boolean isPlaying() {
        return current >= 0;
    }

    /// A copy at the beginning of its phase.
    public PhaseList withoutShare() {
        return new PhaseList(episode, current, isSlow, isPaused, isStuck, 0);
    }

    PhaseList paused() {
        return new PhaseList(episode, current, isSlow, true, isStuck, share);
    }
}
