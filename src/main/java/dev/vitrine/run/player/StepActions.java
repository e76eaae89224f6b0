package dev.vitrine.run.player;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.action.ActionLog;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Runs the actions of a step. In the student's turn, it waits for the student and then runs the
/// remaining actions.
final class StepActions {
    /// How often the student's turn is checked.
    private static final long TURN_POLL_MS = 50;

    private final Cluster cluster;
    private final Workload workload;
    private final ActionLog actionLog;
    private final ClusterObserver observer;
    private final ActionEffects effects;
    private final ScriptedState script;
    private final ActionRunner runner;
    private final Repairs repairs;

    StepActions(
            Cluster cluster,
            Workload workload,
            ActionLog actionLog,
            ClusterObserver observer,
            ActionEffects effects,
            ScriptedState script,
            ActionRunner runner,
            Repairs repairs) {
        this.cluster = cluster;
        this.workload = workload;
        this.actionLog = actionLog;
        this.observer = observer;
        this.effects = effects;
        this.script = script;
        this.runner = runner;
        this.repairs = repairs;
    }

    /// Runs the actions that a lesson begins with.
    void setUp(List<Action> actions, Audience audience) throws InterruptedException {
        runner.prepare(actions);
        for (Action action : actions) {
            repairs.untilDone(() -> runner.perform(action, audience), failed(action), audience);
        }
    }

    /// Offers to restore the nodes, clients and links that the step needs, except those that its
    /// actions change anyway. A step with only texts needs no repair.
    ///
    /// A step with `let` values gets every repair: it compares the values before and after its
    /// actions, so an action that the user did early must happen again.
    void repairBefore(Step step, Audience audience) throws InterruptedException {
        if (!step.actions().isEmpty()
                || !step.waits().isEmpty()
                || !step.expectations().isEmpty()) {
            repairBefore(step.lets().isEmpty() ? step.actions() : List.of(), audience);
        }
    }

    private void repairBefore(List<Action> actions, Audience audience) throws InterruptedException {
        Set<Subject> touched = new HashSet<>();
        for (Action action : actions) {
            if (action instanceof Action.Break(FaultTemplate template)) {
                template.faults(observer.facts())
                        .ifPresent(
                                faults -> faults.forEach(fault -> touched.addAll(subjects(fault))));
            } else {
                StudentTurn.subject(action).ifPresent(touched::add);
            }
        }
        repairs.beforeStep(touched, audience);
    }

    /// The subjects that a fault changes. A repair of links counts for the whole cluster, because
    /// it may end the user's link faults.
    private static List<Subject> subjects(Fault fault) {
        return switch (fault) {
            case Fault.OfNode ofNode -> List.of(new Subject.OfNode(ofNode.node()));
            case Fault.Heal _, Fault.Release _ -> List.of(new Subject.OfCluster());
            case Fault.OfLinks _, Fault.OfFrame _ -> List.of();
        };
    }

    /// Waits until the student has read the step, unless a question or the student's turn waits for
    /// the student anyway.
    void awaitReader(Step step, Audience audience) throws InterruptedException {
        boolean shows =
                !step.actions().isEmpty()
                        || !step.waits().isEmpty()
                        || !step.explanation().isEmpty();
        if (shows && step.question() == null && !step.guidance().isStudentsTurn()) {
            awaitShow(audience);
        }
    }

    private void awaitShow(Audience audience) throws InterruptedException {
        audience.awaitShow();
        actionLog.add(new ActionLog.Shown(cluster.clock().nowMs()));
    }

    void run(Step step, Audience audience) throws InterruptedException {
        List<Action> left =
                step.guidance().isStudentsTurn()
                        ? Stream.concat(
                                        takeTurn(step, audience).stream(),
                                        step.actions().stream()
                                                .filter(Action.Settle.class::isInstance))
                                .toList()
                        : step.actions();
        if (hasMissedACleanStop(step)) {
            repairs.giveUp(
                    english(
                            "This step needs a clean stop, but the broker was killed. So the step"
                                    + " went differently. The lesson goes on."));
        }
        runner.showOutputs(audience);
        repairBefore(left, audience);
        runner.prepare(left);
        for (Action action : left) {
            for (Action each : resolve(action, audience)) {
                repairs.untilDone(() -> runner.announce(each, audience), failed(each), audience);
            }
        }
    }

    /// A killed node is down as well. But a step that watches how the node stops cannot show that.
    private boolean hasMissedACleanStop(Step step) {
        return step.expectations().stream().anyMatch(Expectation::isWatched)
                && step.actions().stream()
                        .flatMap(action ->
                                action instanceof Action.Break(FaultTemplate template)
                                        ? template
                                                .faults(observer.facts())
                                                .orElse(List.of())
                                                .stream()
                                        : Stream.empty())
                        .anyMatch(fault -> fault instanceof Fault.Stop(int node) && isKilled(node));
    }

    private boolean isKilled(int node) {
        NodeView view = observer.now().node(node);
        return view != null && view.state() == NodeState.KILLED;
    }

    private List<Action> resolve(Action action, Audience audience) throws InterruptedException {
        List<Action> resolved = new ArrayList<>();
        repairs.untilDone(() -> resolved.addAll(runner.resolve(action)), failed(action), audience);
        return resolved;
    }

    private static String failed(Action action) {
        return say("This did not work: %s.", action.text());
    }

    // ---- the student's turn --------------------------------------------------------------------

    /// Waits until the student has done the step's actions, or wants the lesson to do them.
    ///
    /// @return the actions that are left for the lesson
    private List<Action> takeTurn(Step step, Audience audience) throws InterruptedException {
        List<Action> actions = new ArrayList<>();
        for (Action action : step.actions()) {
            actions.addAll(resolve(action, audience));
        }
        actions.removeIf(Action.Settle.class::isInstance);
        StudentTurn turn = new StudentTurn(actions, effects, cluster, workload.ledger(), actionLog);
        List<Action> open = turn.open(observer.now());
        if (turn.isOver(open, observer.now())) {
            // The student did the actions before the turn. Pause, so that the text can be read.
            awaitShow(audience);
        } else {
            await(turn, open, step.guidance(), audience);
            audience.onTurnProgress(List.of());
            actionLog.add(new ActionLog.Shown(cluster.clock().nowMs()));
        }
        if (isOver(step.guidance())) {
            // The student's own actions replace the step's actions in the script.
            turn.since().forEach(script::add);
            return List.of();
        }
        List<Action> left = turn.open(observer.now());
        turn.done().forEach(script::add);
        if (turn.isOutOfOrder()) {
            repairs.giveUp(
                    english(
                            "You did this in another order, so the step went differently. The"
                                    + " lesson goes on."));
        }
        return left;
    }

    private void await(StudentTurn turn, List<Action> first, Guidance guidance, Audience audience)
            throws InterruptedException {
        CompletableFuture<Void> rest = audience.onTurn(new Turn(guidance.turn(), first));
        List<Action> open = first;
        while (!rest.isDone() && !isOver(guidance)) {
            Snapshot now = observer.now();
            List<Action> stillOpen = turn.open(now);
            if (turn.isOver(stillOpen, now)) {
                return;
            }
            if (!stillOpen.equals(open)) {
                open = stillOpen;
                audience.onTurnProgress(open);
            }
            observer.awaitStudent(rest, TURN_POLL_MS);
        }
    }

    private boolean isOver(Guidance guidance) {
        ParsedExpression until = guidance.turnUntil();
        return until != null && observer.facts().holds(until.expression());
    }
}
