package dev.vitrine.picture.motion.timing;

import dev.vitrine.engine.event.Event.PendingRecords;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;

import java.util.ArrayList;
import java.util.List;

/// Keeps overdue records in their pile until their answer has arrived in the picture.
final class LatePiles {
    /// @param untilMs the pulse's time
    private record Kept(String client, PendingRecords pile, long untilMs) {}

    private final List<Kept> kept = new ArrayList<>();

    void clear() {
        kept.clear();
    }

    /// Keeps the acknowledged records of a producer in their piles until `arrivesMs`.
    ///
    /// @param before the state before the answers
    /// @param records how many were acknowledged since then
    /// @param arrivesMs the pulse's time
    void answered(Snapshot before, ClientView producer, long records, long arrivesMs) {
        ClientView then = before.client(producer.name());
        if (then == null) {
            return;
        }
        long rest = records;
        for (PendingRecords pile : then.delivery().piles()) {
            boolean isUntouched =
                    producer.delivery().piles().stream()
                            .anyMatch(each ->
                                    isSamePartition(each, pile)
                                            && each.dueAtMs() == pile.dueAtMs()
                                            && each.records() >= pile.records());
            if (rest > 0 && !isUntouched && Delivery.isOverdue(pile, before.atMs())) {
                int gone = (int) Math.min(rest, pile.records());
                rest -= gone;
                kept.add(new Kept(producer.name(), withRecords(pile, gone), arrivesMs));
            }
        }
    }

    Delivery shown(ClientView producer, long frameMs) {
        kept.removeIf(each -> each.untilMs <= frameMs);
        Delivery delivery = producer.delivery();
        for (Kept each : kept.reversed()) {
            if (each.client.equals(producer.name())) {
                delivery = delivery.withPiles(joined(delivery.piles(), each.pile));
            }
        }
        return delivery;
    }

    private static List<PendingRecords> joined(List<PendingRecords> piles, PendingRecords older) {
        List<PendingRecords> all = new ArrayList<>();
        int records = older.records();
        for (PendingRecords pile : piles) {
            if (isSamePartition(pile, older)) {
                records += pile.records();
            } else {
                all.add(pile);
            }
        }
        all.add(withRecords(older, records));
        return all;
    }

    private static boolean isSamePartition(PendingRecords one, PendingRecords other) {
        return one.partition() == other.partition() && one.topic().equals(other.topic());
    }

    private static PendingRecords withRecords(PendingRecords pile, int records) {
        return new PendingRecords(pile.topic(), pile.partition(), records, pile.dueAtMs());
    }
}
