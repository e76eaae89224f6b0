package dev.vitrine.model.projection.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The partition orders-0 has ten records, and its consumers use the group billing.
final class ConsumerLookAlikesTest extends ScriptedPrograms {
    @BeforeEach
    void tenRecordsAreStored() {
        openLog("orders", 0, 10);
    }

    @Test
    @LookAlikeOf(Kind.OF_ACCOUNT)
    void aCommitAfterAStartAtTheEndIsNotItsCause() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.LISTED_END, 10, 10);
        read("ann", OffsetUse.Kind.FETCHED, 10, 10);
        commit(10);
        pass(2_000);
        assertThat(remarked("has got no record")).isEmpty();

        join("ben", 0);
        read("ben", OffsetUse.Kind.LISTED_END, 10, 10);
        read("ben", OffsetUse.Kind.FETCHED, 10, 10);
        pass(2_000);
        assertThat(remarked("began at the end")).contains("ann began").doesNotContain("ben");

        assertThat(remarked("has got no record")).contains("ben has got no record", "[group.id]");
    }

    @Test
    @LookAlikeOf(Kind.OF_ACCOUNT)
    void aPartitionThatWasNeverFetchedIsNotCommitted() {
        addPartition("orders", 1, 10);
        join("ann", 0, 1);
        commit(10);
        read("ann", OffsetUse.Kind.FETCHED, 10, 10);
        pass(2_000);
        assertThat(remarked("has got no record")).isEmpty();

        join("ann", 0);
        assertThat(remarked("has got no record")).contains("ann has got no record");
    }

    @Test
    @LookAlikeOf(Kind.OF_ACCOUNT)
    void neitherASeekNorAnOffsetBeyondTheEndIsRetention() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 0, 2);
        read("ann", OffsetUse.Kind.FETCHED, 6, 10);
        assertThat(remarked("jumped")).isEmpty();

        read("ann", OffsetUse.Kind.OUT_OF_RANGE, 50, 50);
        read("ann", OffsetUse.Kind.FETCHED, 10, 10);
        assertThat(remarked("jumped")).contains("the log did not have").doesNotContain("deleted");
    }

    @Test
    @LookAlikeOf(Kind.HELD_BACK)
    void anOpenTransactionHoldsOnlyAReadCommittedConsumerThatHasReachedIt() {
        emit(
                new Event.TransactionChanged(
                        1,
                        now,
                        "till",
                        7,
                        0,
                        TransactionState.ONGOING,
                        Map.of("orders", List.of(0)),
                        Reason.NONE));
        emit(
                new Event.LogTransactionChanged(
                        1, now, "orders", 0, new LogTransaction(7, 5, LogTransaction.OPEN, false)));
        join("ann", 0);
        stayAt(OffsetUse.Kind.FETCHED_COMMITTED, 3);
        assertThat(said(Kind.HELD_BACK)).isEmpty();
        stayAt(OffsetUse.Kind.FETCHED, 5);
        assertThat(said(Kind.HELD_BACK)).isEmpty();

        stayAt(OffsetUse.Kind.FETCHED_COMMITTED, 5);
        assertThat(said(Kind.HELD_BACK)).contains("the transaction of till");
    }

    private void stayAt(OffsetUse.Kind how, int at) {
        read("ann", how, at, at);
        pass(2_000);
        read("ann", how, at, at);
    }

    @Test
    @LookAlikeOf(Kind.LAG_OF_MARKERS)
    void aRecordBeforeTheMarkerIsRealLag() {
        emit(
                new Event.LogTransactionChanged(
                        1, now, "orders", 0, new LogTransaction(7, 5, 9, true)));
        join("ann", 0);
        commit(8);
        assertThat(said(Kind.LAG_OF_MARKERS)).isEmpty();

        commit(9);
        assertThat(said(Kind.LAG_OF_MARKERS)).contains("a lag of 1");
    }

    @Test
    @LookAlikeOf(Kind.OF_ACCOUNT)
    void membersThatHandOverAPartitionDidNotCallAssign() {
        for (String member : List.of("ann", "ben")) {
            join(member, 0);
            read(member, OffsetUse.Kind.FETCHED, 0, 10);
        }
        assertThat(remarked("both fetched")).isEmpty();

        readWithoutJoining("cy");
        assertThat(remarked("both fetched")).isEmpty();
        readWithoutJoining("di");
        assertThat(remarked("both fetched")).contains("cy and di");
    }

    private void readWithoutJoining(String client) {
        connect(client);
        askGroup(client, "OffsetFetch");
        read(client, OffsetUse.Kind.FETCHED, 0, 10);
    }

    @Test
    @LookAlikeOf({Kind.SIMILAR_TOPIC, Kind.MISSING_TOPIC})
    void anEmptyTopicWithAnotherNumberIsNeitherMistypedNorMissing() {
        addTopic("retry-1", 10);
        addTopic("retry-2", 0);
        join("ann");
        askAbout("ann", "retry-2");
        pass(3_000);
        assertThat(said(Kind.SIMILAR_TOPIC)).isEmpty();
        assertThat(said(Kind.MISSING_TOPIC)).isEmpty();

        askAbout("ann", "retry-3");
        assertThat(said(Kind.MISSING_TOPIC)).contains("retry-3");
        askAbout("ann", "order");
        assertThat(said(Kind.SIMILAR_TOPIC)).contains("The topic orders has records");
    }

    @Test
    @LookAlikeOf(Kind.NO_PROGRESS)
    void aCommitThatStandsSaysMoreThanAMissingFetch() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 0, 10);
        read("ann", OffsetUse.Kind.FETCHED, 10, 10);
        askGroup("ann", "OffsetCommit");
        commit(5);
        pass(9_000);
        assertThat(remarked("has not fetched")).contains("[poll(), resume()]");

        pass(3_000);
        assertThat(remarked("has not fetched")).isEmpty();
        assertThat(remarked("commit stands")).contains("up to offset 9", "at offset 5");
    }

    @Test
    void aRecordThatTheLibraryDroppedDoesNotMakeACommitLookLate() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 0, 9);
        read("ann", OffsetUse.Kind.FETCHED, 9, 10);
        askGroup("ann", "OffsetCommit");
        commit(9);
        pass(20_000);
        assertThat(remarked("up to offset")).isEmpty();
    }

    @Test
    void theSentenceStaysWithAMemberThatDoesNotFetchWhileItsLagGrows() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 10, 10);
        commit(10);
        pass(8_000);
        List<String> sentences = new ArrayList<>();
        for (long end = 10; end < 130; end += 2) {
            emit(new Event.RecordsAppended(1, now, "orders", 0, end, end + 1, 0, 1, 100));
            emit(new Event.HighWatermarkMoved(1, now, "orders", 0, end + 2));
            pass(1_000);
            Snapshot state = projector.snapshot();
            Headline said = Headline.of(state, List.of(), Findings.of(state)).orElseThrow();
            String form = (said.text() + " " + said.more()).replaceAll("\\d+", "#");
            if (sentences.isEmpty() || !sentences.getLast().equals(form)) {
                sentences.add(form);
            }
        }
        assertThat(sentences)
                .containsExactly(
                        "ann has not fetched for # s. The commit of orders-# stands at offset #. No"
                                + " other member reads its partitions meanwhile.",
                        "The group billing falls behind, with a lag of #, because ann has not"
                            + " fetched for # s. In # s the logs grew by #, and its commits by #.");
    }

    @Test
    void aCutLongAfterTheLastFetchDoesNotHideThatAConsumerHasStopped() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 0, 10);
        pass(20_000);
        cut(1, 2);
        pass(1_000);
        assertThat(remarked("has not fetched")).contains("has not fetched for 21 s");
    }

    @Test
    void aConsumerIsNotToldToPollIfACutMayHaveStoppedIt() {
        join("ann", 0);
        read("ann", OffsetUse.Kind.FETCHED, 0, 10);
        pass(1_000);
        cut(1, 2);
        pass(20_000);
        assertThat(remarked("has not fetched")).isEmpty();
    }
}
