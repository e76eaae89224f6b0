package dev.vitrine.engine.broker.api.transaction;

import dev.vitrine.engine.broker.api.ApiRequest;
import dev.vitrine.engine.broker.api.ApiSupport;
import dev.vitrine.engine.broker.api.Handler;
import dev.vitrine.engine.broker.api.MetadataView;
import dev.vitrine.engine.broker.api.TransactionCheck;
import dev.vitrine.engine.broker.api.Verification;
import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.group.GroupCoordinator;
import dev.vitrine.engine.group.request.OffsetCommit;
import dev.vitrine.engine.group.request.OffsetCommitResult;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.Replicas;
import dev.vitrine.engine.transaction.ProducerClaim;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// TxnOffsetCommit: a producer commits offsets of a group in its transaction (KIP-447). They count
/// when the transaction is committed.
///
/// - The group's partition of `__consumer_offsets` must belong to the transaction, which its
///   coordinator confirms. Up to version 4 the producer adds it, with AddOffsetsToTxn. From then on
///   the coordinator does.
/// - Topics by name, from version 6 on by id. A topic or partition that does not exist has an error
///   of its own (UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID), and comes first in the answer.
/// - Up to version 1 a group that is being loaded is COORDINATOR_NOT_AVAILABLE, which those clients
///   retry.
final class TxnOffsetCommitApi implements Handler {
    private static final short LOADING_SINCE = 2;
    private static final short ABORTABLE_SINCE = 4;

    /// The first version with which the broker adds the partition to the transaction (KIP-890).
    private static final short TRANSACTIONS_V2_SINCE = 5;

    /// The first version with GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH.
    private static final short MEMBER_ERRORS_SINCE = 6;

    private final GroupCoordinator groups;
    private final MetadataView metadata;
    private final Replicas replicas;
    private final TransactionCheck transactionCheck;

    TxnOffsetCommitApi(
            GroupCoordinator groups,
            MetadataView metadata,
            Replicas replicas,
            Verification verification) {
        this.groups = groups;
        this.metadata = metadata;
        this.replicas = replicas;
        this.transactionCheck = new TransactionCheck(metadata, verification);
    }

    @Override
    public ApiSupport support() {
        return ApiSupport.real(ApiKeys.TXN_OFFSET_COMMIT, 0, 6);
    }

    @Override
    public void handle(ApiRequest call) {
        TxnOffsetCommitRequestData request = call.body(TxnOffsetCommitRequestData.class);
        boolean byId = TxnOffsetCommitResponse.useTopicIds(call.version());
        TxnOffsetCommitResponse.Builder answer = TxnOffsetCommitResponse.newBuilder(byId);
        List<OffsetCommit.Topic> known = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            resolve(topic, byId, answer).ifPresent(known::add);
        }
        if (known.isEmpty()) {
            call.reply(answer.build().data());
            return;
        }
        OffsetCommit commit =
                new OffsetCommit(
                        request.groupId(),
                        request.generationIdOrMemberEpoch(),
                        request.memberId(),
                        request.groupInstanceId(),
                        -1,
                        known,
                        OffsetCommit.NEWEST_VERSION,
                        new TransactionalProducer(request.producerId(), request.producerEpoch()));
        Consumer<OffsetCommitResult> reply =
                result -> call.reply(answer.merge(body(result, call)).build().data());
        checkTransaction(
                call,
                request,
                error -> {
                    if (error == Errors.NONE) {
                        groups.offsetCommit(commit, reply);
                    } else {
                        reply.accept(OffsetCommitResult.rejected(commit, error));
                    }
                });
    }

    /// The partitions that exist; the others get their error at once.
    private Optional<OffsetCommit.Topic> resolve(
            TxnOffsetCommitRequestTopic topic,
            boolean byId,
            TxnOffsetCommitResponse.Builder answer) {
        Optional<String> name = metadata.topicName(byId ? "" : topic.name(), topic.topicId());
        if (name.isEmpty()) {
            answer.addPartitions(
                    topic.topicId(),
                    topic.name(),
                    topic.partitions(),
                    TxnOffsetCommitRequestPartition::partitionIndex,
                    byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return Optional.empty();
        }
        List<OffsetCommit.Partition> partitions = new ArrayList<>();
        for (TxnOffsetCommitRequestPartition p : topic.partitions()) {
            if (metadata.image().partition(name.get(), p.partitionIndex()).isPresent()) {
                partitions.add(
                        new OffsetCommit.Partition(
                                p.partitionIndex(),
                                p.committedOffset(),
                                p.committedLeaderEpoch(),
                                p.committedMetadata()));
            } else {
                answer.addPartition(
                        topic.topicId(),
                        name.get(),
                        p.partitionIndex(),
                        Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        Uuid id = metadata.image().topicId(name.get()).orElse(Uuid.ZERO_UUID);
        return partitions.isEmpty()
                ? Optional.empty()
                : Optional.of(new OffsetCommit.Topic(name.get(), id, partitions));
    }

    /// The group's partition of `__consumer_offsets` must belong to the transaction.
    private void checkTransaction(
            ApiRequest call, TxnOffsetCommitRequestData request, Consumer<Errors> then) {
        if (request.groupId().isEmpty()) {
            then.accept(Errors.INVALID_GROUP_ID);
            return;
        }
        int count = metadata.image().partitionCount(MetadataView.OFFSETS_TOPIC);
        Partition partition =
                count == 0
                        ? null
                        : replicas.find(
                                MetadataView.OFFSETS_TOPIC,
                                GroupCoordinator.partitionFor(request.groupId(), count));
        if (partition == null || !partition.isLeader()) {
            then.accept(Errors.NOT_COORDINATOR);
            return;
        }
        transactionCheck.run(
                new ProducerClaim(
                        request.transactionalId(), request.producerId(), request.producerEpoch()),
                partition,
                TransactionCheck.Client.of(call, ABORTABLE_SINCE, TRANSACTIONS_V2_SINCE),
                error ->
                        then.accept(
                                error == Errors.NOT_LEADER_OR_FOLLOWER
                                        ? Errors.NOT_COORDINATOR
                                        : error));
    }

    private static TxnOffsetCommitResponseData body(OffsetCommitResult result, ApiRequest call) {
        TxnOffsetCommitResponseData body = new TxnOffsetCommitResponseData();
        for (OffsetCommitResult.Topic topic : result.topics()) {
            TxnOffsetCommitResponseTopic answer =
                    new TxnOffsetCommitResponseTopic()
                            .setName(topic.name())
                            .setTopicId(topic.topicId());
            for (OffsetCommitResult.Partition p : topic.partitions()) {
                answer.partitions()
                        .add(
                                new TxnOffsetCommitResponsePartition()
                                        .setPartitionIndex(p.partition())
                                        .setErrorCode(errorFor(p.error(), call).code()));
            }
            body.topics().add(answer);
        }
        return body;
    }

    private static Errors errorFor(Errors error, ApiRequest call) {
        return switch (error) {
            case GROUP_ID_NOT_FOUND, STALE_MEMBER_EPOCH ->
                    call.version() < MEMBER_ERRORS_SINCE ? Errors.ILLEGAL_GENERATION : error;
            case COORDINATOR_LOAD_IN_PROGRESS ->
                    call.version() < LOADING_SINCE ? Errors.COORDINATOR_NOT_AVAILABLE : error;
            default -> error;
        };
    }
}
