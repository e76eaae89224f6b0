package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.words.FrameText;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.offer.Offer.Choice;
import dev.vitrine.ui.offer.Offer.Page;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The single source of the offers for each subject at one moment.
///
/// @param run has the settings of Vitrine's clients; null while no running cluster is shown
public record Offers(Snapshot now, @Nullable LiveRun run) {
    /// How long a write to a slow disk takes, unless the user chooses another time.
    public static final int SLOW_DISK_MS = 1_000;

    public List<Offer> of(Subject thing) {
        List<Offer> all = new ArrayList<>(now.isWatched() ? ofWatched(thing) : own(thing));
        if (!(thing instanceof Subject.OfFrame)) {
            all.add(Offer.of("why", say("Why?"), Page.WHY));
        }
        return all.stream().map(each -> withForm(checked(each), thing)).toList();
    }

    private static List<Offer> ofWatched(Subject thing) {
        return thing instanceof Subject.OfTopic
                        || thing instanceof Subject.OfPartition
                        || thing instanceof Subject.OfReplica
                ? List.of(Offer.of("search", say("Show the records of the topic"), Page.SEARCH))
                : List.of();
    }

    private List<Offer> own(Subject thing) {
        return switch (thing) {
            case Subject.OfNode(int id) -> of(now.node(id), it -> new BrokerOffers(now, it).all());
            case Subject.OfTopic(String name) ->
                    of(now.topic(name), it -> new TopicOffers(this, it).all());
            case Subject.OfPartition(String topic, int number) ->
                    of(now.partition(topic, number), it -> new PartitionOffers(now, it).all());
            case Subject.OfReplica(String topic, int number, int node) ->
                    of(
                            now.partition(topic, number),
                            it -> new PartitionOffers(now, it).ofReplica(node));
            case Subject.OfGroup(String name) ->
                    of(now.group(name), it -> new GroupOffers(this, it).all());
            case Subject.OfClient _, Subject.OfMember _ ->
                    of(now.client(nameOf(thing)), it -> new ClientOffers(this, it).all());
            case Subject.OfFrame(long number) -> of(now.traffic().frame(number), this::ofFrame);
            case Subject.OfMessage _, Subject.OfCluster _ -> List.of();
        };
    }

    private static <T> List<Offer> of(@Nullable T thing, Function<T, List<Offer>> offers) {
        return thing == null ? List.of() : offers.apply(thing);
    }

    private List<Offer> ofFrame(Held frame) {
        String behind = FrameText.waitsBehind(frame, now.traffic());
        return Stream.concat(
                        Stream.of(Offer.of("show-bytes", say("Show bytes"), Page.BYTES)),
                        Stream.of(
                                        Offer.of(
                                                "deliver",
                                                say("Deliver"),
                                                new Fault.DeliverFrame(frame.frame())),
                                        Offer.of("delay", say("Delay…"), Page.DELAY_FRAME),
                                        Offer.of(
                                                "drop",
                                                say("Drop"),
                                                new Fault.SwallowFrame(frame.frame())))
                                .map(each -> each.unless(!behind.isEmpty(), behind)))
                .toList();
    }

    /// The offers that add a client, a topic, a broker or a network fault.
    public List<Offer> additions() {
        return Stream.of(
                        Offer.of("add-producer", say("Producer…"), Page.ADD_PRODUCER),
                        Offer.of("add-consumer", say("Consumer…"), Page.ADD_CONSUMER),
                        Offer.of("add-topic", say("Topic…"), Page.ADD_TOPIC),
                        Offer.of(
                                "add-broker",
                                say("Broker"),
                                Offer.Change.once(
                                        new Action.AddBroker(), say("The new broker stays."))),
                        Offer.of("add-fault", say("Network faults…"), Page.ADD_FAULT))
                .map(each -> withForm(checked(each), new Subject.OfCluster()))
                .toList();
    }

    /// Refuses an offer that opens a form, if a puzzle or a challenge forbids the form's action.
    private Offer withForm(Offer offer, Subject thing) {
        if (offer.effect() instanceof Choice(List<Offer> choices)) {
            return new Offer(
                    offer.id(),
                    offer.text(),
                    offer.refusal(),
                    offer.note(),
                    new Choice(choices.stream().map(each -> withForm(each, thing)).toList()));
        }
        String forbidden =
                offer.effect() instanceof Page page ? refusal(example(page, thing).toList()) : "";
        return offer.unless(!forbidden.isEmpty(), forbidden);
    }

    /// A sample of the action that a form runs, for checking whether it is forbidden; empty for
    /// pages without such a check.
    private Stream<Action> example(Page form, Subject thing) {
        int node = thing instanceof Subject.OfNode(int id) ? id : 1;
        String topic =
                switch (thing) {
                    case Subject.OfTopic it -> it.topic();
                    case Subject.OfPartition it -> it.topic();
                    case Subject.OfReplica it -> it.topic();
                    default -> "new";
                };
        return switch (form) {
            case SEND_RECORD ->
                    Stream.of(new Action.SendRecord(new HandRecord(topic, 0, null, "", List.of())));
            case CLOCK -> Stream.of(Action.of(new Fault.Skew(node, 1)));
            case SLOW_DISK -> Stream.of(Action.of(new Fault.SlowDisk(node, 1)));
            case CORRUPT -> Stream.of(Action.of(new Fault.Corrupt(node, topic, 0)));
            case ADD_PRODUCER -> Stream.of(new Action.StartProducer(ProducerPlan.of("new", topic)));
            case ADD_CONSUMER ->
                    Stream.of(new Action.StartConsumer(ConsumerPlan.of("new", "new", topic)));
            case ADD_TOPIC ->
                    Stream.of(
                            new Action.CreateTopic(
                                    new Lesson.TopicPlan(topic, 1, 1, List.of(), Map.of())));
            case ADD_FAULT ->
                    Stream.of(Action.of(new Fault.Drop(Route.of(LinkEnd.of(node), LinkEnd.ANY))));
            case WHY,
                    RECORDS,
                    REPLICAS,
                    SEARCH,
                    SETTINGS,
                    CLIENT_SETTINGS,
                    REMOVE_CLIENT,
                    BYTES,
                    DELAY_FRAME ->
                    Stream.empty();
        };
    }

    /// Refuses an offer whose actions are forbidden. Also refuses an administrative request while
    /// time is paused or there is no controller.
    Offer checked(Offer offer) {
        if (offer.effect() instanceof Choice(List<Offer> choices)) {
            return new Offer(
                    offer.id(),
                    offer.text(),
                    offer.refusal(),
                    offer.note(),
                    new Choice(choices.stream().map(this::checked).toList()));
        }
        boolean isRequest =
                offer.actions().stream().anyMatch(Action.Administrative.class::isInstance);
        String forbidden = refusal(offer.actions());
        return offer.unless(!forbidden.isEmpty(), forbidden)
                .unless(
                        isRequest && now.traffic().paused(),
                        say("Time is paused. Resume it first."))
                .unless(
                        isRequest && !now.controller().isKnown(),
                        say(
                                Majority.isOfBrokers(now)
                                        ? "The brokers cannot agree on a change now."
                                        : "The cluster has no active controller now."));
    }

    /// The reason why a puzzle or a challenge forbids these actions; empty if they are allowed.
    String refusal(List<Action> actions) {
        return run == null ? "" : run.executor().refusal(actions);
    }

    /// The first offer that has one of these ids, also among the choices.
    public Optional<Offer> find(Subject thing, String... ids) {
        return of(thing).stream()
                .flatMap(Offer::flat)
                .filter(each -> List.of(ids).contains(each.id()))
                .findFirst();
    }

    public String nameOf(Subject thing) {
        return switch (thing) {
            case Subject.OfNode(int id) ->
                    say(
                            now.nodes().stream().anyMatch(it -> it.id() == id && !it.broker())
                                    ? "controller %s"
                                    : "broker %s",
                            id);
            case Subject.OfTopic(String name) -> name;
            case Subject.OfPartition(String topic, int number) -> topic + "-" + number;
            case Subject.OfReplica(String topic, int number, int node) ->
                    say("%s on broker %s", topic + "-" + number, node);
            case Subject.OfGroup(String name) -> say("group %s", name);
            case Subject.OfClient(String name) -> name;
            case Subject.OfMember(String group, String id) ->
                    Stream.ofNullable(now.group(group))
                            .flatMap(it -> it.members().stream())
                            .filter(it -> it.memberId().equals(id))
                            .map(MemberView::clientId)
                            .findFirst()
                            .or(() -> formerMember(id))
                            .orElse("");
            case Subject.OfFrame(long number) -> say("frame #%s", number);
            case Subject.OfMessage _, Subject.OfCluster _ -> "";
        };
    }

    /// The action that started one of Vitrine's clients, also if it has ended since.
    Optional<Action> startOf(String client) {
        return run == null ? Optional.empty() : run.executor().startOf(client);
    }

    List<String> runningClients() {
        return run == null ? List.of() : run.workload().clients();
    }

    boolean isPaused(String client) {
        return run != null && run.workload().isPaused(client);
    }

    /// The actions that start a client, and that pause it again if it is paused now.
    List<Action> starting(String client, Action start) {
        return isPaused(client) ? List.of(start, new Action.PauseClient(client)) : List.of(start);
    }

    /// Finds the client of a member id that is gone. The stage is a moment behind, so a card can
    /// still have such an id. In the classic protocol, a member id begins with the client id.
    private Optional<String> formerMember(String id) {
        return now.clients().stream()
                .map(Snapshot.ClientView::name)
                .filter(name -> id.startsWith(name + "-"))
                .max(Comparator.comparingInt(String::length));
    }
}
