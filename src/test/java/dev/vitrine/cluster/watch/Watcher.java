package dev.vitrine.cluster.watch;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Polls a cluster on the thread of a test, and keeps all that the window would say.
public final class Watcher implements AutoCloseable {
    private static final long PAUSE_MS = 150;
    private static final int POLLS_MAX = 600;

    public final List<Event> events = new ArrayList<>();
    public final Set<String> said = new LinkedHashSet<>();
    private final Observer observer;
    private final LookEvents differences;
    private final Projector projector = new Projector();

    /// Each poll counts as a second, however slow the computer is.
    private long atMs;

    public Watcher(Target target) {
        observer = new Observer(target);
        differences = new LookEvents(target);
    }

    public Snapshot poll() {
        return pollAfter(1_000);
    }

    Snapshot pollAfter(long ms) {
        observer.idle(PAUSE_MS);
        atMs += ms;
        List<Event> next = differences.of(observer.poll(atMs));
        events.addAll(next);
        next.forEach(projector::apply);
        Snapshot now = projector.snapshot();
        now.activity().forEach(each -> said.add(each.text()));
        Findings.of(now)
                .all()
                .forEach(each -> said.add((each.evidence() + " " + each.secondLine()).strip()));
        return now;
    }

    public Snapshot until(String what, Predicate<Snapshot> isSo) {
        for (int i = 0; i < POLLS_MAX; i++) {
            Snapshot now = poll();
            if (isSo.test(now)) {
                return now;
            }
        }
        throw new AssertionError("never seen: " + what + "; but " + said);
    }

    public Snapshot untilSaid(String pattern) {
        return until(pattern, _ -> said.stream().anyMatch(each -> each.matches(pattern)));
    }

    @Override
    public void close() {
        observer.close();
    }
}
