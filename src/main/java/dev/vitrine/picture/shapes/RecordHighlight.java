package dev.vitrine.picture.shapes;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;

import java.util.List;
import java.util.Map;

/// Records that the user asked to see. Every view highlights them.
///
/// @param description such as `5 acknowledged, lost`; empty for none
/// @param lost whether the lost records at these offsets are meant, not the current records
/// @param ranges by partition, in order, at most [#RANGES_MAX] in all
public record RecordHighlight(
        String description, boolean lost, Map<TopicPartition, List<Range>> ranges) {
    public static final RecordHighlight NONE = new RecordHighlight("", false, Map.of());
    public static final int RANGES_MAX = 1_000;

    public List<Range> of(TopicPartition id) {
        return ranges.getOrDefault(id, List.of());
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }
}
