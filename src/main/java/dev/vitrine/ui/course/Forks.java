package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.replay.ReplayAudience;
import dev.vitrine.run.player.replay.SessionReplay;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.run.Branch;
import dev.vitrine.ui.run.Branch.Origin;
import dev.vitrine.ui.run.Branch.Script;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.TimeTravel;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Forks runs: a new cluster replays the actions up to a moment, then the user continues. The
/// original run is kept. On the JavaFX thread.
public record Forks(
        Sessions sessions, TimeTravel travel, CurrentSession current, Notifications notifications) {

    /// Forks the run at the shown moment, or tells the user why that is not possible.
    public void fork() {
        refusal().ifPresentOrElse(notifications::info, this::forkNow);
    }

    public boolean canFork() {
        return refusal().isEmpty();
    }

    private Optional<String> refusal() {
        Script script = travel.branches().shown().script();
        Lesson played = script == null ? null : script.lesson();
        OptionalLong at = travel.pastMs();
        String why = null;
        if (at.isEmpty()) {
            why = say("Go to an earlier moment first. A fork starts at the moment that is shown.");
        } else if (played != null && played.isChallenge()) {
            why = say("A challenge can't be forked. Go back to the lesson and start over.");
        } else if (played != null && played.sideBySide() != null) {
            why = say("A lesson with two clusters can't be forked.");
        } else if (script == null) {
            why = say("You can only fork a run that started with a new cluster in this window.");
        } else if (script.actionLog().fullAtMs() <= at.getAsLong()) {
            why =
                    say(
                            "The action log was already full at that point. Fork the run at an"
                                    + " earlier moment.");
        }
        return Optional.ofNullable(why);
    }

    private void forkNow() {
        Branch from = travel.branches().shown();
        Script script = Objects.requireNonNull(from.script());
        Origin origin = new Origin(from, travel.pastMs().orElseThrow());
        Lesson played = script.lesson();
        if (played != null) {
            forkLesson(origin, script, played);
        } else {
            forkFreePlay(origin, script, script.sides(), () -> {});
        }
    }

    private void forkLesson(Origin origin, Script script, Lesson played) {
        announce(origin);
        LongFunction<Snapshot> past = past(origin);
        sessions.ask(
                () -> played.placedAsIn(past.apply(origin.ms())),
                lesson ->
                        sessions.playLesson(
                                lesson,
                                script.timings(),
                                origin,
                                (started, begun) ->
                                        new ReplayAudience(
                                                begun,
                                                started.player().orElseThrow(),
                                                script.actionLog(),
                                                origin.ms(),
                                                past,
                                                startReplay(started, origin))));
    }

    /// @param sides how the new run's two clusters differ; null for one cluster
    /// @param beforeEnd runs just before the running cluster ends
    void forkFreePlay(
            Origin origin, Script script, @Nullable SideBySide sides, Runnable beforeEnd) {
        record Plan(SessionReplay replay, Lesson lesson) {}
        announce(origin);
        sessions.ask(
                () -> {
                    SessionReplay replay = replay(origin, script);
                    return new Plan(replay, replay.lesson(script.sides(), sides));
                },
                plan -> {
                    beforeEnd.run();
                    sessions.replayFreePlay(
                            plan.lesson,
                            script.timings(),
                            origin,
                            started ->
                                    new FreePlayReplay(plan.replay, startReplay(started, origin)));
                });
    }

    /// Blocks while it reads the recording. Do not call it on the JavaFX thread.
    static SessionReplay replay(Origin origin, Script script) {
        return SessionReplay.of(script.topology(), script.actionLog(), origin.ms(), past(origin));
    }

    private static LongFunction<Snapshot> past(Origin origin) {
        Recording recording = origin.branch().recording();
        return ms -> recording.at(recording.momentAt(ms));
    }

    private void announce(Origin origin) {
        notifications.progress(
                say("Replaying run %s up to %s …", origin.branch().number(), origin.clock()));
    }

    /// Blocks commands until the returned callback runs at the end of the replay.
    private Consumer<List<String>> startReplay(Session started, Origin origin) {
        started.setReplaying(true);
        return differences -> {
            started.setReplaying(false);
            Platform.runLater(() -> {
                if (started == current.session()) {
                    notifications.progressEnded();
                    notifications.report(
                            travel.branches()
                                    .replayed(
                                            origin,
                                            started.cluster().clock().nowMs(),
                                            differences));
                }
            });
        };
    }
}
