package dev.vitrine.model.projection.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Tally;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// The tally counts what brokers see.
final class TallyTest extends ScriptedPrograms {
    private Tally tally(String client) {
        return projector
                .snapshot()
                .usage()
                .accounts()
                .of(client)
                .orElseThrow()
                .tallies()
                .get(new TopicPartition("orders", 0));
    }

    /// A batch of five records arrives on a connection, and gets no answer.
    private void store(long connection, long offset, long checksum, long producerId) {
        emit(new Event.ClientConnected(1, now, connection, Event.OUTSIDE, "shop", "", ""));
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        connection,
                        Event.OUTSIDE,
                        "shop",
                        "Produce",
                        12,
                        1,
                        100,
                        "",
                        Map.of("orders", List.of(0)),
                        "",
                        List.of(),
                        new Event.Sender("", "", producerId, "all")));
        emit(
                new Event.RecordsAppended(
                        1, now, "orders", 0, offset, offset + 4, 0, 1, 100, checksum));
        emit(new Event.ClientDisconnected(1, now, connection));
        pass(100);
    }

    @Test
    void aBatchWithoutAnAnswerIsStoredAndItsRetryIsADuplicate() {
        openLog("orders", 0, 0);
        store(1, 0, 77, Event.Sender.NO_PRODUCER_ID);
        store(2, 5, 77, Event.Sender.NO_PRODUCER_ID);
        store(3, 10, 78, Event.Sender.NO_PRODUCER_ID);
        assertThat(tally("shop")).returns(15L, Tally::stored).returns(5L, Tally::storedAgain);
        assertThat(said(Kind.STORED_TWICE))
                .contains(
                        "shop has stored 5 duplicates in orders",
                        "idempotent producer",
                        "[enable.idempotence]");
    }

    @Test
    void aBatchThatTheLogHasLostIsNoDuplicate() {
        openLog("orders", 0, 0);
        store(1, 0, 77, Event.Sender.NO_PRODUCER_ID);
        emit(new Event.LogTruncated(1, now, "orders", 0, 0, 5));
        store(2, 0, 77, Event.Sender.NO_PRODUCER_ID);
        assertThat(tally("shop").storedAgain()).isZero();
    }

    /// The former leader has held a fetch, and answers it after the new leader has answered.
    @Test
    void aLateEmptyAnswerLeavesTheRecordsOfTheAnswerBefore() {
        openLog("orders", 0, 10);
        join("desk", 0);
        read("desk", OffsetUse.Kind.FETCHED, 0, 4);
        read("desk", OffsetUse.Kind.FETCHED, 4, 10);
        read("desk", OffsetUse.Kind.FETCHED, 4, 4);
        read("desk", OffsetUse.Kind.FETCHED, 10, 10);
        assertThat(tally("desk").fetched()).isEqualTo(10);
    }

    @Test
    void aConsumerThatGoesBackToOneRecordLoops() {
        openLog("orders", 0, 10);
        join("desk", 0);
        read("desk", OffsetUse.Kind.FETCHED, 0, 10);
        read("desk", OffsetUse.Kind.FETCHED, 4, 10);
        assertThat(remarked("in a row")).isEmpty();
        for (int i = 0; i < 4; i++) {
            read("desk", OffsetUse.Kind.FETCHED, 4, 10);
        }
        assertThat(tally("desk"))
                .returns(4L, Tally::fetched)
                .returns(Tally.NO_COMMIT, Tally::committed);
        assertThat(remarked("in a row"))
                .contains("remark: desk has asked for offset 4 of orders-0 again 5 times in a row");
    }

    @Test
    void aRecordCountsAsFetchedWhenTheNextFetchFollowsIt() {
        openLog("orders", 0, 10);
        join("desk", 0);
        read("desk", OffsetUse.Kind.FETCHED, 0, 6);
        assertThat(tally("desk").fetched()).isZero();

        read("desk", OffsetUse.Kind.FETCHED, 6, 10);
        read("desk", OffsetUse.Kind.FETCHED, 6, 10);
        assertThat(tally("desk")).returns(6L, Tally::fetched).returns(0L, Tally::fetchedAgain);

        read("desk", OffsetUse.Kind.FETCHED, 2, 10);
        read("desk", OffsetUse.Kind.FETCHED, 10, 10);
        assertThat(tally("desk")).returns(14L, Tally::fetched).returns(4L, Tally::fetchedAgain);
    }

    @Test
    void theConsoleConsumerDoesNotCommitOnPurpose() {
        openLog("orders", 0, 3);
        connect("console-consumer");
        request(
                "console-consumer",
                "SyncGroup",
                "console-consumer-4711",
                List.of(),
                Event.Sender.member("m"));
        read("console-consumer", OffsetUse.Kind.FETCHED, 0, 3);
        pass(20_000);
        assertThat(Findings.of(projector.snapshot()).all()).isEmpty();
    }
}
