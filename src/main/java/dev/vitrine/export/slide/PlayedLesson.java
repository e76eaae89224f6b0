package dev.vitrine.export.slide;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.run.RunData;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.player.Audience;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// One run of a lesson without a window, with all that its pictures need. Checks, screenshots,
/// hand-outs, pages, slides and cards are made from it. [LiveLesson] plays on a cluster; the tests
/// replay stored runs.
///
/// The audience of [#play] calls the other methods, and gets the answers for that point of the run.
public interface PlayedLesson extends AutoCloseable {
    /// The state that a still picture shows.
    ///
    /// @param right the snapshot of a second cluster; empty for none
    /// @param varies whether the state differs from run to run
    /// @param isPast whether the cluster has moved past this state
    record State(Snapshot left, Snapshot right, boolean varies, boolean isPast) {
        public static final State EMPTY = new State(Snapshot.EMPTY, Snapshot.EMPTY, false, false);
    }

    Lesson lesson();

    /// Can be called only once.
    LessonOutcome play(Audience audience) throws InterruptedException;

    /// The present state of the first cluster, which may not be at rest.
    Snapshot now();

    /// The state for a picture of a step, as soon as the cluster is at rest.
    State awaitState(Guidance step);

    /// Calls `draw` with the cluster's time stopped, so that a slow computer causes no timeouts.
    <T> T whilePaused(Supplier<T> draw);

    RunData data();

    /// Only for a lesson with [#sides].
    RunData rightData();

    /// Null for a lesson with one cluster.
    @Nullable SideHistory sides();

    /// The point of the run at which the animation towards this state ends. Later events belong to
    /// the next picture.
    RunSpan.Mark markOf(State shown);

    /// The step from one mark to another.
    Clip clip(RunSpan span);

    /// The present values of a challenge's settings.
    Map<String, String> valuesOf(ChallengeSettings settings);

    /// Runs a command of a diagnosis, and returns its output.
    List<CommandOutput> outputsOf(Diagnosis.Command command) throws InterruptedException;

    /// The records that the consumers of the first cluster have received.
    default ReceivedRecords received() {
        return (consumer, count, recordsMax) -> data().received(consumer, count, recordsMax);
    }

    default ReceivedRecords receivedOnRight() {
        return (consumer, count, recordsMax) -> rightData().received(consumer, count, recordsMax);
    }

    @Override
    void close();
}
