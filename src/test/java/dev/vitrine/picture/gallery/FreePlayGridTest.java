package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.FontMeasure;
import dev.vitrine.ui.still.StageMeasure;
import dev.vitrine.ui.theme.Theme;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The rows and the motion of free play.
final class FreePlayGridTest extends GridLesson {
    private final StageLayout stage = new StageLayout();

    private Drawing at(long frameMs, @Nullable Subject selection) {
        stage.setOnPress(_ -> false);
        stage.setContents(records);
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_440,
                        700,
                        DrawingView.TRAVEL_MS,
                        selection,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        frameMs);
        return Fx.on(() -> stage.draw(input, new FontMeasure()));
    }

    private static Box box(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id).bounds();
    }

    @Test
    void aFollowerHasARecordOnlyAfterItsCopyHasArrived() {
        script.pass(10_000);
        script.grow("orders", 1, 1);
        var _ = at(0, null);
        var _ = at(10, null);
        script.grow("orders", 0, 1);
        var _ = at(20, null);

        Drawing onItsWay = at(20 + RecordFlow.TRAVEL_MS / 2, null);

        assertThat(onItsWay.element("cell-orders-0@2-10")).isNull();
        assertThat(box(onItsWay, "way-COPY-orders-0-11@2").y())
                .isGreaterThanOrEqualTo(box(onItsWay, "cell-orders-0@1-10").bottom());
        assertThat(at(20 + RecordFlow.TRAVEL_MS, null).element("cell-orders-0@2-10")).isNotNull();
    }

    @Test
    void theWireOfAConsumerStartsWhereItsGroupReads() {
        Drawing drawing = at(DrawingInput.NO_PULSE, null);
        Box next = box(drawing, "cell-orders-1@2-8");
        double group = box(drawing, "group-kitchen").x();

        Shape.Path wire =
                drawing.shapes().stream()
                        .filter(Shape.Path.class::isInstance)
                        .map(Shape.Path.class::cast)
                        .filter(path ->
                                path.xs().getLast() == group && path.ys().getLast() > next.bottom())
                        .findFirst()
                        .orElseThrow();

        assertThat(wire.xs().getFirst())
                .isBetween(box(drawing, "cell-orders-1@2-7").right(), next.x());
    }

    @Test
    void threeMembersWithoutAPartitionAllHaveACard() {
        Stream.of("cook1", "cook2", "cook3")
                .forEach(name -> script.consumer(name, "orders", "kitchen"));
        kitchen(
                ClusterScript.member("ann", "orders", 0, 1),
                ClusterScript.member("ben", "orders", 2),
                ClusterScript.member("cook1", "orders"),
                ClusterScript.member("cook2", "orders"),
                ClusterScript.member("cook3", "orders"));

        assertThat(at(DrawingInput.NO_PULSE, null).labels())
                .extracting(Shape.Label::text)
                .contains("cook1", "cook2", "cook3");
    }

    @Test
    void aboveTheRateNothingTravels() {
        for (int frame = 1; frame < 30; frame++) {
            script.pass(100);
            script.grow("orders", 0, FreePlayPace.RECORDS_PER_SECOND_MAX);
            var _ = at(100L * frame, null);
        }

        assertThat(at(2_910, null).element("too-fast")).isNotNull();
        assertThat(stage.flow().ways()).isEmpty();
        assertThat(stage.drawnSnapshot().topics()).isEqualTo(script.snapshot().topics());
    }

    @Test
    void aSelectedRowGetsItsRecordsAndTheRowsAboveItStay() {
        script.topic("bills", Collections.nCopies(12, List.of(1, 2, 3)));
        Drawing before = at(DrawingInput.NO_PULSE, null);

        Drawing after = at(DrawingInput.NO_PULSE, new Subject.OfReplica("orders", 2, 3));

        assertThat(before.element("cell-orders-2@3-9")).isNull();
        assertThat(after.elements())
                .extracting(DrawnElement::id)
                .contains("cell-orders-2@3-9", "committed-orders-2-kitchen");
        assertThat(box(after, "replica-orders-1@2")).isEqualTo(box(before, "replica-orders-1@2"));
    }

    @Test
    void retryTopicsFollowTheirSourceAndTheirGroupsShareAColumn() {
        for (String topic :
                List.of(
                        "pay-retry-2000",
                        "pay-dlt",
                        "pay-retry-10000",
                        "orders.DLT",
                        "pay-retry-1000",
                        "pay")) {
            script.topic(topic, List.of(List.of(1)));
            script.consumer(topic, topic, topic);
            script.group(
                    1,
                    topic,
                    "classic",
                    "Stable",
                    1,
                    "range",
                    List.of(ClusterScript.member(topic, topic, 0)));
        }

        Drawing drawing = at(DrawingInput.NO_PULSE, null);

        List<Box> frames =
                Stream.of(
                                "kitchen",
                                "orders.DLT",
                                "pay",
                                "pay-retry-1000",
                                "pay-retry-2000",
                                "pay-retry-10000",
                                "pay-dlt")
                        .map(group -> box(drawing, "group-" + group))
                        .toList();
        assertThat(frames).extracting(Box::y).isSorted();
        assertThat(frames).extracting(Box::x).containsOnly(frames.getFirst().x());
        assertThat(new StageMeasure(drawing).faults()).isEmpty();
    }

    @Test
    void aRefusalTravelsBackOnTheWireOfItsRecords() {
        script.connect("shop", 2, "java");
        script.ask("shop", 2, "Produce", "orders-1");
        script.pass(10_000).grow("orders", 0, 1);
        var _ = at(0, null);
        var _ = at(10, null);
        script.answer("shop", 2, "Produce", "NOT_ENOUGH_REPLICAS");
        var _ = at(1_000, null);

        String id = "way-REFUSAL-orders-1--1@2";
        Drawing early = at(1_000 + RecordFlow.TRAVEL_MS / 4, null);
        assertThat(box(early, id).centreY()).isEqualTo(box(early, "sends-shop-orders-1").centreY());
        assertThat(box(at(1_000 + RecordFlow.TRAVEL_MS / 2, null), id).x())
                .isLessThan(box(early, id).x());
        assertThat(at(2_000, null).element(id)).isNull();
        assertThat(stage.flow().ways()).isEmpty();
    }
}
