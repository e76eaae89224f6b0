package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.stream.Stream;

/// The attempts to reset a group's committed offsets from outside the group. Immutable.
///
/// @param refused how often the coordinator refused new offsets because the group had members
/// @param rewinds at most one for each partition with a committed offset
public record OffsetResets(int refused, List<Rewind> rewinds) implements Copyable {
    public static final OffsetResets NONE = new OffsetResets(0, List.of());

    /// A committed offset that was moved back while the group had no members, and has not changed
    /// since.
    public record Rewind(TopicPartition id, long from, long to) implements Copyable {}

    public OffsetResets andRefusal() {
        return new OffsetResets(refused + 1, rewinds);
    }

    public OffsetResets and(Rewind rewind) {
        Stream<Rewind> others = without(rewind.id()).rewinds.stream();
        return new OffsetResets(refused, Stream.concat(others, Stream.of(rewind)).toList());
    }

    public OffsetResets without(TopicPartition id) {
        return rewinds.isEmpty()
                ? this
                : new OffsetResets(
                        refused, rewinds.stream().filter(each -> !each.id().equals(id)).toList());
    }
}
