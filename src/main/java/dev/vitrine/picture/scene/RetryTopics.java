package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Sorts the retry topics of a topic after it, and then its dead letter topic. Recognises them by
/// names like those of Spring Kafka: `orders-retry-1000`, `orders.DLT`.
public final class RetryTopics {
    private static final Pattern NAME =
            Pattern.compile(
                    "(?i)(.+?)[-._](?:(retry|retries)(?:[-._]?(\\d{1,9})(ms|s|m|h)?(?:-\\d+)?)?|dlt|dlq|dead[-._]?letters?)");

    /// @param source the index of the topic that it follows, or its own
    /// @param delay orders the topics of one source
    private record Rank(TopicView topic, int source, long delay) {}

    private RetryTopics() {}

    /// All other topics keep their order.
    public static List<TopicView> afterTheirSources(List<TopicView> topics, Snapshot snapshot) {
        Map<String, Integer> places = new HashMap<>();
        topics.forEach(topic -> places.put(topic.name(), places.size()));
        Map<String, String> deadLetters = new HashMap<>();
        for (ClientView client : snapshot.clients()) {
            String target = new ShownConsumer(client.settings()).deadLetterTopic();
            client.reads().forEach(read -> deadLetters.putIfAbsent(target, sourceOf(read)));
        }
        List<Rank> ranks = new ArrayList<>();
        for (TopicView topic : topics) {
            String name = deadLetters.getOrDefault(topic.name(), sourceOf(topic.name()));
            int source = places.getOrDefault(name, ranks.size());
            ranks.add(new Rank(topic, source, source == ranks.size() ? -1 : delay(topic.name())));
        }
        ranks.sort(Comparator.comparingInt(Rank::source).thenComparingLong(Rank::delay));
        return ranks.stream().map(Rank::topic).toList();
    }

    private static String sourceOf(String topic) {
        Matcher name = NAME.matcher(topic);
        return name.matches() ? name.group(1) : topic;
    }

    private static long delay(String topic) {
        Matcher name = NAME.matcher(topic);
        if (!name.matches() || name.group(2) == null) {
            return Long.MAX_VALUE;
        }
        TimeUnit unit =
                switch (name.group(4)) {
                    case "s" -> TimeUnit.SECONDS;
                    case "m" -> TimeUnit.MINUTES;
                    case "h" -> TimeUnit.HOURS;
                    case null, default -> TimeUnit.MILLISECONDS;
                };
        return name.group(3) == null ? 0 : unit.toMillis(Long.parseLong(name.group(3)));
    }
}
