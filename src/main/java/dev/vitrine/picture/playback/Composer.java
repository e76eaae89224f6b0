package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.run.RunSpan;

import org.jspecify.annotations.Nullable;

/// Puts a frame together from the positions of the clusters, the phase and the narrator.
final class Composer {
    /// The state of the playback that a frame depends on.
    ///
    /// @param past null while the playback follows the present
    /// @param isAnswering whether the viewer has just acted
    record Input(
            Direction direction,
            Side.Times times,
            @Nullable Past past,
            boolean isAnswering,
            long behindMs) {}

    private final Side left;
    private final EpisodePlayer episodes;
    private final Narrator narrator = new Narrator();
    private @Nullable ShownPhase phase;
    private @Nullable PhaseList phases;
    private Narrator.@Nullable Speaker speaker;

    Composer(Side left, EpisodePlayer episodes) {
        this.left = left;
        this.episodes = episodes;
    }

    /// Whether the screen has room for an episode: no record travels in a lesson, and the sentence
    /// of free play has been read.
    boolean isReady(Direction direction) {
        return direction.isOfLesson() ? !left.hasTravellingRecords() : narrator.isRead();
    }

    /// @param right null for one cluster
    Frame compose(@Nullable Side right, Input input) {
        // A phase begins only when the picture shows its moment.
        boolean isShown = !left.position.lacksEvents() || !episodes.isPlaying();
        if (isShown) {
            phase = episodes.phase();
            phases = episodes.phases();
        }
        Frame frame =
                left.draw(phase, input.direction, input.times, input.isAnswering, input.behindMs);
        PhaseText onRight = null;
        if (right != null) {
            Snapshot head = right.present().snapshot();
            TwinEpisode twin = TwinEpisode.of(phase, head);
            follow(
                    right,
                    twin,
                    input.past == null || right.source.isLive() ? null : input.past.span());
            frame =
                    frame.withRight(
                            right.draw(
                                    twin.phase(),
                                    input.direction,
                                    input.times,
                                    input.isAnswering,
                                    0));
            onRight = twin.text(head);
        }
        if (isShown) {
            PhaseText text = episodes.text();
            speaker = text == null ? null : new Narrator.Speaker(text, onRight);
        }
        boolean isUrgent = input.isAnswering || (input.past != null && !input.past.isPlaying());
        return frame.with(phases, narrator.tell(frame, speaker, input.direction, isUrgent));
    }

    /// Moves the second cluster to the time of the first.
    ///
    /// @param span of a clip, which limits the events; otherwise null
    private void follow(Side right, TwinEpisode twin, @Nullable RunSpan span) {
        right.position.setHead(right.present());
        if (!left.position.isLate()) {
            right.position.showHead();
        } else if (span != null && left.position.shown().events() == span.from().events()) {
            long events = span.from().rightEvents();
            right.position.seek(left.position.shown().nowMs(), events, events);
        } else {
            right.position.seek(
                    (long) left.position.atMs(),
                    Math.max(twin.eventsMin(), span == null ? 0 : span.from().rightEvents()),
                    Math.min(
                            twin.eventsMax(),
                            span == null ? Long.MAX_VALUE : span.to().rightEvents()));
        }
    }
}
