package dev.vitrine.picture.frames.description;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The text of a sign or of a card's line, as a part of a sentence in the description.
///
/// @param about the subjects, the most important first; empty for the whole stage
/// @param sign null for a plain label
/// @param offsets null if the text refers to no records
/// @param staysApart whether adjacent offset ranges with the same text stay separate instead of
///   being merged
record Clause(
        List<Subject> about,
        @Nullable Sign sign,
        String text,
        @Nullable Range offsets,
        boolean staysApart) {
    /// A clause without a sign.
    Clause(List<Subject> about, String text, @Nullable Range offsets) {
        this(about, null, text, offsets, false);
    }

    static Clause of(SignMeaning meaning, String text) {
        Sign sign = meaning.sign();
        return new Clause(
                meaning.about(),
                sign,
                text,
                meaning.offsets(),
                sign == null || sign.has(SignTrait.STAYS_APART));
    }

    boolean has(SignTrait trait) {
        return sign != null && sign.has(trait);
    }

    Subject subject() {
        return about.isEmpty() ? new Subject.OfCluster() : about.getFirst();
    }

    /// The partitions that the clause is about.
    List<TopicPartition> partitions() {
        return about.stream().flatMap(ReferencedRows::partitionOf).distinct().toList();
    }

    /// A rack is drawn once around its brokers, and the line of each broker names it.
    Stream<Clause> forEachBroker() {
        return sign == Sign.RACK
                        && about.stream().allMatch(Subject.OfNode.class::isInstance)
                        && about.size() > 1
                ? about.stream()
                        .map(node -> new Clause(List.of(node), sign, text, offsets, staysApart))
                : Stream.of(this);
    }

    Clause withText(String other) {
        return new Clause(about, sign, other, offsets, staysApart);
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
                    !runs.isEmpty() && runs.getLast().to() >= next.from() && !first.staysApart;
            Range before = goesOn ? runs.removeLast() : next;
            runs.add(new Range(before.from(), Math.max(before.to(), next.to())));
        }
        boolean isSaid =
                first.has(SignTrait.SAYS_ITS_OFFSET)
                        && first.text.chars().anyMatch(Character::isDigit);
        if (runs.isEmpty() || isSaid) {
            return first.text;
        }
        Stream<List<Range>> places =
                first.staysApart ? runs.stream().map(List::of) : Stream.of(runs);
        return places.map(each -> say("%s (at %s)", first.text, named(each)))
                .collect(Collectors.joining("; "));
    }

    /// Formats offset ranges: `offset 3`, `offsets 0 to 2, 5`.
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
