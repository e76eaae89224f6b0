package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.offer.Offer.Change;
import dev.vitrine.ui.offer.Offer.Input;
import dev.vitrine.ui.offer.Offer.Page;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the offers for a topic.
record TopicOffers(Offers offers, TopicView topic) {
    private static final String CHECK_INTERVAL = "log.retention.check.interval.ms";
    private static final String CHECK_MS = "1000";
    private static final String SEGMENT_MS = "5000";
    private static final String RETENTION_MS = "10000";

    List<Offer> all() {
        Offer search = Offer.of("search", say("Search…"), Page.SEARCH);
        if (topic.internal()) {
            return List.of(search);
        }
        return List.of(
                send(false),
                search,
                addPartitions(),
                Offer.of(
                        "replicas",
                        say("Replicas"),
                        IntStream.rangeClosed(1, brokers().size())
                                .mapToObj(this::replicas)
                                .toList()),
                Offer.of(
                        "needs",
                        say("Replicas that must be in sync"),
                        IntStream.rangeClosed(1, brokers().size())
                                .mapToObj(this::minInSyncOffer)
                                .toList()),
                retention(),
                compaction(),
                Offer.of("show-settings", say("Settings…"), Page.SETTINGS),
                delete());
    }

    static Offer send(boolean isInternal) {
        return Offer.of("send-a-record", say("Send a record…"), Page.SEND_RECORD)
                .unless(isInternal, say("Only Kafka writes to an internal topic."));
    }

    private Offer addPartitions() {
        int has = topic.partitions().size();
        return Offer.of(
                        "add-partitions",
                        say("Add partitions…"),
                        Input.ofNumber(
                                say("New total"),
                                has + 1L,
                                Forms.PARTITIONS_MAX,
                                total ->
                                        Change.once(
                                                new Action.CreatePartitions(
                                                        topic.name(), (int) total, List.of()),
                                                say("Kafka cannot remove a partition."))))
                .noting(
                        say(
                                "Old records stay where they are. Kafka cannot remove a partition"
                                        + " later."))
                .unless(
                        has >= Forms.PARTITIONS_MAX,
                        say("Use the console for more than %s partitions.", Forms.PARTITIONS_MAX));
    }

    private List<Integer> brokers() {
        return offers.now().nodes().stream().filter(NodeView::broker).map(NodeView::id).toList();
    }

    private Offer replicas(int count) {
        List<PartitionView> changed =
                topic.partitions().stream()
                        .filter(each -> each.replicas().size() != count)
                        .toList();
        return Offer.of(
                        "replicas-" + count,
                        Integer.toString(count),
                        Change.of(
                                changed.stream().map(each -> resized(each, count)).toList(),
                                changed.stream().map(PartitionOffers::restoreAssignment).toList()))
                .unless(
                        topic.partitions().stream().anyMatch(PartitionOffers::isMoving),
                        PartitionOffers.moving())
                .unless(changed.isEmpty(), say("That is the current value."));
    }

    /// The reassignment that gives a partition `count` replicas. It keeps the leader first, and
    /// then the in-sync replicas. New replicas go to the running brokers in turn.
    private Action resized(PartitionView partition, int count) {
        List<Integer> others = new ArrayList<>(brokers());
        others.removeAll(partition.replicas());
        Collections.rotate(others, -partition.id().partition());
        others.sort(Comparator.comparing(node -> !offers.now().isUp(node)));
        List<Integer> all = new ArrayList<>(partition.replicas());
        all.addAll(others);
        List<Integer> kept =
                all.stream()
                        .sorted(
                                Comparator.comparing((Integer node) -> node != partition.leader())
                                        .thenComparing(node -> !partition.isr().contains(node)))
                        .limit(count)
                        .toList();
        return new Action.Reassign(partition.id(), all.stream().filter(kept::contains).toList());
    }

    private Offer minInSyncOffer(int count) {
        Change change = setting(Map.of("min.insync.replicas", Integer.toString(count)));
        return Offer.of("needs-" + count, Integer.toString(count), change)
                .noting(
                        say(
                                "With fewer in-sync replicas, the leader refuses records with"
                                        + " acks=all."))
                .unless(change.actions().isEmpty(), say("That is the current value."));
    }

    private Offer retention() {
        Map<String, String> settings =
                Map.of(
                        "cleanup.policy",
                        "delete",
                        "retention.ms",
                        RETENTION_MS,
                        "segment.ms",
                        SEGMENT_MS);
        Change change = setting(settings);
        String note =
                say("Kafka then deletes records after 10 to 15 seconds.") + " " + sets(settings);
        LiveRun run = offers.run();
        if (run != null && !run.cluster().startsWith(CHECK_INTERVAL, CHECK_MS)) {
            change =
                    Change.of(
                            Stream.concat(
                                            Stream.of(
                                                    new Action.Configure(
                                                            new Owner.AllBrokers(),
                                                            CHECK_INTERVAL,
                                                            CHECK_MS)),
                                            change.actions().stream())
                                    .toList(),
                            change.back());
            note +=
                    " "
                            + say(
                                    "The brokers restart one after the other, with %s.",
                                    CHECK_INTERVAL + "=" + CHECK_MS);
        }
        return Offer.of("retention", say("Delete old records soon…"), change)
                .asking(note)
                .unless(change.actions().isEmpty(), say("It already has these settings."));
    }

    private Offer compaction() {
        Map<String, String> settings =
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "min.cleanable.dirty.ratio",
                        "0.01",
                        "segment.ms",
                        SEGMENT_MS);
        Change change = setting(settings);
        return Offer.of("compact", say("Compact it soon…"), change)
                .asking(
                        sets(settings)
                                + " "
                                + say(
                                        "Only the last record of each key stays, and each new"
                                                + " record needs a key."))
                .unless(change.actions().isEmpty(), say("It already has these settings."));
    }

    private static String sets(Map<String, String> settings) {
        return say(
                "Sets %s. Deleted records do not come back.",
                settings.entrySet().stream()
                        .map(it -> it.getKey() + "=" + it.getValue())
                        .sorted()
                        .collect(Collectors.joining(", ")));
    }

    private Change setting(Map<String, String> wanted) {
        List<String> names =
                wanted.keySet().stream()
                        .filter(name ->
                                !Objects.equals(wanted.get(name), topic.configs().get(name)))
                        .sorted()
                        .toList();
        return Change.of(configuring(names, wanted), configuring(names, topic.configs()));
    }

    private List<Action> configuring(List<String> names, Map<String, String> values) {
        return names.stream()
                .<Action>map(name ->
                        new Action.Configure(new Owner.Topic(topic.name()), name, values.get(name)))
                .toList();
    }

    private Offer delete() {
        LiveRun run = offers.run();
        return Offer.of(
                        "delete-topic",
                        say("Delete topic…"),
                        new Change(
                                run == null
                                        ? List.of(new Action.DeleteTopic(topic.name()))
                                        : run.deletionOf(topic.name()),
                                List.of(),
                                say("The records of %s are deleted.", topic.name())))
                .asking(
                        say(
                                "Its records are deleted, and Vitrine's clients of this topic stop."
                                        + " You can't undo this."));
    }
}
