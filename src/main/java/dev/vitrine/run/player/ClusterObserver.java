package dev.vitrine.run.player;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Binding;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.SettingChange;
import dev.vitrine.lesson.expression.EvaluationInput;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/// Observes the cluster of a lesson: evaluates conditions now, or waits until they are true. Only
/// the player's thread may use it, and after the lesson the [TrialRun]. All time limits are in the
/// cluster's time. If time is paused and there is no user to resume it, a wait ends, too.
final class ClusterObserver implements AutoCloseable {
    /// How long a node may need to read its log, by the wall clock.
    private static final long ANSWER_MS_MAX = 1_000;

    /// How often a condition is checked when there are no events.
    private static final long POLL_MS = 20;

    /// How often the test of a program checks a condition. It mostly waits in real time, and a
    /// check after each event would cost much processor time.
    private static final long PROGRAM_POLL_MS = 50;

    /// The pause between two audits of the logs while waiting for a condition.
    private static final long AUDIT_PAUSE_MS = 100;

    /// How long the logs may be unreadable for a fact with `now`: clients may first have to find a
    /// new leader.
    private static final long READABLE_MS_MAX = 20_000;

    /// How long a wait continues while time is paused and there is no user, by the wall clock. All
    /// requests in flight have ended by then.
    private static final long PAUSED_MS_MAX = 5_000;

    /// How long no event must come until a paused cluster counts as still, by the wall clock.
    private static final long STILL_MS = 40;

    /// How long a paused cluster may need to become still, by the wall clock.
    private static final Duration STILL_WAIT_MAX = Duration.ofSeconds(1);

    private final SnapshotFeed feed;
    private final Cluster cluster;
    private final Workload workload;
    private final HurriedWait hurried;
    private volatile boolean isHurrying;

    /// The observer of the second cluster, and the setting in which that cluster differs; both null
    /// for one cluster.
    private final @Nullable ClusterObserver onRight;

    private final @Nullable SettingChange rightChange;
    private boolean isMeasuring;

    /// The values of the names from `let`.
    private final Map<String, Value> named = new TreeMap<>();

    private Audience audience = new Audience() {};

    /// Null unless the lesson is a test of an exercise.
    private @Nullable TestedProgram program;

    /// Null unless the lesson has a puzzle.
    private @Nullable GoalWatch goal;

    /// @param feed is closed together with this observer
    ClusterObserver(SnapshotFeed feed, Cluster cluster, Workload workload) {
        this(feed, cluster, workload, null);
    }

    /// @param right null for one cluster; its feed is closed, too
    ClusterObserver(
            SnapshotFeed feed, Cluster cluster, Workload workload, @Nullable RightSide right) {
        this.onRight =
                right == null
                        ? null
                        : new ClusterObserver(
                                right.feed(), right.run().cluster(), right.run().workload());
        this.rightChange = right == null ? null : right.sides().right();
        this.feed = feed;
        this.cluster = cluster;
        this.workload = workload;
        this.hurried = new HurriedWait(feed, cluster, workload, right);
    }

    /// @param audience may have a user who can resume time
    void setAudience(Audience audience) {
        this.audience = audience;
    }

    /// From now on [#facts] also checks the puzzle's goal, and defines [Puzzle#REACHED].
    GoalWatch watch(Puzzle wanted) {
        goal = new GoalWatch(wanted);
        return goal;
    }

    /// If a fact failed only because a puzzle's goal is not reached, replaces its values with those
    /// of the goal.
    FactResult withGoal(FactResult result) {
        return goal == null ? result : goal.explain(result);
    }

    void startMeasuring() {
        isMeasuring = true;
    }

    boolean isMeasuring() {
        return isMeasuring;
    }

    void setProgram(TestedProgram program) {
        this.program = program;
    }

    /// The state after all events before the call.
    Snapshot now() {
        return feed.now();
    }

    /// The current state of the second cluster; an empty snapshot if there is none.
    Snapshot nowOnRight() {
        return onRight == null ? Snapshot.EMPTY : onRight.now();
    }

    /// Whether the client totals in these snapshots have caught up with the ledgers. A client
    /// reports its totals with a short delay.
    boolean isReported(Snapshot left, Snapshot right) {
        return left.clients().stream().allMatch(this::hasReported)
                && (onRight == null || right.clients().stream().allMatch(onRight::hasReported));
    }

    /// Whether all consumers that commit right after reading have committed their reads.
    boolean areReadsCommitted(Snapshot now) {
        for (Snapshot.GroupView group : now.groups()) {
            for (Snapshot.Lag lag : group.lags()) {
                GroupPosition read = workload.ledger().position(group.name(), lag.id());
                ConsumerPlan plan = read == null ? null : workload.consumerPlan(read.consumer());
                if (read != null
                        && plan != null
                        && plan.commit() == ConsumerPlan.Commit.AFTER_PROCESSING
                        && plan.processingMs() == 0
                        && lag.committed() < read.next()) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean hasReported(ClientView client) {
        Ledger.Produced known = workload.ledger().produced(client.name());
        Produced shown = Objects.requireNonNullElse(client.produced(), Produced.NOTHING);
        Consumed read = Objects.requireNonNullElse(client.consumed(), new Consumed(0, 0));
        return !client.isHere()
                || (shown.sent() >= known.sent()
                        && shown.acknowledged() >= known.acknowledged()
                        && read.consumed() >= workload.ledger().consumed(client.name()).records());
    }

    /// While the time is paused, waits until the requests on their way have ended and the clients
    /// have reported their totals.
    void awaitStill() throws InterruptedException {
        TimeLimit limit = new TimeLimit(STILL_WAIT_MAX);
        long events;
        do {
            events = eventCount();
            TimeUnit.MILLISECONDS.sleep(STILL_MS);
        } while ((events != eventCount() || !isReported(now(), nowOnRight())) && !limit.isOver());
    }

    private long eventCount() {
        return feed.eventCount() + (onRight == null ? 0 : onRight.eventCount());
    }

    List<String> uncausedFailures() {
        List<String> all = new ArrayList<>(feed.uncausedFailures());
        if (onRight != null) {
            all.addAll(onRight.uncausedFailures());
        }
        return all;
    }

    /// Gives names to the values that are known now, for the texts of a step.
    void nameKnown(List<Binding> bindings) {
        for (Binding binding : bindings) {
            Value value = facts().value(binding.value().expression());
            if (!(value instanceof Value.Unknown)) {
                named.put(binding.name(), value);
            }
        }
    }

    void name(String name, Value value) {
        named.put(name, value);
    }

    /// Gives a name to the value of an expression, as soon as the value is known.
    ///
    /// @throws LessonFailedException if it is not known in time
    void name(Binding binding, long withinMs) throws InterruptedException {
        Expression expression = binding.value().expression();
        Deadline deadline = new Deadline(withinMs);
        Value value = facts().value(expression);
        while (value instanceof Value.Unknown) {
            if (deadline.isOver()) {
                throw new LessonFailedException(
                        "\""
                                + binding.name()
                                + "\" has no value: "
                                + binding.value()
                                + " is not known");
            }
            awaitMore(pauseMs(expression));
            value = facts().value(expression);
        }
        named.put(binding.name(), value);
    }

    /// Any thread may call.
    void setHurrying(boolean isHurrying) {
        this.isHurrying = isHurrying;
    }

    /// Waits for the next event, or at most this long by the wall clock.
    void awaitMore(long msMax) throws InterruptedException {
        if (isHurrying) {
            hurried.awaitMore(msMax, isMeasuring);
        } else {
            feed.awaitMore(msMax);
        }
    }

    /// Waits for the student's turn. Unlike [#awaitMore], it does not wake up for events, which
    /// come far more often than a student acts.
    ///
    /// @param turn ends the wait when it is done
    void awaitStudent(Future<?> turn, long msMax) throws InterruptedException {
        if (isHurrying) {
            hurried.awaitMore(msMax, isMeasuring);
            return;
        }
        try {
            turn.get(msMax, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException | CancellationException _) {
            // The caller checks the turn and the cluster again.
        }
    }

    // ---- waiting -------------------------------------------------------------------------------

    /// Waits until the state fulfils a condition.
    ///
    /// @return false if the time is over
    boolean await(Predicate<Snapshot> condition, long withinMs) throws InterruptedException {
        Deadline deadline = new Deadline(withinMs);
        while (!condition.test(now())) {
            if (deadline.isOver()) {
                return false;
            }
            awaitMore(POLL_MS);
        }
        return true;
    }

    /// Waits until the nodes of each cluster are ready.
    void awaitReady(Duration within) {
        cluster.awaitReady(within);
        if (onRight != null) {
            onRight.awaitReady(within);
        }
    }

    /// Waits until a topic is ready in each cluster.
    ///
    /// @return false if the time is over
    boolean awaitTopic(TopicPlan topic, long withinMs) throws InterruptedException {
        ClusterObserver other = onRight;
        if (other != null
                && rightChange != null
                && rightChange.applyTo(new Action.CreateTopic(topic))
                        instanceof Action.CreateTopic(TopicPlan there)) {
            return await(now -> topic.isReadyIn(now) && there.isReadyIn(other.now()), withinMs);
        }
        return await(topic::isReadyIn, withinMs);
    }

    /// Waits until a condition is true.
    ///
    /// @param preview gets the state during the wait
    /// @return the state at the end of the wait
    ExpressionEvaluator awaitTrue(Expression condition, long withinMs, Preview preview)
            throws InterruptedException {
        return awaitTrue(condition, withinMs, preview, false);
    }

    /// @param delivers see [dev.vitrine.lesson.Wait#delivers]
    /// @throws LessonFailedException if the student's program cannot make the condition true any
    ///   more
    ExpressionEvaluator awaitTrue(
            Expression condition, long withinMs, Preview preview, boolean delivers)
            throws InterruptedException {
        Deadline deadline = new Deadline(withinMs);
        while (true) {
            // Read the trouble first, so that the condition sees it, too. The condition may allow
            // for it.
            Optional<String> trouble = program == null ? Optional.empty() : program.trouble();
            Snapshot now = now();
            ExpressionEvaluator evaluator = facts(now);
            if (evaluator.holds(condition) || deadline.isOver()) {
                return evaluator;
            }
            if (trouble.isPresent()) {
                throw new LessonFailedException(trouble.get());
            }
            if (delivers && evaluator.isFalse(condition)) {
                deliverOne(now.traffic());
            }
            preview.show(this::factsWithoutLogs);
            if (program == null || delivers) {
                awaitMore(pauseMs(condition));
            } else {
                TimeUnit.MILLISECONDS.sleep(PROGRAM_POLL_MS);
            }
        }
    }

    /// Delivers the frame of a client that has been held longest.
    private void deliverOne(FrameTraffic traffic) {
        for (FrameTraffic.Held each :
                traffic.heldByFaults().stream()
                        .sorted(Comparator.comparingLong(FrameTraffic.Held::frame))
                        .toList()) {
            if (each.asker().isClient() && traffic.first(each) == null) {
                try {
                    cluster.apply(new Fault.DeliverFrame(each.frame())).join();
                } catch (ClusterException e) {
                    // The frame has passed in the meantime, or its connection is closed.
                }
                return;
            }
        }
    }

    /// An evaluator for the current state. If the condition needs the logs, waits until they are
    /// readable.
    ExpressionEvaluator awaitReadable(Expression condition) throws InterruptedException {
        Deadline deadline = new Deadline(READABLE_MS_MAX);
        while (true) {
            ExpressionEvaluator evaluator = facts();
            if (!condition.needsAudit()
                    || evaluator.holds(condition)
                    || evaluator.isFalse(condition)
                    || deadline.isOver()) {
                return evaluator;
            }
            awaitMore(AUDIT_PAUSE_MS);
        }
    }

    private static long pauseMs(Expression condition) {
        return condition.needsAudit() ? AUDIT_PAUSE_MS : POLL_MS;
    }

    /// The time limit of a wait.
    private final class Deadline {
        private final long untilMs;
        private TimeLimit paused = new TimeLimit(Duration.ofMillis(PAUSED_MS_MAX));

        Deadline(long withinMs) {
            this.untilMs = cluster.clock().nowMs() + withinMs;
        }

        boolean isOver() {
            if (!cluster.clock().isPaused() || audience.isPerson()) {
                paused = new TimeLimit(Duration.ofMillis(PAUSED_MS_MAX));
            }
            return cluster.clock().nowMs() >= untilMs || paused.isOver();
        }
    }

    // ---- what holds always, or never -----------------------------------------------------------

    /// Starts to check the facts with `always` and `never` at every state.
    List<ContinuousCheck> startChecks(List<Expectation> facts) {
        List<ContinuousCheck> checks = new ArrayList<>();
        for (Expectation fact : facts) {
            if (fact.isWatched()) {
                ContinuousCheck check = new ContinuousCheck(fact, workload.ledger(), named);
                if (onRight != null) {
                    onRight.feed.add(check.onRight(onRight.workload.ledger()));
                }
                feed.add(check);
                checks.add(check);
            }
        }
        return checks;
    }

    /// Stops these checks. They have seen all events before the call.
    void stopChecks(List<ContinuousCheck> checks) {
        checks.forEach(feed::remove);
        for (ContinuousCheck check : checks) {
            if (onRight != null) {
                onRight.feed.remove(check.onRight(onRight.workload.ledger()));
            }
        }
    }

    // ---- what facts are computed from ----------------------------------------------------------

    /// An evaluator for the current state. It reads the logs at most once, when an expression needs
    /// them.
    ExpressionEvaluator facts() {
        return facts(now());
    }

    private ExpressionEvaluator facts(Snapshot now) {
        if (goal != null) {
            goal.checkGoal(
                    cluster.clock().nowMs(), names -> new ExpressionEvaluator(input(now, names)));
            named.put(Puzzle.REACHED, Value.of(goal.isReached()));
        }
        return onRight == null
                ? new ExpressionEvaluator(input(now, named))
                : new ExpressionEvaluator(input(now, named), onRight.input(onRight.now(), named));
    }

    private EvaluationInput input(Snapshot now, Map<String, Value> names) {
        Map<String, Boolean> audits = new TreeMap<>();
        return new EvaluationInput(
                now,
                workload.ledger(),
                names,
                topic -> audits.computeIfAbsent(topic, this::readLogs),
                this::checksum,
                program == null ? null : program.facts(now));
    }

    /// An evaluator for the current state that uses the ledger, and does not read the logs.
    ExpressionEvaluator factsWithoutLogs() {
        return factsWithoutLogs(named);
    }

    private ExpressionEvaluator factsWithoutLogs(Map<String, Value> names) {
        return onRight == null
                ? new ExpressionEvaluator(withoutLogs(names))
                : new ExpressionEvaluator(withoutLogs(names), onRight.withoutLogs(names));
    }

    /// An evaluator that does not read the logs and has its own copy of the named values, so that
    /// it can be used later.
    ExpressionEvaluator detachedFacts() {
        return factsWithoutLogs(new TreeMap<>(named));
    }

    private EvaluationInput withoutLogs(Map<String, Value> names) {
        return new EvaluationInput(
                now(), workload.ledger(), names, _ -> true, (_, _) -> OptionalLong.empty());
    }

    private OptionalLong checksum(TopicPartition id, int node) {
        try {
            return OptionalLong.of(
                    TimeLimit.get(
                            cluster.checksum(node, id.topic(), id.partition()), ANSWER_MS_MAX));
        } catch (ClusterException | ExecutionException | TimeoutException e) {
            return OptionalLong.empty();
        } catch (InterruptedException e) {
            // Keep the interrupt flag, so that the player's next wait ends the lesson.
            Thread.currentThread().interrupt();
            return OptionalLong.empty();
        }
    }

    /// Audits the logs of the partitions that have had a leader change. Lost records are known only
    /// after the logs were read.
    void findLostRecords() {
        for (PartitionView each : now().partitionsOfUsers()) {
            TopicPartition id = each.id();
            if (each.leaderEpoch() > 0 && now().isUp(each.leader())) {
                workload.audit(
                        id.topic(), id.partition(), () -> leaderLogEnd(id.topic(), id.partition()));
            }
        }
    }

    /// Reads the logs of a topic. Returns whether all of them were readable.
    private boolean readLogs(String topic) {
        TopicView view = now().topic(topic);
        if (view == null || view.partitions().isEmpty()) {
            return false;
        }
        for (PartitionView partition : view.partitions()) {
            int number = partition.id().partition();
            // A partition that never had a record has lost none, also while it has no leader.
            boolean isUnused =
                    partition.isOffline()
                            && partition.appendedRecords() == 0
                            && partition.logEnd() == 0;
            if (!isUnused
                    && workload.audit(topic, number, () -> leaderLogEnd(topic, number))
                            == Workload.AuditResult.UNREADABLE) {
                return false;
            }
        }
        return true;
    }

    private long leaderLogEnd(String topic, int number) {
        PartitionView view = now().partition(topic, number);
        ReplicaView log = view == null ? null : view.log(view.leader());
        return log == null ? -1 : log.logEndOffset();
    }

    @Override
    public void close() {
        feed.close();
        if (onRight != null) {
            onRight.close();
        }
    }
}
