package dev.vitrine.lesson.file;

import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads a file that translates texts of the window.
final class Phrases {
    /// The name of the file in the folder of each language.
    static final String FILE = "phrases.json";

    /// A second file of the same form, for sentences about events.
    static final String SENTENCES = "sentences.json";

    /// A placeholder in a text.
    private static final Pattern PLACE = Pattern.compile("%(?:\\d\\$)?[sd]");

    private Phrases() {}

    /// @return the translations by the English text
    /// @throws LessonFileException if the file has a mistake, or a translation has other
    ///   placeholders than the English text
    static Map<String, String> read(String source, String text) {
        Json json = Json.parse(source, text);
        Map<String, String> read = Translation.read(source, json).texts();
        if (json instanceof Json.Obj object) {
            object.fields()
                    .forEach((english, field) ->
                            check(english, read.getOrDefault(english, english), source, field));
        }
        return read;
    }

    /// Whether a file has texts of the window.
    static boolean isOne(String name) {
        return name.equals(FILE) || name.equals(SENTENCES);
    }

    private static void check(String english, String translated, String source, Json.Field field) {
        List<String> places = places(english);
        List<String> there = places(translated);
        if (!there.equals(places) && !there.stream().sorted().toList().equals(numbered(places))) {
            throw new LessonFileException(
                    source,
                    field.value().at(),
                    "the translation must contain "
                            + String.join(" and ", places)
                            + " in this order");
        }
    }

    private static List<String> places(String text) {
        return PLACE.matcher(text).results().map(MatchResult::group).toList();
    }

    /// The same placeholders as a translation writes them to change their order: `%1$s`, `%2$s`.
    private static List<String> numbered(List<String> places) {
        return IntStream.range(0, places.size())
                .mapToObj(i -> "%" + (i + 1) + "$" + places.get(i).substring(1))
                .toList();
    }
}
