package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.file.ForbiddenMoves;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A button for a move in a puzzle. It runs offers of the menus, so it needs no rules of its own.
///
/// @param name the name of the client or the topic; empty for a move on any broker
public record MoveButton(Kind kind, String name) {
    private static final int BUTTONS_MAX = 6;

    /// The maximum number of buttons for moves of the solutions, so that some buttons do not help.
    /// The first solution always gets buttons for all its moves.
    private static final int OF_SOLUTIONS_MAX = 4;

    /// The kinds of moves, in the order of the buttons. The order does not reveal a solution.
    public enum Kind {
        ACKS("acks"),
        SEND("send-10"),
        TRANSACTION("transaction"),
        CHANGE("change"),
        KILL_BROKER(Offer.KILL),
        PAUSE_BROKER(Offer.PAUSE),
        CUT_OFF("cut-from-brokers"),
        STOP_COPYING("stop-copying"),
        SEND_RECORD("send-a-record"),
        IN_SYNC("needs"),
        REPLICAS("replicas"),
        PARTITIONS("add-partitions"),
        RETENTION("retention"),
        COMPACTION("compact"),
        PAUSE_CLIENT(Offer.PAUSE, Offer.RESUME),
        KILL_CLIENT(Offer.KILL, Offer.RESTART);

        /// The id of the offer. `after` is the id of the offer that replaces it after the move.
        private final String offer;

        private final String after;

        Kind(String offer) {
            this(offer, offer);
        }

        Kind(String offer, String after) {
            this.offer = offer;
            this.after = after;
        }
    }

    /// @param text the text of the move's menu item
    public record Move(String text, Subject subject, Offer offer) {}

    /// The buttons of a puzzle: for the moves of its solutions, and for other moves that it allows.
    public static List<MoveButton> of(Lesson lesson) {
        Puzzle puzzle = new PuzzleLessons(lesson).puzzle();
        List<MoveButton> helpful =
                puzzle.solutions().stream().flatMap(each -> of(each, lesson)).distinct().toList();
        long first = of(puzzle.solutions().getFirst(), lesson).distinct().count();
        return Stream.of(
                        helpful.stream().limit(Math.max(first, OF_SOLUTIONS_MAX)),
                        usual(lesson)
                                .filter(action ->
                                        ForbiddenMoves.ruleAgainst(puzzle.forbidden(), action)
                                                .isEmpty())
                                .flatMap(action -> of(action, lesson))
                                .filter(each -> !helpful.contains(each)))
                .flatMap(each -> each)
                .distinct()
                .limit(Math.max(first, BUTTONS_MAX))
                .sorted(Comparator.comparing(MoveButton::kind))
                .toList();
    }

    private static Stream<MoveButton> of(Puzzle.Solution solution, Lesson lesson) {
        // Use the last action of a move that has a button: a client stops before it starts with
        // other settings.
        return solution.moves().stream()
                .flatMap(move ->
                        move.step().actions().reversed().stream()
                                .flatMap(action -> of(action, lesson))
                                .limit(1));
    }

    /// The actions that students usually try first.
    private static Stream<Action> usual(Lesson lesson) {
        Lesson.Topology topology = lesson.topology();
        Optional<ProducerPlan> producer =
                topology.clients().producers().stream().map(Action.StartProducer::plan).findFirst();
        Optional<String> consumer =
                topology.clients().consumers().stream().map(Action::startedClient).findFirst();
        Optional<String> topic = topology.topics().stream().map(Lesson.TopicPlan::name).findFirst();
        return Stream.of(
                        Optional.of(Action.of(new Fault.Kill(1, false))),
                        consumer.map(Action.PauseClient::new),
                        producer.map(
                                it -> new Action.Send(it.name(), 1, LessonProducer.AS_PLANNED)),
                        producer.map(it ->
                                new Action.StartProducer(
                                        it.withAcks(it.acks().equals("all") ? "1" : "all"))),
                        topic.map(it ->
                                new Action.SendRecord(new HandRecord(it, 0, null, "", List.of()))),
                        producer.map(it -> new Action.PauseClient(it.name())),
                        topic.map(it -> new Action.CreatePartitions(it, 2, List.of())),
                        producer.map(it -> new Action.CrashClient(it.name())))
                .flatMap(Optional::stream);
    }

    /// Empty for an action that only the menus have.
    private static Stream<MoveButton> of(Action action, Lesson lesson) {
        return Stream.ofNullable(
                switch (action) {
                    case Action.StartProducer(var plan) -> ofStart(plan, lesson);
                    case Action.StartConsumer(var plan) ->
                            new MoveButton(
                                    lesson.topology().actions().contains(action)
                                            ? Kind.KILL_CLIENT
                                            : Kind.CHANGE,
                                    plan.name());
                    case Action.Send send -> new MoveButton(Kind.SEND, send.producer());
                    case Action.Transact call -> new MoveButton(Kind.TRANSACTION, call.producer());
                    case Action.PauseClient(String client) ->
                            new MoveButton(Kind.PAUSE_CLIENT, client);
                    case Action.CrashClient(String client) ->
                            new MoveButton(Kind.KILL_CLIENT, client);
                    case Action.SendRecord(var record) ->
                            new MoveButton(Kind.SEND_RECORD, record.topic());
                    case Action.CreatePartitions more ->
                            new MoveButton(Kind.PARTITIONS, more.topic());
                    case Action.Reassign moved ->
                            new MoveButton(Kind.REPLICAS, moved.partition().topic());
                    case Action.Configure(
                                    Administrator.Owner.Topic(String topic),
                                    String setting,
                                    var value) ->
                            ofSetting(topic, setting, value);
                    case Action.Break(var template) -> ofFault(template.sample());
                    case Action.Administrative _,
                            Action.OfRunningClient _,
                            Action.OfTable _,
                            Action.OfProgram _,
                            Action.Unawaited _,
                            Action.Settle _,
                            Action.AddBroker _,
                            Action.Command _,
                            Action.Time _ ->
                            null;
                });
    }

    private static @Nullable MoveButton ofStart(ProducerPlan plan, Lesson lesson) {
        return lesson.topology().clients().producers().stream()
                .map(Action.StartProducer::plan)
                .filter(each -> each.name().equals(plan.name()))
                .findFirst()
                .map(first ->
                        new MoveButton(
                                first.equals(plan)
                                        ? Kind.KILL_CLIENT
                                        : first.acks().equals(plan.acks())
                                                ? Kind.CHANGE
                                                : Kind.ACKS,
                                plan.name()))
                .orElse(null);
    }

    private static @Nullable MoveButton ofSetting(
            String topic, String setting, @Nullable String value) {
        return switch (setting) {
            case "min.insync.replicas" -> new MoveButton(Kind.IN_SYNC, topic);
            case "retention.ms" -> new MoveButton(Kind.RETENTION, topic);
            case "cleanup.policy" ->
                    "compact".equals(value) ? new MoveButton(Kind.COMPACTION, topic) : null;
            default -> null;
        };
    }

    private static @Nullable MoveButton ofFault(Fault fault) {
        return switch (fault) {
            case Fault.Kill _, Fault.Stop _ -> new MoveButton(Kind.KILL_BROKER, "");
            case Fault.Pause _ -> new MoveButton(Kind.PAUSE_BROKER, "");
            case Fault.Cut _ -> new MoveButton(Kind.CUT_OFF, "");
            case Fault.Hold _ -> new MoveButton(Kind.STOP_COPYING, "");
            default -> null;
        };
    }

    public String id() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-')
                + (name.isEmpty() ? "" : "-" + name);
    }

    /// The button's text. For a client or a topic, this is its name and the text of its offer.
    public String text(Offers offers) {
        return switch (kind) {
            case KILL_BROKER -> say("Kill a broker");
            case PAUSE_BROKER -> say("Pause a broker");
            case CUT_OFF -> say("Cut off a broker");
            case STOP_COPYING -> say("Stop a copy");
            default ->
                    subjects(offers.now())
                            .flatMap(thing -> offerOf(thing, offers).stream())
                            .map(offer -> name + ": " + offer.text())
                            .findFirst()
                            .orElse(name);
        };
    }

    /// The moves that this button offers now, including refused moves. If there are several, the
    /// student chooses.
    public List<Move> moves(Offers offers) {
        return subjects(offers.now())
                .flatMap(thing ->
                        offerOf(thing, offers).stream()
                                .flatMap(offer ->
                                        offer.effect() instanceof Offer.Choice(List<Offer> choices)
                                                ? choices.stream()
                                                        .map(each ->
                                                                new Move(each.text(), thing, each))
                                                : Stream.of(
                                                        new Move(
                                                                offers.nameOf(thing),
                                                                thing,
                                                                offer))))
                .toList();
    }

    private Optional<Offer> offerOf(Subject thing, Offers offers) {
        return Stream.of(kind.offer, kind.after)
                .flatMap(id ->
                        offers.of(thing).stream()
                                .flatMap(each -> Stream.concat(Stream.of(each), each.flat()))
                                .filter(each -> each.id().equals(id)))
                .findFirst();
    }

    private Stream<Subject> subjects(Snapshot now) {
        return switch (kind) {
            case KILL_BROKER, PAUSE_BROKER, CUT_OFF ->
                    now.nodes().stream().map(each -> new Subject.OfNode(each.id()));
            case STOP_COPYING ->
                    now.partitionsOfUsers().stream()
                            .flatMap(each ->
                                    each.replicas().stream()
                                            .sorted()
                                            .map(node ->
                                                    new Subject.OfReplica(
                                                            each.id().topic(),
                                                            each.id().partition(),
                                                            node)));
            case SEND_RECORD, IN_SYNC, REPLICAS, PARTITIONS, RETENTION, COMPACTION ->
                    Stream.of(new Subject.OfTopic(name));
            default -> Stream.of(new Subject.OfClient(name));
        };
    }
}
