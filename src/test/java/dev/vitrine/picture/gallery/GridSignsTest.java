package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.signs.StageMeasure;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The signs of the grid in a lesson.
class GridSignsTest extends GridLesson {

    @Test
    void aMemberCoversItsRowsWithTheirCommitsAndLags() {
        assertThat(element("committed-orders-1-kitchen").text()).isEqualTo("committed 8");
        assertThat(element("lag-orders-1-kitchen").text()).isEqualTo("lag 2");
        assertThat(element("lag-kitchen-orders-1@2").text()).isEqualTo("2 waiting");
        assertThat(element("lag-kitchen").text()).isEqualTo("lag 6");
        assertThat(covers("ann", "lag-orders-1-kitchen")).isTrue();
        assertThat(covers("ben", "lag-orders-2-kitchen")).isTrue();
    }

    @Test
    void aRebalanceMovesOnlyTheEdgesOfTheMembers() {
        Box row = element("replica-orders-2@3").bounds();

        kitchen(ClusterScript.member("ann", "orders", 0, 1));
        assertThat(element("nobody-reads-orders-2-kitchen").text()).isEqualTo("nobody reads");

        kitchen(ClusterScript.member("ann", "orders", 0, 1, 2));
        assertThat(covers("ann", "lag-orders-2-kitchen")).isTrue();
        assertThat(element("replica-orders-2@3").bounds()).isEqualTo(row);
    }

    @Test
    void aFailoverMovesTheLeaderAlongItsRow() {
        Box before = element("role-orders-1@2").bounds();

        script.end(2, Event.Ending.KILLED);
        script.partition("orders", 1, List.of(3, 1), 3);

        assertThat(element("role-orders-1@3").bounds().y()).isEqualTo(before.y());
        assertThat(element("took-over-orders-1@3").text()).isEqualTo("took over");
        assertThat(element("isr-orders-1").text()).isEqualTo("2 of 3 in sync");
        assertThat(draw().element("took-over-orders-2@3")).isNull();
    }

    @Test
    void aDeadCopyThatIsPartlyInViewSaysWhatItHas() {
        script.end(2, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(1, 3), 1);
        script.grow("orders", 0, 2);

        assertThat(element("has-orders-0@2").text()).isEqualTo("has 10, lacks 2");
    }

    @Test
    void aRowShowsTheNewestRecordsUnlessATextNamesOlderOnes() {
        assertThat(draw().element("cell-orders-0@1-9")).isNotNull();
        assertThat(draw().element("cell-orders-0@1-1")).isNull();

        Reference older =
                refer(Sign.RECORDS, new Range(1, 7), new Subject.OfPartition("orders", 0));

        assertThat(
                        ReferencedElements.of(older, draw().elements())
                                .problem(new Box(0, 0, width, height), 1))
                .isEmpty();
    }

    @Test
    void aPinStandsAtTheRecordOfTheLeader() {
        refer(Sign.PIN, new Range(8, 9), new Subject.OfPartition("orders", 1));

        Box pin = element("pin-0").bounds();
        Box cell = element("cell-orders-1@2-8").bounds();

        assertThat(element("pin-0").text()).isEqualTo("it");
        assertThat(pin.centreX()).isBetween(cell.x(), cell.right());
        assertThat(pin.inset(-10).overlaps(cell)).isTrue();
    }

    @Test
    void aPinnedWordThatItsThingHasAlreadyIsNotWrittenTwice() {
        List<Target> ben = List.of(new Target.OfThing(new Subject.OfClient("ben")));
        references.add(new Reference("", "Ben", "", true, "pin", Sign.PIN, ben, null));

        assertThat(covers("ben", "pin-0")).isTrue();
        assertThat(draw().labels())
                .filteredOn(label -> label.box().x() > element("client-ben").bounds().x())
                .extracting(Shape.Label::text)
                .doesNotContain("Ben");
    }

    @Test
    void aRowNamesItsFormerOwnerInTheStepThatEndsThatMember() {
        script.connect("cem", 1, "");
        script.connect("dora", 1, "");
        Event.GroupMember dora = ClusterScript.member("dora", "orders", 2);
        script.group(
                1,
                "bar",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("cem", "orders", 0, 1), dora));
        script.pass(1_000);
        script.group(
                1,
                "bar",
                "classic",
                "PreparingRebalance",
                1,
                "range",
                List.of(ClusterScript.member("cem", "orders", 0, 1)));
        script.pass(1_000);
        script.group(
                1,
                "bar",
                "classic",
                "Stable",
                2,
                "range",
                List.of(ClusterScript.member("cem", "orders", 0, 1, 2)));
        assertThat(draw().element("moved-orders-2-bar")).isNull();

        actions.add(new Action.StopClient("dora"));

        assertThat(element("moved-orders-2-bar").text()).isEqualTo("taken from dora");
        assertThat(draw().element("moved-orders-1-bar")).isNull();
    }

    @Test
    void aCrashDoesNotBringBackTheMovesOfAnEarlierRebalance() {
        script.connect("cem", 1, "");
        script.connect("dora", 1, "");
        Event.GroupMember cem = ClusterScript.member("cem", "orders", 0, 1);
        script.group(
                1,
                "bar",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("cem", "orders", 0, 1, 2)));
        script.pass(1_000);
        script.group(1, "bar", "classic", "PreparingRebalance", 1, "range", List.of(cem));
        script.pass(1_000);
        script.group(
                1,
                "bar",
                "classic",
                "Stable",
                2,
                "range",
                List.of(cem, ClusterScript.member("dora", "orders", 2)));

        actions.add(new Action.CrashClient("cem"));

        assertThat(draw().element("moved-orders-2-bar")).isNull();
    }

    @Test
    void theTurnAtAConsumerHasAButtonBelowTheGrid() {
        turn.add(new Action.CrashClient("ben"));

        assertThat(element("turn-0").text()).isEqualTo("ben: Pull the plug");
    }

    @ParameterizedTest
    @ValueSource(ints = {480, 700, 950})
    void aNarrowStageHasTheProducersAboveTheGrid(int narrow) {
        width = narrow;
        height = 560;
        assertThat(element("client-shop").bounds().bottom())
                .isLessThan(element("broker-1").bounds().y());
        assertThat(element("role-orders-1@2").text()).isEqualTo("leader");
        assertThat(covers("ben", "chip-kitchen-orders-2")).isTrue();
    }

    @Test
    void aNarrowStageOfOnePartitionHasTheConsumersBelowTheBrokers() {
        width = 480;
        height = 560;
        script.topic("bills", List.of(List.of(1, 2, 3)));
        script.producer("till", "bills", Map.of());
        script.consumer("post", "bills", "post");
        StageLayout stage = Stages.detailed();
        stage.setNarrow(true);
        stage.setOnPress(_ -> false);
        Exhibit exhibit = Exhibit.of(() -> stage, "", "", script, null, width, height);
        stage.open(new TopicPartition("bills", 0));

        Drawing drawing = Canned.draw(stage, exhibit, width, height);

        assertThat(new StageMeasure(drawing).faults()).isEmpty();
        assertThat(
                        Stream.of("client-till", "broker-1", "broker-3", "client-post")
                                .map(id ->
                                        Objects.requireNonNull(drawing.element(id), id)
                                                .bounds()
                                                .y()))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aMemberSaysWhatItsCardWouldSayWhileATextRefersToIt() {
        script.consumer("cem", "orders", "bar", Map.of("isolation.level", "read_committed"));
        Reference isolation = refer(Sign.ISOLATION, null, new Subject.OfClient("cem"));
        assertThat(ReferencedElements.of(isolation, draw().elements()).elements())
                .extracting(DrawnElement::text)
                .containsExactly("read_committed");
    }

    @Test
    void recordsThatATextPicksHaveAFrame() {
        Box cell = element("cell-orders-1@2-8").bounds();
        Predicate<Shape> isFrame =
                shape -> shape instanceof Shape.Plate plate && plate.box().equals(cell.inset(-3));
        assertThat(draw().shapes()).noneMatch(isFrame);

        refer(Sign.RECORDS, new Range(8, 9), new Subject.OfPartition("orders", 1));
        assertThat(draw().shapes()).anyMatch(isFrame);
    }

    @Test
    void aRecordThatIsNotThereYetHasNoFrame() {
        script.topic("bills", List.of(List.of(1, 2, 3)));
        script.grow("bills", 0, 2);
        refer(Sign.LEADER, null, new Subject.OfPartition("bills", 0));
        List<Shape> before = draw().shapes();

        refer(Sign.RECORDS, new Range(2, 3), new Subject.OfPartition("bills", 0));

        assertThat(draw().shapes()).hasSameSizeAs(before);
    }

    @Test
    void theHighWatermarkDoesNotMoveTheWordForTheLeader() {
        height = 455;
        script.start(4);
        script.start(5);
        script.topic("bills", List.of(List.of(1, 4, 5)));
        script.grow("bills", 0, 2);
        refer(Sign.LEADER, null, new Subject.OfPartition("orders", 0));
        Box before = element("role-orders-0@1").bounds();
        refer(Sign.HIGH_WATERMARK, null, new Subject.OfPartition("orders", 0));
        assertThat(element("role-orders-0@1").bounds()).isEqualTo(before);
    }

    @Test
    void aProducerOfSeveralPartitionsSaysWhichCopiesItWaitsFor() {
        script.end(2, Event.Ending.KILLED);
        script.partition("orders", 1, List.of(3, 1), 3);
        refer(Sign.ACKS, null, new Subject.OfClient("shop"));
        assertThat(draw().labels()).extracting(Shape.Label::text).contains("1: brokers 1, 3");
    }

    @Test
    void aThinRowSaysItsCommittedOffsetInWords() {
        height = 260;
        refer(Sign.RECORDS, null, new Subject.OfPartition("orders", 0));
        refer(Sign.COMMITTED, null, new Subject.OfGroup("kitchen"));

        DrawnElement committed = element("committed-orders-2-kitchen");
        assertThat(committed.text()).isEqualTo("committed 6");
        assertThat(element("replica-orders-2@3").bounds().contains(committed.bounds())).isTrue();
        assertThat(element("lag-orders-2-kitchen").text()).isEqualTo("lag 4");
    }

    @Test
    void aValueOnADeadBrokerIsShown() {
        script.end(3, Event.Ending.KILLED);
        Reference value =
                refer(
                        Sign.VALUE,
                        new Range(2, 3),
                        new Subject.OfPartition("orders", 1),
                        new Subject.OfNode(3));

        assertThat(ReferencedElements.of(value, draw().elements()).elements())
                .extracting(DrawnElement::text)
                .containsExactly("Fay: 1 pizza");
    }

    @Test
    void onlyTheRowsOfTheLastRebalanceSayWhereAMemberContinued() {
        records.reads("kitchen", "ben", 0, 4).reads("kitchen", "ann", 4, 6);
        script.pass(1_000);
        List<Event.GroupMember> alone = List.of(ClusterScript.member("ann", "orders", 0, 1, 2));
        script.group(
                1,
                "kitchen",
                "classic",
                "PreparingRebalance",
                1,
                "range",
                List.of(ClusterScript.member("ann", "orders", 0, 1)));
        script.group(1, "kitchen", "classic", "Stable", 2, "range", alone);
        Reference continued = refer(Sign.CONTINUED, null);
        assertThat(ReferencedElements.of(continued, draw().elements()).elements())
                .extracting(DrawnElement::id)
                .containsExactly("continued-kitchen-orders-2@3");
    }

    @Test
    void aMemberContinuesAtTheRecordThatItCannotProcess() {
        script.consumer("ann", "orders", "kitchen", Map.of("failsOn", "soup"));
        records.reads("kitchen", "ben", 0, 4).reads("kitchen", "ann", 5, 10);
        refer(Sign.CONTINUED, null, new Subject.OfPartition("orders", 0));

        assertThat(element("continued-kitchen-orders-0@1").text()).endsWith("at 4");
    }

    @Test
    void aGroupThatATextRefersToKeepsItsColumnWithoutAClient() {
        script.group(1, "bar", "classic", "Empty", 1, "range", List.of());
        script.commit("bar", new TopicPartition("orders", 0), 4);
        refer(Sign.LAG, null, new Subject.OfGroup("bar"));

        assertThat(element("committed-orders-0-bar").text()).isEqualTo("committed 4");
    }

    @Test
    void aMemberOfSeveralPartitionsSaysWhereItRestarted() {
        records.reads("kitchen", "ann", 0, 6);
        script.consumed("ann", 4);
        script.consumer("ann", "orders", "kitchen");
        script.consumed("ann", 6);

        refer(Sign.CONTINUED, null);

        assertThat(element("continued-kitchen-orders-0@1").text())
                .isEqualTo("ann restarted at committed 4");
    }

    @Test
    void theAuthorLearnsWhyASignIsMissing() {
        Reference tookOver = refer(Sign.TOOK_OVER, null);
        Reference lag = refer(Sign.LAG, null, new Subject.OfGroup("bar"));
        assertThat(advice(tookOver)).contains("only while it is true");
        assertThat(advice(lag)).startsWith("What it names does not exist at this moment");

        script.topic("bills", Collections.nCopies(40, List.of(1, 2, 3)));
        assertThat(advice(refer(Sign.TWICE, null)))
                .endsWith("Name the partition, so that its row is large.");
    }

    private String advice(Reference reference) {
        List<DrawnElement> all = draw().elements();
        return ReferencedElements.of(reference, all).advice(all);
    }

    @Test
    void anOpenQuestionHidesHowMuchAMemberHasRead() {
        script.consumed("ann", 7);
        references.add(
                new Reference(
                        "",
                        "it",
                        "",
                        true,
                        "",
                        null,
                        List.of(new Target.OfThing(new Subject.OfClient("ann"))),
                        null));
        playChapterWithoutBrokers();
        assertThat(draw().element("has-read-ann")).isNotNull();

        answers = new StageAnswers(List.of(), false, null, null, false, false, true);

        assertThat(draw().element("has-read-ann")).isNull();
    }

    @Test
    void deletedRecordsExplainALagAboveTheWaitingRecords() {
        width = 1_342;
        script.emit(new Event.LogStartMoved(3, script.nowMs(), "orders", 2, 7));

        assertThat(element("lag-orders-2-kitchen").text()).isEqualTo("lag 4");
        assertThat(element("lag-kitchen-orders-2@3").text()).isEqualTo("3 waiting (+ 1 deleted)");
    }

    private void watchRebalance() {
        script.emit(
                new Event.ClusterObserved(
                        Event.OUTSIDE,
                        script.nowMs(),
                        true,
                        Stream.of(1, 2, 3)
                                .map(id ->
                                        new Event.SeenBroker(
                                                id, "127.0.0.1", 9_091 + id, "", true, true))
                                .toList(),
                        1,
                        1,
                        List.of(),
                        List.of()));
        script.group(
                1,
                "kitchen",
                "classic",
                "PreparingRebalance",
                1,
                "range",
                List.of(ClusterScript.member("ann", "orders")));
    }

    @Test
    void aWatchedGroupHasALagAndNoWaitingRecords() {
        watchRebalance();

        assertThat(element("lag-kitchen-orders-1@2").text()).isEqualTo("lag 2");
    }

    @Test
    void aWatchedBrokerHasNoUptime() {
        watchRebalance();

        assertThat(element("broker-1").tip()).startsWith("Broker 1, running, ");
    }

    @Test
    void aWatchedRebalanceHasUnknownOwners() {
        watchRebalance();

        assertThat(draw().labels())
                .extracting(Shape.Label::text)
                .contains("owner not visible")
                .doesNotContain("nobody reads");
    }

    @Test
    void aBrokerThatGetsAReplicaDoesNotLag() {
        watchRebalance();
        outsideIsr(List.of(), 100);
        assertThat(withoutLesson().element("lagging-3")).isNotNull();

        outsideIsr(List.of(3), 101);
        assertThat(withoutLesson().element("lagging-3")).isNull();
    }

    private void outsideIsr(List<Integer> adding, int epoch) {
        script.emit(
                new Event.PartitionChanged(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "orders",
                        0,
                        List.of(1, 2, 3),
                        adding,
                        List.of(),
                        List.of(1, 2),
                        List.of(),
                        List.of(),
                        1,
                        0,
                        epoch));
    }

    private Drawing withoutLesson() {
        StageLayout stage = Stages.detailed();
        return Canned.draw(
                stage, Exhibit.of(() -> stage, "", "", script, null, width, height), width, height);
    }
}
