package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Optional;
import java.util.stream.Stream;

/// Finds the settings of a topic that do not act as they read. The sentence below the stage names
/// them at the topic's first record, unless the topic only has the brokers' default.
record SettingFindings(Snapshot now, TopicView topic) {
    private static final String MINIMUM = SettingsFold.MIN_INSYNC_REPLICAS;

    Stream<Finding> find() {
        return Stream.of(aboveReplicas().or(this::withoutAcksAll), retentionWithoutDeletion())
                .flatMap(Optional::stream);
    }

    private Optional<Finding> aboveReplicas() {
        int minimum = SettingsFold.askedMinInSync(now, topic.name());
        int replicas =
                topic.partitions().stream()
                        .mapToInt(each -> each.replicas().size())
                        .min()
                        .orElse(minimum);
        Message fact =
                Message.of(
                        "%s has min.insync.replicas=%s, but only %s {replica|replicas}.",
                        topic.name(), minimum, replicas);
        Message rule =
                Message.of(
                        "Kafka lowers the minimum to %s, and acknowledges the records. Older"
                                + " versions refused them.",
                        replicas);
        return minimum > replicas ? Optional.of(of(MINIMUM, fact, rule)) : Optional.empty();
    }

    private Optional<Finding> withoutAcksAll() {
        int minimum = SettingsFold.askedMinInSync(now, topic.name());
        if (minimum < 2 || !topic.configs().containsKey(MINIMUM)) {
            return Optional.empty();
        }
        for (ClientView each : now.clients()) {
            boolean writes = each.isHere() && each.writes().contains(topic.name());
            if (writes && !each.inApp() && !each.waitsForReplicas()) {
                Message fact =
                        Message.of(
                                "%s has min.insync.replicas=%s, but %s writes with acks=%s.",
                                topic.name(), minimum, each.name(), each.acks());
                Message rule =
                        Message.of("A broker checks the minimum only for a write with acks=all.");
                Subject writer = new Subject.OfClient(each.name());
                return Optional.of(of(MINIMUM, fact, rule).alsoAbout(Stream.of(writer)));
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> retentionWithoutDeletion() {
        long ms = topic.limit("retention.ms");
        if (ms <= 0 || !"compact".equals(topic.configs().get("cleanup.policy"))) {
            return Optional.empty();
        }
        Message fact =
                Message.of("%s has retention.ms=%s, but cleanup.policy=compact.", topic.name(), ms);
        Message rule =
                Message.of("Kafka deletes records for their age only if the policy has delete.");
        return Optional.of(of("retention.ms", fact, rule));
    }

    private Finding of(String setting, Message fact, Message rule) {
        long firstRecordMs =
                topic.partitions().stream()
                        .mapToLong(each -> each.age().firstAppendAtMs())
                        .filter(ms -> ms > 0)
                        .min()
                        .orElse(0);
        long sinceMs = topic.configs().containsKey(setting) ? firstRecordMs : 0;
        Subject about = new Subject.OfTopic(topic.name());
        return Finding.of(Kind.SETTING_LIMITED, sinceMs, fact, about).decidedBy(setting, rule);
    }
}
