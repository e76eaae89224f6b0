package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Spot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The partitions that a chapter is about. They follow from its references and the positions of its
/// answers, never from its prose.
public record ReferencedRows(StageScene scene) {
    /// Whether the reference can only be shown in a row that has cells for its records.
    public static boolean needsCells(Reference reference) {
        return reference.offsets() != null || reference.has(SignTrait.NEEDS_CELLS);
    }

    /// The partitions on the stage, and then those that the chapter will add.
    public List<TopicPartition> all() {
        Set<TopicPartition> all = new LinkedHashSet<>();
        scene.partitions().forEach(each -> all.add(each.id()));
        scene.chapterNeeds()
                .logs()
                .partitions()
                .forEach((topic, count) ->
                        IntStream.range(0, scene.willShow(topic) ? count : 0)
                                .forEach(number -> all.add(new TopicPartition(topic, number))));
        return all.stream().limit(scene.rowsOfChapter()).toList();
    }

    /// The partitions that the step names. Those whose records it refers to come first.
    public List<TopicPartition> ofStep() {
        return shown(
                Stream.concat(
                        scene.options().answers().all().map(Spot::thing),
                        scene.options().references().stream()
                                .sorted(Comparator.comparing(each -> !needsCells(each)))
                                .flatMap(each -> each.subjects().stream())));
    }

    public List<TopicPartition> ofChapter() {
        StepNeeds needs = scene.needs();
        Stream<Subject> named =
                Stream.concat(
                        scene.references().flatMap(each -> each.subjects().stream()),
                        needs == null ? Stream.empty() : needs.ofChapter().stream());
        return Stream.concat(shown(named).stream(), ofStep().stream()).distinct().toList();
    }

    /// The offsets of a partition that the step names or offers as answers, as one range.
    public Optional<Range> offsetsIn(TopicPartition id) {
        Subject own = new Subject.OfPartition(id.topic(), id.partition());
        Stream<Range> answers =
                scene.answers().in(id).stream()
                        .map(spot -> new Range(spot.offset(), spot.offset() + 1));
        Stream<Range> texts =
                scene.stepReferences().stream()
                        .filter(each -> each.subjects().contains(own))
                        .flatMap(each -> Stream.ofNullable(each.offsets()));
        return Stream.concat(answers, texts)
                .reduce((one, other) ->
                        new Range(
                                Math.min(one.from(), other.from()),
                                Math.max(one.to(), other.to())));
    }

    private List<TopicPartition> shown(Stream<Subject> things) {
        return things.flatMap(ReferencedRows::partitionOf)
                .distinct()
                .filter(new HashSet<>(all())::contains)
                .toList();
    }

    /// The subject's partition; empty unless the subject is a partition or a replica.
    public static Stream<TopicPartition> partitionOf(Subject thing) {
        return switch (thing) {
            case Subject.OfPartition(String topic, int number) ->
                    Stream.of(new TopicPartition(topic, number));
            case Subject.OfReplica(String topic, int number, int _) ->
                    Stream.of(new TopicPartition(topic, number));
            default -> Stream.empty();
        };
    }

    /// The partitions that may get a sign whose reference names no partition, such as `committed:
    /// kitchen`.
    public List<TopicPartition> withSigns() {
        boolean namesRows = !ofChapter().isEmpty();
        List<Reference> general =
                scene.references()
                        .flatMap(each -> Stream.concat(Stream.of(each), each.ends().stream()))
                        .filter(each ->
                                needsCells(each)
                                        || (!namesRows && each.has(SignTrait.NEEDS_LARGE_ROW)))
                        .filter(each ->
                                each.subjects().stream()
                                        .noneMatch(Subject.OfPartition.class::isInstance))
                        .toList();
        return all().stream()
                .filter(id ->
                        general.stream()
                                .anyMatch(each ->
                                        (each.sign() == Sign.ACL
                                                        ? id.partition() == 0
                                                        : !staysEmpty(id))
                                                && each.subjects().stream()
                                                        .allMatch(thing ->
                                                                mayUse(thing, id.topic()))))
                .toList();
    }

    private boolean staysEmpty(TopicPartition id) {
        PartitionView now = scene.snapshot().partition(id.topic(), id.partition());
        return scene.chapterNeeds().logs().staysEmpty(id) && (now == null || now.logEnd() == 0);
    }

    private boolean mayUse(Subject thing, String topic) {
        List<ConsumerPlan> plans =
                scene.chapterNeeds().consumers().stream()
                        .filter(plan ->
                                thing.equals(new Subject.OfClient(plan.name()))
                                        || thing.equals(new Subject.OfGroup(plan.group())))
                        .toList();
        return thing instanceof Subject.OfTopic(String name)
                ? name.equals(topic)
                : plans.isEmpty() || plans.stream().anyMatch(plan -> plan.topics().contains(topic));
    }
}
