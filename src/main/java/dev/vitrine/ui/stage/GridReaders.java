package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.OffsetResets.Rewind;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.Link;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.grid.Readers;
import dev.vitrine.ui.grid.Readers.Member;
import dev.vitrine.ui.grid.Readers.Reading;
import dev.vitrine.ui.model.LagText;
import dev.vitrine.ui.sign.Note;
import dev.vitrine.ui.sign.Note.Look;
import dev.vitrine.ui.stage.client.ClientCard;
import dev.vitrine.ui.stage.client.ClientState;
import dev.vitrine.ui.stage.client.ClientSummary;
import dev.vitrine.ui.stage.client.ConsumerSummary;
import dev.vitrine.ui.stage.client.GroupHead;
import dev.vitrine.ui.stage.client.QuotaNotes;
import dev.vitrine.ui.stage.client.StaleBadge;
import dev.vitrine.ui.stage.content.ClientColours;
import dev.vitrine.ui.stage.content.GroupReaders;
import dev.vitrine.ui.stage.content.Highlight;
import dev.vitrine.ui.stage.content.Membership;
import dev.vitrine.ui.stage.content.Pipeline;
import dev.vitrine.ui.stage.content.Readings;
import dev.vitrine.ui.stage.content.ReceivedRecords;
import dev.vitrine.ui.stage.content.RecordContents;
import dev.vitrine.ui.stage.content.StageClient;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.content.StageOptions;
import dev.vitrine.ui.stage.content.Traces;
import dev.vitrine.ui.stage.part.ClientDetail;
import dev.vitrine.ui.stage.part.Countdown;
import dev.vitrine.ui.stage.part.Countdowns;
import dev.vitrine.ui.stage.part.StageButton;
import dev.vitrine.ui.stage.part.Tooltips;
import dev.vitrine.ui.stage.rule.SignRules;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ledger.GroupPosition.Read;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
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
    private static final Box NOWHERE = new Box(0, 0, 0, 0);

    /// The groups in the order of their arrival, and then the consumers without one.
    List<Readers> all() {
        Map<String, List<StageClient>> groups = new LinkedHashMap<>();
        if (options().showsInternals()) {
            content.groups().forEach(group -> groups.put(group.name(), new ArrayList<>()));
        }
        List<Readers> alone = new ArrayList<>();
        for (StageClient client : StageClient.right(content)) {
            // In free play a frame stands for a group that a coordinator has.
            if (client.groupName().isEmpty()
                    || (options().showsInternals() && client.group() == null && !client.isHere())) {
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

    private StageOptions options() {
        return content.options();
    }

    private Note note(String id, Look look, SignMeaning meaning, String... forms) {
        return content.marked(Note.of(id, look, meaning, forms));
    }

    private int ordinal(String name) {
        GroupView group = content.snapshot().group(name);
        return group == null ? Integer.MAX_VALUE : group.ordinal();
    }

    /// The consumers that the step will start.
    private List<ConsumerPlan> coming() {
        return Stream.concat(options().actions().stream(), options().turn().stream())
                .flatMap(each ->
                        each instanceof Action.StartConsumer(var plan)
                                ? Stream.of(plan)
                                : Stream.empty())
                .filter(plan -> content.snapshot().client(plan.name()) == null)
                .distinct()
                .toList();
    }

    // ---- a column ------------------------------------------------------------------------------

    /// Free play marks the partitions that have just moved. A lesson marks them in the step that
    /// starts or ends a member.
    private Map<TopicPartition, String> formerOwners(GroupView group) {
        if (!options().isLesson()) {
            return content.traces().formerOwners(group);
        }
        Map<TopicPartition, String> moved = Traces.lastFormerOwners(group);
        boolean isOfStep =
                options().actions().stream().anyMatch(each -> causes(each, moved, group));
        return isOfStep && !content.names(Sign.CONTINUED) ? moved : Map.of();
    }

    /// @param moved the former owners
    private static boolean causes(
            Action action, Map<TopicPartition, String> moved, GroupView group) {
        Map<String, List<TopicPartition>> members = new LinkedHashMap<>();
        group.members().forEach(each -> members.put(each.clientId(), each.assignment()));
        Predicate<String> hasLeft =
                client -> moved.containsValue(client) && !members.containsKey(client);
        return switch (action) {
            // A member that starts in an empty group takes nothing from another.
            case Action.StartConsumer(var plan) ->
                    members.size() > 1
                            && members.getOrDefault(plan.name(), List.of()).stream()
                                    .anyMatch(moved::containsKey);
            case Action.StopClient(String client) -> hasLeft.test(client);
            case Action.CrashClient(String client) -> hasLeft.test(client);
            default -> false;
        };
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
                    options().showsInternals() || !client.isHere()
                            ? membership.assigned()
                            : membership.owned();
            Member member = member(client);
            own.forEach(id -> owners.computeIfAbsent(id, _ -> new ArrayList<>()).add(member));
            if (own.stream().noneMatch(inView::contains)) {
                spare.add(member);
            }
        }
        List<ConsumerPlan> plans =
                coming().stream().filter(plan -> plan.group().equals(name)).toList();
        spare.addAll(0, plans.stream().map(this::outline).toList());
        Map<TopicPartition, Lag> lags = new LinkedHashMap<>();
        Set<String> topics = new HashSet<>();
        (group == null ? List.<Lag>of() : group.lags()).forEach(lag -> lags.put(lag.id(), lag));
        lags.keySet().forEach(id -> topics.add(id.topic()));
        owners.keySet().forEach(id -> topics.add(id.topic()));
        clients.stream()
                .filter(it -> it.member() == null)
                .forEach(it -> topics.addAll(it.topics()));
        plans.forEach(plan -> topics.addAll(plan.topics()));
        Map<TopicPartition, String> former = group == null ? Map.of() : formerOwners(group);
        Map<TopicPartition, Reading> rows = new LinkedHashMap<>();
        for (PartitionView partition : content.partitions()) {
            TopicPartition id = partition.id();
            if (topics.contains(id.topic())) {
                Member owner = owner(head, owners.getOrDefault(id, List.of()));
                rows.put(id, reading(head, about, partition, owner, lags.get(id), former.get(id)));
            }
        }
        boolean isSelected = highlight.has(subject) && !options().isLesson();
        int rank = clients.stream().mapToInt(this::rank).max().orElse(0);
        return new Readers(
                name,
                options().explains(Term.CONSUMER_GROUP) && !name.isEmpty()
                        ? List.of(head.title(), content.nameOf(name))
                        : List.of(""),
                ink,
                head.element(NOWHERE),
                isSelected || isNamed(subject) ? Integer.MAX_VALUE : rank,
                isSelected,
                group == null ? List.of() : ofGroup(group, about, ink),
                clients.stream().map(StageClient::name).toList(),
                rows,
                spare);
    }

    private int rank(StageClient client) {
        if (client.isLit(highlight) || isNamed(new Subject.OfClient(client.name()))) {
            return 2;
        }
        return client.isHere() || client.member() != null ? 1 : 0;
    }

    private boolean isNamed(Subject thing) {
        return options().references().stream().anyMatch(each -> each.subjects().contains(thing));
    }

    private List<Note> ofGroup(GroupView group, List<Subject> about, Ink ink) {
        Subject subject = about.getFirst();
        List<Note> all = new ArrayList<>();
        if (group.state().isRebalancing() && options().explains(Term.REBALANCE)) {
            SignMeaning meaning = SignMeaning.of(Sign.STATE, Ink.WARNING_TEXT, subject);
            all.add(
                    note(
                            "state-group-" + group.name(),
                            Look.FILLED_PILL,
                            meaning,
                            say("rebalancing")));
        } else if (content.traces().hasRebalanced(group)) {
            all.add(
                    note(
                            "rebalanced-" + group.name(),
                            Look.FILLED_PILL,
                            SignMeaning.of(Sign.NOTE, Ink.ACCENT, subject),
                            say("rebalanced")));
        }
        if (options().explains(Term.LAG) && group.isLagKnown() && content.chapterWants(Sign.LAG)) {
            SignMeaning meaning = new SignMeaning(Sign.LAG, about, null, ink);
            all.add(
                    note(
                            "lag-" + group.name(),
                            Look.STRONG,
                            meaning,
                            say("lag %s", LagText.total(group.lags()))));
        }
        SignMeaning generation = SignMeaning.of(Sign.GENERATION, ink, subject);
        if (options().refersTo(generation)) {
            String text = say("generation %s", grouped(group.generation()));
            all.add(note("generation-" + group.name(), Look.PILL, generation, text));
        }
        SignMeaning protocol = SignMeaning.of(Sign.PROTOCOL, ink, subject);
        if (options().refersTo(protocol)) {
            all.add(
                    note(
                            "protocol-" + group.name(),
                            Look.PILL,
                            protocol,
                            say(group.protocol().message())));
        }
        SignMeaning refusal = new SignMeaning(Sign.RESET_REFUSED, about, null, Ink.DANGER_TEXT);
        if (group.past().resets().refused() > 0
                && !group.members().isEmpty()
                && options().refersTo(refusal)) {
            all.add(
                    note(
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
        Member member = member(client);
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
                                unowned(subject, id, ""),
                                List.of()));
            }
        }
        boolean hasRow =
                content.partitions().stream().anyMatch(each -> rows.containsKey(each.id()));
        return new Readers(
                client.name(),
                List.of(options().explains(Term.CONSUMER_GROUP) ? say("no group") : ""),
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

    // ---- a member ------------------------------------------------------------------------------

    private Member member(StageClient client) {
        ClientView view = client.view();
        List<Note> own = new ArrayList<>(view == null ? List.of() : rules.ofClient(view));
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfClient(client.name())));
        ClientState state = ClientState.of(client, content, contents);
        if (state == null
                && client.member() != null
                && client.member().assignment().isEmpty()
                && client.group() != null
                && client.group().hasConsumers()
                && !client.group().state().isRebalancing()) {
            state = ClientState.IDLE;
        }
        if (state != null) {
            Note note = content.marked(state.note(client.name()));
            if (note.isNamed() || (state != ClientState.WORKING && state != ClientState.BUSY)) {
                own.addFirst(note);
            }
        }
        new Countdowns(content)
                .of(client)
                .map(Countdown::note)
                .filter(it -> it.isNamed() || !content.isFocused())
                .ifPresent(own::add);
        if (view != null && Readings.PROCESSING_EXCEPTION.equals(view.exception())) {
            Stream.of(
                            note(
                                    "failure-" + client.name(),
                                    Look.STRONG,
                                    SignMeaning.of(Sign.FAILURE, Ink.DANGER_TEXT, about.getFirst()),
                                    say("could not process a record"),
                                    say("bad record"),
                                    say("failed")))
                    .filter(Note::isNamed)
                    .forEach(failure -> {
                        own.removeIf(
                                other -> other.meaning().sign() == Sign.STATE && !other.isNamed());
                        own.add(failure);
                    });
        }
        new ClientSummary(
                        new DrawingBuilder(measure),
                        content,
                        ReceivedRecords.NONE,
                        contents,
                        List.of())
                .namedNotes(client).stream()
                        .filter(note ->
                                own.stream()
                                        .noneMatch(other ->
                                                other.meaning().sign() == note.meaning().sign()))
                        .toList()
                        .forEach(own::add);
        GroupView group = client.group();
        if (group != null
                && client.member() != null
                && group.past().resets().refused() > 0
                && options().refersTo(Sign.RESET_REFUSED, new Subject.OfGroup(group.name()))) {
            own.add(
                    Note.of(
                            "blocks-reset-" + client.name(),
                            Look.PILL,
                            SignMeaning.of(Sign.RESET_REFUSED, Ink.DANGER_TEXT, about.getFirst()),
                            say("still a member")));
        }
        Ink ink = ClientColours.ink(client);
        for (Pipeline pipeline : content.pipelines()) {
            if (pipeline.reader().name().equals(client.name())) {
                ClientView writer = pipeline.writer();
                about.add(new Subject.OfClient(writer.name()));
                SignMeaning meaning = SignMeaning.of(Sign.NOTE, Ink.MUTED, about.getLast());
                own.add(
                        note(
                                "writes-" + writer.name(),
                                Look.QUIET,
                                meaning,
                                say("writes to %s", writer.topic())));
            }
        }
        if (options().showsInternals()) {
            own.addAll(internals(client, state));
        }
        String tip = say("client id %s", client.name());
        return new Member(
                content.nameOf(client.name()),
                ClientCard.element(client, options(), tip, NOWHERE)
                        .with(new SignMeaning(null, about, null, ink)),
                client.isHere(),
                isNamed(about.getFirst()),
                client.isLit(highlight) && !options().isLesson(),
                own,
                button(client));
    }

    /// In free play it kills a consumer of the window, or starts it again.
    private @Nullable DrawnElement button(StageClient client) {
        ClientView view = client.view();
        if (options().isLesson() || view == null || !view.inApp()) {
            return null;
        }
        String name = client.name();
        String words =
                say(
                        view.isHere() ? "Kill %s, as in a crash" : "Start %s again",
                        content.nameOf(name));
        return new DrawnElement(
                        (view.isHere() ? "crash-" : "restart-") + name,
                        DrawnElement.Role.BUTTON,
                        words,
                        "",
                        words,
                        NOWHERE)
                .with(view.isHere() ? new StageButton.Crash(name) : new StageButton.Restart(name));
    }

    /// What free play says about a consumer where its card has room.
    private List<Note> internals(StageClient client, @Nullable ClientState state) {
        Subject subject = new Subject.OfClient(client.name());
        List<Note> all = new ArrayList<>();
        StaleBadge stale = StaleBadge.of(content.snapshot(), client.name(), content.nowMs());
        if (stale != null && !stale.over()) {
            SignMeaning meaning = SignMeaning.of(Sign.METADATA, Ink.WARNING_TEXT, subject);
            all.add(
                    note("stale-" + client.name(), Look.PILL, meaning, stale.text())
                            .withTip(stale.tip()));
        }
        QuotaNotes.badge(content.snapshot(), client)
                .ifPresent(badge ->
                        all.add(
                                note(
                                        "throttled-" + client.name(),
                                        Look.PILL,
                                        SignMeaning.of(Sign.THROTTLED, badge.ink(), subject),
                                        badge.text())));
        SignMeaning quiet = SignMeaning.of(Sign.NOTE, Ink.MUTED, subject);
        // A bare number would read as a lag.
        new ConsumerSummary(content, client, state)
                .asides(ClientDetail.SHORT).stream()
                        .findFirst()
                        .ifPresent(text ->
                                all.add(
                                        note(
                                                "has-read-" + client.name(),
                                                Look.QUIET,
                                                quiet,
                                                text)));
        return all;
    }

    private Member outline(ConsumerPlan plan) {
        Subject subject = new Subject.OfClient(plan.name());
        String name = content.nameOf(plan.name());
        SignMeaning state = SignMeaning.of(Sign.NOTE, Ink.MUTED, subject);
        return new Member(
                name,
                new DrawnElement(
                                "outline-" + plan.name(),
                                DrawnElement.Role.SIGN,
                                name,
                                "",
                                "",
                                NOWHERE)
                        .with(new SignMeaning(null, List.of(subject), null, Ink.TEXT)),
                false,
                isNamed(subject),
                false,
                List.of(note("coming-" + plan.name(), Look.QUIET, state, say("not here yet"))),
                null);
    }

    /// The members of a share group read a partition together, so they have one card.
    private static @Nullable Member owner(GroupHead head, List<Member> members) {
        if (members.size() <= 1) {
            return members.isEmpty() ? null : members.getFirst();
        }
        String names = members.stream().map(Member::name).collect(Collectors.joining(", "));
        DrawnElement element =
                new DrawnElement(
                        "members-" + head.name(),
                        DrawnElement.Role.MEMBER,
                        names,
                        "OWNS",
                        names,
                        NOWHERE,
                        new Subject.OfGroup(head.name()));
        return new Member(
                say("%s {member|members}", members.size()),
                element,
                true,
                false,
                false,
                List.of(),
                null);
    }

    // ---- a row ---------------------------------------------------------------------------------

    /// @param formerOwner null unless the partition has just changed its owner
    private Reading reading(
            GroupHead head,
            List<Subject> readers,
            PartitionView partition,
            @Nullable Member owner,
            @Nullable Lag lag,
            @Nullable String formerOwner) {
        TopicPartition id = partition.id();
        List<Subject> about = new ArrayList<>(readers);
        about.add(new Subject.OfReplica(id.topic(), id.partition(), partition.leader()));
        String at = "-" + id + "-" + head.name();
        GroupView group = head.group();
        boolean knowsCommits = options().explains(Term.COMMITTED_OFFSET);
        SignMeaning flag = new SignMeaning(Sign.COMMITTED, about, null, head.ink());
        Note committed = null;
        Note waiting = null;
        if (lag != null && lag.lag() != Lag.UNKNOWN) {
            String offset = grouped(lag.committed());
            committed =
                    note(
                                    "committed" + at,
                                    Look.STRONG,
                                    flag.at(lag.committed(), lag.committed() + 1),
                                    say(
                                            group != null && group.isShared()
                                                    ? "done up to %s"
                                                    : "committed %s",
                                            offset),
                                    offset)
                            .withTip(Tooltips.of(lag));
            waiting =
                    waiting(partition, lag, new SignMeaning(Sign.LAG, about, null, head.ink()), at);
        } else if (partition.highWatermark() > 0 || options().refersTo(flag)) {
            committed =
                    note("committed" + at, Look.QUIET, flag, say("nothing committed"), "–")
                            .withTip(lag == null ? "" : Tooltips.of(lag));
            waiting =
                    note(
                                    "lag" + at,
                                    Look.QUIET,
                                    SignMeaning.of(Sign.NOTE, Ink.MUTED, about.getFirst()),
                                    "–")
                            .withTip(lag == null ? "" : Tooltips.of(lag));
        }
        List<Note> others =
                new ArrayList<>(group == null ? List.of() : progress(group, id, about, at));
        // Where an earlier reader continued would look like the answer of the next one.
        others.removeIf(note ->
                note.meaning().sign() == Sign.CONTINUED && (owner == null || !owner.isHere()));
        if (formerOwner != null) {
            others.add(
                    note(
                            "moved" + at,
                            Look.FILLED_PILL,
                            SignMeaning.of(Sign.NOTE, Ink.ACCENT, about.getFirst()),
                            say("taken from %s", content.nameOf(formerOwner)),
                            say("took over"),
                            say("new")));
        }
        return new Reading(
                owner,
                lag == null ? Lag.UNKNOWN : lag.lag(),
                knowsCommits ? committed : null,
                knowsCommits || options().explains(Term.LAG) ? waiting : null,
                unowned(readers.getFirst(), id, at),
                others);
    }

    private Note waiting(PartitionView partition, Lag lag, SignMeaning meaning, String at) {
        String count = grouped(lag.lag());
        if (lag.lag() == 0) {
            return note("lag" + at, Look.QUIET, SignMeaning.of(Sign.NOTE, Ink.MUTED), count);
        }
        // The lag also counts markers and deleted records, which wait for nobody.
        ReplicaView log = partition.log(partition.leader());
        boolean areRecords =
                log != null
                        && log.transactions().isEmpty()
                        && Math.max(log.logStartOffset(), log.compactedTo()) <= lag.committed();
        String text = say(areRecords ? "%s waiting" : "lag %s", count);
        return note(
                        "lag" + at,
                        Look.STRONG,
                        meaning.at(lag.committed(), lag.highWatermark()),
                        text,
                        count)
                .withTip(Tooltips.of(lag));
    }

    private Note unowned(Subject readers, TopicPartition id, String at) {
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        SignMeaning meaning =
                SignMeaning.of(Sign.NOBODY_READS, Ink.WARNING_TEXT, readers, partition);
        return note("nobody-reads" + at, Look.STRONG, meaning, say("nobody reads"), say("nobody"));
    }

    /// What the texts ask about how far a group has come.
    private List<Note> progress(
            GroupView group, TopicPartition id, List<Subject> about, String at) {
        if (!content.names(Sign.CONTINUED, Sign.POSITION, Sign.READ, Sign.RESET)) {
            return List.of();
        }
        Readings readings =
                new Readings(new GroupReaders(content, contents).of(group, id), List.of());
        Ink ink = ClientColours.ink(group);
        List<Note> all =
                new ArrayList<>(
                        continued(
                                readings,
                                id,
                                new SignMeaning(Sign.CONTINUED, about, null, ink),
                                at));
        for (Rewind rewind : group.past().resets().rewinds()) {
            if (rewind.id().equals(id)) {
                String from = grouped(rewind.from());
                all.add(
                        note(
                                "reset" + at,
                                Look.PILL,
                                new SignMeaning(Sign.RESET, about, null, ink),
                                say("before the reset: %s", from),
                                say("before: %s", from)));
            }
        }
        long next = readings.next();
        if (next >= 0) {
            all.add(
                    note(
                            "reads" + at,
                            Look.STRONG,
                            new SignMeaning(Sign.POSITION, about, null, ink).at(next, next + 1),
                            say("next: %s", grouped(next))));
        }
        long read = readings.reader().reads().stream().mapToLong(Read::offset).distinct().count();
        if (read > 0) {
            all.add(
                    note(
                            "read" + at,
                            Look.STRONG,
                            new SignMeaning(Sign.READ, about, null, ink)
                                    .at(0, readings.reader().passed()),
                            // Earlier owners count too.
                            "✓ " + say("%s read in all", grouped(read)),
                            "✓"));
        }
        return all.stream().filter(Note::isNamed).toList();
    }

    private List<Note> continued(
            Readings readings, TopicPartition id, SignMeaning meaning, String at) {
        Readings.Break last = readings.lastBreak();
        // An earlier takeover would look as if the member had gone back.
        if (last == null
                || (last.changesMember()
                        && Traces.hasStayed(readings.reader().group(), id)
                        && !isNamed(new Subject.OfPartition(id.topic(), id.partition())))) {
            return List.of();
        }
        long offset = readings.began(last);
        String number = grouped(offset);
        String text = say(last.goesBack() ? "went back to %s" : "continued at %s", number);
        return List.of(
                note(
                        "continued" + at,
                        Look.PILL,
                        meaning.at(offset, offset + 1),
                        readings.beganAtCommit(last)
                                ? say("continued at committed %s", number)
                                : text,
                        text,
                        say("from %s", number)));
    }
}
