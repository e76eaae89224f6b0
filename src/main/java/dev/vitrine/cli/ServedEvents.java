package dev.vitrine.cli;

import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.failure.Failures;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Follows the events of `serve`: reports refusals, and answers `why`. Safe for all threads.
final class ServedEvents {
    private final Subscription events;
    private final Consumer<String> warn;
    private final Projector projector = Projector.forFindings();
    private long dropped;

    ServedEvents(Subscription events, Consumer<String> warn) {
        this.events = events;
        this.warn = warn;
    }

    synchronized void catchUp() {
        projector.inOrder(events.dropped() == dropped);
        dropped = events.dropped();
        events.drain(this::apply);
    }

    /// A bug in a fold must not end the cluster.
    private void apply(Event event) {
        try {
            projector.apply(event, refusal -> warn.accept(refusal.text().toString()));
        } catch (RuntimeException e) {
            Failures.report(e);
        }
    }

    /// @param name empty for the whole cluster
    /// @return the lines of the answer
    synchronized List<String> why(String name) {
        catchUp();
        if (events.isLost()) {
            return List.of("refused: the cluster was too busy to follow its events");
        }
        Snapshot now = projector.snapshot();
        List<Subject> subjects =
                name.isEmpty() ? List.of(new Subject.OfCluster()) : FindingLines.named(now, name);
        if (subjects.isEmpty()) {
            return List.of("refused: no client, group, topic or broker is called " + name);
        }
        return Stream.concat(FindingLines.why(now, subjects).stream(), Stream.of("done: why"))
                .toList();
    }
}
