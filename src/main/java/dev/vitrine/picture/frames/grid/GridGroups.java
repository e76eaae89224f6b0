package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientSummary;
import dev.vitrine.picture.frames.clients.GroupHead;
import dev.vitrine.picture.frames.grid.GridGroup.Assignment;
import dev.vitrine.picture.frames.grid.GridGroup.Member;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.Traces;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.GroupRule;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the content of the grid's consumer columns: which consumer reads which partition, and how
/// far it has come.
record GridGroups(StageScene scene, Highlight highlight, ClientSummary summary) {

    /// Placeholder bounds for elements that the grid positions later.
    static final Box NOWHERE = new Box(0, 0, 0, 0);

    /// The groups in the order of their arrival, and then the consumers without one.
    List<GridGroup> all() {
        Map<String, List<StageClient>> groups = new LinkedHashMap<>();
        if (scene.has(Feature.ALL_CLIENTS)) {
            // A group without members has nothing to show when its topics are deleted.
            scene.groups().stream()
                    .filter(group ->
                            !group.members().isEmpty()
                                    || !group.lags().isEmpty()
                                    || highlight.has(new Subject.OfGroup(group.name())))
                    .forEach(group -> groups.put(group.name(), new ArrayList<>()));
        }
        // The snapshot forgets a closed client after some seconds, but a text may still mean its
        // group.
        for (GroupView group : scene.groups()) {
            if (scene.refersTo(new Subject.OfGroup(group.name()))
                    && group.lags().stream().anyMatch(lag -> scene.isShown(lag.id().topic()))) {
                groups.putIfAbsent(group.name(), new ArrayList<>());
            }
        }
        List<GridGroup> alone = new ArrayList<>();
        for (StageClient client : StageClient.right(scene)) {
            // In free play a frame stands for a group that a coordinator has.
            if (client.groupName().isEmpty()
                    || (scene.has(Feature.ALL_CLIENTS)
                            && client.group() == null
                            && !client.isHere())) {
                join(alone, alone(client));
            } else {
                groups.computeIfAbsent(client.groupName(), _ -> new ArrayList<>()).add(client);
            }
        }
        coming().forEach(plan -> groups.computeIfAbsent(plan.group(), _ -> new ArrayList<>()));
        List<GridGroup> all = new ArrayList<>();
        groups.keySet().stream()
                .sorted(Comparator.comparingInt(this::ordinal))
                .forEach(name -> all.add(group(name, groups.getOrDefault(name, List.of()))));
        all.addAll(alone);
        return all;
    }

    /// Consumers without a group share a column, unless they read the same partition.
    private static void join(List<GridGroup> columns, GridGroup reader) {
        for (int i = 0; i < columns.size(); i++) {
            GridGroup column = columns.get(i);
            if (!reader.rows().isEmpty()
                    && !column.rows().isEmpty()
                    && Collections.disjoint(column.rows().keySet(), reader.rows().keySet())) {
                Map<TopicPartition, Assignment> rows = new LinkedHashMap<>(column.rows());
                rows.putAll(reader.rows());
                columns.set(
                        i,
                        new GridGroup(
                                column.name(),
                                column.titles(),
                                column.colour(),
                                column.element(),
                                Math.max(column.rank(), reader.rank()),
                                false,
                                List.of(),
                                Stream.concat(column.clients().stream(), reader.clients().stream())
                                        .toList(),
                                rows,
                                Stream.concat(column.spare().stream(), reader.spare().stream())
                                        .toList()));
                return;
            }
        }
        columns.add(reader);
    }

    private GridMembers members() {
        return new GridMembers(scene, highlight, summary);
    }

    private int ordinal(String name) {
        GroupView group = scene.snapshot().group(name);
        return group == null ? Integer.MAX_VALUE : group.ordinal();
    }

    /// The consumers that the step will start.
    private List<ConsumerPlan> coming() {
        return Stream.concat(scene.actions().stream(), scene.turn().stream())
                .flatMap(each ->
                        each instanceof Action.StartConsumer(var plan)
                                ? Stream.of(plan)
                                : Stream.empty())
                .filter(plan -> scene.snapshot().client(plan.name()) == null)
                .distinct()
                .toList();
    }

    private GridGroup group(String name, List<StageClient> clients) {
        GroupView group = scene.snapshot().group(name);
        Colour colour = group == null ? Colour.MUTED : ClientColours.colour(group);
        GroupHead head = new GroupHead(name, group, colour, scene);
        Subject subject = new Subject.OfGroup(name);
        Map<TopicPartition, List<Member>> owners = new LinkedHashMap<>();
        List<Member> spare = new ArrayList<>();
        Set<TopicPartition> inView =
                scene.partitions().stream().map(PartitionView::id).collect(Collectors.toSet());
        for (StageClient client :
                clients.stream().sorted(Comparator.comparingInt(it -> -rank(it))).toList()) {
            Membership membership = new Membership(client);
            // A member that has stopped keeps its partitions until it has left.
            List<TopicPartition> own =
                    scene.has(Feature.COORDINATORS_VIEW) || !client.isHere()
                            ? membership.assigned()
                            : membership.owned();
            own =
                    client.member() == null
                            ? scene.snapshot().manuallyAssignedPartitions(client.name())
                            : own;
            Member member = members().of(client);
            own.forEach(id -> owners.computeIfAbsent(id, _ -> new ArrayList<>()).add(member));
            if (own.stream().noneMatch(inView::contains)) {
                spare.add(member);
            }
        }
        List<ConsumerPlan> plans =
                coming().stream().filter(plan -> plan.group().equals(name)).toList();
        spare.addAll(0, plans.stream().map(members()::outline).toList());

        Set<String> topics = new HashSet<>();
        (group == null ? List.<Lag>of() : group.lags())
                .forEach(lag -> topics.add(lag.id().topic()));
        owners.keySet().forEach(id -> topics.add(id.topic()));
        clients.stream()
                .filter(it -> it.member() == null)
                .forEach(it -> topics.addAll(it.topics()));
        plans.forEach(plan -> topics.addAll(plan.topics()));
        Map<TopicPartition, String> former =
                group == null || scene.snapshot().isWatched()
                        ? Map.of()
                        : Traces.formerOwners(scene, group);
        Map<TopicPartition, Assignment> rows = new LinkedHashMap<>();
        for (PartitionView partition : scene.partitions()) {
            TopicPartition id = partition.id();
            if (topics.contains(id.topic())) {
                Member owner = members().owner(head, owners.getOrDefault(id, List.of()));
                rows.put(
                        id,
                        new Assignment(
                                owner,
                                () -> unowned(name, id),
                                () -> notes(group, partition, former.get(id))));
            }
        }
        boolean isSelected = highlight.has(subject) && scene.has(Feature.SELECTION);
        int rank = clients.stream().mapToInt(this::rank).max().orElse(0);
        return new GridGroup(
                name,
                scene.has(Feature.GROUP_FRAMES) && !name.isEmpty()
                        ? List.of(head.title(), scene.nameOf(name))
                        : List.of(""),
                colour,
                head.element(NOWHERE),
                isSelected || scene.refersTo(subject) ? Integer.MAX_VALUE : rank,
                isSelected,
                head.notes(summary.drawing()),
                clients.stream().map(StageClient::name).toList(),
                rows,
                spare);
    }

    /// @param former the client that owned the partition until the last rebalance; null for none
    private List<Note> notes(
            @Nullable GroupView group, PartitionView partition, @Nullable String former) {
        if (group == null) {
            return List.of();
        }
        GroupRule rule = new GroupRule(scene, group);
        List<Note> notes = new ArrayList<>(rule.lagIn(partition));
        if (former != null) {
            notes.add(rule.moved(partition.id(), former));
        }
        return notes;
    }

    private int rank(StageClient client) {
        if (client.isLit(highlight) || scene.refersTo(new Subject.OfClient(client.name()))) {
            return 2;
        }
        return client.isHere() || client.member() != null ? 1 : 0;
    }

    /// The column of a consumer without a group. Its rows are the partitions that it has fetched
    /// recently, and it commits nothing.
    private GridGroup alone(StageClient client) {
        Member member = members().of(client);
        Subject subject = new Subject.OfClient(client.name());
        Map<TopicPartition, Assignment> rows = new LinkedHashMap<>();
        ClientView view = client.view();
        for (Link link : view == null ? List.<Link>of() : view.links()) {
            for (TopicPartition id : link.fetched()) {
                rows.put(
                        id,
                        new Assignment(
                                member,
                                () -> unowned(client.name(), id),
                                () -> position(client, id)));
            }
        }
        boolean hasRow = scene.partitions().stream().anyMatch(each -> rows.containsKey(each.id()));
        return new GridGroup(
                client.name(),
                List.of(scene.has(Feature.GROUP_FRAMES) ? say("no group") : ""),
                ClientColours.colour(client),
                new DrawnElement(
                        "alone-" + client.name(),
                        DrawnElement.Role.NOTE,
                        client.name(),
                        "",
                        say("no group"),
                        NOWHERE,
                        subject),
                rank(client),
                false,
                List.of(),
                List.of(client.name()),
                rows,
                hasRow ? List.of() : List.of(member));
    }

    /// The note with a consumer's fetch position. Without commits, only its fetches show its
    /// progress.
    private List<Note> position(StageClient client, TopicPartition id) {
        FetchPosition reading = scene.snapshot().usage().reading(client.name(), id);
        return reading == null || !scene.shows(Sign.LAG)
                ? List.of()
                : List.of(
                        Note.of(
                                "position-" + id + "-" + client.name(),
                                Note.Look.QUIET,
                                SignMeaning.ofWords(
                                        Colour.MUTED,
                                        new Subject.OfClient(client.name()),
                                        new Subject.OfPartition(id.topic(), id.partition())),
                                say("fetches at %s", grouped(reading.position())),
                                grouped(reading.position())));
    }

    private Note unowned(String group, TopicPartition id) {
        return GroupRule.nobodyReads(scene, "nobody-reads-" + id + "-" + group, group, List.of(id));
    }
}
