package dev.vitrine.model.projection.snapshot;

import java.util.List;

/// Tells topics that clients requested from topics that brokers created automatically. A topic in
/// these lists may not exist yet.
///
/// @param requested the topics that a client has asked to create, oldest first
/// @param automatic the topics that a broker has asked to create, because a client used them
/// @param switchedOff the brokers that last started with `auto.create.topics.enable=false`
public record TopicCreation(
        List<String> requested, List<String> automatic, List<Integer> switchedOff) {
    public static final TopicCreation NONE = new TopicCreation(List.of(), List.of(), List.of());

    /// How many topics are kept; the oldest are dropped.
    public static final int TOPICS_MAX = 256;
}
