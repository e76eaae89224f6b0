package dev.vitrine.picture.frames.topics;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Orders topics so that a program's output topics follow its input topics. A cycle begins at its
/// oldest topic. Unused topics come next, and last the topics in which programs keep their state.
/// The internal topics of a running Kafka Streams application stay in the order of its data flow.
final class TopicOrder {
    /// The topics that programs use: Kafka Streams' internal topics first, then the oldest.
    private final List<TopicView> used;

    /// By topic: the other topics that its writers read.
    private final Map<String, Set<String>> sources = new HashMap<>();

    private final Set<String> placed = new LinkedHashSet<>();

    private TopicOrder(List<TopicView> topics, List<Program> programs) {
        Set<String> names = new HashSet<>();
        for (Program program : programs) {
            names.addAll(program.reads());
            names.addAll(program.writes());
            for (String written : program.writes()) {
                program.reads().stream()
                        .filter(read -> !program.writes().contains(read))
                        .forEach(sources.computeIfAbsent(written, _ -> new HashSet<>())::add);
            }
        }
        used =
                topics.stream()
                        .filter(topic -> names.contains(topic.name()))
                        .sorted(Comparator.comparing(topic -> TopicKind.of(topic.name(), programs)))
                        .toList();
    }

    /// The topics in order, without Kafka's internal topics.
    static List<TopicView> of(Snapshot snapshot, List<Program> programs) {
        List<TopicView> topics =
                snapshot.topics().stream()
                        .filter(topic -> !topic.internal())
                        .sorted(Comparator.comparingInt(TopicView::ordinal))
                        .toList();
        TopicOrder order = new TopicOrder(topics, programs);
        order.used.stream().filter(order::isReady).forEach(order::place);
        order.used.forEach(order::place);
        topics.forEach(topic -> order.placed.add(topic.name()));
        Map<String, Integer> places = new HashMap<>();
        order.placed.forEach(name -> places.put(name, places.size()));
        return topics.stream()
                .sorted(
                        Comparator.comparing((TopicView topic) ->
                                        topic.isOfProgram()
                                                && TopicKind.of(topic.name(), programs)
                                                        == TopicKind.PLAIN)
                                .thenComparingInt(topic -> places.getOrDefault(topic.name(), 0)))
                .toList();
    }

    private Set<String> sources(TopicView topic) {
        return sources.getOrDefault(topic.name(), Set.of());
    }

    private boolean isReady(TopicView topic) {
        return placed.containsAll(sources(topic));
    }

    /// Appends a topic to the order, and then each topic for which it was the last missing source.
    private void place(TopicView topic) {
        if (placed.add(topic.name())) {
            for (TopicView next : used) {
                if (sources(next).contains(topic.name()) && isReady(next)) {
                    place(next);
                }
            }
        }
    }
}
