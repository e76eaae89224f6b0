package dev.vitrine.picture.motion.timing;

import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RecordTotals.Kind;
import dev.vitrine.model.projection.snapshot.RecordTotals.Total;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;

import java.util.LinkedHashMap;
import java.util.Map;

/// Delays the [RecordTotals], so that they grow together with the clients' counts in the picture.
/// Times are the pulse's.
final class LateTotals {
    private final Map<RecordTotals.Key, DelayedNumber> tracks = new LinkedHashMap<>();

    void clear() {
        tracks.clear();
    }

    /// Raises a producer's totals at the time when its answers arrive.
    void answered(RecordTotals now, ClientView producer, long atMs) {
        raise(now, new RecordTotals.Key(Kind.ACKNOWLEDGED, producer.name(), ""), 0, atMs);
        raise(now, new RecordTotals.Key(Kind.STORED_LATE, producer.name(), ""), 0, atMs);
    }

    /// Raises a consumer's totals at the time when records arrive there.
    ///
    /// @param later how many more records are still in transit to the consumer
    void read(RecordTotals now, ClientView consumer, long later, long atMs) {
        String group = consumer.group().isEmpty() ? consumer.name() : consumer.group();
        raise(now, new RecordTotals.Key(Kind.READ_TWICE, group, ""), later, atMs);
        raise(now, new RecordTotals.Key(Kind.READ_LATE, group, ""), later, atMs);
    }

    private void raise(RecordTotals now, RecordTotals.Key key, long later, long atMs) {
        Total total = now.all().get(key);
        if (total != null) {
            DelayedNumber track = tracks.computeIfAbsent(key, _ -> new DelayedNumber());
            track.set(Math.max(track.last(), total.records() - later), atMs);
        }
    }

    /// Updates the totals that depend on no transfer. Call it last.
    void takeRest(RecordTotals now, long atMs) {
        now.all()
                .forEach((key, total) ->
                        tracks.computeIfAbsent(key, _ -> new DelayedNumber())
                                .set(total.records(), atMs));
    }

    RecordTotals shown(RecordTotals now, long frameMs) {
        Map<RecordTotals.Key, Total> shown = new LinkedHashMap<>();
        tracks.forEach((key, track) -> {
            Total total = now.all().get(key);
            if (total != null && (track.at(frameMs) > 0 || total.records() == 0)) {
                long records = track.at(frameMs);
                long latest = Math.max(0, total.latest() - (total.records() - records));
                shown.put(key, total.withCounts(records, latest));
            }
        });
        return new RecordTotals(shown);
    }
}
