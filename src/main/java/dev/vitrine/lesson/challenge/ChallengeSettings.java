package dev.vitrine.lesson.challenge;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.engine.config.Setting;
import dev.vitrine.engine.config.TopicSettings;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.ClientPlans;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The settings that a challenge leaves to the student, on a live cluster. Thread-safe, like its
/// [Workload].
public final class ChallengeSettings {
    private final List<ChangeableSetting> all;
    private final Workload workload;

    /// The values that take effect only during the test, by [ChangeableSetting#key].
    private final Map<String, String> later = new ConcurrentHashMap<>();

    /// For each setting that only a puzzle's move changes: the value of that move. The student's
    /// choice replaces it.
    private final Map<String, String> moved = new ConcurrentHashMap<>();

    public ChallengeSettings(List<ChangeableSetting> all, Workload workload) {
        this.all = List.copyOf(all);
        this.workload = workload;
    }

    /// The student may also change the clients that the test of a lesson adds.
    public ChallengeSettings(Lesson lesson, Workload workload) {
        this(Objects.requireNonNull(lesson.challenge()).mayChange(), workload);
        for (ChangeableSetting each : all) {
            boolean isClient = each.owner() == Owner.PRODUCER || each.owner() == Owner.CONSUMER;
            if (isClient
                    && lesson.topology().actions().stream()
                            .noneMatch(start -> start.startedClient().equals(each.name()))) {
                lesson.actions().stream()
                        .filter(start -> start.startedClient().equals(each.name()))
                        .forEach(start ->
                                each.setBy(start).ifPresent(value -> later.put(each.key(), value)));
            } else if (lesson.puzzle() != null && !lesson.puzzle().prevention().offers(each)) {
                moved.put(each.key(), each.values().getLast());
                later.put(each.key(), each.values().getLast());
            }
        }
    }

    // ---- reading -------------------------------------------------------------------------------

    /// The present values, by [ChangeableSetting#key]. A client that does not run has none.
    public Map<String, String> values(Snapshot now) {
        Map<String, String> values = new LinkedHashMap<>();
        for (ChangeableSetting each : all) {
            String value = value(each, now);
            if (!value.isEmpty()) {
                values.put(each.key(), value);
            }
        }
        return values;
    }

    private String value(ChangeableSetting of, Snapshot now) {
        String waiting = later.get(of.key());
        if (waiting != null) {
            return waiting;
        }
        return switch (of.owner()) {
            case PRODUCER -> {
                ProducerPlan plan = workload.producerPlan(of.name());
                yield plan == null ? "" : of.of(plan);
            }
            case CONSUMER -> {
                ConsumerPlan plan = workload.consumerPlan(of.name());
                yield plan == null ? "" : of.of(plan);
            }
            case TOPIC -> {
                TopicView topic = now.topic(of.name());
                yield topic == null ? "" : value(of.setting(), topic);
            }
            case PARTITION -> {
                PartitionView partition = partition(of.name(), now);
                yield partition == null
                        ? ""
                        : String.join(
                                ", ",
                                partition.replicas().stream()
                                        .filter(each -> !partition.removing().contains(each))
                                        .map(String::valueOf)
                                        .toList());
            }
            case GROUP -> Integer.toString(consumers(of.name()).size());
            case BROKERS -> "";
        };
    }

    private static String value(String setting, TopicView topic) {
        if (setting.equals(ChangeableSetting.PARTITIONS)) {
            return Integer.toString(topic.partitions().size());
        }
        Setting known = TopicSettings.ALL.get(setting);
        String standard = known == null ? null : known.defaultValue();
        return topic.configs()
                .getOrDefault(
                        setting, Objects.requireNonNullElse(standard, ChangeableSetting.DEFAULT));
    }

    private static @Nullable PartitionView partition(String name, Snapshot now) {
        TopicPartition id = idOf(name);
        return now.partition(id.topic(), id.partition());
    }

    private static TopicPartition idOf(String partition) {
        int dash = partition.lastIndexOf('-');
        return new TopicPartition(
                partition.substring(0, dash), Integer.parseInt(partition.substring(dash + 1)));
    }

    /// The running consumers of a group: `cook2` before `cook10`.
    private List<ConsumerPlan> consumers(String group) {
        return workload.clients().stream()
                .map(workload::consumerPlan)
                .filter(Objects::nonNull)
                .filter(plan -> plan.group().equals(group))
                .sorted(
                        Comparator.<ConsumerPlan>comparingInt(plan -> plan.name().length())
                                .thenComparing(ConsumerPlan::name))
                .toList();
    }

    // ---- changing ------------------------------------------------------------------------------

    /// The actions that give a setting another value. Starting a client that runs means to restart
    /// it. A client that only the test starts needs no action: it gets the value then.
    ///
    /// @throws dev.vitrine.cluster.workload.WorkloadException with one sentence if the value is not
    ///   possible
    public List<Action> actions(ChangeableSetting of, String value, Snapshot now) {
        if (later.replace(of.key(), value) != null || value(of, now).equals(value)) {
            return List.of();
        }
        return switch (of.owner()) {
            case PRODUCER -> {
                ProducerPlan plan = workload.producerPlan(of.name());
                yield plan == null
                        ? List.of()
                        : List.of(new Action.StartProducer(of.in(plan, value)));
            }
            case CONSUMER -> {
                ConsumerPlan plan = workload.consumerPlan(of.name());
                yield plan == null
                        ? List.of()
                        : List.of(new Action.StartConsumer(of.in(plan, value)));
            }
            case TOPIC ->
                    List.of(
                            of.setting().equals(ChangeableSetting.PARTITIONS)
                                    ? new Action.CreatePartitions(
                                            of.name(), ChangeableSetting.number(value), List.of())
                                    : new Action.Configure(
                                            new Administrator.Owner.Topic(of.name()),
                                            of.setting(),
                                            value));
            case PARTITION ->
                    List.of(new Action.Reassign(idOf(of.name()), ChangeableSetting.brokers(value)));
            case GROUP -> resize(of.name(), ChangeableSetting.number(value));
            case BROKERS -> throw new IllegalArgumentException("a challenge changes no brokers");
        };
    }

    /// Starts consumers like the first one, or stops the last ones.
    private List<Action> resize(String group, int wanted) {
        List<ConsumerPlan> running = consumers(group);
        List<Action> actions = new ArrayList<>();
        for (int i = running.size() - 1; i >= Math.max(1, wanted); i--) {
            actions.add(new Action.StopClient(running.get(i).name()));
        }
        List<String> names = new ArrayList<>(workload.clients());
        for (int i = running.size(); i < wanted && !running.isEmpty(); i++) {
            ConsumerPlan like = running.getFirst();
            String name = freeName(like.name(), names);
            names.add(name);
            actions.add(new Action.StartConsumer(named(name, like)));
        }
        return actions;
    }

    private static String freeName(String like, List<String> taken) {
        String word = like.replaceAll("\\d+$", "");
        int number = 2;
        while (taken.contains(word + number)) {
            number++;
        }
        return word + number;
    }

    private static ConsumerPlan named(String name, ConsumerPlan like) {
        return new ConsumerPlan(
                name,
                like.group(),
                like.topics(),
                like.commit(),
                like.processingMs(),
                like.stuckAfter(),
                like.loop(),
                like.failures(),
                like.output(),
                like.share(),
                like.login(),
                like.settings());
    }

    /// An action of the test, with the values that the student has chosen.
    ///
    /// @param chosen by [ChangeableSetting#key]
    public Action withChosen(Action action, Map<String, String> chosen) {
        Action changed = action;
        for (ChangeableSetting each : all) {
            String value = chosen.get(each.key());
            boolean isReplaced =
                    moved.containsKey(each.key())
                            ? each.setBy(action).equals(Optional.of(moved.get(each.key())))
                            : !action.startedClient().isEmpty();
            if (value != null && isReplaced) {
                changed = each.in(changed, value);
            }
        }
        return changed;
    }

    private List<ChangeableSetting> of(Owner owner, String name) {
        return all.stream()
                .filter(each -> each.owner() == owner && each.name().equals(name))
                .toList();
    }

    private boolean has(Owner owner, String name, String setting) {
        return of(owner, name).stream().anyMatch(each -> each.setting().equals(setting));
    }

    // ---- the limits ----------------------------------------------------------------------------

    /// Whether the student may do this. A client that runs may start again with other values of the
    /// settings that may change.
    public boolean allows(Action action) {
        return switch (action) {
            case Action.Time _ -> true;
            case Action.Configure(Administrator.Owner.Topic(String topic), String setting, var _) ->
                    has(Owner.TOPIC, topic, setting);
            case Action.CreatePartitions(String topic, int _, var _) ->
                    has(Owner.TOPIC, topic, ChangeableSetting.PARTITIONS);
            case Action.Reassign(var id, var _, int _) ->
                    has(Owner.PARTITION, id.toString(), ChangeableSetting.REPLICAS);
            case Action.StartProducer(ProducerPlan plan) -> {
                ProducerPlan now = workload.producerPlan(plan.name());
                yield now != null
                        && ClientPlans.differOnlyIn(all, action, new Action.StartProducer(now));
            }
            case Action.StartConsumer(ConsumerPlan plan) -> {
                ConsumerPlan now = workload.consumerPlan(plan.name());
                yield now == null
                        ? mayResize(plan.group())
                        : ClientPlans.differOnlyIn(all, action, new Action.StartConsumer(now));
            }
            case Action.StopClient(String client) -> {
                ConsumerPlan now = workload.consumerPlan(client);
                yield now != null && mayResize(now.group()) && consumers(now.group()).size() > 1;
            }
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.OfRunningClient _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Break _ ->
                    false;
        };
    }

    private boolean mayResize(String group) {
        return has(Owner.GROUP, group, ChangeableSetting.CONSUMERS);
    }
}
