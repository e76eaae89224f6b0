package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;
import dev.vitrine.support.text.SpellingSuggestion;

import java.util.Optional;
import java.util.stream.Stream;

/// Finds clients that ask for the wrong topic, and internal topics that cannot be created.
record MissingTopicFindings(Snapshot now) {
    /// A client is reported only after this time, because a program that has just started may still
    /// create its topic, or write to it.
    private static final long STARTING_MS = 2_000;

    /// A shorter name is similar to too many others.
    private static final int SIMILAR_CHARS_MIN = 4;

    Stream<Finding> find() {
        return Stream.of(
                        now.usage().clients().values().stream().flatMap(this::wrongTopic),
                        now.missingTopics().entrySet().stream()
                                .map(each ->
                                        Finding.of(
                                                Kind.NO_COORDINATOR,
                                                0,
                                                Message.of(
                                                        "Kafka needs the internal topic %s but"
                                                                + " can't create it: %s",
                                                        each.getKey(), each.getValue()),
                                                new Subject.OfCluster())))
                .flatMap(each -> each);
    }

    private Stream<Finding> wrongTopic(ClientActivity client) {
        long sinceMs = client.sinceMs() + STARTING_MS;
        return client.role() == ClientRole.ADMIN
                        || (client.isInApp() && client.hasLeft())
                        || now.atMs() < sinceMs
                ? Stream.empty()
                : client.topics().stream()
                        .flatMap(name -> wrongTopic(client, name, sinceMs).stream())
                        .limit(1);
    }

    private Optional<Finding> wrongTopic(ClientActivity client, String name, long sinceMs) {
        TopicView topic = now.topic(name);
        if (topic != null && (hasRecords(topic) || client.role() != ClientRole.CONSUMER)) {
            return Optional.empty();
        }
        Subject[] about = {
            new Subject.OfClient(client.name()),
            new Subject.OfTopic(name),
            new Subject.OfGroup(client.group())
        };
        for (TopicView other : now.topics()) {
            if (isSimilar(name, other.name())
                    && hasRecords(other)
                    && !client.topics().contains(other.name())) {
                Message text =
                        Message.of(
                                topic == null
                                        ? "%s asked for the topic %s, which does not exist. The"
                                                + " topic %s has records."
                                        : "%s asked for the topic %s, which is empty. The topic %s"
                                                + " has records.",
                                client.name(),
                                name,
                                other.name());
                Message rule = Message.of("Each letter of a name counts, also its case.");
                return Optional.of(
                        Finding.of(Kind.SIMILAR_TOPIC, sinceMs, text, about).decidedBy("", rule));
            }
        }
        Message text =
                Message.of("%s asked for the topic %s, which does not exist.", client.name(), name);
        Finding missing =
                Finding.of(Kind.MISSING_TOPIC, sinceMs, text, about)
                        .decidedBy("auto.create.topics.enable", Message.EMPTY);
        return topic == null ? Optional.of(missing) : Optional.empty();
    }

    private static boolean hasRecords(TopicView topic) {
        return topic.partitions().stream()
                .flatMap(each -> each.logs().stream())
                .anyMatch(log -> log.logEndOffset() > log.logStartOffset());
    }

    /// Whether one name looks like a typing error of the other. Names that differ only in their
    /// digits, such as those of retry topics, do not count.
    private static boolean isSimilar(String one, String other) {
        return one.length() >= SIMILAR_CHARS_MIN
                && Math.abs(one.length() - other.length()) <= 1
                && SpellingSuggestion.distance(one, other) <= 1
                && !one.replaceAll("\\d", "").equals(other.replaceAll("\\d", ""));
    }
}
