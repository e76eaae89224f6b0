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
                    english("{1$order|orders}"),
                    english("{1$payment|payments}"),
                    english("{1$mail|mails}"),
                    english("{1$photo|photos}"),
                    english("{1$price|prices}"),
                    english("{1$record|records}"));

    private RecordNoun() {}

    /// "orders" for the topic `orders`; "records" for a topic whose name is no plural or has no
    /// translation.
    static String of(String topic, long count) {
        Map<String, String> translations = Texts.language().translations();
        boolean isPlural = topic.length() > 2 && topic.endsWith("s") && !topic.endsWith("ss");
        String noun =
                isPlural ? "{1$" + topic.substring(0, topic.length() - 1) + "|" + topic + "}" : "";
        boolean isKnown =
                translations.isEmpty()
                        || translations.containsKey(noun)
                        || translations.containsKey(topic);
        return say(isPlural && isKnown ? noun : "{1$record|records}", count);
    }
}
