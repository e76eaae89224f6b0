package dev.vitrine.cluster.recording;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.RequestResponse;

import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.LongToIntFunction;

/// The bytes of requests, responses and records in a run. Beyond the size limit, the oldest are
/// deleted.
///
/// They are compressed in sheets and written to a temporary file that is reused from the start when
/// it is full. An index in memory says what a sheet may contain. Any thread may add, without
/// blocking, and read.
final class PayloadStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PayloadStore.class);

    static final JsonLines<CapturedBytes> LINES =
            new JsonLines<>(CapturedBytes.class, CapturedBytes.class, "body");

    /// A sheet is full at either limit.
    private static final int SHEET_BODIES = 2_048;

    private static final int SHEET_BYTES = 512 << 10;

    /// Memory for a body beside its bytes.
    static final int OVERHEAD_BYTES = 100;

    /// Sheets that stay uncompressed after they were read.
    private static final int UNPACKED_MAX = 4;

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final CompressionThread packer;
    private final long bytesMax;
    private final LongSupplier nanos;

    /// The sheet that is being filled, and its size. Guarded by this, like [#sheets].
    private Sheet open = new Sheet();

    private int openBytes;

    /// Oldest first; the open one is last.
    private final List<Sheet> sheets = new ArrayList<>(List.of(open));

    private long secondBeganNanos;
    private long bytesThisSecond;

    /// Guards the file and the sheets' positions in it. Lock this before `this`.
    private final Object file = new Object();

    private final SpillFile spill = new SpillFile();
    private long nextPlace;

    /// The sheets that were read last.
    private final Map<Sheet, List<CapturedBytes>> unpacked = new LinkedHashMap<>();

    private static final class Sheet {
        final Chunk<CapturedBytes> bodies = new Chunk<>(LINES);

        /// Null until the sheet is compressed; until then it may contain anything.
        volatile @Nullable SheetIndex index;

        long from;
        long to;
    }

    /// @param bytesMax compressed size of the file
    /// @param nanos a monotonic clock, like [System#nanoTime]
    PayloadStore(CompressionThread packer, long bytesMax, LongSupplier nanos) {
        this.packer = packer;
        this.bytesMax = bytesMax;
        this.nanos = nanos;
        this.secondBeganNanos = nanos.getAsLong();
    }

    // ---- adding --------------------------------------------------------------------------------

    /// Adds bytes of the running cluster. They are dropped when there are too many in this second,
    /// or when compression is too slow.
    void add(CapturedBytes body) {
        Sheet full;
        synchronized (this) {
            long now = nanos.getAsLong();
            if (now - secondBeganNanos >= NANOS_PER_SECOND) {
                secondBeganNanos = now;
                bytesThisSecond = 0;
            }
            bytesThisSecond += body.bytes().length + OVERHEAD_BYTES;
            if (bytesThisSecond > Recording.BODY_BYTES_PER_SECOND_MAX) {
                return;
            }
            full = append(body);
        }
        if (full != null && !packer.offer(() -> pack(full))) {
            synchronized (this) {
                sheets.remove(full);
            }
        }
    }

    /// Adds bytes from a file. May block.
    void restore(CapturedBytes body) {
        Sheet full;
        synchronized (this) {
            full = append(body);
        }
        if (full != null) {
            packer.run(() -> pack(full));
        }
    }

    /// @return the sheet that is now full; null for none
    private @Nullable Sheet append(CapturedBytes body) {
        Sheet last = open;
        last.bodies.add(body);
        openBytes += body.bytes().length;
        if (last.bodies.count() < SHEET_BODIES && openBytes < SHEET_BYTES) {
            return null;
        }
        open = new Sheet();
        openBytes = 0;
        sheets.add(open);
        return last;
    }

    private void pack(Sheet sheet) {
        SheetIndex index = new SheetIndex(sheet.bodies.items());
        int length = sheet.bodies.pack().length;
        synchronized (file) {
            long from = nextPlace + length > bytesMax ? 0 : nextPlace;
            long to = from + length;
            synchronized (this) {
                sheets.removeIf(other -> other.from < to && from < other.to);
            }
            try {
                sheet.bodies.spill(spill, from);
                sheet.from = from;
                sheet.to = to;
                sheet.index = index;
                nextPlace = to;
            } catch (IOException e) {
                LOG.warn("Captured bytes are not recorded: {}", e.getMessage());
                synchronized (this) {
                    sheets.remove(sheet);
                }
            }
        }
    }

    // ---- looking -------------------------------------------------------------------------------

    private synchronized List<Sheet> newestFirst() {
        return List.copyOf(sheets).reversed();
    }

    /// @return empty when the sheet has just been deleted
    private List<CapturedBytes> on(Sheet sheet) {
        synchronized (file) {
            synchronized (this) {
                if (!sheets.contains(sheet)) {
                    return List.of();
                }
            }
            if (sheet.index == null) {
                return sheet.bodies.items();
            }
            List<CapturedBytes> known = unpacked.remove(sheet);
            List<CapturedBytes> bodies = known == null ? sheet.bodies.items() : known;
            unpacked.put(sheet, bodies);
            if (unpacked.size() > UNPACKED_MAX) {
                unpacked.remove(unpacked.keySet().iterator().next());
            }
            return bodies;
        }
    }

    /// A request and its response, as far as they are stored and existed at a time.
    RequestResponse exchange(int node, long connection, int correlationId, long untilMs) {
        RequestResponse found = RequestResponse.FORGOTTEN;

        for (Sheet sheet : newestFirst()) {
            SheetIndex index = sheet.index;
            if (index != null && !index.mayHold(node, connection, correlationId)) {
                continue;
            }
            for (CapturedBytes body : on(sheet).reversed()) {
                if (body instanceof CapturedBytes.Frame frame
                        && frame.isOf(node, connection, correlationId)
                        && frame.atMs() <= untilMs) {
                    found = found.with(frame);
                    if (found.request() != null) {
                        return found;
                    }
                }
            }
        }
        return found;
    }

    /// The records of a partition between two offsets, as far as they are stored.
    ///
    /// @param epochAt the leader epoch of the wanted record at an offset
    Map<Long, LoggedRecord> records(
            String topicId,
            int partition,
            long from,
            long to,
            LongToIntFunction epochAt,
            LoggedRecord.Extent extent) {
        Map<Long, LoggedRecord> found = new TreeMap<>();
        for (Sheet sheet : newestFirst()) {
            if (found.size() == to - from) {
                break;
            }
            SheetIndex index = sheet.index;
            if (index != null && !index.mayHold(topicId, partition, from, to)) {
                continue;
            }
            for (CapturedBytes body : on(sheet)) {
                if (body instanceof CapturedBytes.Batches batches
                        && batches.partition() == partition
                        && batches.topicId().equals(topicId)
                        && batches.firstOffset() < to
                        && from <= batches.lastOffset()) {
                    for (LoggedRecord record : unpacked(batches, extent)) {
                        long offset = record.offset();
                        if (from <= offset
                                && offset < to
                                && record.leaderEpoch() == epochAt.applyAsInt(offset)) {
                            found.putIfAbsent(offset, record);
                        }
                    }
                }
            }
        }
        return found;
    }

    private static List<LoggedRecord> unpacked(
            CapturedBytes.Batches batches, LoggedRecord.Extent extent) {
        try {
            return LoggedRecord.unpack(batches.bytes(), extent);
        } catch (KafkaException e) {
            LOG.debug("A recorded batch is corrupt", e);
            return List.of();
        }
    }

    /// Passes on all stored bytes, oldest first.
    void forEach(Consumer<CapturedBytes> reader) {
        for (Sheet sheet : newestFirst().reversed()) {
            on(sheet).forEach(reader);
        }
    }

    @Override
    public void close() {
        spill.close();
    }
}
