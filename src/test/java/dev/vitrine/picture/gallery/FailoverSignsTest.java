package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The signs of copies, elections, disks and epochs. Broker 1 leads and has six records; the other
/// two brokers have the first four.
final class FailoverSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ClusterScript script = new ClusterScript();
    private final Set<Term> terms = EnumSet.range(Term.BROKER, Term.ACKS);
    private List<ReceivedRecord> received = List.of();
    private boolean isReferenced = true;

    @BeforeEach
    void leaderIsAhead() {
        script.nodes(3);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.grow("orders", 0, 4);
        script.append(1, "orders", 0, 4, 5, 0);
    }

    private Drawing draw(Sign sign) {
        Reference reference = new Reference("", "", "", true, "", sign, List.of(), null);
        List<Reference> references = isReferenced ? List.of(reference) : List.of();
        StageLayout stage = Stages.detailed();
        stage.setContents(new CannedRecords());
        stage.setReceived((_, _, _) -> received);
        stage.setOptions(new StageOptions(true, terms, List.of(), references, null));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        HEIGHT,
                        0,
                        null,
                        Theme.LIGHT.palette());
        Drawing drawing = Fx.on(() -> stage.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing;
    }

    private List<DrawnElement> elements(Sign sign) {
        return draw(sign).elements().stream()
                .filter(each -> each.value() instanceof SignMeaning its && its.sign() == sign)
                .toList();
    }

    /// The id of each sign, with its offsets or else its text.
    private List<String> signs(Sign sign) {
        return elements(sign).stream()
                .map(each -> {
                    Range at = each.value() instanceof SignMeaning its ? its.offsets() : null;
                    return each.id()
                            + " "
                            + (at == null ? each.text() : at.from() + ".." + (at.to() - 1));
                })
                .toList();
    }

    private void lastInSyncDies() {
        script.partition("orders", 0, List.of(1), 1);
        script.end(1, Event.Ending.KILLED);
    }

    private void wipe(int node) {
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "wipe " + node));
    }

    @Test
    void framesAppearOnlyWhileATextRefersToThem() {
        assertThat(signs(Sign.COMMITTED_RECORDS))
                .containsExactly("committed-records-orders-0@1-0 0..3");
        assertThat(signs(Sign.UNCOMMITTED_RECORDS))
                .containsExactly("uncommitted-records-orders-0@1-4 4..5");
        assertThat(signs(Sign.ONLY_COPY)).containsExactly("only-copy-orders-0@1-4 4..5");

        isReferenced = false;
        assertThat(signs(Sign.ONLY_COPY)).isEmpty();
    }

    @Test
    void otherRecordsAtTheSameOffsetsAreNoCopies() {
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);
        List.of(2, 3).forEach(node -> script.append(node, "orders", 0, 4, 6, 1));
        terms.add(Term.LEADER_EPOCH);

        assertThat(signs(Sign.ONLY_COPY)).containsExactly("only-copy-orders-0@1-4 4..5");
        assertThat(signs(Sign.LEADER_EPOCH))
                .containsExactly("leader-epoch-orders-0@2 leads with epoch 1");
        assertThat(signs(Sign.EPOCH_RECORDS))
                .contains(
                        "epoch-0-orders-0@1 0..5",
                        "epoch-0-orders-0@2 0..3",
                        "epoch-1-orders-0@2 4..6");
    }

    @Test
    void followerThatIsBackInSyncShowsWhatItCopied() {
        script.partition("orders", 0, List.of(1, 2), 1);
        script.catchUp(2, ORDERS);
        script.catchUp(3, ORDERS);
        assertThat(signs(Sign.CAUGHT_UP)).isEmpty();

        script.partition("orders", 0, List.of(1, 2, 3), 1);
        assertThat(signs(Sign.CAUGHT_UP)).containsExactly("caught-up-orders-0@3-4 4..5");
    }

    @Test
    void partitionWithoutALeaderNamesTheBrokerThatItWaitsFor() {
        lastInSyncDies();
        List<Integer> none = List.of();
        script.emit(
                new Event.PartitionChanged(
                        2,
                        script.nowMs(),
                        "orders",
                        0,
                        List.of(1, 2, 3),
                        none,
                        none,
                        none,
                        List.of(1),
                        none,
                        -1,
                        1,
                        2));

        assertThat(signs(Sign.NO_LEADER))
                .containsExactly(
                        "no-leader-orders-0 no leader: waiting for broker 1, the last in sync");
        assertThat(elements(Sign.MAY_NOT_LEAD))
                .extracting(DrawnElement::id)
                .containsExactly("may-not-lead-orders-0@2", "may-not-lead-orders-0@3");
    }

    @Test
    void frameInTwoPartsNamesItsMembersOnce() {
        terms.add(Term.MIN_INSYNC_REPLICAS);
        script.partition("orders", 0, List.of(1, 3), 1);

        assertThat(draw(Sign.ISR).labels())
                .extracting(Shape.Label::text)
                .containsOnlyOnce("in sync: 1, 3 (minimum 1)", "also in sync")
                .doesNotContain("2 in sync, needs 1");
    }

    @Test
    void onlyAnEmptyPartitionSaysThatNothingMovedThere() {
        script.topic("returns", List.of(List.of(2)));

        assertThat(signs(Sign.NOTHING_MOVED))
                .singleElement()
                .asString()
                .startsWith("nothing-moved-returns-0");
    }

    @Test
    void leaderThatStopsCleanlyHandsOverWithoutAGap() {
        script.emit(new Event.NodeStopping(1, script.nowMs()));
        script.partition("orders", 0, List.of(2, 3), 2);
        script.end(1, Event.Ending.STOPPED);

        assertThat(signs(Sign.HANDOVER))
                .containsExactly("handover-orders-0@2 no gap: broker 1 handed over first");
    }

    @Test
    void killedLeaderLeavesAGap() {
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);

        assertThat(signs(Sign.HANDOVER))
                .containsExactly("handover-orders-0@2 no handover: nobody could write for a while");
        isReferenced = false;
        assertThat(signs(Sign.HANDOVER)).isEmpty();
    }

    @Test
    void leaderThatGoesOnRunningLeavesNoWordOnAGap() {
        script.partition("orders", 0, List.of(1, 2, 3), 2);

        assertThat(signs(Sign.HANDOVER)).isEmpty();
    }

    @Test
    void leaderFromTheIsrIsNotUnclean() {
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);

        assertThat(signs(Sign.UNCLEAN_LEADER)).isEmpty();
    }

    @Test
    void recordsOfAWipedDiskLeaveRedPlacesAtTheUncleanLeader() {
        lastInSyncDies();
        wipe(1);
        script.partition("orders", 0, List.of(2), 2);
        script.emit(
                new Event.RecordsLost(Event.OUTSIDE, script.nowMs(), "shop", "orders", 0, 4, 5));

        assertThat(signs(Sign.EMPTY_DISK))
                .containsExactly("empty-disk-orders-0@1 empty disk: its records are gone");
        assertThat(signs(Sign.UNCLEAN_LEADER))
                .containsExactly("unclean-leader-orders-0@2 was not in sync when elected");
        assertThat(signs(Sign.LOST)).contains("lost-places-orders-0@2 4..5");
    }

    @Test
    void consumerThatReadsOtherRecordsAtTheSameOffsetsWentBack() {
        script.consumer("kitchen", "orders", "");
        script.consumed("kitchen", 3);
        ReceivedRecord dora = new ReceivedRecord(1, 3, "Dora", "", false);
        ReceivedRecord eve = new ReceivedRecord(2, 4, "Eve", "", false);
        received = List.of(dora, eve, new ReceivedRecord(3, 4, "Eve", "", true));
        assertThat(signs(Sign.CHANGED_LOG)).isEmpty();

        received = List.of(dora, eve, new ReceivedRecord(3, 4, "Hal", "", false));
        assertThat(elements(Sign.CHANGED_LOG).getFirst().text().lines())
                .containsExactly(
                        "offset 3 Dora",
                        "offset 4 Eve lost",
                        "went back to offset 4",
                        "offset 4 Hal");
    }
}
