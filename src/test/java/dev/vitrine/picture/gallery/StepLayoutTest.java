package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ChapterNeeds;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// What a step does not need leaves the stage, and the rest moves into its room.
final class StepLayoutTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;
    private static final Subject ORDERS = new Subject.OfTopic("orders");
    private static final Subject BILLS = new Subject.OfTopic("bills");
    private static final Subject SHOP = new Subject.OfClient("shop");
    private static final Subject TILL = new Subject.OfClient("till");

    private final ClusterScript script = new ClusterScript();
    private final StageLayout stage = Stages.detailed();
    private double travelMs = DrawingInput.TRAVEL_MS;

    StepLayoutTest() {
        script.nodes(3);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.topic("bills", List.of(List.of(2, 3)));
        script.grow("orders", 0, 4);
        script.grow("bills", 0, 4);
        script.producer("shop", "orders", Map.of());
        script.producer("till", "bills", Map.of());
        stage.setContents(new CannedRecords());
        stage.setOptions(
                new StageOptions(
                        true,
                        EnumSet.of(Term.OFFSET, Term.PARTITION, Term.LEADER, Term.REPLICA),
                        List.of()));
    }

    private void needs(Subject... things) {
        stage.setNeeds(
                new StepNeeds(
                        List.of(),
                        Set.of(things),
                        Set.of(),
                        false,
                        false,
                        ChapterNeeds.of(Lesson.Picture.CARDS)));
    }

    private Drawing at(long frameMs) {
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        HEIGHT,
                        travelMs,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.DARK.palette(),
                        frameMs);
        return Fx.on(() -> stage.draw(input, new FontMeasure()));
    }

    private Drawing still() {
        Drawing drawing = at(DrawingInput.NO_PULSE);
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing;
    }

    private static Box box(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id).bounds();
    }

    private static Box label(Drawing drawing, String text) {
        return drawing.labels().stream()
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow()
                .box();
    }

    private List<String> ids() {
        return still().elements().stream().map(DrawnElement::id).toList();
    }

    private List<String> texts() {
        return still().labels().stream().map(Shape.Label::text).toList();
    }

    @Test
    void aTopicThatTheStepDoesNotNeedLeavesWithItsClients() {
        needs(SHOP);
        assertThat(ids())
                .contains("replica-orders-0@2", "client-shop")
                .doesNotContain("replica-bills-0@2", "client-till");
        assertThat(texts()).contains("not shown: bills");
        assertThat(box(still(), "cell-orders-0@2-0").height()).isGreaterThan(28);
    }

    @Test
    void aBrokerWithoutALogOnTheStageIsSlim() {
        needs(BILLS);
        assertThat(box(still(), "broker-1").height()).isLessThan(44);
        assertThat(box(still(), "cell-bills-0@2-0").height()).isGreaterThan(44);
        assertThat(texts()).contains("only other topics").doesNotContain("no partitions");
    }

    @Test
    void cellsKeepTheirNamesOnThreeBrokersWithTwoRowsEach() {
        needs(ORDERS, BILLS);
        assertThat(box(still(), "cell-bills-0@3-3").width()).isGreaterThan(40);
        assertThat(box(still(), "cell-bills-0@3-3").height()).isGreaterThan(28);
        assertThat(texts()).contains("Ann");
    }

    @Test
    void aTopicStaysBetweenTwoStepsThatNeedIt() {
        stage.setNeeds(
                new StepNeeds(
                        List.of(Set.of(TILL)),
                        Set.of(ORDERS),
                        Set.of(BILLS),
                        false,
                        false,
                        ChapterNeeds.of(Lesson.Picture.CARDS)));
        assertThat(ids()).contains("replica-bills-0@2");
    }

    @Test
    void aStepThatNamesNoTopicKeepsThoseOfTheStepBefore() {
        Set<Subject> broker = Set.of(new Subject.OfNode(2));
        stage.setNeeds(
                new StepNeeds(
                        List.of(Set.of(ORDERS), Set.of(BILLS)),
                        broker,
                        Set.of(),
                        false,
                        false,
                        ChapterNeeds.of(Lesson.Picture.CARDS)));
        assertThat(ids()).contains("replica-bills-0@2").doesNotContain("replica-orders-0@2");
        stage.setNeeds(
                new StepNeeds(
                        List.of(),
                        broker,
                        Set.of(),
                        false,
                        false,
                        ChapterNeeds.of(Lesson.Picture.CARDS)));
        assertThat(ids()).contains("replica-bills-0@2", "replica-orders-0@2");
    }

    @Test
    void aClosedClientStaysOnlyWhileItIsNeeded() {
        script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), "shop", Reason.NONE));
        needs(SHOP);
        assertThat(ids()).contains("client-shop");
        needs(ORDERS);
        assertThat(ids()).doesNotContain("client-shop");
        stage.setNeeds(null);
        assertThat(ids()).contains("client-shop");
    }

    @Test
    void noCardMovesWhenALaneComes() {
        stage.setNeeds(
                new StepNeeds(
                        List.of(),
                        Set.of(SHOP),
                        Set.of(),
                        false,
                        true,
                        ChapterNeeds.of(Lesson.Picture.CARDS)));
        Box before = box(still(), "broker-1");
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "cut shop 1"));
        assertThat(ids()).contains("barrier-shop@1");
        assertThat(box(still(), "broker-1")).isEqualTo(before);
    }

    @Test
    void aStepNeedsWhatItsTextsAndActionsName(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("needs.json");
        Files.writeString(
                file,
                """
                {"title": "Needs", "summary": "Two topics.",
                 "topology": {"brokers": 1, "topics": [{"name": "orders"}, {"name": "bills"}],
                   "producers": [{"name": "shop", "topic": "orders"},
                                 {"name": "till", "topic": "bills"}]},
                 "chapters": [
                   {"title": "One", "steps": [
                     {"narrate": "The [shop](shop) is there."},
                     {"narrate": "Look at [the orders](orders).",
                      "act": [{"send": {"producer": "till", "records": 1}}, {"stopClient": "shop"}]},
                     {"narrate": "The [bills](bills) wait.",
                      "act": [{"fault": "hold PRODUCE clients->leader(bills-0)"}]}]},
                   {"title": "Two", "steps": [{"narrate": "All [are closed](state)."}]}]}
                """);
        Lesson lesson = new LessonLibrary(folder, LessonLibrary.ENGLISH).read(file);
        StepNeeds needs = StepNeeds.of(lesson, 0, 1);
        assertThat(needs)
                .isEqualTo(
                        new StepNeeds(
                                List.of(Set.of(SHOP)),
                                Set.of(ORDERS, TILL),
                                Set.of(BILLS),
                                false,
                                true,
                                needs.chapterNeeds()));
        assertThat(needs.chapterNeeds().logs().records()).isEqualTo(Map.of("bills", 1L));
        assertThat(needs.chapterNeeds().references()).hasSize(3);
        StepNeeds last = StepNeeds.of(lesson, 1, 0);
        assertThat(last)
                .isEqualTo(
                        new StepNeeds(
                                List.of(), Set.of(), Set.of(), true, false, last.chapterNeeds()));

        assertThat(last.chapterNeeds().producers())
                .extracting(ProducerPlan::name)
                .containsExactly("till");
    }

    @Test
    void cardsAndTheirWordsMoveToTheNewLayout() {
        needs(ORDERS);
        Drawing before = at(1_000);
        needs(BILLS);
        assertThat(box(at(2_000), "broker-2")).isEqualTo(box(before, "broker-2"));
        assertThat(stage.isMoving()).isTrue();
        Drawing between = at(2_170);
        Drawing after = at(2_450);
        assertThat(stage.isMoving()).isFalse();
        assertThat(after).isEqualTo(still());
        assertThat(box(between, "broker-2").y())
                .isStrictlyBetween(box(after, "broker-2").y(), box(before, "broker-2").y());
        assertThat(label(between, "Broker 2").y())
                .isStrictlyBetween(label(after, "Broker 2").y(), label(before, "Broker 2").y());
    }

    @Test
    void whatLeavesFadesOutBeforeWhatComesFadesIn() {
        needs(ORDERS);
        at(1_000);
        needs(BILLS);
        at(2_000);
        assertThat(fading(at(2_050))).contains("shop").doesNotContain("till");
        assertThat(fading(at(2_400))).contains("till").doesNotContain("shop");
    }

    private static List<String> fading(Drawing drawing) {
        List<Shape> fading =
                drawing.shapes().stream().filter(Shape.Translucent.class::isInstance).toList();
        return new Drawing(0, 0, LayoutFaults.flat(fading), List.of())
                .labels().stream().map(Shape.Label::text).toList();
    }

    @Test
    void nothingIsDrawnAgainWhileNothingMoves() {
        needs(ORDERS);
        at(1_000);
        needs(ORDERS, SHOP);
        Drawing drawn = at(2_000);
        assertThat(stage.isMoving()).isFalse();
        assertThat(at(2_100)).isSameAs(drawn);
    }

    @Test
    void withReducedMotionOrAFrozenPictureTheNewLayoutIsThereAtOnce() {
        needs(ORDERS);
        at(1_000);
        stage.setFrozen(true);
        needs(BILLS);
        assertThat(at(1_000)).isEqualTo(still());
        stage.setFrozen(false);
        travelMs = 0;
        needs(ORDERS);
        assertThat(at(2_000)).isEqualTo(still());
        assertThat(stage.isMoving()).isFalse();
    }
}
