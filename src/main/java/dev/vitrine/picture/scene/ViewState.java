package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// The state of the stage's view, as opposed to the state of the cluster.
///
/// @param isStill whether the picture must not depend on the time
/// @param pulsingEndMs when the controls of the student's turn stop pulsing, in the pulse's time
/// @param isExplored whether the user can click the stage in free play
/// @param isNarrow whether producers are above the brokers, and consumers below
/// @param opened the only partition to show; null for all
/// @param topicsInARow the topics of a chart that shows them side by side
/// @param scrolled the first visible offset of each log that the user has scrolled back
/// @param keptHues the hues that a lesson gave the partitions, by topic id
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
    /// Determines which subjects the stage draws in detail.
    ///
    /// @param pointedAt the subject under the pointer or with the keyboard focus
    /// @param phase of the episode that is playing; null for none
    /// @param played the episode in the row of phases, after it has ended; null for none
    public record Attention(
            boolean showsAll,
            @Nullable Subject selection,
            @Nullable Subject pointedAt,
            @Nullable ShownPhase phase,
            @Nullable Episode played) {}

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
                    new Attention(true, null, null, null, null));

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
