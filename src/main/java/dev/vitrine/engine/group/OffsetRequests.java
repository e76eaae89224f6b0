package dev.vitrine.engine.group;

import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.group.assignor.TopicCatalog;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.record.GroupRecord.OffsetCommitted;
import dev.vitrine.engine.group.request.OffsetCommit;
import dev.vitrine.engine.group.request.OffsetCommitResult;
import dev.vitrine.engine.group.request.OffsetFetch;
import dev.vitrine.engine.group.request.OffsetFetchResult;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Handles OffsetCommit and OffsetFetch, like Kafka's `OffsetMetadataManager`. Offsets are stored
/// first, and become visible only when they are committed.
final class OffsetRequests {
    private final GroupConfig config;
    private final Clock clock;
    private final TopicCatalog catalog;
    private final ClassicRebalance rebalance;
    private final GroupEvents events;

    private final AnswerDeadlines deadlines;

    OffsetRequests(
            GroupConfig config,
            Clock clock,
            TopicCatalog catalog,
            ClassicRebalance rebalance,
            AnswerDeadlines deadlines,
            GroupEvents events) {
        this.config = config;
        this.deadlines = deadlines;
        this.clock = clock;
        this.catalog = catalog;
        this.rebalance = rebalance;
        this.events = events;
    }

    // ---- commit ---------------------------------------------------------------------------------

    void commit(Shard shard, OffsetCommit request, Consumer<OffsetCommitResult> reply) {
        ConsumerGroup consumer = shard.consumer(request.groupId());
        ClassicGroup group = shard.classic(request.groupId());
        Errors rejection =
                consumer == null
                        ? validateCommit(shard, group, request)
                        : validateCommit(shard, consumer, request);
        if (rejection != Errors.NONE) {
            reply.accept(OffsetCommitResult.rejected(request, rejection));
            return;
        }
        TransactionalProducer producer = request.producer();
        if (producer == null) {
            renewSession(group, request.memberId());
        }
        List<GroupRecord> records = new ArrayList<>();
        List<OffsetCommitResult.Topic> results = decide(request, records);
        if (records.isEmpty()) {
            deadlines.afterWrites(
                    shard,
                    request.groupId(),
                    new OffsetCommitResult(results),
                    error -> OffsetCommitResult.rejected(request, error),
                    reply);
            return;
        }
        Consumer<Errors> replyInTime =
                deadlines.withTimeout(
                        request.groupId(),
                        error -> reply.accept(new OffsetCommitResult(failed(results, error))));
        shard.append(
                request.groupId(),
                producer,
                records,
                error -> {
                    if (error == Errors.NONE) {
                        if (producer == null) {
                            apply(shard, records);
                        } else {
                            replay(shard, producer.id(), records);
                        }
                    }
                    replyInTime.accept(error);
                });
    }

    private void replay(Shard shard, long producerId, List<GroupRecord> records) {
        records.forEach(each -> shard.replay(producerId, each, clock.dateMs()));
    }

    /// A transaction with offsets has ended.
    void onTransactionEnded(Shard shard, long producerId, boolean committed) {
        List<OffsetCommitted> counting = shard.replayMarker(producerId, committed, clock.dateMs());
        if (shard.state() != Shard.State.LOADING) {
            counting.forEach(this::emit);
        }
    }

    private Errors validateCommit(Shard shard, ConsumerGroup group, OffsetCommit request) {
        return shard.mayWrite(request.groupId())
                ? new ConsumerOffsets(group, catalog).commitRejection(request)
                : Errors.COORDINATOR_NOT_AVAILABLE;
    }

    private static Errors validateCommit(
            Shard shard, @Nullable ClassicGroup group, OffsetCommit request) {
        if (!shard.mayWrite(request.groupId())) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        if (group == null
                && (request.generationId() >= 0 || shard.isShareGroup(request.groupId()))) {
            return Errors.GROUP_ID_NOT_FOUND;
        }
        if (group == null) {
            // A client that uses only the group id may create the group with its first commit.
            return shard.groups.size() < GroupConfig.GROUPS_MAX
                    ? Errors.NONE
                    : Errors.COORDINATOR_NOT_AVAILABLE;
        }
        if (group.isDeadOrDeleting()) {
            return Errors.COORDINATOR_NOT_AVAILABLE;
        }
        if (request.isOfUnnamedMember() || (request.generationId() < 0 && group.isEmpty())) {
            return Errors.NONE;
        }
        boolean asMember =
                request.generationId() >= 0
                        || !request.memberId().isEmpty()
                        || request.groupInstanceId() != null;
        if (!asMember) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        Errors error = group.validateMember(request.memberId(), request.groupInstanceId());
        if (error != Errors.NONE) {
            return error;
        }
        if (request.generationId() != group.generation()) {
            return Errors.ILLEGAL_GENERATION;
        }
        // A member that has just joined does not know its new assignment yet. It must not commit
        // now, because its old partitions may have new owners.
        return group.is(ClassicState.COMPLETING_REBALANCE) && request.producer() == null
                ? Errors.REBALANCE_IN_PROGRESS
                : Errors.NONE;
    }

    /// A commit shows that the member is alive, so its session starts again.
    private void renewSession(@Nullable ClassicGroup group, String memberId) {
        if (group == null
                || (!group.is(ClassicState.STABLE)
                        && !group.is(ClassicState.PREPARING_REBALANCE))) {
            return;
        }
        ClassicMember member = group.member(memberId);
        if (member != null) {
            rebalance.restartSession(group, member);
        }
    }

    private List<OffsetCommitResult.Topic> decide(OffsetCommit request, List<GroupRecord> records) {
        long dateMs = clock.dateMs();
        long expireMs =
                request.retentionMs() < 0
                        ? -1
                        : dateMs + Math.min(request.retentionMs(), Long.MAX_VALUE - dateMs);
        List<OffsetCommitResult.Topic> results = new ArrayList<>();
        for (OffsetCommit.Topic topic : request.topics()) {
            List<OffsetCommitResult.Partition> partitions = new ArrayList<>();
            for (OffsetCommit.Partition p : topic.partitions()) {
                String metadata = p.metadata() == null ? "" : p.metadata();
                Errors error = Errors.NONE;
                if (metadata.length() > config.offsetMetadataMaxChars()) {
                    error = Errors.OFFSET_METADATA_TOO_LARGE;
                } else {
                    records.add(
                            new OffsetCommitted(
                                    request.groupId(),
                                    topic.name(),
                                    p.partition(),
                                    p.offset(),
                                    p.leaderEpoch(),
                                    metadata,
                                    dateMs,
                                    expireMs,
                                    topic.topicId()));
                }
                partitions.add(new OffsetCommitResult.Partition(p.partition(), error));
            }
            results.add(new OffsetCommitResult.Topic(topic.name(), topic.topicId(), partitions));
        }
        return results;
    }

    private void apply(Shard shard, List<GroupRecord> records) {
        for (GroupRecord record : records) {
            shard.replay(record, clock.dateMs());
            if (record instanceof OffsetCommitted r) {
                emit(r);
            }
        }
    }

    private void emit(OffsetCommitted r) {
        events.committed(
                r.group(), r.topic(), r.partition(), r.offset(), r.commitTimestampMs(), false);
    }

    /// Replaces the result of the partitions whose write failed. The others keep their own error.
    private static List<OffsetCommitResult.Topic> failed(
            List<OffsetCommitResult.Topic> results, Errors error) {
        return results.stream()
                .map(topic ->
                        new OffsetCommitResult.Topic(
                                topic.name(),
                                topic.topicId(),
                                topic.partitions().stream()
                                        .map(p ->
                                                p.error() == Errors.NONE
                                                        ? new OffsetCommitResult.Partition(
                                                                p.partition(), error)
                                                        : p)
                                        .toList()))
                .toList();
    }

    // ---- fetch ----------------------------------------------------------------------------------

    /// A request for stable offsets waits for the partition's open writes. If that takes longer
    /// than `offsets.commit.timeout.ms`, the answer is NOT_COORDINATOR, because the group may have
    /// a new coordinator by then.
    void fetch(
            Shard shard,
            OffsetFetch.Group request,
            boolean requireStable,
            Consumer<OffsetFetchResult> reply) {
        OffsetFetchResult now = fetchNow(shard, request, requireStable);
        if (!requireStable || now.error() != Errors.NONE || shard.writes.isEmpty()) {
            reply.accept(now);
            return;
        }
        deadlines.afterWrites(
                shard,
                request.groupId(),
                error ->
                        reply.accept(
                                error == Errors.NONE
                                        ? fetchNow(shard, request, true)
                                        : new OffsetFetchResult(
                                                request.groupId(),
                                                Errors.NOT_COORDINATOR,
                                                List.of())));
    }

    /// A partition without a committed offset is not an error. Only groups of the consumer protocol
    /// check the member id and the epoch.
    private OffsetFetchResult fetchNow(
            Shard shard, OffsetFetch.Group request, boolean requireStable) {
        ConsumerGroup consumer = shard.consumer(request.groupId());
        Errors rejection =
                consumer == null
                        ? Errors.NONE
                        : new ConsumerOffsets(consumer, catalog)
                                .fetchRejection(request.memberId(), request.memberEpoch());
        if (rejection != Errors.NONE) {
            return new OffsetFetchResult(request.groupId(), rejection, List.of());
        }
        GroupOffsets offsets = shard.offsets(request.groupId());
        List<OffsetFetch.Topic> requested = request.topics();
        List<OffsetFetchResult.Topic> topics = new ArrayList<>();
        if (requested != null) {
            for (OffsetFetch.Topic topic : requested) {
                List<OffsetFetchResult.Partition> partitions = new ArrayList<>();
                for (int p : topic.partitions()) {
                    if (requireStable
                            && shard.transactional.isOpen(request.groupId(), topic.name(), p)) {
                        partitions.add(unstable(p));
                        continue;
                    }
                    CommittedOffset committed =
                            offsets == null ? null : offsets.of(topic.name(), p);
                    boolean ofDeletedTopic =
                            committed != null && differ(committed.topicId(), topic.topicId());
                    partitions.add(fetched(p, ofDeletedTopic ? null : committed));
                }
                topics.add(new OffsetFetchResult.Topic(topic.name(), partitions));
            }
        } else if (offsets != null) {
            offsets.all()
                    .forEach((topic, committed) -> {
                        List<OffsetFetchResult.Partition> partitions = new ArrayList<>();
                        committed.forEach((p, offset) ->
                                partitions.add(
                                        requireStable
                                                        && shard.transactional.isOpen(
                                                                request.groupId(), topic, p)
                                                ? unstable(p)
                                                : fetched(p, offset)));
                        topics.add(new OffsetFetchResult.Topic(topic, partitions));
                    });
        }
        return new OffsetFetchResult(request.groupId(), Errors.NONE, topics);
    }

    private static boolean differ(Uuid stored, Uuid requested) {
        return !stored.equals(Uuid.ZERO_UUID)
                && !requested.equals(Uuid.ZERO_UUID)
                && !stored.equals(requested);
    }

    private static OffsetFetchResult.Partition unstable(int partition) {
        return new OffsetFetchResult.Partition(
                partition,
                OffsetFetchResult.NO_OFFSET,
                -1,
                "",
                Uuid.ZERO_UUID,
                Errors.UNSTABLE_OFFSET_COMMIT);
    }

    private static OffsetFetchResult.Partition fetched(
            int partition, @Nullable CommittedOffset committed) {
        return committed == null
                ? new OffsetFetchResult.Partition(
                        partition, OffsetFetchResult.NO_OFFSET, -1, "", Uuid.ZERO_UUID)
                : new OffsetFetchResult.Partition(
                        partition,
                        committed.offset(),
                        committed.leaderEpoch(),
                        committed.metadata(),
                        committed.topicId());
    }
}
