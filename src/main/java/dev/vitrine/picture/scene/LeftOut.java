package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The topics and clients that a step does not need. The stage omits them, and gives their space to
/// the rest.
///
/// The topics of a chapter stay for all its steps, so that its layout does not change. If they are
/// too many, each stays from the first to the last step that needs it. Clients are shown only in
/// those steps, so that their wires cross no others. A closed client is also omitted when the rest
/// of the chapter does not need it.
///
/// @param keepsChapter whether all topics of the chapter fit on the stage, including those that do
///   not exist yet
public record LeftOut(List<String> topics, Set<String> clients, boolean keepsChapter) {
    static final LeftOut NOTHING = new LeftOut(List.of(), Set.of(), true);

    /// The maximum number of rows that can show their records: in the grid, and on the card of a
    /// single broker.
    private static final int KEPT_ROWS_MAX = 6;

    private static final int KEPT_CARD_ROWS_MAX = 2;

    /// Omits all topics but one, and the clients that use only omitted topics.
    static LeftOut besides(String topic, Snapshot snapshot) {
        Set<String> clients = new HashSet<>();
        for (ClientView client : snapshot.clients()) {
            Set<String> used = topicsOf(client, snapshot);
            if (!used.isEmpty() && !used.contains(topic)) {
                clients.add(client.name());
            }
        }
        return new LeftOut(
                usersTopics(snapshot).filter(each -> !each.equals(topic)).toList(), clients, false);
    }

    static LeftOut of(StepNeeds needs, StageOptions options, Snapshot snapshot) {
        Set<Subject> now = new HashSet<>(needs.now());
        options.turn().forEach(action -> now.addAll(StepNeeds.things(action)));
        Set<Subject> fromNow = new HashSet<>(now);
        fromNow.addAll(needs.later());
        Set<String> ofChapter = topicsOf(needs.ofChapter(), snapshot);
        boolean isGrid = fitIntoGrid(ofChapter, needs.chapterNeeds(), snapshot);
        Set<String> shown = shownTopics(needs, now, isGrid ? ofChapter : Set.of(), snapshot);
        Set<String> clients = new HashSet<>();
        for (ClientView client : snapshot.clients()) {
            Set<String> used = topicsOf(client, snapshot);
            boolean isElsewhere = !used.isEmpty() && Collections.disjoint(used, shown);
            boolean isOver =
                    !client.isHere()
                            && !needs.showsClosed()
                            && !fromNow.contains(new Subject.OfClient(client.name()))
                            && !standsForGroup(client, now, snapshot);
            if (isElsewhere
                    || isOver
                    || (!(isGrid && needs.chapterNeeds().comparesGroups())
                            && isBystander(client, needs, snapshot))
                    || (!needs.showsClosed() && used.isEmpty() && isGoneUnnamed(client, options))) {
                clients.add(client.name());
            }
        }
        boolean keepsChapter = isGrid || fitOntoCard(ofChapter, needs.chapterNeeds(), snapshot);
        if (keepsChapter) {
            shown.addAll(ofChapter);
        }
        return new LeftOut(
                usersTopics(snapshot).filter(topic -> !shown.contains(topic)).toList(),
                clients,
                keepsChapter);
    }

    /// Whether the chapter is about other groups that read the consumer's topics, and not about its
    /// own group.
    private static boolean isBystander(ClientView client, StepNeeds needs, Snapshot snapshot) {
        Set<Subject> needed = needs.ofChapter();
        Set<String> groups =
                snapshot.clients().stream()
                        .filter(each ->
                                !each.group().isEmpty()
                                        && !Collections.disjoint(each.topics(), client.topics()))
                        .filter(each ->
                                needed.contains(new Subject.OfClient(each.name()))
                                        || needed.contains(new Subject.OfGroup(each.group())))
                        .map(ClientView::group)
                        .collect(Collectors.toCollection(HashSet::new));
        // A consumer that the step will start counts already.
        needs.chapterNeeds().consumers().stream()
                .filter(plan -> needs.now().contains(new Subject.OfClient(plan.name())))
                .filter(plan ->
                        !plan.group().isEmpty()
                                && !Collections.disjoint(plan.topics(), client.topics()))
                .forEach(plan -> groups.add(plan.group()));
        return !client.group().isEmpty() && !groups.isEmpty() && !groups.contains(client.group());
    }

    /// Whether a client has closed, has no group, and no text refers to it. For a client without a
    /// topic, such as one that closed before its topic was deleted.
    private static boolean isGoneUnnamed(ClientView client, StageOptions options) {
        Subject subject = new Subject.OfClient(client.name());
        return !client.isHere()
                && client.group().isEmpty()
                && options.references().stream()
                        .noneMatch(each -> each.subjects().contains(subject));
    }

    /// @param kept the topics that are shown in any case
    private static Set<String> shownTopics(
            StepNeeds needs, Set<Subject> now, Set<String> kept, Snapshot snapshot) {
        Set<String> later = topicsOf(needs.later(), snapshot);
        Set<String> shown = topicsOf(now, snapshot);
        List<Set<String>> earlier =
                needs.earlier().reversed().stream().map(each -> topicsOf(each, snapshot)).toList();
        if (shown.isEmpty()) {
            // The step is about the same topics as the one before.
            shown.addAll(
                    earlier.stream().filter(each -> !each.isEmpty()).findFirst().orElse(later));
        }
        earlier.stream().flatMap(Set::stream).filter(later::contains).forEach(shown::add);
        shown.addAll(kept);
        if (shown.isEmpty()) {
            usersTopics(snapshot).forEach(shown::add);
        }
        // The wires of a running client need all its topics.
        for (ClientView client : snapshot.clients()) {
            Set<String> used = topicsOf(client, snapshot);
            if (client.isHere() && !Collections.disjoint(used, shown)) {
                shown.addAll(used);
            }
        }
        return shown;
    }

    /// Whether the topics make a grid in which all rows can show records.
    private static boolean fitIntoGrid(
            Set<String> topics, ChapterNeeds chapterNeeds, Snapshot snapshot) {
        List<PartitionView> rows = rowsOf(topics, snapshot);
        boolean isGrid =
                chapterNeeds.picture() == Lesson.Picture.GRID
                        || rows.stream()
                                .anyMatch(each ->
                                        each.id().partition() > 0 && each.replicas().size() > 1);
        return isGrid && rows.size() + chapterNeeds.rowsAhead(snapshot, _ -> true) <= KEPT_ROWS_MAX;
    }

    private static boolean fitOntoCard(
            Set<String> topics, ChapterNeeds chapterNeeds, Snapshot snapshot) {
        return snapshot.nodes().stream().filter(NodeView::broker).count() == 1
                && rowsOf(topics, snapshot).size() + chapterNeeds.rowsAhead(snapshot, _ -> true)
                        <= KEPT_CARD_ROWS_MAX;
    }

    private static List<PartitionView> rowsOf(Set<String> topics, Snapshot snapshot) {
        return snapshot.partitions().stream()
                .filter(each -> topics.contains(each.id().topic()))
                .toList();
    }

    /// Whether a closed client must stay: its group still counts it as a member, or would have no
    /// frame without it.
    private static boolean standsForGroup(ClientView client, Set<Subject> now, Snapshot snapshot) {
        GroupView group = snapshot.group(client.group());
        boolean isMember =
                group != null
                        && group.members().stream()
                                .anyMatch(each ->
                                        Membership.clientOf(group, each).equals(client.name()));
        return isMember
                || (now.contains(new Subject.OfGroup(client.group()))
                        && clientsOf(client.group(), snapshot).noneMatch(ClientView::isHere));
    }

    private static Stream<ClientView> clientsOf(String group, Snapshot snapshot) {
        return snapshot.clients().stream().filter(each -> each.group().equals(group));
    }

    private static Stream<String> usersTopics(Snapshot snapshot) {
        return snapshot.topics().stream().filter(each -> !each.internal()).map(TopicView::name);
    }

    /// The existing topics that the subjects name or use.
    private static Set<String> topicsOf(Collection<Subject> things, Snapshot snapshot) {
        Set<String> named = new HashSet<>();
        for (Subject thing : things) {
            switch (thing) {
                case Subject.OfTopic topic -> named.add(topic.topic());
                case Subject.OfPartition partition -> named.add(partition.topic());
                case Subject.OfClient(String name) ->
                        Stream.ofNullable(snapshot.client(name))
                                .forEach(client -> named.addAll(topicsOf(client, snapshot)));
                case Subject.OfGroup(String name) ->
                        clientsOf(name, snapshot)
                                .forEach(client -> named.addAll(topicsOf(client, snapshot)));
                default -> {}
            }
        }
        return usersTopics(snapshot)
                .filter(named::contains)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Set<String> topicsOf(ClientView client, Snapshot snapshot) {
        Set<String> used = new HashSet<>(client.topics());
        client.links().stream()
                .flatMap(link -> Stream.concat(link.produced().stream(), link.fetched().stream()))
                .forEach(id -> used.add(id.topic()));
        return usersTopics(snapshot).filter(used::contains).collect(Collectors.toSet());
    }

    /// Whether a broker has a replica of an omitted topic.
    public boolean hasReplicaOn(int node, Snapshot snapshot) {
        return snapshot.partitions().stream()
                .anyMatch(each ->
                        topics.contains(each.id().topic()) && each.replicas().contains(node));
    }

    /// Names the omitted topics below the brokers, so that nobody takes them for deleted.
    public void draw(DrawingBuilder drawing, Box line, Snapshot snapshot) {
        String words = label(snapshot);
        if (!words.isEmpty()) {
            drawing.labelRight(
                    line.right(),
                    line.centreY(),
                    drawing.fit(words, line.width(), TextStyle.BODY),
                    TextStyle.BODY,
                    Colour.MUTED,
                    Paint.of(Colour.STAGE));
        }
    }

    /// The label for the omitted topics: `not shown: lunches`; empty for none.
    public String label(Snapshot snapshot) {
        // Nobody misses a topic that has had no record yet.
        List<String> used =
                topics.stream()
                        .filter(topic ->
                                snapshot.partitions().stream()
                                        .filter(each -> each.id().topic().equals(topic))
                                        .flatMap(each -> each.logs().stream())
                                        .anyMatch(log -> log.logEndOffset() > 0))
                        .toList();
        return used.isEmpty() ? "" : say("not shown: %s", String.join(", ", used));
    }
}
