package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.finding.Troubles;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The harm that a puzzle is about, in one state of its cluster.
///
/// @param trouble says the harm and its cause; null if no trouble is about the goal
/// @param evidence the signs that show it on the stage
public record PuzzleVerdict(@Nullable Trouble trouble, List<Reference> evidence) {
    public static final PuzzleVerdict NONE = new PuzzleVerdict(null, List.of());

    /// A client reports its harm a little after the goal is reached. So the cluster goes on for at
    /// most this long, in its own time.
    public static final long REPORT_MS_MAX = 1_500;

    public static PuzzleVerdict of(Puzzle puzzle, Snapshot now) {
        List<Kind> kinds = kinds(puzzle);
        return Troubles.ofSettled(now).stream()
                .filter(each -> kinds.contains(each.kind()))
                .min(
                        Comparator.comparing((Trouble each) -> each.cause() == null)
                                .thenComparingInt(each -> kinds.indexOf(each.kind())))
                .map(found -> new PuzzleVerdict(found, evidence(found, now)))
                .orElseGet(() -> new PuzzleVerdict(null, puzzle.references()));
    }

    /// If the goal is about who reads, the evidence is each consumer's count since an earlier
    /// state.
    ///
    /// @param from the state at the last move
    public static PuzzleVerdict since(Puzzle puzzle, Snapshot from, Snapshot now) {
        if (!PuzzleCounts.mainOf(puzzle).equals(Optional.of(PuzzleCounts.Count.BUSIEST))) {
            return of(puzzle, now);
        }
        return new PuzzleVerdict(
                null,
                PuzzleCounts.readSince(from, now).entrySet().stream()
                        .flatMap(each ->
                                pin(
                                        each.getValue() == 0
                                                ? say("no new record")
                                                : say("%s new {record|records}", each.getValue()),
                                        Stream.of(new Subject.OfClient(each.getKey()))))
                        .toList());
    }

    /// The harms that the functions of the goal measure.
    private static List<Kind> kinds(Puzzle puzzle) {
        return puzzle.goal().functions().flatMap(each -> kinds(each).stream()).distinct().toList();
    }

    private static List<Kind> kinds(Function measure) {
        return switch (measure) {
            case LOST -> List.of(Kind.RECORDS_LOST);
            case LEADING -> List.of(Kind.WRITES_TO_FORMER_LEADER, Kind.RECORDS_LOST);
            case READ_TWICE -> List.of(Kind.READ_TWICE);
            case SKIPPED, DELETED_UNREAD, REMOVED_UNREAD ->
                    List.of(Kind.DELETED_UNREAD, Kind.SKIPPED);
            case LAG -> List.of(Kind.HELD_BACK, Kind.UNREAD, Kind.MEMBER_VANISHED, Kind.LAG_GROWS);
            case ACKNOWLEDGED, ERRORS, FAILED, PENDING ->
                    List.of(Kind.TOO_LARGE, Kind.REFUSED, Kind.STUCK, Kind.GAVE_UP);
            default -> List.of();
        };
    }

    /// The log scrolls to a sign at its records. Skipped records have one of two signs: the group
    /// may have gone on, or not yet.
    private static List<Reference> evidence(Trouble trouble, Snapshot now) {
        long records = trouble.records();
        return (switch (trouble.kind()) {
                    case RECORDS_LOST ->
                            Stream.concat(
                                    sign(Sign.LOST),
                                    pin(
                                            say("never gets them"),
                                            now.clients().stream()
                                                    .filter(each ->
                                                            each.consumes() && each.isHere())
                                                    .map(each ->
                                                            new Subject.OfClient(each.name()))));
                    case WRITES_TO_FORMER_LEADER ->
                            Stream.concat(sign(Sign.LOST), sign(Sign.FOLLOWER));
                    case READ_TWICE ->
                            Stream.concat(
                                    sign(Sign.TWICE),
                                    atReader(say("read %s again", records), trouble));
                    case SKIPPED ->
                            Stream.concat(
                                    Stream.concat(sign(Sign.SKIPPED), sign(Sign.UNREAD)),
                                    atReader(say("never gets %s", records), trouble));
                    case DELETED_UNREAD ->
                            Stream.concat(
                                    sign(Sign.MISSED),
                                    atReader(say("never gets %s", records), trouble));
                    case HELD_BACK ->
                            Stream.concat(sign(Sign.LAG), atReader(say("waits"), trouble));
                    case UNREAD, MEMBER_VANISHED, LAG_GROWS ->
                            sign(
                                    now.clients().stream()
                                                    .anyMatch(each -> !each.exception().isEmpty())
                                            ? Sign.FAILURE
                                            : Sign.LAG);
                    default -> Stream.concat(sign(Sign.ANSWER), sign(Sign.KEPT));
                })
                .toList();
    }

    private static Stream<Reference> sign(Sign sign) {
        return Stream.of(Reference.to(sign, List.of(), null));
    }

    /// At the group, or else at the consumer.
    private static Stream<Reference> atReader(String words, Trouble trouble) {
        return pin(words, trouble.subjects().stream());
    }

    /// At the first of some things.
    private static Stream<Reference> pin(String words, Stream<? extends Subject> things) {
        return things.limit(1)
                .map(thing ->
                        new Reference(
                                "",
                                words,
                                "",
                                true,
                                "",
                                Sign.PIN,
                                List.of(new Target.OfThing(thing)),
                                null));
    }

    /// Whether the cluster may stop: the harm is known, or the goal is about none that a trouble
    /// says.
    public boolean isComplete(Puzzle puzzle) {
        return kinds(puzzle).isEmpty() || (trouble != null && trouble.cause() != null);
    }
}
