package dev.vitrine.model.projection.cause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Subject;

import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/// What explains each error that a client is answered.
final class ErrorCausesTest extends EventsByHand {
    private static final Map<String, List<Integer>> ORDERS = Map.of("orders", List.of(0));

    /// What happens, what a client is answered then, and the happening that explains it.
    private enum Case {
        LEADER_MOVED(
                List.of(
                        "NOT_LEADER_OR_FOLLOWER",
                        "LEADER_NOT_AVAILABLE",
                        "FENCED_LEADER_EPOCH",
                        "UNKNOWN_LEADER_EPOCH",
                        "OFFSET_NOT_AVAILABLE"),
                "Fetch",
                "orders-0",
                ORDERS,
                t -> t.leaderMoves(Reason.NONE),
                "orders-0: broker 2 leads it instead of broker 1 (epoch 1); in sync are now 2,3"
                        + " (before: 1,2,3)"),
        CUT(
                List.of("OFFSET_OUT_OF_RANGE"),
                "Fetch",
                "orders-0",
                ORDERS,
                t -> t.emit(new Event.LogTruncated(1, t.now, "orders", 0, 10, 15)),
                "broker 1 truncates orders-0 from offset 15 to 10"),
        RETENTION(
                List.of("OFFSET_OUT_OF_RANGE"),
                "Fetch",
                "orders-0",
                ORDERS,
                t -> {
                    t.emit(
                            new Event.SegmentDeleted(
                                    1,
                                    t.now,
                                    "orders",
                                    0,
                                    0,
                                    9,
                                    100,
                                    new Reason.RecordsTooOld(5000)));
                    t.emit(new Event.LogStartMoved(1, t.now, "orders", 0, 10));
                },
                "orders-0 now begins at offset 10: older records were deleted"),
        LED_UNCLEANLY(
                List.of("OFFSET_OUT_OF_RANGE"),
                "Fetch",
                "orders-0",
                ORDERS,
                t ->
                        t.leaderMoves(
                                new Reason.LeaderElectedUncleanly(
                                        new Reason.ElectionRequested(true), false)),
                "orders-0: broker 2 leads it instead of broker 1 (epoch 1); in sync are now 2,3"
                        + " (before: 1,2,3)"),
        FEWER_IN_SYNC(
                List.of("NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"),
                "Produce",
                "orders-0",
                ORDERS,
                t ->
                        t.partition(
                                List.of(1, 2),
                                1,
                                0,
                                new Reason.LeaderProposedIsr(List.of(3), List.of())),
                "orders-0: in sync are now 1,2 (before: 1,2,3)"),
        MORE_WANTED_IN_SYNC(
                List.of("NOT_ENOUGH_REPLICAS"),
                "Produce",
                "orders-0",
                ORDERS,
                t -> t.config("topic orders", "min.insync.replicas", "4"),
                "min.insync.replicas of topic orders is set to 4"),
        TOO_LARGE(
                List.of("MESSAGE_TOO_LARGE"),
                "Produce",
                "orders-0",
                ORDERS,
                t -> t.config("topic orders", "max.message.bytes", "100"),
                "max.message.bytes of topic orders is set to 100"),
        TOPIC_DELETED(
                List.of("UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID", "INCONSISTENT_TOPIC_ID"),
                "Metadata",
                "payments, orders",
                Map.of(),
                ErrorCausesTest::deleteTopic,
                "topic orders is deleted"),
        TOPIC_THERE(
                List.of("TOPIC_ALREADY_EXISTS"),
                "CreateTopics",
                "orders",
                Map.of(),
                t -> {},
                "topic orders is created"),
        REBALANCE(
                List.of("REBALANCE_IN_PROGRESS", "ILLEGAL_GENERATION", "STALE_MEMBER_EPOCH"),
                "Heartbeat",
                "billing",
                Map.of(),
                t -> {
                    t.group("Stable", 1, "checkout");
                    t.group("PreparingRebalance", 1, "checkout", "checkout-2");
                },
                "group billing: PreparingRebalance, generation 1"),
        PUT_OUT(
                List.of(
                        "UNKNOWN_MEMBER_ID",
                        "ILLEGAL_GENERATION",
                        "FENCED_MEMBER_EPOCH",
                        "MEMBER_ID_REQUIRED"),
                "Heartbeat",
                "billing",
                Map.of(),
                t -> {
                    t.group("Stable", 1, "checkout", "other");
                    t.putOut("checkout");
                    t.group("PreparingRebalance", 1, "other");
                },
                "checkout is removed from group billing"),
        EPOCH_WENT_ON(
                List.of("FENCED_MEMBER_EPOCH"),
                "ConsumerGroupHeartbeat",
                "billing",
                Map.of(),
                t -> {
                    t.group("Stable", 1, "checkout");
                    t.group("Reconciling", 2, "checkout");
                },
                "group billing: Reconciling, generation 2"),
        GROUP_ENDED(
                List.of("UNKNOWN_MEMBER_ID", "GROUP_ID_NOT_FOUND"),
                "OffsetFetch",
                "billing",
                Map.of(),
                t -> {
                    t.group("Empty", 1);
                    t.emit(
                            new Event.GroupDeleted(
                                    1, t.now, "billing", new Reason.DeletionRequested()));
                },
                "group billing is deleted"),
        COORDINATOR_MOVED(
                List.of(
                        "UNKNOWN_MEMBER_ID",
                        "NOT_COORDINATOR",
                        "COORDINATOR_NOT_AVAILABLE",
                        "COORDINATOR_LOAD_IN_PROGRESS"),
                "Heartbeat",
                "billing",
                Map.of(),
                t -> {
                    t.group("Stable", 1, "checkout");
                    t.partition("__consumer_offsets", 0, ALL, 1, 0, Reason.NONE);
                    t.partition("__consumer_offsets", 0, List.of(2, 3), 2, 1, Reason.NONE);
                },
                "__consumer_offsets-0: broker 2 leads it instead of broker 1 (epoch 1);"
                        + " in sync are now 2,3 (before: 1,2,3)"),
        TAKEN_OVER(
                List.of("FENCED_INSTANCE_ID", "UNRELEASED_INSTANCE_ID"),
                "Heartbeat",
                "billing",
                Map.of(),
                t ->
                        t.emit(
                                new Event.GroupMemberJoined(
                                        1, t.now, "billing", "id", "second", "till-1")),
                "second joins group billing"),
        FIRST_TIME(
                List.of("MEMBER_ID_REQUIRED"),
                "JoinGroup",
                "billing",
                Map.of(),
                t ->
                        t.emit(
                                new Event.ClientStarted(
                                        Event.OUTSIDE,
                                        t.now,
                                        "checkout",
                                        Event.ClientKind.CONSUMER,
                                        "orders",
                                        "billing",
                                        Map.of())),
                "checkout starts"),
        ANOTHER_CONTROLLER(
                List.of("NOT_CONTROLLER"),
                "CreateTopics",
                "payments",
                Map.of(),
                t -> t.emit(new Event.ControllerActivated(2, t.now, 4)),
                "broker 2 is the controller, epoch 4");

        final List<String> errors;
        final String api;
        final String subject;
        final Map<String, List<Integer>> partitions;
        final Consumer<ErrorCausesTest> before;
        final String cause;

        Case(
                List<String> errors,
                String api,
                String subject,
                Map<String, List<Integer>> partitions,
                Consumer<ErrorCausesTest> before,
                String cause) {
            this.errors = errors;
            this.api = api;
            this.subject = subject;
            this.partitions = partitions;
            this.before = before;
            this.cause = cause;
        }
    }

    private void leaderMoves(Reason why) {
        partition(List.of(2, 3), 2, 1, why);
    }

    private void config(String resource, String key, String value) {
        emit(new Event.ConfigChanged(1, now, resource, key, value));
        applied(Reason.NONE);
    }

    private void deleteTopic() {
        emit(new Event.TopicDeleted(1, now, "orders", "id"));
        applied(Reason.NONE);
    }

    private void putOut(String member) {
        emit(
                new Event.GroupMemberLeft(
                        1,
                        now,
                        "billing",
                        member,
                        new Reason.MemberSessionTimedOut("session.timeout.ms", 4500)));
    }

    @ParameterizedTest
    @EnumSource
    void errorGoesBackToWhatExplainsIt(Case told) {
        told.before.accept(this);
        for (String error : told.errors) {
            answer(told.api, error, told.subject, told.partitions);
            List<ClusterChange> all = projector.snapshot().diagnostics().changes();
            // Why? of a client passes over this error, because each new member gets it.
            CauseChain why =
                    error.equals("MEMBER_ID_REQUIRED")
                            ? CauseChain.of(all, all.getLast())
                            : why(new Subject.OfClient("checkout"));
            assertThat(why.links().getFirst().kind()).isEqualTo(Kind.ERROR);
            assertThat(why.links().getFirst().text())
                    .endsWith(
                            error.endsWith("AFTER_APPEND")
                                    ? error + " (not confirmed: it may be stored)"
                                    : error);
            assertThat(why.links()).as("%s", error).hasSizeGreaterThan(1);
            assertThat(why.links().get(1).text()).as("%s", error).isEqualTo(told.cause);
        }
    }

    @Test
    void missingReplicasAndTheSettingThatWantsThemAreAllNamed() {
        config("topic orders", "min.insync.replicas", "1");
        kill(2);
        partition(List.of(1, 3), 1, 0, new Reason.BrokerFenced(2));
        fence(2);
        kill(3);
        partition(List.of(1), 1, 0, new Reason.BrokerFenced(3));
        fence(3);
        config("topic orders", "min.insync.replicas", "2");
        answer("Produce", "NOT_ENOUGH_REPLICAS", "orders-0", ORDERS);

        CauseChain why = why(new Subject.OfClient("checkout"));
        assertThat(why.links().getFirst().setting()).isEqualTo("min.insync.replicas = 2");
        assertThat(why.links().getLast().text())
                .isEqualTo("min.insync.replicas of topic orders is set to 2");
        assertThat(why.others())
                .extracting(
                        CauseChain.Other::of,
                        other -> other.links().getLast().text(),
                        CauseChain.Other::end)
                .containsExactly(
                        tuple(0, "broker 3 is killed", CauseChain.End.ROOT),
                        tuple(0, "broker 2 is killed", CauseChain.End.ROOT));
    }

    @Test
    void settingOfTheBrokersIsNoCauseWhereTheTopicHasItsOwn() {
        config("topic orders", "max.message.bytes", "100");
        config("all brokers", "message.max.bytes", "200");
        answer("Produce", "MESSAGE_TOO_LARGE", "orders-0", ORDERS);
        assertThat(why(new Subject.OfClient("checkout")).links().getLast().text())
                .isEqualTo("max.message.bytes of topic orders is set to 100");
    }

    @Test
    void topicThatTheLabelLeavesOutExplainsTheErrorToo() {
        deleteTopic();
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        7,
                        Event.OUTSIDE,
                        "checkout",
                        "Metadata",
                        13,
                        1,
                        100,
                        "payments, refunds and 1 more",
                        Map.of(),
                        "",
                        List.of("payments", "refunds", "orders")));
        emit(
                new Event.ResponseSent(
                        1,
                        now,
                        7,
                        Event.OUTSIDE,
                        "checkout",
                        "Metadata",
                        1,
                        50,
                        0,
                        "UNKNOWN_TOPIC_OR_PARTITION"));
        assertThat(why(new Subject.OfClient("checkout")).links().getLast().text())
                .isEqualTo("topic orders is deleted");
    }

    @Test
    void everyRowOfTheTableIsTried() {
        TreeSet<String> tried = new TreeSet<>();
        for (Case each : Case.values()) {
            tried.addAll(each.errors);
        }
        TreeSet<String> explained = new TreeSet<>();
        ErrorTable.ROWS.forEach(row -> explained.add(row.error().name()));
        assertThat(tried).isEqualTo(explained);
    }

    @Test
    void errorThatNothingExplainsIsNotExplained() {
        leaderMoves(Reason.NONE);
        answer("Produce", "CORRUPT_MESSAGE", "orders-0", ORDERS);
        CauseChain why = why(new Subject.OfClient("checkout"));
        assertThat(kinds(why)).containsExactly(Kind.ERROR);
        assertThat(why.end()).isEqualTo(CauseChain.End.UNKNOWN);
    }

    @Test
    void unknownTopicThatNobodyDeletedIsNotExplained() {
        answer("Metadata", "UNKNOWN_TOPIC_OR_PARTITION", "payments", Map.of());
        assertThat(why(new Subject.OfClient("checkout")).end()).isEqualTo(CauseChain.End.UNKNOWN);
    }

    @Test
    void followerThatStoppedUncleanlyIsNoCauseOfAnOffsetOutOfRange() {
        partition(List.of(1, 2), 1, 0, new Reason.BrokerRestarted(3, false));
        answer("Fetch", "OFFSET_OUT_OF_RANGE", "orders-0", ORDERS);
        assertThat(why(new Subject.OfClient("checkout")).end()).isEqualTo(CauseChain.End.UNKNOWN);
    }

    @Test
    void limitIsNamedWithItsValueAlsoWhereNobodySetIt() {
        answer("Produce", "MESSAGE_TOO_LARGE", "orders-0", ORDERS);
        CauseChain why = why(new Subject.OfClient("checkout"));
        assertThat(why.links().getFirst().setting()).isEqualTo("max.message.bytes = 1048588");
        assertThat(why.end()).isEqualTo(CauseChain.End.UNKNOWN);
    }

    @Test
    void ofSeveralPartitionsTheErrorIsAboutTheOneThatItFits() {
        partition("orders", 1, ALL, 1, 0, new Reason.PartitionsAdded(3, 1));
        partition("orders", 2, ALL, 1, 0, new Reason.PartitionsAdded(3, 1));
        leaderMoves(Reason.NONE);
        partition("orders", 1, List.of(1, 2), 1, 0, Reason.NONE);
        answer(
                "Produce",
                "NOT_LEADER_OR_FOLLOWER",
                "orders-2, orders-1 and 1 more",
                Map.of("orders", List.of(2, 1, 0)));
        CauseChain why = why(new Subject.OfClient("checkout"));
        assertThat(why.links().getFirst().text())
                .isEqualTo(
                        "broker 1 answers checkout's Produce of orders-0: NOT_LEADER_OR_FOLLOWER");
        assertThat(why.links().get(1).about()).isEqualTo(ORDERS_0);
    }

    @Test
    void topicWhoseIdItsBrokerHasForgottenIsWhatTheClientAskedForLast() {
        answer("Produce", "NONE", "orders-0", ORDERS);
        deleteTopic();
        answer("Produce", "UNKNOWN_TOPIC_ID", "", Map.of());
        CauseChain why = why(new Subject.OfClient("checkout"));
        assertThat(kinds(why)).containsExactly(Kind.ERROR, Kind.TOPIC);
    }

    @Test
    void memberOfWhichAnotherGoesByTheSameNameMayNotBeTheOneThatWasPutOut() {
        emit(new Event.GroupMemberJoined(1, now, "billing", "a", "checkout", ""));
        emit(new Event.GroupMemberJoined(1, now, "billing", "b", "checkout", ""));
        putOut("a");
        answer("Heartbeat", "UNKNOWN_MEMBER_ID", "billing", Map.of());
        assertThat(why(new Subject.OfClient("checkout")).end()).isEqualTo(CauseChain.End.UNKNOWN);
    }

    @Test
    void memberThatWasPutOutNamesTheTimeout() {
        group("Stable", 1, "checkout");
        putOut("checkout");
        answer("Heartbeat", "UNKNOWN_MEMBER_ID", "billing", Map.of());
        assertThat(why(new Subject.OfClient("checkout")).links().get(1).setting())
                .isEqualTo("session.timeout.ms = 4500");
    }

    private ClusterChange lastError() {
        return why(new Subject.OfClient("checkout")).links().getFirst();
    }

    @Test
    void sameErrorIsAChangeOnlyOnceInFiveSeconds() {
        answer("Produce", "CORRUPT_MESSAGE", "orders-0", ORDERS);
        answer("Fetch", "CORRUPT_MESSAGE", "orders-0", ORDERS);
        ClusterChange last = lastError();
        assertThat(last.text())
                .isEqualTo("broker 1 answers checkout's Fetch of orders-0: CORRUPT_MESSAGE");

        answer("Produce", "CORRUPT_MESSAGE", "orders-0", ORDERS);
        assertThat(lastError()).isEqualTo(last);

        now += 5_000;
        answer("Produce", "CORRUPT_MESSAGE", "orders-0", ORDERS);
        assertThat(lastError().text()).contains("Produce");
    }

    @Test
    void partitionThatTheBrokerLeadsIsNotWhyItSaysThatItIsNoLeader() {
        partition("orders", 1, ALL, 3, 0, Reason.NONE);
        partition("orders", 2, ALL, 3, 0, Reason.NONE);
        leaderMoves(Reason.NONE);
        partition("orders", 1, ALL, 2, 1, Reason.NONE);
        partition("orders", 2, ALL, 1, 1, Reason.NONE);

        answer("Produce", "NOT_LEADER_OR_FOLLOWER", "", Map.of("orders", List.of(0, 1, 2)));

        assertThat(lastError().text()).as("the later of the other two").contains(" of orders-1:");
    }

    @Test
    void partitionWithJustEnoughInSyncIsNotWhyReplicasAreMissing() {
        config("topic orders", "min.insync.replicas", "2");
        partition("orders", 1, ALL, 1, 0, Reason.NONE);
        partition(List.of(1), 1, 0, Reason.NONE);
        partition("orders", 1, List.of(1, 2), 1, 0, Reason.NONE);

        answer("Produce", "NOT_ENOUGH_REPLICAS", "", Map.of("orders", List.of(0, 1)));

        assertThat(lastError().text()).contains(" of orders-0:");
    }

    @Test
    void replicaThatIsInSyncAgainIsNotNamedButTheTopicsOwnMinimumIs() {
        partition(List.of(1, 3), 1, 0, Reason.NONE);
        partition(ALL, 1, 0, Reason.NONE);
        partition(List.of(1, 2), 1, 0, Reason.NONE);

        answer("Produce", "NOT_ENOUGH_REPLICAS", "orders-0", ORDERS);

        assertThat(why(new Subject.OfClient("checkout")).others())
                .extracting(other -> other.links().getFirst().text())
                .containsExactly("topic orders is created");
    }

    @Test
    void limitThatTheBrokersWereStartedWithIsNamed() {
        emit(new Event.NodeConfigured(1, now, Map.of("message.max.bytes", "500")));

        answer("Produce", "MESSAGE_TOO_LARGE", "orders-0", ORDERS);

        assertThat(lastError().setting()).isEqualTo("max.message.bytes = 500");
    }

    @Test
    void coordinatorIsTheLeaderOfTheGroupsOwnPartitionOfOffsets() {
        for (int leader = 1; leader <= 2; leader++) {
            for (int number = 0; number < 5; number++) {
                partition("__consumer_offsets", number, ALL, leader, leader, Reason.NONE);
            }
        }

        answer("Heartbeat", "NOT_COORDINATOR", "billing", Map.of());

        assertThat(why(new Subject.OfClient("checkout")).links().get(1).about())
                .isEqualTo(
                        new Subject.OfPartition(
                                "__consumer_offsets", Utils.abs("billing".hashCode()) % 5));
    }

    @Test
    void errorIsExplainedThoughOtherConnectionsCloseBeforeItsAnswer() {
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        7,
                        Event.OUTSIDE,
                        "checkout",
                        "Produce",
                        13,
                        1,
                        100,
                        "orders-0",
                        ORDERS));
        emit(new Event.ClientDisconnected(1, now, 8));
        emit(new Event.ClientDisconnected(2, now, 7));
        emit(
                new Event.ResponseSent(
                        1,
                        now,
                        7,
                        Event.OUTSIDE,
                        "checkout",
                        "Produce",
                        1,
                        50,
                        0,
                        "CORRUPT_MESSAGE"));

        assertThat(lastError().text()).endsWith("CORRUPT_MESSAGE");
    }
}
