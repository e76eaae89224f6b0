package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.PartitionChanged;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.cause.ChangeKey.Newest;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.ConfigResource;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Logs the changes of the cluster's metadata with their causes: topics, settings, partitions and
/// fenced brokers.
///
/// Every node emits every change when it applies it. Only the first node that applies an offset
/// counts. The events of a node between two [Event.MetadataApplied] belong to the second of them.
final class MetadataCauses implements Copyable {
    /// An upper bound for the changes that one metadata record makes.
    private static final int CHANGES_PER_RECORD_MAX = 8;

    private final ChangeLog changes;
    private final SettingsFold settings;
    private final ThrottlingFold throttling;
    private final Map<Integer, List<Event>> pending = new TreeMap<>();
    private final Map<TopicPartition, PartitionChanged> partitions = new TreeMap<>();

    /// By broker, the sequence numbers of partition changes whose cause is a fencing in the next
    /// record.
    private final Map<Integer, List<Long>> awaitFencing = new TreeMap<>();

    private final Map<Integer, Boolean> fenced = new TreeMap<>();
    private long furthest = -1;

    MetadataCauses(ChangeLog changes, SettingsFold settings, ThrottlingFold throttling) {
        this.changes = changes;
        this.settings = settings;
        this.throttling = throttling;
    }

    /// Discards the node's pending events. After a restart it applies the log from the beginning.
    void nodeEnded(int node) {
        pending.remove(node);
    }

    void pending(Event event) {
        List<Event> events = pending.computeIfAbsent(event.node(), _ -> new ArrayList<>());
        if (events.size() < CHANGES_PER_RECORD_MAX) {
            events.add(event);
        }
    }

    void applied(Event.MetadataApplied e) {
        List<Event> events = pending.remove(e.node());
        if (e.offset() <= furthest) {
            return;
        }
        furthest = e.offset();
        if (events == null) {
            return;
        }
        for (Event event : events) {
            switch (event) {
                case Event.BrokerRegistered c ->
                        changes.add(
                                c.atMs(),
                                Kind.FENCING,
                                new Subject.OfNode(c.broker()),
                                Message.of("broker %s registers", c.broker()),
                                Reason.NONE,
                                changes.newest(new ChangeKey.NodeStarted(c.broker())),
                                new ChangeKey.BrokerRegistered(c.broker()));
                case Event.BrokerFencingChanged c -> fencing(c, e.why());
                case Event.BrokerUnregistered c -> {
                    changes.root(
                            c.atMs(),
                            Kind.FENCING,
                            new Subject.OfNode(c.broker()),
                            Message.of("broker %s is unregistered", c.broker()));
                    changes.done(Message.of("Broker %s was removed.", c.broker()));
                    linkWaitingChanges(c.broker());
                }
                case Event.TopicCreated c -> {
                    settings.topicCreated(c);
                    topic(
                            c.atMs(),
                            c.topic(),
                            Message.of("topic %s is created", c.topic()),
                            new ChangeKey.TopicCreated(c.topic()));
                    done(c.topic(), Message.of("The topic %s was created.", c.topic()));
                    c.configs().keySet().forEach(key -> changes.mark(setting(c.topic(), key)));
                }
                case Event.TopicDeleted c -> {
                    settings.topicDeleted(c);
                    partitions.keySet().removeIf(id -> id.topic().equals(c.topic()));
                    topic(
                            c.atMs(),
                            c.topic(),
                            Message.of("topic %s is deleted", c.topic()),
                            new ChangeKey.TopicDeleted(c.topic()));
                    done(c.topic(), Message.of("The topic %s was deleted.", c.topic()));
                }
                case Event.QuotaChanged c -> throttling.quotaChanged(c);
                case PartitionChanged c -> partition(c, e.why());
                case Event.ConfigChanged c -> config(c);
                default -> {}
            }
        }
    }

    /// The state of a partition after the newest metadata record; null if the partition is unknown.
    @Nullable PartitionChanged partition(TopicPartition id) {
        return partitions.get(id);
    }

    /// How many partitions a topic has; 0 when it does not exist.
    int partitionsOf(String topic) {
        int count = 0;
        while (partitions.containsKey(new TopicPartition(topic, count))) {
            count++;
        }
        return count;
    }

    private void topic(long atMs, String topic, Message done, ChangeKey key) {
        changes.root(
                atMs,
                Kind.TOPIC,
                new Subject.OfTopic(topic),
                done,
                new ChangeKey.TopicChanged(topic),
                key);
    }

    /// Marks the newest change as a finished action. Changes of internal topics, and changes while
    /// no broker is unfenced, do not count as actions.
    private void done(String topic, Message answer) {
        if (fenced.containsValue(false) && !TopicsFold.isInternal(topic)) {
            changes.done(answer);
        }
    }

    private static ChangeKey setting(String topic, String key) {
        return new ChangeKey.SettingChanged(new ConfigResource.OfTopic(topic), key);
    }

    private static ChangeKey settingOfBrokers(String key) {
        return new ChangeKey.SettingChanged(new ConfigResource.OfAllBrokers(), key);
    }

    /// The change that gave a topic its value of a setting; [ClusterChange#UNKNOWN] when it has the
    /// default.
    ///
    /// @param brokerKey the setting's name as a broker's default for all topics
    long setBy(String topic, String key, String brokerKey) {
        return settings.isOwn(topic, key)
                ? changes.newest(setting(topic, key))
                : changes.newest(
                        ClusterChange.UNKNOWN, setting(topic, key), settingOfBrokers(brokerKey));
    }

    private void config(Event.ConfigChanged c) {
        settings.changed(c);
        String value = c.value();
        ConfigResource of = ConfigResource.of(c);
        changes.root(
                c.atMs(),
                Kind.CONFIG,
                of instanceof ConfigResource.OfTopic(String topic)
                        ? new Subject.OfTopic(topic)
                        : new Subject.OfCluster(),
                value == null
                        ? Message.of("%s of %s goes back to its default", c.key(), name(of))
                        : Message.of("%s of %s is set to %s", c.key(), name(of), value),
                new ChangeKey.SettingChanged(of, c.key()));
        done(
                "",
                value == null
                        ? Message.of("%s of %s went back to its default.", c.key(), name(of))
                        : Message.of("%s of %s was set to %s.", c.key(), name(of), value));
    }

    /// Logs that a broker was fenced or unfenced. A registration record emits this event too, so
    /// only a new state counts as a change.
    private void fencing(Event.BrokerFencingChanged c, Reason why) {
        int broker = c.broker();
        Boolean before = fenced.put(broker, c.fenced());
        if (before != null && before == c.fenced()) {
            return;
        }
        if (!c.fenced()) {
            changes.add(
                    c.atMs(),
                    Kind.FENCING,
                    new Subject.OfNode(broker),
                    Message.of("the controller unfences broker %s", broker),
                    why,
                    changes.newest(new ChangeKey.BrokerRegistered(broker)),
                    new ChangeKey.BrokerUnfenced(broker));
            return;
        }
        if (before == null) {
            return;
        }
        long cause =
                changes.newest(
                        changes.newest(new ChangeKey.BrokerUnfenced(broker)),
                        new ChangeKey.NodeEnded(broker),
                        new ChangeKey.NodeStopping(broker),
                        new ChangeKey.NodePaused(broker));
        changes.add(
                c.atMs(),
                Kind.FENCING,
                new Subject.OfNode(broker),
                Message.of("the controller fences broker %s", broker),
                why,
                cause);
        changes.effect(new ChangeEffect.BrokerFenced(broker, why));
        linkWaitingChanges(broker);
    }

    /// Makes the newest change the cause of the partition changes that wait for this broker's
    /// fencing.
    private void linkWaitingChanges(int broker) {
        long seq = changes.nextSeq() - 1;
        for (long each : awaitFencing.getOrDefault(broker, List.of())) {
            changes.causedBy(each, seq);
        }
        awaitFencing.remove(broker);
    }

    private void partition(PartitionChanged now, Reason why) {
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        PartitionChanged before = partitions.put(id, now);
        if (before == null) {
            created(now, id, why);
            return;
        }
        boolean led = before.leader() != now.leader() || before.leaderEpoch() != now.leaderEpoch();
        Kind kind =
                led ? Kind.LEADER : before.isr().equals(now.isr()) ? Kind.PARTITION : Kind.IN_SYNC;
        Reasons.CauseQuery cause = Reasons.of(why, id);
        long seq =
                changes.add(
                        now.atMs(),
                        kind,
                        new Subject.OfPartition(now.topic(), now.partition()),
                        Reasons.change(id.toString(), before, now),
                        why,
                        cause.keys().isEmpty()
                                ? cause.otherwise()
                                : changes.newest(ClusterChange.UNKNOWN, cause.keys()),
                        Newest.PARTITION);
        changes.effect(new ChangeEffect.PartitionMoved(before, now, why));
        if (led) {
            changes.mark(new ChangeKey.LeaderElected(id));
            changes.mark(new ChangeKey.LeaderChanged(id));
            changes.mark(Newest.PARTITION_LEADER);
        }
        if (!now.isr().equals(before.isr())) {
            changes.mark(new ChangeKey.InSyncSetChanged(id));
        }
        if (now.isr().size() != before.isr().size()) {
            boolean shrank = now.isr().size() < before.isr().size();
            changes.mark(shrank ? Newest.IN_SYNC_SET_SHRUNK : Newest.IN_SYNC_SET_GREW);
        }
        if (why instanceof Reason.LeaderElectedUncleanly) {
            changes.mark(Newest.UNCLEAN_PARTITION_LEADER);
            changes.mark(new ChangeKey.UncleanLeaderElected(id));
        }
        for (int member : before.isr()) {
            if (!now.isr().contains(member)) {
                changes.mark(new ChangeKey.ReplicaOutOfSync(id, member));
            }
        }
        if (cause.fencing() >= 0) {
            awaitFencing.computeIfAbsent(cause.fencing(), _ -> new ArrayList<>()).add(seq);
        }
    }

    private void created(PartitionChanged now, TopicPartition id, Reason why) {
        boolean added = why instanceof Reason.PartitionsAdded;
        ChangeKey topic = new ChangeKey.TopicChanged(now.topic());
        changes.add(
                now.atMs(),
                Kind.PARTITION,
                new Subject.OfPartition(now.topic(), now.partition()),
                Message.of(added ? "%s is added, %s" : "%s is created, %s", id, Reasons.led(now)),
                why,
                added ? ClusterChange.ROOT : changes.newest(topic),
                new ChangeKey.LeaderElected(id),
                new ChangeKey.InSyncSetChanged(id));
        if (added) {
            changes.mark(topic);
            done(now.topic(), Message.of("The partition %s was added.", id));
        }
    }

    private static Message name(ConfigResource resource) {
        return switch (resource) {
            case ConfigResource.OfTopic(String topic) -> Message.of("topic %s", topic);
            case ConfigResource.OfAllBrokers _ -> Message.of("all brokers");
            case ConfigResource.Other(String name) -> Message.plain(name);
        };
    }
}
