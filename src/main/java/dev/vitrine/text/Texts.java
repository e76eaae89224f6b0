package dev.vitrine.text;

import org.jspecify.annotations.Nullable;

import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Translates the window's texts. In the code they are in English, where they are shown:
///
/// ```java
/// new Button(say("Pause"));
/// say("%s {record|records}", count);
/// ```
///
/// [Language] describes the templates. `TextsTest` lists texts that [#say] does not get, those that
/// have no German translation, and parts of sentences.
public final class Texts {
    private static volatile Language language = Language.ENGLISH;

    /// The texts that were shown, by the English one. Each is an object of its own, so that [#use]
    /// can tell it from a name that is spelled the same.
    private static final Map<String, String> SAID = new ConcurrentHashMap<>();

    private Texts() {}

    /// A text in the language of the window.
    ///
    /// @param english has a placeholder `%s` for each value
    public static String say(String english, @Nullable Object... values) {
        return values.length == 0
                ? SAID.computeIfAbsent(english, key -> new String(language.say(key)))
                : language.say(english, values);
    }

    /// The same text. Marks one that is translated later, where [#say] gets it from a constant.
    public static String english(String text) {
        return text;
    }

    /// A message in the language of the window.
    public static String say(Message message) {
        return message.in(language);
    }

    public static Language language() {
        return language;
    }

    public static Locale locale() {
        return language.locale();
    }

    /// The character before the decimals of a number.
    public static char decimalPoint() {
        return language.decimalPoint();
    }

    /// Changes the language of all texts from now on.
    ///
    /// @return replaces a text that [#say] gave out without values by the same one in the new
    ///   language, and leaves all others as they are
    public static UnaryOperator<String> use(Language next) {
        IdentityHashMap<String, String> shown = new IdentityHashMap<>();
        SAID.forEach((english, text) -> shown.put(text, english));
        language = next;
        SAID.clear();
        return text -> {
            String english = shown.get(text);
            return english == null ? text : say(english);
        };
    }
}
