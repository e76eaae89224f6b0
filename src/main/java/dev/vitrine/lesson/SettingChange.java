package dev.vitrine.lesson;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Lesson.Topology;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One setting with another value than its lesson has: `shop linger.ms=5`. The value holds from the
/// beginning to the end: also for a client that a step starts, and where a step sets the setting.
///
/// @param value [ChangeableSetting#DEFAULT] for what applies if the lesson does not set it
public record SettingChange(ChangeableSetting setting, String value) {
    /// Reads a change of one of the lesson's settings. [LessonSettings] says how they are named.
    ///
    /// @throws WorkloadException with one sentence if the lesson has no such setting, or the
    ///   setting cannot have the value
    public static SettingChange parse(String text, Lesson lesson) {
        ChangeableSetting read = new LessonSettings(lesson).parse(text, List::of);
        return new SettingChange(read, read.values().getFirst());
    }

    /// The lesson with this value. In a challenge that leaves the setting to the student, it
    /// becomes a part of the solution.
    ///
    /// @throws WorkloadException with one sentence if the value does not fit the other settings
    public Lesson applyTo(Lesson lesson) {
        Challenge challenge = lesson.challenge();
        if (challenge != null && challenge.mayChange().stream().anyMatch(this::isOf)) {
            Map<String, String> solution = new LinkedHashMap<>(challenge.solution());
            solution.put(setting.key(), value);
            return lesson.withChallenge(
                    new Challenge(
                            challenge.mayChange(),
                            challenge.hints(),
                            solution,
                            challenge.success(),
                            challenge.references()),
                    lesson.summary());
        }
        return lesson.withTopology(applyTo(lesson.topology()))
                .withChapters(lesson.chapters().stream().map(this::applyTo).toList());
    }

    private boolean isOf(ChangeableSetting other) {
        return is(other.owner(), other.name()) && other.setting().equals(setting.setting());
    }

    private boolean is(Owner owner, String name) {
        return setting.owner() == owner && setting.name().equals(name);
    }

    private Chapter applyTo(Chapter chapter) {
        return new Chapter(
                chapter.title(),
                chapter.throughout(),
                chapter.steps().stream().map(this::applyTo).toList(),
                null,
                chapter.picture());
    }

    private Step applyTo(Step step) {
        return step.withActions(step.actions().stream().map(this::applyTo).toList());
    }

    /// The topology with this value.
    ///
    /// @throws WorkloadException as [#applyTo(Lesson)]
    public Topology applyTo(Topology topology) {
        Clients clients = topology.clients();
        return new Topology(
                topology.brokers(),
                topology.controllers(),
                topology.racks(),
                setting.owner() == Owner.BROKERS ? in(topology.settings()) : topology.settings(),
                topology.users(),
                topology.acls(),
                topology.topics().stream().map(this::in).toList(),
                new Clients(
                        clients.producers().stream().map(each -> start(each.plan())).toList(),
                        clients.consumers().stream().map(each -> start(each.plan())).toList()),
                topology.isRepeatable());
    }

    /// An action with this value, if it creates the owner of the setting or sets the setting.
    ///
    /// @throws WorkloadException as [#applyTo(Lesson)]
    public Action applyTo(Action action) {
        return switch (action) {
            case Action.StartProducer(ProducerPlan plan) -> start(plan);
            case Action.StartConsumer(ConsumerPlan plan) -> start(plan);
            case Action.CreateTopic(TopicPlan topic) -> new Action.CreateTopic(in(topic));
            case Action.Configure(var owner, String name, var _)
                    when name.equals(setting.setting()) && isOwner(owner) ->
                    new Action.Configure(owner, name, isDefault() ? null : value);
            case Action.Unawaited(Action.Administrative request) ->
                    new Action.Unawaited((Action.Administrative) applyTo(request));
            case Action.Administrative _,
                    Action.OfRunningClient _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Break _,
                    Action.Time _ ->
                    action;
        };
    }

    private boolean isOwner(Administrator.Owner owner) {
        return switch (owner) {
            case Administrator.Owner.Topic(String name) -> is(Owner.TOPIC, name);
            case Administrator.Owner.Broker _, Administrator.Owner.AllBrokers _ ->
                    setting.owner() == Owner.BROKERS;
            case Administrator.Owner.Producer(String name) -> is(Owner.PRODUCER, name);
            case Administrator.Owner.Group _, Administrator.Owner.Clients _ -> false;
        };
    }

    private Action.StartProducer start(ProducerPlan plan) {
        if (!is(Owner.PRODUCER, plan.name())) {
            return new Action.StartProducer(plan);
        }
        ProducerPlan changed = setting.in(plan, value);
        changed.checkSettings();
        return new Action.StartProducer(changed);
    }

    private Action.StartConsumer start(ConsumerPlan plan) {
        if (!is(Owner.CONSUMER, plan.name())) {
            return new Action.StartConsumer(plan);
        }
        ConsumerPlan changed = setting.in(plan, value);
        changed.checkSettings();
        return new Action.StartConsumer(changed);
    }

    private TopicPlan in(TopicPlan topic) {
        if (!is(Owner.TOPIC, topic.name())) {
            return topic;
        }
        int partitions = topic.partitions();
        int factor = topic.replicationFactor();
        Map<String, String> settings = topic.settings();
        switch (setting.setting()) {
            case ChangeableSetting.PARTITIONS -> partitions = ChangeableSetting.number(value);
            case ChangeableSetting.REPLICATION_FACTOR -> factor = ChangeableSetting.number(value);
            default -> settings = in(settings);
        }
        // For another size the controller places the replicas.
        boolean keepsSize = partitions == topic.partitions() && factor == topic.replicationFactor();
        return new TopicPlan(
                topic.name(),
                partitions,
                factor,
                keepsSize ? topic.replicas() : List.of(),
                settings);
    }

    private Map<String, String> in(Map<String, String> settings) {
        Map<String, String> changed = new TreeMap<>(settings);
        if (isDefault()) {
            changed.remove(setting.setting());
        } else {
            changed.put(setting.setting(), value);
        }
        return changed;
    }

    private boolean isDefault() {
        return value.equals(ChangeableSetting.DEFAULT);
    }
}
