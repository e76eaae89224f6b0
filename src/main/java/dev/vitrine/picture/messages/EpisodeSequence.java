package dev.vitrine.picture.messages;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.news.ArrowText;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.messages.Sequence.Heading;
import dev.vitrine.picture.messages.Sequence.Leg;
import dev.vitrine.picture.messages.Sequence.Mark;
import dev.vitrine.picture.messages.Sequence.OfEpisode;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.picture.words.SubjectText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Lists the recorded messages of an episode, below the headings of its phases.
///
/// @param now a snapshot from the episode's beginning, or later
public record EpisodeSequence(Episode episode, Snapshot now, ShownNames names) {
    /// Beyond this number of arrows, those that travel together share a row.
    private static final int SEPARATE_ARROWS_MAX = 12;

    /// @param phases how many of the episode's phases to list
    public Sequence upTo(int phases) {
        boolean joins =
                episode.phases().stream().mapToInt(each -> each.arrows().size()).sum()
                        > SEPARATE_ARROWS_MAX;
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < Math.min(phases, episode.phases().size()); i++) {
            Phase phase = episode.phases().get(i);
            rows.add(new Heading(i, (i + 1) + "  " + say(PhaseText.label(phase))));
            List<Row> its = messagesOf(i, phase, joins);
            markOf(i, phase).ifPresent(mark -> its.add(placeOfMark(phase, its), mark));
            rows.addAll(its);
        }
        return Sequence.of(title(), rows, say(PhaseText.whyNoArrows(episode, now)), now, names);
    }

    public Sequence whole() {
        return upTo(episode.phases().size());
    }

    public String title() {
        String subject = names.in(SubjectText.of(episode.subjects().getFirst(), now));
        return switch (episode.kind()) {
            case FAILOVER -> say("Failover of %s", subject);
            case RETURN -> say("Return of %s", subject);
            case ELECTION -> say("Change of leaders");
            case REBALANCE -> say("Rebalance of %s", subject);
            case MOVE -> say("Move of replicas");
            case RECORD ->
                    episode.phases().getFirst().detail() instanceof PhaseDetail.OfRecord record
                            ? say("Record at offset %s of %s", record.offset(), record.id())
                            : subject;
        };
    }

    private List<Row> messagesOf(int index, Phase phase, boolean joins) {
        List<List<Arrow>> turns = Arrow.inTurns(phase.arrows());
        List<List<Arrow>> sets = new ArrayList<>();
        for (Arrow arrow : phase.arrows()) {
            sets.stream()
                    .filter(set -> joins && belongsTo(arrow, set, turns))
                    .findFirst()
                    .ifPresentOrElse(
                            set -> set.add(arrow), () -> sets.add(new ArrayList<>(List.of(arrow))));
        }
        if (joins) {
            // A joined row must not stand before the request that one of its arrows answers.
            sets.sort(Comparator.comparingInt(set -> turnOf(set.getFirst(), turns)));
        }
        return sets.stream()
                .<Row>map(set -> rowOf(index, turnOf(set.getFirst(), turns), set))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static boolean belongsTo(Arrow arrow, List<Arrow> set, List<List<Arrow>> turns) {
        Arrow first = set.getFirst();
        return arrow.kind() == first.kind()
                && arrow.api().equals(first.api())
                && turnOf(arrow, turns) == turnOf(first, turns)
                && (set.stream().allMatch(each -> each.from().equals(arrow.from()))
                        || set.stream().allMatch(each -> each.to().equals(arrow.to())));
    }

    private static int turnOf(Arrow arrow, List<List<Arrow>> turns) {
        return IntStream.range(0, turns.size())
                .filter(i -> turns.get(i).contains(arrow))
                .findFirst()
                .orElse(-1);
    }

    private Sent rowOf(int phase, int turn, List<Arrow> arrows) {
        Arrow first = arrows.getFirst();
        Arrow.Kind kind = first.kind();
        return new Sent(
                phase,
                turn,
                kind.form(),
                say(names.in(arrows.size() == 1 ? ArrowText.of(first) : ArrowText.of(arrows))),
                first.api(),
                kind.form() == Arrow.Form.FAILED
                        || kind == Arrow.Kind.REFUSAL
                        || kind == Arrow.Kind.NOT_LEADER,
                arrows.stream()
                        .map(each -> new Leg(each.from(), each.to(), new OfEpisode(each)))
                        .toList());
    }

    /// A wait ends its phase, and so does the result of a vote. A decision comes before the
    /// messages that announce it.
    private static int placeOfMark(Phase phase, List<Row> messages) {
        return switch (phase.step()) {
            case NO_HEARTBEAT, MEMBER_IS_MISSED, NEW_CONTROLLER, TRUNCATION -> messages.size();
            case PLANNING ->
                    IntStream.range(0, messages.size())
                            .filter(i -> isOfKind(messages.get(i), Arrow.Kind.YOU_ASSIGN))
                            .map(i -> i + 1)
                            .max()
                            .orElse(0);
            default -> 0;
        };
    }

    private static boolean isOfKind(Row row, Arrow.Kind kind) {
        return row instanceof Sent sent
                && sent.legs().getFirst().origin() instanceof OfEpisode(Arrow arrow)
                && arrow.kind() == kind;
    }

    private Optional<Mark> markOf(int index, Phase phase) {
        Optional<Subject> broker = node(episode.broker());
        Optional<Subject> authority = node(phase.authority());
        Optional<Subject> actor =
                phase.actors().stream()
                        .filter(each ->
                                each instanceof Subject.OfNode || each instanceof Subject.OfClient)
                        .findFirst();
        return switch (phase.step()) {
            case BROKER_DIES ->
                    broker.filter(_ -> phase.arrows().isEmpty())
                            .map(it -> new Mark(index, it, say("dies"), "", true));
            case NO_HEARTBEAT ->
                    broker.map(it -> new Mark(index, it, say("sends no heartbeat"), "", true));
            case MEMBER_IS_MISSED ->
                    actor.map(it -> new Mark(index, it, say("sends no heartbeat"), "", true));
            case NEW_CONTROLLER ->
                    authority.map(it -> new Mark(index, it, say("is the controller"), "", false));
            case DECISION -> authority.map(it -> decision(index, it, phase));
            case MEMBER_IS_REMOVED ->
                    authority.map(it -> new Mark(index, it, say("removes the member"), "", true));
            case PLANNING ->
                    phase.arrows(Arrow.Kind.YOU_ASSIGN).stream()
                            .findFirst()
                            .map(Arrow::to)
                            .or(() -> actor)
                            .or(() -> authority)
                            .map(it ->
                                    new Mark(index, it, say("computes the assignment"), "", false));
            case TRUNCATION ->
                    broker.map(it -> new Mark(index, it, say("deletes records"), "", true));
            case RECORD_GETS_PARTITION -> actor.flatMap(it -> partition(index, it, phase));
            default -> Optional.empty();
        };
    }

    private static Optional<Subject> node(int id) {
        return id < 0 ? Optional.empty() : Optional.of(new Subject.OfNode(id));
    }

    private static Mark decision(int index, Subject controller, Phase phase) {
        List<Episode.Move> moves = phase.movesOfPartitions();
        String words =
                moves.size() == 1 && moves.getFirst().to() instanceof Subject.OfNode(int leader)
                        ? say("decides: broker %s leads", leader)
                        : say("decides");
        return new Mark(
                index, controller, words, moves.isEmpty() ? "" : "PartitionChangeRecord", false);
    }

    private static Optional<Mark> partition(int index, Subject producer, Phase phase) {
        if (!(phase.detail() instanceof PhaseDetail.OfRecord record)) {
            return Optional.empty();
        }
        boolean fits = record.keyFit() == PhaseDetail.KeyFit.FITS;
        return Optional.of(
                new Mark(
                        index,
                        producer,
                        say("chooses %s", record.id()),
                        fits ? say("hash mod %s", record.partitions()) : "",
                        false));
    }
}
