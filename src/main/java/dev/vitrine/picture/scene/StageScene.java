package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The nodes, partitions, clients and groups on the stage, in their order. A scene is immutable,
/// and the same in each frame.
public final class StageScene {
    private final Snapshot snapshot;
    private final long nowMs;
    private final StageOptions options;
    private final List<Transfer> transfers;
    private final List<NodeView> brokers;
    private final List<NodeView> controllers;
    private final Map<Integer, List<PartitionView>> rows = new LinkedHashMap<>();
    private final Map<Integer, List<PartitionView>> internal = new LinkedHashMap<>();
    private final Hues hues;
    private final List<TopicView> topics = new ArrayList<>();
    private final Set<Integer> up = new TreeSet<>();
    private final Set<Integer> lagging = new TreeSet<>();
    private final List<ClientView> left = new ArrayList<>();
    private final List<ClientView> right = new ArrayList<>();
    private final ShownGroups shownGroups;
    private final @Nullable StepNeeds needs;
    private final ChapterNeeds chapterNeeds;
    private final boolean isFocused;
    private final LeftOut leftOut;
    private final @Nullable TopicPartition opened;
    private final List<Pipeline> pipelines;
    private final Traces traces;
    private final EpisodeFocus episode;
    private final TroubledParts troubles;
    private final ClientTraffic traffic;
    private final ViewState viewState;
    private final List<PartitionView> partitions;
    private final Set<Feature> features;

    /// A still scene that omits nothing of the snapshot.
    public StageScene(
            Snapshot snapshot, long nowMs, StageOptions options, List<Transfer> transfers) {
        this(snapshot, nowMs, options, null, ViewState.STILL, transfers);
    }

    /// @param needs the needs of a lesson's step; null to show everything
    /// @param transfers the records in transit
    public StageScene(
            Snapshot snapshot,
            long nowMs,
            StageOptions options,
            @Nullable StepNeeds needs,
            ViewState viewState,
            List<Transfer> transfers) {
        this.viewState = viewState;
        this.opened = viewState.opened();
        this.needs = needs;
        this.chapterNeeds = needs == null ? ChapterNeeds.NONE : needs.chapterNeeds();
        boolean isPuzzle = needs != null && needs.isPuzzle();
        this.isFocused =
                !isPuzzle
                        && (!options.references().isEmpty()
                                || !chapterNeeds.references().isEmpty());
        if (opened != null) {
            this.leftOut = LeftOut.besides(opened.topic(), snapshot);
        } else {
            this.leftOut =
                    needs == null || isPuzzle
                            ? LeftOut.NOTHING
                            : LeftOut.of(needs, options, snapshot);
        }
        this.transfers = transfers;
        this.snapshot = snapshot;
        this.nowMs = nowMs;
        this.options = options;

        this.episode =
                new EpisodeFocus(
                        viewState.attention().phase(), viewState.attention().played(), snapshot);
        this.traces = new Traces(snapshot, nowMs, !options.isLesson() && !episode.hidesDetails());
        this.troubles =
                options.isLesson() && !isPuzzle
                        ? TroubledParts.NONE
                        : TroubledParts.of(snapshot, episode);
        this.traffic = new ClientTraffic(this);
        this.shownGroups = new ShownGroups(snapshot, references().toList(), chapterNeeds);
        this.brokers = snapshot.nodes().stream().filter(NodeView::broker).toList();
        this.controllers = ShownControllers.of(this);
        for (NodeView node : brokers) {
            rows.put(node.id(), new ArrayList<>());
            internal.put(node.id(), new ArrayList<>());
            if (node.isUp()) {
                up.add(node.id());
            }
        }
        List<TopicView> ordered = new ArrayList<>(snapshot.topics());
        ordered.replaceAll(this::withShownPartitions);
        ordered.sort(
                options.isLesson()
                        ? Comparator.comparingInt(TopicView::ordinal)
                        : TopicView.USERS_FIRST);
        for (TopicView topic : RetryTopics.afterTheirSources(ordered, snapshot)) {

            if (leftOut.topics().contains(topic.name())) {
                continue;
            }
            if (!topic.internal()) {
                topics.add(topic);
            }
            if (topic.internal() && !options.explains(Term.INTERNAL_TOPIC)) {
                continue;
            }
            Map<Integer, List<PartitionView>> kind = topic.internal() ? internal : rows;
            for (PartitionView partition : topic.partitions()) {
                for (int node : topic.internal() ? partition.replicas() : homesOf(partition)) {
                    List<PartitionView> here = kind.get(node);
                    if (here != null) {
                        here.add(partition);
                    }
                }
            }
        }
        this.partitions = topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
        this.hues = Hues.of(this, viewState);
        this.pipelines = Pipeline.of(snapshot, options);
        for (ClientView client : clients()) {
            if (pipelines.stream().anyMatch(each -> each.writer().name().equals(client.name()))) {
                continue;
            }
            if (!client.consumes() || client.produces()) {
                left.add(client);
            } else if (!isMember(client)) {
                right.add(client);
            }
        }
        // In the order of their topics, the wires of the producers do not cross.
        left.sort(
                Comparator.comparingInt(client ->
                        IntStream.range(0, topics.size())
                                .filter(i -> client.writes().contains(topics.get(i).name()))
                                .findFirst()
                                .orElse(Integer.MAX_VALUE)));
        findLagging();
        this.features = StageContent.of(this);
    }

    /// A still scene with all labels of free play.
    public static StageScene ofFreePlay(Snapshot snapshot, long nowMs) {
        return new StageScene(snapshot, nowMs, StageOptions.EXPLORE, List.of());
    }

    /// A still scene for a chart of a lesson, with all terms.
    public static StageScene ofChart(Snapshot snapshot, long nowMs) {
        return new StageScene(
                snapshot,
                nowMs,
                new StageOptions(true, EnumSet.allOf(Term.class), List.of()),
                List.of());
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    private TopicView withShownPartitions(TopicView topic) {
        return opened == null || topic.internal()
                ? topic
                : topic.withPartitions(
                        topic.partitions().stream()
                                .filter(each -> each.id().equals(opened))
                                .toList());
    }

    /// The nodes that are assigned a replica or still have its log.
    private static Set<Integer> homesOf(PartitionView partition) {
        TreeSet<Integer> nodes = new TreeSet<>(partition.replicas());
        partition.logs().forEach(log -> nodes.add(log.node()));
        return nodes;
    }

    private boolean isMember(ClientView client) {
        return snapshot.groups().stream()
                .flatMap(group -> group.members().stream())
                .anyMatch(member -> member.clientId().equals(client.name()));
    }

    public Snapshot snapshot() {
        return snapshot;
    }

    public @Nullable StepNeeds needs() {
        return needs;
    }

    public TroubledParts troubles() {
        return troubles;
    }

    public ShownDetails details() {
        return new ShownDetails(this, viewState.attention());
    }

    public PartState stateOf(NodeView node) {
        return PartState.of(snapshot, node).orWorse(troubles.of(new Subject.OfNode(node.id())));
    }

    /// If coordinators are shown, a group without a running coordinator is stuck.
    public PartState stateOf(GroupView group) {
        return showsCoordinators() && !hasCoordinator(group)
                ? PartState.STUCK
                : troubles.of(new Subject.OfGroup(group.name()));
    }

    /// Whether the brokers that coordinate groups are marked.
    public boolean showsCoordinators() {
        return options.isLesson()
                ? shows(Sign.GROUP_COORDINATOR)
                : allows(Sign.GROUP_COORDINATOR) && !snapshot.isWatched();
    }

    public boolean hasCoordinator(GroupView group) {
        return snapshot.isUp(group.coordinator());
    }

    public EpisodeFocus episode() {
        return episode;
    }

    public Traces traces() {
        return traces;
    }

    public ClientTraffic traffic() {
        return traffic;
    }

    public ChapterNeeds chapterNeeds() {
        return chapterNeeds;
    }

    /// Whether texts refer to the stage. Then the stage omits the signs that they do not need.
    boolean isFocused() {
        return isFocused;
    }

    /// The references of the step, and then those of its whole chapter.
    public Stream<Reference> references() {
        return Stream.concat(options.references().stream(), chapterNeeds.references().stream());
    }

    /// Whether a sign is shown wherever it is true. Its declaration decides.
    public boolean shows(Sign sign) {
        return allows(sign) && isDue(sign, refersTo(sign));
    }

    /// Whether a sign is shown at a subject.
    public boolean shows(Sign sign, Subject thing) {
        return allows(sign) && isDue(sign, refersTo(sign, thing));
    }

    /// Whether a sign is shown at an offset of a partition.
    public boolean shows(Sign sign, TopicPartition id, long offset) {
        return allows(sign) && isDue(sign, options.refersTo(sign, id, offset));
    }

    /// Whether a sign is shown at the subjects and offsets of its meaning. A note that is no sign
    /// is always shown.
    public boolean shows(SignMeaning meaning) {
        Sign sign = meaning.sign();
        return sign == null || (allows(sign) && isDue(sign, refersTo(meaning)));
    }

    /// Whether the stage marks the keys of a topic that have moved, although no text refers to
    /// them.
    public boolean hasMovedKeys(String topic) {
        return !isFocused
                && snapshot().usage().splitKeys().stream()
                        .anyMatch(each ->
                                each.second().id().topic().equals(topic)
                                        && each.first().partitions() != each.second().partitions());
    }

    /// Whether a step of the chapter may show a sign, so that it needs space from the first step
    /// on.
    public boolean willShow(Sign sign) {
        return sign.declaration().terms().stream().allMatch(this::willExplain)
                && isDue(sign, chapterRefersTo(sign));
    }

    /// Whether the terms of a sign are explained. That is enough for the permanent parts of a sign,
    /// and for news.
    public boolean allows(Sign sign) {
        for (Term term : sign.declaration().terms()) {
            if (!options.explains(term)) {
                return false;
            }
        }
        return true;
    }

    /// Whether the sign's declared visibility lets this step show it.
    ///
    /// @param isReferenced whether the step refers to the sign at the position in question
    private boolean isDue(Sign sign, boolean isReferenced) {
        SignTrait bringer = sign.declaration().broughtBy();
        return switch (sign.declaration().visibility()) {
            case ALWAYS, IN_TROUBLE -> true;
            case IF_STEP_NEEDS_IT ->
                    !isFocused || refersTo(sign) || (bringer != null && refersTo(bringer));
            case IF_CHAPTER_NEEDS_IT ->
                    !isFocused
                            || chapterRefersTo(sign)
                            || (bringer != null && chapterRefersTo(bringer));
            case IF_STEP_REFERS_TO_IT -> isReferenced;
            case IF_CHAPTER_REFERS_TO_IT -> chapterRefersTo(sign);
        };
    }

    /// Whether a text of the step refers to a sign.
    public boolean refersTo(Sign sign) {
        return has(options.references(), each -> each.sign() == sign);
    }

    /// Whether a text of the step refers to any sign with the trait.
    public boolean refersTo(SignTrait trait) {
        return has(options.references(), each -> each.has(trait));
    }

    /// Whether a text of the step refers to this sign of the subject, or to all signs of this kind.
    public boolean refersTo(Sign sign, Subject thing) {
        return options.refersTo(sign, thing);
    }

    /// Whether a text of the step refers to a sign with this meaning.
    public boolean refersTo(SignMeaning meaning) {
        return options.refersTo(meaning);
    }

    /// Whether a text of the step refers to this sign at an offset of a partition.
    public boolean refersTo(Sign sign, TopicPartition id, long offset) {
        return options.refersTo(sign, id, offset);
    }

    /// Whether the step refers to a sign at a single partition or replica.
    public boolean refersToOneLog(Sign sign) {
        return options.references().stream()
                .filter(each -> each.sign() == sign)
                .flatMap(each -> each.subjects().stream())
                .anyMatch(each ->
                        each instanceof Subject.OfReplica || each instanceof Subject.OfPartition);
    }

    /// Whether the step refers to the subject, or to one of its signs.
    public boolean refersTo(Subject thing) {
        return options.references().stream().anyMatch(each -> each.subjects().contains(thing));
    }

    /// Whether the group or one of its consumers matches the predicate.
    private boolean has(GroupView group, Predicate<Subject> wanted) {
        return wanted.test(new Subject.OfGroup(group.name()))
                || snapshot.clients().stream()
                        .anyMatch(each ->
                                each.group().equals(group.name())
                                        && wanted.test(new Subject.OfClient(each.name())));
    }

    /// Whether the step names a group or one of its members, or acts on one.
    public boolean isAbout(GroupView group) {
        return !isFocused
                || needs == null
                || has(group, this::refersTo)
                || has(group, needs.now()::contains);
    }

    /// Whether the step refers to a client or to its group. A stage that is not focused is about
    /// all of them.
    public boolean isAbout(StageClient client) {
        return !isFocused
                || refersTo(new Subject.OfClient(client.name()))
                || refersTo(new Subject.OfGroup(client.groupName()));
    }

    /// Creates a note that is [#marked].
    public Note note(String id, Note.Look look, SignMeaning meaning, String... forms) {
        return marked(Note.of(id, look, meaning, forms));
    }

    /// Whether the step names other groups of a partition, or names none and acts on others.
    public boolean isAboutOtherGroups(GroupView group, TopicPartition id) {
        List<GroupView> all = shownGroups.shown(id);
        Predicate<Subject> wanted =
                needs == null || all.stream().anyMatch(each -> has(each, this::refersTo))
                        ? this::refersTo
                        : needs.now()::contains;

        return isFocused && !has(group, wanted) && all.stream().anyMatch(each -> has(each, wanted));
    }

    /// Whether a text of the chapter refers to a sign.
    public boolean chapterRefersTo(Sign sign) {
        return refersTo(sign) || has(chapterNeeds.references(), each -> each.sign() == sign);
    }

    /// Whether a text of the chapter refers to any sign with the trait.
    public boolean chapterRefersTo(SignTrait trait) {
        return refersTo(trait) || has(chapterNeeds.references(), each -> each.has(trait));
    }

    private static boolean has(List<Reference> references, Predicate<Reference> test) {
        for (Reference each : references) {
            if (test.test(each)) {
                return true;
            }
        }
        return false;
    }

    /// Whether a term is explained by the end of the chapter.
    public boolean willExplain(Term term) {
        return options.explains(term)
                || (!options.showsAll() && chapterNeeds.terms().contains(term));
    }

    /// Whether records have the colours of their leader epochs.
    public boolean coloursEpochs() {
        return willColourEpochs() && options.explains(Term.LEADER_EPOCH);
    }

    /// Whether records have the colours of their leader epochs by the end of the chapter. With all
    /// labels the colours would distract, unless the chapter refers to them.
    public boolean willColourEpochs() {
        return options.isLesson()
                && willExplain(Term.LEADER_EPOCH)
                && (!options.showsAll() || chapterRefersTo(Sign.EPOCH_RECORDS));
    }

    /// A copy of the note, marked as referenced if a text of the step refers to it.
    public Note marked(Note note) {
        return note.referenced(options.refersTo(note.meaning()));
    }

    /// Whether changes wait, because too few controllers run.
    public boolean lacksMajority() {
        return options.explains(Term.QUORUM) && Majority.of(snapshot).isLost();
    }

    /// The only partition that is shown; null for all.
    public @Nullable TopicPartition opened() {
        return opened;
    }

    /// Whether producers are above the brokers, and consumers below.
    public boolean isNarrow() {
        return viewState.isNarrow();
    }

    /// A copy of this scene with colours for topics that stand side by side.
    public StageScene withTopicsInARow(List<String> shown) {
        return new StageScene(
                snapshot, nowMs, options, needs, viewState.withTopicsInARow(shown), transfers);
    }

    /// A copy of this scene with the clients beside the brokers.
    public StageScene wide() {
        return new StageScene(snapshot, nowMs, options, needs, viewState.wide(), transfers);
    }

    /// Whether a producer is on the stage, or will be in this chapter.
    public boolean hasProducers() {
        return !StageClient.left(this).isEmpty()
                || starts(Action.StartProducer.class)
                || chapterNeeds.producers().stream()
                        .anyMatch(plan ->
                                chapterNeeds.refersTo(new Subject.OfClient(plan.name()))
                                        || isShown(plan.topic()));
    }

    /// Whether a consumer is on the stage, or will be in this chapter.
    public boolean hasConsumers() {
        return !StageClient.right(this).isEmpty()
                || starts(Action.StartConsumer.class)
                || chapterNeeds.consumers().stream()
                        .anyMatch(plan ->
                                chapterNeeds.refersTo(new Subject.OfClient(plan.name()))
                                        || plan.topics().stream().anyMatch(this::isShown));
    }

    private boolean starts(Class<? extends Action> kind) {
        return Stream.concat(options.actions().stream(), options.turn().stream())
                .anyMatch(kind::isInstance);
    }

    public boolean isShown(String topic) {
        return topics.stream().anyMatch(each -> each.name().equals(topic));
    }

    /// Whether a topic is shown, or has space reserved because the chapter will create it.
    public boolean willShow(String topic) {
        return isShown(topic)
                || (leftOut.keepsChapter() && chapterNeeds.logs().partitions().containsKey(topic));
    }

    public LeftOut leftOut() {
        return leftOut;
    }

    /// The clients that are not left out.
    public List<ClientView> clients() {
        return snapshot.clients().stream()
                .filter(client -> !leftOut.clients().contains(client.name()))
                .toList();
    }

    /// The first offset that is in transit to a consumer; otherwise `next`.
    public long firstOnTheWay(TopicPartition id, String consumer, long next) {
        return transfers.stream()
                .filter(transfer -> isRead(transfer, id) && transfer.client().equals(consumer))
                .mapToLong(Transfer::from)
                .reduce(next, Math::min);
    }

    /// Whether a record is in transit to one of the consumers.
    public boolean isOnItsWay(TopicPartition id, long offset, List<ClientView> consumers) {
        return transfers.stream()
                .anyMatch(transfer ->
                        isRead(transfer, id)
                                && transfer.from() <= offset
                                && offset < transfer.to()
                                && consumers.stream()
                                        .anyMatch(each -> each.name().equals(transfer.client())));
    }

    /// Whether records or an answer travel between a client and a broker.
    public boolean isOnItsWay(String client) {
        return transfers.stream()
                .anyMatch(transfer ->
                        transfer.client().equals(client)
                                && !transfer.kind().isError()
                                && !transfer.kind().isOfGroup());
    }

    private static boolean isRead(Transfer transfer, TopicPartition id) {
        return transfer.kind() == RecordFlow.Kind.READ && transfer.id().equals(id);
    }

    public ShownGroups shownGroups() {
        return shownGroups;
    }

    /// Whether the picture must not depend on its time.
    public boolean isStill() {
        return viewState.isStill();
    }

    /// When the controls of the student's turn stop pulsing, in the pulse's time.
    public long pulsingEndMs() {
        return viewState.pulsingEndMs();
    }

    /// Whether a user explores this stage in the window. A film and a lesson are not explored.
    boolean isExplored() {
        return viewState.isExplored();
    }

    StageOptions options() {
        return options;
    }

    public boolean explains(Term term) {
        return options.explains(term);
    }

    /// The references in the texts of the step.
    public List<Reference> stepReferences() {
        return options.references();
    }

    /// The lesson's own words on the stage.
    public List<Reference> pins() {
        return options.references().stream().filter(each -> each.sign() == Sign.PIN).toList();
    }

    /// The reference that the mouse is on; null for none.
    public @Nullable Reference lit() {
        return options.lit();
    }

    /// The actions of the student's turn that are still to be done.
    public List<Action> turn() {
        return options.turn();
    }

    public List<TurnControl> turnControls() {
        return TurnControl.of(options, snapshot);
    }

    /// All actions of the step.
    public List<Action> actions() {
        return options.actions();
    }

    public StageAnswers answers() {
        return options.answers();
    }

    public ShownNames names() {
        return options.names();
    }

    public long nowMs() {
        return nowMs;
    }

    public List<NodeView> brokers() {
        return brokers;
    }

    /// The controllers on the stage that are not brokers.
    public List<NodeView> controllers() {
        return controllers;
    }

    /// The brokers, and then the controllers.
    public List<NodeView> nodes() {
        return Stream.concat(brokers.stream(), controllers.stream()).toList();
    }

    /// All partitions that have rows.
    public List<PartitionView> partitions() {
        return partitions;
    }

    /// The number of partitions, with those that the chapter will add.
    public int rowsOfChapter() {
        return partitions().size() + rowsAhead();
    }

    /// How many rows stay free below the others, for partitions that the chapter will add.
    public int rowsAhead() {
        return chapterNeeds.rowsAhead(snapshot, this::willShow);
    }

    /// Whether the headers of the cards have the role of the only partition. In lessons only.
    public boolean isNamedInHeader() {
        return options.isLesson() && brokers.size() > 1 && rowsOfChapter() == 1;
    }

    /// The partitions on a broker in the order of its rows.
    public List<PartitionView> rowsOn(int node) {
        return Collections.unmodifiableList(rows.getOrDefault(node, List.of()));
    }

    public List<PartitionView> internalOn(int node) {
        return Collections.unmodifiableList(internal.getOrDefault(node, List.of()));
    }

    public boolean hasInternal() {
        return internal.values().stream().anyMatch(here -> !here.isEmpty());
    }

    /// The clients left of the brokers: producers, admin clients, and clients that have neither
    /// written nor read yet.
    public List<ClientView> left() {
        return Collections.unmodifiableList(left);
    }

    public List<Pipeline> pipelines() {
        return Collections.unmodifiableList(pipelines);
    }

    public List<GroupView> groups() {
        return snapshot.groups();
    }

    /// The consumers that are no members of a group.
    public List<ClientView> right() {
        return Collections.unmodifiableList(right);
    }

    /// The colour for a text about the subject. A trouble's colour takes precedence over the
    /// subject's own.
    public Colour colourOf(Subject thing) {
        return switch (thing) {
            case Subject.OfPartition(String topic, int number) ->
                    Colour.hueText(hue(new TopicPartition(topic, number)));
            case Subject.OfNode(int id) ->
                    Optional.ofNullable(snapshot.node(id))
                            .map(node -> stateOf(node).text())
                            .orElse(troubles.of(thing).text());
            case Subject.OfGroup(String name) ->
                    Optional.ofNullable(snapshot.group(name))
                            .map(group ->
                                    stateOf(group).isTrouble()
                                            ? stateOf(group).text()
                                            : ClientColours.colour(group))
                            .orElse(troubles.of(thing).text());
            default -> troubles.of(thing).text();
        };
    }

    public int hue(TopicPartition id) {
        return hues.of(id);
    }

    public List<TopicView> topics() {
        return Collections.unmodifiableList(topics);
    }

    public boolean isUp(int node) {
        return up.contains(node);
    }

    /// Whether a running, unfenced node has a replica that is out of sync.
    public boolean isLagging(NodeView node) {
        return lagging.contains(node.id());
    }

    private void findLagging() {
        for (NodeView node : brokers) {
            boolean takesPart = node.state() == NodeState.RUNNING && !node.fenced();
            boolean lags =
                    takesPart
                            && (isBehind(node.id(), rowsOn(node.id()))
                                    || isBehind(node.id(), internalOn(node.id())));
            if (lags) {
                lagging.add(node.id());
            }
        }
    }

    private boolean isBehind(int node, List<PartitionView> partitions) {
        return partitions.stream()
                .anyMatch(each ->
                        isUp(each.leader())
                                && each.replicas().contains(node)
                                && !each.isr().contains(node)
                                && !isOnlyArriving(node, each));
    }

    /// Whether a replica is out of sync only because it is being added, and begins empty. That gets
    /// a sign on its broker only if a throttle is known.
    private boolean isOnlyArriving(int node, PartitionView partition) {
        return partition.adding().contains(node)
                && snapshot().throttling().of(partition, node).isEmpty();
    }

    /// The display name of a client or a group.
    public String nameOf(String id) {
        return options.nameOf(id);
    }

    /// The first offset in view of a log that the user has scrolled back; otherwise
    /// [Long#MAX_VALUE].
    public long scrolledTo(TopicPartition id) {
        return viewState.scrolled().getOrDefault(id, Long.MAX_VALUE);
    }
}
