package dev.vitrine.picture.frames.topics;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Derives the name and kind of a program from the ids of its clients.
final class ClientIds {
    /// The ids that libraries and Kafka's tools choose. Unrelated programs share them.
    private static final Pattern DEFAULT =
            Pattern.compile(
                    "|rdkafka|sarama|kafkajs|kgo|kcat|kafkacat|producer-.+|consumer-.+"
                            + "|(aiokafka|kafka-python)-.+");

    private static final Pattern TOOL = Pattern.compile("(console|perf)-(producer|consumer).*");

    /// Kafka Streams adds the name of a thread to the id of an instance.
    private static final Pattern STREAMS =
            Pattern.compile("(.+?)-((StreamThread|StateUpdater)-\\d+-.+|global-consumer)");

    /// Unless `client.id` is set, the id of an instance is the application's id and a UUID.
    private static final Pattern INSTANCE =
            Pattern.compile("(.+)-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Pattern ROLE =
            Pattern.compile("(.+)[-_.](producer|consumer|writer|reader)");

    private ClientIds() {}

    /// Whether the id is a library's default, and so no good name for a program.
    static boolean isDefault(String id) {
        return DEFAULT.matcher(id).matches();
    }

    /// The instance of a Kafka Streams application that a client belongs to.
    static Optional<String> streamsInstance(String id) {
        return first(STREAMS, id);
    }

    /// The `application.id` in the id of an instance. It is also the name of the group.
    static Optional<String> application(String instance) {
        return first(INSTANCE, instance);
    }

    /// The name that its author gave a program: `billing` for `billing`, `billing-consumer` and
    /// `billing-producer`. Empty if the id is a default.
    static Optional<String> program(String id) {
        return isDefault(id) || TOOL.matcher(id).matches()
                ? Optional.empty()
                : Optional.of(first(ROLE, id).orElse(id));
    }

    private static Optional<String> first(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.matches() ? Optional.of(found.group(1)) : Optional.empty();
    }
}
