package dev.vitrine.lesson;

import dev.vitrine.support.text.Message;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a translated lesson calls its clients and groups in the picture: `Laden` for `shop`. Kafka,
/// conditions and references know only the ids.
public record ShownNames(Map<String, String> byId) {
    /// Everything is shown with its id.
    public static final ShownNames NONE = new ShownNames(Map.of());

    private static final Pattern ID = Pattern.compile("[\\p{L}\\d_]+([.-][\\p{L}\\d_]+)*");

    public ShownNames {
        byId = Collections.unmodifiableMap(new TreeMap<>(byId));
    }

    /// @param id of a client or a group
    public String of(String id) {
        return byId.getOrDefault(id, id);
    }

    /// A message in which each value that is such an id has its name.
    public Message in(Message message) {
        return new Message(message.template(), message.values().stream().map(this::value).toList());
    }

    /// A finished sentence in which each such id has its name.
    public String in(String sentence) {
        return ID.matcher(sentence).replaceAll(id -> Matcher.quoteReplacement(of(id.group())));
    }

    private Object value(Object value) {
        return switch (value) {
            case Message part -> in(part);
            case String id -> of(id);
            default -> value;
        };
    }
}
