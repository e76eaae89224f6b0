package dev.vitrine.picture.frames.description;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.NodeStateText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes a picture of the stage as sentences, one subject per line: the producers, the brokers,
/// the partitions with their logs, and the groups with their consumers.
///
/// The texts are the labels of the picture itself, laid out in [DescriptionLayout]. So a new sign
/// needs no code here. Information without a label, such as a wire or the length of a log, comes
/// from the scene.
public final class StageDescription {
    /// The maximum number of partitions described. One line counts the rest.
    private static final int PARTITIONS_MAX = 200;

    private final StageScene scene;
    private final StageLogs logs;
    private final ThingNames names;
    private final Set<Subject> drawn;
    private final List<PartitionView> partitions;
    private final Map<Subject, Range> cells;
    private final Sentences sentences = new Sentences();

    /// The clauses that are in no sentence yet.
    private final Map<Subject, List<Clause>> open = new LinkedHashMap<>();

    private StageDescription(StageLogs logs, Drawing drawing) {
        this.logs = logs;
        this.scene = logs.scene();
        this.names = new ThingNames(scene);
        DrawnWords words = new DrawnWords(drawing, scene.snapshot(), names.headings());
        this.drawn = words.things();
        this.cells = words.cells();
        // The topics layout also draws topics that the step does not need.
        Stream<PartitionView> more =
                scene.snapshot().topics().stream()
                        .filter(topic ->
                                !scene.isShown(topic.name())
                                        && drawn.contains(new Subject.OfTopic(topic.name())))
                        .flatMap(topic -> topic.partitions().stream());
        this.partitions = Stream.concat(scene.partitions().stream(), more).toList();
        words.clauses().stream()
                .flatMap(Clause::forEachBroker)
                .map(names::complete)
                .filter(each -> each.text().codePoints().anyMatch(Character::isLetterOrDigit))
                // In a lesson, a note without a subject marks an answer. Skip it, because the
                // lesson's text has the answer.
                .filter(each ->
                        each.sign() != null
                                || !each.about().isEmpty()
                                || !scene.has(Feature.PLAIN_WORDS))
                .sorted(Comparator.comparing(each -> each.sign() != Sign.STATE))
                .forEach(each ->
                        open.computeIfAbsent(each.subject(), _ -> new ArrayList<>()).add(each));
    }

    /// @param summary the first line
    /// @param layout draws the scene with [DescriptionLayout#LETTERS]
    public static String of(
            String summary,
            DrawingInput moment,
            StageScene scene,
            RecordContents contents,
            Function<DrawingInput, Drawing> layout) {
        StageLogs logs =
                new StageLogs(
                        new DrawingBuilder(DescriptionLayout.LETTERS),
                        moment.palette(),
                        scene,
                        contents,
                        moment.highlight());
        return new StageDescription(logs, DescriptionLayout.layOut(moment, scene, contents, layout))
                .write(summary);
    }

    private String write(String summary) {
        boolean hasAllTopics = partitions.size() > scene.partitions().size();
        sentences.add(
                Sentences.joined(
                        clauses(
                                new Subject.OfCluster(),
                                summary,
                                hasAllTopics ? "" : scene.leftOut().label(scene.snapshot())),
                        "; "));
        StageClient.left(scene).forEach(this::client);
        scene.nodes().forEach(this::node);

        partitions.stream().limit(PARTITIONS_MAX).forEach(this::partition);
        if (partitions.size() > PARTITIONS_MAX) {
            sentences.add(
                    say(
                            "Not described: %s more {partition|partitions}",
                            partitions.size() - PARTITIONS_MAX));
            open.keySet()
                    .removeIf(thing -> ReferencedRows.partitionOf(thing).findAny().isPresent());
        }
        Map<String, List<StageClient>> consumers = new TreeMap<>();
        StageClient.right(scene).stream()
                .sorted(Comparator.comparing(StageClient::name))
                .forEach(each ->
                        consumers
                                .computeIfAbsent(each.groupName(), _ -> new ArrayList<>())
                                .add(each));
        scene.groups().forEach(each -> consumers.putIfAbsent(each.name(), List.of()));
        consumers.forEach((name, members) -> {
            Stream.ofNullable(scene.snapshot().group(name)).forEach(this::group);
            members.forEach(this::client);
        });
        // A client that the step will start has only an outline.
        drawn.stream()
                .filter(thing ->
                        thing instanceof Subject.OfClient(String name)
                                && scene.snapshot().client(name) == null
                                && consumers.values().stream()
                                        .flatMap(List::stream)
                                        .noneMatch(each -> each.name().equals(name)))
                .forEach(thing ->
                        sentences.add(names.of(thing), clauses(thing, say("not here yet"))));
        List.copyOf(open.keySet()).forEach(thing -> sentences.add(names.of(thing), clauses(thing)));
        return sentences.text();
    }

    private boolean isDrawn(Subject thing) {
        return drawn.contains(thing) || open.containsKey(thing) || cells.containsKey(thing);
    }

    private List<Clause> take(Subject thing) {
        return Objects.requireNonNullElseGet(open.remove(thing), ArrayList::new);
    }

    /// The given `facts`, unless a label already begins with them, followed by the subject's
    /// clauses from the picture. Removes those clauses from `open`.
    private List<String> clauses(Subject thing, String... facts) {
        List<String> said = Clause.merged(take(thing));
        return Stream.concat(
                        Stream.of(facts)
                                .filter(fact ->
                                        said.stream()
                                                .noneMatch(each ->
                                                        each.regionMatches(
                                                                true, 0, fact, 0, fact.length()))),
                        said.stream())
                .toList();
    }

    private void client(StageClient client) {
        Subject thing = new Subject.OfClient(client.name());
        if (isDrawn(thing)
                || (client.member() != null
                        && drawn.contains(new Subject.OfGroup(client.groupName())))) {
            String name = names.of(thing);
            sentences.add(
                    switch (client.kind()) {
                        case PRODUCER -> say("Producer %s", name);
                        case CONSUMER -> say("Consumer %s", name);
                        case OTHER -> say("Client %s", name);
                    },
                    clauses(thing, wires(client), output(client)));
        }
    }

    private String wires(StageClient client) {
        if (client.member() != null && client.isHere() && scene.has(Feature.GROUP_FRAMES)) {
            String owned =
                    new Membership(client)
                            .owned().stream()
                                    .map(TopicPartition::toString)
                                    .sorted()
                                    .collect(Collectors.joining(", "));
            return owned.isEmpty() ? say("has no partition") : say("is assigned %s", owned);
        }
        ClientView view = client.view();
        if (view == null || !view.isHere()) {
            return "";
        }
        boolean writes = client.kind() == StageClient.Kind.PRODUCER;
        String topics = String.join(", ", writes ? view.writes() : view.topics());
        return topics.isEmpty()
                ? ""
                : writes ? say("writes to %s", topics) : say("is connected to %s", topics);
    }

    private String output(StageClient reader) {
        return scene.pipelines().stream()
                .filter(each -> each.reader().name().equals(reader.name()))
                .map(each -> say("writes to %s", each.writer().topic()))
                .collect(Collectors.joining(", "));
    }

    private void node(NodeView node) {
        Subject thing = new Subject.OfNode(node.id());
        if (!isDrawn(thing)) {
            return;
        }
        List<String> said =
                new ArrayList<>(
                        clauses(
                                thing,
                                NodeStateText.of(node.state()),
                                node.isUp() && scene.snapshot().isCutOff(node.id())
                                        ? say("cut off")
                                        : ""));
        if (node.brokerPort() > 0 && scene.allows(Sign.PORT)) {
            said.add(say("port %s", node.brokerPort()));
        }
        sentences.add(names.of(thing), said.stream().distinct().toList());
    }

    private void partition(PartitionView partition) {
        Subject topic = new Subject.OfTopic(partition.id().topic());
        sentences.add(names.of(topic), clauses(topic));
        Replication replication = new Replication(scene, partition);
        List<NodeView> homes =
                scene.brokers().stream()
                        .filter(node -> isDrawn(replication.replica(node.id())))
                        .sorted(Comparator.comparing(node -> node.id() != partition.leader()))
                        .toList();
        boolean hasBrokers =
                homes.stream().anyMatch(node -> drawn.contains(new Subject.OfNode(node.id())));
        boolean namesLeader =
                hasBrokers
                        && scene.allows(Sign.LEADER)
                        && !partition.isOffline()
                        && partition.replicas().size() > 1;
        String name = partition.id().toString();
        sentences.add(
                name,
                clauses(
                        replication.subject(),
                        namesLeader ? say("leader on broker %s", partition.leader()) : ""));
        Set<String> listed = new HashSet<>();
        for (NodeView node : homes) {
            Subject replica = replication.replica(node.id());
            String place = hasBrokers ? names.of(replica) : name;
            ReplicaView log = partition.log(node.id());
            if (log == null) {
                sentences.add(place, clauses(replica, say("no records")));
            } else {
                log(
                        place,
                        replica,
                        LogWords.of(logs, node, partition, log, cells.get(replica)),
                        listed);
            }
        }
    }

    /// Adds the sentences for one log.
    ///
    /// @param listed the records that another log of the partition has listed; gets this log's
    ///   records added
    private void log(String place, Subject replica, LogWords log, Set<String> listed) {
        open.put(replica, log.withStates(take(replica)));
        Map<Boolean, List<Cell>> isListed =
                log.known().stream()
                        .collect(
                                Collectors.partitioningBy(
                                        cell -> listed.contains(log.cellText(cell))));
        List<String> records =
                isListed.getOrDefault(false, List.of()).stream().map(log::cellText).toList();
        listed.addAll(records);
        String same = say("contents as listed above");
        List<Clause> equal =
                isListed.getOrDefault(true, List.of()).stream()
                        .filter(cell -> cell.ghost() == null)
                        .map(cell -> LogWords.at(cell, same))
                        .toList();
        sentences.add(
                place,
                clauses(replica, log.offsets(), records.isEmpty() && !equal.isEmpty() ? same : ""));
        if (!records.isEmpty()) {
            sentences.add(
                    log.hasOlder()
                            ? say("Records of %s (older ones are not described)", place)
                            : say("Records of %s", place),
                    Stream.concat(Clause.merged(equal).stream(), records.stream()).toList());
        }
    }

    private void group(GroupView group) {
        Subject thing = new Subject.OfGroup(group.name());
        if (!isDrawn(thing)) {
            return;
        }
        List<Clause> all = take(thing);
        String members =
                group.members().stream()
                        .map(each -> scene.nameOf(Membership.clientOf(group, each)))
                        .sorted()
                        .collect(Collectors.joining(", "));
        List<String> own =
                new ArrayList<>(
                        Clause.merged(
                                all.stream().filter(each -> each.partitions().isEmpty()).toList()));
        if (drawn.contains(thing)) {
            own.addFirst(
                    members.isEmpty()
                            ? say("no member")
                            : say("{1$member|members} %2$s", group.members().size(), members));
        }
        sentences.add(names.of(thing), own);
        String name =
                scene.has(Feature.GROUP_FRAMES) ? names.of(thing) : scene.nameOf(group.name());
        Map<TopicPartition, List<Clause>> byPartition = new HashMap<>();
        for (Clause each : all) {
            for (TopicPartition id : each.partitions()) {
                byPartition.computeIfAbsent(id, _ -> new ArrayList<>()).add(each);
            }
        }
        for (PartitionView partition : partitions.stream().limit(PARTITIONS_MAX).toList()) {
            List<Clause> here = byPartition.getOrDefault(partition.id(), List.of());
            sentences.add(
                    say("%s in %s", name, partition.id()), progress(group, partition.id(), here));
        }
    }

    private List<String> progress(GroupView group, TopicPartition id, List<Clause> signs) {
        if (signs.stream().anyMatch(each -> each.sign() == Sign.READERS)) {
            // The readers of a rebalance follow each other, and one may come back.
            return signs.stream()
                    .map(Clause::text)
                    .reduce((one, next) -> say("%s, then %s", one, next))
                    .stream()
                    .toList();
        }
        List<String> said = new ArrayList<>(Clause.merged(signs));
        if (signs.stream().noneMatch(each -> each.sign() == Sign.COMMITTED)) {
            committed(group, id).ifPresent(said::addFirst);
        }
        return said;
    }

    /// The committed offset of a group without a flag; only one group of a row has a flag, and the
    /// others have a bar. Empty during an open question, because the number could reveal the
    /// answer.
    private Optional<String> committed(GroupView group, TopicPartition id) {
        boolean isSaid =
                scene.allows(Sign.COMMITTED) && !group.isShared() && !scene.answers().isOpen();
        return group.lags().stream()
                .filter(each -> isSaid && each.id().equals(id) && each.committed() >= 0)
                .findFirst()
                .map(each -> say("committed %s", NumberFormats.grouped(each.committed())));
    }
}
