package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/// Keeps the newest items, up to a maximum. Items have sequence numbers that start at 0. The list
/// view is rebuilt only after a change.
public final class RingBuffer<T> implements Copyable {
    private final int max;

    /// An item's index is its number modulo `max`.
    private final List<T> items = new ArrayList<>();

    private long nextSeq;
    private List<T> view = List.of();
    private boolean changed;

    public RingBuffer(int max) {
        this.max = max;
    }

    /// The number that the next item will have.
    public long nextSeq() {
        return nextSeq;
    }

    /// The sequence number of the oldest retained item.
    public long firstSeq() {
        return Math.max(0, nextSeq - max);
    }

    public void add(T item) {
        if (items.size() < max) {
            items.add(item);
        } else {
            items.set((int) (nextSeq % max), item);
        }
        nextSeq++;
        changed = true;
    }

    /// @return false if the buffer has no item with that sequence number
    public boolean replace(long seq, UnaryOperator<T> by) {
        if (seq < firstSeq() || seq >= nextSeq) {
            return false;
        }
        int index = (int) (seq % max);
        items.set(index, by.apply(items.get(index)));
        changed = true;
        return true;
    }

    /// The retained items from a sequence number on, oldest first.
    public List<T> since(long seq) {
        return seq >= nextSeq
                ? List.of()
                : LongStream.range(Math.max(seq, firstSeq()), nextSeq)
                        .mapToObj(each -> items.get((int) (each % max)))
                        .toList();
    }

    /// Oldest first.
    public List<T> view() {
        if (changed) {
            List<T> inOrder = new ArrayList<>(items);
            Collections.rotate(inOrder, (int) -(firstSeq() % max));
            view = List.copyOf(inOrder);
            changed = false;
        }
        return view;
    }
}
