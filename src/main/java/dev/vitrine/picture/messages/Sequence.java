package dev.vitrine.picture.messages;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline;
import dev.vitrine.picture.words.SubjectText;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A sequence diagram that runs downwards, with a column for each actor.
///
/// @param note says what the rows leave out; may be empty
public record Sequence(String title, List<Actor> actors, List<Row> rows, String note) {
    public static final Sequence EMPTY = new Sequence("", List.of(), List.of(), "");

    /// A node or a client.
    public record Actor(Subject subject, String name) {}

    public sealed interface Row {
        /// The index of its phase; -1 outside an episode.
        int phase();
    }

    public record Heading(int phase, String text) implements Row {}

    /// Somebody waits or decides, and sends nothing.
    ///
    /// @param term Kafka's name for it; may be empty
    public record Mark(int phase, Subject actor, String words, String term, boolean isBad)
            implements Row {}

    /// A message. In a long episode, also the messages of one kind that share a sender or a
    /// receiver.
    ///
    /// @param turn the index of its turn in the phase; -1 if it only accompanies the phase
    /// @param term Kafka's name of the request
    /// @param legs at least one
    public record Sent(
            int phase,
            int turn,
            Arrow.Form form,
            String words,
            String term,
            boolean isBad,
            List<Leg> legs)
            implements Row {}

    /// One arrow of a row.
    public record Leg(Subject from, Subject to, Origin origin) {}

    /// Where the bytes of an arrow are found.
    public sealed interface Origin {}

    public record OfEpisode(Arrow arrow) implements Origin {}

    /// @param seq as in [Snapshot.Message#seq]
    public record OfRequest(long seq) implements Origin {}

    /// Routine messages of which the snapshot has only a count.
    public record Counted(Timeline.Beats run) implements Origin {}

    /// Takes the actors from the rows: producers at the left, then the nodes, then other clients.
    static Sequence of(String title, List<Row> rows, String note, Snapshot now, ShownNames names) {
        List<Actor> actors =
                rows.stream()
                        .flatMap(Sequence::partiesOf)
                        .distinct()
                        .map(each -> new Actor(each, nameOf(each, now, names)))
                        .sorted(
                                Comparator.comparingInt((Actor each) -> rankOf(each.subject, now))
                                        .thenComparing(Actor::name))
                        .toList();
        return new Sequence(title, actors, List.copyOf(rows), note);
    }

    private static Stream<Subject> partiesOf(Row row) {
        return switch (row) {
            case Heading _ -> Stream.empty();
            case Mark mark -> Stream.of(mark.actor);
            case Sent sent -> sent.legs.stream().flatMap(each -> Stream.of(each.from, each.to));
        };
    }

    private static int rankOf(Subject party, Snapshot now) {
        if (party instanceof Subject.OfClient(String name)) {
            ClientView client = now.client(name);
            return client != null && client.produces() ? -1 : Integer.MAX_VALUE;
        }
        return ((Subject.OfNode) party).node();
    }

    private static String nameOf(Subject party, Snapshot now, ShownNames names) {
        return party instanceof Subject.OfClient(String name) && !name.isEmpty()
                ? names.of(name)
                : SubjectText.of(party, now);
    }

    public String nameOf(Subject party) {
        return actors.get(columnOf(party)).name;
    }

    int columnOf(Subject party) {
        return IntStream.range(0, actors.size())
                .filter(i -> actors.get(i).subject.equals(party))
                .findFirst()
                .orElseThrow();
    }
}
