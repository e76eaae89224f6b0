package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Timeline.Beats;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Merges repeated heartbeats and empty fetches with the same sender, receiver and API into one
/// timeline entry for each period.
final class HeartbeatFold implements Copyable {
    private final Deque<Run> runs = new ArrayDeque<>();
    private final Map<Key, Run> latest = new LinkedHashMap<>();
    private List<Beats> view = List.of();
    private boolean changed;

    private record Key(String from, int to, String api) {}

    private static final class Run implements Copyable {
        final Key key;
        final int fromNode;
        final long fromMs;
        long toMs;
        int count;

        Run(Key key, int fromNode, long fromMs) {
            this.key = key;
            this.fromNode = fromNode;
            this.fromMs = fromMs;
        }
    }

    void add(Message beat) {
        changed = true;
        Key key = new Key(beat.from(), beat.to(), beat.api());
        Run run = latest.get(key);
        if (run == null || beat.endedAtMs() - run.fromMs > SnapshotLimits.BEAT_RUN_MS) {
            run = new Run(key, beat.fromNode(), beat.atMs());
            latest.put(key, run);
            runs.addLast(run);
            if (runs.size() > SnapshotLimits.BEATS_MAX) {
                Run oldest = runs.removeFirst();
                latest.remove(oldest.key, oldest);
            }
        }
        run.toMs = beat.endedAtMs();
        run.count++;
    }

    List<Beats> view() {
        if (changed) {
            changed = false;
            view =
                    runs.stream()
                            .map(run ->
                                    new Beats(
                                            run.key.from,
                                            run.fromNode,
                                            run.key.to,
                                            run.key.api,
                                            run.fromMs,
                                            run.toMs,
                                            run.count))
                            .toList();
        }
        return view;
    }
}
