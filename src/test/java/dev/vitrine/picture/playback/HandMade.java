package dev.vitrine.picture.playback;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Diagnostics;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Kind;
import dev.vitrine.model.projection.snapshot.Episode.Mark;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;

import java.util.List;
import java.util.Map;

/// Small episodes and moments, for tests that need no stored run.
final class HandMade {
    /// A run of 100 events. Event n is at n seconds.
    static final Recording SECONDS = new Recording();

    static final Subject BROKER = new Subject.OfNode(1);

    static {
        for (long n = 1; n <= 100; n++) {
            SECONDS.add(
                    new Event.ConsumerProgressed(
                            Event.OUTSIDE, n * 1_000, "kitchen", n, 0, Map.of()));
        }
    }

    private HandMade() {}

    /// The moment of [#SECONDS] after n events.
    static Moment second(long n) {
        return new Moment(SECONDS.at(n), n * 1_000, null);
    }

    static Arrow arrow(Arrow.Kind kind, long events, long atMs) {
        return new Arrow(kind, "", BROKER, BROKER, new Mark(events, atMs), 1, Arrow.Content.NONE);
    }

    /// A phase of one event.
    static Phase phase(Step step, long events, long atMs, Arrow... arrows) {
        return phase(step, new Mark(events, atMs), new Mark(events, atMs), List.of(), arrows);
    }

    static Phase phase(Step step, Mark first, Mark last, List<Move> moves, Arrow... arrows) {
        return new Phase(
                step,
                first,
                last,
                3,
                List.of(),
                moves,
                Reason.NONE,
                false,
                List.of(arrows),
                PhaseDetail.NONE);
    }

    /// An episode of broker 1, or a rebalance of the group `cooks`.
    static Episode episode(long id, Kind kind, Phase... phases) {
        return episode(
                id, kind, kind == Kind.REBALANCE ? new Subject.OfGroup("cooks") : BROKER, phases);
    }

    static Episode episode(long id, Kind kind, Subject subject, Phase... phases) {
        return new Episode(id, kind, List.of(subject), List.of(phases), List.of(), null, 0, false);
    }

    /// The last moment of [#SECONDS], with these episodes.
    static Moment endWith(Episode... episodes) {
        Snapshot end = second(100).snapshot();
        Diagnostics its = end.diagnostics();
        Diagnostics with =
                new Diagnostics(
                        its.quorum(),
                        its.changes(),
                        List.of(episodes),
                        its.checks(),
                        its.metrics(),
                        its.incidents(),
                        its.rights(),
                        its.obstacles(),
                        its.topicCreation(),
                        its.tables(),
                        its.usage(),
                        null,
                        its.totals(),
                        null);
        return new Moment(
                end.with(
                        end.nodes(),
                        end.topics(),
                        end.clients(),
                        end.groups(),
                        end.counters(),
                        with),
                100_000,
                null);
    }

    /// The same state, with records that come too fast to follow.
    static Snapshot loaded(Snapshot state) {
        Snapshot.Counters counters =
                new Snapshot.Counters(state.counters().events(), 0, 1_000, 0, 0, 0, 0);
        return state.with(
                state.nodes(),
                state.topics(),
                state.clients(),
                state.groups(),
                counters,
                state.diagnostics());
    }

    /// A copy of a broker's record that takes 450 ms.
    static Transfer copy(long departsMs) {
        return new Transfer(
                RecordFlow.Kind.COPY,
                SmallCluster.ORDERS,
                0,
                1,
                "",
                2,
                1,
                departsMs,
                departsMs + 450);
    }
}
