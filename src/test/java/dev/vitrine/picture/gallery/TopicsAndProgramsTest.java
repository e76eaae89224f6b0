package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.frames.topics.FlowLayout;
import dev.vitrine.picture.frames.topics.TestOverlay;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/// The picture by topics and programs. The stage of a laptop's window has 1334×630 units.
class TopicsAndProgramsTest {
    private static final String INSTANCE = "count-433e5478-8702-4b1d-9143-55130b2af072";
    private static final String REPARTITION = "count-STORE-0000000003-repartition";
    private static final String CHANGELOG = "count-STORE-0000000003-changelog";

    private final ClusterScript script = new ClusterScript();
    private final FlowLayout flow = new FlowLayout(34);
    private final Set<String> connected = new HashSet<>();
    private int correlationId;

    TopicsAndProgramsTest() {
        flow.setContents(new CannedRecords());
        script.nodes(3);
        script.controller(2, 1);
    }

    private void topic(String name, int partitions, int records) {
        script.topic(name, Collections.nCopies(partitions, List.of(1)));
        for (int number = 0; number < partitions; number++) {
            script.grow(name, number, records);
        }
    }

    private void request(String client, String api, String group, String... topics) {
        if (connected.add(client)) {
            script.connect(client, 1, "");
        }
        for (String topic : topics) {
            script.emit(
                    new Event.RequestReceived(
                            1,
                            script.nowMs(),
                            script.connection(client, 1),
                            Event.OUTSIDE,
                            client,
                            api,
                            12,
                            ++correlationId,
                            100,
                            "",
                            Map.of(topic, List.of(0)),
                            group,
                            List.of()));
        }
    }

    private void writes(String client, String... topics) {
        request(client, "Produce", "", topics);
    }

    private void reads(String client, String group, String... topics) {
        request(client, "OffsetCommit", group, topics);
        request(client, "Fetch", "", topics);
    }

    private Drawing draw(double width, double height) {
        Exhibit exhibit = Exhibit.of(() -> flow, "", "", script, null, width, height);
        return Canned.draw(flow, exhibit, null, width, height, Theme.LIGHT);
    }

    private Drawing draw() {
        return draw(1_334, 630);
    }

    @Test
    void groupWithAnEmptyIdIsNoProgram() {
        topic("orders", 1, 3);
        script.group(1, "", "classic", "Empty", 0, "", List.of());
        script.commit("", new TopicPartition("orders", 0), 2);

        assertThat(cards(draw(), "program")).isEmpty();
    }

    /// The texts of the cards of one kind, from left to right and from the top down.
    private static List<String> cards(Drawing drawing, String kind) {
        return drawing.elements().stream()
                .filter(element -> element.id().startsWith(kind + "-"))
                .sorted(
                        Comparator.<DrawnElement>comparingDouble(element -> element.bounds().x())
                                .thenComparingDouble(element -> element.bounds().y()))
                .map(DrawnElement::text)
                .toList();
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    private void wordCount() {
        for (String name : List.of("output", "input", CHANGELOG, REPARTITION)) {
            topic(name, 1, 8);
        }
        reads("console-consumer", "console-consumer-76613", "output");
        reads(INSTANCE + "-StreamThread-1-consumer", "count", "input", REPARTITION);
        request(INSTANCE + "-StateUpdater-1-restore-consumer", "Fetch", "", CHANGELOG);
        writes(INSTANCE + "-StreamThread-1-producer", REPARTITION, CHANGELOG, "output");
        writes("console-producer", "input");
    }

    @Test
    void streamsApplicationIsOneCardAndItsTopicsFollowTheRecords() {
        wordCount();

        Drawing drawing = draw();

        assertThat(cards(drawing, "program"))
                .containsExactly("console-producer", "count", "console-consumer");
        assertThat(cards(drawing, "topic"))
                .containsExactly("input", REPARTITION, CHANGELOG, "output");
        assertThat(element(drawing, "topic-" + REPARTITION).tip()).contains("equal keys meet");
        assertThat(element(drawing, "topic-" + CHANGELOG).tip()).contains("backup");
        assertThat(drawing.labels().stream().map(Shape.Label::text))
                .filteredOn(text -> text.equals("reads") || text.equals("writes"))
                .containsExactly("writes", "reads", "writes", "reads", "writes", "writes", "reads");
        assertThat(drawing.height()).as("it does not scroll").isEqualTo(630);
        assertThat(LayoutFaults.of(drawing, 1_334, 630, 1)).isEmpty();
    }

    @Test
    void topicsOfConnectComeAfterThoseOfTheUser() {
        for (String name : List.of("connect-offsets", "docker-connect-status", "orders")) {
            topic(name, 1, 2);
        }
        reads("worker", "workers", "connect-offsets");

        assertThat(cards(draw(), "topic"))
                .containsExactly("orders", "connect-offsets", "docker-connect-status");
    }

    @Test
    void arrowsPointWhereTheRecordsGo() {
        topic("orders", 1, 3);
        topic("bills", 1, 3);
        reads("billing-consumer", "g", "orders");
        writes("billing-producer", "bills");

        Drawing drawing = draw();

        Box orders = element(drawing, "topic-orders").bounds();
        Box program = element(drawing, "program-group-g").bounds();
        assertThat(cards(drawing, "program")).containsExactly("billing");
        assertThat(drawing.shapes())
                .filteredOn(Shape.Path.class::isInstance)
                .extracting(head -> ((Shape.Path) head).xs().get(1))
                .containsExactly(program.x() - 2, orders.right() + 2);
    }

    @Test
    void defaultClientIdsDoNotJoinProgramsButATransactionDoes() {
        topic("orders", 1, 3);
        topic("bills", 1, 3);
        reads("consumer-billing-1", "billing", "orders");
        writes("producer-1", "bills");
        assertThat(cards(draw(), "program")).containsExactly("producer-1", "billing");

        request("producer-1", "TxnOffsetCommit", "billing", "orders");

        assertThat(cards(draw(), "program")).containsExactly("billing");
    }

    @Test
    void writerStaysLongAfterItHasLeftAndIsNotTheNextClientOfItsName() {
        topic("orders", 1, 3);
        topic("bills", 1, 3);
        writes("rdkafka", "orders");
        script.emit(
                new Event.ClientDisconnected(1, script.nowMs(), script.connection("rdkafka", 1)));
        script.pass(2 * SnapshotLimits.GONE_CLIENT_KEPT_MS);
        script.grow("bills", 0, 1);

        assertThat(script.snapshot().clients()).isEmpty();
        connected.clear();
        reads("rdkafka", "", "bills");
        assertThat(draw().elements())
                .filteredOn(element -> element.role() == DrawnElement.Role.CLIENT)
                .extracting(DrawnElement::state)
                .containsExactly("GONE", "RUNNING");
    }

    @Test
    void committedOffsetStandsAtItsRecordAndClicksSelect() {
        topic("orders", 2, 5);
        script.consumer("cook", "orders", "kitchen");
        script.group(
                1,
                "kitchen",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("cook", "orders", 0, 1)));
        script.commit("kitchen", new TopicPartition("orders", 0), 2);

        Drawing drawing = draw();

        DrawnElement committed = element(drawing, "committed-orders-0-kitchen");
        DrawnElement cell = element(drawing, "cell-orders-0@1-2");
        assertThat(committed.text()).isEqualTo("committed 2");
        assertThat(element(drawing, "lag-orders-0-kitchen").text()).isEqualTo("lag 3");
        assertThat(committed.bounds().x())
                .isBetween(
                        element(drawing, "cell-orders-0@1-1").bounds().right(), cell.bounds().x());
        assertThat(element(drawing, "committed-orders-1-kitchen").text())
                .isEqualTo("nothing committed");
        assertThat(drawing.at(cell.bounds().centreX(), cell.bounds().centreY())).isEqualTo(cell);
        assertThat(cell.subject()).isEqualTo(new Subject.OfReplica("orders", 0, 1));
        assertThat(element(drawing, "partition-orders-1").subject())
                .isEqualTo(new Subject.OfPartition("orders", 1));
        assertThat(element(drawing, "program-group-kitchen").subject())
                .isEqualTo(new Subject.OfClient("cook"));
    }

    @Test
    void inAnExerciseAllOutsideClientsAreOneCardAndMarkedRecordsAreShown() {
        topic("orders", 1, 3);
        topic("bills", 1, 200);
        reads("consumer-billing-1", "billing", "orders");
        writes("producer-1", "bills");
        flow.setFindings(
                new TestOverlay(
                        new TestOverlay.OwnProgram(
                                "Your program", "python billing.py", "billing", "", true),
                        List.of(
                                new TestOverlay.Records(
                                        new TopicPartition("bills", 0),
                                        List.of(6L, 7L),
                                        "twice"))));

        Drawing drawing = draw();

        assertThat(cards(drawing, "program")).containsExactly("Your program");
        Box cell = element(drawing, "cell-bills-0@1-6").bounds();
        assertThat(element(drawing, "wrong-bills-0-0").bounds().x())
                .isBetween(cell.x(), cell.right());
    }

    @Test
    void groupOfAnExerciseIsThatOfItsProgramBeforeItConnects() {
        topic("orders", 1, 3);
        script.group(1, "billing", "classic", "Empty", 0, "", List.of());
        script.commit("billing", new TopicPartition("orders", 0), 0);
        assertThat(cards(draw(), "program")).containsExactly("billing");

        flow.setFindings(
                new TestOverlay(
                        new TestOverlay.OwnProgram("Your program", "", "billing", "", true),
                        List.of()));

        assertThat(cards(draw(), "program")).containsExactly("Your program");
    }

    /// Random programs between random topics have cycles, too.
    @ParameterizedTest
    @CsvSource({"1, 2, 1334, 630", "2, 5, 1052, 445", "3, 9, 600, 260", "4, 45, 1334, 630"})
    void nothingOverlapsWithCyclesManyTopicsAndLongNames(
            long seed, int topics, double width, double height) {
        Random random = new Random(seed);
        String name = "com.example.shop.orders-of-the-customers-in-europe-and-elsewhere.v";
        for (int i = 0; i < topics; i++) {
            topic(name + i, i == 0 ? 13 : 1 + random.nextInt(2), 1 + random.nextInt(40));
        }
        for (int i = 0; i < topics + 2; i++) {
            String client = "AVeryLongNameOfAProgramWithoutAnySeparator".repeat(1 + i % 3) + i;
            writes(client, name + random.nextInt(topics));
            if (i % 4 > 0) {
                reads(client, "group-" + i, name + random.nextInt(topics), name + i % topics);
            }
        }

        Drawing drawing = draw(width, height);

        assertThat(cards(drawing, "topic")).hasSize(Math.min(topics, 40));
        assertThat(LayoutFaults.of(drawing, width, height, 1)).isEmpty();
    }
}
