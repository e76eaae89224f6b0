package dev.vitrine.presenter;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.Glossary.Mention;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// The marked phrases in a lesson's text: references to the stage, and glossary terms. A sentence
/// has only a few marks, so that they stand out. The choice of marks does not affect the stage.
public record Marks(List<Reference> references, List<Mention> terms) {
    /// The maximum number of marked phrases in one sentence. A reference and the terms inside it
    /// count as one phrase.
    public static final int PHRASES_MAX = 3;

    private static final Pattern SENTENCE_END = Pattern.compile("[.?!]\\s");

    /// The priority of a phrase, highest first.
    private enum Rank {
        /// A reference to a sign or to records, which are hard to find without a colour.
        SIGN,
        NEW_TERM,
        /// A reference to a card or a log, which already shows its name.
        THING,
        KNOWN_TERM
    }

    /// @param reference null for a term alone
    private record Phrase(
            int from, Rank rank, @Nullable Reference reference, List<Mention> terms) {}

    /// Chooses the phrases with the highest priority in each sentence.
    ///
    /// @param references the references in the text
    /// @param terms the glossary terms in the text
    /// @param introduced the terms that the lesson explains
    public static Marks choose(
            String text,
            List<Reference> references,
            List<Mention> terms,
            Collection<GlossaryTerm> introduced) {
        Map<Long, Integer> counts = new HashMap<>();
        List<Phrase> chosen = new ArrayList<>();
        for (Phrase phrase : phrases(references, terms, introduced)) {
            long sentence = SENTENCE_END.matcher(text.substring(0, phrase.from)).results().count();
            if (counts.merge(sentence, 1, Integer::sum) <= PHRASES_MAX) {
                chosen.add(phrase);
            }
        }
        chosen.sort(Comparator.comparingInt(Phrase::from));
        return new Marks(
                chosen.stream().map(Phrase::reference).filter(Objects::nonNull).toList(),
                chosen.stream().flatMap(each -> each.terms.stream()).toList());
    }

    /// By rank, and then in the order of the text.
    private static List<Phrase> phrases(
            List<Reference> references, List<Mention> terms, Collection<GlossaryTerm> introduced) {
        List<Phrase> phrases = new ArrayList<>();
        List<Mention> alone = new ArrayList<>(terms);
        for (Reference each : references) {
            int from = each.before().length();
            int to = from + each.phrase().length();
            List<Mention> its =
                    alone.stream().filter(term -> term.from() < to && from < term.to()).toList();
            alone.removeAll(its);
            boolean isNew = its.stream().anyMatch(term -> introduced.contains(term.term()));
            Rank rank =
                    each.sign() != null || each.offsets() != null
                            ? Rank.SIGN
                            : isNew ? Rank.NEW_TERM : Rank.THING;
            phrases.add(new Phrase(from, rank, each, its));
        }
        for (Mention each : alone) {
            phrases.add(
                    new Phrase(
                            each.from(),
                            introduced.contains(each.term()) ? Rank.NEW_TERM : Rank.KNOWN_TERM,
                            null,
                            List.of(each)));
        }
        phrases.sort(Comparator.comparing(Phrase::rank).thenComparingInt(Phrase::from));
        return phrases;
    }
}
