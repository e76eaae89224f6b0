package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.run.RecordPlace;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The stage of free play. That of a laptop's window has 1334×630 units.
class ExploredStageTest {
    private final ClusterScript script = new ClusterScript();
    private final StageLayout stage = Stages.detailed();

    ExploredStageTest() {
        stage.setContents(new CannedRecords());
        stage.setOnPress(element -> false);
        script.nodes(3);
        script.controller(2, 1);
    }

    private void orders(int partitions) {
        script.topic("orders", Collections.nCopies(partitions, List.of(1, 2, 3)));
        for (int number = 0; number < partitions; number++) {
            script.grow("orders", number, 5);
        }
    }

    private Drawing draw(double width, double height, @Nullable Subject selection) {
        Exhibit exhibit = Exhibit.of(() -> stage, "", "", script, null, width, height);
        return Canned.draw(stage, exhibit, selection, width, height, Theme.LIGHT);
    }

    @Test
    void smallCellLeadsToItsRecord() {
        orders(6);
        stage.choose(ZoomLevel.LANES);
        Drawing drawing = draw(1_000, 630, null);
        Box cell = Objects.requireNonNull(drawing.element("cell-orders-1@2-4")).bounds();
        DrawnElement found = Objects.requireNonNull(drawing.at(cell.centreX(), cell.centreY()));
        assertThat(found.subject()).isEqualTo(new Subject.OfReplica("orders", 1, 2));
        assertThat(((SignMeaning) found.value()).offsets()).isEqualTo(new Range(4, 5));

        stage.open(new TopicPartition("orders", 1));
        stage.choose(ZoomLevel.LANES);
        drawing = draw(700, 630, null);
        cell = Objects.requireNonNull(drawing.element("square-orders-1@2-4")).bounds();
        assertThat(Objects.requireNonNull(drawing.at(cell.centreX(), cell.centreY())).value())
                .isEqualTo(
                        new RecordLink(new RecordPlace(new TopicPartition("orders", 1), 2, 4, 0)));
    }

    @ParameterizedTest
    @CsvSource({"1, RECORDS", "3, RECORDS", "6, RECORDS", "10, RECORDS"})
    void recordsHaveNamesOnALaptop(int partitions, ZoomLevel level) {
        orders(partitions);
        Drawing drawing = draw(1_334, 630, null);
        assertThat(stage.level()).isEqualTo(level);
        assertThat(drawing.elements())
                .filteredOn(element -> element.id().matches("cell-.*-4"))
                .hasSize(3 * partitions)
                .allMatch(element -> element.text().matches("[A-Z][a-z]+"));
        assertThat(LayoutFaults.of(drawing, 1_334, 630, 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1052, 630", "1052, 445"})
    void twelvePartitionsKeepTheirLogsOnASmallStage(double width, double height) {
        orders(12);
        Drawing drawing = draw(width, height, null);
        assertThat(stage.level()).isNotEqualTo(ZoomLevel.MATRIX);
        assertThat(drawing.elements())
                .filteredOn(element -> element.role() == DrawnElement.Role.REPLICA)
                .hasSize(36);
    }

    @Test
    void clickOnTheNameOfATopicSelectsTheTopic() {
        orders(6);
        Drawing grid = draw(1_334, 630, null);
        Box heading = Objects.requireNonNull(grid.element("topic-orders")).bounds();
        assertThat(grid.at(heading.centreX(), heading.centreY()).subject())
                .isEqualTo(new Subject.OfTopic("orders"));

        stage.open(new TopicPartition("orders", 0));
        Drawing drawing = draw(1_334, 630, null);
        Box name = Objects.requireNonNull(drawing.element("topic-orders-0@2")).bounds();
        assertThat(drawing.at(name.centreX(), name.centreY()).subject())
                .isEqualTo(new Subject.OfTopic("orders"));
        assertThat(drawing.at(name.right() + 4, name.centreY()).subject())
                .isEqualTo(new Subject.OfReplica("orders", 0, 2));
    }

    @Test
    void aRowOpensIntoThePictureOfItsPartitionAndClosesAgain() {
        orders(3);
        stage.open(new TopicPartition("orders", 1));
        Drawing opened = draw(1_334, 630, null);
        assertThat(replicas(opened))
                .containsExactly("replica-orders-1@1", "replica-orders-1@2", "replica-orders-1@3");
        assertThat(LayoutFaults.of(opened, 1_334, 630, 1)).isEmpty();

        assertThat(stage.pressed(Objects.requireNonNull(opened.element("all-partitions"))))
                .isTrue();
        assertThat(replicas(draw(1_334, 630, null))).hasSize(9);
    }

    @Test
    void aConsumerCountsAllItsPartitionsAlsoWhenOneIsOpened() {
        orders(3);
        script.consumer("cook", "orders", "kitchen");
        script.consumed("cook", 4);
        stage.open(new TopicPartition("orders", 1));

        assertThat(draw(1_334, 630, null).labels())
                .extracting(Shape.Label::text)
                .contains("has read 4");
    }

    @Test
    void emptyPartitionsOfALargeTopicFoldIntoOneRow() {
        script.topic("orders", Collections.nCopies(200, List.of(1, 2, 3)));
        script.grow("orders", 117, 5);
        Drawing drawing = draw(1_334, 630, null);
        assertThat(replicas(drawing))
                .hasSize(3)
                .allMatch(id -> id.startsWith("replica-orders-117@"));
        assertThat(Objects.requireNonNull(drawing.element("folded-orders")).text())
                .isEqualTo("199 empty");
    }

    @Test
    void theGridScrollsToANewSelectionAndKeepsItsHeadings() {
        orders(100);
        Box heading = Objects.requireNonNull(draw(1_334, 630, null).element("broker-2")).bounds();
        Drawing scrolled = draw(1_334, 630, new Subject.OfPartition("orders", 60));
        assertThat(replicas(scrolled))
                .contains("replica-orders-60@1")
                .doesNotContain("replica-orders-0@1");
        assertThat(Objects.requireNonNull(scrolled.element("broker-2")).bounds())
                .isEqualTo(heading);
        assertThat(Objects.requireNonNull(scrolled.element("rows-above")).text())
                .isEqualTo("60 above");

        stage.moved(new Gesture(Gesture.Kind.END, 0, 0, 0, 0));
        assertThat(replicas(draw(1_334, 630, new Subject.OfPartition("orders", 60))))
                .contains("replica-orders-99@1");
    }

    private static List<String> replicas(Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.role() == DrawnElement.Role.REPLICA)
                .map(DrawnElement::id)
                .toList();
    }

    @Test
    void logHasTheMarksOfARunningGroupBeforeThoseOfEmptyOnes() {
        orders(1);
        TopicPartition id = new TopicPartition("orders", 0);
        for (String group : List.of("a", "b", "c")) {
            script.group(1, group, "classic", "Empty", 2, "", List.of());
            script.commit(group, id, 1);
        }
        script.group(
                1,
                "mine",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("cook", "orders", 0)));
        script.commit("mine", id, 4);

        assertThat(draw(1_334, 630, null).labels())
                .anyMatch(label -> label.text().contains("committed 4"));
    }

    @Test
    void morePartitionsThatDoNotFitAreThinRows() {
        orders(13);
        draw(676, 360, null);
        assertThat(stage.level()).isEqualTo(ZoomLevel.ROWS);
    }

    @Test
    void theInSyncReplicasAreCountedOnceForARowThatLacksOne() {
        orders(3);
        script.partition("orders", 1, List.of(1, 3), 1);
        Drawing drawing = draw(1_334, 630, null);
        assertThat(drawing.element("isr-orders-0")).isNull();
        assertThat(Objects.requireNonNull(drawing.element("isr-orders-1")).text())
                .isEqualTo("2 of 3 in sync");
    }

    @Test
    void aProducerWithoutRoomIsListedAndGetsACardWhenItIsSelected() {
        orders(1);
        for (int number = 1; number <= 15; number++) {
            script.producer("shop" + number, "orders", Map.of());
        }
        Drawing drawing = draw(1_334, 630, null);
        DrawnElement button = Objects.requireNonNull(drawing.element("hidden-producers"));
        List<StageButton.Hidden> hidden =
                ((StageButton.More) Objects.requireNonNull(button.value())).hidden();
        assertThat(button.text()).isEqualTo("+ " + hidden.size() + " more");
        String card = "client-" + hidden.getFirst().name();
        assertThat(drawing.element(card)).isNull();
        assertThat(draw(1_334, 630, hidden.getFirst().subject()).element(card)).isNotNull();
    }
}
