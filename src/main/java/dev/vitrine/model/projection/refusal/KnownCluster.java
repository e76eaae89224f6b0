package dev.vitrine.model.projection.refusal;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Setting;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tracks the cluster state that the explanation of a refusal needs: settings, brokers, topics and
/// group types.
final class KnownCluster implements Copyable {
    /// The maximum number of tracked groups. Further groups count as unknown.
    private static final int GROUPS_MAX = 10_000;

    private final SettingsFold settings = new SettingsFold();
    private final Set<Integer> brokers = new HashSet<>();

    /// The newest state of each partition, by topic and number.
    private final Map<String, Map<Integer, Event.PartitionChanged>> topics = new HashMap<>();

    /// Why the controller did not create a topic that a client asked about.
    private final Map<String, Reason> notCreated = new HashMap<>();

    /// Whether each group is a share group.
    private final Map<String, Boolean> groups = new HashMap<>();

    void apply(Event event) {
        switch (event) {
            case Event.NodeConfigured e -> settings.configured(e);
            case Event.ConfigChanged e -> settings.changed(e);
            case Event.BrokerRegistered e -> brokers.add(e.broker());
            case Event.BrokerUnregistered e -> brokers.remove(e.broker());
            case Event.TopicCreated e -> {
                // Each node reports the creation, and a late report must not reset the topic's
                // settings.
                if (topics.putIfAbsent(e.topic(), new HashMap<>()) == null) {
                    settings.topicCreated(e);
                }
                notCreated.remove(e.topic());
            }
            case Event.TopicDeleted e -> {
                settings.topicDeleted(e);
                topics.remove(e.topic());
            }
            case Event.PartitionChanged e when exists(e.topic()) ->
                    partitions(e.topic())
                            .merge(
                                    e.partition(),
                                    e,
                                    (old, now) ->
                                            old.partitionEpoch() > now.partitionEpoch()
                                                    ? old
                                                    : now);
            case Event.TopicCreationFailed e
                    when notCreated.size() < SnapshotLimits.MISSING_TOPICS_MAX ->
                    notCreated.put(e.topic(), e.why());
            case Event.GroupChanged e
                    when groups.size() < GROUPS_MAX || groups.containsKey(e.group()) ->
                    groups.put(e.group(), e.protocolType().equals("share"));
            case Event.GroupDeleted e -> groups.remove(e.group());
            default -> {}
        }
    }

    private Map<Integer, Event.PartitionChanged> partitions(String topic) {
        return topics.getOrDefault(topic, Map.of());
    }

    int brokers() {
        return brokers.size();
    }

    boolean exists(String topic) {
        return topics.containsKey(topic);
    }

    boolean isShareGroup(String group) {
        return groups.getOrDefault(group, false);
    }

    boolean isConsumerGroup(String group) {
        return groups.containsKey(group) && !isShareGroup(group);
    }

    Optional<Reason> whyNotCreated(String topic) {
        return Optional.ofNullable(notCreated.get(topic));
    }

    boolean createsTopics() {
        return Boolean.parseBoolean(value(BrokerSettings.AUTO_CREATE_TOPICS).strip());
    }

    /// The number of in-sync replicas, if that is below `min.insync.replicas`.
    Optional<Integer> tooFewInSync(TopicPartition id) {
        return Optional.ofNullable(partitions(id.topic()).get(id.partition()))
                .filter(now ->
                        now.isr().size() < settings.minInSync(id.topic(), now.replicas().size()))
                .map(now -> now.isr().size());
    }

    /// A broker setting with its value: `group.max.size=10`.
    String ofBrokers(Setting setting) {
        return setting.name() + "=" + value(setting);
    }

    /// The value of a topic setting: the topic's own, or that of the brokers.
    String ofTopic(String topic, Setting setting) {
        Setting origin = BrokerSettings.of(setting.origins().getFirst().name());
        return isOwn(topic, setting) ? settings.ofTopic(topic, setting.name(), "") : value(origin);
    }

    boolean isOwn(String topic, Setting setting) {
        return settings.isOwn(topic, setting.name());
    }

    private String value(Setting setting) {
        return settings.ofBrokers(setting.name(), String.valueOf(setting.defaultValue()));
    }
}
