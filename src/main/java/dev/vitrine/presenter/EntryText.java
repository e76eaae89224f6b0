package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.file.GlossaryEntry;
import dev.vitrine.lesson.file.GlossaryEntry.Owner;
import dev.vitrine.lesson.file.GlossaryEntry.Setting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Formats a glossary entry as text, for the window, web pages and hand-outs alike.
public final class EntryText {
    private EntryText() {}

    /// The whole entry as plain paragraphs.
    public static List<String> paragraphs(GlossaryEntry entry) {
        List<String> all = new ArrayList<>(List.of(entry.meaning(), otherNames(entry)));
        all.addAll(entry.more());
        settings(entry).forEach((owner, its) -> all.add(owner + ": " + String.join(", ", its)));
        return all.stream().filter(each -> !each.isEmpty()).toList();
    }

    /// The line "Also called: …"; empty if the entry has no other names.
    public static String otherNames(GlossaryEntry entry) {
        return entry.otherNames().isEmpty()
                ? ""
                : say("Also called: %s", String.join(", ", entry.otherNames()));
    }

    /// The entry's settings with their defaults, grouped under a heading for each owner, such as
    /// the producer or the topic.
    public static Map<String, List<String>> settings(GlossaryEntry entry) {
        Map<String, List<String>> settings = new LinkedHashMap<>();
        for (Setting each : entry.settings()) {
            settings.computeIfAbsent(heading(each.owner()), _ -> new ArrayList<>())
                    .add(
                            each.defaultValue().isEmpty()
                                    ? each.name()
                                    : say("%s (default: %s)", each.name(), each.defaultValue()));
        }
        return settings;
    }

    private static String heading(Owner owner) {
        return switch (owner) {
            case CLIENT -> say("Settings of Java clients");
            case PRODUCER -> say("Settings of the Java producer");
            case CONSUMER -> say("Settings of the Java consumer");
            case STREAMS -> say("Settings of Kafka Streams");
            case GROUP -> say("Settings of the group");
            case TOPIC -> say("Settings of the topic");
            case BROKER -> say("Settings of the broker");
            case OTHER -> say("Other settings");
        };
    }
}
