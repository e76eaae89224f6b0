package dev.vitrine.lesson.expression;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.Count;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.expression.Expression.Argument;
import dev.vitrine.lesson.expression.Expression.Operator;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Computes expressions from the state of one moment. Asked again, it gives the same value. Belongs
/// to one thread.
public final class ExpressionEvaluator implements ExpressionValues {
    private final EvaluationInput input;
    private final KnownValues values;

    /// Null for one cluster.
    private final @Nullable TwoClusters sides;

    /// Whether a condition is about both of them.
    private final boolean isOfBoth;

    public ExpressionEvaluator(EvaluationInput input) {
        this(new KnownValues(input), null, false);
    }

    /// For two clusters. A condition must hold in both; any other value is that of the left one.
    public ExpressionEvaluator(EvaluationInput left, EvaluationInput right) {
        this(new TwoClusters(new KnownValues(left), new KnownValues(right)));
    }

    private ExpressionEvaluator(TwoClusters sides) {
        this(sides.left(), sides, true);
    }

    ExpressionEvaluator(KnownValues values, @Nullable TwoClusters sides, boolean isOfBoth) {
        this.input = values.input();
        this.values = values;
        this.sides = sides;
        this.isOfBoth = isOfBoth;
    }

    /// Whether a condition is true in at least one cluster.
    public boolean holdsSomewhere(Expression condition) {
        return sides == null
                ? holds(condition)
                : sides.on(false).holds(condition) || sides.on(true).holds(condition);
    }

    /// Whether a condition is true. An unknown value counts as false.
    public boolean holds(Expression condition) {
        return value(condition) instanceof Value.Bool(boolean isTrue) && isTrue;
    }

    /// Whether a condition is false. An unknown value does not count.
    public boolean isFalse(Expression condition) {
        return value(condition) instanceof Value.Bool(boolean isTrue) && !isTrue;
    }

    @Override
    public Value value(Expression expression) {
        if (isOfBoth && sides != null && expression.type() == Value.Type.TRUTH) {
            return sides.inBoth(expression);
        }
        return switch (expression) {
            case Expression.OnSide(boolean isRight, Expression what) ->
                    sides == null ? Value.UNKNOWN : sides.on(isRight).value(what);
            case Expression.Constant(Value value, Value.Type _) -> value;
            case Expression.Named(String name, Value.Type _) ->
                    input.named().getOrDefault(name, Value.UNKNOWN);
            case Expression.Call call ->
                    values.of(call, () -> call(call.function(), call.arguments()));
            case Expression.Sum(Expression left, boolean minus, Expression right) ->
                    value(left) instanceof Value.Number(long a)
                                    && value(right) instanceof Value.Number(long b)
                            ? Value.of(minus ? a - b : a + b)
                            : Value.UNKNOWN;
            case Expression.Comparison(Expression left, Operator operator, Expression right) ->
                    compare(value(left), operator, value(right));
            case Expression.Not(Expression what) ->
                    value(what) instanceof Value.Bool(boolean isTrue)
                            ? Value.of(!isTrue)
                            : Value.UNKNOWN;
            case Expression.And(List<Expression> all) -> unlessOneIs(false, all);
            case Expression.Or(List<Expression> any) -> unlessOneIs(true, any);
        };
    }

    /// One false part makes an `and` false, and one true part makes an `or` true, even if other
    /// parts are unknown.
    private Value unlessOneIs(boolean decisive, List<Expression> parts) {
        boolean known = true;
        for (Expression each : parts) {
            Value value = value(each);
            if (value instanceof Value.Bool(boolean isTrue) && isTrue == decisive) {
                return Value.of(decisive);
            }
            known &= value instanceof Value.Bool;
        }
        return known ? Value.of(!decisive) : Value.UNKNOWN;
    }

    private static Value compare(Value left, Operator operator, Value right) {
        if (left instanceof Value.Number(long a) && right instanceof Value.Number(long b)) {
            return Value.of(operator.holds(a, b));
        }
        if (left instanceof Value.Number(long a) && right instanceof Value.Numbers(var set)) {
            return Value.of(set.contains(a));
        }
        if (left instanceof Value.Numbers(var a) && right instanceof Value.Numbers(var b)) {
            return Value.of(operator.holds(a, b));
        }
        return Value.UNKNOWN;
    }

    /// A condition that does not hold, without those of its parts that do.
    public Expression falsePart(Expression condition) {
        if (!(condition instanceof Expression.And(List<Expression> all))) {
            return condition;
        }
        List<Expression> parts =
                all.stream().filter(each -> !holds(each)).map(this::falsePart).toList();
        return parts.isEmpty()
                ? condition
                : parts.size() == 1 ? parts.getFirst() : new Expression.And(parts);
    }

    /// The findings about the things that a condition names, a line each.
    public List<String> findings(Expression condition) {
        Snapshot now = input.snapshot();
        Findings findings = Findings.of(now);
        return condition
                .names()
                .flatMap(name -> FindingLines.named(now, name).stream())
                .flatMap(each -> findings.about(each).stream())
                .filter(each -> each.kind() != Finding.Kind.STATE)
                .map(FindingLines::of)
                .distinct()
                .toList();
    }

    /// The values of the parts of a condition, as text: `lost(orders) is 4`. Constants are left
    /// out.
    public String found(Expression condition) {
        if (isOfBoth && sides != null) {
            return sides.found(condition);
        }
        List<String> parts = new ArrayList<>();
        collect(condition, parts);
        return String.join(", ", parts);
    }

    private void collect(Expression expression, List<String> parts) {
        switch (expression) {
            case Expression.And(List<Expression> all) -> all.forEach(each -> collect(each, parts));
            case Expression.Or(List<Expression> any) -> any.forEach(each -> collect(each, parts));
            case Expression.Not(Expression what) -> collect(what, parts);
            case Expression.Comparison(Expression left, Operator _, Expression right) -> {
                collect(left, parts);
                collect(right, parts);
            }
            case Expression.Constant _ -> {}
            case Expression.Sum _, Expression.Named _, Expression.Call _, Expression.OnSide _ -> {
                String part = ExpressionPrinter.of(expression) + " is " + text(expression);
                if (!parts.contains(part)) {
                    parts.add(part);
                }
            }
        }
    }

    private String text(Expression expression) {
        Value value = value(expression);
        String reason =
                value instanceof Value.Unknown && expression instanceof Expression.Call call
                        ? UnknownValue.reason(call, input.snapshot())
                        : "";
        return reason.isEmpty() ? value.toString() : value + " (" + reason + ")";
    }

    // ---- functions -----------------------------------------------------------------------------

    private Value call(Function function, List<Argument> arguments) {
        return switch (function) {
            case LEADER,
                    LEADER_EPOCH,
                    ISR,
                    PROPOSED_ISR,
                    REPLICAS,
                    RACKS,
                    FOLLOWERS,
                    ADDING,
                    REMOVING,
                    PREFERRED,
                    LEADING,
                    ELIGIBLE,
                    HIGHEST_READ ->
                    ofPartition(function, partition(arguments));
            case PARTITIONS -> {
                Snapshot.TopicView topic = input.snapshot().topic(name(arguments));
                yield Value.of(topic == null ? 0 : topic.partitions().size());
            }
            case FILLED -> filled(input.snapshot().topic(name(arguments)));
            case BATCHES -> summed(name(arguments), PartitionView::batches);
            case SUPPRESSED -> summed(name(arguments), PartitionView::suppressedBatches);
            case LOG_START, HIGH_WATERMARK, LAST_STABLE_OFFSET, LOG_END -> {
                PartitionView view = view(partition(arguments));
                yield view == null ? Value.UNKNOWN : ofLog(function, view.log(view.leader()));
            }
            case LOG_START_AT, HIGH_WATERMARK_AT, LOG_END_AT, GHOSTS, TRUNCATED_TO ->
                    ofLog(function, log(arguments, 1));
            case EPOCH_AT -> {
                PartitionView view = view(partition(arguments));
                yield view == null
                        ? Value.UNKNOWN
                        : epochAt(view.log(view.leader()), computed(arguments, 1));
            }
            case EPOCH_AT_ON -> epochAt(log(arguments, 2), computed(arguments, 1));
            case UP, FENCED -> ofNode(function, computed(arguments, 0));
            case CHECKSUM -> checksum(partition(arguments), computed(arguments, 1));
            case CONTROLLER -> Value.of(input.snapshot().controller().node());
            case APPLIED -> applied(computed(arguments, 0));
            case CONTROLLER_EPOCH -> Value.of(input.snapshot().controller().epoch());
            case BROKERS_DOWN -> Value.of(input.snapshot().brokersDown());
            case UNDER_REPLICATED -> Value.of(input.snapshot().underReplicated());
            case SENT, ACKNOWLEDGED, FAILED, PENDING ->
                    Value.of(ofProducer(function, values.produced(name(arguments))));
            case TOLD_OFFSET -> toldOffset(name(arguments));
            case LOST -> counted(name(arguments), ExpressionEvaluator::isLost);
            case LOST_BUT_READ ->
                    counted(name(arguments), fate -> isLost(fate) && fate.consumed() > 0);
            case DUPLICATES -> duplicates(name(arguments));
            case CONSUMED -> Value.of(values.consumed(name(arguments)).records());
            case REREAD -> Value.of(values.consumed(name(arguments)).duplicates());
            case LATE -> Value.of(values.consumed(name(arguments)).late());
            case LATE_OF_KEY -> Value.of(values.consumed(name(arguments)).lateOfKey());
            case PARTITIONS_OF ->
                    Value.Numbers.of(
                            ofKey(name(arguments), name(arguments, 1)).stream()
                                    .map(RecordFate::partition)
                                    .toList());
            case NEWEST_OF -> {
                List<RecordFate> its = ofKey(name(arguments), name(arguments, 1));
                yield Value.of(its.isEmpty() ? Value.NONE : its.getLast().partition());
            }
            case KEPT ->
                    counted(
                            name(arguments),
                            fate ->
                                    fate.state() == RecordFate.State.ACKNOWLEDGED
                                            && name(arguments, 1).equals(fate.key()));
            case REMOVED ->
                    counted(name(arguments), fate -> fate.state() == RecordFate.State.REMOVED);
            case REMOVED_UNREAD ->
                    counted(
                            name(arguments),
                            fate ->
                                    fate.state() == RecordFate.State.REMOVED
                                            && fate.consumed() == 0);
            case ABORTED ->
                    counted(name(arguments), fate -> fate.state() == RecordFate.State.ABORTED);
            case PRODUCER_EPOCH -> producerEpoch(name(arguments));
            case MEMBERS,
                    REFUSED_RESETS,
                    DELETED_UNREAD,
                    SKIPPED,
                    READ_ABORTED,
                    READ_TWICE,
                    LAG,
                    STABLE,
                    GENERATION,
                    REVOKED,
                    UNOWNED_MS ->
                    groups().ofGroup(function, name(arguments));
            case REVOKED_SINCE, UNOWNED_MOST, UNOWNED_MS_SINCE ->
                    groups().ofRebalances(function, name(arguments), computed(arguments, 1));
            case MEMBER_EPOCH -> groups().memberEpoch(name(arguments));
            case LAG_OF -> groups().lag(name(arguments), partition(arguments, 1));
            case COMMITTED -> groups().committed(name(arguments), partition(arguments, 1));
            case LOCKED_BY -> groups().lockedBy(name(arguments), partition(arguments, 1));
            case LOCKED, ACCEPTED, ARCHIVED ->
                    groups().offsets(function, name(arguments), partition(arguments, 1));
            case DELIVERIES ->
                    groups().deliveries(
                                    name(arguments),
                                    partition(arguments, 1),
                                    computed(arguments, 2));
            case LOGGED_IN -> clients().loggedIn(name(arguments));
            case DENIED -> clients().denied(name(arguments));
            case OWNED -> groups().owned(name(arguments), name(arguments, 1));
            case READ_TIMES -> readTimes(name(arguments), computed(arguments, 1));
            case BELIEVED -> clients().believed(name(arguments), partition(arguments, 1));
            case STALE -> clients().stale(name(arguments));
            case FETCHES_FROM -> clients().fetchesFrom(name(arguments), partition(arguments, 1));
            case PREFERRED_READ_REPLICA ->
                    clients().preferredReadReplica(name(arguments), partition(arguments, 1));
            case STORED_BYTES -> summed(name(arguments), PartitionView::appendedBytes);
            case BATCH_RECORDS -> perBatch(name(arguments), PartitionView::appendedRecords);
            case BATCH_BYTES -> perBatch(name(arguments), PartitionView::appendedBytes);
            case LATENCY_MS, LATENCY_P99_MS, THROUGHPUT ->
                    timed(function, name(arguments), Value.of(0));
            case LATENCY_MS_AFTER, LATENCY_P99_MS_AFTER, THROUGHPUT_AFTER ->
                    timed(function, name(arguments), computed(arguments, 1));
            case PER -> MeasureFunctions.per(computed(arguments, 0), computed(arguments, 1));
            case REQUESTS, REQUEST_BYTES, RESPONSE_BYTES, ERRORS ->
                    clients().ofClient(function, name(arguments), name(arguments, 1));
            case THROTTLED_MS -> clients().throttledMs(name(arguments));
            case THROTTLES -> clients().throttles(name(arguments));
            case PRODUCE_QUOTA -> clients().produceQuota(name(arguments));
            case ROWS -> clients().ofTable(name(arguments), Event.TableChanged::rows);
            case UNSENT -> clients().ofTable(name(arguments), Event.TableChanged::unsent);
            case COUNT_OF -> clients().count(name(arguments), name(arguments, 1), Count::count);
            case RESTORED_OF ->
                    clients().count(name(arguments), name(arguments, 1), Count::restored);
            case GAVE_UP -> clients().gaveUp(name(arguments));
            case GAVE_UP_WITH -> clients().gaveUp(name(arguments), name(arguments, 1));
            case METRIC_VALUE -> metric(name(arguments));
            case HELD -> Value.of(input.snapshot().traffic().held());
            case SIZE, LOWEST, HIGHEST -> ofSet(function, computed(arguments, 0));
            case HELD_OF -> clients().heldOf(name(arguments), name(arguments, 1));
            case WAITING_MS -> clients().waitingMs(name(arguments), name(arguments, 1));
            case TRANSACTIONAL_IDS -> Value.of(input.snapshot().transactions().size());
            case ACKS -> clients().weakestAcksOfProgram();
            case NOW_MS -> Value.of(input.snapshot().atMs());
            case RUNNING, ENDED -> program().ofProcess(function);
            case RESULTS,
                    WRITTEN,
                    FINISHED,
                    MISSING,
                    DOUBLED,
                    REORDERED,
                    KEYLESS,
                    REKEYED,
                    FOREIGN ->
                    program().ofTopic(function, name(arguments));
            case WHO -> program().who(arguments.getFirst());
        };
    }

    private ProgramFunctions program() {
        return new ProgramFunctions(input.program());
    }

    private GroupFunctions groups() {
        return new GroupFunctions(input.snapshot());
    }

    private ClientFunctions clients() {
        return new ClientFunctions(input.snapshot(), input.program() != null);
    }

    private Value ofPartition(Function function, TopicPartition id) {
        PartitionView view = view(id);
        if (view == null) {
            return Value.UNKNOWN;
        }
        return switch (function) {
            case LEADER -> Value.of(view.leader());
            case LEADER_EPOCH -> Value.of(view.leaderEpoch());
            case ISR -> Value.Numbers.of(view.isr());
            case PROPOSED_ISR ->
                    Value.Numbers.of(
                            view.proposedIsr().isEmpty() ? view.isr() : view.proposedIsr());
            case REPLICAS -> Value.Numbers.of(view.replicas());
            case RACKS -> Value.of(racks(view.replicas()));
            case ADDING -> Value.Numbers.of(view.adding());
            case REMOVING -> Value.Numbers.of(view.removing());
            case PREFERRED -> Value.of(view.preferredLeader());
            case LEADING -> Value.Numbers.of(view.past().selfLeaders());
            case ELIGIBLE -> Value.Numbers.of(view.elr());
            case FOLLOWERS ->
                    Value.Numbers.of(
                            view.replicas().stream()
                                    .filter(replica -> replica != view.leader())
                                    .toList());
            case HIGHEST_READ ->
                    Value.of(
                            input.ledger().readsOf(id.topic(), id.partition()).stream()
                                    .mapToLong(Ledger.Read::offset)
                                    .max()
                                    .orElse(Value.NONE));
            default -> throw new IllegalArgumentException(function.name());
        };
    }

    private long racks(List<Integer> brokers) {
        return input.snapshot().nodes().stream()
                .filter(node -> brokers.contains(node.id()) && !node.rack().isEmpty())
                .map(Snapshot.NodeView::rack)
                .distinct()
                .count();
    }

    private static Value filled(Snapshot.@Nullable TopicView topic) {
        return topic == null
                ? Value.UNKNOWN
                : Value.Numbers.of(
                        topic.partitions().stream()
                                .filter(each -> each.highWatermark() > 0)
                                .map(each -> each.id().partition())
                                .toList());
    }

    private Value summed(String name, ToLongFunction<PartitionView> count) {
        Snapshot.TopicView topic = input.snapshot().topic(name);
        return topic == null
                ? Value.UNKNOWN
                : Value.of(topic.partitions().stream().mapToLong(count).sum());
    }

    private Value perBatch(String topic, ToLongFunction<PartitionView> count) {
        return MeasureFunctions.per(summed(topic, count), summed(topic, PartitionView::batches));
    }

    private Value timed(Function function, String producer, Value leftOut) {
        return MeasureFunctions.ofTimes(function, input.ledger().times(producer), leftOut);
    }

    private static Value ofLog(Function function, @Nullable ReplicaView log) {
        if (log == null) {
            return Value.UNKNOWN;
        }
        return switch (function) {
            case LOG_START, LOG_START_AT -> Value.of(log.logStartOffset());
            case HIGH_WATERMARK, HIGH_WATERMARK_AT -> Value.of(log.highWatermark());
            case LAST_STABLE_OFFSET -> Value.of(log.lastStableOffset());
            case LOG_END, LOG_END_AT -> Value.of(log.logEndOffset());
            case GHOSTS ->
                    Value.of(log.ghosts().stream().mapToLong(ghost -> ghost.range().size()).sum());
            case TRUNCATED_TO ->
                    Value.of(
                            log.ghosts().isEmpty()
                                    ? Value.NONE
                                    : log.ghosts().getLast().range().from());
            default -> throw new IllegalArgumentException(function.name());
        };
    }

    private static Value epochAt(@Nullable ReplicaView log, Value offset) {
        if (log == null || !(offset instanceof Value.Number(long at)) || at >= log.logEndOffset()) {
            return Value.UNKNOWN;
        }
        return Value.of(log.epochAt(at));
    }

    private Value ofNode(Function function, Value broker) {
        if (!(broker instanceof Value.Number(long id))) {
            return Value.UNKNOWN;
        }
        Snapshot.NodeView node = input.snapshot().node((int) id);
        if (node == null) {
            return Value.UNKNOWN;
        }
        return Value.of(function == Function.FENCED ? node.fenced() : node.isUp());
    }

    private Value applied(Value broker) {
        return broker instanceof Value.Number(long id)
                ? input.snapshot().diagnostics().quorum().members().stream()
                        .filter(member -> member.node() == id)
                        .filter(member -> member.appliedOffset() != QuorumStatus.UNKNOWN)
                        .findFirst()
                        .map(member -> Value.of(member.appliedOffset()))
                        .orElse(Value.UNKNOWN)
                : Value.UNKNOWN;
    }

    private Value checksum(TopicPartition id, Value broker) {
        if (!(broker instanceof Value.Number(long node))) {
            return Value.UNKNOWN;
        }
        OptionalLong sum = input.checksums().of(id, (int) node);
        return sum.isPresent() ? Value.of(sum.getAsLong()) : Value.UNKNOWN;
    }

    private static long ofProducer(Function function, Ledger.Produced totals) {
        return switch (function) {
            case SENT -> totals.sent();
            case ACKNOWLEDGED -> totals.acknowledged();
            case FAILED -> totals.failed();
            case PENDING -> totals.pending();
            default -> throw new IllegalArgumentException(function.name());
        };
    }

    private Value toldOffset(String producer) {
        List<RecordFate> told =
                input.ledger()
                        .fates(fate ->
                                fate.isAcknowledged() && fate.id().producer().equals(producer));
        return told.isEmpty()
                ? Value.UNKNOWN
                : Value.of(Math.max(Value.NONE, told.getLast().offset()));
    }

    private static boolean isLost(RecordFate fate) {
        return fate.state() == RecordFate.State.LOST;
    }

    private Value counted(String topic, Predicate<RecordFate> condition) {
        if (!input.audit().test(topic)) {
            return Value.UNKNOWN;
        }
        return Value.of(input.ledger().fates(topic).stream().filter(condition).count());
    }

    private Value duplicates(String topic) {
        if (!input.audit().test(topic)) {
            return Value.UNKNOWN;
        }
        return Value.of(input.ledger().duplicates(topic));
    }

    /// The acknowledged records with a key, in the order in which they were sent.
    private List<RecordFate> ofKey(String topic, String key) {
        return input.ledger()
                .fates(fate ->
                        fate.isAcknowledged()
                                && fate.topic().equals(topic)
                                && key.equals(fate.key()));
    }

    private static Value ofSet(Function function, Value of) {
        if (!(of instanceof Value.Numbers(var set))) {
            return Value.UNKNOWN;
        }
        if (function == Function.SIZE) {
            return Value.of(set.size());
        }
        if (set.isEmpty()) {
            return Value.of(Value.NONE);
        }
        return Value.of(function == Function.LOWEST ? set.first() : set.last());
    }

    private Value readTimes(String topic, Value times) {
        return times instanceof Value.Number(long wanted)
                ? Value.of(
                        input.ledger().fates(topic).stream()
                                .filter(RecordFate::isAcknowledged)
                                .filter(fate -> fate.consumed() == wanted)
                                .count())
                : Value.UNKNOWN;
    }

    private Value producerEpoch(String transactionalId) {
        return input.snapshot().transactions().stream()
                .filter(each -> each.transactionalId().equals(transactionalId))
                .findFirst()
                .map(each -> Value.of(each.producerEpoch()))
                .orElse(Value.UNKNOWN);
    }

    private Value metric(String name) {
        return input.snapshot().diagnostics().metrics().now().stream()
                .filter(metric -> metric.name().equals(name) && metric.value() != Metric.UNKNOWN)
                .findFirst()
                .map(metric -> Value.of(Math.round(metric.value())))
                .orElse(Value.UNKNOWN);
    }

    // ---- arguments -----------------------------------------------------------------------------

    private static TopicPartition partition(List<Argument> arguments) {
        return partition(arguments, 0);
    }

    private static TopicPartition partition(List<Argument> arguments, int index) {
        return ((Argument.OfPartition) arguments.get(index)).id();
    }

    private static String name(List<Argument> arguments) {
        return name(arguments, 0);
    }

    private static String name(List<Argument> arguments, int index) {
        return ((Argument.OfName) arguments.get(index)).name();
    }

    private Value computed(List<Argument> arguments, int index) {
        return value(((Argument.Computed) arguments.get(index)).expression());
    }

    private @Nullable PartitionView view(TopicPartition id) {
        return input.snapshot().partition(id.topic(), id.partition());
    }

    private @Nullable ReplicaView log(List<Argument> arguments, int brokerIndex) {
        PartitionView view = view(partition(arguments));
        return view != null && computed(arguments, brokerIndex) instanceof Value.Number(long broker)
                ? view.log((int) broker)
                : null;
    }
}
