package dev.vitrine.cluster.recording;

import dev.vitrine.model.projection.Keyframe;
import dev.vitrine.model.projection.snapshot.Copyable;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// Recorded items in order, and the state after any number of them.
///
/// A *point* is a number of items: 0 is before the first one, [#size] is now. The recording's own
/// thread compresses full chunks, applies them, and stores a [Keyframe] from time to time. The
/// state at a point is the nearest earlier keyframe plus the items since then.
///
/// A reader that applies the items anyway can [#offer] its states. If the recording's thread falls
/// behind that reader, it stops applying items, and the reader makes all later keyframes.
///
/// One thread at a time may add; any thread may read.
final class SeekableStream<T, F extends Copyable> {
    private static final Logger LOG = LoggerFactory.getLogger(SeekableStream.class);

    /// Items per chunk.
    static final int CHUNK_ITEMS = 2_048;

    /// Chunks that stay uncompressed after they were read.
    private static final int UNPACKED_MAX = 4;

    /// Bytes of state that keyframes may copy for each item. So a large state is copied less often.
    private static final int COPIED_BYTES_PER_ITEM_MAX = 256;

    /// The same limit for offered states. It is lower, because the reader waits for the copy.
    private static final int OFFERED_BYTES_PER_ITEM_MAX = 64;

    /// The newest offered keyframes that stay, however rare the others have become. An episode is
    /// read from the last seconds of a run.
    private static final int RECENT_MAX = 2;

    /// How far the recording's thread may be behind an offered state.
    static final int BEHIND_ITEMS_MAX = 4 * CHUNK_ITEMS;

    /// The kind of item.
    interface Kind<T, F> {
        JsonLines<T> lines();

        long atMs(T item);

        /// The state before the first item.
        F begin();

        /// @param number of the item, from 0
        void apply(F fold, long number, T item);
    }

    /// Receives an item and its number, from 0.
    interface Numbered<T> {
        void take(long number, T item);
    }

    private record Stretch<T>(long first, long fromMs, Chunk<T> chunk) {}

    private final Kind<T, F> kind;
    private final CompressionThread packer;
    private final Store store;
    private final long itemsMax;

    private final List<Stretch<T>> stretches = new ArrayList<>();
    private final TreeMap<Long, Keyframe<F>> keyframes = new TreeMap<>();
    private final TreeMap<Long, Keyframe<F>> recent = new TreeMap<>();

    /// The state after all compressed chunks; only the compression thread applies items to it. Null
    /// when a reader makes the keyframes. Also null after an item could not be applied, because
    /// later keyframes would hide the error from readers.
    private volatile @Nullable F folded;

    /// The point of [#folded].
    private volatile long foldedAt;

    private boolean takesOffers;
    private long offerEvery = CHUNK_ITEMS;
    private long keyframeEvery = CHUNK_ITEMS;
    private long size;
    private long lastMs = Long.MIN_VALUE;

    /// The chunks that were read last, by the number of their first item.
    private final Map<Long, List<T>> unpacked = new LinkedHashMap<>();

    /// Guards [#cursor]. Lock this before `this`.
    private final Object cursorLock = new Object();

    /// The last restored point and its state.
    private @Nullable Cursor<F> cursor;

    private static final class Cursor<F> {
        final F fold;
        long at;

        Cursor(F fold, long at) {
            this.fold = fold;
            this.at = at;
        }
    }

    /// @param itemsMax the recording ends at this number
    SeekableStream(Kind<T, F> kind, CompressionThread packer, Store store, long itemsMax) {
        this.kind = kind;
        this.packer = packer;
        this.store = store;
        this.itemsMax = itemsMax;
        this.folded = kind.begin();
    }

    // ---- adding --------------------------------------------------------------------------------

    /// Adds the next item unless the recording has ended.
    void add(T item) {
        Stretch<T> done = append(item);
        if (done != null) {
            packer.run(() -> {
                fold(done);
                store.keep(done.chunk);
            });
        }
    }

    /// @return the chunk that is now full; null for none
    private synchronized @Nullable Stretch<T> append(T item) {
        if (size == itemsMax) {
            store.end();
        }
        if (store.isFull()) {
            return null;
        }
        lastMs = Math.max(lastMs, kind.atMs(item));
        if (size % CHUNK_ITEMS == 0) {
            stretches.add(new Stretch<>(size, lastMs, new Chunk<>(kind.lines())));
        }
        Stretch<T> last = stretches.getLast();
        last.chunk.add(item);
        size++;
        return size % CHUNK_ITEMS == 0 ? last : null;
    }

    private void fold(Stretch<T> stretch) {
        F state = folded;
        if (state == null) {
            return;
        }
        long number = stretch.first;
        try {
            for (T item : stretch.chunk.items()) {
                kind.apply(state, number++, item);
            }
        } catch (RuntimeException e) {
            LOG.warn("The recorded events are invalid from item {} on", number, e);
            folded = null;
            return;
        }
        foldedAt = number;
        if (isKeyframeDue(number)) {
            keep(number, Keyframe.of(state));
        }
    }

    /// Offers the state at a point. It may be copied before this method returns.
    void offer(long point, F state) {
        if (point % CHUNK_ITEMS != 0 || !takesOffer(point)) {
            return;
        }
        Keyframe<F> keyframe = Keyframe.of(state);
        synchronized (this) {
            while (keyframe.copiedBytes() > offerEvery * OFFERED_BYTES_PER_ITEM_MAX) {
                offerEvery *= 2;
            }
            recent.put(point, keyframe);
            if (recent.size() > RECENT_MAX) {
                recent.pollFirstEntry();
            }
            if (isKeyframeDue(point)) {
                keep(point, keyframe);
            }
        }
    }

    private synchronized boolean takesOffer(long point) {
        if (point > size) {
            return false;
        }
        if (folded != null && point - foldedAt > BEHIND_ITEMS_MAX) {
            folded = null;
            takesOffers = true;
        }
        return takesOffers && point % offerEvery == 0;
    }

    private synchronized boolean isKeyframeDue(long point) {
        return point % keyframeEvery == 0;
    }

    private synchronized void keep(long point, Keyframe<F> keyframe) {
        keyframes.put(point, keyframe);
        while (keyframe.copiedBytes() > keyframeEvery * COPIED_BYTES_PER_ITEM_MAX) {
            keyframeEvery *= 2;
        }
        while (keyframes.size() > 1 && areTooMany()) {
            keyframeEvery *= 2;
            keyframes.keySet().removeIf(at -> at % keyframeEvery != 0);
        }
    }

    private boolean areTooMany() {
        long bytes = keyframes.values().stream().mapToLong(Keyframe::size).sum();
        return keyframes.size() > Recording.KEYFRAMES_MAX || bytes > Recording.KEYFRAME_BYTES_MAX;
    }

    // ---- what there is -------------------------------------------------------------------------

    synchronized long size() {
        return size;
    }

    /// The latest time of any item; 0 before the first.
    synchronized long lastMs() {
        return size == 0 ? 0 : lastMs;
    }

    /// The last point at a time.
    long pointAt(long ms) {
        Stretch<T> in = null;
        synchronized (this) {
            int low = 0;
            int high = stretches.size() - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                if (stretches.get(middle).fromMs <= ms) {
                    in = stretches.get(middle);
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
        }
        if (in == null) {
            return 0;
        }
        long point = in.first;
        long runMs = in.fromMs;
        for (T item : itemsOf(in)) {
            runMs = Math.max(runMs, kind.atMs(item));
            if (runMs > ms) {
                return point;
            }
            point++;
        }
        return point;
    }

    /// The state at a point.
    ///
    /// @param view copies what is needed, because the state is reused
    <V> V at(long point, Function<F, V> view) {
        synchronized (cursorLock) {
            Cursor<F> there = goTo(Math.clamp(point, 0, size()));
            cursor = there;
            return view.apply(there.fold);
        }
    }

    /// Restores a point from the nearest known state.
    private Cursor<F> goTo(long point) {
        Cursor<F> last = cursor;
        Keyframe<F> near = null;
        long nearAt = 0;
        synchronized (this) {
            for (TreeMap<Long, Keyframe<F>> some : List.of(keyframes, recent)) {
                var keyframe = some.floorEntry(point);
                if (keyframe != null && keyframe.getKey() > nearAt) {
                    near = keyframe.getValue();
                    nearAt = keyframe.getKey();
                }
            }
        }
        Cursor<F> from =
                last != null && last.at <= point && last.at >= nearAt
                        ? last
                        : new Cursor<>(near == null ? kind.begin() : near.restore(), nearAt);
        // An error on the way would leave a state between two points.
        cursor = null;
        forEach(from.at, point, (number, item) -> kind.apply(from.fold, number, item));
        from.at = point;
        return from;
    }

    /// Passes on the items between two points, in order.
    void forEach(long from, long to, Numbered<T> reader) {
        long at = from;
        while (at < to) {
            Stretch<T> stretch;
            synchronized (this) {
                if (at >= size) {
                    return;
                }
                stretch = stretches.get((int) (at / CHUNK_ITEMS));
            }
            List<T> items = itemsOf(stretch);
            long end = Math.min(to, stretch.first + items.size());
            for (; at < end; at++) {
                reader.take(at, items.get((int) (at - stretch.first)));
            }
        }
    }

    private List<T> itemsOf(Stretch<T> stretch) {
        if (stretch.chunk.count() < CHUNK_ITEMS) {
            return stretch.chunk.items();
        }
        synchronized (unpacked) {
            List<T> known = unpacked.remove(stretch.first);
            List<T> items = known == null ? stretch.chunk.items() : known;
            unpacked.put(stretch.first, items);
            if (unpacked.size() > UNPACKED_MAX) {
                unpacked.remove(unpacked.keySet().iterator().next());
            }
            return items;
        }
    }
}
