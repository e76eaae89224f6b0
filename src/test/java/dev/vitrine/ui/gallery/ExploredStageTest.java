package dev.vitrine.ui.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.log.RecordLink;
import dev.vitrine.ui.stage.StageButton;
import dev.vitrine.ui.stage.StageLayout;
import dev.vitrine.ui.stage.ZoomLevel;
import dev.vitrine.ui.theme.Theme;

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
    private final StageLayout stage = new StageLayout();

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
        Drawing drawing = draw(700, 630, null);
        Box cell = Objects.requireNonNull(drawing.element("square-orders-1@2-4")).bounds();

        assertThat(Objects.requireNonNull(drawing.at(cell.centreX(), cell.centreY())).value())
                .isEqualTo(
                        new RecordLink(new RecordPlace(new TopicPartition("orders", 1), 2, 4, 0)));
    }

    @ParameterizedTest
    @CsvSource({"1, RECORDS", "3, LANES", "6, LANES", "12, LANES"})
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
    @CsvSource({"1052, 630", "1052, 445", "676, 360", "600, 260"})
    void twelvePartitionsKeepTheirLogsOnASmallStage(double width, double height) {
        orders(12);
        Drawing drawing = draw(width, height, null);
        assertThat(stage.level()).isNotEqualTo(ZoomLevel.MATRIX);
        assertThat(drawing.elements())
                .filteredOn(element -> element.role() == DrawnElement.Role.REPLICA)
                .hasSize(36);
    }

    @ParameterizedTest
    @CsvSource({"1", "6"})
    void clickOnTheNameOfATopicSelectsTheTopic(int partitions) {
        orders(partitions);
        Drawing drawing = draw(1_334, 630, null);
        Box name = Objects.requireNonNull(drawing.element("topic-orders-0@2")).bounds();
        assertThat(drawing.at(name.centreX(), name.centreY()).subject())
                .isEqualTo(new Subject.OfTopic("orders"));
        assertThat(drawing.at(name.right() + 4, name.centreY()).subject())
                .isEqualTo(new Subject.OfReplica("orders", 0, 2));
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
    void morePartitionsThatDoNotFitAreAMatrix() {
        orders(13);
        draw(676, 360, null);
        assertThat(stage.level()).isEqualTo(ZoomLevel.MATRIX);
    }

    @Test
    void inSyncReplicasHaveTheirSignWhereThereIsRoom() {
        orders(3);
        assertThat(draw(1_334, 630, null).element("isr-orders-0@2")).isNotNull();
        assertThat(draw(1_334, 400, null).element("isr-orders-0@2")).isNull();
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
