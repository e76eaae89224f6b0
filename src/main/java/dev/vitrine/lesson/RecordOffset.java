package dev.vitrine.lesson;

import dev.vitrine.engine.event.TopicPartition;

/// Names a record by its place in a partition.
public record RecordOffset(TopicPartition partition, long offset) {}
