package dev.vitrine.picture.messages;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline;
import dev.vitrine.picture.messages.Sequence.Counted;
import dev.vitrine.picture.messages.Sequence.Leg;
import dev.vitrine.picture.messages.Sequence.Mark;
import dev.vitrine.picture.messages.Sequence.OfRequest;
import dev.vitrine.picture.messages.Sequence.Origin;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.NodeStateText;
import dev.vitrine.picture.words.SubjectText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Lists the recent requests of a client, a broker, a group, a topic or a partition, with their
/// answers. Heartbeats and empty fetches are only counted, unless the filter asks for them.
///
/// @param about the cluster for all requests
public record TrafficSequence(Snapshot now, Subject about, Filter filter, ShownNames names) {
    /// The maximum number of rows. The newest are kept.
    public static final int ROWS_MAX = 4_000;

    /// @param words each must occur in a request's name, its parties, its subject or its error
    /// @param fromMs earlier requests are left out
    public record Filter(String words, boolean errorsOnly, boolean withRoutine, long fromMs) {
        public static final Filter NONE = new Filter("", false, false, Long.MIN_VALUE);
    }

    /// @param order among the rows of one millisecond
    private record Timed(long atMs, long order, Row row) {}

    public Sequence list() {
        List<Timed> all = new ArrayList<>();
        long routine = 0;
        Predicate<String> hasWords = wordsFilter();
        for (List<Snapshot.Message> lane : List.of(now.messages(), now.nodeMessages())) {
            for (Snapshot.Message each : lane) {
                if (each.atMs() < filter.fromMs || !matches(each, hasWords)) {
                    continue;
                }
                if (filter.withRoutine || !isRoutine(each)) {
                    add(each, all);
                } else {
                    routine++;
                }
            }
        }
        for (Timeline.Beats each : now.timeline().beats()) {
            if (each.toMs() >= filter.fromMs && matches(each, hasWords)) {
                if (filter.withRoutine) {
                    all.add(new Timed(each.fromMs(), 0, rowOf(each)));
                } else {
                    routine += each.count();
                }
            }
        }
        addLives(all);
        all.sort(Comparator.comparingLong(Timed::atMs).thenComparingLong(Timed::order));
        List<Row> rows =
                all.stream().skip(Math.max(0, all.size() - ROWS_MAX)).map(Timed::row).toList();
        return Sequence.of(title(), rows, note(rows, routine), now, names);
    }

    public String title() {
        return about instanceof Subject.OfCluster
                ? say("All messages")
                : say("Messages of %s", names.in(SubjectText.of(about, now)));
    }

    private String note(List<Row> rows, long routine) {
        if (now.isWatched()) {
            return say("Vitrine only watches this cluster, and does not see its messages.");
        } else if (routine > 0) {
            return say("Heartbeats and empty fetches: %s", NumberFormats.grouped(routine));
        }
        return rows.isEmpty() ? say("No recent message matches.") : "";
    }

    /// A fetch that still waits has nothing to say yet.
    private static boolean isRoutine(Snapshot.Message message) {
        return message.isBeat()
                || (message.outcome() == RequestOutcome.WAITING
                        && RequestApi.of(message.api()).fetches());
    }

    private Predicate<String> wordsFilter() {
        List<String> words = List.of(filter.words.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        return text -> words.stream().allMatch(text.toLowerCase(Locale.ROOT)::contains);
    }

    private boolean matches(Snapshot.Message message, Predicate<String> hasWords) {
        return (!filter.errorsOnly || message.isError())
                && concerns(senderOf(message), message.to(), message.about())
                && (filter.words.isBlank()
                        || hasWords.test(
                                String.join(
                                        " ",
                                        message.api(),
                                        message.from(),
                                        say("broker %s", message.to()),
                                        message.subject(),
                                        message.about().toString(),
                                        message.isError() ? say(message.errorName()) : "")));
    }

    private boolean matches(Timeline.Beats beats, Predicate<String> hasWords) {
        return !filter.errorsOnly
                && concerns(sender(beats.from(), beats.fromNode()), beats.to(), List.of())
                && hasWords.test(
                        String.join(" ", beats.api(), beats.from(), say("broker %s", beats.to())));
    }

    private boolean concerns(Subject sender, int receiver, List<TopicPartition> ids) {
        return switch (about) {
            case Subject.OfNode(int node) -> receiver == node || sender.equals(about);
            case Subject.OfClient _ -> sender.equals(about);
            case Subject.OfGroup _, Subject.OfMember _ ->
                    sender instanceof Subject.OfClient(String name)
                            && SubjectText.clientsOf(about, now).contains(name);
            case Subject.OfTopic(String topic) ->
                    ids.stream().anyMatch(each -> each.topic().equals(topic));
            case Subject.OfPartition(String topic, int number) ->
                    ids.contains(new TopicPartition(topic, number));
            case Subject.OfReplica(String topic, int number, int _) ->
                    ids.contains(new TopicPartition(topic, number));
            case Subject.OfCluster _, Subject.OfMessage _, Subject.OfFrame _ -> true;
        };
    }

    private static Subject senderOf(Snapshot.Message message) {
        return sender(message.from(), message.fromNode());
    }

    private static Subject sender(String client, int node) {
        return node == Event.OUTSIDE ? new Subject.OfClient(client) : new Subject.OfNode(node);
    }

    private void add(Snapshot.Message message, List<Timed> all) {
        Subject asker = senderOf(message);
        Subject asked = new Subject.OfNode(message.to());
        Origin origin = new OfRequest(message.seq());
        RequestWords words = RequestWords.of(message.api());
        boolean isCut = message.outcome() == RequestOutcome.CUT;
        String subject = message.subject().isEmpty() ? "" : ": " + names.in(message.subject());
        Row request =
                new Sent(
                        -1,
                        -1,
                        isCut ? Arrow.Form.FAILED : Arrow.Form.REQUEST,
                        words.request() + subject,
                        message.api(),
                        isCut,
                        List.of(new Leg(asker, asked, origin)));
        all.add(new Timed(message.atMs(), 2 * message.seq(), request));
        if (message.outcome() == RequestOutcome.ANSWERED) {
            Row answer =
                    new Sent(
                            -1,
                            -1,
                            Arrow.Form.ANSWER,
                            words.answerOf(message),
                            message.api(),
                            message.isError(),
                            List.of(new Leg(asked, asker, origin)));
            all.add(new Timed(message.endedAtMs(), 2 * message.seq() + 1, answer));
        }
    }

    private static Row rowOf(Timeline.Beats beats) {
        return new Sent(
                -1,
                -1,
                Arrow.Form.REQUEST,
                say("%s, %s times", RequestWords.of(beats.api()).request(), beats.count()),
                beats.api(),
                false,
                List.of(
                        new Leg(
                                sender(beats.from(), beats.fromNode()),
                                new Subject.OfNode(beats.to()),
                                new Counted(beats))));
    }

    /// Marks where a node has stopped or started between the listed messages.
    private void addLives(List<Timed> all) {
        long firstMs = all.stream().mapToLong(Timed::atMs).min().orElse(Long.MAX_VALUE);
        for (Timeline.LifeChange each : now.timeline().lives()) {
            if (each.atMs() > firstMs) {
                Row mark =
                        new Mark(
                                -1,
                                new Subject.OfNode(each.node()),
                                NodeStateText.of(each.state()),
                                "",
                                each.state() != Snapshot.NodeState.RUNNING);
                all.add(new Timed(each.atMs(), Long.MAX_VALUE, mark));
            }
        }
    }
}
