package dev.vitrine.ui.run;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.run.action.ActionLog;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// One run in the tree of forks: the current run, or an earlier one that is kept. Use it only on
/// the JavaFX thread.
public final class Branch {
    /// The moment of another run from which this one was forked.
    ///
    /// @param ms in that run's time
    public record Origin(Branch branch, long ms) {
        /// The time of the fork since the start of the origin's run, such as `00:23`.
        public String clock() {
            return NumberFormats.minutes(ms - branch.recording.firstMs(), 0);
        }
    }

    /// The inputs that are needed to replay a run.
    ///
    /// @param topology the cluster that the run started with
    /// @param lesson null for free play
    /// @param actionLog the user's actions since the start
    /// @param sides how the run's two clusters differ; null for one cluster
    public record Script(
            Topology topology,
            @Nullable Lesson lesson,
            TimingPreset timings,
            ActionLog actionLog,
            @Nullable SideBySide sides) {

        /// A copy without the lesson, and without initial topics and clients. The action log has
        /// the actions that create them.
        public Script asFreePlay() {
            Topology empty =
                    new Topology(
                            topology.brokers(),
                            topology.controllers(),
                            topology.racks(),
                            topology.settings(),
                            topology.users(),
                            List.of(),
                            List.of(),
                            new Lesson.Clients(List.of(), List.of()));
            return new Script(empty, null, timings, actionLog, sides);
        }
    }

    private final int number;
    private final Recording recording;
    private final @Nullable Origin origin;
    private @Nullable Script script;
    private long replayedMs = Long.MAX_VALUE;
    private String remark = "";

    /// @param number from 1, the newest highest
    Branch(int number, Recording recording, @Nullable Origin origin) {
        this.number = number;
        this.recording = recording;
        this.origin = origin;
    }

    public int number() {
        return number;
    }

    public Recording recording() {
        return recording;
    }

    /// Null for a run that was not forked.
    public @Nullable Origin origin() {
        return origin;
    }

    /// Null until the run's cluster has started, and for a run from a file.
    public @Nullable Script script() {
        return script;
    }

    public void setScript(Script its) {
        script = its;
    }

    /// Records that the replay has reached the moment of the fork; from here on the run is new.
    ///
    /// @param difference a sentence on how the state differs from the original run at that moment
    void replayed(long ms, String difference) {
        replayedMs = ms;
        remark = difference;
    }

    /// When the replay reached the fork; [Long#MAX_VALUE] before.
    long replayedMs() {
        return replayedMs;
    }

    String remark() {
        return remark;
    }
}
