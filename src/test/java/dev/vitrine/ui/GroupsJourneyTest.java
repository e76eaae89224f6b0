package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.side.Place;

import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// A person watches a group rebalance, and a producer that does not know yet who leads.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class GroupsJourneyTest {
    private static final int PARTITIONS = 6;

    /// Into a member's name: the middle of its card belongs to a partition.
    private static final Point2D NAME = new Point2D(30, 12);

    private static OpenWindow open;

    @BeforeAll
    static void opens() {
        open = OpenWindow.ofThreeBrokers();
        open.session().create(new Forms.Topic("orders", PARTITIONS, 3, 2));
        Await.until("orders on the stage", () -> open.hasElement("replica-orders-5@3"));
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    @Test
    void lanesMoveWhenAMemberGoes() {
        for (int i = 1; i <= 3; i++) {
            open.click("#addConsumer");
            open.submit("#add-consumer");
            int members = i;
            Await.until("the group", () -> !open.window().shown().groups().isEmpty());
            open.side().show(Place.OWNERS);
            Await.until(i + " members own all", () -> isShared(members));
        }
        Await.until("it is stable", () -> lens("groups-state-Stable", "LIT"));
        MemberView gone = members().getFirst();
        Await.until("its row", () -> lens("groups-member-" + gone.memberId(), "OWNS"));
        String its = "groups-lane-" + gone.assignment().getFirst();
        assertThat(tip(its)).contains(gone.clientId() + ", owned");

        open.click(open.window().stage(), "member-" + gone.memberId(), NAME);
        open.side().act("pause");
        Await.until("its lane is paused", () -> lens(its, "PAUSED"));
        open.side().act("resume");
        Await.until("it goes on", () -> lens(its, "OWNED"));
        open.side().act("stop");
        Await.until("it has left", () -> lens("groups-member-" + gone.memberId(), "LEFT"));
        Await.until("two members own all", () -> isShared(2));
        assertThat(tip(its)).contains(", owned").doesNotContain(gone.clientId() + ", owned");
        open.side().show(Place.OWNERS);
        Await.until(
                "the former owner",
                () ->
                        open.side().rows("owners").stream()
                                .anyMatch(row -> row.getLast().equals(gone.clientId())));
    }

    private static boolean isShared(int members) {
        var group = open.window().shown().groups();
        return !group.isEmpty()
                && group.getFirst().state() == GroupState.STABLE
                && group.getFirst().members().size() == members
                && group.getFirst().members().stream()
                        .allMatch(member -> member.assignment().size() == PARTITIONS / members)
                && drawn("groups-lane-").size() == PARTITIONS
                && drawn("groups-lane-").stream()
                        .allMatch(element -> element.state().equals("OWNED"));
    }

    private static List<MemberView> members() {
        return open.shown().groups().getFirst().members();
    }

    private static List<DrawnElement> drawn(String prefix) {
        return open.side().drawing("groups").elements().stream()
                .filter(element -> element.id().startsWith(prefix))
                .toList();
    }

    private static boolean lens(String id, String state) {
        DrawnElement element = open.side().drawing("groups").element(id);
        return element != null && element.state().equals(state);
    }

    private static String tip(String id) {
        return Fx.on(() -> {
            DrawnElement element = open.side().drawing("groups").element(id);
            return element == null ? "" : element.tip();
        });
    }

    @Test
    void aProducerWhoseLeaderIsKilledIsStaleAndThenNot() {
        open.session().start(new Forms.Producer("checkout", "orders", "all", 40, "", 0));
        Await.until(
                "it knows its leaders",
                () -> {
                    var metadata = open.window().shown().metadataOf("checkout");
                    return metadata != null && !metadata.isStale() && !metadata.leaders().isEmpty();
                });
        int leader = open.partition("orders", 0).leader();
        open.clickBroker(leader);
        Await.until("the inspector shows it", () -> titleIs("Broker " + leader));
        open.robot.type(KeyCode.K);
        Await.until("it is stale, or was", () -> open.hasElement("stale-checkout"));
        Await.until("it has heard", () -> !open.hasElement("stale-checkout"));
        assertThat(open.shown().metadataOf("checkout").healed())
                .anyMatch(each -> each.believed().equals(Integer.toString(leader)));
        open.robot.type(KeyCode.R);
        Await.until("it is back", () -> open.window().shown().brokersDown() == 0);
    }

    private static boolean titleIs(String title) {
        return open.window().scene().lookup("#inspector-title") instanceof Label label
                && label.getText().equals(title);
    }
}
