package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleVerdict;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.ForwardingAudience;
import dev.vitrine.run.player.Player;
import dev.vitrine.ui.run.Session;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// Connects the player of a challenge to the window. Waits until the student starts the test, and
/// shows the test's results.
final class ChallengePlay extends ForwardingAudience {
    private final LessonPlay lesson;
    private final Session session;
    private final LessonModel model;
    private final ChallengeModel challenge;
    private final Map<String, String> before;
    private final Playback playback;
    private final Player player;

    /// Null unless this challenge is the second half of a puzzle. A puzzle's test skips idle time,
    /// and does not wait for the picture.
    private final @Nullable Puzzle puzzle;

    private final BlockingQueue<Boolean> test = new ArrayBlockingQueue<>(1);

    /// Only used on the player's thread.
    private boolean hasFailed;

    /// The snapshot at the start of the newest step, which is a move in a puzzle.
    private volatile Snapshot atLastMove = Snapshot.EMPTY;

    /// Null until the student may change settings.
    private volatile @Nullable ChallengeSettings settings;

    /// @param lesson handles the events that are not specific to challenges
    /// @param before the values that the student has chosen in an earlier attempt, by
    ///   [ChangeableSetting#key]. If it is not empty, the test starts at once
    ChallengePlay(
            LessonPlay lesson,
            Session session,
            LessonModel model,
            Map<String, String> before,
            Playback playback) {
        this.lesson = lesson;
        this.playback = playback;
        this.player = session.player().orElseThrow();
        this.puzzle = player.lesson().puzzle();
        this.session = session;
        this.model = model;
        this.challenge = model.challenge();
        this.before = before;
    }

    @Override
    public Audience next() {
        return lesson;
    }

    // ---- the student, on the JavaFX thread ------------------------------------------------------

    /// Starts the test.
    void test() {
        if (challenge.stateProperty().get() == State.CHANGING) {
            challenge.beginTest();
            test.offer(true);
        }
    }

    /// The values that the settings have now, by [ChangeableSetting#key].
    Map<String, String> values() {
        ChallengeSettings known = settings;
        return known == null ? Map.of() : known.values(player.now());
    }

    // ---- commands, on their thread -------------------------------------------------------------

    /// Runs the actions that give a setting a new value. Does nothing before the student may change
    /// settings.
    void change(ChangeableSetting setting, String value) {
        ChallengeSettings known = settings;
        if (known != null) {
            for (Action action : known.actions(setting, value, player.now())) {
                session.change(action);
            }
        }
    }

    // ---- the player, on its thread --------------------------------------------------------------

    @Override
    public Map<String, String> awaitChanges(Challenge of, ChallengeSettings may)
            throws InterruptedException {
        settings = may;
        Map<String, String> unchanged = values();
        lesson.show(() -> challenge.setUnchanged(unchanged));
        for (ChangeableSetting each : of.mayChange()) {
            String value = before.get(each.key());
            if (value != null) {
                change(each, value);
            }
        }
        lesson.show(() -> {
            Map<String, String> values = values();
            challenge.valuesProperty().set(values.isEmpty() ? before : values);
            challenge.stateProperty().set(State.CHANGING);
            if (!before.isEmpty()) {
                test();
            }
        });
        test.take();
        return Map.of();
    }

    @Override
    public void onTest(Map<String, String> values) {
        player.setHurrying(puzzle != null);
        lesson.show(() -> challenge.valuesProperty().set(values));
    }

    @Override
    public void onChapter(int number, Chapter chapter) {}

    @Override
    public void onStep(String number, Step step) {
        atLastMove = player.now();
        lesson.show(() -> challenge.setStep(step));
    }

    @Override
    public void awaitShow() {}

    @Override
    public void awaitContinue() {}

    /// Waits for the picture first, so that the previous sentence keeps its colours until then.
    @Override
    public void onReferences(List<Reference> references) {
        awaitPicture();
        lesson.onReferences(references);
    }

    /// Waits for the delayed picture first, so that a sentence never appears before its event.
    @Override
    public void onNarration(String words) {
        awaitPicture();
        lesson.show(() -> challenge.eventProperty().set(words));
    }

    @Override
    public void onAction(String words) {}

    @Override
    public void onWait(String words) {}

    @Override
    public void onStandstill() {
        String waits = say("Waiting for %s …", say("you to resume time"));
        lesson.show(() -> challenge.eventProperty().set(waits));
    }

    /// Never repairs the cluster, because the test must judge the student's changes.
    @Override
    public boolean awaitRepair(String missing, List<Action> repairs) {
        return false;
    }

    @Override
    public void onFact(FactResult result) {
        hasFailed |= !result.holds();
        awaitPicture();
        lesson.show(() -> challenge.show(result));
    }

    @Override
    public void onExplanation(String words) {}

    private void awaitPicture() {
        if (puzzle == null) {
            lesson.awaitPicture();
        }
    }

    /// Time stops at the end of a puzzle's test, as soon as the harm is known.
    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        if (puzzle == null || step.expectations().isEmpty()) {
            return;
        }
        player.setHurrying(false);
        try {
            if (hasFailed) {
                player.await(
                        now -> PuzzleVerdict.of(puzzle, now).isComplete(puzzle),
                        PuzzleVerdict.REPORT_MS_MAX);
            }
        } catch (InterruptedException e) {
            // The next wait of the player ends the lesson.
            Thread.currentThread().interrupt();
        }
        lesson.stopTime();
        long nowMs = session.cluster().clock().nowMs();
        long outOfSequence = PuzzlePlay.outOfSequence(player);
        lesson.show(() -> {
            playback.settle();
            model.puzzle().setStopped(nowMs, atLastMove, outOfSequence);
        });
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        lesson.show(() -> {
            challenge.end(outcome);
            if (challenge.stateProperty().get() == State.PASSED) {
                lesson.report(new ProgressEvent.Solved(challenge.valuesProperty().get()));
                model.finish();
            }
        });
    }
}
