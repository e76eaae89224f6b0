package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.HashMap;
import java.util.Map;

/// Sums a record count that the app's clients report. The sum includes clients that have stopped.
public final class ReportedRecordsFold implements Copyable {
    private final Map<String, Long> byClient = new HashMap<>();
    private long total;

    /// @param records the total since a client with this name first started
    public void reported(String client, long records) {
        long before = byClient.getOrDefault(client, 0L);
        if (records > before) {
            byClient.put(client, records);
            total += records - before;
        }
    }

    public long total() {
        return total;
    }
}
