package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.StageScale;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.signs.StageMeasure;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// What stands in a broker's column is on that broker, and the picture uses its room.
final class GridRulesTest extends GridLesson {
    private final StageLayout stage = new StageLayout();

    private Drawing inFreePlay(@Nullable Subject selection) {
        stage.setOnPress(_ -> false);
        stage.setContents(records);
        Drawing drawing = Canned.draw(stage, state(), selection, 1_366, 584, Theme.LIGHT);
        assertThat(new StageMeasure(drawing).faults()).isEmpty();
        return drawing;
    }

    private Exhibit state() {
        return Exhibit.of(() -> stage, "", "", script, null, 1_366, 584);
    }

    private static Box box(Drawing drawing, String id) {
        return drawing.element(id).bounds();
    }

    private static List<Shape> shapes(Drawing drawing, Predicate<ShapeKey> key) {
        return IntStream.range(0, drawing.keys().size())
                .filter(i -> key.test(drawing.keys().get(i)))
                .mapToObj(drawing.shapes()::get)
                .toList();
    }

    @Test
    void aWirePassesADeadBrokerAndPointsAtTheNewLeader() {
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);

        Drawing drawing = inFreePlay(null);

        Shape.Path head =
                (Shape.Path)
                        shapes(
                                        drawing,
                                        key ->
                                                key.isOfHead()
                                                        && key.id().startsWith("writes-orders-0"))
                                .getFirst();
        assertThat(box(drawing, "cell-orders-0@2-9").contains(head.xs().get(1), head.ys().get(1)))
                .isTrue();
        List<Shape> dead = shapes(drawing, key -> key.id().equals("node-1"));
        assertThat(shapes(drawing, key -> key.id().matches("writes-orders-. shop")))
                .hasSize(3)
                .allSatisfy(wire ->
                        assertThat(dead)
                                .noneMatch(each ->
                                        ((Shape.Plate) each)
                                                .box()
                                                .contains(
                                                        ((Shape.Plate) each).box().centreX(),
                                                        ((Shape.Path) wire).ys().getFirst())));
    }

    @Test
    void aNewLeaderFarBehindTheOldOneShowsItsLastRecords() {
        script.append(1, "orders", 0, 10, 59, 0);
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "isolate 1"));
        script.metadata("orders", 0, List.of(2, 3), 2);
        refer(Sign.RECORDS, new Range(55, 60), new Subject.OfPartition("orders", 0));

        assertThat(draw().elements()).extracting(DrawnElement::id).contains("cell-orders-0@2-9");
    }

    @Test
    void aConsumersCardHasTheRecordsThatItReadLast() {
        script.consumed("ben", 40);
        stage.setReceived((_, count, most) ->
                LongStream.range(count - most, count)
                        .mapToObj(i -> new ReceivedRecord(i, i, "key" + i, "", false))
                        .toList());

        Drawing drawing = inFreePlay(null);

        Box card =
                drawing.elements().stream()
                        .filter(each ->
                                each.role() == DrawnElement.Role.MEMBER
                                        && each.text().equals("ben"))
                        .findFirst()
                        .orElseThrow()
                        .bounds();
        assertThat(drawing.labels())
                .filteredOn(each -> card.contains(each.box()))
                .extracting(Shape.Label::text)
                .containsSubsequence("has read 40", "key38", "key39");
    }

    @Test
    void narrowColumnsHaveAnInsetBelowTheBrokersAndEachBrokerHasItsRackInWords() {
        script.setRacks(List.of("east"));
        IntStream.rangeClosed(4, 8).forEach(script::start);

        Drawing drawing = inFreePlay(new Subject.OfPartition("orders", 1));

        Box inset = box(drawing, "log-orders-1");
        assertThat(inset.y()).isGreaterThan(box(drawing, "broker-2").bottom());
        assertThat(inset.contains(box(drawing, "cell-orders-1@2-9"))).isTrue();
        assertThat(drawing.labels()).extracting(Shape.Label::text).contains("orders-1 on broker 2");
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_366,
                        584,
                        0,
                        null,
                        Theme.LIGHT.palette());
        assertThat(stage.description(input).lines().filter(line -> line.matches("Broker [4-8]:.*")))
                .hasSize(5)
                .allMatch(line -> line.contains("rack east"));
    }

    @ParameterizedTest
    @CsvSource({"900, 560, 1", "1366, 584, 1", "1920, 896, 1.5", "2560, 1256, 2"})
    void aLargeStageIsEnlarged(double width, double height, double scale) {
        assertThat(StageScale.of(width, height, script.snapshot())).isEqualTo(scale);
    }

    @Test
    void manyRowsComeBeforeLargeLetters() {
        script.topic("bills", Collections.nCopies(30, List.of(1)));

        assertThat(StageScale.of(1_920, 896, script.snapshot())).isEqualTo(1);
    }
}
