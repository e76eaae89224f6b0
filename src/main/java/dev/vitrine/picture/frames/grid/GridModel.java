package dev.vitrine.picture.frames.grid;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientSummary;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.Visitors;
import dev.vitrine.picture.signs.rules.SignRules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The content of the grid, without positions.
///
/// @param readers the groups and lone consumers that get a column
/// @param visitors the clients that get only leftover space
/// @param joinsBrokers whether all brokers share one column, which has only the leaders' logs
public record GridModel(
        StageScene scene,
        RecordContents contents,
        Highlight highlight,
        List<TopicView> topics,
        List<GridGroup> readers,
        List<StageClient> visitors,
        boolean joinsBrokers) {
    /// Builds the model. The brokers share one column without followers in a chapter that refers to
    /// records or offsets and never to a broker.
    public static GridModel of(ClientSummary clients, Highlight highlight) {
        StageScene scene = clients.scene();
        boolean joins =
                scene.chapterNeeds().picture() == Lesson.Picture.AUTO
                        && !scene.chapterNeeds().needsBrokers()
                        && (scene.has(Feature.NAMED_RECORDS)
                                || scene.chapterRefersTo(SignTrait.SAYS_PROGRESS))
                        && scene.brokers().size() > 1
                        && scene.brokers().stream().allMatch(NodeView::isUp);
        List<GridGroup> readers =
                new ArrayList<>(
                        scene.isNarrow()
                                ? List.of()
                                : new GridGroups(scene, highlight, clients).all());
        List<StageClient> visitors =
                scene.has(Feature.VISITORS) && !scene.isNarrow()
                        ? takeVisitors(scene, readers)
                        : List.of();
        return new GridModel(
                scene,
                clients.contents(),
                highlight,
                scene.topics().stream().filter(topic -> !topic.partitions().isEmpty()).toList(),
                readers,
                visitors,
                joins);
    }

    /// Returns the visitors, and removes their columns from `readers`. If all columns belong to
    /// visitors, the first keeps its column. Visiting producers keep their cards if there is no
    /// other producer.
    private static List<StageClient> takeVisitors(StageScene scene, List<GridGroup> readers) {
        Visitors visitors = new Visitors(scene);
        List<GridGroup> visiting =
                new ArrayList<>(
                        readers.stream()
                                .filter(each ->
                                        !each.isSelected()
                                                && !each.clients().isEmpty()
                                                && each.clients().stream().allMatch(visitors::has)
                                                && !readsAlone(each, scene))
                                .toList());
        if (!visiting.isEmpty() && visiting.size() == readers.size()) {
            visiting.removeFirst();
        }
        readers.removeAll(visiting);
        List<StageClient> left = StageClient.left(scene);
        boolean hasProducer = left.stream().anyMatch(each -> !visitors.has(each.name()));
        return Stream.concat(
                        left.stream().filter(each -> hasProducer && visitors.has(each.name())),
                        StageClient.right(scene).stream()
                                .filter(client ->
                                        visiting.stream()
                                                .anyMatch(each ->
                                                        each.clients().contains(client.name()))))
                .toList();
    }

    /// Whether the column has a running consumer without a group. Such a consumer never commits,
    /// and that must not make it a visitor.
    private static boolean readsAlone(GridGroup column, StageScene scene) {
        return !column.rows().isEmpty()
                && column.clients().stream()
                        .map(scene.snapshot()::client)
                        .anyMatch(each -> each != null && each.isHere() && each.group().isEmpty());
    }

    /// The groups whose marks the leader's log shows. At most one of them is a consumer group, with
    /// a flag and ticks: the one that the text names, or the selected one, or the only one.
    List<GroupView> marked(TopicPartition id) {
        // At rest, the bar in a group's column shows its progress. A bar cannot show the locks of a
        // share group.
        List<GroupView> shown =
                scene.shownGroups().shown(id).stream()
                        .filter(group ->
                                scene.isNarrow()
                                        || group.isShared()
                                        || scene.details().ofGroup(group.name())
                                        || scene.details().ofLeader(id))
                        .toList();
        if (shown.size() <= 1) {
            return shown;
        }
        if (scene.has(Feature.MARKS_OF_ONE_GROUP)) {
            List<GroupView> withColumn =
                    scene.groups().stream()
                            .filter(group ->
                                    shown.contains(group)
                                            && (scene.isNarrow()
                                                    || readers.stream()
                                                            .anyMatch(each ->
                                                                    each.name().equals(group.name())
                                                                            && each.rows()
                                                                                    .containsKey(
                                                                                            id))))
                            .toList();
            return Stream.concat(
                            withColumn.stream()
                                    .filter(group ->
                                            withColumn.size() == 1
                                                    || highlight.subjects().stream()
                                                            .anyMatch(thing -> isOf(group, thing))),
                            withColumn.stream().filter(GroupView::isShared))
                    .limit(1)
                    .toList();
        }
        List<GroupView> plain = shown.stream().filter(group -> !group.isShared()).toList();
        Stream<GroupView> named =
                scene.stepReferences().stream()
                        .sorted(Comparator.comparing(each -> each.sign() == null))
                        .flatMap(each -> each.subjects().stream())
                        .flatMap(thing -> plain.stream().filter(group -> isOf(group, thing)));
        List<GroupView> meant =
                plain.stream().filter(group -> plain.size() == 1 || scene.isAbout(group)).toList();
        return Stream.concat(
                        Stream.concat(named, meant.stream().filter(_ -> meant.size() == 1))
                                .limit(1),
                        shown.stream().filter(GroupView::isShared))
                .toList();
    }

    private boolean isOf(GroupView group, Subject thing) {
        return thing.equals(new Subject.OfGroup(group.name()))
                || (thing instanceof Subject.OfMember member && member.group().equals(group.name()))
                || scene.snapshot().clients().stream()
                        .anyMatch(each ->
                                each.group().equals(group.name())
                                        && thing.equals(new Subject.OfClient(each.name())));
    }

    /// Whether the brokers' network is drawn below them.
    boolean hasNetwork() {
        return scene.has(Feature.NETWORK)
                && !scene.isNarrow()
                && !scene.snapshot().isWatched()
                && scene.brokers().size() > 1;
    }

    public SignRules rules() {
        return new SignRules(scene, contents);
    }

    /// How many topics the chapter will add.
    int topicsAhead() {
        long coming =
                scene.chapterNeeds().logs().partitions().entrySet().stream()
                        .filter(each ->
                                each.getValue() > 0
                                        && scene.snapshot().topic(each.getKey()) == null)
                        .count();
        return (int) Math.min(coming, scene.rowsAhead());
    }

    /// How many columns stay free for groups that are not there yet.
    int readersAhead() {
        int least = scene.has(Feature.ALL_CLIENTS) ? 1 : 0;
        for (TopicView topic : scene.topics()) {
            least =
                    Math.max(
                            least,
                            (int)
                                    scene.chapterNeeds().consumers().stream()
                                            .filter(plan ->
                                                    plan.topics().contains(topic.name())
                                                            && willBeShown(plan))
                                            .map(ConsumerPlan::group)
                                            .distinct()
                                            .count());
        }
        // Reserve a column for each of two groups, because a group that later shared a column would
        // move the rows.
        long groups =
                scene.chapterNeeds().consumers().stream()
                        .filter(plan ->
                                plan.topics().stream().anyMatch(scene::isShown)
                                        && willBeShown(plan))
                        .map(ConsumerPlan::group)
                        .distinct()
                        .count();
        return groups == 2 ? 2 : least;
    }

    /// Whether the chapter names a consumer, acts on it, or compares its group with another.
    private boolean willBeShown(ConsumerPlan plan) {
        StepNeeds needs = scene.needs();
        return scene.chapterNeeds().refersTo(plan)
                || (needs != null && needs.ofChapter().contains(new Subject.OfClient(plan.name())))
                || scene.chapterNeeds().comparesGroups();
    }

    /// Whether to draw a subject as selected; never in a lesson.
    boolean isSelected(Subject thing) {
        return scene.has(Feature.SELECTION)
                && (thing instanceof Subject.OfReplica replica
                        ? highlight.hasPart(replica)
                        : highlight.has(thing));
    }

    /// Whether a broker's replica is drawn: it is assigned one, or still has its log.
    public boolean shows(int node, PartitionView partition) {
        if (joinsBrokers()) {
            return node
                    == (partition.isOffline() ? partition.preferredLeader() : partition.leader());
        }
        return partition.replicas().contains(node) || partition.log(node) != null;
    }
}
