package dev.vitrine.run.player;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.challenge.Activity;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionExecutor;
import dev.vitrine.run.action.CommandRunner;
import dev.vitrine.run.player.ActionEffects.Effect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/// Runs the actions of a lesson and waits until they have taken effect. An action whose effect is
/// already there is not run again. Only the player's thread may use it, and after the lesson the
/// [TrialRun].
final class ActionRunner {
    /// How long the cluster may need to become ready.
    static final Duration READY_MAX = Duration.ofSeconds(60);

    /// How long an action may need to take effect.
    private static final long EFFECT_MS_MAX = 30_000;

    /// Longer than Kafka's session timeout of consumers.
    private static final long LEAVE_MS_MAX = 60_000;

    /// How long a commit that is on its way may need to arrive.
    private static final long COMMIT_MS_MAX = 1_000;

    private final LiveRun run;
    private final Cluster cluster;
    private final ActionExecutor executor;
    private final ClusterObserver observer;
    private final ActionEffects effects;
    private final ScriptedState script;
    private final List<CompletableFuture<Void>> unawaited = new ArrayList<>();

    /// Whether the lesson itself has paused time and nobody has resumed it.
    private boolean isPausedByLesson;

    /// @param script gets the actions of the lesson
    ActionRunner(
            LiveRun run, ClusterObserver observer, ActionEffects effects, ScriptedState script) {
        this.run = run;
        this.cluster = run.cluster();
        this.executor = run.executor();
        this.observer = observer;
        this.effects = effects;
        this.script = script;
    }

    /// Resolves a fault template to actions on concrete brokers. Other actions stay unchanged.
    ///
    /// @throws LessonFailedException if a broker is not known now
    List<Action> resolve(Action action) {
        if (!(action instanceof Action.Break(FaultTemplate template))) {
            return List.of(action);
        }
        return template
                .faults(observer.facts())
                .orElseThrow(() ->
                        new LessonFailedException(
                                "\""
                                        + template
                                        + "\" is not possible: one of its brokers is unknown"))
                .stream()
                .map(Action::of)
                .toList();
    }

    /// See [ActionExecutor#prepare].
    void prepare(List<Action> actions) {
        executor.prepare(actions);
    }

    /// Announces and runs an action of the lesson.
    void announce(Action action, Audience audience) throws InterruptedException {
        if (action instanceof Action.Settle) {
            audience.onWait(say("brokers and clients to react"));
        } else if (!hasEffect(action)) {
            audience.onAction(action.text());
        }
        try {
            perform(action, audience);
        } catch (LessonFailedException e) {
            showOutputs(audience);
            throw e;
        }
        showOutputs(audience);
    }

    /// Shows what commands have printed, whoever ran them.
    void showOutputs(Audience audience) throws InterruptedException {
        executor.commands().takeOutputs().forEach(audience::onOutput);
    }

    private boolean hasEffect(Action action) {
        return effects.of(action, observer.now()) == Effect.THERE;
    }

    /// Runs an action of the lesson. If the action needs time and the user has paused it, waits
    /// until time is resumed.
    void perform(Action action, Audience audience) throws InterruptedException {
        isPausedByLesson &= cluster.clock().isPaused();
        if (action.needsRunningTime()
                && !isPausedByLesson
                && cluster.clock().isPaused()
                && !hasEffect(action)) {
            audience.onStandstill();
            while (cluster.clock().isPaused()) {
                // Single steps also move time forward, so one wait may not be enough.
                observer.await(_ -> !cluster.clock().isPaused(), Wait.WITHIN_MS_MAX);
            }
            // Replaces the text about the pause.
            audience.onAction(action.text());
        }
        stopClientWithSameName(action);
        awaitEarlierCommits(action);
        execute(action, true);
        script.add(action);
        if (action instanceof Action.Time(TimeCommand command)) {
            isPausedByLesson = command.leavesStandstill(isPausedByLesson);
        }
    }

    /// Waits for pending offset commits before a fault that holds commits. The fault is meant for
    /// later commits, but on a slow computer those of the previous step may still be in flight.
    private void awaitEarlierCommits(Action action) throws InterruptedException {
        if (action instanceof Action.Break(FaultTemplate template)
                && !cluster.clock().isPaused()
                && template.faults(observer.facts()).orElse(List.of()).stream()
                        .anyMatch(each ->
                                each instanceof Fault.Hold hold
                                        && RequestApi.of(hold.route().api())
                                                == RequestApi.OFFSET_COMMIT)) {
            observer.await(observer::areReadsCommitted, COMMIT_MS_MAX);
        }
    }

    /// Stops a client of the user that has the name of the lesson's next client.
    private void stopClientWithSameName(Action action) throws InterruptedException {
        String client = action.startedClient();
        if (!client.isEmpty() && !script.isRunning(client) && !hasEffect(action)) {
            execute(new Action.StopClient(client), true);
        }
    }

    /// Runs an action and waits until it has taken effect.
    ///
    /// @param scripted true for a step of the lesson, false for a user
    /// @throws LessonFailedException if it does not take effect
    void execute(Action action, boolean scripted) throws InterruptedException {
        if (action instanceof Action.Settle(boolean awaitsConsumers)) {
            Activity activity =
                    new Activity(
                            cluster,
                            run.workload(),
                            run.timings(),
                            awaitsConsumers && run.workload().sendingProducers().isEmpty());
            observer.await(activity::hasSettled, Activity.SETTLES_MS_MAX);
        } else if (action instanceof Action.Send send && send.everyMs() > 0) {
            sendSlowly(send, scripted);
        } else if (!hasEffect(action)) {
            awaitStopped(action);
            awaitStoppedMembersGone(action);
            CompletableFuture<Void> effect = executor.execute(action, scripted);
            if (action instanceof Action.Unawaited) {
                unawaited.add(effect);
                return;
            }
            await(action, effect);
        }
        // The next action may need the new topic or broker.
        if (action instanceof Action.CreateTopic(TopicPlan topic)) {
            if (!observer.awaitTopic(topic, Wait.WITHIN_MS)) {
                throw new LessonFailedException(
                        "topic "
                                + topic.name()
                                + " is not ready: some of its partitions have no leader, or not all"
                                + " replicas");
            }
        } else if (action instanceof Action.Reassign) {
            // Otherwise the election of the new preferred leader could seem needless.
            observer.await(_ -> hasEffect(action), EFFECT_MS_MAX);
        } else if (action instanceof Action.AddBroker) {
            observer.awaitReady(READY_MAX);
        } else if (action instanceof Action.StartConsumer(var plan)
                && plan.isShared()
                && !cluster.clock().isPaused()) {
            // A new share group begins at its first fetch, and members get records in the order in
            // which they fetch. During a fault the group may never begin.
            Activity activity = new Activity(cluster, run.workload(), run.timings(), false);
            observer.await(
                    now -> hasFetchedOrEnded(now, plan) || activity.isStuck(now), Wait.WITHIN_MS);
        }
    }

    /// Sends the records one by one, at the action's interval. Returns half an interval after the
    /// last record, when that record has arrived.
    private void sendSlowly(Action.Send send, boolean scripted) throws InterruptedException {
        long fromMs = cluster.clock().nowMs();
        for (int sent = 1; sent <= send.records(); sent++) {
            await(send, executor.execute(send.with(1, 0), scripted));
            long dueMs =
                    fromMs
                            + (long) sent * send.everyMs()
                            - (sent == send.records() ? send.everyMs() / 2 : 0);
            observer.await(_ -> cluster.clock().nowMs() >= dueMs, send.everyMs());
        }
    }

    private static boolean hasFetchedOrEnded(Snapshot now, ConsumerPlan plan) {
        ClientView client = now.client(plan.name());
        GroupView group = now.group(plan.group());
        if (client == null || !client.isHere()) {
            return client != null;
        }
        return group != null
                && group.isLagKnown()
                && client.requests().keySet().stream()
                        .anyMatch(api -> RequestApi.of(api).fetches());
    }

    /// Before a restart, waits until the node has stopped. The user may have only just asked it to
    /// stop.
    private void awaitStopped(Action action) throws InterruptedException {
        if (action instanceof Action.Break(FaultTemplate template)
                && template.fault() instanceof Fault.Restart(int node)) {
            observer.await(_ -> effects.state(node) != NodeStatus.State.STOPPING, EFFECT_MS_MAX);
        }
    }

    /// Before an offset reset, waits until stopped consumers have left the group. A closed consumer
    /// is still a member for a moment, and a crashed consumer until its session timeout is over.
    private void awaitStoppedMembersGone(Action action) throws InterruptedException {
        if (action instanceof Action.SetOffsets(NewOffsets offsets)) {
            observer.await(now -> !isOnlyLeaving(now, offsets.group()), LEAVE_MS_MAX);
        }
    }

    /// Whether all members of a group are consumers that do not run any more.
    private static boolean isOnlyLeaving(Snapshot now, String name) {
        GroupView group = now.group(name);
        return group != null
                && !group.members().isEmpty()
                && group.members().stream()
                        .map(member -> now.client(member.clientId()))
                        .allMatch(client -> client != null && !client.isHere());
    }

    private static void await(Action action, CompletableFuture<Void> effect)
            throws InterruptedException {
        String words = action.text();
        long runMs = action instanceof Action.Command ? CommandRunner.RUN_MAX.toMillis() : 0;
        long msMax = runMs + EFFECT_MS_MAX;
        try {
            TimeLimit.get(effect, msMax);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new LessonFailedException("\"" + words + "\" failed: " + cause.getMessage());
        } catch (TimeoutException e) {
            throw new LessonFailedException(
                    "\"" + words + "\" had no effect within " + msMax + " ms");
        }
    }

    /// The errors of unawaited requests. They may be the reason why a condition did not become
    /// true.
    String rejections() {
        return unawaited.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .map(failed -> "; " + failed.exceptionNow().getMessage())
                .collect(Collectors.joining());
    }
}
