package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.run.RecordedMoment;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// One cluster of a playback: its position, and the records that travel in its picture.
final class Side {
    final Source source;
    final Position position;
    final RecordFlow flow = new RecordFlow();
    private final FreePlayPace pace = new FreePlayPace();
    private final StateRate rate = new StateRate();

    /// The newest state of a running cluster.
    private Moment present = Moment.EMPTY;

    private Frame last = Frame.EMPTY;
    private boolean hasJumped;

    /// The times of a frame.
    ///
    /// @param screenMs moves the records; [DrawingInput#NO_PULSE] if nothing moves
    /// @param pulseMs of a clock that never stops
    record Times(long screenMs, long pulseMs) {}

    Side(Source source) {
        this.source = source;
        position = new Position(source);
    }

    Moment present() {
        return present;
    }

    void setPresent(Moment next) {
        present = next;
    }

    void showPresent() {
        position.setHead(present);
        position.showHead();
    }

    /// Draws the next state at once, without records that travel to it.
    void jump() {
        flow.reset();
        hasJumped = true;
    }

    /// The time on the screen at which all changes so far will have been drawn.
    long settledAtMs() {
        long waitsMs = rate.waitsMs();
        return Math.max(
                flow.settledAtMs(), waitsMs == 0 ? Long.MIN_VALUE : last.frameMs() + waitsMs);
    }

    boolean hasTravellingRecords() {
        return last.transfers().stream().anyMatch(each -> !each.kind().isOfGroup());
    }

    /// Computes this cluster's part of the next frame.
    ///
    /// @param isAnswering whether the viewer has just acted
    Frame draw(
            @Nullable ShownPhase phase,
            Direction direction,
            Times times,
            boolean isAnswering,
            long behindMs) {
        Moment moment = position.shown();
        Snapshot state = moment.snapshot();
        boolean isNewPhase = !ShownPhase.areLaidOutAlike(phase, last.phase());
        boolean isStill = times.screenMs == DrawingInput.NO_PULSE || direction.slowdown() == 0;
        if (isAnswering
                || (isNewPhase && phase != null && phase.step() == Episode.Step.BROKER_DIES)) {
            showDeathsAtOnce(state);
        }
        boolean canFollow = pace.animatesRecords(state) || direction.isOfLesson();
        Snapshot delayed = state;
        boolean showsMessages =
                phase != null
                        && (phase.episode().kind() == Episode.Kind.RECORD
                                || (!phase.hasArrived() && !phase.turn().arrows().isEmpty()));
        if (isStill || !canFollow || showsMessages || state.isWatched()) {
            // Nobody has seen the records of a watched cluster travel. While the messages of a
            // phase move, no record does.
            flow.reset();
        } else {
            flow.setSlowdown(direction.slowdown() * ShownPhase.slowdown(phase));
            delayed = flow.at(state, reads(moment), times.screenMs);
        }
        List<Transfer> transfers = flow.transfers();
        boolean isUrgent =
                hasJumped
                        || isNewPhase
                        || times.pulseMs == DrawingInput.NO_PULSE
                        || moment.events() < last.moment().events();
        hasJumped = false;
        Snapshot drawn =
                rate.take(delayed, transfers, direction.isOfLesson(), times.pulseMs, isUrgent);
        last =
                new Frame(
                        times.screenMs,
                        drawn,
                        moment,
                        transfers,
                        phase,
                        null,
                        Sentence.NONE,
                        behindMs,
                        null);
        return last;
    }

    /// Otherwise a broker is drawn alive until the records on their way to it have arrived.
    private void showDeathsAtOnce(Snapshot state) {
        for (NodeView node : state.nodes()) {
            NodeView drawn = last.snapshot().node(node.id());
            if (!node.isUp() && drawn != null && drawn.isUp()) {
                flow.catchUp();
            }
        }
    }

    private RecordFlow.Reads reads(Moment moment) {
        RecordedMoment recorded = moment.recorded();
        return recorded != null
                ? recorded::readsSince
                : Objects.requireNonNullElse(source.present(), (_, _) -> List.of());
    }
}
