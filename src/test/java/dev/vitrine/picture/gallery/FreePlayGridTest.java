package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.PlayedStage;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.signs.StageMeasure;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The rows and the motion of free play.
final class FreePlayGridTest extends GridLesson {
    private final StageLayout stage = Stages.detailed();

    @AutoClose private final PlayedStage played = new PlayedStage(stage);

    private Drawing at(long frameMs, @Nullable Subject selection) {
        stage.setOnPress(_ -> false);
        played.setContents(records);
        return next(frameMs, selection);
    }

    /// The stage may use its last layout again.
    private Drawing next(long frameMs, @Nullable Subject selection) {
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_440,
                        700,
                        DrawingInput.TRAVEL_MS,
                        selection,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        frameMs);
        return Fx.on(() -> played.draw(input, new FontMeasure()));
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
    void aBracketHasTheLagAlsoIfTheGroupHasReadMoreThanItHasCommitted() {
        script.grow("orders", 0, 8);
        records.reads("kitchen", "ann", 17);

        Drawing drawing = at(DrawingInput.NO_PULSE, null);
        assertThat(drawing.element("lag-kitchen-orders-0@1"))
                .extracting(DrawnElement::text)
                .isEqualTo("lag 8");
        assertThat(drawing.elements())
                .extracting(DrawnElement::id)
                .as("the ticks stay")
                .anyMatch(id -> id.matches("read-.*orders-0@1.*"));
    }

    @Test
    void aLessonDoesNotCountRecordsThatCompactionMayHaveRemoved() {
        script.grow("orders", 0, 290);
        script.emit(
                new Event.LogCompacted(1, script.nowMs(), "orders", 0, 0, 296, 3, 1, 900, 90, 0));
        records.compacted(Set.copyOf(LongStream.range(0, 296).boxed().toList()), Set.of());

        assertThat(element("lag-kitchen-orders-0@1").text()).isEqualTo("lag 290");
    }

    @Test
    void theDrawnStateIsThatOfTheLayoutUntilTheNextOne() {
        script.pass(10_000);
        script.produced("shop", 1, 0, 0, 1);
        var _ = at(0, null);
        script.produced("shop", 2, 0, 0, 2);

        assertThat(next(20, null).labels()).extracting(Shape.Label::text).contains("1 pending");
        assertThat(drawnShop().produced()).extracting(Snapshot.Produced::pending).isEqualTo(1L);
        assertThat(next(2_000, null).labels()).extracting(Shape.Label::text).contains("2 pending");
        assertThat(drawnShop().produced()).extracting(Snapshot.Produced::pending).isEqualTo(2L);
    }

    @Test
    void aPileAndTheTotalsChangeWithTheCards() {
        script.pass(10_000);
        script.consumed("ann", 0);
        reportShop(0, List.of(new Event.PendingRecords("orders", 0, 9, script.nowMs() - 5_000)));
        var _ = at(0, null);
        var _ = at(10, null);
        script.grow("orders", 0, 9);
        reportShop(9, List.of());
        records.reads("kitchen", "ann", 10, 12).reads("kitchen", "ann", 10, 12);
        script.emit(
                new Event.ConsumerProgressed(
                        Event.OUTSIDE, script.nowMs(), "ann", 4, 2, Map.of(), 2, List.of()));

        Set<Long> stored = new LinkedHashSet<>();
        Set<Long> repeats = new LinkedHashSet<>();
        for (long ms = 20; ms < 3_000; ms += 100) {
            var _ = at(ms, null);
            Snapshot drawn = played.frame().snapshot();
            RecordTotals totals = drawn.diagnostics().totals();
            Snapshot.Produced shop = Objects.requireNonNull(drawnShop().produced());
            Snapshot.Consumed ann =
                    Objects.requireNonNull(Objects.requireNonNull(drawn.client("ann")).consumed());
            assertThat(
                            drawnShop().delivery().piles().stream()
                                    .mapToLong(each -> each.records())
                                    .sum())
                    .isEqualTo(shop.pending());
            assertThat(totals.of(RecordTotals.Kind.ACKNOWLEDGED, "shop"))
                    .isEqualTo(shop.acknowledged());
            assertThat(totals.of(RecordTotals.Kind.READ_TWICE, "kitchen"))
                    .isEqualTo(ann.duplicates());
            stored.add(shop.acknowledged());
            repeats.add(ann.duplicates());
        }
        assertThat(stored).containsExactly(0L, 9L);
        assertThat(repeats).containsExactly(0L, 2L);
    }

    private void reportShop(long acknowledged, List<Event.PendingRecords> piles) {
        script.emit(
                new Event.ProducerProgressed(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "shop",
                        9,
                        acknowledged,
                        0,
                        9 - acknowledged,
                        List.of(),
                        List.of(),
                        0,
                        piles,
                        false));
    }

    private Snapshot.ClientView drawnShop() {
        return Objects.requireNonNull(played.frame().snapshot().client("shop"));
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
                        .filter(path -> path.dash() == Shape.Dash.SOLID)
                        .filter(path ->
                                path.xs().size() == 4
                                        && path.xs().getLast() == group - 1
                                        && path.ys().getFirst() > next.bottom())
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
        assertThat(played.frame().transfers()).isEmpty();
        // Under load, the drawn state changes four times a second.
        var _ = at(3_160, null);
        assertThat(played.frame().snapshot().topics()).isEqualTo(script.snapshot().topics());
    }

    @Test
    void aSelectedRowGetsItsRecordsAndStaysBelowThePointer() {
        script.topic("bills", Collections.nCopies(12, List.of(1, 2, 3)));
        Drawing before = at(DrawingInput.NO_PULSE, null);

        Drawing after = at(DrawingInput.NO_PULSE, new Subject.OfReplica("orders", 2, 3));

        assertThat(before.element("cell-orders-2@3-9")).isNull();
        assertThat(after.elements())
                .extracting(DrawnElement::id)
                .contains("cell-orders-2@3-9", "committed-orders-2-kitchen");
        Box row = box(after, "extent-orders-2");
        assertThat(box(before, "replica-orders-2@3").centreY()).isBetween(row.y(), row.bottom());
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
        assertThat(played.frame().transfers()).isEmpty();
    }
}
