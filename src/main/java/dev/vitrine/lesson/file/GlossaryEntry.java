package dev.vitrine.lesson.file;

import java.util.List;
import java.util.Locale;

/// What the glossary says about one term.
///
/// @param meaning two sentences; empty if the term is not explained
/// @param more further paragraphs
/// @param otherNames by which people and other texts call it
/// @param errors parts of the error messages that the entry explains
/// @param lessons the ids of lessons and exercises that show it, but do not introduce it
public record GlossaryEntry(
        String meaning,
        List<String> more,
        List<String> otherNames,
        List<Setting> settings,
        List<String> lessons,
        List<String> errors) {
    static final GlossaryEntry NONE = of("");

    /// Who has a setting.
    public enum Owner {
        /// Producers and consumers.
        CLIENT,
        PRODUCER,
        CONSUMER,
        STREAMS,
        GROUP,
        TOPIC,
        BROKER,
        /// Quotas, and other programs than Kafka's brokers and Java clients.
        OTHER;

        /// As a glossary file has it.
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param defaultValue empty if the entry does not name one
    public record Setting(Owner owner, String name, String defaultValue) {}

    static GlossaryEntry of(String meaning) {
        return new GlossaryEntry(meaning, List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
