package dev.vitrine.model.projection.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.ClusterCounts;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The questions that views and lessons ask a snapshot with several topics, groups and
/// transactions.
final class SnapshotTest extends EventsByHand {
    private void commit(String group, String topic, long offset) {
        emit(new Event.OffsetCommitted(1, now, group, topic, 0, offset, now, false));
    }

    private ReplicaView log() {
        return Objects.requireNonNull(projector.snapshot().partitions().getFirst().log(1));
    }

    /// Offsets 2 to 5 are aborted, and those from 7 on are open.
    private void twoTransactions() {
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 0, 10, 10, List.of()));
        for (LogTransaction each : List.of(open(8, 7), new LogTransaction(7, 2, 6, false))) {
            emit(new Event.LogTransactionChanged(1, now, "orders", 0, each));
        }
    }

    private static LogTransaction open(long producerId, long firstOffset) {
        return new LogTransaction(producerId, firstOffset, LogTransaction.OPEN, false);
    }

    @Test
    void whatDoesNotExistIsNotMistakenForAnother() {
        commit("billing", "orders", 0);
        Snapshot snapshot = projector.snapshot();

        assertThat(snapshot.topic("clicks")).isNull();
        assertThat(snapshot.partition("orders", 1)).isNull();
        assertThat(snapshot.group("kitchen")).isNull();
    }

    @Test
    void topicsHaveTheirSettingsAndKeepTheirNumbersWhenOthersGo() {
        emit(new Event.TopicCreated(1, now, "__consumer_offsets", "id-0", Map.of()));
        emit(new Event.TopicCreated(1, now, "clicks", "id-1", Map.of("retention.ms", "5")));
        emit(new Event.TopicCreated(2, now, "clicks", "id-1", Map.of("retention.ms", "5")));
        emit(new Event.TopicDeleted(1, now, "orders", "id"));

        assertThat(projector.snapshot().topics())
                .extracting(TopicView::name, TopicView::ordinal, TopicView::configs)
                .containsExactly(
                        tuple("__consumer_offsets", -1, Map.of()),
                        tuple("clicks", 1, Map.of("retention.ms", "5")));
    }

    @Test
    void aGroupKeepsItsOffsetsOfOneTopicWhenAnotherIsDeleted() {
        commit("billing", "orders", 3);
        emit(new Event.TopicDeleted(1, now, "clicks", "id-1"));

        assertThat(projector.snapshot().groups().getFirst().lags())
                .extracting(Lag::committed)
                .containsExactly(3L);
    }

    @Test
    void partitionsWithoutALeaderAreCounted() {
        partition("orders", 1, ALL, -1, 0, Reason.NONE);

        assertThat(projector.snapshot().offline()).isEqualTo(1);
    }

    @Test
    void lagAtAnEarlierCommitIsLarger() {
        Lag lag = new Lag(new TopicPartition("orders", 0), 8, 10, 2, "ann");

        assertThat(lag.at(3, 10).lag()).isEqualTo(7);
        assertThat(lag.at(Lag.UNKNOWN, 10).lag()).isEqualTo(Lag.UNKNOWN);
    }

    @Test
    void aMarkerHasAnOffsetAndIsNoRecord() {
        twoTransactions();

        assertThat(List.of(log().afterMarkers(5), log().afterMarkers(6))).containsExactly(5L, 7L);
        assertThat(List.of(log().markersFrom(6), log().markersFrom(7))).containsExactly(1L, 0L);
    }

    @Test
    void aRecordBelongsOnlyToATransactionOfItsOwnProducer() {
        twoTransactions();

        assertThat(log().transactionOf(8, 9)).isEqualTo(open(8, 7));
        assertThat(log().transactionOf(8, 3)).isNull();
        assertThat(log().transactionOf(7, 9)).isNull();
    }

    @Test
    void atAnEarlierMomentATransactionIsStillOpenOrHasNotBegun() {
        twoTransactions();

        assertThat(log().upTo(7, 7).transactions())
                .containsExactly(new LogTransaction(7, 2, 6, false));
        assertThat(log().upTo(6, 6).transactions()).containsExactly(open(7, 2));
        assertThat(log().upTo(10, 4).highWatermark()).isEqualTo(4);
        assertThat(log().upTo(10, 10)).isEqualTo(log());
    }

    @Test
    void aTransactionIsGoneWhenItsFirstRecordIsCutOff() {
        twoTransactions();
        emit(new Event.LogTruncated(1, now, "orders", 0, 10, 10));
        assertThat(log().transactions())
                .extracting(LogTransaction::firstOffset)
                .containsExactly(2L, 7L);

        emit(new Event.LogTruncated(1, now, "orders", 0, 7, 10));
        assertThat(log().transactions())
                .extracting(LogTransaction::firstOffset)
                .containsExactly(2L);
    }

    @Test
    void aChangeConcernsWhatItIsAboutAndWhatThatIsPartOf() {
        Subject topic = new Subject.OfTopic("orders");
        Subject replica = new Subject.OfReplica("orders", 0, 2);
        Subject group = new Subject.OfGroup("billing");
        Subject member = new Subject.OfMember("billing", "ann");
        List<Subject> all =
                List.of(
                        topic,
                        ORDERS_0,
                        replica,
                        group,
                        member,
                        new Subject.OfTopic("clicks"),
                        new Subject.OfPartition("clicks", 0),
                        new Subject.OfPartition("orders", 1),
                        new Subject.OfGroup("kitchen"),
                        new Subject.OfNode(2));

        emit(new Event.LogTruncated(2, now, "orders", 0, 3, 5));
        assertThat(all)
                .filteredOn(lastChange()::concerns)
                .containsExactly(topic, ORDERS_0, replica);
        partition(ALL, 2, 1, Reason.NONE);
        assertThat(all)
                .filteredOn(lastChange()::concerns)
                .containsExactly(topic, ORDERS_0, replica);
        emit(new Event.GroupMemberJoined(1, now, "billing", "ann", "ann", ""));
        assertThat(all).filteredOn(lastChange()::concerns).containsExactly(group, member);
        group("Stable", 1, "ann");
        assertThat(all).filteredOn(lastChange()::concerns).containsExactly(group, member);
    }

    @Test
    void theWindowCountsNeitherControllersNorInternalTopics() {
        emit(new Event.NodeStarted(4, now, false, true, 0, 9_194, ""));
        emit(new Event.TopicCreated(1, now, "__consumer_offsets", "id-0", Map.of()));
        partition("__consumer_offsets", 0, List.of(1), -1, 0, Reason.NONE);
        partition("orders", 1, List.of(1), 1, 0, Reason.NONE);
        kill(2);
        kill(4);

        assertThat(ClusterCounts.of(projector.snapshot()))
                .isEqualTo(new ClusterCounts(3, 1, 1, 2, 1, 0));
    }

    @Test
    void aClassicRebalanceStartsWithItsJoinPhaseAndAnotherWithANewEpoch() {
        GroupStep stable = step("classic", "Stable", 1);
        GroupStep preparing = step("classic", "PreparingRebalance", 1);
        assertThat(preparing.startsRebalance(stable)).isTrue();
        assertThat(preparing.startsRebalance(preparing)).isFalse();
        assertThat(step("classic", "CompletingRebalance", 2).startsRebalance(preparing)).isFalse();

        GroupStep reconciling = step("consumer", "Reconciling", 2);
        assertThat(reconciling.startsRebalance(step("consumer", "Stable", 1))).isTrue();
        assertThat(step("consumer", "Stable", 2).startsRebalance(reconciling)).isFalse();
    }

    @Test
    void aNewTopicIsShownBeforeItsPartitions() {
        assertThat(projector.snapshot().topics()).hasSize(1);

        emit(new Event.TopicCreated(1, now, "clicks", "id-1", Map.of()));

        assertThat(projector.snapshot().topic("clicks")).isNotNull();
    }

    @Test
    void aSettingThatEveryNodeReportsHasOneActivityLine() {
        int before = projector.snapshot().activity().size();
        for (String value : Arrays.asList("5", "5", "5", null, null, null)) {
            emit(new Event.ConfigChanged(1, now, "topic orders", "retention.ms", value));
        }

        assertThat(linesFrom(before))
                .containsExactly(
                        "orders: retention.ms = 5", "orders: retention.ms is back to its default");
    }

    @Test
    void whatAReplicaDropsOrDeletesHasAnActivityLine() {
        int before = projector.snapshot().activity().size();
        emit(new Event.DuplicateBatchReceived(1, now, "orders", 0, 3, 4));
        emit(new Event.SegmentDeleted(2, now, "orders", 0, 0, 9, 100, new Reason.Other("too old")));

        assertThat(linesFrom(before))
                .containsExactly(
                        "broker 1 ignores a duplicate batch in orders-0: offsets 3 to 4 are already"
                                + " stored",
                        "broker 2 deletes offsets 0 to 9 of orders-0: too old");
    }

    @Test
    void eachStepOfAGroupHasAnActivityLineAndAnUnknownMemberHasItsId() {
        int before = projector.snapshot().activity().size();
        emit(new Event.GroupMemberJoined(1, now, "billing", "m-1", "ann", ""));
        emit(new Event.GroupEpochBumped(1, now, "billing", 2));
        emit(new Event.TargetAssignmentComputed(1, now, "billing", 2, "uniform", Map.of()));
        emit(new Event.GroupMemberLeft(1, now, "billing", "m-2", Reason.NONE));

        assertThat(linesFrom(before))
                .containsExactly(
                        "group billing: ann joined",
                        "group billing: epoch 2",
                        "group billing: uniform assigned for epoch 2",
                        "group billing: m-2 left");
    }

    private List<String> linesFrom(int first) {
        return projector.snapshot().activity().stream()
                .skip(first)
                .map(Snapshot.ActivityLine::text)
                .toList();
    }

    @Test
    void partitionsOfAMemberAndOfATransactionAreInOrder() {
        Map<String, List<Integer>> unordered = Map.of("orders", List.of(1, 0));
        List<Event.GroupMember> members =
                List.of(new Event.GroupMember("m-1", "ann", "", unordered));
        emit(new Event.GroupChanged(1, now, "billing", "classic", "Stable", 1, "", "", members));
        emit(
                new Event.TransactionChanged(
                        1, now, "shop", 7, 0, TransactionState.ONGOING, unordered, Reason.NONE));

        Snapshot snapshot = projector.snapshot();
        assertThat(snapshot.groups().getFirst().members().getFirst().assignment())
                .hasToString("[orders-0, orders-1]");
        assertThat(snapshot.transactions().getFirst().partitions())
                .hasToString("[orders-0, orders-1]");
    }

    @Test
    void aGroupNamesItsProtocolAndKnowsItsLagFromItsFirstCommitOn() {
        group("Stable", 1, "ann");
        assertThat(projector.snapshot().groups().getFirst().protocol()).hasToString("classic");
        assertThat(projector.snapshot().groups().getFirst().isLagKnown()).isFalse();

        commit("billing", "orders", 0);

        assertThat(projector.snapshot().groups().getFirst().isLagKnown()).isTrue();
    }

    @Test
    void onlyTheGroupsWithTheNewestEventsKeepTheirHistory() {
        for (int i = 0; i <= GroupHistory.GROUPS_MAX; i++) {
            emit(new Event.GroupChanged(1, now, "g" + i, "classic", "Empty", 1, "", "", List.of()));
        }

        assertThat(projector.snapshot().groups())
                .filteredOn(group -> group.past().equals(GroupHistory.NONE))
                .extracting(Snapshot.GroupView::name)
                .containsExactly("g0");
    }

    @Test
    void theOldestEndedTransactionOfALogMakesRoomAndAnOpenOneStays() {
        emit(new Event.LogTransactionChanged(1, now, "orders", 0, open(8, 0)));
        for (long i = 1; i <= SnapshotLimits.LOG_TRANSACTIONS_MAX; i++) {
            LogTransaction ended = new LogTransaction(7, 2 * i, 2 * i + 1, false);
            emit(new Event.LogTransactionChanged(1, now, "orders", 0, ended));
        }

        assertThat(log().transactions())
                .extracting(LogTransaction::firstOffset)
                .hasSize(SnapshotLimits.LOG_TRANSACTIONS_MAX)
                .startsWith(0L, 4L);
    }

    @Test
    void aRangeHasItsFirstOffsetAndNotItsEnd() {
        assertThat(List.of(2L, 3L, 4L, 5L))
                .filteredOn(new Snapshot.Range(3, 5)::contains)
                .containsExactly(3L, 4L);
    }

    @Test
    void replacingOnePartKeepsAllOthers() {
        commit("billing", "orders", 0);
        answer("Produce", "NONE", "orders-0", Map.of("orders", List.of(0)));
        Snapshot whole = projector.snapshot();
        TopicView topic = whole.topics().getFirst();
        Snapshot.PartitionView partition = topic.partitions().getFirst();
        Snapshot.ClientView client = whole.clients().getFirst();
        Snapshot.GroupView group = whole.groups().getFirst();

        Snapshot rebuilt =
                whole.with(
                        List.of(
                                topic.withPartitions(
                                        List.of(partition.withLogs(partition.logs())))),
                        List.of(client.withTotals(client.produced(), client.consumed())),
                        List.of(group.withLags(group.lags())));

        assertThat(rebuilt).isEqualTo(whole);
    }

    /// The window draws a part again only when it is another object.
    @Test
    void partsThatDidNotChangeAreTheSameObjects() {
        twoTransactions();
        Snapshot before = projector.snapshot();

        assertThat(projector.snapshot().diagnostics()).isSameAs(before.diagnostics());
        assertThat(projector.snapshot().timeline()).isSameAs(before.timeline());
        assertThat(log().upTo(10, 10)).isSameAs(log());
    }

    @Test
    void eachEventIsCounted() {
        long before = projector.snapshot().counters().events();

        kill(1);

        assertThat(projector.snapshot().counters().events()).isEqualTo(before + 1);
    }

    private GroupStep step(String protocol, String state, int generation) {
        return GroupStep.of(
                new Event.GroupChanged(
                        1, now, "billing", protocol, state, generation, "", "", List.of()));
    }

    private ClusterChange lastChange() {
        return projector.snapshot().diagnostics().changes().getLast();
    }
}
