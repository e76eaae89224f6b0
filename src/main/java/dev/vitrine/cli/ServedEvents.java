package dev.vitrine.cli;

import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RunData;
import dev.vitrine.support.failure.Failures;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Follows the events of `serve`: reports refusals, and answers `why`. Safe for all threads.
final class ServedEvents {
    private final Subscription events;
    private final RunData data;
    private final Consumer<String> warn;
    private final Projector projector = Projector.forFindings();
    private long dropped;

    ServedEvents(Subscription events, RunData data, Consumer<String> warn) {
        this.events = events;
        this.data = data;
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
        return Stream.concat(
                        FindingLines.why(now, subjects, place -> content(now, place)).stream(),
                        Stream.of("done: why"))
                .toList();
    }

    /// Empty if the record is deleted, or its broker would not answer.
    private Optional<String> content(Snapshot now, Finding.RecordAt place) {
        if (!new Waits(now).nodes().works(place.node())) {
            return Optional.empty();
        }
        try {
            return data.records(place.id(), place.node(), place.offset(), 1).rows().stream()
                    .filter(row -> row.offset() == place.offset())
                    .findFirst()
                    .map(ServedEvents::describe);
        } catch (RuntimeException e) {
            Failures.reportIfBug(e);
            return Optional.empty();
        }
    }

    private static String describe(RecordRow row) {
        String text = "key " + row.key() + ", value " + row.value();
        return row.headers().isEmpty() ? text : text + ", headers " + row.headers();
    }
}
