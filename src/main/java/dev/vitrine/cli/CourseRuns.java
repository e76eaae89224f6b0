package dev.vitrine.cli;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.support.failure.CommandException;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Plays the teacher's lessons without a window. Equal runs are played once.
final class CourseRuns {
    /// @param isUndecided whether it stopped early, before any fact failed
    /// @param answers the right answers by step: the index of the choice, the number or the broker
    /// @param tested the settings with which the test of a challenge began
    record Run(
            boolean passed,
            boolean isUndecided,
            Map<String, Long> answers,
            Map<String, String> tested) {}

    private record Key(String lesson, Map<String, String> settings) {}

    /// The most runs for one class.
    private static final int RUNS_MAX = 1_000;

    private final Map<Key, Run> runs = new HashMap<>();
    private final Consumer<String> progress;

    /// @param progress gets a line for each run
    CourseRuns(Consumer<String> progress) {
        this.progress = progress;
    }

    /// @param settings what to change before the test of a challenge
    Run of(Lesson lesson, Map<String, String> settings) {
        return runs.computeIfAbsent(new Key(lesson.id(), settings), _ -> play(lesson, settings));
    }

    private Run play(Lesson lesson, Map<String, String> settings) {
        if (runs.size() >= RUNS_MAX) {
            throw new CommandException(
                    "these files need more than " + RUNS_MAX + " runs; check fewer at once");
        }
        progress.accept("Playing " + lesson.id() + (settings.isEmpty() ? "" : " " + settings));
        Listener heard = new Listener(settings);
        boolean passed = false;
        boolean failed = false;
        String broken;
        try (Player player = Player.open(lesson, lesson.timings(), new EventHub(), same -> same)) {
            player.setHurrying(true);
            LessonOutcome outcome = player.play(heard);
            passed = outcome.passed();
            failed = outcome.wrong().stream().anyMatch(FactResult::reached);
            broken = outcome.broken();
        } catch (CompletionException e) {
            broken = "the cluster refused a setting";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("the check was interrupted");
        }
        if (!broken.isEmpty()) {
            progress.accept("warning: " + lesson.id() + " stopped: " + broken);
        }
        return new Run(passed, !broken.isEmpty() && !failed, heard.answers, heard.tested);
    }

    private static final class Listener implements Audience {
        private final Map<String, String> settings;
        private final Map<String, Long> answers = new HashMap<>();
        private final Map<String, String> tested = new HashMap<>();
        private String step = "";

        Listener(Map<String, String> settings) {
            this.settings = settings;
        }

        @Override
        public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings allowed) {
            return settings;
        }

        @Override
        public void onTest(Map<String, String> values) {
            tested.putAll(values);
        }

        @Override
        public void onStep(String number, Lesson.Step begun) {
            step = number;
        }

        @Override
        public void onVerdict(AnswerResult verdict) {
            answers.put(step, verdict.right());
        }
    }
}
