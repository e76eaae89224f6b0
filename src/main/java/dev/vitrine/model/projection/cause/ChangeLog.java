package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.model.projection.fold.RingBuffer;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Keeps the recent changes in a ring buffer. It also indexes the newest change of each
/// [ChangeKey], so that a later change can find its cause.
final class ChangeLog implements Copyable {
    private final RingBuffer<ClusterChange> ring = new RingBuffer<>(SnapshotLimits.CHANGES_MAX);

    /// The number of the newest change of each key. Keys of changes that are no longer kept are
    /// removed now and then.
    private final Map<ChangeKey, Long> newest = new HashMap<>();

    List<ClusterChange> view() {
        return ring.view();
    }

    List<ClusterChange> since(long seq) {
        return ring.since(seq);
    }

    /// The number that the next change will have.
    long nextSeq() {
        return ring.nextSeq();
    }

    /// Adds a change without a cause in the cluster.
    void root(long atMs, Kind kind, Subject about, Message text, ChangeKey... keys) {
        add(atMs, kind, about, text, Reason.NONE, ClusterChange.ROOT, keys);
    }

    /// Adds a change with one cause, and returns its sequence number.
    long add(
            long atMs,
            Kind kind,
            Subject about,
            Message text,
            Reason why,
            long cause,
            ChangeKey... keys) {
        long seq = ring.nextSeq();
        ring.add(
                new ClusterChange(
                        seq,
                        atMs,
                        kind,
                        text,
                        ReasonText.withoutSetting(why),
                        ReasonText.setting(why),
                        about,
                        cause,
                        List.of(),
                        ChangeEffect.NONE));
        for (ChangeKey key : keys) {
            newest.put(key, seq);
        }
        if (newest.size() > 2 * SnapshotLimits.CHANGES_MAX) {
            newest.values().removeIf(each -> each < ring.firstSeq());
        }
        return seq;
    }

    /// Sets the effect of the newest change.
    void effect(ChangeEffect effect) {
        ring.replace(ring.nextSeq() - 1, change -> change.withEffect(effect));
    }

    /// Marks the newest change as a finished action, with the sentence that confirms it.
    void done(Message answer) {
        effect(new ChangeEffect.Done(answer));
    }

    /// Gives the newest change another key.
    void mark(ChangeKey key) {
        newest.put(key, ring.nextSeq() - 1);
    }

    /// Gives the next change a key, whatever that change is. A search from this key on then starts
    /// at this moment.
    void markNext(ChangeKey key) {
        newest.put(key, ring.nextSeq());
    }

    void forget(ChangeKey key) {
        newest.remove(key);
    }

    /// Adds a change with all its causes, the main one first.
    ///
    /// @param causes none when they are unknown
    void add(
            long atMs,
            Kind kind,
            Subject about,
            Message text,
            Reason why,
            List<Long> causes,
            ChangeKey... keys) {
        long main = causes.isEmpty() ? ClusterChange.UNKNOWN : causes.getFirst();
        long seq = add(atMs, kind, about, text, why, main, keys);
        if (causes.size() > 1) {
            List<Long> others = List.copyOf(causes.subList(1, causes.size()));
            ring.replace(seq, change -> change.alsoCausedBy(others));
        }
    }

    /// Sets the cause of a change that was logged before its cause.
    void causedBy(long seq, long cause) {
        ring.replace(seq, change -> change.causedBy(cause));
    }

    /// The sequence number of the key's newest change; [ClusterChange#UNKNOWN] when there is none.
    long newest(ChangeKey key) {
        return newest.getOrDefault(key, ClusterChange.UNKNOWN);
    }

    /// The sequence number of the newest change of any of these keys, from the number `since` on;
    /// [ClusterChange#UNKNOWN] when there is none.
    long newest(long since, List<? extends ChangeKey> keys) {
        long latest = ClusterChange.UNKNOWN;
        for (ChangeKey key : keys) {
            long seq = newest(key);
            if (seq >= since) {
                latest = Math.max(latest, seq);
            }
        }
        return latest;
    }

    long newest(long since, ChangeKey... keys) {
        return newest(since, List.of(keys));
    }
}
