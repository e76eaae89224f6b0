package dev.vitrine.export.slide;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.tools.Tool;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.run.RunData;
import dev.vitrine.run.RunSpan;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// Plays a lesson on a running cluster. The cluster has the same leaders in each run, and the
/// player skips idle time.
public final class LiveLesson implements PlayedLesson {
    /// How long a console consumer waits for more records.
    private static final int READ_MS = 5_000;

    /// Both are null if the run is not recorded.
    private final @Nullable LessonRecording left;

    private final @Nullable LessonRecording right;
    private final Player player;
    private final StillSnapshots snapshots;
    private final @Nullable SideHistory sides;

    /// The time of the last mark.
    private long markedMs;

    private LiveLesson(Lesson lesson, TimingPreset timings, boolean isRecorded) {
        left = isRecorded ? new LessonRecording() : null;
        right = isRecorded ? new LessonRecording() : null;
        EventHub hub = left == null ? new EventHub() : left.hub();
        try {
            player =
                    Player.open(
                            lesson,
                            timings,
                            hub,
                            right == null ? new EventHub() : right.hub(),
                            ClusterConfig::repeatable);
        } catch (RuntimeException e) {
            closeRecordings();
            throw e;
        }
        player.setHurrying(true);
        RightSide side = player.right();
        if (left != null) {
            left.follow(player.run());
        }
        if (right != null && side != null) {
            right.follow(side.run());
        }
        sides = side == null ? null : SideHistory.follow(lesson, side);
        snapshots = new StillSnapshots(player);
    }

    /// Starts the cluster for still pictures. The run has no marks and no moments.
    public static LiveLesson start(Lesson lesson, TimingPreset timings) {
        return new LiveLesson(lesson, timings, false);
    }

    /// Starts the cluster and records it, so that its steps can be replayed.
    public static LiveLesson record(Lesson lesson) {
        return new LiveLesson(lesson, lesson.timings(), true);
    }

    public Player player() {
        return player;
    }

    @Override
    public Lesson lesson() {
        return player.lesson();
    }

    @Override
    public LessonOutcome play(Audience audience) throws InterruptedException {
        return player.play(audience);
    }

    @Override
    public Snapshot now() {
        return player.feed().now();
    }

    @Override
    public State awaitState(Guidance step) {
        return snapshots.next(step);
    }

    @Override
    public <T> T whilePaused(Supplier<T> draw) {
        DilatableClock clock = player.run().cluster().clock();
        boolean wasPaused = clock.isPaused();
        clock.pause();
        try {
            return draw.get();
        } finally {
            if (!wasPaused) {
                clock.resume();
            }
        }
    }

    @Override
    public RunData data() {
        return player.run().latest();
    }

    @Override
    public RunData rightData() {
        return Objects.requireNonNull(player.right()).run().latest();
    }

    @Override
    public @Nullable SideHistory sides() {
        return sides;
    }

    /// The recording of the first cluster up to now. For the player's thread.
    public Recording recording() {
        return recorded(left).upToNow();
    }

    /// Empty for a lesson with one cluster.
    public Recording rightRecording() {
        return recorded(right).upToNow();
    }

    private static LessonRecording recorded(@Nullable LessonRecording side) {
        return Objects.requireNonNull(side);
    }

    @Override
    public RunSpan.Mark markOf(State shown) {
        if (shown.isPast()) {
            return exactMarkOf(shown);
        }
        long events = recording().size();
        long rightEvents = rightRecording().size();
        markedMs = player.run().cluster().clock().nowMs();
        return new RunSpan.Mark(markedMs, events, List.of(), rightEvents);
    }

    /// The point of the run at which the cluster had this state.
    RunSpan.Mark exactMarkOf(State shown) {
        markedMs = Math.max(markedMs, Math.max(shown.left().atMs(), shown.right().atMs()));
        return new RunSpan.Mark(
                markedMs,
                Math.min(recording().size(), shown.left().counters().events()),
                List.of(),
                Math.min(rightRecording().size(), shown.right().counters().events()));
    }

    @Override
    public Clip clip(RunSpan span) {
        return Clip.ofStep(
                recorded(left).recording(),
                sides == null ? null : recorded(right).recording(),
                span);
    }

    @Override
    public Map<String, String> valuesOf(ChallengeSettings settings) {
        return settings.values(player.now());
    }

    @Override
    public List<CommandOutput> outputsOf(Diagnosis.Command command) throws InterruptedException {
        player.execute(new Action.Command(endingByItself(command.run()), List.of(), true), true);
        return player.run().executor().commands().takeOutputs().stream()
                .map(CommandOutput::repeatable)
                .toList();
    }

    /// Adds a timeout to a console consumer that has none. Otherwise it would wait for more records
    /// forever; in the window, the student stops it.
    private static ToolCommand endingByItself(ToolCommand command) {
        if (command.tool() != Tool.CONSOLE_CONSUMER || command.value("--timeout-ms").isPresent()) {
            return command;
        }
        List<String> arguments = new ArrayList<>(command.arguments());
        arguments.addAll(List.of("--timeout-ms", Integer.toString(READ_MS)));
        return new ToolCommand(command.tool(), arguments);
    }

    /// Ends the cluster. Its moments can still be read, until [#closeRecordings].
    void endCluster() {
        player.close();
    }

    void closeRecordings() {
        if (left != null && right != null) {
            left.close();
            right.close();
        }
    }

    @Override
    public void close() {
        try {
            endCluster();
        } finally {
            closeRecordings();
        }
    }
}
