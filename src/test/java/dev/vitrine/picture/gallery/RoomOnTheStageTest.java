package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Term;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The size of a lesson's cells, and the signs at them: segments, old records and deleted ones.
class RoomOnTheStageTest {
    private static final double WIDTH = 1_150;

    private final ClusterScript script = new ClusterScript();
    private final CannedRecords records = new CannedRecords();
    private final Set<Term> terms = EnumSet.of(Term.OFFSET, Term.SEGMENT);

    private void topic(String policy) {
        script.nodes(1);
        script.controller(1, 1);
        Map<String, String> configs = Map.of("cleanup.policy", policy);
        script.emit(new Event.TopicCreated(1, script.nowMs(), "orders", "orders-id", configs));
        script.partitionCreated("orders", 0, List.of(1), 0);
        script.log(1, "orders", 0, 0, 0);
        script.producer("shop", "orders", Map.of());
    }

    private void segments(Long... baseOffsets) {
        script.emit(
                new Event.SegmentsChanged(1, script.nowMs(), "orders", 0, List.of(baseOffsets)));
    }

    private Drawing draw() {
        StageLayout stage = Stages.detailed();
        stage.setOptions(new StageOptions(true, terms, List.of()));
        stage.setContents(records);
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        440,
                        0,
                        null,
                        Theme.LIGHT.palette());
        return Fx.on(() -> stage.draw(input, new FontMeasure()));
    }

    private Box box(String id) {
        return Objects.requireNonNull(draw().element(id), id).bounds();
    }

    private Box cell(long offset) {
        return box("cell-orders-0@1-" + offset);
    }

    private List<String> ids(String prefix) {
        return draw().elements().stream()
                .map(DrawnElement::id)
                .filter(id -> id.startsWith(prefix))
                .toList();
    }

    private List<String> texts() {
        return draw().labels().stream().map(Shape.Label::text).toList();
    }

    @Test
    void oneShortLogHasLargeCellsAndTheRoomOfTheMissingConsumers() {
        topic("delete");
        script.grow("orders", 0, 4);
        assertThat(cell(0).width()).isEqualTo(80);
        assertThat(cell(0).height()).isEqualTo(56);
        assertThat(box("broker-1").right()).isGreaterThan(WIDTH - 32);

        script.consumer("kitchen", "orders", "kitchen");
        assertThat(box("broker-1").right()).isLessThan(WIDTH - 200);
    }

    @Test
    void cellsSeldomChangeTheirWidthAndLeaveAPlaceFree() {
        topic("delete");
        Set<Double> widths = new HashSet<>();
        for (int last = 0; last < 15; last++) {
            script.grow("orders", 0, 1);
            Box cell = cell(last);
            widths.add(cell.width());
            assertThat(cell.right() + cell.width()).isLessThan(box("broker-1").right());
        }
        assertThat(widths).hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void anEmptyLogHasItsNameAndEmptyPlaces() {
        topic("delete");
        assertThat(texts()).contains("orders");
        assertThat(draw().shapes())
                .filteredOn(shape ->
                        shape instanceof Shape.Plate plate && plate.dash() == Shape.Dash.DOTTED)
                .hasSizeGreaterThanOrEqualTo(8);
    }

    @Test
    void eachSegmentHasABoxAroundItsCells() {
        topic("delete");
        script.grow("orders", 0, 12);
        segments(0L, 5L, 10L);
        Box first = box("segment-orders-0@1-0");
        Box second = box("segment-orders-0@1-5");
        Box active = box("active-segment-orders-0@1-10");
        assertThat(first.contains(cell(0).union(cell(4)))).isTrue();
        assertThat(second.contains(cell(5).union(cell(9)))).isTrue();
        assertThat(active.contains(cell(10).union(cell(11)))).isTrue();
        assertThat(first.right()).isLessThan(second.x());
        assertThat(second.right()).isLessThan(active.x());
        assertThat(box("broker-1").contains(active)).isTrue();
    }

    @Test
    void segmentsWaitForTheirTerm() {
        topic("delete");
        script.grow("orders", 0, 7);
        segments(0L, 5L);
        terms.remove(Term.SEGMENT);
        assertThat(texts()).noneMatch(text -> text.contains("segment"));
        assertThat(ids("segment")).isEmpty();
    }

    @Test
    void theWordDeletedIsAtTheRecordsThatRetentionOrCompactionDeleted() {
        topic("compact,delete");
        script.grow("orders", 0, 10);
        script.emit(new Event.LogStartMoved(1, script.nowMs(), "orders", 0, 3));
        records.compacted(Set.of(5L), Set.of());
        assertThat(ids("deleted-")).hasSize(2);
        assertThat(box("deleted-orders-0@1-0")).isEqualTo(cell(0).union(cell(2)));
        assertThat(box("deleted-orders-0@1-5")).isEqualTo(cell(5));
        assertThat(texts()).filteredOn("deleted"::equals).hasSize(2);
    }

    /// Ann has the offsets 0 and 5, and Ben has 1 and 7.
    @Test
    void aRecordIsOutOfDateWhenItsKeyHasANewerOne() {
        topic("compact");
        records.compacted(Set.of(), Set.of());
        script.grow("orders", 0, 5);
        assertThat(ids("out-of-date")).isEmpty();
        assertThat(texts()).contains("Ann", "2 pizzas");
        script.grow("orders", 0, 3);
        assertThat(ids("out-of-date")).hasSize(1);
        assertThat(box("out-of-date-orders-0@1-0")).isEqualTo(cell(0).union(cell(1)));
        assertThat(texts()).contains("out of date");
    }

    @Test
    void noRecordIsOutOfDateWithoutCompaction() {
        topic("delete");
        records.compacted(Set.of(), Set.of());
        script.grow("orders", 0, 8);
        assertThat(ids("out-of-date")).isEmpty();
    }
}
