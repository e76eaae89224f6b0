package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.frames.grid.GroupBar;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.offer.Dragged;
import dev.vitrine.ui.offer.Offers;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// In free play, things keep their places and colours, and each part has its own marks.
final class SteadyGridTest extends GridLesson {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    private final StageLayout stage = Stages.detailed();
    private @Nullable Subject selection;

    SteadyGridTest() {
        width = 1_366;
        height = 590;
        stage.setContents(records);
    }

    private Drawing explore() {
        stage.setOnPress(_ -> false);
        stage.setNarrow(width < 960);
        Drawing drawing =
                Fx.on(() ->
                        stage.draw(
                                new DrawingInput(
                                        script.snapshot(),
                                        script.nowMs(),
                                        width,
                                        height,
                                        0,
                                        selection,
                                        Theme.LIGHT.palette()),
                                new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, width, height, 1)).isEmpty();
        return drawing;
    }

    private Box box(String id) {
        return Objects.requireNonNull(explore().element(id), id).bounds();
    }

    private List<String> ids(String form) {
        return explore().elements().stream()
                .map(DrawnElement::id)
                .filter(id -> id.matches(form))
                .toList();
    }

    private void addGroup(String name, int committed) {
        script.consumer(name + "1", "orders", name, Map.of("isolation.level", "read_committed"));
        script.group(
                1,
                name,
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member(name + "1", "orders", 0, 1, 2)));
        IntStream.range(0, 3)
                .forEach(number ->
                        script.commit(name, new TopicPartition("orders", number), committed));
    }

    /// The rows from top to bottom or the groups from left to right, each with the colour of its
    /// name.
    private List<String> looks(String prefix) {
        Drawing drawing = explore();
        return drawing.elements().stream()
                .filter(each -> each.id().startsWith(prefix))
                .sorted(Comparator.comparingDouble(each -> each.bounds().x() + each.bounds().y()))
                .map(each ->
                        each.id()
                                + drawing.labels().stream()
                                        .filter(label ->
                                                each.bounds().inset(-1).contains(label.box()))
                                        .findFirst()
                                        .orElseThrow()
                                        .paint())
                .toList();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.of(40, 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void nothingChangesItsColourOrOrderWhenThingsAreAdded(long seed) {
        Random random = new Random(seed);
        List<String> kinds =
                new ArrayList<>(List.of("topic", "topic", "topic", "group", "group", "partition"));
        Collections.shuffle(kinds, random);
        for (int i = 0; i < kinds.size(); i++) {
            List<String> rows = looks("row-");
            List<String> groups = looks("group-");
            String name = (char) ('a' + random.nextInt(26)) + "thing" + i;
            switch (kinds.get(i)) {
                case "topic" ->
                        script.topic(
                                name, Collections.nCopies(random.nextInt(1, 4), List.of(1, 2)));
                case "group" -> addGroup(name, random.nextInt(11));
                default -> script.partitionCreated("orders", 3, List.of(1, 2, 3), 0);
            }

            assertThat(looks("row-")).containsSubsequence(rows);
            assertThat(looks("group-")).containsSubsequence(groups);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void threeGroupsWithATransactionOverlapNowhere(long seed) {
        Random random = new Random(seed);
        addGroup("audit", random.nextInt(11));
        addGroup("billing", random.nextInt(11));
        int open = random.nextInt(1, 1 << random.nextInt(2, 12));
        script.grow("orders", 0, open);
        script.emit(
                new Event.LogTransactionChanged(
                        1,
                        script.nowMs(),
                        "orders",
                        0,
                        new Event.LogTransaction(7, 10, -1, false)));
        selection = random.nextBoolean() ? null : new Subject.OfGroup("audit");

        assertThat(ids("bar-orders.*")).hasSize(9);
        assertThat(bar("audit").end() - bar("audit").heldFrom()).isEqualTo(open);
        assertThat(bar("kitchen").unread()).isEqualTo(open);
        assertThat(bar("kitchen").span())
                .isEqualTo(bar("audit").span())
                .isGreaterThanOrEqualTo(open);
    }

    private GroupBar bar(String group) {
        return (GroupBar) explore().element("bar-orders-0-" + group).value();
    }

    @Test
    void logHasTheFlagOfTheOnlyGroupOrOfTheSelectedOne() {
        assertThat(ids("committed-orders-0.*")).containsExactly("committed-orders-0-kitchen");
        addGroup("audit", 9);
        assertThat(ids("committed-orders-0.*")).isEmpty();
        selection = new Subject.OfGroup("audit");
        assertThat(ids("committed-orders-0.*")).containsExactly("committed-orders-0-audit");
    }

    @Test
    void committedOffsetIsDraggedAlongItsBar() {
        Drawing drawing = explore();
        Box box = box("bar-orders-0-kitchen");

        Dragged dragged =
                Dragged.at(drawing, bar("kitchen").x(box, 10), box.centreY()).orElseThrow();

        assertThat(
                        dragged.over(
                                        drawing,
                                        bar("kitchen").x(box, 4),
                                        box.centreY(),
                                        new Offers(script.snapshot(), null))
                                .orElseThrow()
                                .offer()
                                .text())
                .containsPattern("\\b4\\b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Metadata", "Produce"})
    void visitorMovesNothing(String api) {
        List<String> things = List.of("client-shop", "broker-3", "group-kitchen");
        List<Box> before = things.stream().map(this::box).toList();

        script.connect("kcat", 1, "librdkafka");
        script.ask("kcat", 1, api, "orders-0");

        assertThat(things.stream().map(this::box)).isEqualTo(before);
        assertThat(ids("client-kcat")).hasSize(1);
    }

    @Test
    void aReaderWithoutAGroupStandsRightOfTheBrokers() {
        script.connect("kcat", 1, "librdkafka");
        script.ask("kcat", 1, "Fetch", "orders-0");

        assertThat(ids("client-kcat")).hasSize(1);
        assertThat(box(ids("client-kcat").getFirst()).x()).isGreaterThan(box("broker-3").right());
    }

    @ParameterizedTest
    @ValueSource(ints = {700, 1_100, 1_366, 1_920})
    void restartIsWhereKillWas(int stageWidth) {
        width = stageWidth;
        Box kill = box("kill-2");
        script.end(2, Event.Ending.KILLED);
        assertThat(box("restart-2")).isEqualTo(kill);
    }

    @Test
    void rowIsWholeInANarrowWindow() {
        width = 700;
        assertThat(
                        Stream.of("client-shop", "replica-orders-2@3", "bar-orders-2-kitchen")
                                .map(this::box))
                .allMatch(new Box(0, 0, width, height)::contains)
                .isSortedAccordingTo(Comparator.comparingDouble(Box::x));
    }

    @Test
    void pileBeginsAfterTheNormalWayAndGrowsUpToEighteen() {
        pending(3, FIRST.partition());
        assertThat(ids(".*pile.*")).isEmpty();
        List<Double> areas = new ArrayList<>();
        for (int records : List.of(3, 11, 18, 164)) {
            pending(records, FIRST.partition());
            later();
            areas.add(box("cells-pile-orders-0").area());
        }

        assertThat(areas.subList(0, 3))
                .isSorted()
                .doesNotHaveDuplicates()
                .endsWith(areas.getLast());
        assertThat(explore().element("pile-orders-0").text()).isEqualTo("164 pending");
    }

    @Test
    void producerWithoutMetadataIsBlocked() {
        pending(1, Event.PendingRecords.UNKNOWN);
        later();
        assertThat(explore().element("state-client-shop").text()).isEqualTo("blocked");
    }

    private void pending(int records, int partition) {
        script.emit(
                new Event.ProducerProgressed(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "shop",
                        records,
                        0,
                        0,
                        records,
                        List.of(),
                        List.of(),
                        0,
                        List.of(
                                new Event.PendingRecords(
                                        "orders", partition, records, script.nowMs())),
                        false));
    }

    private void later() {
        script.pass(1_000).grow("orders", 1, 1);
    }

    @Test
    void partitionsKeepTheColoursOfTheirLesson() {
        script.topic("meals", List.of(List.of(1, 2), List.of(2, 3)));
        playChapterWithoutBrokers();
        StageLayout lesson = Stages.detailed();
        lesson.setNeeds(needs);
        lesson.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        stage.keepHuesOf(lesson);
        Function<Drawing, List<Paint>> colours =
                drawing ->
                        drawing.labels().stream()
                                .filter(each -> each.text().matches("(orders|meals)-."))
                                .map(Shape.Label::paint)
                                .toList();

        List<Paint> inLesson =
                colours.apply(
                        Canned.draw(
                                lesson,
                                Exhibit.of(() -> lesson, "", "", script, null, width, height),
                                width,
                                height));

        assertThat(colours.apply(explore())).hasSize(5).isEqualTo(inLesson);
    }

    @Test
    void cutOfOnePairHasBarsOnlyOnItsWires() {
        script.emit(new Event.FaultInjected(Event.OUTSIDE, script.nowMs(), "cut 1 2"));

        assertThat(ids("copy-bar.*")).containsExactly("copy-bar-orders-0@2", "copy-bar-orders-1@1");
        assertThat(explore().element("cut-1").text()).isEqualTo("cut from 2");
        assertThat(
                        Stream.of(1, 2, 3)
                                .map(node ->
                                        ((StageButton.Offer)
                                                        explore().element("plug-" + node).value())
                                                .id()))
                .containsExactly("reconnect", "reconnect", "cut-from-brokers");
    }
}
