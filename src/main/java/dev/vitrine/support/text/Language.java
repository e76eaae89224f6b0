package dev.vitrine.support.text;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Translates templates to one language, and fills in their values.
///
/// | in a template | stands for |
/// |---|---|
/// | `%s`, `%d` | the next value |
/// | `%2$s` | the second value |
/// | `{copy\|copies}` | the plural form for the value before it |
/// | `{2$copy\|copies}` | the plural form for the second value |
public final class Language {
    /// The key of the plural rules among the translations.
    public static final String PLURAL_RULES = "plural rules";

    private static final Pattern PART =
            Pattern.compile("%(?:([1-9])\\$)?[sd]|\\{(?:([1-9])\\$)?([^{}|]*\\|[^{}]*)}");

    /// A whole number that has spaces between its thousands.
    private static final Pattern GROUPED = Pattern.compile("\\d{1,3}(\u2009?\\d{3}){0,5}");

    public static final Language ENGLISH = of("en", Map.of());

    private final Locale locale;
    private final char decimalPoint;
    private final Map<String, String> translations;
    private final PluralRules plurals;

    private Language(Locale locale, Map<String, String> translations) {
        this.locale = locale;
        this.decimalPoint = DecimalFormatSymbols.getInstance(locale).getDecimalSeparator();
        this.translations = translations;
        String rules = translations.get(PLURAL_RULES);
        this.plurals = rules == null ? PluralRules.ENGLISH : new PluralRules(rules);
    }

    /// @param tag such as `de` or `pt-BR`
    /// @param translations by the English template; a text without one stays English
    /// @throws IllegalArgumentException if the plural rules have a mistake
    public static Language of(String tag, Map<String, String> translations) {
        return new Language(Locale.forLanguageTag(tag), translations);
    }

    public Locale locale() {
        return locale;
    }

    /// The character before the decimals of a number.
    public char decimalPoint() {
        return decimalPoint;
    }

    public Map<String, String> translations() {
        return translations;
    }

    /// @param english the template
    /// @param values messages are translated, and all others are not
    public String say(String english, @Nullable Object... values) {
        String template = translations.get(english);
        if (template == null) {
            // Older files translate the singular and the plural as two texts.
            String form = english.contains("{") ? ENGLISH.fill(english, values, false) : english;
            template = translations.getOrDefault(form, form);
        }
        return values.length == 0 ? template : fill(template, values, true);
    }

    /// @param withValues false to choose only the plural forms
    private String fill(String template, @Nullable Object[] values, boolean withValues) {
        StringBuilder text = new StringBuilder();
        Matcher part = PART.matcher(template);
        int from = 0;
        int next = 0;
        int last = 0;
        while (findsPart(part, template, from)) {
            text.append(template, from, part.start());
            from = part.end();
            if (part.group(3) == null) {
                last = part.group(1) == null ? next++ : Integer.parseInt(part.group(1)) - 1;
                text.append(withValues && last < values.length ? text(values[last]) : part.group());
            } else {
                int count = part.group(2) == null ? last : Integer.parseInt(part.group(2)) - 1;
                text.append(form(part.group(3), count < values.length ? values[count] : null));
            }
        }
        return text.append(template, from, template.length()).toString();
    }

    /// Like [Matcher#find], which would try the pattern at each letter. A layout of the stage fills
    /// thousands of templates.
    private static boolean findsPart(Matcher part, String template, int from) {
        for (int at = from; at < template.length(); at++) {
            char letter = template.charAt(at);
            if ((letter == '%' || letter == '{')
                    && part.region(at, template.length()).lookingAt()) {
                return true;
            }
        }
        return false;
    }

    private String text(@Nullable Object value) {
        return switch (value) {
            case Message message -> message.in(this);
            case BigDecimal number -> number.toPlainString().replace('.', decimalPoint);
            case null, default -> String.valueOf(value);
        };
    }

    /// What is no whole number takes the last form.
    private String form(String choices, @Nullable Object count) {
        String[] forms = choices.split("\\|", -1);
        String digits = String.valueOf(count);
        return GROUPED.matcher(digits).matches()
                ? forms[plurals.form(Long.parseLong(digits.replace("\u2009", "")), forms.length)]
                : forms[forms.length - 1];
    }
}
