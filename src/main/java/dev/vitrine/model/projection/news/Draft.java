package dev.vitrine.model.projection.news;

import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.support.text.Message;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The draft of a news sentence for a change. Changes of one moment with the same kind and key
/// share one sentence.
///
/// @param sentence builds the sentence from all changes that share it, without a full stop
record Draft(News.Kind kind, Object key, Function<List<ClusterChange>, Message> sentence) {
    /// A draft with a fixed sentence. Only changes with an equal sentence are merged.
    static Draft of(News.Kind kind, Message sentence) {
        return new Draft(kind, sentence, _ -> sentence);
    }

    static BigDecimal seconds(long ms) {
        return BigDecimal.valueOf(ms, 3).stripTrailingZeros();
    }

    static String list(List<?> things) {
        return things.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
