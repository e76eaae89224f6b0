package dev.vitrine.ui.run;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.run.RecordedMoment;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Replays the recorded moments of one step. The cluster stores, copies and acknowledges a record
/// within milliseconds, so a position in the replay is a time of the animation, not of the cluster.
/// The [RecordFlow] gets all moments up to that time, and shows each record at its position in
/// transit. Use it only on the JavaFX thread.
public final class StepReplay {
    /// How long the state before the step is shown.
    private static final long LEAD_MS = 500;

    /// How many times slower than the cluster a replay is.
    private static final double SLOWER = 1.5;

    /// The maximum duration of a replay at normal speed. A step that waits for a long timeout is
    /// replayed faster to fit.
    private static final long PLAY_MS_MAX = 20_000;

    private final RunSpan span;
    private final List<RecordedMoment> moments;
    private final List<RecordedMoment> onRight;
    private final Screen screen;
    private final RecordFlow flow;

    /// Milliseconds of animation for each millisecond of the cluster.
    private double stretch;

    private long lengthMs;

    /// The frame time that corresponds to the beginning of the replay.
    private long beganMs;

    /// How many moments have been passed to the flow.
    private int taken;

    /// The moments of a span.
    ///
    /// @param right the moments of a second cluster, at the same times; empty for none
    public record Moments(List<RecordedMoment> left, List<RecordedMoment> right) {
        /// @return completes on the JavaFX thread
        public static CompletableFuture<Moments> read(RunSpan span, RunView view) {
            RunView second = view.right();
            return view.travel()
                    .read(span)
                    .thenCombine(
                            second == null
                                    ? CompletableFuture.completedFuture(List.<RecordedMoment>of())
                                    : second.travel().read(span.onRight()),
                            Moments::new);
        }
    }

    /// The target that displays the replayed moments.
    public interface Screen {
        /// @param right the moment of a second cluster; null for none
        /// @param faults the lasting faults that were active
        /// @param nowMs the engine's time
        void showPast(
                RecordedMoment left,
                @Nullable RecordedMoment right,
                List<Fault> faults,
                long nowMs);
    }

    public StepReplay(RunSpan span, Moments both, RunView view, RecordFlow flow) {
        this(span, both, screenOf(view), flow);
    }

    public StepReplay(RunSpan span, Moments both, Screen screen, RecordFlow flow) {
        this.onRight = both.right();
        this.span = span;
        this.moments = both.left();
        this.screen = screen;
        this.flow = flow;
    }

    /// Computes the duration of the replay, until its last record has arrived. Call [#goTo] next.
    ///
    /// @param slowdown 2 at half speed
    public void measure(int slowdown) {
        stretch = slowdown * Math.min(SLOWER, (double) PLAY_MS_MAX / Math.max(1, span.lengthMs()));
        long lastMs = timeOf(moments.size() - 1);
        begin(0);
        takeUpTo(lastMs);
        lengthMs = Math.max(lastMs, flow.settledAtMs());
    }

    /// @param share the position in the replay, 0 to 1
    public void goTo(double share, long frameMs) {
        begin(frameMs - Math.round(share * lengthMs));
        advance(frameMs);
    }

    /// Shows the moment that is due at a frame.
    ///
    /// @return the position in the replay, 0 to 1
    public double advance(long frameMs) {
        long atMs = frameMs - beganMs;
        takeUpTo(atMs);
        long sinceMs = Math.clamp(Math.round((atMs - LEAD_MS) / stretch), 0, span.lengthMs());
        RunSpan.Mark near = taken == 1 ? span.from() : span.to();
        show(taken - 1, near, span.from().ms() + sinceMs);
        return Math.min(1, (double) atMs / lengthMs);
    }

    /// Shows the last moment, with all records at rest.
    public void showResult() {
        flow.reset();
        show(moments.size() - 1, span.to(), span.to().ms());
    }

    private void show(int moment, RunSpan.Mark near, long nowMs) {
        screen.showPast(
                moments.get(moment),
                onRight.isEmpty() ? null : onRight.get(moment),
                near.faults(),
                nowMs);
    }

    private static Screen screenOf(RunView view) {
        return (left, right, faults, nowMs) -> {
            RunView second = view.right();
            if (second != null && right != null) {
                second.showPast(right, faults, nowMs);
            }
            view.showPast(left, faults, nowMs);
        };
    }

    private void begin(long frameMs) {
        flow.reset();
        flow.followNextRecord();
        beganMs = frameMs;
        taken = 0;
    }

    private void takeUpTo(long atMs) {
        for (; taken < moments.size() && timeOf(taken) <= atMs; taken++) {
            take(flow, moments.get(taken));
            RecordFlow second = flow.right();
            if (second != null) {
                take(second, onRight.get(taken));
            }
        }
    }

    private void take(RecordFlow into, RecordedMoment moment) {
        into.at(moment.snapshot(), moment::readsSince, beganMs + timeOf(taken));
    }

    private long timeOf(int moment) {
        long sinceMs = moments.get(moment).ms() - span.from().ms();
        return moment == 0 ? 0 : LEAD_MS + Math.round(sinceMs * stretch);
    }
}
