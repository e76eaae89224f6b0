package dev.vitrine.picture.frames.topics;

import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/// The card and marks that the test of an exercise adds to the picture. The texts are translated
/// already.
///
/// @param own one card for all external clients; null gives each program its own
public record TestOverlay(@Nullable OwnProgram own, List<Mark> marks) {
    public static final TestOverlay NONE = new TestOverlay(null, List.of());

    /// The student's program, which has a card even before it connects.
    ///
    /// @param group the group that the task names; empty for none
    /// @param trouble a text about a fault of the program, such as a kill; empty for none
    public record OwnProgram(
            String title, String command, String group, String trouble, boolean isRunning) {}

    /// A label below a partition's log.
    public sealed interface Mark {
        TopicPartition partition();

        String text();
    }

    /// Records that are wrong. Each gets a frame.
    ///
    /// @param offsets in order, at least one
    public record Records(TopicPartition partition, List<Long> offsets, String text)
            implements Mark {}

    /// Wrong records that are known only by their values. Each gets a frame. If the log has none of
    /// these values, only the label is drawn.
    public record Alike(TopicPartition partition, Set<String> values, String text)
            implements Mark {}

    /// An offset that a group had committed.
    public record Committed(TopicPartition partition, long offset, String text) implements Mark {}

    List<Mark> at(TopicPartition partition) {
        return marks.stream().filter(mark -> mark.partition().equals(partition)).toList();
    }
}
