package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The mutable builder of an [Episode] that can still get phases.
final class EpisodeDraft implements Copyable {

    /// An awaited step is late after this time, in addition to a time limit that it waits for.
    private static final long GRACE_MS = 6_000;

    private final EpisodeLog log;
    private final long id;
    private final Episode.Kind kind;
    private final List<Subject> subjects = new ArrayList<>();
    private final List<PhaseDraft> phases = new ArrayList<>();
    private final List<Long> changes = new ArrayList<>();
    private @Nullable Step awaited;
    private long dueMs;
    private boolean isSampled;

    /// The mutable builder of a [Phase] that can still get actors and moves.
    final class PhaseDraft implements Copyable {

        private final Step step;
        private final Episode.Mark first;
        private final int authority;
        private final Set<Subject> actors = new LinkedHashSet<>();
        private final Map<List<Subject>, Move> moves = new LinkedHashMap<>();
        private Episode.Mark last;
        private Reason why = Reason.NONE;
        private boolean isPartial;
        private PhaseDetail detail = PhaseDetail.NONE;
        private final Map<List<Object>, ArrowDraft> arrows = new LinkedHashMap<>();

        private PhaseDraft(Step step, Episode.Mark first, int authority) {
            this.step = step;
            this.first = first;
            this.last = first;
            this.authority = authority;
        }

        PhaseDraft by(Subject actor) {
            actors.add(actor);
            return this;
        }

        PhaseDraft because(Reason reason) {
            why = reason;
            return this;
        }

        PhaseDraft with(PhaseDetail next) {
            detail = next;
            return this;
        }

        void markPartial() {
            isPartial = true;
        }

        /// @param due the clients that have to take this step, if they have not done so
        void expect(Stream<Subject> due) {
            isPartial = !due.allMatch(actors::contains);
        }

        void move(TopicPartition id, @Nullable Subject from, @Nullable Subject to) {
            move(new Move(Subject.of(id), from, to), subjects.getFirst());
        }

        /// Adds a move. A subject that moves twice in one phase keeps its first origin.
        ///
        /// @param scope keeps the moves of one partition in different groups apart
        void move(Move move, Subject scope) {
            moves.merge(
                    List.of(move.subject(), scope),
                    move,
                    (old, now) -> new Move(old.subject(), old.from(), now.to(), now.election()));
        }

        private Phase phase() {
            return new Phase(
                    step,
                    first,
                    last,
                    authority,
                    List.copyOf(actors),
                    List.copyOf(moves.values()),
                    why,
                    isPartial,
                    isSampled
                            ? List.of()
                            : arrows.values().stream()
                                    .map(ArrowDraft::arrow)
                                    .sorted(Comparator.comparingLong(each -> each.first().events()))
                                    .toList(),
                    detail);
        }
    }

    /// @param lastEvent the event of the newest message that the arrow counts
    private record ArrowDraft(Arrow arrow, long lastEvent) {
        ArrowDraft and(ArrowDraft next) {
            return new ArrowDraft(
                    new Arrow(
                            arrow.kind(),
                            arrow.api(),
                            arrow.from(),
                            arrow.to(),
                            arrow.first(),
                            arrow.count() + (next.lastEvent > lastEvent ? 1 : 0),
                            arrow.content().and(next.arrow.content())),
                    Math.max(lastEvent, next.lastEvent));
        }
    }

    EpisodeDraft(EpisodeLog log, long id, Episode.Kind kind, Subject subject) {
        this.log = log;
        this.id = id;
        this.kind = kind;
        subjects.add(subject);
    }

    /// Returns the newest phase with this step, or begins one. If it is the episode's last phase,
    /// it is extended to the present event. Modify the result only before the next event.
    PhaseDraft reach(Step step, int authority) {
        for (PhaseDraft each : phases.reversed()) {
            if (each.step == step) {
                if (isAt(step)) {
                    each.last = log.now();
                }
                log.changed(id, this);
                return each;
            }
        }
        return add(step, log.start(), authority);
    }

    /// Continues the newest phase if it has this step, and otherwise begins a phase.
    PhaseDraft enter(Step step, int authority) {
        return isAt(step) ? reach(step, authority) : add(step, log.now(), authority);
    }

    /// Adds a message to the newest phase, so that the arrows of all phases are in their order.
    /// Only a decision stays with its phase: the brokers fetch it side by side, while the first
    /// ones act on it.
    void addArrow(Arrow arrow) {
        if (phases.isEmpty() || isFull()) {
            return;
        }
        Map<List<Object>, ArrowDraft> arrows =
                phases.reversed().stream()
                        .filter(each ->
                                arrow.kind() != Arrow.Kind.DECISION || each.step == Step.DECISION)
                        .findFirst()
                        .orElse(phases.getLast())
                        .arrows;
        List<Object> key = List.of(arrow.kind(), arrow.from(), arrow.to());
        if (arrows.size() < Episode.ARROWS_MAX || arrows.containsKey(key)) {
            arrows.merge(key, new ArrowDraft(arrow, arrow.first().events()), ArrowDraft::and);
            log.changed(id, this);
        }
    }

    /// Notes that some of the episode's requests are not known.
    void markSampled() {
        isSampled = true;
    }

    /// Begins a phase, also if its step has occurred before. Beyond [Episode#PHASES_MAX] the phase
    /// is not kept.
    PhaseDraft add(Step step, Episode.Mark at, int authority) {
        // A late report must not put a phase before the one that it follows.
        boolean isInOrder = phases.isEmpty() || at.events() > phases.getLast().last.events();
        PhaseDraft phase = new PhaseDraft(step, isInOrder ? at : log.now(), authority);
        if (!isFull()) {
            phases.add(phase);
        }
        log.changed(id, this);
        return phase;
    }

    boolean isFull() {
        return phases.size() >= Episode.PHASES_MAX;
    }

    /// Whether the newest phase has this step.
    boolean isAt(Step step) {
        return !phases.isEmpty() && phases.getLast().step == step;
    }

    boolean has(Step step) {
        return phases.stream().anyMatch(each -> each.step == step);
    }

    /// When the newest phase had its last event.
    long lastMs() {
        return phases.isEmpty() ? log.nowMs() : phases.getLast().last.atMs();
    }

    void addChange(ClusterChange change) {
        if (changes.size() < SnapshotLimits.CHANGES_MAX) {
            changes.add(change.seq());
            log.changed(id, this);
        }
    }

    /// Sets the step that the episode waits for.
    ///
    /// @param limitMs the timeout that must expire before the step can come
    void await(Step step, long limitMs) {
        setAwaited(step, log.nowMs() + limitMs + GRACE_MS);
    }

    /// Marks the step as overdue at once, because it cannot come until somebody repairs the
    /// cluster.
    void markStuckAt(Step step) {
        setAwaited(step, log.nowMs());
    }

    void awaitNothing() {
        setAwaited(null, 0);
    }

    private void setAwaited(@Nullable Step step, long atMs) {
        if (step != awaited || atMs != dueMs) {
            awaited = step;
            dueMs = atMs;
            log.changed(id, this);
        }
    }

    /// Builds the immutable episode; empty before the first phase.
    Optional<Episode> episode() {
        return phases.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Episode(
                                id,
                                kind,
                                List.copyOf(subjects),
                                phases.stream().map(PhaseDraft::phase).toList(),
                                List.copyOf(changes),
                                awaited,
                                dueMs,
                                isSampled));
    }
}
