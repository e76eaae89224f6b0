package dev.vitrine.model.projection.refusal;

import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Formats names that a client chose, so that they fit safely into one line of text.
final class Names {
    private static final int CHARS_MAX = 60;

    /// The maximum number of names in a list of alternatives.
    private static final int ALTERNATIVES_MAX = 3;

    private Names() {}

    /// Truncates a long name, and replaces control characters, which a terminal would interpret,
    /// with `?`.
    static String sanitized(String name) {
        StringBuilder shown = new StringBuilder();
        name.codePoints()
                .limit(CHARS_MAX)
                .forEach(c -> shown.appendCodePoint(Character.isISOControl(c) ? '?' : c));
        return name.codePointCount(0, name.length()) > CHARS_MAX ? shown + "…" : shown.toString();
    }

    static Message client(String id) {
        return id.isEmpty()
                ? Message.of("a client without a name")
                : Message.of("client %s", sanitized(id));
    }

    /// Joins names as alternatives: `orders or bills`. A response event does not say which topic of
    /// the request failed.
    static Message oneOf(Stream<String> names) {
        List<String> all = names.distinct().limit(ALTERNATIVES_MAX + 1).toList();
        return IntStream.range(0, all.size())
                .mapToObj(i -> Message.plain(i < ALTERNATIVES_MAX ? sanitized(all.get(i)) : "…"))
                .reduce((first, next) -> Message.of("%s or %s", first, next))
                .orElse(Message.plain("?"));
    }
}
