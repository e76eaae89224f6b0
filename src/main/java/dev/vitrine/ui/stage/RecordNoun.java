package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.text.Texts;

import java.util.List;
import java.util.Map;

/// What a lesson calls the records of a topic.
final class RecordNoun {
    /// The nouns of the shipped lessons. A language file can add others.
    static final List<String> SHIPPED =
            List.of(
                    english("order"),
                    english("orders"),
                    english("payment"),
                    english("payments"),
                    english("photo"),
                    english("photos"),
                    english("price"),
                    english("prices"),
                    english("record"),
                    english("records"));

    private RecordNoun() {}

    /// "orders" for the topic `orders`; "records" for a topic whose name is no plural or has no
    /// translation.
    static String of(String topic, long count) {
        Map<String, String> translations = Texts.language().translations();
        boolean isPlural = topic.length() > 2 && topic.endsWith("s") && !topic.endsWith("ss");
        String noun =
                isPlural && (translations.isEmpty() || translations.containsKey(topic))
                        ? topic
                        : "records";
        return say(count == 1 ? noun.substring(0, noun.length() - 1) : noun);
    }
}
