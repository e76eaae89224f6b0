package dev.vitrine.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.groups.OwnersPicture;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.gallery.InsightExhibits;
import dev.vitrine.ui.model.Inspection.Table;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The tables of the quorum, the checks and a group.
final class DetailTablesTest {
    private static DetailPart quorum(String run) {
        Snapshot now = InsightExhibits.snapshotOf(run);
        return new QuorumTables(now, now.atMs()).part();
    }

    private static DetailPart checks(String run) {
        Snapshot now = InsightExhibits.snapshotOf(run);
        return new ClusterTables(now, now.atMs()).checks();
    }

    private static List<Table> group(String exhibit) {
        Exhibit shown = Exhibits.named("groups-" + exhibit);
        return new GroupTables(
                        OwnersPicture.groupOf(shown.selection(), shown.snapshot()), shown.nowMs())
                .all();
    }

    @Test
    void theQuorumSaysWhoLeadsWhoVotedAndHowFarLogsReach() {
        DetailPart part = quorum("failover");
        Table members = part.tables().getLast();

        assertThat(part.sentences().getFirst()).startsWith("active controller: broker 2, epoch 4");
        assertThat(part.tables().getFirst().rows())
                .startsWith(
                        List.of("4", "broker 3", "broker 2", "granted"),
                        List.of("3", "broker 3", "broker 2", "pre-vote granted"));
        assertThat(members.rows())
                .extracting(row -> row.get(1))
                .containsExactly("down", "leader", "follower");
        assertThat(members.rows().getLast()).endsWith("12", "13");
        assertThat(members.tips().getFirst()).contains("Fenced");
        assertThat(members.tips().getLast())
                .contains("The leader knows that it has all records before offset 13");
    }

    @Test
    void aQuorumWithoutAMajoritySaysSo() {
        assertThat(quorum("no quorum").sentences().getFirst())
                .startsWith("no quorum: 1 of 3 voters running");
    }

    @Test
    void violationsComeFirstAndNameTheRecord() {
        DetailPart broken = checks("broken");

        assertThat(broken.tables().getFirst().rows().getFirst().get(1)).startsWith("VIOLATED");
        assertThat(broken.sentences())
                .extracting(each -> each.substring(each.indexOf(": ") + 2))
                .containsExactly(
                        "orders-1 epoch 1: broker 3 and broker 2",
                        "orders-1: offset 52 is committed, and broker 2, in sync, has only what is"
                                + " before 50");
        assertThat(checks("failover").tables().getFirst().rows())
                .extracting(row -> row.get(1))
                .isSubsetOf("holds", "no data");
    }

    @Test
    void whatIsNotCheckedSaysWhy() {
        DetailPart part = checks("without power");

        assertThat(part.tables().getFirst().rows().getFirst())
                .startsWith("nothing acknowledged is lost", "3 skipped");
        assertThat(part.sentences().getLast())
                .contains(
                        "orders-0 is no longer checked, because the disks of brokers 2 and 3 lost"
                                + " data");
    }

    @Test
    void eagerMembersMissMoreThanCooperativeOnes() {
        assertThat(group("eager").getLast().rows().getFirst()).endsWith("6", "9.6 s");
        assertThat(group("cooperative").getLast().tips())
                .anyMatch(tip ->
                        tip.contains(
                                "generation 3: took 1.3 s; partitions taken from their owners: 2"));
    }

    @Test
    void eachPartitionHasItsOwnerItsNextOneAndItsFormerOne() {
        assertThat(group("consumer-protocol").getFirst().rows())
                .contains(List.of("orders-2", "no owner → billing-3", "billing-1"));
        assertThat(group("twenty-members").getFirst().rows()).hasSize(96);
    }
}
