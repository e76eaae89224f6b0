package dev.vitrine.picture.scene;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Gives each partition on the stage the number of its colour.
final class Hues {
    private static final int PER_TOPIC = 3;

    /// With more partitions in the grid, each topic has one colour.
    private static final int COLOURED_PARTITIONS_MAX = 6;

    private final Map<String, Integer> ordinals = new HashMap<>();

    /// The hue of each topic's first row, where the rows are counted through.
    private final Map<String, Integer> firstRows = new HashMap<>();

    private final boolean isLesson;
    private boolean coloursTopics;

    Hues(Snapshot snapshot, boolean isLesson) {
        this.isLesson = isLesson;
        snapshot.topics().forEach(topic -> ordinals.put(topic.name(), topic.ordinal()));
    }

    /// No two rows of a small grid look alike.
    void arrangeAsGrid(StageContent content) {
        coloursTopics = content.rowsOfChapter() > COLOURED_PARTITIONS_MAX;
        if (!coloursTopics
                && content.rowsOfChapter() > PER_TOPIC
                && content.leftOut().keepsChapter()) {
            int row = 0;
            for (TopicView topic : content.topics()) {
                firstRows.put(topic.name(), row);
                row +=
                        Math.max(
                                topic.partitions().size(),
                                content.outlook()
                                        .logs()
                                        .partitions()
                                        .getOrDefault(topic.name(), 0));
            }
        }
    }

    /// The same for some topics side by side. All have as many partitions as the first.
    void arrangeInARow(List<String> topics, int partitions) {
        coloursTopics = topics.size() * partitions > COLOURED_PARTITIONS_MAX;
        for (int i = 0; i < topics.size(); i++) {
            firstRows.put(topics.get(i), coloursTopics ? i : i * partitions);
        }
    }

    /// A lesson takes the later hues only where the first ones are too few.
    int of(TopicPartition id) {
        int topic = ordinals.getOrDefault(id.topic(), 0);
        int partition = coloursTopics ? 0 : id.partition();
        if (firstRows.size() > 1) {
            return firstRows.getOrDefault(id.topic(), 0) + partition;
        }
        if (isLesson) {
            return partition < PER_TOPIC ? (topic + partition) % PER_TOPIC : partition;
        }
        return coloursTopics ? topic : topic * PER_TOPIC + partition;
    }
}
