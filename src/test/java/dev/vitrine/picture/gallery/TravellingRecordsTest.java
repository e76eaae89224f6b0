package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.PlayedStage;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.details.logs.StageRecords;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// In a lesson a record travels as a cell with its name, and an answer as a word.
final class TravellingRecordsTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    private final ClusterScript script = new ClusterScript();
    private final StageLayout stage = Stages.detailed();

    @AutoClose private final PlayedStage played = new PlayedStage(stage);

    @Test
    void recordHasItsNameBeforeTheLogShowsIt() {
        script.nodes(2);
        script.topic("orders", List.of(List.of(1, 2)));
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.connect("shop", 1, "java");
        script.grow("orders", 0, 2);
        script.produced("shop", 2, 2, 0, 0);
        Snapshot before = script.snapshot();
        script.ask("shop", 1, "Produce", "orders-0");
        script.grow("orders", 0, 1);
        script.answer("shop", 1, "Produce", "NONE");
        script.produced("shop", 3, 3, 0, 0);
        Snapshot after = script.snapshot();
        AtomicLong nanos = new AtomicLong();
        played.setContents(
                new StageRecords(
                        new CannedLogs(after, 0, Set.of(), -1),
                        () -> nanos.addAndGet(SECOND_NANOS)));
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        draw(before, 0);
        draw(after, 100);

        long half = 100 + RecordFlow.TRAVEL_MS / 2;
        Drawing sent = draw(after, half);
        Drawing arriving = draw(after, 99 + RecordFlow.TRAVEL_MS);
        Drawing copied = draw(after, half + RecordFlow.TRAVEL_MS);
        Drawing answered = draw(after, half + 2 * RecordFlow.TRAVEL_MS);

        DrawnElement way = Objects.requireNonNull(arriving.element("way-SEND-orders-0-3@1"));
        assertThat(way.text()).isEqualTo("orders-0 2 to 2");
        assertThat(way.bounds().right())
                .isLessThanOrEqualTo(
                        Objects.requireNonNull(arriving.element("broker-1")).bounds().x() + 1);
        assertThat(cell(sent)).isNull();
        String name = Objects.requireNonNull(cell(copied)).text();
        assertThat(name).isNotEmpty();
        assertThat(texts(sent, "way-SEND-orders-0-3@1")).containsExactly(name);
        assertThat(texts(copied, "way-COPY-orders-0-3@2")).contains(name);
        assertThat(texts(answered, "way-ANSWER-orders-0--1@1")).containsExactly("stored");
        assertThat(answered.element("answer-shop")).isNull();
        assertThat(draw(after, 10_000).element("answer-shop")).isNotNull();
    }

    @Test
    void deletedRecordDoesNotTravelWithTheNewOneAtItsOffset() {
        script.nodes(2);
        script.topic("orders", List.of(List.of(1, 2)));
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.connect("shop", 1, "java");
        script.grow("orders", 0, 2);
        script.append(1, "orders", 0, 2, 2, 0);
        script.emit(new Event.LogTruncated(1, script.nowMs(), "orders", 0, 2, 3));
        Snapshot before = script.snapshot();
        script.ask("shop", 1, "Produce", "orders-0");
        List.of(1, 2).forEach(node -> script.append(node, "orders", 0, 2, 2, 0));
        played.setContents(new CannedRecords());
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        draw(before, 0);
        draw(script.snapshot(), 100);

        Drawing copied = draw(script.snapshot(), 100 + RecordFlow.TRAVEL_MS * 3 / 2);

        assertThat(copied.element("cut-orders-0@1-2")).isNotNull();
        Box cell = Objects.requireNonNull(cell(copied)).bounds();
        Box way = Objects.requireNonNull(copied.element("way-COPY-orders-0-3@2")).bounds();
        assertThat(way.area()).isCloseTo(cell.area(), within(1.0));
    }

    @Test
    void eachRecordTravelsFromItsOwnProducerAndAMarkerFromNone() {
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
        for (String name : List.of("shop", "app")) {
            script.producer(name, "orders", Map.of("acks", "all"));
            script.connect(name, 1, "java");
        }
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        draw(script.snapshot(), 0);
        script.ask("shop", 1, "Produce", "orders-0");
        script.grow("orders", 0, 2);
        script.ask("app", 1, "Produce", "orders-0");
        script.grow("orders", 0, 1);
        script.grow("orders", 0, 1);

        draw(script.snapshot(), 100);

        assertThat(played.frame().transfers())
                .extracting(way -> way.client() + " " + way.from() + " to " + way.to())
                .containsExactly("shop 0 to 2", "app 2 to 3");
    }

    @Test
    void answerComesFromTheBrokerThatGaveIt() {
        script.nodes(2);
        script.topic("orders", List.of(List.of(1), List.of(2)));
        for (String name : List.of("shop", "app")) {
            script.producer(name, "orders", Map.of("acks", "all"));
            script.connect(name, 1, "java");
            script.connect(name, 2, "java");
        }
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        draw(script.snapshot(), 0);
        script.ask("app", 1, "Produce", "orders-0");
        script.grow("orders", 0, 1);
        script.ask("shop", 2, "Produce", "orders-1");
        script.grow("orders", 1, 1);
        script.answer("shop", 2, "Produce", "NONE");
        script.produced("shop", 1, 1, 0, 0);

        draw(script.snapshot(), 100);

        assertThat(played.frame().transfers())
                .filteredOn(way -> way.kind() == RecordFlow.Kind.ANSWER)
                .extracting(RecordFlow.Transfer::node)
                .containsExactly(2);
    }

    @Test
    void tickAppearsWhenItsRecordHasArrived() {
        kitchenHasFetchedThreeOrders();
        assertThat(ticks(draw(script.snapshot(), 0))).as("before the report").isZero();

        script.consumed("ann", 3);

        assertThat(ticks(draw(script.snapshot(), 100))).as("on the way").isZero();
        assertThat(ticks(draw(script.snapshot(), 100 + RecordFlow.TRAVEL_MS))).isEqualTo(3);
    }

    @Test
    void rowAppearsInTheDatabaseWhenItsRecordHasArrived() {
        kitchenHasFetchedThreeOrders();
        script.consumed("ann", 0);
        tableHas(0);
        draw(script.snapshot(), 0);
        tableHas(3);
        script.consumed("ann", 3);

        draw(script.snapshot(), 100);
        assertThat(shownRows()).isZero();

        draw(script.snapshot(), 100 + RecordFlow.TRAVEL_MS);
        assertThat(shownRows()).isEqualTo(3);
    }

    private void tableHas(long rows) {
        script.emit(
                new Event.TableChanged(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "guests",
                        "ann",
                        false,
                        false,
                        rows,
                        0,
                        List.of()));
    }

    private long shownRows() {
        return played.frame().snapshot().diagnostics().tables().getFirst().rows();
    }

    @Test
    void ticksStayWhenTheConsumerStartsAgain() {
        kitchenHasFetchedThreeOrders();
        script.consumed("ann", 3);
        script.emit(
                new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), "ann", Reason.NONE, true));
        script.consumer("ann", "orders", "kitchen");

        assertThat(ticks(draw(script.snapshot(), 0))).isEqualTo(3);
    }

    @Test
    void nothingTravelsFromABrokerThatTheStudentHasKilled() {
        kitchenHasFetchedThreeOrders();
        draw(script.snapshot(), 0);
        script.consumed("ann", 3);
        played.playback().act();
        draw(script.snapshot(), 100);
        assertThat(played.frame().transfers()).hasSize(1);

        script.end(1, Event.Ending.KILLED);
        Snapshot killed = script.snapshot();

        draw(killed, 200);

        assertThat(played.frame().snapshot()).isSameAs(killed);
        assertThat(played.frame().transfers()).isEmpty();
    }

    @Test
    void aBrokerThatTheLessonKillsDiesAfterItsRecordsHaveArrived() {
        kitchenHasFetchedThreeOrders();
        draw(script.snapshot(), 0);
        script.consumed("ann", 3);
        draw(script.snapshot(), 100);
        long arrivesMs = played.frame().transfers().getFirst().arrivesMs();
        script.end(1, Event.Ending.KILLED);
        Snapshot killed = script.snapshot();

        draw(killed, 200);
        assertThat(played.frame().snapshot().nodes()).allMatch(Snapshot.NodeView::isUp);
        draw(killed, arrivesMs);
        assertThat(played.frame().snapshot().nodes()).noneMatch(Snapshot.NodeView::isUp);
    }

    /// The ledger knows the reads, but the consumer has not reported them yet.
    private void kitchenHasFetchedThreeOrders() {
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
        script.grow("orders", 0, 3);
        script.consumer("ann", "orders", "kitchen");
        script.connect("ann", 1, "java");
        List<Event.GroupMember> members = List.of(ClusterScript.member("ann", "orders", 0));
        script.group(1, "kitchen", "classic", "Stable", 1, "range", members);
        script.ask("ann", 1, "Fetch", "orders-0");
        script.answer("ann", 1, "Fetch", "NONE");
        played.setContents(new CannedRecords().reads("kitchen", "ann", 3));
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 5})
    void groupNeitherWaitsForNorCommitsRecordsOnTheirWay(long committed) {
        TopicPartition id = new TopicPartition("orders", 0);
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.connect("shop", 1, "java");
        script.group(
                1,
                "kitchen",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("ann", "orders", 0)));
        script.grow("orders", 0, 2);
        script.commit("kitchen", id, 2);
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        draw(script.snapshot(), 0);
        script.ask("shop", 1, "Produce", "orders-0");
        script.grow("orders", 0, 3);
        script.commit("kitchen", id, committed);

        draw(script.snapshot(), 100);
        assertThat(List.of(lag().committed(), lag().lag())).containsExactly(2L, 0L);

        draw(script.snapshot(), 100 + RecordFlow.TRAVEL_MS);
        assertThat(List.of(lag().committed(), lag().lag()))
                .containsExactly(committed, 5 - committed);
    }

    private Snapshot.Lag lag() {
        return played.frame().snapshot().groups().getFirst().lags().getFirst();
    }

    private static long ticks(Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.value() instanceof SignMeaning it && it.sign() == Sign.READ)
                .count();
    }

    /// The new record in the leader's log.
    private static @Nullable DrawnElement cell(Drawing drawing) {
        return drawing.element("cell-orders-0@1-2");
    }

    private static List<String> texts(Drawing drawing, String id) {
        Box box = Objects.requireNonNull(drawing.element(id), id).bounds();
        return drawing.labels().stream()
                .filter(label -> box.contains(label.box()))
                .map(Shape.Label::text)
                .toList();
    }

    private Drawing draw(Snapshot snapshot, long frameMs) {
        DrawingInput input =
                new DrawingInput(
                        snapshot,
                        snapshot.atMs(),
                        1_150,
                        440,
                        DrawingInput.TRAVEL_MS,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        frameMs);
        return Fx.on(() -> played.draw(input, new FontMeasure()));
    }
}
