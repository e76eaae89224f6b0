package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;

/// The resource that a setting belongs to, such as a topic or all brokers.
public sealed interface ConfigResource {
    record OfTopic(String topic) implements ConfigResource {}

    /// Kafka's cluster-wide default for brokers.
    record OfAllBrokers() implements ConfigResource {}

    /// One broker, a group, or a client's metrics.
    ///
    /// @param name as [Event.ConfigChanged#resource]
    record Other(String name) implements ConfigResource {}

    /// Parses the resource name of the event.
    static ConfigResource of(Event.ConfigChanged event) {
        String topic = "topic ";
        String name = event.resource();
        if (name.startsWith(topic)) {
            return new OfTopic(name.substring(topic.length()));
        }
        return name.equals("all brokers") ? new OfAllBrokers() : new Other(name);
    }
}
