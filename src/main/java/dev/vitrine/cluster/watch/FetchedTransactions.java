package dev.vitrine.cluster.watch;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecord.TransactionOutcome;
import dev.vitrine.cluster.live.Payload;

import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.ControlRecordType;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Tells what became of the transactions of fetched records.
final class FetchedTransactions {
    /// By producer id and offset.
    private final Map<Long, NavigableMap<Long, TransactionOutcome>> markers = new HashMap<>();

    private final FetchResponseData.PartitionData stable;
    private final boolean reachesEnd;

    /// @param records all of one fetch, at least one
    /// @param highWatermark of that fetch
    /// @param stable the answer to the same fetch with `read_committed`
    FetchedTransactions(
            List<LoggedRecord> records,
            long highWatermark,
            FetchResponseData.PartitionData stable) {
        this.stable = stable;
        reachesEnd = records.getLast().offset() + 1 >= highWatermark;
        for (LoggedRecord each : records) {
            Payload key = each.key();
            if (each.control() && key != null) {
                boolean aborts =
                        ControlRecordType.parse(ByteBuffer.wrap(key.bytes()))
                                == ControlRecordType.ABORT;
                markersOf(each)
                        .put(
                                each.offset(),
                                aborts ? TransactionOutcome.ABORTED : TransactionOutcome.COMMITTED);
            }
        }
    }

    LoggedRecord marked(LoggedRecord record) {
        return record.batch().isTransactional() ? record.with(outcome(record)) : record;
    }

    private TransactionOutcome outcome(LoggedRecord record) {
        NavigableMap<Long, TransactionOutcome> own = markersOf(record);
        Map.Entry<Long, TransactionOutcome> next = own.ceilingEntry(record.offset());
        if (next != null) {
            return next.getValue();
        }
        if (record.offset() >= stable.lastStableOffset()) {
            return reachesEnd ? TransactionOutcome.OPEN : TransactionOutcome.UNKNOWN;
        }
        boolean isAborted =
                Stream.ofNullable(stable.abortedTransactions())
                        .flatMap(List::stream)
                        .anyMatch(each ->
                                each.producerId() == record.producerId()
                                        && each.firstOffset() <= record.offset()
                                        && own.ceilingKey(each.firstOffset()) == null);
        return isAborted ? TransactionOutcome.ABORTED : TransactionOutcome.COMMITTED;
    }

    private NavigableMap<Long, TransactionOutcome> markersOf(LoggedRecord record) {
        return markers.computeIfAbsent(record.producerId(), _ -> new TreeMap<>());
    }
}
