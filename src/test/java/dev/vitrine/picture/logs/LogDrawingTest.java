package dev.vitrine.picture.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// One log with a record in each state, at each size of cell.
class LogDrawingTest {
    private static final TopicPartition ID = new TopicPartition("orders", 0);
    private static final Ghost GHOST =
            new Ghost(new Range(8, 12), 0, List.of(new Range(8, 9)), List.of());

    /// It starts at 1, has committed up to 4, and ends at 10.
    private static final ReplicaView LOG =
            new ReplicaView(
                    ID,
                    1,
                    1,
                    4,
                    10,
                    List.of(),
                    List.of(GHOST),
                    List.of(new Range(7, 9)),
                    0,
                    List.of(),
                    List.of());

    private static LogRow row(Truncation... truncations) {
        return new LogRow(
                LOG,
                ReplicaRole.LEADER,
                LOG.highWatermark(),
                6,
                0,
                List.of(truncations),
                List.of(LogMark.HIGH_WATERMARK),
                null);
    }

    private final DrawingBuilder drawing = new DrawingBuilder((text, _) -> 7 * text.length());

    private LogDrawing log(LogRow row, double pitch) {
        OffsetWindow window = new OffsetWindow(0, pitch, 0, 20);
        Box box = new Box(0, 10, window.right(), 20);
        Paint on = Paint.of(Colour.STAGE);
        return new LogDrawing(
                row,
                new LogTrack(drawing, Theme.LIGHT.palette(), box, window, on, new ReplicaWords()));
    }

    private <S extends Shape> List<S> shapes(Class<S> kind) {
        List<Shape> shapes = drawing.drawing(0, 0).shapes();
        return shapes.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0, DELETED",
        "1, COMMITTED",
        "3, COMMITTED",
        "4, UNCOMMITTED",
        "6, DIVERGED",
        "7, LOST",
        "9, DIVERGED"
    })
    void recordHasTheStateOfItsOffset(long offset, RecordState state) {
        assertThat(row().state(offset)).isEqualTo(state);
    }

    /// Runs are found without a look at each offset.
    @Test
    void runsHaveTheStatesOfTheirCellsInEveryWindow() {
        LogRow row = row(Truncation.afterTheEnd(GHOST, LOG));
        for (long from = 0; from < 15; from++) {
            OffsetWindow window = new OffsetWindow(0, 10, from, 6);
            List<RecordState> states = new ArrayList<>();
            for (LogRow.Run run : row.runs(window)) {
                int count = (int) (run.to() - run.first().column());
                states.addAll(Collections.nCopies(count, run.first().state()));
            }
            assertThat(states).isEqualTo(row.cells(window).stream().map(Cell::state).toList());
        }
    }

    @Test
    void barHasOnePieceForEachRun() {
        log(row(), 5).draw(RecordHighlight.NONE);
        assertThat(shapes(Shape.Cells.class))
                .extracting(cells -> cells.first().width())
                .containsExactly(15.0, 10.0, 5.0, 10.0, 5.0);
    }

    @Test
    void squaresAreCountedInRuns() {
        log(row(), 12).draw(RecordHighlight.NONE);
        assertThat(shapes(Shape.Cells.class))
                .extracting(cells -> cells.count() + " " + cells.look())
                .containsExactly("3 SOLID", "2 OPEN", "1 OPEN", "2 LOST", "1 OPEN");
    }

    @ParameterizedTest
    @ValueSource(doubles = {5, 12, 40, 80})
    void everySizeHasTheSameSignsAndTheLineBetweenTheSameCells(double pitch) {
        LogDrawing log = log(row(Truncation.afterTheEnd(GHOST, LOG)), pitch);
        log.draw(RecordHighlight.NONE);
        assertThat(log.track().signs()).hasToString("not readable yet · LOST · cut off");
        assertThat(shapes(Shape.Line.class))
                .filteredOn(line -> line.paint().colour() == Colour.WATERMARK)
                .singleElement()
                .satisfies(line ->
                        assertThat(line.x1())
                                .isBetween(log.track().cell(3).right(), log.track().cell(4).x()));
    }

    @Test
    void truncatedRecordsLieBelowThoseThatHaveTheirOffsetsNow() {
        List<String> places = new ArrayList<>();
        LogDrawing log = log(row(Truncation.atItsOffsets(GHOST)), 12);
        log.eachCell((cell, box) -> {
            if (cell.ghost() != null) {
                boolean isBelow = box.y() >= log.track().box().bottom();
                places.add(cell.offset() + (isBelow ? " below" : " in the row"));
            }
        });
        assertThat(places).containsExactly("8 below", "9 below", "10 in the row", "11 in the row");
    }

    @ParameterizedTest
    @CsvSource({"true, 12", "false, 8"})
    void highlightFramesEitherTheLostRecordOrTheOneAtItsOffset(boolean lost, long column) {
        ReplicaView grown =
                new ReplicaView(
                        ID,
                        1,
                        0,
                        12,
                        12,
                        List.of(),
                        List.of(GHOST),
                        List.of(),
                        0,
                        List.of(),
                        List.of());
        List<Truncation> cut = List.of(Truncation.afterTheEnd(GHOST, grown));
        LogRow row =
                new LogRow(grown, ReplicaRole.IN_SYNC, 12, LogRow.NEVER, 0, cut, List.of(), null);
        LogDrawing log = log(row, 12);
        log.draw(new RecordHighlight("1", lost, Map.of(ID, List.of(new Range(8, 9)))));
        assertThat(shapes(Shape.Plate.class))
                .extracting(plate -> plate.box().centreX())
                .containsExactly(log.track().cell(column).centreX());
    }
}
