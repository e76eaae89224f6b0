package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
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
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The signs of controllers, racks, addresses and new topics. Brokers 1 and 2 are in the cellar and
/// broker 3 is in the office. Of the controllers 4, 5 and 6 the first is active.
final class ClusterSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;
    private static final int PORT = 9_090;

    private final ClusterScript script = new ClusterScript();
    private final Set<Term> terms = EnumSet.complementOf(EnumSet.of(Term.INTERNAL_TOPIC));
    private final List<Reference> references = new ArrayList<>();

    @BeforeEach
    void sixNodes() {
        for (int node = 1; node <= 3; node++) {
            String rack = node == 3 ? "office" : "cellar";
            script.emit(
                    new Event.NodeStarted(node, script.nowMs(), true, false, PORT + node, 0, rack));
        }
        for (int node = 4; node <= 6; node++) {
            script.emit(
                    new Event.NodeStarted(node, script.nowMs(), false, true, 0, PORT + node, ""));
        }
        script.controller(4, 1);
        script.topic("orders", List.of(List.of(1, 2)));
        script.grow("orders", 0, 2);
    }

    private Drawing draw(StageOptions options, double width) {
        StageLayout stage = Stages.detailed();
        stage.setContents(new CannedRecords());
        stage.setOptions(options);
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        width,
                        HEIGHT,
                        0,
                        null,
                        Theme.LIGHT.palette());
        Drawing drawing = Fx.on(() -> stage.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, width, HEIGHT, 1)).isEmpty();
        return drawing;
    }

    private StageOptions lesson() {
        return new StageOptions(true, terms, List.of(), List.copyOf(references), null);
    }

    private void referTo(Sign sign) {
        references.add(new Reference("", "it", "", false, sign.word(), sign, List.of(), null));
    }

    private List<String> signs(Sign sign) {
        return draw(lesson(), WIDTH).elements().stream()
                .filter(each ->
                        each.value() instanceof SignMeaning meaning && meaning.sign() == sign)
                .map(DrawnElement::text)
                .toList();
    }

    private static Box box(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id).bounds();
    }

    private void askForTopic(int fromNode, String topic) {
        script.emit(
                new Event.RequestReceived(
                        3,
                        script.nowMs(),
                        99,
                        fromNode,
                        "vitrine.admin",
                        "CreateTopics",
                        7,
                        1,
                        80,
                        topic,
                        Map.of(),
                        "",
                        List.of(topic)));
    }

    private void loseMajority() {
        script.end(4, Event.Ending.KILLED);
        script.end(5, Event.Ending.KILLED);
    }

    @ParameterizedTest
    @CsvSource({"true, 1150", "true, 850", "false, 1150", "false, 610"})
    void controllersAreInAFrameAboveTheBrokers(boolean isLesson, double width) {
        Drawing drawing = draw(isLesson ? lesson() : StageOptions.EXPLORE, width);

        Box frame = box(drawing, "majority");
        for (int node = 1; node <= 3; node++) {
            assertThat(box(drawing, "broker-" + node).y()).isGreaterThan(frame.bottom());
            assertThat(frame.contains(box(drawing, "broker-" + (node + 3)))).isTrue();
        }
    }

    @Test
    void frameCountsTheControllersThatWork() {
        script.end(6, Event.Ending.KILLED);
        assertThat(signs(Sign.MAJORITY)).containsExactly("2 of 3 controllers run: a majority");
        assertThat(signs(Sign.ACTIVE_CONTROLLER)).containsExactly("active");
        assertThat(signs(Sign.STANDBY)).containsExactly("standby");

        script.emit(new Event.NodePaused(5, script.nowMs(), true));
        assertThat(signs(Sign.MAJORITY)).containsExactly("1 of 3 controllers runs: no majority");
    }

    @Test
    void stepAboutOtherThingsShowsControllersOnlyWithoutAMajority() {
        referTo(Sign.LEADER);
        assertThat(signs(Sign.MAJORITY)).isEmpty();

        loseMajority();
        assertThat(signs(Sign.MAJORITY))
                .containsExactly("1 of 3 controllers runs: no majority, so none is active");
    }

    @Test
    void changesWaitOnlyWithoutAMajority() {
        askForTopic(Event.OUTSIDE, "returns");
        script.end(1, Event.Ending.KILLED);
        assertThat(signs(Sign.WAITING_CHANGE)).isEmpty();

        loseMajority();
        assertThat(signs(Sign.WAITING_CHANGE))
                .containsExactly(
                        "new topic “returns”", "too few controllers: orders-0 gets no new leader");
    }

    @Test
    void leaderStoresWithoutAControllerOnlyWhileTheMajorityIsLost() {
        referTo(Sign.WITHOUT_CONTROLLER);
        assertThat(signs(Sign.WITHOUT_CONTROLLER)).isEmpty();

        loseMajority();
        assertThat(signs(Sign.WITHOUT_CONTROLLER)).hasSize(1);
    }

    @Test
    void refusedTopicDoesNotWait() {
        askForTopic(Event.OUTSIDE, "returns");
        script.emit(
                new Event.ResponseSent(
                        3,
                        script.nowMs(),
                        99,
                        Event.OUTSIDE,
                        "vitrine.admin",
                        "CreateTopics",
                        1,
                        40,
                        0,
                        "INVALID_CONFIG"));
        loseMajority();

        assertThat(signs(Sign.WAITING_CHANGE)).isEmpty();
    }

    @Test
    void firstRequestTellsWhoCreatedATopic() {
        referTo(Sign.NEW_TOPIC);
        askForTopic(Event.OUTSIDE, "returns");
        askForTopic(2, "returns");
        askForTopic(2, "order");
        script.topic("returns", List.of(List.of(2)));
        script.topic("order", List.of(List.of(3)));

        assertThat(signs(Sign.NEW_TOPIC))
                .containsExactly(
                        "the topic “returns” is created",
                        "Kafka created the topic “order” by itself");
    }

    @Test
    void emptyBrokerDoesNotReplaceADeadReplica() {
        referTo(Sign.NO_REPLICA);
        script.end(2, Event.Ending.KILLED);

        assertThat(signs(Sign.NO_REPLICA))
                .containsExactly("gets no replica: Kafka waits for broker 2");
    }

    @Test
    void wordsAboutTopicsNeedAReference() {
        List<Sign> all = List.of(Sign.NO_REPLICA, Sign.UNREAD_TOPIC, Sign.AUTO_CREATE);
        script.emit(
                new Event.NodeConfigured(
                        1, script.nowMs(), Map.of("auto.create.topics.enable", "false")));
        assertThat(all).allMatch(sign -> signs(sign).isEmpty());

        all.forEach(this::referTo);
        assertThat(signs(Sign.NO_REPLICA)).containsExactly("has no replica of orders-0");
        assertThat(signs(Sign.UNREAD_TOPIC)).containsExactly("nobody reads the topic “orders”");
        assertThat(signs(Sign.AUTO_CREATE))
                .startsWith("creates no topics by itself", "creates topics by itself");
    }

    @Test
    void listOfReplicasHasTheirRacks() {
        referTo(Sign.REPLICA_LIST);

        assertThat(signs(Sign.RACK))
                .containsExactly("rack: cellar", "rack: cellar", "rack: office");
        assertThat(signs(Sign.REPLICA_LIST))
                .containsExactly(
                        """
                        2 replicas of orders-0
                        Broker 1 cellar: leader
                        Broker 2 cellar
                        in only 1 rack\
                        """);
    }

    @Test
    void listOfReplicasSaysWhyABrokerLeads() {
        terms.remove(Term.RACK);
        referTo(Sign.REPLICA_LIST);
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2), 2);

        assertThat(signs(Sign.REPLICA_LIST).getFirst())
                .contains(
                        "1. Broker 1: down", "2. Broker 2: leader", "The next in the list leads.");
    }

    @Test
    void consumerNamesItsRackAndItsBroker() {
        script.consumer("auditor", "orders", "", Map.of("client.rack", "office"));

        assertThat(signs(Sign.READS_FROM))
                .containsExactly("names its rack: office\nreads from broker 1\nthe leader");
    }

    @Test
    void producerWithRecordsCannotReachAWrongAddress() {
        referTo(Sign.ADDRESSES);
        script.producer("kiosk", "orders", Map.of("bootstrap.servers", "127.0.0.1:" + (PORT + 3)));
        script.emit(new Event.BrokerRegistered(4, script.nowMs(), 1, 7, "127.0.0.1", 1, "cellar"));
        assertThat(signs(Sign.BOOTSTRAP_SERVER)).containsExactly("bootstrap server of kiosk");
        assertThat(signs(Sign.ADVERTISED_ADDRESS))
                .singleElement()
                .isEqualTo("advertises 127.0.0.1:1: nobody listens there");
        assertThat(signs(Sign.BARRIER)).isEmpty();

        script.produced("kiosk", 1, 0, 0, 1);
        assertThat(signs(Sign.BARRIER)).containsExactly("wrong address: nobody listens");
        assertThat(signs(Sign.ADDRESSES))
                .singleElement()
                .asString()
                .contains("broker 3", "broker 1 →\n127.0.0.1:1");
    }

    @Test
    void producerSaysThatItsTopicIsMissing() {
        referTo(Sign.TOPIC_NAME);
        script.producer("van", "oders", Map.of());

        assertThat(signs(Sign.TOPIC_NAME))
                .containsExactly("sends to the topic\noders\nno such topic");
    }
}
