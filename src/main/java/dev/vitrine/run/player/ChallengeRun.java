package dev.vitrine.run.player;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.challenge.Activity;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.run.action.ActionExecutor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Runs the parts of a lesson that only a challenge has: the student's changes before the test, and
/// the wait until the test has settled. Only the player's thread may use it.
final class ChallengeRun {
    private final Challenge challenge;
    private final TimingPreset timings;
    private final Cluster cluster;
    private final Workload workload;
    private final ActionExecutor executor;
    private final ClusterObserver observer;
    private final ActionRunner runner;
    private final ChallengeSettings settings;

    /// The values during the test, by [ChangeableSetting#key].
    private Map<String, String> chosen = Map.of();

    /// The paused producers, which otherwise send by themselves. They are paused while facts are
    /// checked.
    private List<String> stopped = List.of();

    ChallengeRun(
            Lesson lesson,
            TimingPreset timings,
            Cluster cluster,
            Workload workload,
            ActionExecutor executor,
            ClusterObserver observer,
            ActionRunner runner) {
        this.challenge = Objects.requireNonNull(lesson.challenge());
        this.timings = timings;
        this.cluster = cluster;
        this.workload = workload;
        this.executor = executor;
        this.observer = observer;
        this.runner = runner;
        this.settings = new ChallengeSettings(lesson, workload);
    }

    // ---- before the test -----------------------------------------------------------------------

    /// Lets the student change the cluster. Returns when the test can start.
    ///
    /// @param keepsSending whether the test begins while records are on their way
    void prepare(Audience audience, boolean keepsSending) throws InterruptedException {
        awaitStart(audience, keepsSending);
        Map<String, String> before = settings.values(observer.now());
        executor.setLimits(action -> {
            if (!settings.allows(action)) {
                throw new ClusterException(
                        say(
                                "This challenge does not allow that. You may change only: %s.",
                                names()));
            }
        });
        Map<String, String> open = audience.awaitChanges(challenge, settings);
        for (ChangeableSetting each : challenge.mayChange()) {
            String value = open.get(each.key());
            if (value != null) {
                for (Action action : settings.actions(each, value, observer.now())) {
                    audience.onAction(action.text());
                    executor.change(action).join();
                }
            }
        }
        executor.setLimits(action -> {
            if (!(action instanceof Action.Time)) {
                throw new ClusterException(say("The test is running. Wait for its result."));
            }
        });
        awaitStart(audience, keepsSending);
        chosen = settings.values(observer.now());
        long changes =
                chosen.entrySet().stream()
                        .filter(each -> !each.getValue().equals(before.get(each.getKey())))
                        .count();
        observer.name(Challenge.CHANGES, Value.of(changes));
        audience.onTest(chosen);
    }

    private void awaitStart(Audience audience, boolean keepsSending) throws InterruptedException {
        if (keepsSending) {
            runner.execute(new Action.Settle(false), true);
        } else {
            settle(audience);
            resumeProducers();
        }
    }

    /// Lists the changeable settings by owner: `shop: acks, keys; orders: partitions`
    private String names() {
        Map<String, List<String>> byOwner = new LinkedHashMap<>();
        for (ChangeableSetting each : challenge.mayChange()) {
            byOwner.computeIfAbsent(each.name(), _ -> new ArrayList<>()).add(each.setting());
        }
        return byOwner.entrySet().stream()
                .map(each -> each.getKey() + ": " + String.join(", ", each.getValue()))
                .collect(Collectors.joining("; "));
    }

    // ---- the test ------------------------------------------------------------------------------

    /// Applies the student's settings to the clients that a step of the test starts.
    Step withChanges(Step step) {
        return step.withActions(
                step.actions().stream().map(each -> settings.withChosen(each, chosen)).toList());
    }

    /// Pauses the producers that send by themselves, and waits until nothing changes any more.
    ///
    /// @throws LessonFailedException with one sentence if that takes too long
    void settle(Audience audience) throws InterruptedException {
        stopped = workload.sendingProducers();
        for (String client : stopped) {
            runner.perform(new Action.PauseClient(client), audience);
        }
        Activity activity = new Activity(cluster, workload, timings);
        String[] busy = {""};
        boolean isSettled =
                observer.await(
                        now -> {
                            busy[0] = activity.next(now);
                            return busy[0].isEmpty();
                        },
                        Activity.SETTLES_MS_MAX);
        if (!isSettled) {
            throw new LessonFailedException(
                    say(
                            "After %d seconds the test still waits: %s",
                            Duration.ofMillis(Activity.SETTLES_MS_MAX).toSeconds(), busy[0]));
        }
    }

    /// Resumes the producers that `settle` has paused.
    void resumeProducers() throws InterruptedException {
        for (String client : stopped) {
            runner.execute(new Action.ResumeClient(client), true);
        }
        stopped = List.of();
    }

    /// The test is over, and the student may try everything. The audience gets the references of
    /// the texts that explain the result.
    void end(LessonOutcome outcome, Audience audience) {
        executor.setLimits(_ -> {});
        audience.onReferences(
                outcome.passed()
                        ? challenge.references(observer.facts())
                        : outcome.wrong().stream()
                                .flatMap(each -> each.references().stream())
                                .toList());
    }
}
