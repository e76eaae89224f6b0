package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/// The stage of a teacher's own lesson says nothing false, and keeps what the step is about.
final class ClassroomStageTest {
    private final ClusterScript script = new ClusterScript();
    private final StageLayout stage = Stages.detailed();

    ClassroomStageTest() {
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
    }

    private Drawing draw(double height, Subject... pointedOut) {
        return Fx.on(() ->
                stage.draw(
                        new DrawingInput(
                                script.snapshot(),
                                script.nowMs(),
                                1_000,
                                height,
                                0,
                                null,
                                RecordHighlight.NONE,
                                List.of(pointedOut),
                                Theme.DARK.palette(),
                                DrawingInput.NO_PULSE),
                        new FontMeasure()));
    }

    /// Fills the log, and returns what its cells read.
    private List<String> labels(int records, LongFunction<String> key, String content) {
        script.produced("shop", records, records, 0, 0);
        script.grow("orders", 0, records);
        stage.setContents(
                (RecordContents)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {RecordContents.class},
                                (_, method, values) ->
                                        method.getName().equals("row")
                                                ? row((long) values[1], key, content)
                                                : method.invoke(RecordContents.NONE, values)));
        Drawing drawing = draw(440);
        return drawing.elements().stream()
                .filter(each -> each.id().startsWith("cell-"))
                .map(cell -> label(drawing, cell.bounds()))
                .toList();
    }

    private static RecordRow row(long offset, LongFunction<String> key, String content) {
        RecordId id = new RecordId("shop", offset + 1);
        return new RecordRow(offset, 0, 0, key.apply(offset), id + content, "", "", -1, null, id);
    }

    private static String label(Drawing drawing, Box cell) {
        return drawing.labels().stream()
                .filter(each -> cell.contains(each.box().centreX(), each.box().centreY()))
                .map(Shape.Label::text)
                .findFirst()
                .orElse("");
    }

    @Test
    void recordsOfALongLogHaveTheirWholeNumbers() {
        script.producer("shop", "orders", Map.of());
        assertThat(labels(140, _ -> "", "")).endsWith("#138", "#139", "#140");
    }

    @Test
    void narrowestCellsHaveRoomForTwoDigits() {
        script.producer("shop", "orders", Map.of());
        assertThat(labels(48, _ -> "", "")).contains("#40", "#44", "#48");
    }

    @Test
    void recordsOfALongLogHaveTheirWholeKeys() {
        script.producer("shop", "orders", Map.of("keys", "Ann-0, Ann-1"));
        assertThat(labels(40, offset -> "Ann-" + offset % 2, "")).endsWith("Ann-0", "Ann-1");
    }

    @Test
    void keyThatHasNoRoomEndsWithAnEllipsis() {
        script.producer("shop", "orders", Map.of());
        assertThat(labels(20, _ -> "Isabella", "")).containsOnly("Isab…");
    }

    @Test
    void numberThatHasNoRoomIsLeftOutAsAWhole() {
        script.producer("shop", "orders", Map.of());
        assertThat(labels(20, _ -> "1234567", "")).containsOnly("…");
    }

    @Test
    void firstWordDoesNotEndInsideANumber() {
        script.producer("shop", "orders", Map.of());
        assertThat(labels(2, _ -> "", " 1,5 kg")).containsOnly("1,5");
    }

    @Test
    void closedProducersMakeRoomForTheOnesThatRun() {
        for (String name : List.of("hare", "tortoise", "lorry", "press")) {
            script.producer(name, "orders", Map.of("acks", "all"));
            script.produced(name, 12, 12, 0, 0);
        }
        for (String name : List.of("hare", "tortoise")) {
            script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), name, Reason.NONE));
        }
        Drawing drawing = draw(240, new Subject.OfPartition("orders", 0));
        assertThat(drawing.elements())
                .extracting(DrawnElement::id)
                .contains("client-lorry", "client-press");
    }

    @Test
    void logOfASelectedProducerIsNotDimmed() {
        script.producer("shop", "orders", Map.of());
        script.grow("orders", 0, 2);
        List<Shape> shapes = draw(440, new Subject.OfClient("shop")).shapes();
        assertThat(shapes.stream().dropWhile(each -> !(each instanceof Shape.Translucent)))
                .anyMatch(each ->
                        each instanceof Shape.Label label && label.text().equals("orders-0"));
    }

    private void parkAFetchWhileTimeStandsStill() {
        script.emit(new Event.TimeChanged(Event.OUTSIDE, script.nowMs(), true, 1));
        script.emit(
                new Event.FrameParked(
                        1, script.nowMs(), 1, 7, Event.OUTSIDE, 1, false, 1, 1, false, 80, -1));
    }

    @Test
    void framesThatOnlyWaitForTheStudentHaveNoSign() {
        parkAFetchWhileTimeStandsStill();
        assertThat(draw(440).elements())
                .extracting(DrawnElement::id)
                .noneMatch(id -> id.startsWith("frame"));
    }

    @Test
    void suchFramesGetNoSignBetweenTheEndOfThePauseAndTheirDelivery() {
        parkAFetchWhileTimeStandsStill();
        script.emit(new Event.TimeChanged(Event.OUTSIDE, script.nowMs(), false, 1));
        assertThat(draw(440).elements())
                .extracting(DrawnElement::id)
                .noneMatch(id -> id.startsWith("frame"));
    }

    @Test
    void frameThatAFaultHoldsKeepsItsSignWhileTheStudentReads() {
        script.emit(
                new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "hold FETCH clients->1"));
        parkAFetchWhileTimeStandsStill();
        assertThat(draw(440).elements())
                .extracting(DrawnElement::text)
                .contains("1 held up in the network");
    }
}
