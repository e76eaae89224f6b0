package dev.vitrine.cluster.recording;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecord.Extent;
import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.cluster.workload.ledger.LedgerPage;
import dev.vitrine.cluster.workload.ledger.LedgerState;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;

/// The recording of a run. Every moment of it can be restored.
///
/// It has three parts: the events, the ledger's entries, and the bytes of requests and records.
/// Events and entries are complete, or the recording ends ([#isFull]). Of the bytes, the newest are
/// stored.
///
/// A *moment* is a number of events: 0 is before the first one, [#size] is now. One thread adds
/// events; any thread may read.
public final class Recording implements AutoCloseable {
    /// Events of a run. Further ones are not recorded, and [#isFull] is true.
    public static final long EVENTS_MAX = 20_000_000;

    /// Ledger entries of a run, with the same effect.
    public static final long ENTRIES_MAX = 50_000_000;

    /// Compressed bytes in memory; more are written to a temporary file.
    public static final long MEMORY_BYTES_MAX = 2L << 20;

    /// Compressed bytes in that file. Then recording ends, and [#isFull] is true.
    public static final long DISK_BYTES_MAX = 2L << 30;

    /// Keyframes of the cluster's state, and the same number of the ledger's. At the limit, every
    /// second one is deleted, and new ones are made half as often.
    public static final int KEYFRAMES_MAX = 64;

    /// Bytes of the keyframes, with the same effect.
    public static final long KEYFRAME_BYTES_MAX = 64L << 20;

    /// Compressed bytes of requests, responses and records in a temporary file; the oldest are
    /// deleted.
    public static final long BODY_BYTES_MAX = 256L << 20;

    /// Bytes of them that are recorded in one second; more are dropped.
    public static final long BODY_BYTES_PER_SECOND_MAX = 2L << 20;

    /// Starts and ends of gaps in the events. Beyond this limit, all later events count as
    /// incomplete.
    static final int GAPS_MAX = 10_000;

    /// How long [#close] waits for readers that write the recording to a file. The largest one
    /// takes about this long.
    private static final long READ_S_MAX = 600;

    private final CompressionThread packer = new CompressionThread();
    private final Store store = new Store();
    private final SeekableStream<Event, Projector> events =
            new SeekableStream<>(new Events(), packer, store, EVENTS_MAX);
    private final SeekableStream<LedgerLine, LedgerState> ledger =
            new SeekableStream<>(new Entries(), packer, store, ENTRIES_MAX);
    private final PayloadStore payloads =
            new PayloadStore(packer, BODY_BYTES_MAX, System::nanoTime);

    /// Event numbers at which gaps start and end, in turn. Guards itself.
    private final List<Long> gaps = new ArrayList<>();

    private volatile long firstMs;
    private volatile String remark = "";
    private volatile String title = "";

    /// Readers of the whole recording hold the read lock; [#close] waits for them.
    private final ReadWriteLock whole = new ReentrantReadWriteLock();

    private final class Events implements SeekableStream.Kind<Event, Projector> {
        @Override
        public JsonLines<Event> lines() {
            return EventJson.LINES;
        }

        @Override
        public long atMs(Event event) {
            return event.atMs();
        }

        @Override
        public Projector begin() {
            return new Projector();
        }

        @Override
        public void apply(Projector projector, long number, Event event) {
            projector.inOrder(isInOrder(number));
            projector.apply(event);
        }
    }

    private static final class Entries implements SeekableStream.Kind<LedgerLine, LedgerState> {
        @Override
        public JsonLines<LedgerLine> lines() {
            return LedgerLine.LINES;
        }

        @Override
        public long atMs(LedgerLine line) {
            return line.atMs();
        }

        @Override
        public LedgerState begin() {
            return new LedgerState();
        }

        @Override
        public void apply(LedgerState account, long number, LedgerLine line) {
            account.apply(line.entry());
        }
    }

    // ---- adding --------------------------------------------------------------------------------

    /// Adds the next event.
    public void add(Event event) {
        if (events.size() == 0) {
            firstMs = event.atMs();
        }
        events.add(event);
    }

    /// Offers the state after a number of recorded events. Call it after each event. Under load,
    /// the recording then copies some of these states, and does not fold the events a second time.
    public void offer(long moment, Projector state) {
        events.offer(moment, state);
    }

    /// Says whether the following events are complete and in order.
    public void inOrder(boolean now) {
        long from = events.size();
        synchronized (gaps) {
            boolean before = gaps.size() % 2 == 0;
            if (now == before || (now && gaps.size() >= GAPS_MAX)) {
                return;
            }
            if (!gaps.isEmpty() && gaps.getLast() == from) {
                gaps.removeLast();
            } else {
                gaps.add(from);
            }
        }
    }

    private boolean isInOrder(long number) {
        synchronized (gaps) {
            int at = Collections.binarySearch(gaps, number);
            int turns = at < 0 ? -at - 1 : at + 1;
            return turns % 2 == 0;
        }
    }

    /// Restores the gaps of a saved recording. Call it before adding events.
    void restoreGaps(List<Long> saved) {
        synchronized (gaps) {
            gaps.addAll(saved);
        }
    }

    /// The starts and ends of gaps among the first `count` events, in turn.
    List<Long> gaps(long count) {
        synchronized (gaps) {
            return gaps.stream().filter(at -> at < count).toList();
        }
    }

    /// Adds the next ledger entry. Only one thread at a time may call this.
    ///
    /// @param atMs the engine's time
    public void add(LedgerEntry entry, long atMs) {
        add(new LedgerLine(atMs, entry));
    }

    void add(LedgerLine line) {
        ledger.add(line);
    }

    /// Adds bytes, or drops them if there is no room. Any thread may call this; it does not block.
    public void add(CapturedBytes body) {
        payloads.add(body);
    }

    /// Adds bytes from a file.
    void restore(CapturedBytes body) {
        payloads.restore(body);
    }

    // ---- what there is -------------------------------------------------------------------------

    /// The number of events.
    public long size() {
        return events.size();
    }

    /// The number of ledger entries.
    long entries() {
        return ledger.size();
    }

    /// Whether a limit was reached, so that new events are not recorded.
    public boolean isFull() {
        return store.isFull();
    }

    /// What the user should know about the recording's file; empty for nothing.
    public String remark() {
        return remark;
    }

    /// What the file calls this run; empty for a run that is not from a file.
    public String title() {
        return title;
    }

    void title(String text) {
        title = text;
    }

    void remark(String sentences) {
        remark = sentences;
    }

    /// The time of the first event.
    public long firstMs() {
        return firstMs;
    }

    /// The latest time of any event.
    public long lastMs() {
        return events.lastMs();
    }

    /// The last moment at a time: all events up to it have happened.
    public long momentAt(long ms) {
        return events.pointAt(ms);
    }

    /// The cluster's state at a moment.
    public Snapshot at(long moment) {
        return events.at(moment, Projector::snapshot);
    }

    /// The ledger at a time.
    public LedgerPage ledgerAt(long ms) {
        return ledger.at(ledger.pointAt(ms), LedgerState::page);
    }

    /// A request that a node received and its response, as far as they are stored and existed at a
    /// time.
    ///
    /// @param connection and `correlationId` as in the request's event
    public RequestResponse exchange(int node, long connection, int correlationId, long atMs) {
        return payloads.exchange(node, connection, correlationId, atMs);
    }

    /// The records of a partition's logs, as far as they are stored, by offset.
    ///
    /// @param from the first offset; `to` is one past the last
    /// @param epochAt the leader epoch of the wanted record: several records may have had the same
    ///   offset
    public Map<Long, LoggedRecord> records(
            String topicId, int partition, long from, long to, LongToIntFunction epochAt) {
        return payloads.records(topicId, partition, from, to, epochAt, Extent.BEGINNING);
    }

    /// As [#records], with all bytes and headers.
    public Map<Long, LoggedRecord> wholeRecords(
            String topicId, int partition, long from, long to, LongToIntFunction epochAt) {
        return payloads.records(topicId, partition, from, to, epochAt, Extent.WHOLE);
    }

    /// Passes on the events between two moments, in order.
    public void events(long fromMoment, long toMoment, Consumer<Event> reader) {
        events.forEach(fromMoment, toMoment, (_, event) -> reader.accept(event));
    }

    /// A copy with the whole ledger, and only some events and bytes. The caller closes it.
    public Recording copyOf(Predicate<Event> someEvents, Predicate<CapturedBytes> someBytes) {
        Recording copy = new Recording();
        events(
                0,
                size(),
                event -> {
                    if (someEvents.test(event)) {
                        copy.add(event);
                    }
                });
        entries(0, entries(), copy::add);
        bodies(body -> {
            if (someBytes.test(body)) {
                copy.restore(body);
            }
        });
        return copy;
    }

    void entries(long from, long to, Consumer<LedgerLine> reader) {
        ledger.forEach(from, to, (_, line) -> reader.accept(line));
    }

    void bodies(Consumer<CapturedBytes> reader) {
        payloads.forEach(reader);
    }

    /// Runs a task that reads the whole recording. [#close] waits for it.
    void readWhole(Runnable reading) {
        whole.readLock().lock();
        try {
            reading.run();
        } finally {
            whole.readLock().unlock();
        }
    }

    /// Releases memory and temporary files after the last reader has finished.
    @Override
    public void close() {
        awaitReaders();
        packer.close();
        store.close();
        payloads.close();
    }

    private void awaitReaders() {
        try {
            if (whole.writeLock().tryLock(READ_S_MAX, TimeUnit.SECONDS)) {
                whole.writeLock().unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
