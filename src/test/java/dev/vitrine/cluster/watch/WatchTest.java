package dev.vitrine.cluster.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.model.StartingPoint;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Watches Vitrine's own brokers from outside, and compares that with their events.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class WatchTest {
    private static final Set<String> READING =
            Set.of(
                    "ApiVersions",
                    "Metadata",
                    "DescribeQuorum",
                    "ListPartitionReassignments",
                    "ListGroups",
                    "DescribeGroups",
                    "ConsumerGroupDescribe",
                    "OffsetFetch",
                    "ListOffsets");

    private final EventHub hub = new EventHub();
    private final Subscription inside = hub.open(1_000_000);
    private final Projector engine = new Projector();
    private final List<Event> history = new ArrayList<>();
    private final LiveRun run =
            LiveRun.start(
                    ClusterSetup.DEFAULT
                            .withPort(0)
                            .forWindow()
                            .config(TimingPreset.CLASSROOM, null),
                    TimingPreset.CLASSROOM,
                    hub);

    @BeforeEach
    void ready() {
        run.cluster().awaitReady(Duration.ofMinutes(2));
    }

    @AfterEach
    void itHasOnlyRead() {
        run.close();
        assertThat(requests()).isNotEmpty().allMatch(READING::contains);
    }

    private Snapshot truth() {
        inside.drain(each -> {
            history.add(each);
            engine.apply(each);
        });
        return engine.snapshot();
    }

    private <T extends Event> Stream<T> all(Class<T> type) {
        truth();
        return history.stream().filter(type::isInstance).map(type::cast);
    }

    private List<String> requests() {
        return all(Event.RequestReceived.class)
                .filter(each -> each.clientId().equals(Connections.CLIENT_ID))
                .map(Event.RequestReceived::api)
                .toList();
    }

    private void act(String line) {
        run.executor().execute(run.executor().read(line.replace('\'', '"')), false).join();
    }

    private Watcher kitchen() {
        run.executor().executeAll(StartingPoint.ORDERS.actions());
        act(
                "{'startConsumer':{'name':'clerk','group':'billing','topics':['orders'],'settings':{'group.protocol':'consumer'}}}");
        Watcher watcher = new Watcher(Target.of(run.cluster().bootstrap()));
        watcher.until(
                "commits", now -> now.groups().stream().filter(GroupView::isLagKnown).count() == 2);
        return watcher;
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.isWhole() ? 4 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void underRandomFaultsItSaysWhatHappened(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (Watcher watcher = kitchen()) {
            for (int i = 0; i < 3; i++) {
                int node = random.nextInt(1, 4);
                List<String> faults =
                        List.of(
                                        List.of("kill " + node),
                                        List.of("stop " + node),
                                        List.of("pause " + node),
                                        List.of("cut " + node + " any"),
                                        List.of(
                                                "cut " + node + " " + (node % 3 + 1),
                                                "cut " + node + " " + ((node + 1) % 3 + 1)))
                                .get(random.nextInt(5));
                faults.forEach(this::act);
                watcher.until(
                        faults.toString(),
                        now ->
                                now.partitions().stream()
                                        .noneMatch(each -> each.isr().contains(node)));
                faults.forEach(each -> act(Fault.parse(each).end().text()));
                watcher.until("its end", now -> now.brokersDown() + now.underReplicated() == 0);
            }
            act("{'crashClient':'cook2'}");
            act("{'stopClient':'shop'}");
            watcher.untilSaid("The group kitchen lost its member cook2");
            watcher.until("the same state", now -> state(now).equals(state(truth())))
                    .activity()
                    .forEach(line -> assertThat(isTrue(line.text())).as(line.text()).isTrue());
            assertThat(watcher.said)
                    .noneMatch(each -> each.matches("(?i).*(killed|because|is down|crash).*"));
        }
    }

    private static List<Object> state(Snapshot now) {
        List<Object> all = new ArrayList<>(List.of(now.controller()));
        for (PartitionView each : now.partitionsOfUsers()) {
            all.add(
                    List.of(
                            each.id(),
                            each.leader(),
                            each.leaderEpoch(),
                            each.replicas(),
                            new TreeSet<>(each.isr()),
                            each.highWatermark(),
                            each.logs().stream().map(ReplicaView::logEndOffset).toList()));
        }
        now.groups()
                .forEach(each ->
                        all.add(
                                List.of(
                                        each.name(),
                                        each.state(),
                                        each.coordinator(),
                                        new HashSet<>(each.members()),
                                        each.lags())));
        return all;
    }

    private boolean isTrue(String sentence) {
        Set<String> facts = new HashSet<>();
        Map<Integer, Event.PartitionChanged> last = new HashMap<>();
        all(Event.PartitionChanged.class)
                .filter(each -> each.topic().equals("orders"))
                .sorted(Comparator.comparingInt(Event.PartitionChanged::partitionEpoch))
                .forEach(now -> {
                    Event.PartitionChanged before =
                            Objects.requireNonNullElse(last.put(now.partition(), now), now);
                    String id = "orders-" + now.partition();
                    if (before.leader() != now.leader()) {
                        facts.add(
                                now.leader() < 0
                                        ? id + " lost its leader"
                                        : "Broker " + now.leader() + " became the leader of " + id);
                    }
                    now.replicas().stream()
                            .filter(node -> now.isr().contains(node) != before.isr().contains(node))
                            .forEach(node ->
                                    facts.add(
                                            "Broker %s %s the ISR of %s"
                                                    .formatted(
                                                            node,
                                                            now.isr().contains(node)
                                                                    ? "joined"
                                                                    : "left",
                                                            id)));
                });
        all(Event.BrokerFencingChanged.class)
                .filter(Event.BrokerFencingChanged::fenced)
                .forEach(each ->
                        Stream.of(
                                        "Broker # stopped answering",
                                        "Broker # answered again",
                                        "Kafka added broker # to its active brokers",
                                        "Kafka removed broker # from its active brokers")
                                .forEach(form -> facts.add(form.replace("#", "" + each.broker()))));
        all(Event.ControllerActivated.class)
                .skip(1)
                .forEach(each -> {
                    facts.add("Node " + each.node() + " became the active controller");
                    facts.add("An active controller answered again: node " + each.node());
                });
        Map<String, String> clients = new HashMap<>();
        all(Event.GroupMemberJoined.class)
                .forEach(each -> {
                    clients.put(each.memberId(), each.clientId());
                    facts.add("The group " + each.group() + " appeared");
                    facts.add("The group " + each.group() + " got the member " + each.clientId());
                });
        all(Event.GroupMemberLeft.class)
                .forEach(each ->
                        facts.add(
                                "The group "
                                        + each.group()
                                        + " lost its member "
                                        + clients.get(each.memberId())));
        return facts.contains(sentence);
    }

    @Test
    void withoutAMajorityItDoesNotBelieveTheMetadata(@TempDir Path folder) {
        try (Watcher watcher = kitchen();
                Recording recording = new Recording()) {
            act("time pause");
            act("kill 2");
            act("kill 3");
            act("time resume");
            watcher.untilSaid("The brokers 2, 3 do not answer. The last metadata still lists .*");
            int before = requests().size();
            IntStream.range(0, 9).forEach(_ -> watcher.poll());
            Snapshot now = watcher.poll();
            assertThat(requests().size() - before).isLessThanOrEqualTo(10 * (8 + 2));
            assertThat(now.isInDoubt()).isTrue();
            watcher.events.forEach(recording::add);
            RecordingFile.save(recording, "", folder.resolve("run"));
            try (Recording opened = RecordingFile.open(folder.resolve("run"), _ -> {})) {
                assertThat(opened.at(opened.size())).isEqualTo(now);
            }
        }
    }

    @Test
    void theFirstLookAndAGapHaveNoNewsAndManyPartitionsNoMoreRequests() {
        act("{'createTopic':{'name':'orders','partitions':3}}");
        try (Watcher watcher = new Watcher(Target.of(run.cluster().bootstrap()))) {
            assertThat(watcher.poll().activity()).isEmpty();
            act("{'createTopic':{'name':'bills','partitions':100}}");
            int before = requests().size();
            Snapshot now = watcher.pollAfter(60_000);
            assertThat(now.partitions()).hasSize(103);
            assertThat(now.activity()).isEmpty();
            assertThat(requests().size() - before).isLessThanOrEqualTo(3 * 5 + 3);
        }
    }

    @Test
    void aFilterCreatesNothing() {
        act("{'createTopic':{'name':'orders'}}");
        act("{'createTopic':{'name':'bills'}}");
        for (String topics : List.of("orders, ordres", "ord*")) {
            try (Watcher watcher =
                    new Watcher(
                            new Target(
                                    run.cluster().bootstrap(),
                                    null,
                                    NameFilter.of(topics),
                                    NameFilter.of("nobody")))) {
                assertThat(watcher.poll().topics())
                        .extracting(TopicView::name)
                        .containsExactly("orders");
            }
        }
        act("{'createTopic':{'name':'last'}}");
        assertThat(truth().topics())
                .extracting(TopicView::name)
                .containsExactly("bills", "last", "orders");
    }

    @Test
    void aWrongAdvertisedAddressIsNamed() {
        for (int node : run.cluster().nodeIds()) {
            run.cluster().setAtStart(node, "advertised.listeners", "PLAINTEXT://127.0.0.1:unused");
            act("stop " + node);
            act("restart " + node);
            ready();
        }
        assertThatThrownBy(() -> new Watcher(Target.of(run.cluster().bootstrap())))
                .hasMessageContaining("advertised.listeners");
    }
}
