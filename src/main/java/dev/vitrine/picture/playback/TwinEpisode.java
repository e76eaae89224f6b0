package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.ShownPhase;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The same episode in a second cluster. Both clusters have the same time. Phases that both have at
/// about the same time are shown together, and the second cluster's other events by their time.
///
/// @param phase the second cluster's phase that equals the shown one; null for none
/// @param eventsMin the events of the second cluster that are shown at least
/// @param eventsMax the events that are shown at most
record TwinEpisode(@Nullable ShownPhase phase, long eventsMin, long eventsMax) {
    static final TwinEpisode NONE = new TwinEpisode(null, 0, Long.MAX_VALUE);

    /// @param left the phase of the first cluster; null between two episodes
    /// @param right a snapshot of the second cluster, at the time of that phase or later
    static TwinEpisode of(@Nullable ShownPhase left, Snapshot right) {
        if (left == null) {
            return NONE;
        }
        Episode own = left.episode();
        return right.diagnostics().episodes().stream()
                .filter(each ->
                        each.kind() == own.kind()
                                && each.subjects().equals(own.subjects())
                                && areTogether(each.phases().getFirst(), own.phases().getFirst()))
                .findFirst()
                .map(twin -> of(left, twin))
                .orElse(NONE);
    }

    private static TwinEpisode of(ShownPhase left, Episode twin) {
        ShownPhase shown = null;
        long min = 0;
        long max = Long.MAX_VALUE;
        List<Episode.Phase> own = left.episode().phases();
        for (int i = 0; i < own.size(); i++) {
            for (int j = 0; j < twin.phases().size(); j++) {
                Cue other = new Cue(twin, j);
                if (!areTogether(own.get(i), other.phase())) {
                    continue;
                }
                if (i == left.index()) {
                    shown = new ShownPhase(twin, j, left.sent(), left.isSlow());
                }
                if (i < left.index() || (i == left.index() && left.hasArrived())) {
                    min = Math.max(min, other.result().events());
                } else {
                    max = Math.min(max, other.events() - 1);
                }
            }
        }
        return new TwinEpisode(shown, min, Math.max(min, max));
    }

    private static boolean areTogether(Episode.Phase one, Episode.Phase other) {
        return one.step() == other.step()
                && Math.abs(one.first().atMs() - other.first().atMs()) <= Cue.TOGETHER_MS;
    }

    /// The sentence of the second cluster's phase; null for none.
    @Nullable PhaseText text(Snapshot right) {
        if (phase == null) {
            return null;
        }
        return phase.isSlow()
                ? PhaseText.of(phase.episode(), phase.phase(), right)
                : PhaseText.of(phase.episode(), right);
    }
}
