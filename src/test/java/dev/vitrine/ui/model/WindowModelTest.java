package dev.vitrine.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.ReplicaViews;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.Divergence;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The window's model, on canned states.
final class WindowModelTest {
    @Test
    void headlineSpeaksOfTroubleOnlyWhenThereIsSome() {
        ClusterStatus well = Canned.showing("healthy").headlineProperty().get();
        assertThat(well.violated().text()).isEmpty();
        assertThat(well.brokersDown().text()).isEmpty();
        assertThat(well.underReplicated().text()).isEmpty();
        assertThat(well.offline().text()).isEmpty();
        assertThat(well.noController().text()).isEmpty();

        ClusterStatus ill = Canned.showing("failed-over").headlineProperty().get();
        assertThat(ill.brokersDown().text()).isEqualTo("1 of 3 brokers down");
        assertThat(ill.underReplicated().text()).endsWith("partitions not in sync");
        assertThat(ill.noController().text()).isEmpty();
        assertThat(ill.violated().text()).isEmpty();

        // Some artists have buttons, which are made on the JavaFX thread.
        Exhibit broken =
                Fx.on(() ->
                        Exhibits.all().stream()
                                .filter(each -> each.fullName().equals("metrics-violated"))
                                .findFirst()
                                .orElseThrow());
        assertThat(ClusterStatus.of(broken.snapshot()).violated().text())
                .isEqualTo("2 checks violated");
    }

    @Test
    void headlineSaysWhyAnInternalTopicIsMissing() {
        Projector projector = new Projector();
        for (int node = 1; node <= 2; node++) {
            projector.apply(
                    new Event.TopicCreationFailed(
                            node,
                            5,
                            "__consumer_offsets",
                            new Reason.TopicRejected(
                                    "INVALID_REPLICATION_FACTOR", "too few brokers")));
        }
        projector.apply(
                new Event.TopicCreationFailed(
                        1,
                        5,
                        "orders",
                        new Reason.TopicRejected("INVALID_REPLICATION_FACTOR", "too few brokers")));

        ClusterStatus.Warning missing = ClusterStatus.of(projector.snapshot()).offline();
        assertThat(missing.text()).isEqualTo("1 topic missing");
        assertThat(missing.meaning())
                .isEqualTo(
                        "Kafka needs the internal topic __consumer_offsets but can't create it: too"
                                + " few brokers");
        assertThat(projector.snapshot().activity())
                .extracting(Snapshot.ActivityLine::text)
                .containsExactly(
                        "topic __consumer_offsets cannot be created: too few brokers",
                        "topic orders cannot be created: too few brokers");

        projector.apply(new Event.TopicCreated(1, 6, "__consumer_offsets", "an id", Map.of()));
        assertThat(ClusterStatus.of(projector.snapshot()).offline().text()).isEmpty();
    }

    @Test
    void bootstrapNamesBrokersThatRunFirst() {
        ClusterStatus status = Canned.showing("leader-killed").headlineProperty().get();
        assertThat(status.bootstrap()).isEqualTo("127.0.0.1:19091,127.0.0.1:19093,127.0.0.1:19092");
        assertThat(status.bootstrapInShort()).isEqualTo("127.0.0.1:19091  +2");
        assertThat(status.portInShort()).isEqualTo(":19091  +2");
    }

    @Test
    void partitionShowsItsFormerLeadersAndTheirEpochs() {
        WindowModel model = Canned.showing("healthy", "leader-killed", "failed-over");
        Inspection orders1 = Canned.inspection(model, new Subject.OfPartition("orders", 1));
        assertThat(orders1.title()).isEqualTo("orders-1");
        assertThat(Canned.detail(orders1, "Leader")).isEqualTo("3 | was 2, epoch 4 → 5");
        assertThat(Canned.detail(orders1, "In-sync")).isEqualTo("3, 1 | 2 offline");
        assertThat(Canned.detail(orders1, "Preferred")).isEqualTo("2");
        assertThat(Canned.detail(orders1, "High watermark"))
                .isEqualTo(NumberFormats.grouped(1_043) + " | on all in-sync replicas");
        assertThat(Canned.detail(orders1, "Log end")).isEqualTo(NumberFormats.grouped(1_045));

        assertThat(orders1.partition()).isNotNull();
    }

    @Test
    void consumerSaysWhereTheLeadersSentItToRead() {
        Projector projector = new Projector();
        projector.apply(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        1,
                        "accounting",
                        Event.ClientKind.CONSUMER,
                        "payments",
                        "accounting",
                        Map.of("client.rack", "office")));
        for (int partition = 0; partition < 2; partition++) {
            projector.apply(
                    new Event.ReadReplicaNamed(1, 1, "accounting", "payments", partition, 5));
        }
        WindowModel model = new WindowModel();
        model.show(projector.snapshot(), 2);
        Inspection accounting = Canned.inspection(model, new Subject.OfClient("accounting"));
        assertThat(Canned.detail(accounting, "Preferred replica"))
                .isEqualTo("broker 5 | 2 partitions");
    }

    @Test
    void followerThatRunsButLagsIsCalledBehind() {
        WindowModel model = Canned.showing("out-of-sync");
        Inspection orders1 = Canned.inspection(model, new Subject.OfReplica("orders", 1, 1));
        assertThat(Canned.detail(orders1, "In-sync")).isEqualTo("2, 3 | 1 behind");
    }

    @Test
    void theMinimumFollowsTheBrokersAndIsAtMostTheReplicas() {
        Projector projector = new Projector();
        projector.apply(new Event.NodeConfigured(1, 1, Map.of("min.insync.replicas", "2")));
        projector.apply(new Event.TopicCreated(1, 1, "t", "id", Map.of()));
        projector.apply(
                new Event.PartitionChanged(1, 2, "t", 0, List.of(1, 2, 3), List.of(1, 2), 1, 0, 0));
        projector.apply(new Event.PartitionChanged(1, 2, "t", 1, List.of(1), List.of(1), 1, 0, 0));
        WindowModel model = new WindowModel();
        model.show(projector.snapshot(), 2);

        assertThat(List.of(0, 1))
                .map(each ->
                        Canned.detail(
                                Canned.inspection(model, new Subject.OfPartition("t", each)),
                                "Min in-sync"))
                .containsExactly("2 of 3", "1 of 1");
    }

    @Test
    void electionThatNobodyWonDoesNotHideTheLeaderBefore() {
        Projector projector = new Projector();
        WindowModel model = new WindowModel();
        projector.apply(new Event.TopicCreated(1, 1, "t", "id", Map.of()));
        int epoch = 0;
        for (int leader : new int[] {1, -1, 2}) {
            projector.apply(
                    new Event.PartitionChanged(
                            1, 2, "t", 0, List.of(1, 2), List.of(1, 2), leader, epoch, epoch));
            model.show(projector.snapshot(), 2);
            epoch++;
        }
        Inspection view = Canned.inspection(model, new Subject.OfPartition("t", 0));
        assertThat(Canned.detail(view, "Leader")).isEqualTo("2 | was 1, epoch 0 → 2");
    }

    @Test
    void whoeverLooksBackDoesNotReadThatALaterLeaderWasBefore() {
        WindowModel model = Canned.showing("failed-over", "healthy");
        Inspection orders1 = Canned.inspection(model, new Subject.OfPartition("orders", 1));
        assertThat(Canned.detail(orders1, "Leader")).isEqualTo("2 | epoch 4");
    }

    @Test
    void eligibleLeaderReplicasAreShown() {
        Projector projector = new Projector();
        WindowModel model = new WindowModel();
        projector.apply(new Event.TopicCreated(1, 1, "t", "id", Map.of()));
        projector.apply(
                new Event.PartitionChanged(
                        1,
                        2,
                        "t",
                        0,
                        List.of(1, 2),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(2),
                        List.of(1),
                        -1,
                        1,
                        1));
        model.show(projector.snapshot(), 2);

        Inspection view = Canned.inspection(model, new Subject.OfPartition("t", 0));
        assertThat(Canned.detail(view, "In-sync")).startsWith("none");
        assertThat(Canned.detail(view, "Eligible")).isEqualTo("2 | not in sync, but may lead");
    }

    @Test
    void settingsOfATopicStandByTheirNames() {
        Map<String, String> settings = new TreeMap<>();
        for (String name : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
            settings.put(name, "1");
        }
        Projector projector = new Projector();
        projector.apply(new Event.TopicCreated(1, 1, "t", "id", settings));
        WindowModel model = new WindowModel();
        model.show(projector.snapshot(), 1);

        Inspection topic = Canned.inspection(model, new Subject.OfTopic("t"));
        assertThat(topic.details())
                .extracting(Detail::name)
                .containsExactly("Partitions", "a", "b", "c", "d", "e", "f", "g", "h");
    }

    @Test
    void brokerShowsWhatItLeadsAndFollows() {
        WindowModel model = Canned.showing("failed-over");
        Inspection dead = Canned.inspection(model, new Subject.OfNode(2));
        assertThat(Canned.detail(dead, "State")).startsWith("killed | for ");
        assertThat(Canned.detail(dead, "Leads")).isEqualTo("0 | partitions");
        assertThat(Canned.detail(dead, "Follows")).contains("out of sync");
        Inspection alive = Canned.inspection(model, new Subject.OfNode(3));
        assertThat(Canned.detail(alive, "Roles")).isEqualTo("broker, controller");
        assertThat(alive.tables().getFirst().rows())
                .contains(
                        List.of(
                                "orders-1",
                                "leads",
                                NumberFormats.grouped(1_043),
                                NumberFormats.grouped(1_045)));
    }

    @Test
    void groupShowsMembersAndLag() {
        Inspection billing =
                Canned.inspection(Canned.showing("healthy"), new Subject.OfGroup("billing"));
        assertThat(Canned.detail(billing, "Protocol")).isEqualTo("consumer | uniform");
        assertThat(billing.tables().getFirst().rows())
                .contains(List.of("billing-1", "orders-0, payments-0"));
        assertThat(billing.tables().getLast().rows())
                .contains(List.of("orders-0", "981", "986", "5"));
    }

    @Test
    void inspectorShowsWhatTheStageShowsWhileTimeStandsStill() {
        Projector projector = new Projector();
        List<Integer> both = List.of(1, 2);
        projector.apply(new Event.TopicCreated(1, 5, "orders", "id", Map.of()));
        projector.apply(new Event.PartitionChanged(1, 5, "orders", 0, both, both, 1, 0, 0));
        WindowModel model = new WindowModel();
        model.selectionProperty().set(new Subject.OfPartition("orders", 0));
        model.frame(1_000);
        model.show(projector.snapshot(), 5);
        assertThat(Canned.detail(model.inspectionProperty().get(), "Leader")).startsWith("1");

        projector.apply(new Event.PartitionChanged(1, 5, "orders", 0, both, both, 2, 1, 1));
        model.frame(1_016);
        model.show(projector.snapshot(), 5);
        model.frame(1_016 + WindowModel.INSPECT_MS);
        assertThat(Canned.detail(model.inspectionProperty().get(), "Leader")).startsWith("2");
    }

    @Test
    void selectionThatIsGoneGivesWayToTheCluster() {
        Inspection none = Canned.inspection(Canned.showing("healthy"), new Subject.OfNode(77));
        assertThat(none.kind()).isEqualTo("cluster");
        assertThat(Canned.detail(none, "Partitions")).endsWith("all in sync");
    }

    @Test
    void keysActOnTheBrokerThatIsSelectedItselfOrByItsReplica() {
        WindowModel model = Canned.showing("healthy");
        assertThat(model.selectedNode()).isEqualTo(-1);
        model.selectBroker(1);
        assertThat(model.selectedNode()).isEqualTo(1);
        model.selectBroker(-1);
        assertThat(model.selectedNode()).isEqualTo(3);
        model.selectionProperty().set(new Subject.OfReplica("orders", 0, 2));
        assertThat(model.selectedNode()).isEqualTo(2);
        model.selectionProperty().set(new Subject.OfGroup("billing"));
        assertThat(model.selectedNode()).isEqualTo(-1);
    }

    @Test
    void anotherClusterBeginsWithoutAHeadline() {
        WindowModel model = Canned.showing("failed-over");
        model.begin(Map.of());

        assertThat(model.headlineProperty().get()).isEqualTo(ClusterStatus.of(Snapshot.EMPTY));
    }

    @Test
    void logPartsFromItsLeaderWhereItsEpochEndedThere() {
        ReplicaView leader = log(13, new EpochStart(0, 0), new EpochStart(1, 10));
        assertThat(Divergence.of(log(15, new EpochStart(0, 0)), leader)).isEqualTo(10);
        assertThat(Divergence.of(log(8, new EpochStart(0, 0)), leader)).isEqualTo(8);
        assertThat(Divergence.of(log(12, new EpochStart(0, 0), new EpochStart(1, 10)), leader))
                .isEqualTo(12);
        // Epoch 2 never reached the leader, and of epoch 1 the leader has less.
        ReplicaView twice =
                log(16, new EpochStart(0, 0), new EpochStart(1, 10), new EpochStart(2, 14));
        assertThat(Divergence.of(twice, leader)).isEqualTo(13);
    }

    private static ReplicaView log(long end, EpochStart... epochs) {
        return ReplicaViews.log(new TopicPartition("t", 0), 1, 0, end, List.of(epochs), List.of());
    }
}
