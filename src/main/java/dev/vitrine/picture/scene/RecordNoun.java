package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.text.Texts;

import java.util.List;
import java.util.stream.Stream;

/// Chooses the noun that a lesson uses for the records of a topic.
public final class RecordNoun {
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

    /// "orders" for the topic `orders`; "records" for a topic without a known noun.
    public static String of(String topic, long count) {
        return say(
                Stream.concat(SHIPPED.stream(), Texts.language().translations().keySet().stream())
                        .filter(noun -> noun.startsWith("{1$") && noun.endsWith("|" + topic + "}"))
                        .findFirst()
                        .orElse("{1$record|records}"),
                count);
    }
}
