package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Phase;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A phase that is to be played.
record Cue(Episode episode, int index) {

    /// The next phase of the current episode takes precedence over another episode that begins up
    /// to this much earlier.
    private static final long SAME_TIME_MS = 3_000;

    /// If a live episode has waited for longer than this, only the newest one is played.
    private static final long BACKLOG_MS_MAX = 6_000;

    /// The events of a phase are shown together if they happened within this time.
    static final long TOGETHER_MS = 600;

    /// The event up to which the picture jumps when the phase's messages have arrived.
    Episode.Mark result() {
        boolean isTogether = isOfRecord() || phase().last().atMs() - atMs() <= TOGETHER_MS;
        return isTogether ? phase().last() : phase().first();
    }

    boolean isOfRecord() {
        return episode.kind() == Episode.Kind.RECORD;
    }

    /// The number of turns in which messages travel. A decision takes a turn, also without a
    /// message.
    int turns() {
        return Math.max(
                Arrow.inTurns(phase().arrows()).size(), phase().step().isDecision() ? 1 : 0);
    }

    /// The moment that the stage shows while the messages of a turn travel: the one before they are
    /// sent. The first turn shows the moment before the phase, unless an action has begun the
    /// phase.
    Episode.Mark before(int turn) {
        List<List<Arrow>> turns = Arrow.inTurns(phase().arrows());
        Episode.Mark at = phase().first();
        if (turn < turns.size() && (turn > 0 || phase().step().isAction())) {
            Episode.Mark sent = turns.get(turn).getFirst().first();
            at = sent.events() > at.events() ? sent : at;
        }
        return new Episode.Mark(at.events() - 1, at.atMs());
    }

    Phase phase() {
        return episode.phases().get(index);
    }

    long atMs() {
        return phase().first().atMs();
    }

    long events() {
        return phase().first().events();
    }

    /// The phase to play next.
    ///
    /// @param current null between two episodes
    /// @param passed the number of events that the picture has shown already
    /// @param presentMs the time of a running cluster, which the picture must not leave for long;
    ///   empty in the past
    static Optional<Cue> next(
            @Nullable Cue current,
            List<Episode> all,
            long passed,
            OptionalLong presentMs,
            Predicate<Episode> isPlayed) {
        List<Cue> others = new ArrayList<>();
        for (Episode each : all) {
            if (each.phases().getLast().first().events() > passed
                    && (current == null || each.id() != current.episode.id())
                    && isPlayed.test(each)) {
                IntStream.range(0, each.phases().size())
                        .mapToObj(index -> new Cue(each, index))
                        .filter(cue -> cue.events() > passed)
                        .findFirst()
                        .ifPresent(others::add);
            }
        }
        others.sort(Comparator.comparingLong(Cue::events));
        if (current != null && current.index + 1 < current.episode.phases().size()) {
            Cue own = new Cue(current.episode, current.index + 1);
            if (others.isEmpty() || own.atMs() - others.getFirst().atMs() <= SAME_TIME_MS) {
                return Optional.of(own);
            }
        }
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                presentMs.isPresent()
                                && presentMs.getAsLong() - others.getFirst().atMs() > BACKLOG_MS_MAX
                        ? others.getLast()
                        : others.getFirst());
    }
}
