package dev.vitrine.cluster.recording;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// All events of a recording.
record RecordedEvents(List<Event> list) {
    /// The sentences are read after this many events.
    private static final int EVENTS_PER_LOOK = 50;

    static RecordedEvents of(Path file) {
        List<Event> all = new ArrayList<>();
        try (Recording run = RecordingFile.open(file)) {
            run.events(0, run.size(), all::add);
        }
        return new RecordedEvents(all);
    }

    <T extends Event> List<T> all(Class<T> kind) {
        return list.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <T extends Event> T last(Class<T> kind, Predicate<T> which) {
        return all(kind).stream().filter(which).toList().getLast();
    }

    long lastCommit(String group, int partition) {
        return last(
                        Event.OffsetCommitted.class,
                        each -> each.group().equals(group) && each.partition() == partition)
                .offset();
    }

    /// The first lines below the stage, in the order in which they first appear.
    Set<String> sentences() {
        Projector projector = new Projector();
        NewsFeed news = new NewsFeed();
        Set<String> said = new LinkedHashSet<>();
        for (int i = 0; i < list.size(); i++) {
            projector.apply(list.get(i));
            if (i % EVENTS_PER_LOOK == 0) {
                Snapshot now = projector.snapshot();
                Headline.of(now, news.of(now), Findings.of(now))
                        .ifPresent(headline -> said.add(headline.text().toString()));
            }
        }
        return said;
    }
}
