package dev.vitrine.picture.details.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.details.logs.ReplicaComparison.Flag;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The arrow of a committed offset points between two cells: before the next record that the group
/// reads.
final class OffsetMarkersTest {
    private static final double LETTER = 6.5;
    private static final TextMeasure MEASURE = (text, style) -> text.length() * LETTER;
    private static final int RECORDS = 40;

    private static PartitionView orders() {
        Projector projector = new Projector();
        projector.apply(new Event.NodeStarted(1, 1, true, true, 9_091, 0, ""));
        projector.apply(new Event.TopicCreated(1, 1, "orders", "id", Map.of()));
        List<Integer> only = List.of(1);
        projector.apply(new Event.PartitionChanged(1, 1, "orders", 0, only, only, 1, 0, 0));
        projector.apply(
                new Event.ReplicaOpened(
                        1, 1, "orders", 0, 0, RECORDS, RECORDS, List.of(new EpochStart(0, 0))));
        Snapshot snapshot = projector.snapshot();
        return Objects.requireNonNull(snapshot.partition("orders", 0));
    }

    /// @param pitch as in the inspector, and as in the tab when cells are wide
    @ParameterizedTest
    @CsvSource({"19, 13", "19, 26", "44, 20", "44, 4", "7, 20"})
    void arrowIsAtTheCommittedOffsetWhereverThatIs(double pitch, int columns) {
        OffsetWindow window = new OffsetWindow(36, pitch, RECORDS + 1 - columns, columns);
        for (long committed = window.from(); committed <= RECORDS; committed++) {
            List<Shape.Label> labels = names(window, committed).labels();
            String name = "kitchen committed " + committed;
            assertThat(labels).extracting(Shape.Label::text).contains(name);
            List<Shape.Label> arrows =
                    labels.stream().filter(label -> label.text().equals("△")).toList();
            if (arrows.isEmpty()) {
                assertThat(columns * pitch)
                        .as("room for the name on neither side")
                        .isLessThan(2 * LETTER * name.length());
                continue;
            }
            assertThat(arrows)
                    .extracting(arrow -> arrow.box().centreX())
                    .containsExactly(window.edge(committed));
        }
    }

    private static Drawing names(OffsetWindow window, long committed) {
        DrawingBuilder drawing = new DrawingBuilder(MEASURE);
        ReplicaComparison comparison =
                new ReplicaComparison(
                        orders(), List.of(), RECORDS, List.of(new Flag("kitchen", committed)));
        new OffsetMarkers(drawing, comparison, window, Paint.of(Colour.PANEL))
                .names(window.x() - 6, 0);
        return drawing.drawing(window.right(), 100);
    }
}
