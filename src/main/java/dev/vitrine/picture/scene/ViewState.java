package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Subject;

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
public record ViewState(
        boolean isStill,
        long pulsingEndMs,
        boolean isExplored,
        boolean isNarrow,
        @Nullable TopicPartition opened,
        List<String> topicsInARow,
        Map<TopicPartition, Long> scrolled,
        Map<String, List<Integer>> keptHues,
        Attention attention) {
    /// What the user wants to see in detail.
    ///
    /// @param pointedAt what the pointer or the keyboard's focus is on
    /// @param phase of the episode that is played; null for none
    public record Attention(
            boolean showsAll,
            @Nullable Subject selection,
            @Nullable Subject pointedAt,
            @Nullable ShownPhase phase) {}

    public static final ViewState STILL =
            new ViewState(
                    true,
                    Long.MAX_VALUE,
                    false,
                    false,
                    null,
                    List.of(),
                    Map.of(),
                    Map.of(),
                    new Attention(true, null, null, null));

    ViewState withTopicsInARow(List<String> topics) {
        return new ViewState(
                isStill,
                pulsingEndMs,
                isExplored,
                isNarrow,
                opened,
                topics,
                scrolled,
                keptHues,
                attention);
    }

    ViewState wide() {
        return new ViewState(
                isStill,
                pulsingEndMs,
                isExplored,
                false,
                opened,
                topicsInARow,
                scrolled,
                keptHues,
                attention);
    }
}
