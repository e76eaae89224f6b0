package dev.vitrine.text;

import org.jspecify.annotations.Nullable;

import java.text.DecimalFormatSymbols;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Translates the window's texts. In the code they are in English, where they are shown:
///
/// ```java
/// new Button(say("Pause"));
/// say(count == 1 ? "%s record" : "%s records", count);
/// ```
///
/// The file `phrases.json` of a language maps each English text to its translation. A translation
/// can name its placeholders in another order: `%2$s %1$s`. `TextsTest` lists texts that [#say]
/// does not get and those that have no translation.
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
        String text = SAID.computeIfAbsent(english, key -> new String(language.translate(key)));
        return values.length == 0 ? text : fill(text, values);
    }

    /// The same text. Marks one that is translated later, where [#say] gets it from a constant.
    public static String english(String text) {
        return text;
    }

    /// A message in the language of the window.
    public static String say(Message message) {
        return message.in(language::translate);
    }

    public static Language language() {
        return language;
    }

    public static Locale locale() {
        return language.locale();
    }

    /// The character before the decimals of a number.
    public static char decimalPoint() {
        return DecimalFormatSymbols.getInstance(locale()).getDecimalSeparator();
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

    /// Puts values in the place of `%s`, `%d` or `%1$s`.
    public static String fill(String text, @Nullable Object... values) {
        StringBuilder filled = new StringBuilder(text.length() + 16 * values.length);
        int next = 0;
        int from = 0;
        for (int at = text.indexOf('%'); at >= 0; at = text.indexOf('%', from)) {
            filled.append(text, from, at);
            int end = at + 1;
            while (end < text.length() && Character.isDigit(text.charAt(end))) {
                end++;
            }
            boolean numbered = end > at + 1 && end < text.length() && text.charAt(end) == '$';
            int value = numbered ? Integer.parseInt(text, at + 1, end, 10) - 1 : next;
            int kind = numbered ? end + 1 : at + 1;
            boolean isPlace =
                    kind < text.length()
                            && (text.charAt(kind) == 's' || text.charAt(kind) == 'd')
                            && value < values.length;
            filled.append(isPlace ? values[value] : "%");
            next += isPlace && !numbered ? 1 : 0;
            from = isPlace ? kind + 1 : at + 1;
        }
        return filled.append(text, from, text.length()).toString();
    }
}
