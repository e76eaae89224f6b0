package dev.vitrine.picture.frames.description;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.NamedRows;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a sign, or a line of a card, says.
///
/// @param about the most important thing first; empty for the whole stage
/// @param sign null for plain words
/// @param offsets null if it is at no record
record Clause(List<Subject> about, @Nullable Sign sign, String text, @Nullable Range offsets) {
    /// The text of such a sign has its offset.
    private static final Set<Sign> NAME_THEIR_OFFSET =
            EnumSet.of(Sign.COMMITTED, Sign.CONTINUED, Sign.LAG, Sign.POSITION);

    /// Two neighbours of such a sign are two things.
    private static final Set<Sign> STAY_APART =
            EnumSet.of(Sign.BATCH, Sign.BATCH_BYTES, Sign.SEGMENT, Sign.NOTE);

    Subject thing() {
        return about.isEmpty() ? new Subject.OfCluster() : about.getFirst();
    }

    /// The partitions that it is about.
    List<TopicPartition> partitions() {
        return about.stream().flatMap(NamedRows::partitionOf).distinct().toList();
    }

    Clause withText(String other) {
        return new Clause(about, sign, other, offsets);
    }

    /// Each text once, with all its offsets: `read twice (at offsets 0 to 3, 7)`.
    static List<String> merged(List<Clause> clauses) {
        Map<String, List<Clause>> byText = new LinkedHashMap<>();
        clauses.forEach(
                each -> byText.computeIfAbsent(each.text, _ -> new ArrayList<>()).add(each));
        return byText.values().stream().map(Clause::withOffsets).toList();
    }

    private static String withOffsets(List<Clause> equal) {
        Clause first = equal.getFirst();
        List<Range> runs = new ArrayList<>();
        for (Range next :
                equal.stream()
                        .flatMap(each -> Stream.ofNullable(each.offsets))
                        .filter(each -> each.size() > 0)
                        .distinct()
                        .sorted(Comparator.comparingLong(Range::from))
                        .toList()) {
            boolean goesOn =
                    !runs.isEmpty()
                            && runs.getLast().to() >= next.from()
                            && !STAY_APART.contains(first.sign);
            Range before = goesOn ? runs.removeLast() : next;
            runs.add(new Range(before.from(), Math.max(before.to(), next.to())));
        }
        boolean isSaid =
                NAME_THEIR_OFFSET.contains(first.sign)
                        && first.text.chars().anyMatch(Character::isDigit);
        if (runs.isEmpty() || isSaid) {
            return first.text;
        }
        Stream<List<Range>> places =
                STAY_APART.contains(first.sign) ? runs.stream().map(List::of) : Stream.of(runs);
        return places.map(each -> say("%s (at %s)", first.text, named(each)))
                .collect(Collectors.joining("; "));
    }

    /// `offset 3`, `offsets 0 to 2, 5`
    static String named(List<Range> runs) {
        String numbers =
                runs.stream()
                        .map(each ->
                                each.size() == 1
                                        ? Long.toString(each.from())
                                        : say("%d to %d", each.from(), each.to() - 1))
                        .collect(Collectors.joining(", "));
        return runs.size() == 1 && runs.getFirst().size() == 1
                ? say("offset %s", numbers)
                : say("offsets %s", numbers);
    }
}
