package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The progress of a share group in one partition.
///
/// @param startOffset the group is done with all records before it; -1 before the group's first
///   fetch
/// @param spans sorted by offset: the delivered records from the start offset on, and some before
///   it
public record SharedPartition(TopicPartition id, long startOffset, List<ShareSpan> spans) {
    /// The span that contains the offset; null if the record was never delivered, or its span is no
    /// longer kept.
    public @Nullable ShareSpan at(long offset) {
        for (ShareSpan span : spans) {
            if (offset < span.to()) {
                return span.from() <= offset ? span : null;
            }
        }
        return null;
    }

    public List<ShareSpan> locked() {
        return spans.stream().filter(ShareSpan::isLocked).toList();
    }

    /// The records that are not done, as `kafka-share-groups` counts them.
    public long lag(long highWatermark) {
        if (startOffset < 0) {
            return Snapshot.Lag.UNKNOWN;
        }
        long done =
                spans.stream()
                        .filter(span -> span.state().isDone())
                        .mapToLong(
                                span -> Math.max(0, span.to() - Math.max(startOffset, span.from())))
                        .sum();
        return Math.max(0, highWatermark - startOffset - done);
    }
}
