package dev.vitrine.ui.course;

import dev.vitrine.run.RecordedMoment;
import dev.vitrine.ui.run.RunSpan;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.stage.RecordFlow;

import java.util.List;

/// Shows the recorded moments of one step. The cluster stores, copies and answers a record within
/// milliseconds, so a place in the replay is a time of the picture: the [RecordFlow] gets all
/// moments up to there, and the records stand where they were on their ways. On the JavaFX thread.
final class StepReplay {
    /// How long the state before the step is shown.
    private static final long LEAD_MS = 500;

    /// How many times slower than the cluster a replay is.
    private static final double SLOWER = 1.5;

    /// A step that waits for a long time-out is replayed faster, within this time.
    private static final long PLAY_MS_MAX = 20_000;

    private final RunSpan span;
    private final List<RecordedMoment> moments;
    private final RunView view;
    private final RecordFlow flow;

    /// The time of the picture for a millisecond of the cluster.
    private double stretch;

    private long lengthMs;

    /// The frame at which the replay would have begun, to be where it is now.
    private long beganMs;

    /// How many moments the flow has got.
    private int taken;

    StepReplay(RunSpan span, List<RecordedMoment> moments, RunView view, RecordFlow flow) {
        this.span = span;
        this.moments = moments;
        this.view = view;
        this.flow = flow;
    }

    /// Finds out how long the replay takes, until its last record has arrived. Call [#goTo] next.
    ///
    /// @param slowdown 2 at half speed
    void measure(int slowdown) {
        stretch = slowdown * Math.min(SLOWER, (double) PLAY_MS_MAX / Math.max(1, span.lengthMs()));
        long lastMs = timeOf(moments.size() - 1);
        begin(0);
        takeUpTo(lastMs);
        lengthMs = Math.max(lastMs, flow.settledAtMs());
    }

    /// @param share of the replay, 0 to 1
    void goTo(double share, long frameMs) {
        begin(frameMs - Math.round(share * lengthMs));
        advance(frameMs);
    }

    /// Shows the moment that is due at a frame.
    ///
    /// @return its share of the replay, 0 to 1
    double advance(long frameMs) {
        long atMs = frameMs - beganMs;
        takeUpTo(atMs);
        long sinceMs = Math.clamp(Math.round((atMs - LEAD_MS) / stretch), 0, span.lengthMs());
        RunSpan.Mark near = taken == 1 ? span.from() : span.to();
        view.showPast(moments.get(taken - 1), near.faults(), span.from().ms() + sinceMs);
        return Math.min(1, (double) atMs / lengthMs);
    }

    /// Shows the last moment, with all records at rest.
    void showResult() {
        flow.reset();
        view.showPast(moments.getLast(), span.to().faults(), span.to().ms());
    }

    private void begin(long frameMs) {
        flow.reset();
        flow.followNextRecord();
        beganMs = frameMs;
        taken = 0;
    }

    private void takeUpTo(long atMs) {
        for (; taken < moments.size() && timeOf(taken) <= atMs; taken++) {
            flow.at(moments.get(taken).snapshot(), beganMs + timeOf(taken));
        }
    }

    private long timeOf(int moment) {
        long sinceMs = moments.get(moment).ms() - span.from().ms();
        return moment == 0 ? 0 : LEAD_MS + Math.round(sinceMs * stretch);
    }
}
