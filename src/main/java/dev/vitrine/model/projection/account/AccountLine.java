package dev.vitrine.model.projection.account;

import dev.vitrine.support.text.Message;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One line of an account. A line describes, and does not warn.
///
/// @param settings the client settings and API calls that influence the described behaviour
/// @param isUnusual whether the behaviour is unusual; such lines come first
public record AccountLine(Message text, List<String> settings, boolean isUnusual) {
    /// A list in a line has at most this many items.
    private static final int ITEMS_MAX = 6;

    static AccountLine of(boolean isUnusual, Message text, String... settings) {
        return new AccountLine(text, List.of(settings), isUnusual);
    }

    /// An observation, followed by the rule that applies.
    static AccountLine of(boolean isUnusual, Message text, KafkaRule rule) {
        return new AccountLine(sentences(text, rule.text()), rule.settings(), isUnusual);
    }

    AccountLine spelledFor(Library library) {
        return new AccountLine(text, library.spell(settings), isUnusual);
    }

    /// The text, followed by the settings in brackets.
    public Message whole() {
        return settings.isEmpty()
                ? text
                : Message.join(" ", List.of(text, Message.plain(settings.toString())));
    }

    static String listed(Collection<?> items) {
        return items.stream()
                .limit(ITEMS_MAX)
                .map(String::valueOf)
                .collect(
                        Collectors.joining(
                                ", ",
                                "",
                                items.size() > ITEMS_MAX ? ", … (" + items.size() + ")" : ""));
    }

    /// Joins the sentences that are not empty.
    public static Message sentences(Message... all) {
        List<Message> parts = Stream.of(all).filter(each -> !each.isEmpty()).toList();
        return parts.size() == 1 ? parts.getFirst() : Message.join(" ", parts);
    }
}
