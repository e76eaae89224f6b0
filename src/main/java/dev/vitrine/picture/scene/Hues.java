package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.shapes.Colour;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Gives each partition on the stage the number of its colour.
///
/// @param ordinals the ordinal of each topic
/// @param firstRows the hue of each topic's first row, if hues run on from one topic to the next
/// @param coloursTopics whether all partitions of a topic have one colour
/// @param kept the hues that a lesson has given to partitions, by topic
/// @param keepsGiven false where topics stand side by side, which have hues of their own
record Hues(
        Map<String, Integer> ordinals,
        Map<String, Integer> firstRows,
        Map<String, List<Integer>> kept,
        boolean coloursTopics,
        boolean isLesson,
        boolean keepsGiven) {
    /// The number of hues for logs. The last hue belongs to the first group.
    private static final int OF_LOGS = Colour.HUES - 1;

    private static final int PER_TOPIC = 3;

    /// With more partitions in a chapter, each topic has one colour.
    private static final int COLOURED_PARTITIONS_MAX = 6;

    /// Topics that stand side by side all have as many partitions as the first.
    static Hues of(StageScene scene, ViewState viewState) {
        List<String> inARow = viewState.topicsInARow();
        Map<String, List<Integer>> kept = new HashMap<>();
        scene.topics()
                .forEach(topic ->
                        kept.put(
                                topic.name(),
                                viewState.keptHues().getOrDefault(topic.topicId(), List.of())));
        Map<String, Integer> ordinals = new HashMap<>();
        scene.snapshot().topics().forEach(topic -> ordinals.put(topic.name(), topic.ordinal()));
        Map<String, Integer> firstRows = new HashMap<>();
        boolean coloursTopics =
                scene.options().isLesson()
                        ? scene.rowsOfChapter() > COLOURED_PARTITIONS_MAX
                        : scene.snapshot().isWatched();
        if (!inARow.isEmpty()) {
            TopicView first = scene.snapshot().topic(inARow.getFirst());
            int partitions = first == null ? 1 : first.partitions().size();
            coloursTopics = inARow.size() * partitions > COLOURED_PARTITIONS_MAX;
            for (int i = 0; i < inARow.size(); i++) {
                firstRows.put(inARow.get(i), coloursTopics ? i : i * partitions);
            }
        } else if (!coloursTopics
                && scene.options().isLesson()
                && scene.rowsOfChapter() > PER_TOPIC
                && scene.leftOut().keepsChapter()) {
            int row = 0;
            for (TopicView topic : scene.topics()) {
                firstRows.put(topic.name(), row);
                row +=
                        Math.max(
                                topic.partitions().size(),
                                scene.chapterNeeds()
                                        .logs()
                                        .partitions()
                                        .getOrDefault(topic.name(), 0));
            }
        }
        return new Hues(
                ordinals,
                firstRows,
                kept,
                coloursTopics,
                scene.options().isLesson(),
                inARow.isEmpty());
    }

    /// A partition's hue. A lesson uses the later hues only where the first ones are too few. In
    /// free play a hue depends on nothing that can change: the partitions of the first topic take
    /// the hues in turn, and each other topic has one.
    int of(TopicPartition id) {
        List<Integer> given = kept.getOrDefault(id.topic(), List.of());
        if (id.partition() < given.size() && (!isLesson || keepsGiven)) {
            return given.get(id.partition());
        }
        int topic = ordinals.getOrDefault(id.topic(), 0);
        int partition = coloursTopics ? 0 : id.partition();
        if (firstRows.size() > 1) {
            return firstRows.getOrDefault(id.topic(), 0) + partition;
        }
        if (isLesson) {
            return partition < PER_TOPIC ? (topic + partition) % PER_TOPIC : partition;
        }
        return Math.floorMod(topic == 0 ? partition : topic * PER_TOPIC, OF_LOGS);
    }
}
