package dev.vitrine.lesson.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// Finds things by the words of their texts, the best one first. A word counts more the rarer it
/// is, and the more important its text. Words that follow each other as they were typed count
/// again.
///
/// @param <T> what is found
public final class SearchIndex<T> {
    /// How much a word counts that is not the typed one, but begins with it or is one typo away.
    private static final double MEANT = 0.7;

    /// The same for a word of the same family, such as `replica` and `replication`, or a part of a
    /// compound.
    private static final double RELATED = 0.4;

    /// What a word adds if it also has the typed ending.
    private static final double SAME_FORM = 0.5;

    /// Shorter words are too easily a part of another one, or one typo away from it.
    private static final int LETTERS_MIN = 5;

    /// The share of the longer word with which two words of a family begin.
    private static final double FAMILY_SHARE = 0.6;

    /// How much further mentions add to the most important one.
    private static final double REPEATED = 0.6;

    /// What has less than this share of the best score is left out.
    private static final double SCORE_SHARE_MIN = 0.3;

    /// Further words of a query are ignored.
    private static final int QUERY_WORDS_MAX = 20;

    private record Mentions(double best, double sum) {
        Mentions and(Mentions more) {
            return new Mentions(Math.max(best, more.best), sum + more.sum);
        }

        double weight() {
            return best + REPEATED * Math.log1p(sum - best);
        }
    }

    /// @param weight how much the text says about the thing
    public record Text<T>(T thing, String text, double weight) {}

    private final List<Text<T>> texts = new ArrayList<>();
    private final Set<T> things = new LinkedHashSet<>();
    private final Map<String, Map<T, Mentions>> stems = new HashMap<>();

    /// With their endings, which can matter: `ordering` is not `orders`.
    private final Map<String, Map<T, Mentions>> forms = new HashMap<>();

    /// By the stems of two words in a row, without a gap between them.
    private final Map<String, Map<T, Mentions>> pairs = new HashMap<>();

    /// Of two things with the same score, the one that was added first is found first.
    ///
    /// @param weight how much the text says about the thing
    public void add(T thing, String text, double weight) {
        texts.add(new Text<>(thing, text, weight));
        things.add(thing);
        List<String> words = SearchWords.of(text);
        for (String word : words) {
            mention(stems, SearchWords.stem(word), thing, weight);
            mention(forms, word, thing, weight);
        }
        pairsOf(SearchWords.withoutFillers(words))
                .forEach(pair -> mention(pairs, pair, thing, weight));
    }

    /// All that was added, in order. The script of a web page builds the same index from it.
    public List<Text<T>> texts() {
        return List.copyOf(texts);
    }

    /// The words that a query leaves out, in the form in which the index compares words.
    public static List<String> fillers() {
        return SearchWords.FILLERS.stream().sorted().toList();
    }

    private void mention(Map<String, Map<T, Mentions>> in, String key, T thing, double weight) {
        in.computeIfAbsent(key, _ -> new HashMap<>())
                .merge(thing, new Mentions(weight, weight), Mentions::and);
    }

    private static List<String> pairsOf(List<String> words) {
        return IntStream.range(1, words.size())
                .mapToObj(i -> SearchWords.stem(words.get(i - 1) + words.get(i)))
                .toList();
    }

    /// What fits a few words or a question, the best first.
    public List<T> find(String query) {
        List<String> typed = SearchWords.of(query).stream().limit(QUERY_WORDS_MAX).toList();
        List<String> meant = SearchWords.withoutFillers(typed);
        List<String> words = meant.isEmpty() ? typed : meant;
        Map<T, Double> scores = new HashMap<>();
        Map<T, Integer> matched = new HashMap<>();
        for (String word : words) {
            Map<T, Double> found = weightsOf(SearchWords.stem(word));
            score(found, scores);
            Map<T, Double> alike = new HashMap<>();
            collect(forms.getOrDefault(word, Map.of()), SAME_FORM, alike);
            score(alike, scores);
            found.keySet().forEach(thing -> matched.merge(thing, 1, Integer::sum));
        }
        pairsOf(words).forEach(pair -> score(exactly(pair), scores));
        // What has all words is far better than what has one of them.
        scores.replaceAll((thing, score) -> score * (1 + matched.getOrDefault(thing, 0)));
        double least = SCORE_SHARE_MIN * scores.values().stream().reduce(0.0, Math::max);
        ToDoubleFunction<T> scoreOf = thing -> scores.getOrDefault(thing, 0.0);
        return things.stream()
                .filter(thing -> scoreOf.applyAsDouble(thing) > least)
                .sorted(Comparator.comparingDouble(scoreOf).reversed())
                .toList();
    }

    private void score(Map<T, Double> found, Map<T, Double> scores) {
        double rarity = Math.log1p((double) things.size() / Math.max(1, found.size()));
        found.forEach((thing, weight) -> scores.merge(thing, rarity * weight, Double::sum));
    }

    /// Written as one word or as two: `failover` and `fail over`.
    private Map<T, Double> exactly(String stem) {
        Map<T, Double> found = new HashMap<>();
        collect(stems.getOrDefault(stem, Map.of()), 1, found);
        collect(pairs.getOrDefault(stem, Map.of()), 1, found);
        return found;
    }

    private Map<T, Double> weightsOf(String typed) {
        Map<T, Double> found = exactly(typed);
        boolean isKnown = !found.isEmpty();
        stems.forEach((stem, mentions) -> {
            if (!isKnown && isMeant(stem, typed)) {
                collect(mentions, MEANT, found);
            } else if (isRelated(stem, typed)) {
                collect(mentions, RELATED, found);
            }
        });
        return found;
    }

    private void collect(Map<T, Mentions> mentions, double share, Map<T, Double> found) {
        mentions.forEach((thing, its) -> found.merge(thing, share * its.weight(), Math::max));
    }

    private static boolean isMeant(String stem, String typed) {
        return stem.startsWith(typed)
                || (typed.length() >= LETTERS_MIN && SearchWords.differByATypo(stem, typed));
    }

    private static boolean isRelated(String stem, String typed) {
        if (Math.min(stem.length(), typed.length()) < LETTERS_MIN) {
            return false;
        }
        int shared = SearchWords.shared(stem, typed);
        return stem.contains(typed)
                || typed.contains(stem)
                || (shared >= LETTERS_MIN
                        && shared >= FAMILY_SHARE * Math.max(stem.length(), typed.length()));
    }
}
