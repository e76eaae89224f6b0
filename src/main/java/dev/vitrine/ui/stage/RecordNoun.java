package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.text.Texts;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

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

    /// A name that looks like an English plural: not `status`, `analysis`, `address` or `sms`.
    private static final Pattern PLURAL = Pattern.compile(".*[aeiouy].*(?<![sui]|ic|\\bnew)s");

    /// The endings whose singular only a dictionary knows: `movies` and `deliveries`, `caches` and
    /// `lunches`, `valves` and `shelves`.
    private static final Pattern IRREGULAR = Pattern.compile(".*[ihsxzov]es");

    private RecordNoun() {}

    /// "orders" for the topic `orders`; "records" for a topic whose name is no plural or has no
    /// translation, and "record" if its singular is not known.
    static String of(String topic, long count) {
        if (!PLURAL.matcher(topic).matches()) {
            return say("{1$record|records}", count);
        }
        Map<String, String> translations = Texts.language().translations();
        String noun = "{1$" + topic.substring(0, topic.length() - 1) + "|" + topic + "}";
        boolean isInEnglish = translations.isEmpty() || translations.containsKey(topic);
        boolean isKnown =
                translations.containsKey(noun)
                        || (isInEnglish && (count != 1 || !IRREGULAR.matcher(topic).matches()));
        return say(isKnown ? noun : "{1$record|records}", count);
    }
}
