package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.ShareSpan;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The delivery state of one partition's records in one share group, as offset ranges (spans) that
/// do not overlap.
public final class ShareSpans implements Copyable {
    /// The maximum number of finished spans that are kept below the start offset.
    public static final int DONE_MAX = 50;

    /// The maximum number of spans: twice the most records that a group can lock.
    private static final int SPANS_MAX = 20_000;

    private final TreeMap<Long, ShareSpan> byOffset = new TreeMap<>();

    /// @return the parts of existing spans that the new span replaces
    public List<ShareSpan> put(ShareSpan span) {
        List<ShareSpan> replaced = remove(span.from(), span.to());
        byOffset.put(span.from(), span);
        return replaced;
    }

    List<ShareSpan> remove(long from, long to) {
        split(from);
        split(to);
        Map<Long, ShareSpan> within = byOffset.subMap(from, Math.max(from, to));
        List<ShareSpan> removed = List.copyOf(within.values());
        within.clear();
        return removed;
    }

    private void split(long offset) {
        Map.Entry<Long, ShareSpan> before = byOffset.lowerEntry(offset);
        if (before != null && offset < before.getValue().to()) {
            ShareSpan span = before.getValue();
            byOffset.put(span.from(), span.between(span.from(), offset));
            byOffset.put(offset, span.between(offset, span.to()));
        }
    }

    /// Drops the unfinished spans below the start offset, and the oldest spans beyond the limits.
    /// Retention can move the start offset past unfinished records.
    public void startAt(long startOffset) {
        split(startOffset);
        Map<Long, ShareSpan> old = byOffset.headMap(startOffset);
        old.values().removeIf(span -> !span.state().isDone());
        for (int over = Math.max(old.size() - DONE_MAX, byOffset.size() - SPANS_MAX);
                over > 0;
                over--) {
            byOffset.pollFirstEntry();
        }
    }

    void dropLocks() {
        byOffset.replaceAll((_, span) -> span.withoutLeader());
        byOffset.values().removeIf(span -> span.deliveries() <= 0 && !span.state().isDone());
    }

    List<ShareSpan> view() {
        return List.copyOf(byOffset.values());
    }
}
