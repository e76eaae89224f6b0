package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.wait.PartitionWaits.subject;

import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.PartitionAge;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.support.text.Message;

import java.util.Optional;
import java.util.stream.Stream;

/// Finds why the records of one topic are spread unevenly, or are not deleted.
record TopicFindings(Snapshot now, TopicView topic) {
    /// With fewer records, an uneven spread is chance.
    private static final long HOT_RECORDS_MIN = 50;

    private static final double HOT_SHARE = 0.8;

    /// A compacted log must be this old before the missing compaction is reported.
    private static final long COMPACTION_MS = 10_000;

    private static final long WEEK_HOURS = 168;
    private static final long HOUR_MS = 3_600_000;

    Stream<Finding> find() {
        return topic.isOfProgram()
                ? Stream.empty()
                : Stream.concat(
                        unknownPartitions().or(this::hotPartition).stream(),
                        topic.partitions().stream()
                                .flatMap(each -> openSegment(each).stream())
                                .limit(1));
    }

    private Optional<Finding> unknownPartitions() {
        if (topic.partitions().size() < 2 || topic.partitions().getLast().logEnd() > 0) {
            return Optional.empty();
        }
        PartitionView added = topic.partitions().getLast();
        long addedAtMs = added.age().createdAtMs();
        if (topic.partitions().stream()
                .noneMatch(each -> each.age().lastAppendAtMs() > addedAtMs)) {
            return Optional.empty();
        }
        long createdAtMs = topic.partitions().getFirst().age().createdAtMs();
        long knownFromMs = Math.max(createdAtMs, now.usage().completeFromMs());
        return now.clients().stream()
                .filter(each -> each.isHere() && each.writes().contains(topic.name()))
                .flatMap(each -> Stream.ofNullable(now.usage().clients().get(each.name())))
                .filter(each -> knownFromMs < each.metadataAtMs())
                .filter(each -> each.metadataAtMs() < addedAtMs && addedAtMs < each.producedAtMs())
                .findFirst()
                .map(each -> unknownTo(each, added));
    }

    private Finding unknownTo(ClientActivity producer, PartitionView added) {
        String age = Library.of(now, producer.name()).spell("metadata.max.age.ms");
        Message text =
                Message.of(
                        "%s is empty: %s has not asked for metadata since it was added.",
                        added.id(), producer.name());
        Message rule =
                Message.of("A producer asks again after %s, which is usually 5 minutes.", age);
        Subject[] about = {
            new Subject.OfTopic(topic.name()), new Subject.OfClient(producer.name())
        };
        return Finding.of(Kind.NEW_PARTITIONS_EMPTY, added.age().createdAtMs(), text, about)
                .decidedBy(age, rule)
                .advisingIf(producer.isInApp(), Advice.RESTART_PRODUCER);
    }

    private Optional<Finding> hotPartition() {
        long all = topic.partitions().stream().mapToLong(PartitionView::logEnd).sum();
        return topic.partitions().stream()
                .filter(_ -> topic.partitions().size() > 1 && all >= HOT_RECORDS_MIN)
                .filter(each -> each.logEnd() >= HOT_SHARE * all)
                .findFirst()
                .map(hot -> hotPartition(hot, all));
    }

    private Finding hotPartition(PartitionView hot, long all) {
        Message text =
                Message.of(
                        "%s has %s of the %s offsets of its topic.", hot.id(), hot.logEnd(), all);
        Stream<Subject> behind =
                now.groups().stream()
                        .filter(group ->
                                Stream.ofNullable(group.lag(hot.id()))
                                        .anyMatch(lag -> lag.lag() > 0))
                        .map(group -> new Subject.OfGroup(group.name()));
        return Finding.of(Kind.HOT_PARTITION, hot.age().firstAppendAtMs(), text, subject(hot))
                .alsoAbout(behind)
                .decidedBy("key", hotKey(hot));
    }

    /// Empty unless the sampled keys show why a partition gets most records.
    private Message hotKey(PartitionView hot) {
        Usage.Spread spread = now.usage().spreads().get(topic.name());
        Usage.HotKey key = spread == null ? null : spread.hotKey();
        return key == null || !key.id().equals(hot.id())
                ? Message.EMPTY
                : Message.of(
                        "Most new records have %s. Records with one key share a partition.",
                        key.text());
    }

    /// The finding that retention or compaction cannot act, because all records are in the open
    /// segment. A log reports only small segments. For other logs, age and size show that there is
    /// only one segment.
    private Optional<Finding> openSegment(PartitionView partition) {
        ReplicaView log = partition.log(partition.leader());
        PartitionAge age = partition.age();
        if (log == null
                || log.logEndOffset() < 2
                || log.logStartOffset() > 0
                || log.compactedTo() > 0
                || log.segments().size() > 1
                || partition.appendedRecords() != log.logEndOffset()
                || age.lastAppendAtMs() - age.firstAppendAtMs()
                        >= limit(
                                "segment.ms",
                                now.usage()
                                        .number(
                                                "log.roll.ms",
                                                now.usage().number("log.roll.hours", WEEK_HOURS)
                                                        * HOUR_MS))
                || partition.appendedBytes()
                        >= limit(
                                "segment.bytes",
                                now.usage().number("log.segment.bytes", 1 << 30))) {
            return Optional.empty();
        }
        boolean compacts =
                topic.configs()
                        .getOrDefault(
                                "cleanup.policy",
                                now.usage().settings().getOrDefault("log.cleanup.policy", ""))
                        .contains("compact");
        long waitMs = compacts ? COMPACTION_MS : topic.limit("retention.ms");
        if (waitMs == 0
                || now.atMs() - age.firstAppendAtMs() < waitMs
                || topic.limit("max.compaction.lag.ms") > 0) {
            return Optional.empty();
        }
        Finding found =
                Finding.of(
                        Kind.OPEN_SEGMENT,
                        age.firstAppendAtMs() + waitMs,
                        Message.of(
                                "All records of %s are still in its open segment.", partition.id()),
                        subject(partition));
        if (!compacts && now.atMs() - age.lastAppendAtMs() > waitMs) {
            return Optional.of(
                    found.decidedBy(
                            "log.retention.check.interval.ms",
                            Message.of(
                                    "A broker looks for old segments only every"
                                            + " log.retention.check.interval.ms.")));
        }
        return Optional.of(
                found.decidedBy(
                        "segment.ms",
                        Message.of(
                                compacts
                                        ? "Kafka compacts only closed segments. The first record"
                                                + " after segment.ms closes this one."
                                        : "Kafka deletes only whole segments. The first record"
                                                + " after segment.ms closes this one.")));
    }

    private long limit(String setting, long ofBrokers) {
        return topic.limit(setting) > 0 ? topic.limit(setting) : ofBrokers;
    }
}
