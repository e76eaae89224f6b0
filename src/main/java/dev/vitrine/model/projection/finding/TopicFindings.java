package dev.vitrine.model.projection.finding;

import static dev.vitrine.model.projection.wait.PartitionWaits.subject;

import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.PartitionAge;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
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
        return now.clients().stream()
                .filter(each -> each.isHere() && each.writes().contains(topic.name()))
                .flatMap(each -> Stream.ofNullable(now.usage().clients().get(each.name())))
                .filter(each ->
                        topic.partitions().getFirst().age().createdAtMs() < each.metadataAtMs()
                                && each.metadataAtMs() < addedAtMs
                                && addedAtMs < each.producedAtMs()
                                && now.usage().completeFromMs() < each.metadataAtMs())
                .findFirst()
                .map(each ->
                        Finding.of(
                                        Kind.NEW_PARTITIONS_EMPTY,
                                        addedAtMs,
                                        Message.of(
                                                "%s is empty: %s has not asked for metadata since"
                                                        + " it was added.",
                                                added.id(), each.name()),
                                        new Subject.OfTopic(topic.name()),
                                        new Subject.OfClient(each.name()))
                                .decidedBy(
                                        metadataAge(each.name()),
                                        Message.of(
                                                "A producer asks again after %s, which is usually 5"
                                                        + " minutes.",
                                                metadataAge(each.name())))
                                .advising(Advice.RESTART_PRODUCER, Library.of(now, each.name())));
    }

    private String metadataAge(String client) {
        return Library.of(now, client).spell("metadata.max.age.ms");
    }

    private Optional<Finding> hotPartition() {
        long all = topic.partitions().stream().mapToLong(PartitionView::logEnd).sum();
        return topic.partitions().stream()
                .filter(each ->
                        topic.partitions().size() > 1
                                && all >= HOT_RECORDS_MIN
                                && each.logEnd() >= HOT_SHARE * all)
                .findFirst()
                .map(hot ->
                        Finding.of(
                                        Kind.HOT_PARTITION,
                                        0,
                                        Message.of(
                                                "%s has %s of the %s offsets of its topic.",
                                                hot.id(), hot.logEnd(), all),
                                        subject(hot))
                                .alsoAbout(
                                        now.groups().stream()
                                                .filter(group ->
                                                        group.lags().stream()
                                                                .anyMatch(lag ->
                                                                        lag.id().equals(hot.id())
                                                                                && lag.lag() > 0))
                                                .map(group -> new Subject.OfGroup(group.name())))
                                .guessing(
                                        "key",
                                        Message.of(
                                                "They have few keys, the program chooses the"
                                                    + " partition, or they have no key, and the"
                                                    + " producer stays with one for a while.")));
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
