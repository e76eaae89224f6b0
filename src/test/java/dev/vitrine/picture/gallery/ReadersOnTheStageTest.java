package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The wires to the members of groups, and the text of a card without rows.
class ReadersOnTheStageTest {
    private static final int FETCH = 1;

    /// So far a wire may reach into the card where it ends.
    private static final double WIRE_END = 4;

    private final ClusterScript script = new ClusterScript();

    ReadersOnTheStageTest() {
        script.nodes(3);
        script.controller(1, 1);
        script.topic("payments", List.of(List.of(1, 2)));
        script.topic("__consumer_offsets", List.of(List.of(3, 1)));
        script.consumer("accounting", "payments", "accounting");
        script.group(
                3,
                "accounting",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("accounting", "payments", 0)));
        script.connect("accounting", 1, "apache-kafka-java");
        script.connect("accounting", 2, "apache-kafka-java");
    }

    private Drawing draw() {
        return draw(script);
    }

    private static Drawing draw(ClusterScript script) {
        return draw(script, Stages.detailed());
    }

    private static Drawing draw(ClusterScript script, StageLayout stage) {
        return Fx.on(() ->
                stage.draw(
                        new DrawingInput(
                                script.snapshot(),
                                script.nowMs(),
                                1_280,
                                800,
                                DrawingInput.TRAVEL_MS,
                                null,
                                Theme.DARK.palette()),
                        new FontMeasure()));
    }

    /// Whether a wire leaves a broker's card to the right.
    private static boolean isRead(Drawing drawing, int broker) {
        Box card = Objects.requireNonNull(drawing.element("broker-" + broker)).bounds();
        return drawing.shapes().stream()
                .anyMatch(shape ->
                        shape instanceof Shape.Wire wire
                                && wire.x1() == card.right()
                                && card.y() < wire.y1()
                                && wire.y1() < card.bottom());
    }

    /// The consumer read three records. Later ones were deleted, and `auto.offset.reset=latest`
    /// moved it to the end.
    @Test
    void readerThatHasSkippedDeletedRecordsReadsNextAtItsCommittedOffset() {
        script.grow("payments", 0, 10);
        script.emit(new Event.LogStartMoved(1, script.nowMs(), "payments", 0, 5));
        script.commit("accounting", new TopicPartition("payments", 0), 10);
        StageLayout stage = Stages.detailed();
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        stage.setContents(new CannedRecords().reads("accounting", "accounting", 3));

        DrawnElement mark = draw(script, stage).element("reads-payments-0-accounting");

        assertThat(mark.text()).isEqualTo("accounting reads next: 10");
    }

    @Test
    void memberReadsFromTheLeaderUnlessItAsksAFollower() {
        Drawing atFirst = draw();
        assertThat(isRead(atFirst, 1)).isTrue();
        assertThat(isRead(atFirst, 2)).isFalse();

        script.ask("accounting", 2, "Fetch", "payments-0");
        Drawing nextDoor = draw();
        assertThat(isRead(nextDoor, 1)).isFalse();
        assertThat(isRead(nextDoor, 2)).isTrue();
    }

    @Test
    void whatAClientThatWritesAndReadsAsksForGoesAlongTheWireForIt() {
        script.ask("accounting", 1, "Produce", "payments-0");
        script.answer("accounting", 1, "Produce", "NONE");
        // What it produced is old by now.
        script.pass(SnapshotLimits.LINK_FRESH_MS + 1);
        long connection = script.connection("accounting", 1);
        HeldExhibits.park(script, 1, 1, connection, HeldExhibits.PRODUCE, 8, 200, -1);
        HeldExhibits.park(script, 2, 1, connection, FETCH, 9, 100, -1);
        Drawing drawing = draw();
        Box card = Objects.requireNonNull(drawing.element("broker-1")).bounds();
        assertThat(Objects.requireNonNull(drawing.element("frame-1")).bounds().right())
                .as("a Produce, at the left")
                .isLessThan(card.x());
        assertThat(Objects.requireNonNull(drawing.element("frame-2")).bounds().x())
                .as("a Fetch, at the right")
                .isGreaterThan(card.right());
    }

    /// The picture shows from where each consumer reads, and where each producer writes.
    @Test
    void wiresPassBetweenTheRowsOfCards() {
        ClusterScript shop = new ClusterScript();
        shop.nodes(6);
        shop.controller(1, 1);
        List<Integer> everywhere = List.of(1, 2, 3, 4, 5, 6);
        shop.topic("orders", List.of(everywhere, everywhere));
        shop.topic("payments", List.of(List.of(5, 2), List.of(2, 5), List.of(4, 1)));
        shop.producer("till", "payments", Map.of("acks", "all"));
        shop.connect("till", 2, "apache-kafka-java");
        shop.connect("till", 4, "apache-kafka-java");
        shop.ask("till", 2, "Produce", "payments-1");
        shop.ask("till", 4, "Produce", "payments-2");
        shop.consumer("accounting", "payments", "accounting");
        shop.group(
                3,
                "accounting",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("accounting", "payments", 0, 1, 2)));
        for (int broker : List.of(2, 4, 5)) {
            shop.connect("accounting", broker, "apache-kafka-java");
        }
        StageLayout stage = Stages.detailed();
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        stage.setNeeds(Exhibit.NEEDS_CARDS);
        Drawing drawing = draw(shop, stage);
        List<Shape.Wire> wires =
                drawing.shapes().stream()
                        .filter(Shape.Wire.class::isInstance)
                        .map(Shape.Wire.class::cast)
                        .toList();
        assertThat(wires).hasSizeGreaterThanOrEqualTo(5);
        for (int broker = 1; broker <= 6; broker++) {
            DrawnElement card = Objects.requireNonNull(drawing.element("broker-" + broker));
            assertThat(wires).noneMatch(wire -> wire.reaches(card.bounds().inset(WIRE_END)));
        }
    }

    @Test
    void cardWithNothingButKafkasOwnTopicsHasALineForEachThing() {
        Drawing drawing = draw();
        Box internal = Objects.requireNonNull(drawing.element("internal-3")).bounds();

        assertThat(drawing.labels())
                .filteredOn(label -> label.text().equals("no partitions"))
                .singleElement()
                .satisfies(label -> assertThat(label.box().overlaps(internal)).isFalse());
    }
}
