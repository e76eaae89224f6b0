package dev.vitrine.text;

import java.util.Locale;
import java.util.Map;

/// The texts of the window in one language.
///
/// @param translations by the English template; a text without one stays English
public record Language(Locale locale, Map<String, String> translations) {
    public static final Language ENGLISH = of("en", Map.of());

    /// @param tag such as `de` or `pt-BR`
    public static Language of(String tag, Map<String, String> translations) {
        return new Language(Locale.forLanguageTag(tag), translations);
    }

    String translate(String english) {
        return translations.getOrDefault(english, english);
    }
}
