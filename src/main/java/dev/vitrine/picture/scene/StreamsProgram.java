package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.CountingTopology;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A Kafka Streams program whose chart replaces the brokers.
///
/// @param repartitions whether the program counts by value, and so needs a repartition topic
public record StreamsProgram(String name, String application, String topic, boolean repartitions) {
    /// The program that a step asks to see: the one that it starts, or else the first that has run.
    /// The picture has controls only for that program.
    public static Optional<StreamsProgram> wanted(StageOptions options, Snapshot snapshot) {
        if (options.references().stream()
                .noneMatch(each -> each.has(SignTrait.NEEDS_STREAMS_CHART))) {
            return Optional.empty();
        }
        List<TurnControl> controls = TurnControl.of(options, snapshot);
        return Stream.concat(started(options), known(snapshot))
                .findFirst()
                .filter(each -> controls.stream().allMatch(it -> it.client().equals(each.name())));
    }

    private static Stream<StreamsProgram> started(StageOptions options) {
        return Stream.concat(options.actions().stream(), options.turn().stream())
                .flatMap(action ->
                        action instanceof Action.StartConsumer(var plan) && plan.isStreams()
                                ? Stream.of(
                                        new StreamsProgram(
                                                plan.name(),
                                                plan.group(),
                                                plan.topics().getFirst(),
                                                CountingTopology.topicsOf(plan).size() > 1))
                                : Stream.empty());
    }

    private static Stream<StreamsProgram> known(Snapshot now) {
        return now.topicUses().stream()
                .filter(use -> use.inApp() && !use.reads().isEmpty())
                .filter(use -> now.topic(CountingTopology.changelog(use.group())) != null)
                .map(use ->
                        new StreamsProgram(
                                use.client(),
                                use.group(),
                                use.reads().getFirst(),
                                now.topic(CountingTopology.repartitionTopic(use.group())) != null));
    }
}
