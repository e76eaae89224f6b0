package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;
import dev.vitrine.ui.run.Session;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A student does the ordinary tasks of free play by mouse, and five of them by keyboard.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class TasksJourneyTest {
    private static final int CONTROLS_MAX = 20;
    @TempDir Path home;
    private OpenWindow open;

    @BeforeEach
    void shopAndKitchen() {
        openWindow();
        open.click("#new-cluster-orders");
        until(
                "both cooks read",
                now ->
                        now.hasMembers("kitchen")
                                && kitchen().members().size() == 2
                                && kitchen().lags().size() == 3
                                && kitchen().lags().stream().allMatch(lag -> lag.committed() > 0));
    }

    private void openWindow() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_366, 768);
        open = OpenWindow.asAtFirst(preferences);
    }

    @AfterEach
    void close() {
        open.close();
    }

    /// Also counts the controls in each frame.
    private void until(String what, Predicate<Snapshot> isSo) {
        Await.until(
                what,
                () -> {
                    assertThat(controls()).hasSizeLessThanOrEqualTo(CONTROLS_MAX);
                    return isSo.test(open.window().shown());
                });
    }

    /// The phases of an episode are one control, like the time bar.
    private List<Node> controls() {
        return Stream.of(".v-toolbar", ".v-news", ".v-time")
                .flatMap(bar -> open.window().scene().getRoot().lookupAll(bar + " *").stream())
                .filter(each ->
                        (each instanceof ButtonBase || each instanceof Slider)
                                && Menus.isShown(each))
                .map(each -> each.getStyleClass().contains("v-phase") ? each.getParent() : each)
                .distinct()
                .toList();
    }

    private PartitionView orders(int number) {
        return open.window().shown().partition("orders", number);
    }

    private GroupView kitchen() {
        return open.window().shown().group("kitchen");
    }

    private void said(String words) {
        until(words, _ -> ((Label) open.node("#news-text")).getText().contains(words));
    }

    private void remedy(String text) {
        until(
                text,
                _ ->
                        open.has("#news-action")
                                && ((Button) open.node("#news-action")).getText().equals(text));
        open.click("#news-action");
    }

    private void has(String client, String setting, String value) {
        until(
                client + " has " + value,
                now ->
                        now.client(client).isHere()
                                && now.client(client).settings().get(setting).startsWith(value));
    }

    private void onStage(String element) {
        open.click(open.window().stage(), element);
    }

    @Test
    void aKilledLeaderLeadsAgainAndItsFailoverIsReplayed() {
        onStage("kill-1");
        until("a failover", _ -> orders(0).leader() > 1);
        SentenceCommands.run(open, "news-again");
        until("the replay", _ -> open.window().playback().isReplay());
        until("its end", _ -> !open.window().playback().isReplay());
        onStage("restart-1");
        remedy("Let broker 1 lead");
        until("broker 1 leads", _ -> orders(0).leader() == 1);
        open.offer("replica-orders-0@3", "lead");
        until("broker 3 leads", _ -> orders(0).leader() == 3);
        open.click("Undo: Make it the leader (orders-0 on broker 3)");
        until(
                "as before",
                _ -> orders(0).leader() == 1 && orders(0).replicas().equals(List.of(1, 2, 3)));
    }

    @Test
    void allBrokersDieAndComeBack() {
        List.of(2, 3, 1).forEach(node -> onStage("kill-" + node));
        until("all are down", now -> now.brokersDown() == 3);
        long end = open.partition("orders", 0).logEnd();
        List.of(2, 3, 1).forEach(node -> onStage("restart-" + node));
        until("new orders", now -> now.underReplicated() == 0 && orders(0).highWatermark() > end);
    }

    @Test
    void aBrokerIsEmptiedAndANewOneGetsItsShare() {
        assertThat(refusal(1, "move-all")).startsWith("Each running broker has a replica of");
        assertThat(refusal(1, "give-share")).isEqualTo("It already has its share.");
        List<List<Integer>> before = replicas(open.shown());
        open.click("#addBroker");
        until("broker 4 can take replicas", now -> offer(now, 1, "move-all").isPossible());
        assertThat(refusal(4, "move-all")).isEqualTo("It has no replicas.");

        open.offer("broker-1", "replicas", "move-all");
        until(
                "broker 1 is empty",
                now -> replicas(now).stream().noneMatch(each -> each.contains(1)));
        open.click("#undo");
        until("as before", now -> replicas(now).equals(before));

        open.offer("broker-4", "replicas", "give-share");
        until(
                "its share",
                now -> offer(now, 4, "give-share").refusal().equals("It already has its share."));
        for (String topic : List.of("orders", "__consumer_offsets")) {
            assertThat(open.shown().topic(topic).partitions())
                    .filteredOn(each -> each.isr().contains(4))
                    .hasSize(2);
        }
    }

    private static List<List<Integer>> replicas(Snapshot now) {
        return now.partitions().stream().map(PartitionView::replicas).toList();
    }

    private static Offer offer(Snapshot now, int broker, String id) {
        return new Offers(now, null).find(new Subject.OfNode(broker), id).orElseThrow();
    }

    private String refusal(int broker, String id) {
        return offer(open.shown(), broker, id).refusal();
    }

    @Test
    void aSlowConsumerLagsAndIsCured() {
        for (long ms : List.of(2_000L, 4_000L)) {
            changePace("slower", ms);
        }
        until("lag", _ -> kitchen().totalLag() > 4);
        for (long ms : List.of(2_000L, 400L)) {
            changePace("faster", ms);
        }
        until("no lag", _ -> kitchen().totalLag() == 0);
    }

    @Test
    void eachMistakeHasItsWayBack() {
        for (String cook : List.of("cook1", "cook2")) {
            open.click(open.window().stage(), "crash-" + cook);
        }
        until(
                "both cards have their button",
                now ->
                        !now.hasMembers("kitchen")
                                && open.hasElement("restart-cook1")
                                && open.hasElement("restart-cook2"));
        open.click(open.window().stage(), "restart-cook1");
        int follower = Fx.on(() -> orders(0).replicas().getLast());
        open.offer("replica-orders-0@" + follower, "stop-copying");
        open.click("Let it copy again");
        until("no fault", now -> now.diagnostics().obstacles().linkFaults().isEmpty());
    }

    /// The id of its card. The drawing can still have the card of its earlier membership.
    private String cook1() {
        return open.shown().group("kitchen").members().stream()
                .filter(each -> each.clientId().equals("cook1"))
                .map(each -> "member-" + each.memberId())
                .findFirst()
                .orElseThrow();
    }

    private void changePace(String offer, long ms) {
        int before = Fx.on(() -> kitchen().generation());
        open.offer(cook1(), offer);
        Workload own = open.session().run().workload();
        until(
                "cook1 is back",
                now ->
                        own.lastConsumerPlan("cook1").processingMs() == ms
                                && now.client("cook1").isHere()
                                && kitchen().generation() > before
                                && kitchen().members().size() == 2
                                && kitchen().state() == GroupState.STABLE);
    }

    @Test
    void aFasterProducerWithAcksOneLosesARecordAtABrokerThatIsCutOff() {
        open.offer("client-shop", "faster");
        has("shop", "rate", "2");
        open.offer("client-shop", "acks", "acks-1");
        has("shop", "acks", "1");
        open.offer("broker-2", "network", "cut-from-brokers");
        until(
                "records only on broker 2",
                _ ->
                        orders(1).leader() != 2
                                && orders(1).log(2).logEndOffset() > orders(1).logEnd());
        remedy("Reconnect broker 2");
        until("a loss", now -> now.counters().recordsLost() > 0 && now.underReplicated() == 0);
    }

    @Test
    void aBrokerLeavesTheNetworkAndAReplicaStopsCopying() {
        open.offer("broker-3", "network", "cut-from-all");
        until("out of sync", _ -> !orders(0).isr().contains(3));
        open.offer("broker-3", "network", "reconnect");
        until("in sync", now -> now.underReplicated() == 0);
        open.offer("replica-orders-0@2", "stop-copying");
        until("out of sync", _ -> !orders(0).isr().contains(2));
        open.offer("replica-orders-0@2", "resume-copying");
        until("in sync", now -> now.underReplicated() == 0);
    }

    @Test
    void newPartitionsGetRecords() {
        open.offer("topic-orders", "add-partitions");
        open.submit("#ask-add-partitions");
        remedy("Restart shop");
        until("a record there", _ -> orders(3).logEnd() > 0);
    }

    @Test
    void aReplicaIsDraggedToANewBroker() {
        open.click("#addBroker");
        said("Broker 4 has no replica");
        open.awaitLabel("Broker 4");
        open.drag("replica-orders-0@2", () -> open.cornerOf("broker-4"));
        until("the move", _ -> orders(0).replicas().equals(List.of(1, 4, 3)));
        // Broker 4 replaces a preferred leader that does not lead.
        onStage("kill-2");
        until("a failover", _ -> orders(1).leader() == 3);
        onStage("restart-2");
        said("in sync again");
        until("all in sync", now -> now.underReplicated() == 0);
        open.drag("replica-orders-1@2", () -> open.cornerOf("broker-4"));
        remedy("Let broker 4 lead");
        until("broker 4 leads", _ -> orders(1).leader() == 4);
        open.offer("topic-orders", "replicas", "replicas-2");
        until(
                "two replicas",
                now ->
                        now.partitionsOfUsers().stream()
                                .allMatch(each -> each.replicas().size() == 2));
    }

    private void addGroup(String name) {
        open.click("#addConsumer");
        enter("#add-consumer-group", name);
        open.submit("#add-consumer");
        until(name, now -> now.hasMembers(name));
    }

    private void enter(String field, String text) {
        open.click(field).push(KeyCode.SHORTCUT, KeyCode.A).write(text);
    }

    @Test
    void aSecondGroupAndAResetReadFromTheStart() {
        addGroup("audit");
        until(
                "it has read all",
                now ->
                        now.clients().getLast().consumed() != null
                                && now.clients().getLast().consumed().consumed()
                                        == now.counters().recordsAppended());
        open.offer("group-kitchen", "read", "from-start");
        open.submit("#ask-from-start");
        until("read again", now -> now.client("cook2").consumed().duplicates() > 0);
    }

    @Test
    void aCommittedOffsetIsDraggedBackAndALogScrolls() {
        open.showAllDetails();
        until("more records than cells", _ -> open.hasElement("older-orders-0@1"));
        // The cells and the flag must stand still.
        onStage("pause-shop");
        until(
                "all is read and drawn",
                now ->
                        open.hasElement("resume-shop")
                                && now.client("shop").produced().pending() == 0
                                && kitchen().lags().stream().allMatch(lag -> lag.lag() == 0)
                                && open.hasElement(cell(orders(0).logEnd() - 1)));
        long first = open.partition("orders", 0).logEnd() - 5;
        open.drag("committed-orders-0-kitchen", () -> open.cornerOf(cell(first)));
        open.submit("#ask-reset");
        until("read again", now -> now.client("cook1").consumed().duplicates() >= 5);
        assertThat(open.shown().client("cook2").consumed().duplicates()).isZero();
        onStage("older-orders-0@1");
        until("older records", _ -> open.hasElement(cell(first - 1)));
        onStage("newer-orders-0@1");
        until("later records", _ -> !open.hasElement(cell(first - 1)));
    }

    private static String cell(long offset) {
        return "cell-orders-0@1-" + offset;
    }

    @Test
    void aTopicIsCompactedAndThenLosesOldRecords() {
        open.offer("topic-orders", "compact");
        open.submit("#ask-compact");
        until("compaction", _ -> orders(0).log(1).compactedTo() > 0);
        open.offer("topic-orders", "retention");
        open.submit("#ask-retention");
        until("retention", _ -> orders(0).log(1).logStartOffset() > 0);
    }

    @Test
    void theCooksGetTheRecordsOfAnAbortedTransaction() {
        open.offer("client-shop", "transaction", "begin");
        open.submit("#ask-begin");
        until("an open transaction", _ -> !orders(0).log(1).transactions().isEmpty());
        open.offer("client-shop", "transaction", "abort");
        said("abort");
        until(
                "its tick",
                _ ->
                        open.hasElement(
                                "read-kitchen-orders-0@1-"
                                        + orders(0)
                                                .log(1)
                                                .transactions()
                                                .getFirst()
                                                .firstOffset()));
    }

    @Test
    void aLargeClusterShowsItsBusyTopic() {
        for (int node : List.of(4, 5, 6)) {
            open.click("#addBroker");
            until("broker " + node, now -> now.node(node) != null && !now.node(node).fenced());
        }
        for (String topic : List.of("bills", "meals", "tips")) {
            open.click("#addTopic");
            enter("#add-topic-name", topic);
            enter("#add-topic-partitions", "9");
            open.submit("#add-topic");
        }
        List.of("audit", "tax").forEach(this::addGroup);
        assertThat(open.shown().partitionsOfUsers()).hasSize(30);
        open.click("#picture-topics");
        until(
                "records only in orders",
                _ ->
                        open.window().stage().drawing().elements().stream()
                                .filter(each -> each.role() == DrawnElement.Role.RECORD)
                                .map(each -> each.id().contains("orders"))
                                .distinct()
                                .toList()
                                .equals(List.of(true)));
    }

    @Test
    void theClusterContinuesAfterALessonAfterTheWindowAndFromAFile() {
        open.offer("group-kitchen", "add-consumer");
        until("a third cook", _ -> kitchen().members().size() == 3);
        String id = open.session().cluster().clusterId();
        long end = open.partition("orders", 0).highWatermark();
        Predicate<Snapshot> goesOn =
                now ->
                        open.window().session() != null
                                && open.session().cluster().clusterId().equals(id)
                                && now.client("cook3") != null
                                && orders(0).highWatermark() > end
                                && now.hasMembers("kitchen")
                                && kitchen().members().size() == 3;
        Path file = home.resolve("Küche 1" + ClusterFile.SUFFIX);
        open.means(file);
        open.click("#save-cluster");
        until("the file", _ -> open.window().notifications().shown().startsWith("Saved"));
        open.click("#all-lessons");
        open.startFromCourse("first-record");
        Fx.on(() -> {
            open.window().freePlay().explore(open.window().layout()::explore);
            return true;
        });
        remedy("Continue my cluster");
        until("after the lesson", goesOn);
        open.close();
        openWindow();
        assertThat(open.shown().partitionsOfUsers()).isEmpty();
        remedy("Continue my cluster");
        until("after the window", goesOn);
        Session before = open.session();
        open.means(file);
        open.click("#open");
        until("from the file", goesOn.and(_ -> !open.session().equals(before)));
        said("Your cluster is back.");
        assertThat(new KeptClusters(home.resolve("clusters")).list()).hasSize(2);
    }

    @Test
    void aClickOnANameSelectsAndMovesNothing() {
        for (String element : List.of("row-orders-1", "topic-orders", "group-kitchen")) {
            open.click(() -> open.cornerOf(element));
            until(
                    "the inspector",
                    _ ->
                            open.enabled("#inspector").isPresent()
                                    && element.endsWith(
                                            ((Label) open.node("#inspector-title")).getText()));
            assertThat(
                            Fx.on(() ->
                                    open.node("#inspector")
                                            .contains(
                                                    open.node("#inspector")
                                                            .screenToLocal(
                                                                    open.cornerOf(element)))))
                    .isFalse();
            open.robot.type(KeyCode.ESCAPE);
        }
    }

    @Test
    void theBarsFitFrom480PixelsInBothLanguages() {
        open.offer("broker-3", "network", "cut-from-all");
        until("a remedy", _ -> open.has("#news-action") && orders(2).leader() != 3);
        List<String> faults = new ArrayList<>();
        for (String language : List.of("de", "en")) {
            for (int width : List.of(480, 560, 700, 960, 1_150, 1_366)) {
                Fx.on(() -> {
                    open.window().lessonList().setLanguage(language);
                    open.window().scene().getWindow().setWidth(width);
                    return true;
                });
                long fromMs = open.shown().atMs();
                until("the new texts", now -> now.atMs() > fromMs + 500);
                Fx.on(() -> {
                    for (String bar : List.of(".v-toolbar", "#time", ".v-tabs", "#news-buttons")) {
                        Parent row = (Parent) open.node(bar);
                        if (!row.isVisible() && bar.equals(".v-tabs") && width < 600) {
                            continue;
                        }
                        Fitting.faults(row)
                                .forEach(each -> faults.add(language + " " + width + ": " + each));
                        assertThat(row.localToScene(row.getLayoutBounds()).getMaxX())
                                .as(bar)
                                .isLessThan(width + 1);
                    }
                    assertThat(open.node("#time-slider").getLayoutBounds().getWidth())
                            .isGreaterThan(60);
                    return true;
                });
            }
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void fiveTasksByKeyboard() {
        open.robot.type(KeyCode.DIGIT1, KeyCode.K);
        until("a failover", _ -> orders(0).leader() > 1);
        open.robot.type(KeyCode.R);
        until("in sync", now -> now.underReplicated() == 0);
        byKeys(new Subject.OfNode(1), "lead-again");
        until("broker 1 leads", _ -> orders(0).leader() == 1);

        byKeys(new Subject.OfClient("shop"), "faster");
        has("shop", "rate", "2");
        byKeys(new Subject.OfClient("shop"), "acks", "acks-1");
        has("shop", "acks", "1");

        byKeys(new Subject.OfGroup("kitchen"), "read", "from-start");
        open.robot.type(KeyCode.ENTER);
        until("read again", now -> now.client("cook2").consumed().duplicates() > 0);

        byKeys(new Subject.OfTopic("orders"), "compact");
        open.robot.type(KeyCode.ENTER);
        until("compaction", _ -> orders(0).log(1).compactedTo() > 0);

        byKeys(new Subject.OfNode(3), "network", "cut-from-all");
        until("out of sync", _ -> !orders(0).isr().contains(3));
        byKeys(new Subject.OfNode(3), "network", "reconnect");
        until("in sync", now -> now.underReplicated() == 0);
    }

    private void byKeys(Subject thing, String... ids) {
        DrawingView stage = open.window().stage();
        typeUntil(
                () -> stage.isFocused() ? KeyCode.TAB : KeyCode.F6,
                () -> stage.focusedSubject().equals(Optional.of(thing)));
        open.robot.type(KeyCode.E);
        for (String id : ids) {
            typeUntil(
                    () -> KeyCode.DOWN,
                    () ->
                            Window.getWindows().stream()
                                    .map(each -> each.getScene().getFocusOwner())
                                    .anyMatch(item ->
                                            item != null
                                                    && ("offered-" + id).equals(item.getId())));
            open.robot.type(KeyCode.ENTER);
        }
    }

    private void typeUntil(Callable<KeyCode> key, Callable<Boolean> isThere) {
        for (int typed = 0; !Fx.on(isThere); typed++) {
            assertThat(typed).as("keys").isLessThan(100);
            open.robot.type(Fx.on(key));
        }
    }
}
