package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// Tracks the effective settings that the nodes report. A topic's own value takes precedence, then
/// the dynamic default of all brokers, then the brokers' startup value. The caller supplies Kafka's
/// defaults.
public final class SettingsFold implements Copyable {
    public static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";

    private final Map<String, Map<String, String>> set = new TreeMap<>();
    private Map<String, String> started = Map.of();

    public void configured(Event.NodeConfigured event) {
        started = event.settings();
    }

    public void topicCreated(Event.TopicCreated event) {
        set.put("topic " + event.topic(), new TreeMap<>(event.configs()));
    }

    public void topicDeleted(Event.TopicDeleted event) {
        set.remove("topic " + event.topic());
    }

    public void changed(Event.ConfigChanged event) {
        Map<String, String> of = set.computeIfAbsent(event.resource(), _ -> new TreeMap<>());
        String value = event.value();
        if (value == null) {
            of.remove(event.key());
        } else {
            of.put(event.key(), value);
        }
    }

    public String ofTopic(String topic, String name, String kafkasDefault) {
        String own = find("topic " + topic, name);
        return own == null ? ofBrokers(name, kafkasDefault) : own;
    }

    public String ofBrokers(String name, String kafkasDefault) {
        String broker = find("all brokers", name);
        return broker == null ? started.getOrDefault(name, kafkasDefault) : broker;
    }

    /// All settings of the brokers that do not have Kafka's default.
    public Map<String, String> ofBrokers() {
        Map<String, String> changed = set.get("all brokers");
        if (changed == null) {
            return started;
        }
        Map<String, String> all = new TreeMap<>(started);
        all.putAll(changed);
        return Collections.unmodifiableMap(all);
    }

    /// Whether a topic has a value of its own.
    public boolean isOwn(String topic, String name) {
        return find("topic " + topic, name) != null;
    }

    /// The effective `min.insync.replicas` of a topic, capped at the number of replicas.
    public int minInSync(String topic, int replicas) {
        return minInSyncOf(ofTopic(topic, MIN_INSYNC_REPLICAS, "1"), replicas);
    }

    /// The effective `min.insync.replicas` of a partition in a snapshot, capped at the number of
    /// replicas.
    public static int minInSyncOf(Snapshot snapshot, Snapshot.PartitionView partition) {
        return Math.min(
                askedMinInSync(snapshot, partition.id().topic()), partition.replicas().size());
    }

    /// The value of `min.insync.replicas` for a topic, also if it has fewer replicas.
    public static int askedMinInSync(Snapshot snapshot, String name) {
        Snapshot.TopicView topic = snapshot.topic(name);
        String own = topic == null ? null : topic.configs().get(MIN_INSYNC_REPLICAS);
        return minInSyncOf(
                own == null ? snapshot.diagnostics().obstacles().minInSync() : own,
                Integer.MAX_VALUE);
    }

    /// Parses a `min.insync.replicas` value and caps it at the number of replicas. Returns 1 if the
    /// value is not a number.
    public static int minInSyncOf(String value, int replicas) {
        try {
            return Math.min(Integer.parseInt(value), replicas);
        } catch (NumberFormatException e) {
            return 1;
        }
    }

    private @Nullable String find(String resource, String name) {
        Map<String, String> of = set.get(resource);
        return of == null ? null : of.get(name);
    }
}
