package dev.vitrine.lesson;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A phrase in a step's text that refers to something on the stage. A lesson file writes it like a
/// link in Markdown: `The [shop](shop) waits for [three orders](records: orders-0 5..7 on old).`
///
/// @param before the text up to the phrase
/// @param after the rest of the text
/// @param isResult whether the student reads the text after the step has acted
/// @param address what the file has in the parentheses
/// @param sign null for the thing itself
/// @param things what is meant, and the broker that it is on; none for each sign of that kind
/// @param offsets the records that are meant; null for all
/// @param ends only for a pin: what it stands at, or the start and the end of its arrow
public record Reference(
        String before,
        String phrase,
        String after,
        boolean isResult,
        String address,
        @Nullable Sign sign,
        List<Target> things,
        @Nullable Range offsets,
        List<Reference> ends) {
    /// An address may have one level of parentheses: `[the leader](leader(orders-0))`.
    public static final Pattern LINK =
            Pattern.compile("\\[([^\\[\\]]++)]\\(((?:[^()]++|\\([^()]*+\\)){1,9})\\)");

    /// Without an arrow: a pin stands at the things.
    public Reference(
            String before,
            String phrase,
            String after,
            boolean isResult,
            String address,
            @Nullable Sign sign,
            List<Target> things,
            @Nullable Range offsets) {
        this(
                before,
                phrase,
                after,
                isResult,
                address,
                sign,
                things,
                offsets,
                sign == Sign.PIN && !things.isEmpty()
                        ? List.of(to(offsets == null ? null : Sign.RECORDS, things, offsets))
                        : List.of());
    }

    /// One without a text.
    public static Reference to(@Nullable Sign sign, List<Target> things, @Nullable Range offsets) {
        return new Reference("", "", "", false, "", sign, things, offsets);
    }

    /// Whether it is to a sign with this trait.
    public boolean has(SignTrait trait) {
        return sign != null && sign.has(trait);
    }

    /// The whole text without its marks.
    public String text() {
        return before + phrase + after;
    }

    /// This reference with its present values in the text, and its present brokers.
    public Reference withValues(UnaryOperator<String> filled, ExpressionValues facts) {
        return new Reference(
                filled.apply(before),
                filled.apply(phrase),
                filled.apply(after),
                isResult,
                address,
                sign,
                things.stream().map(thing -> thing.known(facts)).toList(),
                offsets,
                ends.stream().map(end -> end.withValues(filled, facts)).toList());
    }

    /// Those of its things that are known.
    public List<Subject> subjects() {
        return things.stream()
                .flatMap(each ->
                        each instanceof Target.OfThing(Subject thing)
                                ? Stream.of(thing)
                                : Stream.<Subject>empty())
                .toList();
    }

    /// A text as a lesson file has it.
    ///
    /// @param references those of its step, in the order of the text
    public static String marked(String text, List<Reference> references) {
        StringBuilder marked = new StringBuilder();
        int from = 0;
        for (Reference each : references) {
            if (each.text().equals(text) && each.before.length() >= from) {
                marked.append(text, from, each.before.length());
                marked.append('[').append(each.phrase).append("](").append(each.address);
                marked.append(')');
                from = each.before.length() + each.phrase.length();
            }
        }
        return marked.append(text, from, text.length()).toString();
    }

    /// The address of a replica.
    public static String addressOf(TopicPartition partition, int broker) {
        return partition + " on " + broker;
    }

    /// This reference to its things alone.
    public Reference withoutSign() {
        return new Reference(before, phrase, after, isResult, address, null, things, null);
    }
}
