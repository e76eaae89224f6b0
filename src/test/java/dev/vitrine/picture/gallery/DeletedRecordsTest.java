package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The marks of deleted and lost records stand at these records, and at no others. The cluster goes
/// through the steps of "Kill the leader".
final class DeletedRecordsTest {
    private static final long LONG_AFTER_MS = 60_000;

    private final ClusterScript script = new ClusterScript();

    /// Broker 3 has deleted 10 to 14, and has copied other records to these offsets.
    private void replaceFiveRecords() {
        deleteFiveRecords();
        List.of(1, 2, 3).forEach(node -> script.append(node, "orders", 0, 10, 14, 1));
        script.partition("orders", 0, List.of(1, 2, 3), 1);
        script.pass(LONG_AFTER_MS);
    }

    private void deleteFiveRecords() {
        script.nodes(3);
        script.topic("orders", List.of(List.of(3, 1, 2)));
        script.producer("kiosk", "orders", Map.of("acks", "1"));
        script.grow("orders", 0, 10);
        script.append(3, "orders", 0, 10, 14, 0);
        script.partition("orders", 0, List.of(1, 2), 1);
        script.emit(new Event.LogTruncated(3, script.nowMs(), "orders", 0, 10, 15));
    }

    /// Broker 1 has deleted 15 to 19, which were acknowledged.
    private void loseFiveRecords() {
        script.append(1, "orders", 0, 15, 19, 1);
        script.produced("kiosk", 5, 5, 0, 0);
        script.partition("orders", 0, List.of(2, 3), 3);
        script.emit(
                new Event.RecordsLost(Event.OUTSIDE, script.nowMs(), "kiosk", "orders", 0, 15, 19));
        script.emit(new Event.LogTruncated(1, script.nowMs(), "orders", 0, 15, 20));
        script.pass(LONG_AFTER_MS);
    }

    private Drawing draw(ZoomLevel level) {
        return draw(level, new CannedRecords(), List.of());
    }

    private Drawing draw(ZoomLevel level, CannedRecords records, List<Reference> references) {
        StageLayout stage = Stages.detailed();
        stage.setContents(records);
        stage.setOptions(
                new StageOptions(true, EnumSet.allOf(Term.class), List.of(), references, null));
        stage.choose(level);
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_366,
                        560,
                        0,
                        null,
                        Theme.LIGHT.palette());
        return Fx.on(() -> stage.draw(input, new FontMeasure()));
    }

    private static List<DrawnElement> marks(Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.role() == DrawnElement.Role.RECORD)
                .filter(each -> List.of("LOST", "TRUNCATED").contains(each.state()))
                .toList();
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    @Test
    void deletedRecordsLieBelowThoseThatHaveTheirOffsetsNow() {
        replaceFiveRecords();
        Drawing drawing = draw(ZoomLevel.RECORDS);
        Box first = element(drawing, "cell-orders-0@3-10").bounds();
        assertThat(marks(drawing))
                .hasSize(5)
                .allMatch(mark -> mark.state().equals("TRUNCATED"))
                .allMatch(mark -> mark.bounds().y() > first.bottom());
        assertThat(marks(drawing).getFirst().bounds().x()).isEqualTo(first.x());
        assertThat(element(drawing, "deleted-orders-0@3").text())
                .isEqualTo("deleted: only this broker had them");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedRecordsAreOldCopiesAsSoonAsTheLeaderHasThemAgain(boolean isReferenced) {
        deleteFiveRecords();
        List.of(1, 2).forEach(node -> script.append(node, "orders", 0, 10, 14, 1));
        Reference deleted =
                new Reference("", "deleted", "", true, "deleted", Sign.DELETED, List.of(), null);

        Drawing drawing =
                draw(
                        ZoomLevel.RECORDS,
                        new CannedRecords().sentAgain(),
                        isReferenced ? List.of(deleted) : List.of());

        assertThat(element(drawing, "deleted-orders-0@3").text())
                .isEqualTo("old copies: sent again, not lost");
    }

    @Test
    void deletedRecordsAreNoOldCopiesWhileTheLeaderLacksOneOfThem() {
        deleteFiveRecords();
        List.of(1, 2).forEach(node -> script.append(node, "orders", 0, 10, 13, 1));

        Drawing drawing = draw(ZoomLevel.RECORDS, new CannedRecords().sentAgain(), List.of());

        assertThat(element(drawing, "deleted-orders-0@3").text()).startsWith("deleted");
    }

    @Test
    void onlyTheLostRecordsHaveMarksAtTheEnd() {
        replaceFiveRecords();
        loseFiveRecords();
        Drawing drawing = draw(ZoomLevel.RECORDS);
        assertThat(marks(drawing).stream().map(mark -> mark.id() + " " + mark.state()))
                .containsExactly(
                        "cut-orders-0@1-15 LOST",
                        "cut-orders-0@1-16 LOST",
                        "cut-orders-0@1-17 LOST",
                        "cut-orders-0@1-18 LOST",
                        "cut-orders-0@1-19 LOST");
        assertThat(element(drawing, "deleted-orders-0@1").text())
                .isEqualTo("deleted: the new leader never had them");
        assertThat(element(drawing, "lost-15-orders-0@1").text()).isEqualTo("5 lost");
        assertThat(element(drawing, "client-kiosk").tip()).endsWith("5 stored");
        assertThat(drawing.elements()).extracting(DrawnElement::id).contains("lost-kiosk");
    }

    @Test
    void lostRecordsStayAtTheirOffsetsInALogThatHasGrownPastThem() {
        replaceFiveRecords();
        loseFiveRecords();
        List.of(3, 1, 2).forEach(node -> script.append(node, "orders", 0, 15, 22, 2));
        Drawing drawing = draw(ZoomLevel.RECORDS);
        Box first = element(drawing, "cell-orders-0@1-15").bounds();
        assertThat(marks(drawing)).hasSize(5).allMatch(mark -> mark.bounds().y() > first.bottom());
        assertThat(marks(drawing).getFirst().bounds().x()).isEqualTo(first.x());
    }

    @Test
    void smallCellsHaveNoMarkOfAnotherRecord() {
        replaceFiveRecords();
        List<Shape.Cells> cells =
                draw(ZoomLevel.LANES).shapes().stream()
                        .filter(Shape.Cells.class::isInstance)
                        .map(Shape.Cells.class::cast)
                        .toList();
        double end =
                cells.stream()
                        .filter(each -> each.look() != Shape.Look.GHOST)
                        .mapToDouble(each -> each.first().x() + (each.count() - 1) * each.pitch())
                        .max()
                        .orElseThrow();
        assertThat(cells)
                .filteredOn(each -> each.look() == Shape.Look.GHOST)
                .isNotEmpty()
                .allMatch(each -> each.first().x() > end);
    }
}
