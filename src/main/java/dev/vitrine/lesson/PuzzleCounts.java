package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.expression.Function;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The records that came to harm in one run of a puzzle. A verdict compares two runs by them.
///
/// @param main the count that the puzzle's goal is about; null if there is none
/// @param newlyRead the records that all consumers have read since the counting began
public record PuzzleCounts(@Nullable Count main, Map<Count, Long> counts, long newlyRead) {
    /// A goal is about the first count that one of its functions measures.
    public enum Count {
        LOST,
        READ_TWICE,
        NEVER_READ,
        OUT_OF_SEQUENCE,
        UNREAD,
        UNANSWERED,
        /// The records of the consumer that has read the most.
        BUSIEST,
        FAILED;

        /// Whether any number above 0 is a harm. A healthy cluster has a few records on their way.
        private boolean isAlwaysHarm() {
            return this != UNREAD && this != UNANSWERED && this != BUSIEST;
        }

        private static Optional<Count> of(Function measure) {
            return Optional.ofNullable(
                    switch (measure) {
                        case LOST, LEADING -> LOST;
                        case READ_TWICE -> READ_TWICE;
                        case SKIPPED, DELETED_UNREAD, REMOVED_UNREAD -> NEVER_READ;
                        case LATE_OF_KEY -> OUT_OF_SEQUENCE;
                        case LAG -> UNREAD;
                        case PENDING -> UNANSWERED;
                        case CONSUMED -> BUSIEST;
                        default -> null;
                    });
        }
    }

    /// @param from the state at the last move
    /// @param outOfSequence the records that were read after a newer record with their key
    public static PuzzleCounts of(Puzzle puzzle, Snapshot from, Snapshot now, long outOfSequence) {
        RecordTotals totals = now.diagnostics().totals();
        Collection<Long> read = readSince(from, now).values();
        return new PuzzleCounts(
                mainOf(puzzle).orElse(null),
                Map.of(
                        Count.LOST,
                        totals.of(RecordTotals.Kind.LOST),
                        Count.READ_TWICE,
                        totals.of(RecordTotals.Kind.READ_TWICE),
                        Count.NEVER_READ,
                        totals.of(RecordTotals.Kind.SKIPPED)
                                + totals.of(RecordTotals.Kind.DELETED_UNREAD),
                        Count.OUT_OF_SEQUENCE,
                        outOfSequence,
                        Count.UNREAD,
                        now.groups().stream()
                                .flatMap(group -> group.lags().stream())
                                .mapToLong(lag -> Math.max(0, lag.lag()))
                                .sum(),
                        Count.UNANSWERED,
                        now.clients().stream()
                                .filter(Snapshot.ClientView::isHere)
                                .flatMap(each -> Stream.ofNullable(each.produced()))
                                .mapToLong(Snapshot.Produced::pending)
                                .sum(),
                        Count.BUSIEST,
                        read.stream().reduce(0L, Math::max),
                        Count.FAILED,
                        totals.of(RecordTotals.Kind.FAILED)),
                read.stream().reduce(0L, Long::sum));
    }

    static Optional<Count> mainOf(Puzzle puzzle) {
        return puzzle.goal()
                .functions()
                .flatMap(each -> Count.of(each).stream())
                .min(Comparator.naturalOrder());
    }

    /// The records that each running consumer has read between two states, by its name.
    static Map<String, Long> readSince(Snapshot from, Snapshot now) {
        Map<String, Long> read = new TreeMap<>();
        for (Snapshot.ClientView each : now.clients()) {
            if (each.consumes() && each.isHere()) {
                long before =
                        from.clients().stream()
                                .filter(it -> it.name().equals(each.name()))
                                .mapToLong(PuzzleCounts::consumed)
                                .sum();
                read.put(each.name(), Math.max(0, consumed(each) - before));
            }
        }
        return read;
    }

    private static long consumed(Snapshot.ClientView client) {
        Snapshot.Consumed totals = client.consumed();
        return totals == null ? 0 : totals.consumed();
    }

    public long count(Count count) {
        return counts.getOrDefault(count, 0L);
    }

    /// `Before: 41 lost. Now: 0 lost, 26 failed.`
    ///
    /// @param before null if the student has not seen a run with the same moves
    public String comparedWith(@Nullable PuzzleCounts before) {
        String now = text(before);
        String earlier = before == null ? "" : before.text(null);
        if (now.isEmpty()) {
            return "";
        }
        return earlier.isEmpty()
                ? say("In this test: %s.", now)
                : say("Before: %s. Now: %s.", earlier, now);
    }

    private String text(@Nullable PuzzleCounts before) {
        return Stream.of(Count.values())
                .filter(each ->
                        each == main
                                || (each.isAlwaysHarm()
                                        && (count(each) > 0
                                                || (before != null && before.count(each) > 0))))
                .sorted(Comparator.comparing(each -> each != main))
                .map(this::label)
                .collect(Collectors.joining(", "));
    }

    private String label(Count kind) {
        long records = count(kind);
        return switch (kind) {
            case LOST -> say("%s lost", records);
            case READ_TWICE -> say("%s read twice", records);
            case NEVER_READ -> say("%s skipped or expired", records);
            case OUT_OF_SEQUENCE -> say("%s out of sequence", records);
            case UNREAD -> say("%s unread", records);
            case UNANSWERED -> say("%s waiting at the producer", records);
            case BUSIEST -> say("%s of %s records for one consumer", records, newlyRead);
            case FAILED -> say("%s failed", records);
        };
    }
}
