package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// Which clients get a card, and how its detail follows the room and the terms.
class ClientsOnTheStageTest {
    private static final double WIDTH = 1_280;
    private static final double HEIGHT = 700;
    private static final int PARTITIONS = 20;

    private ClusterScript script = new ClusterScript();
    private StageOptions options = StageOptions.EXPLORE;
    private @Nullable Subject selection;

    /// Consumers have cards with details in the picture of one partition.
    private boolean isOpened = true;

    ClientsOnTheStageTest() {
        script.nodes(3);
        script.controller(1, 1);
        script.topic("orders", Collections.nCopies(PARTITIONS, List.of(1)));
    }

    private void billing(GroupMember... members) {
        script.group(1, "billing", "classic", "Stable", 1, "range", List.of(members));
    }

    private void stop(String client) {
        script.emit(new Event.ConsumerStopping(Event.OUTSIDE, script.nowMs(), client));
        script.emit(new Event.ClientStopped(Event.OUTSIDE, script.nowMs(), client, Reason.NONE));
    }

    /// Also checks that nothing overlaps.
    private Drawing draw(double height) {
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        height,
                        0,
                        selection,
                        Theme.DARK.palette());
        Drawing drawing =
                Fx.on(() -> {
                    StageLayout stage = isOpened ? Exhibit.opened(null) : Stages.detailed();
                    stage.setOptions(options);
                    return stage.draw(input, new FontMeasure());
                });
        assertThat(LayoutFaults.of(drawing, WIDTH, height, 1)).isEmpty();
        return drawing;
    }

    private static Box box(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id).bounds();
    }

    private static Box label(Drawing drawing, String end) {
        return drawing.labels().stream()
                .filter(label -> label.text().endsWith(end))
                .findFirst()
                .orElseThrow()
                .box();
    }

    private static List<String> texts(Drawing drawing, String id) {
        Box card = box(drawing, id);
        return drawing.labels().stream()
                .filter(label -> card.contains(label.box()))
                .map(Shape.Label::text)
                .toList();
    }

    @Test
    void membersThatShareAClientIdHaveACardEach() {
        script.connect("console", 1, "apache-kafka-java");
        script.ask("console", 1, "Fetch", "orders-0");
        billing(
                new GroupMember("one", "console", "/127.0.0.1", Map.of("orders", List.of(0))),
                new GroupMember("two", "console", "/127.0.0.1", Map.of("orders", List.of(1))));

        Drawing drawing = draw(HEIGHT);

        assertThat(texts(drawing, "member-one"))
                .contains("console", "external", "orders-0")
                .doesNotContain("orders-1");
        assertThat(texts(drawing, "member-two"))
                .contains("console", "external", "orders-1")
                .doesNotContain("orders-0");
    }

    @Test
    void outsideClientsWithOneIdSayWhatTheyDoOnTheirSides() {
        script.connect("rdkafka", 1, "librdkafka 2.0.2");
        script.emit(
                new Event.RequestReceived(
                        1,
                        script.nowMs(),
                        script.connection("rdkafka", 1),
                        Event.OUTSIDE,
                        "rdkafka",
                        "Produce",
                        9,
                        1,
                        99,
                        "",
                        Map.of("orders", List.of(0)),
                        "",
                        List.of(),
                        new Event.Sender("", "", -1, "1")));
        script.emit(
                new Event.ResponseSent(
                        1,
                        script.nowMs(),
                        script.connection("rdkafka", 1),
                        Event.OUTSIDE,
                        "rdkafka",
                        "Produce",
                        1,
                        50,
                        0,
                        7,
                        "NONE"));
        script.connect("rdkafka", 1, "librdkafka 2.0.2");
        script.ask("rdkafka", 1, "Fetch", "orders-0");

        Drawing drawing = draw(HEIGHT);

        assertThat(box(drawing, "client-rdkafka").right()).isLessThan(WIDTH / 2);
        assertThat(texts(drawing, "client-rdkafka"))
                .contains(
                        "librdkafka 2.0.2", "writes orders", "wrote 7 · acks=1", "no transaction");
        assertThat(box(drawing, "client-rdkafka #2").x()).isGreaterThan(WIDTH / 2);
        assertThat(texts(drawing, "client-rdkafka #2"))
                .contains("reads orders", "no group", "has fetched 0");
    }

    @Test
    void runningGroupComesBeforeEmptyOnesAndKeepsItsDetails() {
        for (int run = 1; run <= 12; run++) {
            script.group(
                    1,
                    "an-earlier-run-of-the-lab-in-the-morning-" + run,
                    "classic",
                    "Empty",
                    2,
                    "",
                    List.of());
        }
        billing(ClusterScript.member("ann", "orders", 0));

        Drawing drawing = draw(HEIGHT);

        assertThat(texts(drawing, "member-ann-id")).contains("orders-0");
        String first = "group-an-earlier-run-of-the-lab-in-the-morning-1";
        assertThat(box(drawing, "group-billing").bottom()).isLessThan(box(drawing, first).y());
        assertThat(texts(drawing, first + "0")).anyMatch(text -> text.endsWith("…10"));
    }

    @Test
    void longTopicNamesShowHowTheyDiffer() {
        String stem = "streams-wordcount-" + "KSTREAM-AGGREGATE-STATE-STORE-".repeat(3);
        script = new ClusterScript();
        script.nodes(3);
        script.controller(1, 1);
        script.topic(stem + "changelog", List.of(List.of(1)));
        script.topic(stem + "repartition", List.of(List.of(2)));

        isOpened = false;
        assertThat(draw(HEIGHT).labels())
                .extracting(Shape.Label::text)
                .anyMatch(text -> text.endsWith("…changelog-0"))
                .anyMatch(text -> text.endsWith("…repartition-0"));
    }

    @Test
    void memberThatAlsoProducesIsOnBothSides() {
        script.producer("enricher", "orders", Map.of());
        billing(ClusterScript.member("enricher", "orders", 0));

        Drawing drawing = draw(HEIGHT);

        assertThat(box(drawing, "client-enricher").right()).isLessThan(WIDTH / 2);
        assertThat(box(drawing, "member-enricher-id").x()).isGreaterThan(WIDTH / 2);
    }

    @Test
    void memberThatHasEndedShowsItsPartitionsWhileItOwnsThem() {
        script.consumer("ann", "orders", "billing");
        billing(ClusterScript.member("ann", "orders", 0));
        stop("ann");
        assertThat(texts(draw(HEIGHT), "member-ann-id")).contains("left", "orders-0");

        billing();
        assertThat(texts(draw(HEIGHT), "client-ann")).contains("left").doesNotContain("orders-0");
    }

    @Test
    void groupHasAFrameWhileItsCoordinatorHasIt() {
        billing();
        assertThat(texts(draw(HEIGHT), "group-billing")).contains("group billing");

        script.consumer("ann", "orders", "billing");
        stop("ann");
        script.emit(new Event.GroupDeleted(1, script.nowMs(), "billing", Reason.NONE));
        assertThat(draw(HEIGHT).elements())
                .extracting(DrawnElement::id)
                .contains("client-ann")
                .doesNotContain("group-billing");
    }

    @Test
    void stateThatWouldCutTheNameStandsAboveIt() {
        String name = "billing-for-european-shops";
        script.group(1, name, "classic", "PreparingRebalance", 1, "range", List.of());

        Drawing drawing = draw(HEIGHT);

        assertThat(label(drawing, "REBALANCING").bottom()).isLessThan(label(drawing, name).y());
    }

    @Test
    void partitionsWithoutAChipAreCounted() {
        Integer[] all = IntStream.range(0, PARTITIONS).boxed().toArray(Integer[]::new);
        billing(ClusterScript.member("ann", "orders", all));

        List<String> texts = texts(draw(HEIGHT), "member-ann-id");

        long chips = texts.stream().filter(text -> text.startsWith("orders-")).count();
        assertThat(chips).isBetween(3L, 9L);
        assertThat(texts).endsWith("+" + (PARTITIONS - chips));
    }

    @Test
    void lowerStageShowsLessOfEachMember() {
        GroupMember[] members = new GroupMember[8];
        for (int i = 0; i < members.length; i++) {
            script.consumer("c" + i, "orders", "billing");
            members[i] = ClusterScript.member("c" + i, "orders", i);
        }
        billing(members);

        assertThat(texts(draw(900), "member-c0-id"))
                .containsExactly("c0", "has read 0", "orders-0");
        assertThat(texts(draw(700), "member-c0-id"))
                .containsExactly("c0", "has read 0", "orders-0");
        assertThat(box(draw(700), "member-c0-id").height())
                .isLessThan(box(draw(900), "member-c0-id").height());
        assertThat(texts(draw(520), "member-c0-id")).containsExactly("c0", "owns 1 · lag –");
    }

    @Test
    void selectedClientStaysWhenOthersAreLeftOut() {
        IntStream.range(0, 30).forEach(i -> script.producer("p" + i, "orders", Map.of()));
        assertThat(draw(HEIGHT).element("client-p29")).isNull();

        selection = new Subject.OfClient("p29");
        Drawing drawing = draw(HEIGHT);

        List<String> shown =
                drawing.elements().stream()
                        .filter(element -> element.role() == DrawnElement.Role.CLIENT)
                        .map(DrawnElement::text)
                        .toList();
        assertThat(shown).startsWith("p0", "p1").endsWith("p29");
        assertThat(drawing.labels())
                .extracting(Shape.Label::text)
                .contains("+ " + (30 - shown.size()) + " more");
    }

    @Test
    void producerKeepsItsPlaceWhileRecordsArePendingOrFail() {
        script.producer("shop", "orders", Map.of("acks", "all"));
        Box before = box(draw(HEIGHT), "client-shop");

        script.produced("shop", 30, 20, 3, 7);

        assertThat(box(draw(HEIGHT), "client-shop")).isEqualTo(before);
        assertThat(texts(draw(HEIGHT), "client-shop")).contains("3 failed");
    }

    @Test
    void freePlayWithFewTermsHasTheCardsOfALesson() {
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.produced("shop", 3, 3, 0, 0);
        options = new StageOptions(false, EnumSet.of(Term.RECORD), List.of());

        assertThat(texts(draw(HEIGHT), "client-shop"))
                .containsExactly("shop", "sends orders", "3 sent, 3 stored");
    }
}
