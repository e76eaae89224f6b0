package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The records that producers were told are stored, and which of them the leaders' logs lack.
final class SentRecords {
    /// @param offset -1 with acks=0
    record Acknowledged(RecordId id, @Nullable String key, String partition, long offset) {}

    private final Map<String, List<LedgerEntry.Sent>> sent = new HashMap<>();
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final Set<Acknowledged> missing = new HashSet<>();
    private final Set<Acknowledged> everMissing = new HashSet<>();

    private final Map<RecordId, RecordFate.State> verdicts = new HashMap<>();

    private final Set<RecordId> answered = new HashSet<>();

    /// The records of a producer that are neither acknowledged nor given up.
    List<LedgerEntry.Sent> pending(String producer) {
        List<LedgerEntry.Sent> all = sent.getOrDefault(producer, List.of());
        return IntStream.range(0, all.size())
                .filter(i -> !answered.contains(new RecordId(producer, i + 1L)))
                .mapToObj(all::get)
                .toList();
    }

    void take(LedgerEntry entry) {
        if (entry instanceof LedgerEntry.Sent record) {
            sent.computeIfAbsent(record.producer(), _ -> new ArrayList<>()).add(record);
        } else if (entry
                instanceof LedgerEntry.Acknowledged(RecordId id, int partition, long offset)) {
            LedgerEntry.Sent record = sent.get(id.producer()).get((int) id.number() - 1);
            answered.add(id);
            acknowledged.add(
                    new Acknowledged(id, record.key(), record.topic() + "-" + partition, offset));
        } else if (entry instanceof LedgerEntry.Failed failed) {
            answered.add(failed.id());
        } else if (entry instanceof LedgerEntry.Ruled ruled) {
            ruled.verdicts().forEach(each -> verdicts.put(each.id(), each.state()));
        }
    }

    /// A record keeps its state while its leader does not answer, and when retention or compaction
    /// has removed its offset.
    void searchIn(Witness now) {
        acknowledged.stream()
                .collect(Collectors.groupingBy(Acknowledged::partition))
                .forEach((partition, records) ->
                        now.leaderLog(partition).ifPresent(log -> searchIn(log, records)));
        everMissing.addAll(missing);
    }

    private void searchIn(LoggedRecords log, List<Acknowledged> records) {
        Set<Long> offsets = new HashSet<>();
        Set<RecordId> ids = new HashSet<>();
        for (LoggedRecord each : log.records()) {
            offsets.add(each.offset());
            Optional.ofNullable(each.value())
                    .map(Payload::bytes)
                    .flatMap(RecordId::of)
                    .ifPresent(ids::add);
        }
        for (Acknowledged each : records) {
            if (ids.contains(each.id())) {
                missing.remove(each);
            } else if (each.offset() < 0
                    || each.offset() >= log.logEndOffset()
                    || offsets.contains(each.offset())) {
                missing.add(each);
            }
        }
    }

    List<Acknowledged> of(String producer) {
        return acknowledged.stream().filter(each -> each.id().producer().equals(producer)).toList();
    }

    long missing(Predicate<Acknowledged> among) {
        return missing.stream().filter(among).count();
    }

    /// Also counts records that an earlier leader has brought back.
    long everMissing(Predicate<Acknowledged> among) {
        return everMissing.stream().filter(among).count();
    }

    /// What the audits have found so far. This alone proves no loss, because the screen shows the
    /// same audits.
    long reportedLost(Predicate<Acknowledged> among) {
        return acknowledged.stream()
                .filter(among)
                .filter(each -> verdicts.get(each.id()) == RecordFate.State.LOST)
                .count();
    }
}
