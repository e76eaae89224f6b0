package dev.vitrine.run.player;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Binding;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionExecutor;
import dev.vitrine.run.action.ActionLog;

import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Plays a lesson on a [LiveRun]: runs its actions, waits for its conditions and checks its facts.
/// It works in the same way with and without a window.
///
/// ```text
/// open ──► play ──► close          a lesson is played again with another player
/// ```
///
/// The cluster and the clients run from `open` to `close`. So the user can act before, during and
/// after the lesson.
public final class Player implements AutoCloseable {
    /// How long the first step waits for the consumers. In some lessons they cannot join.
    private static final long JOINING_MS_MAX = 3_000;

    /// How often the goal of a puzzle is checked while the student moves.
    private static final long MOVES_POLL_MS = 100;

    private final Lesson lesson;
    private final LiveRun run;
    private final Cluster cluster;
    private final SnapshotFeed feed;
    private final ClusterObserver observer;
    private final ActionRunner runner;
    private final Repairs repairs;
    private final StepActions stepActions;
    private final TrialRun trial;
    private final @Nullable RightSide right;

    /// Null for a lesson of steps.
    private final @Nullable ChallengeRun challenge;

    private final List<FactResult> results = new ArrayList<>();
    private final Map<String, String> answers = new TreeMap<>();
    private final List<Expectation> unshown = new ArrayList<>();
    private @Nullable StepEnd stepEnd;
    private long waitMsMax = Wait.WITHIN_MS_MAX;
    private boolean triesControls;
    private boolean findsLosses;

    private Player(Lesson lesson, LiveRun run, SnapshotFeed feed, EventHub rightHub) {
        SideBySide sides = lesson.sideBySide();
        this.right = sides == null ? null : new RightSide(lesson, sides, run, feed, rightHub);
        this.lesson = lesson;
        this.run = run;
        this.cluster = run.cluster();
        Workload workload = run.workload();
        workload.setRepeatable(lesson.topology().isRepeatable() && sides == null);
        ActionExecutor executor = run.executor();
        this.feed = feed;
        this.observer = new ClusterObserver(feed, cluster, workload, right);
        ActionLog actionLog = executor.actionLog();
        ScriptedState script = new ScriptedState(cluster, workload);
        ActionEffects effects = new ActionEffects(cluster, workload, actionLog);
        this.runner = new ActionRunner(run, observer, effects, script);
        this.repairs = new Repairs(cluster, observer, runner, script, actionLog);
        this.stepActions =
                new StepActions(
                        cluster, workload, actionLog, observer, effects, script, runner, repairs);
        this.trial = new TrialRun(observer, runner);
        this.challenge =
                lesson.challenge() == null
                        ? null
                        : new ChallengeRun(
                                lesson,
                                run.timings(),
                                cluster,
                                workload,
                                executor,
                                observer,
                                runner);
    }

    /// Starts the cluster of a lesson. Returns when its nodes run; [#play] waits until they are
    /// ready.
    ///
    /// @param hub gets all events; a subscription that is opened before this call misses none
    /// @param adjust changes the configuration, for example to fixed ports or a data folder
    /// @throws ClusterException with one sentence if the cluster cannot start
    public static Player open(
            Lesson lesson,
            TimingPreset timings,
            EventHub hub,
            UnaryOperator<ClusterConfig> adjust) {
        return open(lesson, timings, hub, new EventHub(), adjust);
    }

    /// @param rightHub gets the events of the second cluster, if the lesson has one
    public static Player open(
            Lesson lesson,
            TimingPreset timings,
            EventHub hub,
            EventHub rightHub,
            UnaryOperator<ClusterConfig> adjust) {
        ClusterConfig asked = adjust.apply(LessonCluster.forPlaying(lesson.topology(), timings));
        // Two clusters need the same leaders and the same active controller.
        ClusterConfig config = lesson.sideBySide() == null ? asked : asked.repeatable();
        return open(lesson, hub, rightHub, () -> LiveRun.start(config, timings, hub));
    }

    /// @param start starts any cluster that publishes its events to `hub`
    public static Player open(
            Lesson lesson, EventHub hub, EventHub rightHub, Supplier<LiveRun> start) {
        SnapshotFeed feed = new SnapshotFeed(hub);
        try {
            return new Player(lesson, start.get(), feed, rightHub);
        } catch (RuntimeException e) {
            feed.close();
            throw e;
        }
    }

    public Lesson lesson() {
        return lesson;
    }

    /// The user can act on the run before, during and after the lesson.
    public LiveRun run() {
        return run;
    }

    /// The feed that receives all events of the first cluster.
    public SnapshotFeed feed() {
        return feed;
    }

    /// Null for a lesson with one cluster.
    public @Nullable RightSide right() {
        return right;
    }

    /// The present state. Any thread may call until the lesson is over.
    public Snapshot now() {
        return observer.now();
    }

    /// The object that chooses the snapshot for pictures, valid until the lesson acts again. For
    /// the audience, on the player's thread.
    public StepEnd stepEnd() {
        if (stepEnd == null) {
            stepEnd = endOf(null, List.of());
        }
        return stepEnd;
    }

    private StepEnd endOf(@Nullable Step step, List<Expectation> held) {
        return new StepEnd(observer, cluster.clock().nowMs(), step, held, unshown::add);
    }

    /// The facts with `now` that held when they were checked, but no longer hold in the picture of
    /// their step. For the player's thread.
    public List<Expectation> factsNotInPictures() {
        return List.copyOf(unshown);
    }

    /// Limits all waits of the lesson, for tests in which it must fail.
    ///
    /// @param ms the limit, in the cluster's time
    public void setWaitMsMax(long ms) {
        waitMsMax = ms;
    }

    /// Lets the time skip ahead while the lesson waits and nodes and clients are idle. Off by
    /// default. It has no effect while the time is slowed down, or an outside client is connected.
    public void setHurrying(boolean isHurrying) {
        observer.setHurrying(isHurrying);
    }

    /// Lets the lesson press its controls after the last step, and fail if one breaks its promise.
    public void setTriesControls(boolean tries) {
        triesControls = tries;
    }

    /// Lets each step end with a search for lost records. By default only a step that refers to
    /// lost records has this search.
    public void findLossesInEachStep() {
        findsLosses = true;
    }

    /// Plays the lesson for its measures. No time is skipped that would change a latency. The
    /// lesson continues after a wait that has timed out, and does not judge its questions.
    public void startMeasuring() {
        observer.startMeasuring();
    }

    /// The present value of a measure. For the audience, on the player's thread.
    public Value valueOf(Measure measure) {
        return observer.facts().value(measure.value().expression());
    }

    /// An evaluator that keeps the present snapshot and named values, for later use. Only its
    /// ledger continues to change. For the audience, on the player's thread.
    public ExpressionEvaluator values() {
        return observer.detachedFacts();
    }

    /// Sets the student's program, for the test of an exercise.
    public void setProgram(TestedProgram program) {
        observer.setProgram(program);
        run.executor().setProgram(program::run);
    }

    /// Waits for the next event, or at most this long by the wall clock. For the audience, on the
    /// player's thread.
    public void awaitMore(long msMax) throws InterruptedException {
        observer.awaitMore(msMax);
    }

    /// Plays the lesson from start to end on the caller's thread. Can be called only once.
    ///
    /// @throws InterruptedException when the thread is interrupted, which ends the lesson
    public LessonOutcome play(Audience audience) throws InterruptedException {
        // Close the observer at the end, unless the controls need it after the lesson.
        try (var _ = lesson.trial().hasControls() ? null : observer) {
            observer.setAudience(audience);
            return playAll(audience);
        }
    }

    private LessonOutcome playAll(Audience audience) throws InterruptedException {
        long beganMs = cluster.clock().nowMs();
        String broken = "";
        try {
            setUp(audience);
            audience.onReady();
            if (challenge != null) {
                stepEnd = null;
                challenge.prepare(audience, lesson.puzzle() != null);
            }
            Puzzle puzzle = lesson.puzzle();
            if (puzzle != null) {
                awaitMoves(observer.watch(puzzle), audience);
            }
            int number = 0;
            for (Chapter chapter : lesson.chapters()) {
                playChapter(++number, chapter, audience);
            }
            if (!lesson.code().isEmpty()) {
                audience.onCode(lesson.code().withValues(observer.facts()));
            }
            if (triesControls && lesson.trial().hasControls()) {
                Step last =
                        lesson.chapters().getLast().steps().getLast().withValues(observer.facts());
                trial.check(last.guidance().trial(), waitMsMax, audience);
                stepEnd = null;
                audience.onTried(last);
            }
        } catch (LessonFailedException
                | ClusterException
                | WorkloadException
                | FaultSyntaxException
                | InterruptException e) {
            if (Thread.interrupted()) {
                // The cluster and Kafka's clients report an interrupt with their own exceptions.
                throw new InterruptedException("the lesson was ended");
            }
            broken = String.valueOf(e.getMessage());
        }
        addNotReached();
        LessonOutcome outcome =
                new LessonOutcome(
                        lesson.id(),
                        run.timings(),
                        List.copyOf(results),
                        new TreeMap<>(answers),
                        broken,
                        observer.uncausedFailures(),
                        cluster.clock().nowMs() - beganMs);
        if (challenge != null) {
            challenge.end(outcome, audience);
        }
        audience.onEnd(outcome);
        return outcome;
    }

    /// Waits until a state is true, or the time is over. For the audience, on the player's thread.
    ///
    /// @param withinMs in the cluster's time
    public void await(Predicate<Snapshot> condition, long withinMs) throws InterruptedException {
        var _ = observer.await(condition, withinMs);
    }

    /// Waits until the cluster has reached the state of the given snapshot, or the time is over.
    ///
    /// @param withinMs the time limit, in the cluster's time
    /// @return the state at the end of the wait
    public Snapshot awaitState(Snapshot then, long withinMs) throws InterruptedException {
        for (Expectation fact :
                StateComparison.facts("", then, then.traffic().held() > 0, withinMs)) {
            observer.await(_ -> observer.facts().holds(fact.condition().expression()), withinMs);
        }
        return observer.now();
    }

    private void awaitMoves(GoalWatch goal, Audience audience) throws InterruptedException {
        var _ = observer.await(Player::haveJoined, JOINING_MS_MAX);
        var _ = observer.facts();
        while (audience.isSolving(goal)) {
            observer.awaitStudent(new CompletableFuture<>(), MOVES_POLL_MS);
            var _ = observer.facts();
        }
    }

    private void addNotReached() {
        Set<String> reached = new HashSet<>();
        results.forEach(result -> reached.add(result.fact().id()));
        for (Expectation fact : lesson.facts()) {
            if (!reached.contains(fact.id())) {
                results.add(FactResult.notReached(fact));
            }
        }
    }

    // ---- before the first step -----------------------------------------------------------------

    private void setUp(Audience audience) throws InterruptedException {
        observer.awaitReady(ActionRunner.READY_MAX);
        stepActions.setUp(lesson.topology().actions(), audience);
        // Time stands still while a person reads the first step, so a group could not form then.
        if (audience.isPerson()
                && !lesson.chapters().getFirst().steps().getFirst().guidance().running()) {
            var _ = observer.await(Player::haveJoined, JOINING_MS_MAX);
        }
        if (right != null) {
            right.setReady();
        }
        repairs.settle();
    }

    /// Whether each running consumer with a group is a member of it, and no group rebalances.
    private static boolean haveJoined(Snapshot now) {
        return now.clients().stream()
                .filter(client -> client.inApp() && client.isHere() && !client.group().isEmpty())
                .allMatch(client -> {
                    Snapshot.GroupView group = now.group(client.group());
                    return group != null
                            && !group.state().isRebalancing()
                            && group.members().stream()
                                    .anyMatch(member -> member.clientId().equals(client.name()));
                });
    }

    // ---- steps ---------------------------------------------------------------------------------

    private void playChapter(int number, Chapter chapter, Audience audience)
            throws InterruptedException {
        audience.onChapter(number, chapter);
        long beganMs = cluster.clock().nowMs();
        List<ContinuousCheck> checks = observer.startChecks(chapter.throughout());
        boolean isFinished = false;
        try {
            int step = 0;
            for (Step each : chapter.steps()) {
                if (step > 0) {
                    awaitContinue(audience);
                }
                Step next = challenge == null ? each : challenge.withChanges(each);
                playStep(number + "." + ++step, next, audience);
            }
            isFinished = true;
        } finally {
            observer.stopChecks(checks);
            for (ContinuousCheck check : checks) {
                FactResult result = check.result(sinceMs(beganMs));
                // If the chapter was not finished, only a violation is a result.
                if (isFinished || !result.holds()) {
                    add(result, audience);
                }
            }
        }
        // The student sees the results for the whole chapter and can now try other things.
        awaitContinue(audience);
    }

    private void awaitContinue(Audience audience) throws InterruptedException {
        audience.awaitContinue();
        log(new ActionLog.Continued(cluster.clock().nowMs()));
    }

    private void playStep(String number, Step step, Audience audience) throws InterruptedException {
        observer.nameKnown(step.lets());
        audience.onStep(number, step.withValues(observer.facts()));
        stepActions.repairBefore(step, audience);
        for (Binding binding : step.lets()) {
            repairs.untilDone(
                    () -> observer.name(binding, Math.min(Wait.WITHIN_MS, waitMsMax)),
                    say("The cluster is not yet in the state that this step needs."),
                    audience);
        }
        Step begun = step.withValues(observer.facts());
        boolean predicts = begun.question() != null && !begun.actions().isEmpty();
        StepMoment first = predicts ? StepMoment.PREDICTING : StepMoment.ACTING;
        refer(first.references(begun, begun), audience);
        if (!begun.narration().isEmpty()) {
            audience.onNarration(begun.narration());
        }
        audience.onLook(step.directive().resolve(observer.facts()));
        Question question = step.question();
        Question asked = begun.question();
        OptionalLong answer = OptionalLong.empty();
        if (asked != null) {
            answer = audience.awaitAnswer(asked);
            log(new ActionLog.Answer(cluster.clock().nowMs(), answer));
        }
        List<Reference> whileActing = StepMoment.ACTING.references(begun, begun);
        if (!whileActing.equals(first.references(begun, begun))) {
            refer(whileActing, audience);
        }
        int firstResult = results.size();
        actAndCheck(begun, audience);
        // After a false fact, the state could make a wrong answer look right.
        boolean canJudge =
                results.stream().skip(firstResult).allMatch(FactResult::holds)
                        && !repairs.hasGivenUp()
                        && !observer.isMeasuring();
        if (question != null && asked != null && canJudge) {
            AnswerResult result = verdict(asked, answer, audience);
            if (result != null) {
                answers.put(number, AnswerChecker.text(question, result.right()));
                audience.onVerdict(result);
            }
        }
        // Pause the clock, or the next record could arrive between the values of a text and its
        // picture.
        boolean pauses = hasChangingValues(step, audience) && !cluster.clock().isPaused();
        try {
            if (pauses) {
                cluster.clock().pause();
                observer.awaitStill();
            }
            endStep(number, step, begun, audience);
        } finally {
            if (pauses) {
                cluster.clock().resume();
            }
        }
        repairs.settle();
    }

    /// Whether the step's texts contain values while a producer sends by itself. False for a step
    /// with `running` that a person reads: the cluster keeps running then, so the values change
    /// anyway.
    private boolean hasChangingValues(Step step, Audience audience) {
        return !step.guidance().values().isEmpty()
                && !run.workload().sendingProducers().isEmpty()
                && !(step.guidance().running() && audience.isPerson());
    }

    private void endStep(String number, Step step, Step begun, Audience audience) {
        Step ended = step.withValues(observer.facts());
        List<Expectation> held =
                results.stream()
                        .filter(FactResult::holds)
                        .map(FactResult::fact)
                        .filter(fact -> !fact.isWatched() && step.expectations().contains(fact))
                        .toList();
        if (findsLosses
                || StepMoment.PROVEN.references(begun, ended).stream()
                        .anyMatch(each -> each.sign() == Sign.LOST)) {
            observer.findLostRecords();
        }
        stepEnd = endOf(step, held);
        boolean areTrue =
                !held.isEmpty()
                        && results.stream()
                                .allMatch(each ->
                                        each.holds() || !step.expectations().contains(each.fact()));
        refer(
                (areTrue ? StepMoment.PROVEN : StepMoment.UNPROVEN).references(begun, ended),
                audience);
        if (repairs.hasGivenUp()) {
            // The explanation would describe something that has not happened.
            audience.onExplanation(say(repairs.whyGivenUp()));
        } else if (!ended.explanation().isEmpty()) {
            audience.onExplanation(ended.explanation());
        }
        audience.onStepDone(number, ended, observer.now());
    }

    private static void refer(List<Reference> references, Audience audience) {
        if (!references.isEmpty()) {
            audience.onReferences(references);
        }
    }

    private void log(ActionLog.Entry entry) {
        run.executor().actionLog().add(entry);
    }

    /// Null if there is no right answer even after a second attempt: the user has changed too much.
    private @Nullable AnswerResult verdict(Question asked, OptionalLong answer, Audience audience)
            throws InterruptedException {
        try {
            return AnswerChecker.of(asked, answer, observer.facts());
        } catch (LessonFailedException e) {
            if (repairs.afterFailure(
                            say("The cluster is not yet in the state that this step needs."),
                            audience)
                    == Repairs.Next.END) {
                throw e;
            }
        }
        try {
            return AnswerChecker.of(asked, answer, observer.facts());
        } catch (LessonFailedException e) {
            return null;
        }
    }

    private void actAndCheck(Step step, Audience audience) throws InterruptedException {
        stepActions.awaitReader(step, audience);
        long beganMs = cluster.clock().nowMs();
        List<ContinuousCheck> checks = observer.startChecks(step.expectations());
        Preview preview = new Preview(step.expectations(), audience);
        Optional<LessonFailedException> failure;
        try {
            stepActions.run(step, audience);
            failure = awaitAll(step.waits(), preview, audience);
            // The moves of a puzzle may leave a cluster that never settles.
            ChallengeRun tested =
                    step.expectations().isEmpty() || lesson.puzzle() != null ? null : challenge;
            if (tested != null && failure.isEmpty()) {
                tested.settle(audience);
            }
            long factMsMax = failure.isPresent() || repairs.hasGivenUp() ? 0 : waitMsMax;
            for (Expectation fact : step.expectations()) {
                if (!fact.isWatched()) {
                    announce(fact, audience);
                    add(decide(fact, beganMs, factMsMax, preview), audience);
                }
            }
            if (tested != null) {
                tested.resumeProducers();
            }
        } finally {
            observer.stopChecks(checks);
        }
        checks.forEach(check -> add(check.result(sinceMs(beganMs)), audience));
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /// Tells a person which fact the step waits for.
    private void announce(Expectation fact, Audience audience) {
        if (audience.isPerson()
                && challenge == null
                && fact.when() == When.EVENTUALLY
                && !observer.factsWithoutLogs().holds(fact.condition().expression())) {
            audience.onWait(say("the fact “%s”", fact.text()));
        }
    }

    private void add(FactResult result, Audience audience) {
        results.add(result);
        audience.onFact(result);
    }

    private long sinceMs(long beganMs) {
        return cluster.clock().nowMs() - beganMs;
    }

    /// Waits for all conditions of a step. Returns the reason if one of them did not become true in
    /// time and nobody wants to try again. The lesson then ends, and the facts of the step show the
    /// state.
    private Optional<LessonFailedException> awaitAll(
            List<Wait> waits, Preview preview, Audience audience) throws InterruptedException {
        for (Wait wait : waits) {
            // A condition often has the answer to the step's question.
            String awaited = wait.hasOwnText() ? wait.text() : say("the result of this step");
            audience.onWait(awaited);
            Expression until = wait.until().expression();
            long withinMs = Math.min(wait.withinMs(), waitMsMax);
            ExpressionEvaluator evaluator =
                    observer.awaitTrue(until, withinMs, preview, wait.delivers());
            String stillWaiting = say("The lesson still waits for %s.", awaited);
            while (!evaluator.holds(until) && !wait.isOptional()) {
                if (observer.isMeasuring()) {
                    audience.onWaitMissed(wait.text());
                    break;
                }
                switch (repairs.afterFailure(stillWaiting, audience)) {
                    case TRY_AGAIN -> {
                        audience.onWait(awaited);
                        evaluator = observer.awaitTrue(until, withinMs, preview, wait.delivers());
                    }
                    case GO_ON -> {
                        return Optional.empty();
                    }
                    case END -> {
                        Expression part = evaluator.falsePart(until);
                        audience.onFindings(evaluator.findings(part));
                        return Optional.of(
                                new LessonFailedException(
                                        waited(withinMs, audience)
                                                + " for "
                                                + (part.equals(until)
                                                        ? wait.text()
                                                        : new ParsedExpression(part))
                                                + ", but "
                                                + evaluator.found(part)
                                                + runner.rejections()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private String waited(long withinMs, Audience audience) {
        return cluster.clock().isPaused() && !audience.isPerson()
                ? "time is paused and no person can resume it: waited"
                : "waited " + withinMs + " ms";
    }

    /// Checks a fact at the end of its step.
    ///
    /// @param msMax the longest time to wait for the condition
    private FactResult decide(Expectation fact, long beganMs, long msMax, Preview preview)
            throws InterruptedException {
        Expression condition = fact.condition().expression();
        ExpressionEvaluator decided =
                fact.when() == When.EVENTUALLY
                        ? observer.awaitTrue(condition, Math.min(fact.withinMs(), msMax), preview)
                        : observer.awaitReadable(condition);
        return observer.withGoal(FactResult.of(fact, decided, sinceMs(beganMs)));
    }

    /// Runs an action and waits until it has taken effect. Does nothing if the effect is already
    /// there.
    ///
    /// @param scripted true for a step of the lesson, false for a user
    /// @throws LessonFailedException if it does not take effect
    public void execute(Action action, boolean scripted) throws InterruptedException {
        runner.execute(action, scripted);
    }

    /// A user presses a control after the lesson. Returns when its actions have taken effect.
    public void press(Control control) throws InterruptedException {
        trial.press(control);
    }

    /// Stops the clients and the cluster. A running lesson must be interrupted first.
    @Override
    public void close() {
        run.close();
        observer.close();
    }
}
