package dev.vitrine.model.projection.refusal;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Setting;
import dev.vitrine.engine.config.TopicSettings;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.support.text.Message;

import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import java.util.List;
import java.util.stream.Stream;

/// Explains an error in the answer to a request, with the setting that decided it.
record ErrorText(KnownCluster cluster, Event.RequestReceived request) {
    /// @return empty for an error that clients handle by themselves, such as a change of the leader
    Message of(Errors error) {
        if (is(ApiKeys.PRODUCE) && !ofRecords(error).isEmpty()) {
            return ofRecords(error);
        }
        if (is(ApiKeys.CREATE_TOPICS) && !ofNewTopic(error).isEmpty()) {
            return ofNewTopic(error);
        }
        return switch (error) {
            case INVALID_TOPIC_EXCEPTION ->
                    Message.of(
                            "a client can't use the topic name %s; a name has only letters, digits,"
                                    + " dots, hyphens and underscores",
                            topics());
            case ILLEGAL_SASL_STATE ->
                    Message.of(
                            "it uses SASL, but this port needs security.protocol=PLAINTEXT; --sasl"
                                    + " opens a port for logins");
            case SECURITY_DISABLED ->
                    is(ApiKeys.DESCRIBE_ACLS)
                            ? Message.EMPTY
                            : Message.of(
                                    "the brokers have no authorizer; start Vitrine with --acls");
            case TOPIC_DELETION_DISABLED ->
                    Message.of("the brokers have %s", setting(BrokerSettings.DELETE_TOPIC_ENABLE));
            case INVALID_TRANSACTION_TIMEOUT ->
                    Message.of(
                            "its transaction.timeout.ms must be from 1 to %s",
                            setting(BrokerSettings.TRANSACTION_MAX_TIMEOUT_MS));
            case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH ->
                    Message.of(
                            "a newer producer has its transactional.id, or its transaction took"
                                    + " longer than its transaction.timeout.ms");
            default -> ofGroup(error);
        };
    }

    boolean is(ApiKeys api) {
        return request.api().equals(api.name);
    }

    private Message ofRecords(Errors error) {
        return switch (error) {
            case MESSAGE_TOO_LARGE ->
                    topicNames().stream()
                                    .anyMatch(it ->
                                            cluster.isOwn(it, TopicSettings.MAX_MESSAGE_BYTES))
                            ? largerThan(TopicSettings.MAX_MESSAGE_BYTES)
                            : Message.of(
                                    "%s (from the brokers' message.max.bytes)",
                                    largerThan(TopicSettings.MAX_MESSAGE_BYTES));
            case RECORD_LIST_TOO_LARGE -> largerThan(TopicSettings.SEGMENT_BYTES);
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> tooFewInSync();
            case INVALID_RECORD ->
                    values(TopicSettings.CLEANUP_POLICY).anyMatch(it -> it.contains("compact"))
                            ? Message.of(
                                    "topic %s has cleanup.policy=compact, so each record needs a"
                                            + " key",
                                    topics())
                            : Message.of(
                                    "a batch for topic %s is invalid, or its message format is"
                                            + " older than version 2",
                                    topics());
            case INVALID_TIMESTAMP ->
                    Message.of(
                            "a timestamp for topic %s is further from now than"
                                    + " message.timestamp.after.max.ms or"
                                    + " message.timestamp.before.max.ms allows",
                            topics());
            case CORRUPT_MESSAGE -> Message.of("a batch for topic %s is damaged", topics());
            case UNSUPPORTED_COMPRESSION_TYPE ->
                    Message.of("compression.type=zstd needs a newer version of the protocol");
            case POLICY_VIOLATION ->
                    Message.of(
                            "the logs of this temporary cluster are full; delete a topic, or start"
                                    + " Vitrine with --data");
            case INVALID_REQUIRED_ACKS -> Message.of("its acks must be 0, 1 or all");
            default -> Message.EMPTY;
        };
    }

    private Message largerThan(Setting limit) {
        return Message.of(
                "a batch for topic %s is larger than %s=%s",
                topics(), limit.name(), Names.oneOf(values(limit)));
    }

    /// Empty if enough replicas are in sync. Older producers also get this error while their
    /// transaction coordinator is busy.
    private Message tooFewInSync() {
        return request.partitions().entrySet().stream()
                .flatMap(topic ->
                        topic.getValue().stream().map(it -> new TopicPartition(topic.getKey(), it)))
                .flatMap(id -> cluster.tooFewInSync(id).map(inSync -> tooFew(id, inSync)).stream())
                .findFirst()
                .orElse(Message.EMPTY);
    }

    private Message tooFew(TopicPartition id, int inSync) {
        return Message.of(
                "%s has %s in-sync {replica|replicas}, but acks=all needs min.insync.replicas=%s",
                id, inSync, cluster.ofTopic(id.topic(), TopicSettings.MIN_INSYNC_REPLICAS));
    }

    private Message ofNewTopic(Errors error) {
        return switch (error) {
            case INVALID_REPLICATION_FACTOR ->
                    Message.of(
                            "the replication factor of topic %s must be from 1 to %s, the number of"
                                    + " brokers (--brokers)",
                            topics(), cluster.brokers());
            case INVALID_PARTITIONS ->
                    Message.of("topic %s needs at least one partition", topics());
            case INVALID_CONFIG ->
                    Message.of(
                            "a setting of topic %s is unknown, or has an invalid value", topics());
            default -> Message.EMPTY;
        };
    }

    private Message ofGroup(Errors error) {
        String group = Names.sanitized(request.group());
        return switch (error) {
            case INVALID_SESSION_TIMEOUT ->
                    Message.of(
                            "its session.timeout.ms must be from %s to %s",
                            setting(BrokerSettings.GROUP_MIN_SESSION_TIMEOUT_MS),
                            setting(BrokerSettings.GROUP_MAX_SESSION_TIMEOUT_MS));
            case GROUP_MAX_SIZE_REACHED ->
                    Message.of("group %s is full: %s", group, setting(maxSize()));
            case INCONSISTENT_GROUP_PROTOCOL ->
                    cluster.isShareGroup(request.group())
                            ? ofOtherType(group)
                            : Message.of(
                                    "its partition.assignment.strategy does not match that of group"
                                            + " %s",
                                    group);
            case GROUP_ID_NOT_FOUND -> ofOtherType(group);
            case UNSUPPORTED_ASSIGNOR ->
                    Message.of(
                            "its group.remote.assignor is not among %s",
                            setting(BrokerSettings.GROUP_CONSUMER_ASSIGNORS));
            case FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID ->
                    Message.of("another member of group %s has its group.instance.id", group);
            case INVALID_GROUP_ID -> Message.of("its group.id is empty");
            case OFFSET_METADATA_TOO_LARGE ->
                    Message.of(
                            "the metadata of its commit is longer than %s",
                            setting(BrokerSettings.OFFSET_METADATA_MAX_BYTES));
            default -> Message.EMPTY;
        };
    }

    /// Empty unless a client joins a group of another type.
    private Message ofOtherType(String group) {
        if ((is(ApiKeys.JOIN_GROUP) || is(ApiKeys.CONSUMER_GROUP_HEARTBEAT))
                && cluster.isShareGroup(request.group())) {
            return Message.of("%s is a share group, so a consumer needs another group.id", group);
        }
        return is(ApiKeys.SHARE_GROUP_HEARTBEAT) && cluster.isConsumerGroup(request.group())
                ? Message.of(
                        "%s is a consumer group, so a share consumer needs another group.id", group)
                : Message.EMPTY;
    }

    private Setting maxSize() {
        if (is(ApiKeys.SHARE_GROUP_HEARTBEAT)) {
            return BrokerSettings.of("group.share.max.size");
        }
        return is(ApiKeys.JOIN_GROUP)
                ? BrokerSettings.GROUP_MAX_SIZE
                : BrokerSettings.GROUP_CONSUMER_MAX_SIZE;
    }

    /// Why a topic that a client needs does not exist.
    static Message ofMissing(KnownCluster cluster, String topic) {
        String name = Names.sanitized(topic);
        Reason why = cluster.whyNotCreated(topic).orElse(null);
        if (why instanceof Reason.TopicRejected(String error, String _)
                && error.equals(Errors.INVALID_REPLICATION_FACTOR.name())) {
            return Message.of(
                    "topic %s cannot be created with %s on %s {broker|brokers}",
                    name, cluster.ofBrokers(replicationFactorOf(topic)), cluster.brokers());
        }
        if (why != null) {
            return Message.of("topic %s cannot be created: %s", name, ReasonText.message(why));
        }
        return cluster.createsTopics()
                ? Message.of(
                        "topic %s does not exist, and a consumer creates it only with"
                                + " allow.auto.create.topics=true",
                        name)
                : Message.of(
                        "topic %s does not exist, and the brokers have"
                                + " auto.create.topics.enable=false",
                        name);
    }

    private static Setting replicationFactorOf(String topic) {
        return switch (topic) {
            case Topic.GROUP_METADATA_TOPIC_NAME -> BrokerSettings.OFFSETS_TOPIC_REPLICATION_FACTOR;
            case Topic.TRANSACTION_STATE_TOPIC_NAME ->
                    BrokerSettings.TRANSACTION_STATE_REPLICATION_FACTOR;
            default -> BrokerSettings.DEFAULT_REPLICATION_FACTOR;
        };
    }

    /// The topics that the request names.
    List<String> topicNames() {
        return Stream.concat(request.partitions().keySet().stream(), request.topics().stream())
                .toList();
    }

    private Message topics() {
        return Names.oneOf(topicNames().stream());
    }

    private Stream<String> values(Setting setting) {
        return topicNames().stream().map(topic -> cluster.ofTopic(topic, setting));
    }

    private String setting(Setting setting) {
        return cluster.ofBrokers(setting);
    }
}
