package dev.vitrine.model.truth;

import static dev.vitrine.model.truth.Judge.CLAIMS;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Judges what the window says about stored runs of [TruthTest], and shows that the witness can
/// fail. It needs no cluster, and repeats exactly. `-Dstored=target/failures` takes other runs.
final class StoredTruthTest {
    @Test
    @Tag("slow")
    void eachStatementIsTrueAndFalseWithARaisedNumber() throws IOException {
        Path folder = Path.of(System.getProperty("stored", StoredRun.KEPT.toString()));
        RaisedNumbers raised = new RaisedNumbers();
        List<StoredRun> runs = StoredRun.in(folder);
        List<String> objections = new ArrayList<>();
        Set<String> texts = new HashSet<>();
        for (StoredRun run : runs) {
            run.judge(
                            (said, truth) -> {
                                raised.tryAll(said, truth);
                                said.forEach(each -> texts.add(each.text()));
                            })
                    .forEach(each -> objections.add(run + ": " + each));
        }
        Files.write(Path.of("target", "raised-numbers.txt"), raised.report());
        assertThat(runs).isNotEmpty();
        assertThat(objections).isEmpty();
        if (folder.equals(StoredRun.KEPT)) {
            assertThat(raised.unexplained())
                    .as("numbers that the witness does not check")
                    .isEmpty();
            assertThat(raised.needlessExceptions()).as("exceptions to delete").isEmpty();
            assertThat(DescriptionClaims.FORMS)
                    .as("forms that the descriptions have")
                    .allMatch(form -> texts.stream().anyMatch(form.asMatchPredicate()));
        }
    }

    @Test
    void aFaultExcusesASignOnlyForAWhile() {
        SeenRun run = new SeenRun();
        Statement sign = new Statement("sign SENT_AGAIN", "sent again", List.of());
        long atMs = 1_000_000;
        assertThat(CLAIMS.objection(sign, look(run, atMs, List.of("cut 1 2")))).isEmpty();
        assertThat(CLAIMS.objection(sign, look(run, atMs + Witness.EXCUSE_MS, List.of())))
                .isEmpty();
        assertThat(CLAIMS.objection(sign, look(run, atMs + Witness.EXCUSE_MS + 1, List.of())))
                .contains("false");
    }

    private static Witness look(SeenRun run, long nowMs, List<String> faults) {
        Look.Reports none = new Look.Reports(List.of(), List.of(), List.of(), List.of());
        return run.take(
                        new Look(nowMs, 0, faults, Map.of(), Map.of(), Map.of(), Map.of(), none),
                        List.of())
                .truth();
    }

    @Test
    void aLossThatOnlyTheLedgerSeesIsFalse() throws IOException {
        Witness truth = healthy();
        truth.sent.take(
                new LedgerEntry.Ruled(
                        List.of(
                                new LedgerEntry.Verdict(
                                        new RecordId("shop", 1), RecordFate.State.LOST, 0))));
        assertThat(truth.sent.reportedLost(_ -> true)).isEqualTo(1);
        assertThat(
                        CLAIMS.objection(
                                new Statement(
                                        "sign LOST",
                                        "1 lost",
                                        List.of(new Subject.OfReplica("orders", 0, 1))),
                                truth))
                .contains("false");
    }

    @Test
    void aCauseWithoutAPartitionIsCheckedOnAll() throws IOException {
        Statement cause =
                new Statement(
                        "cause",
                        "broker 1 is not back in the ISR yet",
                        List.of(new Subject.OfNode(1), new Subject.OfGroup("kitchen")));

        assertThat(CLAIMS.objection(cause, healthy())).contains("false");
    }

    /// The kitchen has read and committed six orders.
    private static Witness healthy() throws IOException {
        List<Witness> all = new ArrayList<>();
        new StoredRun(StoredRun.KEPT, "healthy").judge((_, truth) -> all.add(truth));
        return all.getLast();
    }

    @Test
    void eachKindHasItsCheckOrAReason() {
        assertThat(Stream.concat(CLAIMS.kinds().stream(), CLAIMS.exempt.keySet().stream()))
                .doesNotHaveDuplicates()
                .containsAll(
                        Stream.of(Finding.Kind.values()).map(each -> "finding " + each).toList())
                .containsAll(Stream.of(Sign.values()).map(each -> "sign " + each).toList());
    }

    @Test
    void plantedStatementsAreCaught() throws IOException {
        Witness truth = healthy();
        List<Subject> about =
                List.of(
                        new Subject.OfClient("cook"),
                        new Subject.OfGroup("kitchen"),
                        new Subject.OfReplica("orders", 0, 1));
        for (String line :
                List.of(
                        "finding HELD_BACK|cook waits at offset 6 of orders-0",
                        "root|the transaction of shop is still open",
                        "root|broker 1 is down",
                        "root|brokers 1 and 2 are cut off",
                        "root|cook is paused",
                        "root|broker 1 lost its power before it had flushed them",
                        "finding READ_TWICE|kitchen read 2 records again",
                        "finding STUCK|2 records of shop are stuck",
                        "finding OF_ACCOUNT|cook began at the end, and passed over 6" + " records.",
                        "root|cook is gone",
                        "finding RECORDS_LOST|shop lost 2 records that a leader had"
                                + " acknowledged.",
                        "sentence|cook left the group kitchen, so nobody reads its partitions"
                                + " now.",
                        "sentence|Broker 2 now leads orders-0.",
                        "cause|cook is not a member of group kitchen now",
                        "sign NOBODY_READS|nobody reads",
                        "sign BARRIER|no connection",
                        "sign TOOK_OVER|took over",
                        "sign COMMITTED|committed 5",
                        "inspector OfGroup|Lag: 3; records",
                        "inspector OfPartition|Leader: 1; was 2, epoch 0 → 1",
                        "tooltip CLIENT|not running",
                        "description|Broker 1: killed",
                        "description|orders-0: leader on broker 2",
                        "description|Group kitchen: no member",
                        "description|Consumer cook: has no partition",
                        "bar|1 of 3 brokers down")) {
            assertThat(
                            CLAIMS.objection(
                                    new Statement(
                                            line.split("\\|")[0], line.split("\\|")[1], about),
                                    truth))
                    .as(line)
                    .contains("false");
        }
        assertThat(CLAIMS.objection(new Statement("sign COMMITTED", "committed 6", about), truth))
                .isEmpty();
    }
}
