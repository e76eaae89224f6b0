package dev.vitrine.picture.frames;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.frames.clients.GroupHead;
import dev.vitrine.picture.frames.grid.Readers;
import dev.vitrine.picture.frames.grid.Readers.Member;
import dev.vitrine.picture.frames.grid.Readers.Reading;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.scene.Traces;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.signs.rules.RightsRule;
import dev.vitrine.picture.signs.rules.SignRules;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.Link;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.workload.ConsumerPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says for each column of readers in the grid who reads which partition, and how far.
record GridReaders(
        StageContent content,
        RecordContents contents,
        Highlight highlight,
        SignRules rules,
        TextMeasure measure) {

    /// The elements get their places in the grid.
    static final Box NOWHERE = new Box(0, 0, 0, 0);

    /// The groups in the order of their arrival, and then the consumers without one.
    List<Readers> all() {
        Map<String, List<StageClient>> groups = new LinkedHashMap<>();
        if (content.options().showsInternals()) {
            content.groups().forEach(group -> groups.put(group.name(), new ArrayList<>()));
        }
        // The snapshot forgets a closed client after some seconds, but a text may still mean its
        // group.
        for (GroupView group : content.groups()) {
            if (content.names(new Subject.OfGroup(group.name()))
                    && group.lags().stream().anyMatch(lag -> content.isShown(lag.id().topic()))) {
                groups.putIfAbsent(group.name(), new ArrayList<>());
            }
        }
        List<Readers> alone = new ArrayList<>();
        for (StageClient client : StageClient.right(content)) {
            // In free play a frame stands for a group that a coordinator has.
            if (client.groupName().isEmpty()
                    || (content.options().showsInternals()
                            && client.group() == null
                            && !client.isHere())) {
                alone.add(alone(client));
            } else {
                groups.computeIfAbsent(client.groupName(), _ -> new ArrayList<>()).add(client);
            }
        }
        coming().forEach(plan -> groups.computeIfAbsent(plan.group(), _ -> new ArrayList<>()));
        List<Readers> all = new ArrayList<>();
        groups.keySet().stream()
                .sorted(Comparator.comparingInt(this::ordinal))
                .forEach(name -> all.add(group(name, groups.getOrDefault(name, List.of()))));
        all.addAll(alone);
        return all;
    }

    private GridMembers members() {
        return new GridMembers(content, contents, highlight, rules, measure);
    }

    private GridReadings readings() {
        return new GridReadings(content, contents);
    }

    private int ordinal(String name) {
        GroupView group = content.snapshot().group(name);
        return group == null ? Integer.MAX_VALUE : group.ordinal();
    }

    /// The consumers that the step will start.
    private List<ConsumerPlan> coming() {
        return Stream.concat(
                        content.options().actions().stream(), content.options().turn().stream())
                .flatMap(each ->
                        each instanceof Action.StartConsumer(var plan)
                                ? Stream.of(plan)
                                : Stream.empty())
                .filter(plan -> content.snapshot().client(plan.name()) == null)
                .distinct()
                .toList();
    }

    private Readers group(String name, List<StageClient> clients) {
        GroupView group = content.snapshot().group(name);
        Ink ink = group == null ? Ink.MUTED : ClientColours.ink(group);
        GroupHead head = new GroupHead(name, group, ink, content);
        Subject subject = new Subject.OfGroup(name);
        List<Subject> about = new ArrayList<>(List.of(subject));
        clients.forEach(client -> about.add(new Subject.OfClient(client.name())));
        Map<TopicPartition, List<Member>> owners = new LinkedHashMap<>();
        List<Member> spare = new ArrayList<>();
        Set<TopicPartition> inView =
                content.partitions().stream().map(PartitionView::id).collect(Collectors.toSet());
        for (StageClient client :
                clients.stream().sorted(Comparator.comparingInt(it -> -rank(it))).toList()) {
            Membership membership = new Membership(client);
            // A member that has stopped keeps its partitions until it has left.
            List<TopicPartition> own =
                    content.options().showsInternals() || !client.isHere()
                            ? membership.assigned()
                            : membership.owned();
            own = client.member() == null ? content.snapshot().chosenBy(client.name()) : own;
            Member member = members().of(client);
            own.forEach(id -> owners.computeIfAbsent(id, _ -> new ArrayList<>()).add(member));
            if (own.stream().noneMatch(inView::contains)) {
                spare.add(member);
            }
        }
        List<ConsumerPlan> plans =
                coming().stream().filter(plan -> plan.group().equals(name)).toList();
        spare.addAll(0, plans.stream().map(members()::outline).toList());
        Map<TopicPartition, Lag> lags = new LinkedHashMap<>();
        Set<String> topics = new HashSet<>();
        (group == null ? List.<Lag>of() : group.lags()).forEach(lag -> lags.put(lag.id(), lag));
        lags.keySet().forEach(id -> topics.add(id.topic()));
        owners.keySet().forEach(id -> topics.add(id.topic()));
        clients.stream()
                .filter(it -> it.member() == null)
                .forEach(it -> topics.addAll(it.topics()));
        plans.forEach(plan -> topics.addAll(plan.topics()));
        Map<TopicPartition, String> former =
                group == null ? Map.of() : Traces.formerOwners(content, group);
        Map<TopicPartition, Reading> rows = new LinkedHashMap<>();
        for (PartitionView partition : content.partitions()) {
            TopicPartition id = partition.id();
            if (topics.contains(id.topic())) {
                Member owner = members().owner(head, owners.getOrDefault(id, List.of()));
                rows.put(
                        id,
                        readings().of(head, about, partition, owner, lags.get(id), former.get(id)));
            }
        }
        boolean isSelected = highlight.has(subject) && !content.options().isLesson();
        int rank = clients.stream().mapToInt(this::rank).max().orElse(0);
        return new Readers(
                name,
                content.options().explains(Term.CONSUMER_GROUP) && !name.isEmpty()
                        ? List.of(head.title(), content.nameOf(name))
                        : List.of(""),
                ink,
                head.element(NOWHERE),
                isSelected || content.names(subject) ? Integer.MAX_VALUE : rank,
                isSelected,
                Stream.concat(
                                RightsRule.ofGroup(content, name).stream(),
                                group == null
                                        ? Stream.empty()
                                        : ofGroup(group, about, ink).stream())
                        .toList(),
                clients.stream().map(StageClient::name).toList(),
                rows,
                spare);
    }

    private int rank(StageClient client) {
        if (client.isLit(highlight) || content.names(new Subject.OfClient(client.name()))) {
            return 2;
        }
        return client.isHere() || client.member() != null ? 1 : 0;
    }

    private List<Note> ofGroup(GroupView group, List<Subject> about, Ink ink) {
        Subject subject = about.getFirst();
        List<Note> all = new ArrayList<>();
        if (group.state().isRebalancing() && content.options().explains(Term.REBALANCE)) {
            SignMeaning meaning = SignMeaning.of(Sign.STATE, Ink.WARNING_TEXT, subject);
            all.add(
                    content.note(
                            "state-group-" + group.name(),
                            Look.FILLED_PILL,
                            meaning,
                            say("rebalancing")));
        } else if (content.traces().hasRebalanced(group)) {
            all.add(
                    content.note(
                            "rebalanced-" + group.name(),
                            Look.FILLED_PILL,
                            SignMeaning.of(Sign.NOTE, Ink.ACCENT, subject),
                            say("rebalanced")));
        }
        if (content.options().explains(Term.LAG)
                && group.isLagKnown()
                && content.chapterWants(Sign.LAG)) {
            SignMeaning meaning = new SignMeaning(Sign.LAG, about, null, ink);
            all.add(
                    content.note(
                            "lag-" + group.name(),
                            Look.STRONG,
                            meaning,
                            say("lag %s", LagText.total(group.lags()))));
        }
        SignMeaning generation = SignMeaning.of(Sign.GENERATION, ink, subject);
        if (content.options().refersTo(generation)) {
            String text = say("generation %s", grouped(group.generation()));
            all.add(content.note("generation-" + group.name(), Look.PILL, generation, text));
        }
        SignMeaning protocol = SignMeaning.of(Sign.PROTOCOL, ink, subject);
        if (content.options().refersTo(protocol)) {
            all.add(
                    content.note(
                            "protocol-" + group.name(),
                            Look.PILL,
                            protocol,
                            say(group.protocol().message())));
        }
        SignMeaning refusal = new SignMeaning(Sign.RESET_REFUSED, about, null, Ink.DANGER_TEXT);
        if (group.past().resets().refused() > 0
                && !group.members().isEmpty()
                && content.options().refersTo(refusal)) {
            all.add(
                    content.note(
                            "reset-refused-" + group.name(),
                            Look.FILLED_PILL,
                            refusal,
                            say("reset refused: the group still runs"),
                            say("reset refused")));
        }
        return all;
    }

    /// It reads what it has fetched lately, and commits nothing.
    private Readers alone(StageClient client) {
        Member member = members().of(client);
        Subject subject = new Subject.OfClient(client.name());
        Map<TopicPartition, Reading> rows = new LinkedHashMap<>();
        ClientView view = client.view();
        for (Link link : view == null ? List.<Link>of() : view.links()) {
            for (TopicPartition id : link.fetched()) {
                rows.put(
                        id,
                        new Reading(
                                member,
                                Lag.UNKNOWN,
                                null,
                                null,
                                readings().unowned(subject, id, ""),
                                List.of(),
                                List.of()));
            }
        }
        boolean hasRow =
                content.partitions().stream().anyMatch(each -> rows.containsKey(each.id()));
        return new Readers(
                client.name(),
                List.of(content.options().explains(Term.CONSUMER_GROUP) ? say("no group") : ""),
                ClientColours.ink(client),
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
}
