package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.offer.Offer.Change;
import dev.vitrine.ui.offer.Offer.Input;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Builds the offers for a group.
record GroupOffers(Offers offers, GroupView group) {
    /// The initial value of *From a time…* lies this far in the past.
    private static final long BACK_MS = 30_000;

    private static final String PROTOCOL = ConsumerConfig.GROUP_PROTOCOL_CONFIG;
    private static final String REMOTE_ASSIGNOR = ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG;
    private static final String STRATEGY = ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG;

    List<Offer> all() {
        long endMax = group.lags().stream().mapToLong(Lag::highWatermark).max().orElse(0);
        long dateMs = Math.max(0, offers.now().atMs() - BACK_MS) / 1_000 * 1_000;
        return List.of(
                addConsumer(),
                protocols(),
                Offer.of(
                        "read",
                        say("Read again"),
                        List.of(
                                reset(
                                        "from-start",
                                        say("From the start"),
                                        toAll(new Position.Beginning())),
                                reset(
                                        "from-offset",
                                        say("From an offset…"),
                                        Input.ofNumber(
                                                say("Offset"),
                                                0,
                                                endMax,
                                                offset ->
                                                        change(
                                                                group.lags().stream()
                                                                        .map(lag ->
                                                                                at(
                                                                                        lag.id(),
                                                                                        offset))
                                                                        .toList()))),
                                reset(
                                        "from-time",
                                        say("From a time…"),
                                        new Input(
                                                say("Time in UTC"),
                                                new UtcTime(dateMs).text(),
                                                text -> toAll(time(text)))))),
                reset("to-end", say("Skip to the end"), toAll(new Position.End())),
                Offer.of(
                                "delete",
                                say("Delete"),
                                Change.once(
                                        new Action.DeleteGroup(group.name()),
                                        say(
                                                "The offsets of the group %s are deleted.",
                                                group.name())))
                        .unless(
                                !group.members().isEmpty(),
                                say("It has members. Stop them first.")));
    }

    /// The offers that restart Vitrine's consumers with another rebalance protocol.
    private Offer protocols() {
        List<ConsumerPlan> own = own();
        return Offer.of(
                        "protocol",
                        say("Rebalance protocol"),
                        List.of(
                                protocol(
                                        "eager",
                                        say("Classic, eager"),
                                        plan ->
                                                plan.with(PROTOCOL, "")
                                                        .with(REMOTE_ASSIGNOR, "")
                                                        .with(STRATEGY, "")),
                                protocol(
                                        "cooperative",
                                        say("Classic, cooperative"),
                                        plan ->
                                                plan.with(PROTOCOL, "")
                                                        .with(REMOTE_ASSIGNOR, "")
                                                        .with(
                                                                STRATEGY,
                                                                CooperativeStickyAssignor.class
                                                                        .getName())),
                                protocol(
                                        "consumer",
                                        say("Consumer protocol"),
                                        GroupOffers::withConsumerProtocol)))
                .unless(group.isShared(), say("A share group has a protocol of its own."))
                .unless(
                        own.stream().anyMatch(ConsumerPlan::isStreams),
                        say("Kafka Streams has a protocol of its own."))
                .unless(
                        own.isEmpty() || !outsiders().isEmpty(),
                        say(
                                "The members choose the protocol, and Vitrine can change only its"
                                        + " own consumers."));
    }

    private static ConsumerPlan withConsumerProtocol(ConsumerPlan plan) {
        ConsumerPlan changed = plan;
        for (String setting : ConsumerPlan.CLASSIC_ONLY) {
            changed = changed.with(setting, "");
        }
        return changed.with(PROTOCOL, "consumer");
    }

    private Offer protocol(String id, String text, UnaryOperator<ConsumerPlan> change) {
        List<ConsumerPlan> own = own();
        List<ConsumerPlan> changed = own.stream().map(change).toList();
        return Offer.of(
                        "protocol-" + id,
                        text,
                        Change.of(restarting(changed, List.of()), restarting(own, List.of())))
                .unlessPresent(changed.equals(own), say("The group has this protocol."))
                .noting(
                        say(
                                "Vitrine stops these consumers, and then starts them again: %s.",
                                String.join(", ", own.stream().map(ConsumerPlan::name).toList())));
    }

    /// The members that are not Vitrine's running consumers.
    private List<String> outsiders() {
        List<String> own = own().stream().map(ConsumerPlan::name).toList();
        return group.members().stream()
                .map(MemberView::clientId)
                .filter(name -> !own.contains(name))
                .toList();
    }

    private static Position time(String text) {
        try {
            return new Position.Time(UtcTime.parse(text));
        } catch (WorkloadException _) {
            throw new InvalidInput(say("Enter a time such as %s.", UtcTime.EXAMPLE));
        }
    }

    /// The offer that adds a consumer. The new consumer copies the settings of Vitrine's first
    /// consumer in the group, if there is one.
    private Offer addConsumer() {
        String text = say("Add a consumer");
        Optional<ConsumerPlan> like =
                own().stream()
                        .findFirst()
                        .or(() -> topics().isEmpty() ? Optional.empty() : Optional.of(plain()));
        if (like.isEmpty()) {
            return Offer.of("add-consumer", text, List.of()).unless(true, noTopic());
        }
        String stem = like.get().name().replaceFirst("\\d+$", "");
        List<String> running = offers.runningClients();
        String name =
                IntStream.iterate(1, n -> n + 1)
                        .mapToObj(n -> stem + n)
                        .filter(each ->
                                offers.now().client(each) == null && !running.contains(each))
                        .findFirst()
                        .orElseThrow();
        return Offer.of(
                "add-consumer",
                text,
                Change.of(
                        new Action.StartConsumer(like.get().another(name)),
                        new Action.StopClient(name)));
    }

    private ConsumerPlan plain() {
        return ConsumerPlan.of(
                        "consumer1",
                        group.name(),
                        topics().stream().limit(ConsumerPlan.TOPICS_MAX).toList(),
                        Map.of())
                .with(group.isShared() ? ConsumerPlan.Share.AUTOMATIC : ConsumerPlan.Share.NO);
    }

    private static String noTopic() {
        return say("The group has not read a topic yet.");
    }

    private List<String> topics() {
        return group.lags().stream().map(lag -> lag.id().topic()).distinct().toList();
    }

    /// Vitrine's running consumers in the group.
    private List<ConsumerPlan> own() {
        return offers.runningClients().stream()
                .flatMap(name -> offers.startOf(name).stream())
                .flatMap(start ->
                        start instanceof Action.StartConsumer(var plan)
                                        && plan.group().equals(group.name())
                                ? Stream.of(plan)
                                : Stream.empty())
                .toList();
    }

    Offer resetTo(TopicPartition id, long offset) {
        return reset(
                "reset",
                say("Read %s from offset %s", id, offset),
                change(List.of(at(id, offset))));
    }

    private Offer reset(String id, String text, Offer.Effect effect) {
        List<String> own = own().stream().map(ConsumerPlan::name).toList();
        List<String> others = outsiders();
        String rule = say("Kafka resets offsets only while the group is empty.");
        Offer offer =
                Offer.of(id, text, effect)
                        .unless(group.isShared(), say("A share group has no committed offsets."))
                        .unless(group.lags().isEmpty(), noTopic())
                        .unless(
                                !others.isEmpty(),
                                rule
                                        + " "
                                        + say(
                                                "These members must leave first: %s.",
                                                String.join(", ", others)));
        if (own.isEmpty()) {
            return offer;
        }
        String note =
                rule
                        + " "
                        + say(
                                "Vitrine stops these consumers, and then starts them again: %s.",
                                String.join(", ", own));
        return effect instanceof Input ? offer.noting(note) : offer.asking(note);
    }

    /// The reset of a partition to an offset. As in Kafka's tool, the offset is clamped to the
    /// range of the leader's log.
    private NewOffsets at(TopicPartition id, long offset) {
        PartitionView partition = offers.now().partition(id);
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        long within =
                log == null
                        ? offset
                        : Math.max(log.logStartOffset(), Math.min(offset, log.highWatermark()));
        return new NewOffsets(group.name(), id.topic(), id.partition(), new Position.At(within));
    }

    private Change toAll(Position position) {
        return change(
                topics().stream()
                        .map(topic ->
                                new NewOffsets(
                                        group.name(), topic, NewOffsets.ALL_PARTITIONS, position))
                        .toList());
    }

    private Change change(List<NewOffsets> wanted) {
        Set<String> places = wanted.stream().map(NewOffsets::place).collect(Collectors.toSet());
        List<NewOffsets> before =
                group.lags().stream()
                        .filter(lag ->
                                lag.committed() != Lag.UNKNOWN
                                        && (places.contains(lag.id().topic())
                                                || places.contains(lag.id().toString())))
                        .map(lag -> at(lag.id(), lag.committed()))
                        .toList();
        return new Change(
                whileEmpty(wanted),
                before.isEmpty() ? List.of() : whileEmpty(before),
                say("The group had no committed offset before."));
    }

    private List<Action> whileEmpty(List<NewOffsets> offsets) {
        return restarting(own(), offsets);
    }

    /// Stops consumers, sets offsets, and starts the consumers with these plans.
    private List<Action> restarting(List<ConsumerPlan> plans, List<NewOffsets> offsets) {
        List<Action> all = new ArrayList<>();
        plans.forEach(plan -> all.add(new Action.StopClient(plan.name())));
        offsets.forEach(each -> all.add(new Action.SetOffsets(each)));
        plans.forEach(
                plan -> all.addAll(offers.starting(plan.name(), new Action.StartConsumer(plan))));
        return all;
    }
}
