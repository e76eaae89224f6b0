package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.RingBuffer;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.InvariantResult.Exempt;
import dev.vitrine.model.projection.snapshot.InvariantResult.Violation;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.function.Supplier;

/// An invariant that is checked on each event that can break it.
abstract class InvariantCheck implements Copyable {
    private final String id;
    private final Message name;
    private final Message says;
    private final RingBuffer<Violation> newest = new RingBuffer<>(SnapshotLimits.VIOLATIONS_MAX);
    private final RingBuffer<Exempt> exempt = new RingBuffer<>(SnapshotLimits.EXEMPT_MAX);
    private long checked;
    private long sinceMs = -1;
    private long violations;
    private long exempted;
    private boolean isChecking = true;

    InvariantCheck(String id, Message name, Message says) {
        this.id = id;
        this.name = name;
        this.says = says;
    }

    abstract void accept(Event event);

    /// Turns the check on or off. It is off while events are not in their true order.
    final void checks(boolean now) {
        isChecking = now;
    }

    final void require(boolean holds, long atMs, Subject about, Supplier<Message> otherwise) {
        if (!isChecking) {
            return;
        }
        checked++;
        if (sinceMs < 0) {
            sinceMs = atMs;
        }
        if (!holds) {
            violations++;
            sinceMs = atMs;
            newest.add(new Violation(atMs, otherwise.get(), about));
        }
    }

    /// Records for display that a subject is exempt from the check from now on. The subclass must
    /// skip the subject itself.
    final void exempt(long atMs, Subject about, Message words) {
        exempted++;
        exempt.add(new Exempt(atMs, words, about));
    }

    /// Called when events were missed. A subclass drops its state here, so that the next event is
    /// not compared with earlier events.
    void leftOut() {}

    final boolean isViolated() {
        return violations > 0;
    }

    final InvariantResult view() {
        return new InvariantResult(
                id,
                name,
                says,
                checked,
                sinceMs,
                violations,
                newest.view(),
                exempted,
                exempt.view());
    }
}
