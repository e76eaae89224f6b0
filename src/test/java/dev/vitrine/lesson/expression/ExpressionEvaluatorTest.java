package dev.vitrine.lesson.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.run.player.ContinuousCheck;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

final class ExpressionEvaluatorTest {
    private final Projector projector = new Projector();
    private final Map<String, Value> named = new TreeMap<>(Map.of("old", Value.of(1)));
    private final Map<Integer, Long> checksums = new TreeMap<>();
    private final Ledger ledger = new Ledger();
    private boolean logsCanBeRead = true;
    private long nowMs = 1;

    @Test
    void leaderEpochAndInSyncReplicasComeFromTheState() {
        partition(2, 5, List.of(2, 3));

        assertHolds("leader(orders-0) == 2 and leaderEpoch(orders-0) == 5");
        assertHolds("isr(orders-0) == {2, 3} and replicas(orders-0) == {1, 2, 3}");
        assertHolds("followers(orders-0) == {1, 3} and size(isr(orders-0)) == 2");
        assertHolds("leader(orders-0) in isr(orders-0) and not old in isr(orders-0)");
        assertHolds("leader(orders-0) == old + 1 and old == leader(orders-0) - 1");
        assertFails("leader(orders-0) == old");
    }

    @Test
    void replacedLeaderIsLeadingUntilItFollows() {
        partition(1, 0, List.of(1, 2, 3));
        projector.apply(
                new Event.ReplicaRoleTaken(1, 1, "orders", 0, Event.ReplicaRole.LEADER, 0, 1));
        partition(2, 1, List.of(2, 3));
        assertHolds("leader(orders-0) == 2 and leading(orders-0) == {1}");

        projector.apply(
                new Event.ReplicaRoleTaken(2, 2, "orders", 0, Event.ReplicaRole.LEADER, 1, 2));
        assertHolds("leading(orders-0) == {1, 2}");

        projector.apply(
                new Event.ReplicaRoleTaken(1, 3, "orders", 0, Event.ReplicaRole.FOLLOWER, 1, 2));
        assertHolds("leading(orders-0) == {2}");
    }

    @Test
    void removedUnreadCountsNeitherReadNorWaitingRecords() {
        partition(1, 0, List.of(1));
        RecordId cooked = ledger.sending("app", "orders", null);
        ledger.acknowledged(cooked, 0, 0);
        ledger.acknowledged(ledger.sending("app", "orders", null), 0, 1);
        ledger.acknowledged(ledger.sending("app", "orders", null), 0, 2);
        ledger.read("cook", "kitchen", cooked, "orders", 0, 0);
        assertHolds("removedUnread(orders) == 0");

        ledger.deleted("orders");
        assertHolds("removed(orders) == 3 and removedUnread(orders) == 2");
    }

    @Test
    void lowestAndHighestSelectOneOfASet() {
        partition(2, 5, List.of());

        assertHolds("lowest(followers(orders-0)) == 1 and highest(followers(orders-0)) == 3");
        assertHolds("lowest(isr(orders-0)) == none");
    }

    @Test
    void runningBrokerIsFencedUntilTheControllerUnfencesIt() {
        projector.apply(new Event.NodeStarted(1, 1, true, true, 9092, 9093, ""));
        projector.apply(new Event.BrokerRegistered(1, 1, 1, 7, "localhost", 9092, ""));
        assertHolds("up(1) and fenced(1)");

        projector.apply(new Event.BrokerFencingChanged(1, 2, 1, 7, false, false));
        assertFails("fenced(1)");
    }

    @Test
    void missingTopicHasNoPartitions() {
        assertHolds("partitions(orders) == 0");
        partition(2, 5, List.of(2, 3));
        assertHolds("partitions(orders) == 1");
    }

    @Test
    void proposedIsrDiffersFromTheIsr() {
        partition(2, 5, List.of(1, 2, 3));
        assertHolds("proposedIsr(orders-0) == {1, 2, 3}");

        projector.apply(
                new Event.IsrProposed(
                        2,
                        1,
                        "orders",
                        0,
                        List.of(2, 3),
                        new Reason.FollowersFellBehind(List.of(1), 30_000)));
        assertHolds("proposedIsr(orders-0) == {2, 3} and isr(orders-0) == {1, 2, 3}");

        partition(2, 5, List.of(1, 2));
        assertHolds("proposedIsr(orders-0) == {1, 2}");
    }

    @Test
    void reassignmentNamesAddedAndRemovedReplicas() {
        partition(1, 5, List.of(1, 2, 3));
        assertHolds("size(adding(orders-0)) == 0 and size(removing(orders-0)) == 0");

        projector.apply(
                new Event.PartitionChanged(
                        1,
                        1,
                        "orders",
                        0,
                        List.of(4, 2, 3, 1),
                        List.of(4),
                        List.of(1),
                        List.of(1, 2, 3),
                        List.of(),
                        List.of(),
                        1,
                        5,
                        partitionEpoch++));
        assertHolds("adding(orders-0) == {4} and removing(orders-0) == {1}");
    }

    @Test
    void batchesAndRepeatedBatchesAreCounted() {
        partition(1, 0, List.of(1, 2));
        log(1, 0, 0, 0);
        log(2, 0, 0, 0);
        for (int node : List.of(1, 2)) {
            projector.apply(new Event.RecordsAppended(node, 1, "orders", 0, 0, 4, 0, 2, 100));
        }
        projector.apply(new Event.DuplicateBatchReceived(1, 1, "orders", 0, 3, 4));

        assertHolds("batches(orders) == 2 and suppressed(orders) == 1");
        assertHolds("storedBytes(orders) == 100");
        assertHolds("batchRecords(orders) == 3 and batchBytes(orders) == 50");
        assertHolds("per(storedBytes(orders), 6) == 17");
        assertUnknown("per(storedBytes(orders), 0) == 0");
    }

    @Test
    void anOpenTransactionHoldsBackTheLastStableOffset() {
        partition(1, 0, List.of(1));
        projector.apply(
                new Event.ReplicaOpened(
                        1,
                        1,
                        "orders",
                        0,
                        0,
                        9,
                        9,
                        List.of(new Event.EpochStart(0, 0)),
                        List.of(
                                new Event.LogTransaction(
                                        70, 5, Event.LogTransaction.OPEN, false))));

        assertHolds("lastStableOffset(orders-0) == 5 and highWatermark(orders-0) == 9");
    }

    @Test
    void aNewProducerHasAHigherEpoch() {
        assertUnknown("producerEpoch(bank) == 3");
        projector.apply(
                new Event.TransactionChanged(
                        1, 1, "bank", 70, 3, TransactionState.EMPTY, Map.of(), Reason.NONE));

        assertHolds("producerEpoch(bank) == 3");
    }

    @Test
    void racksOfAPartitionAreCounted() {
        partition(2, 5, List.of(2, 3));
        assertHolds("racks(orders-0) == 0");

        List<String> racks = List.of("cellar", "attic", "cellar", "office");
        for (int i = 0; i < racks.size(); i++) {
            projector.apply(new Event.NodeStarted(i + 1, 1, true, true, 0, 0, racks.get(i)));
        }
        assertHolds("racks(orders-0) == 2");
    }

    @Test
    void controllerHasTheEpochOfItsElection() {
        assertHolds("controller() == none and controllerEpoch() == 0");
        projector.apply(new Event.ControllerActivated(3, 1, 7));
        assertHolds("controller() == 3 and controllerEpoch() == 7");
    }

    @Test
    void offsetsComeFromTheLeaderUnlessABrokerIsNamed() {
        partition(2, 5, List.of(2, 3));
        log(1, 0, 15, 0);
        assertHolds("size(filled(orders)) == 0");
        log(2, 10, 12, 5);

        assertHolds("filled(orders) == {0}");
        assertHolds("logEnd(orders-0) == 12 and highWatermark(orders-0) == 10");
        assertHolds("logEnd(orders-0, old) == 15 and highWatermark(orders-0, old) == 0");
        assertHolds("epochAt(orders-0, 11) == 5 and epochAt(orders-0, 11, old) == 0");
        assertUnknown("epochAt(orders-0, 12) == 5");
    }

    @Test
    void truncationLeavesGhosts() {
        partition(2, 5, List.of(2, 3));
        log(1, 0, 15, 0);
        assertHolds("ghosts(orders-0, 1) == 0 and truncatedTo(orders-0, 1) == none");

        projector.apply(new Event.LogTruncated(1, 9, "orders", 0, 10, 15));

        assertHolds("ghosts(orders-0, 1) == 5 and truncatedTo(orders-0, 1) == 10");
    }

    @Test
    void unknownConditionIsNeitherTrueNorFalse() {
        assertUnknown("leader(orders-0) == 1");
        assertUnknown("leader(orders-0) != 1");
        assertUnknown("not leader(orders-0) == 1");

        logsCanBeRead = false;
        assertUnknown("lost(orders) == 0");
        assertFails("lost(orders) == 0 and 1 == 2");
    }

    @Test
    void partitionWithoutALeaderHasTheLeaderNone() {
        partition(-1, 5, List.of(2));

        assertHolds("leader(orders-0) == none");
        assertUnknown("logEnd(orders-0) == 0");
    }

    @Test
    void orIsTrueIfOnePartIsTrue() {
        partition(2, 5, List.of(2, 3));

        assertHolds("leader(orders-0) == 1 or leader(orders-0) == 2");
        assertFails("leader(orders-0) == 1 or leader(orders-0) == 3");
        assertHolds("leader(orders-0) == 2 or lag(kitchen) == 0");
        assertUnknown("leader(orders-0) == 1 or lag(kitchen) == 0");
    }

    @Test
    void andIsReadBeforeOrUnlessThereAreParentheses() {
        partition(2, 5, List.of(2, 3));

        assertHolds("old == 1 or old == 2 and old == 3");
        assertFails("(old == 1 or old == 2) and old == 3");
        assertHolds("not (old == 2 or old == 3)");
    }

    @Test
    void conditionsArePrintedAsTheyAreRead() {
        for (String text :
                List.of(
                        "old == 1 or old == 2 and old == 3",
                        "(old == 1 or old == 2) and old == 3",
                        "not (old == 2 and old == 3)")) {
            assertThat(ExpressionPrinter.of(read(text))).isEqualTo(text);
        }
    }

    @Test
    void tooManyLevelsAreRejected() {
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> read("(".repeat(10_000) + "old == 1"))
                .withMessageContaining("a condition can have at most 50 levels");
    }

    @Test
    void foundNamesTheValuesOfACondition() {
        partition(2, 5, List.of(2, 3));

        assertThat(facts().found(read("leader(orders-0) == old and isr(orders-0) == {1}")))
                .isEqualTo("leader(orders-0) is 2, old is 1, isr(orders-0) is {2, 3}");
    }

    @Test
    void saysWhyAValueIsNotKnown() {
        assertThat(facts().found(read("lag(kitchen) > 0")))
                .isEqualTo("lag(kitchen) is not known (the group does not exist yet)");
        projector.apply(started("cook", Event.ClientKind.CONSUMER, "kitchen"));
        group("Stable", 4, Map.of());
        assertThat(facts().found(read("lag(kitchen) > 0")))
                .isEqualTo("lag(kitchen) is not known (the group has no partitions yet)");

        partition(-1, 5, List.of(2));
        assertThat(facts().found(read("logEnd(orders-0) == 0")))
                .isEqualTo("logEnd(orders-0) is not known (the partition has no leader)");
    }

    @Test
    void groupFunctionsReturnOwnersAndCommittedOffsets() {
        partition(2, 5, List.of(2, 3));
        log(2, 10, 12, 5);
        assertUnknown("stable(kitchen)");

        projector.apply(started("cook", Event.ClientKind.CONSUMER, "kitchen"));
        group("PreparingRebalance", 3, Map.of());
        assertFails("stable(kitchen)");
        group("Stable", 4, Map.of("orders", List.of(0)));
        assertHolds("stable(kitchen) and generation(kitchen) == 4 and members(kitchen) == 1");
        assertHolds("owned(cook, orders) == {0}");
        assertHolds("committed(kitchen, orders-0) == none");
        assertHolds("lag(kitchen) == 10 and lag(kitchen, orders-0) == 10");

        projector.apply(new Event.OffsetCommitted(1, 1, "kitchen", "orders", 0, 7, 1, false));
        assertHolds("committed(kitchen, orders-0) == 7 and lag(kitchen) == 3");
        assertHolds("lag(kitchen, orders-0) == 3");
    }

    @Test
    void consumerIsStaleUntilItKnowsItsAssignment() {
        projector.apply(started("cook", Event.ClientKind.CONSUMER, "kitchen"));
        assertUnknown("stale(cook)");
        projector.apply(believed(Map.of()));
        group("Stable", 1, Map.of("orders", List.of(0)));
        assertHolds("stale(cook)");
        projector.apply(believed(Map.of("orders", List.of(0))));
        assertFails("stale(cook)");
    }

    private static Event believed(Map<String, List<Integer>> assignment) {
        return new Event.ClientBelieved(
                Event.OUTSIDE, 1, "cook", Map.of("orders", List.of(2)), assignment, "m1", 1);
    }

    @Test
    void rebalancesAreCountedSinceAGeneration() {
        projector.apply(started("cook", Event.ClientKind.CONSUMER, "kitchen"));
        projector.apply(new Event.GroupMemberJoined(1, 1, "kitchen", "m1", "cook", ""));
        group("PreparingRebalance", 0, Map.of());
        group("Stable", 1, Map.of("orders", List.of(0)));
        assertFails("stable(kitchen)");
        projector.apply(
                new Event.ConsumerRebalanced(
                        Event.OUTSIDE,
                        nowMs,
                        "cook",
                        "kitchen",
                        "m1",
                        1,
                        Event.RebalanceStep.ASSIGNED,
                        Map.of("orders", List.of(0))));
        assertHolds("stable(kitchen)");
        assertHolds("memberEpoch(cook) == 1 and revoked(kitchen, 1) == 0");

        nowMs++;
        group("PreparingRebalance", 1, Map.of());
        nowMs++;
        group("Stable", 2, Map.of("orders", List.of(0)));
        group("PreparingRebalance", 2, Map.of("orders", List.of(0)));
        group("Stable", 3, Map.of("orders", List.of(0)));

        assertHolds("memberEpoch(cook) == 3 and revoked(kitchen) == 0");
        assertHolds("revoked(kitchen, 1) == 1 and revoked(kitchen, 2) == 0");
        assertHolds("unownedMost(kitchen, 1) == 1 and unownedMost(kitchen, 2) == 0");
        assertHolds("unownedMs(kitchen, 1) == 1 and unownedMs(kitchen, 2) == 0");
    }

    @Test
    void requestsAndErrorsOfAClientAreCounted() {
        projector.apply(started("app", Event.ClientKind.PRODUCER, ""));
        assertHolds("requests(app, PRODUCE) == 0 and errors(app, NOT_ENOUGH_REPLICAS) == 0");

        exchange(1, "NONE");
        exchange(2, "NOT_ENOUGH_REPLICAS");

        assertHolds("requests(app, PRODUCE) == 2 and errors(app, NOT_ENOUGH_REPLICAS) == 1");
        assertHolds("errors(app, NOT_LEADER_OR_FOLLOWER) == 0");
        assertHolds("requestBytes(app, PRODUCE) == 200 and requestBytes(app, FETCH) == 0");
        assertHolds("responseBytes(app, PRODUCE) == 100");
    }

    @Test
    void leaderSendsAConsumerToItsPreferredReadReplica() {
        projector.apply(started("cook", Event.ClientKind.CONSUMER, "kitchen"));
        assertHolds("preferredReadReplica(cook, orders-0) == none");

        projector.apply(new Event.ReadReplicaNamed(2, 1, "cook", "orders", 0, 1));
        assertHolds("preferredReadReplica(cook, orders-0) == 1");
    }

    @Test
    void stoppedClientHasNotGivenUp() {
        projector.apply(started("app", Event.ClientKind.CONSUMER, ""));
        assertFails("gaveUp(app)");

        projector.apply(new Event.ClientStopped(Event.OUTSIDE, 1, "app", Reason.NONE));
        assertFails("gaveUp(app)");

        projector.apply(started("app", Event.ClientKind.CONSUMER, ""));
        projector.apply(
                new Event.ClientStopped(
                        Event.OUTSIDE,
                        2,
                        "app",
                        new Reason.ClientFailed("LogTruncationException", "orders-0 parts at 10")));
        assertHolds("gaveUp(app) and gaveUp(app, LogTruncationException)");
        assertFails("gaveUp(app, NoOffsetForPartitionException)");
    }

    @Test
    void logsAreEqualIfTheirChecksumsAre() {
        checksums.putAll(Map.of(1, 17L, 2, 17L, 3, 18L));

        assertHolds("checksum(orders-0, old) == checksum(orders-0, 2)");
        assertFails("checksum(orders-0, 2) == checksum(orders-0, 3)");
        checksums.remove(3);
        assertUnknown("checksum(orders-0, 2) == checksum(orders-0, 3)");
    }

    @Test
    void heldFramesAreCountedByClientAndKind() {
        projector.apply(started("app", Event.ClientKind.PRODUCER, ""));
        exchange(1, "NONE");
        projector.apply(
                new Event.ClientConnected(1, 1, 7, Event.OUTSIDE, "app", "java", "127.0.0.1"));
        assertHolds("held(app, PRODUCE) == 0");

        projector.apply(
                new Event.FrameParked(1, 1, 9, 7, Event.OUTSIDE, 1, false, 0, 2, false, 100, -1));

        assertHolds("held(app, PRODUCE) == 1 and held(app, METADATA) == 0");
        projector.apply(new Event.FrameMovedOn(1, 1, 9, Event.Way.DELIVERED, ""));
        assertHolds("held(app, PRODUCE) == 0");
    }

    @Test
    void appliedIsTheLastMetadataRecordOfABroker() {
        assertUnknown("applied(2) == 0");

        for (int node = 1; node <= 2; node++) {
            projector.apply(new Event.NodeStarted(node, 1, true, true, 9_000 + node, 0, ""));
            projector.apply(
                    new Event.MetadataApplied(node, 1, 9 - node, 1, "NoOp", "", Reason.NONE));
        }

        assertHolds("applied(2) == 7 and applied(1) == applied(2) + 1");
    }

    @Test
    void metricsHaveKafkasNames() {
        partition(2, 5, List.of(2, 3));

        assertHolds("metric(UnderReplicatedPartitions) == 1");
    }

    @ParameterizedTest
    @EnumSource
    void everyFunctionHasAValue(Function function) {
        partition(2, 5, List.of(2, 3));
        log(2, 3, 4, 5);
        group("Stable", 1, Map.of("orders", List.of(0)));
        String call =
                function == Function.WHO
                        ? "who(missing(orders))"
                        : function.word
                                + function.parameters.stream()
                                        .map(ExpressionEvaluatorTest::example)
                                        .collect(Collectors.joining(", ", "(", ")"));
        String condition =
                switch (function.type) {
                    case TRUTH, TEXT -> call;
                    case NUMBER -> call + " == 1";
                    case NUMBERS -> call + " == {1}";
                };
        ExpressionEvaluator facts = facts();

        assertThat(facts.found(read(condition))).startsWith(call + " is ");
    }

    private static String example(Function.Parameter parameter) {
        return switch (parameter) {
            case PARTITION -> "orders-0";
            case TOPIC -> "orders";
            case PRODUCER, CLIENT -> "app";
            case CONSUMER -> "cook";
            case GROUP -> "kitchen";
            case KEY -> "alice";
            case TRANSACTIONAL_ID -> "bank";
            case TABLE -> "bills";
            case API -> "PRODUCE";
            case ERROR -> "NOT_ENOUGH_REPLICAS";
            case EXCEPTION -> "LogTruncationException";
            case METRIC -> "UnderReplicatedPartitions";
            case BROKER -> "2";
            case OFFSET, COUNT -> "0";
            case SET -> "isr(orders-0)";
        };
    }

    @Test
    void continuousCheckRemembersTheFirstViolation() {
        Expectation always =
                new Expectation(
                        "1.1.1",
                        "two in sync",
                        Expectation.When.ALWAYS,
                        new ParsedExpression(read("size(isr(orders-0)) >= 2")),
                        0);
        ContinuousCheck check = new ContinuousCheck(always, new Ledger(), named);

        check.accept(projector.snapshot());
        assertThat(check.result(0).holds()).as("nothing is known yet").isFalse();
        partition(2, 5, List.of(2, 3));
        check.accept(projector.snapshot());
        assertThat(check.result(0).holds()).isTrue();

        partition(2, 5, List.of(2));
        check.accept(projector.snapshot());
        partition(2, 5, List.of(1, 2, 3));
        check.accept(projector.snapshot());
        assertThat(check.result(0).holds()).isFalse();
        assertThat(check.result(0).found()).isEqualTo("size(isr(orders-0)) is 1");
    }

    @Test
    void whatMustNeverHappenHoldsUntilItHappensOnce() {
        Expectation never =
                new Expectation(
                        "1.1.1",
                        "alone",
                        Expectation.When.NEVER,
                        new ParsedExpression(read("size(isr(orders-0)) == 1")),
                        0);
        ContinuousCheck check = new ContinuousCheck(never, new Ledger(), named);

        partition(2, 5, List.of(2, 3));
        check.accept(projector.snapshot());
        assertThat(check.result(0).holds()).isTrue();

        partition(2, 5, List.of(2));
        check.accept(projector.snapshot());
        partition(2, 5, List.of(2, 3));
        check.accept(projector.snapshot());
        assertThat(check.result(0).holds()).isFalse();
    }

    private static Event started(String name, Event.ClientKind kind, String group) {
        return new Event.ClientStarted(Event.OUTSIDE, 1, name, kind, "orders", group, Map.of());
    }

    private void group(String state, int generation, Map<String, List<Integer>> assignment) {
        projector.apply(
                new Event.GroupChanged(
                        1,
                        nowMs,
                        "kitchen",
                        "classic",
                        state,
                        generation,
                        "range",
                        "m1",
                        List.of(new Event.GroupMember("m1", "cook", "/127.0.0.1", assignment))));
    }

    private void exchange(int number, String error) {
        projector.apply(
                new Event.RequestReceived(
                        1, 1, 1, Event.OUTSIDE, "app", "Produce", 13, number, 100, "", Map.of()));
        projector.apply(
                new Event.ResponseSent(
                        1, 1, 1, Event.OUTSIDE, "app", "Produce", number, 50, 0, error));
    }

    private int partitionEpoch;

    private void partition(int leader, int leaderEpoch, List<Integer> isr) {
        if (partitionEpoch == 0) {
            projector.apply(new Event.TopicCreated(1, 1, "orders", "id", Map.of()));
        }
        projector.apply(
                new Event.PartitionChanged(
                        1,
                        1,
                        "orders",
                        0,
                        List.of(1, 2, 3),
                        isr,
                        leader,
                        leaderEpoch,
                        partitionEpoch++));
    }

    private void log(int node, long highWatermark, long logEnd, int epoch) {
        projector.apply(
                new Event.ReplicaOpened(
                        node,
                        1,
                        "orders",
                        0,
                        0,
                        highWatermark,
                        logEnd,
                        List.of(new Event.EpochStart(epoch, 0))));
    }

    private ExpressionEvaluator facts() {
        return new ExpressionEvaluator(
                new EvaluationInput(
                        projector.snapshot(),
                        ledger,
                        named,
                        _ -> logsCanBeRead,
                        (_, node) ->
                                checksums.containsKey(node)
                                        ? OptionalLong.of(checksums.get(node))
                                        : OptionalLong.empty()));
    }

    private static Expression read(String text) {
        SymbolTable symbols =
                new SymbolTable(
                        new TreeSet<>(List.of(1, 2, 3)),
                        0,
                        Map.of("orders", 1),
                        Set.of("app"),
                        Set.of("cook"),
                        Set.of("kitchen"),
                        Set.of("alice"),
                        Set.of("bank"),
                        Set.of("bills"),
                        Map.of("old", Value.Type.NUMBER),
                        true,
                        false);
        return ExpressionReader.any("test", new Json.Str(new Json.At(1, 1), text), symbols);
    }

    private void assertHolds(String condition) {
        assertThat(facts().holds(read(condition))).as(condition).isTrue();
    }

    private void assertFails(String condition) {
        assertThat(facts().isFalse(read(condition))).as(condition).isTrue();
    }

    private void assertUnknown(String condition) {
        assertThat(facts().holds(read(condition))).as(condition).isFalse();
        assertThat(facts().isFalse(read(condition))).as(condition).isFalse();
    }
}
