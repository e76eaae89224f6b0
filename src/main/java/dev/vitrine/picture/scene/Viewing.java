package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// How the stage is viewed.
///
/// @param isStill whether the picture must not depend on its time
/// @param pulsingEndMs when the controls of the student's turn stop pulsing, in the pulse's time
/// @param isExplored whether a user can click it in free play
/// @param isNarrow whether producers are above the brokers, and consumers below
/// @param opened the only partition to show; null for all
/// @param topicsInARow the topics of a chart that has them side by side
/// @param scrolled the first offset in view, for each log that the user has scrolled back
/// @param keptHues those that a lesson gave the partitions, by the id of their topic
public record Viewing(
        boolean isStill,
        long pulsingEndMs,
        boolean isExplored,
        boolean isNarrow,
        @Nullable TopicPartition opened,
        List<String> topicsInARow,
        Map<TopicPartition, Long> scrolled,
        Map<String, List<Integer>> keptHues) {
    public static final Viewing STILL =
            new Viewing(true, Long.MAX_VALUE, false, false, null, List.of(), Map.of(), Map.of());

    Viewing withTopicsInARow(List<String> topics) {
        return new Viewing(
                isStill, pulsingEndMs, isExplored, isNarrow, opened, topics, scrolled, keptHues);
    }

    Viewing wide() {
        return new Viewing(
                isStill, pulsingEndMs, isExplored, false, opened, topicsInARow, scrolled, keptHues);
    }
}
