package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;

/// The kind of client that a request suggests.
public enum ClientRole {
    /// The request reveals no role. For example, every client asks for versions and metadata.
    UNKNOWN,
    /// The client asks for a group's coordinator or for offsets. Admin clients do that too.
    PROBABLY_CONSUMER,
    CONSUMER,
    PRODUCER,
    ADMIN;

    public static ClientRole of(Event.RequestReceived request) {
        Event.Sender sender = request.sender();
        return switch (RequestApi.of(request.api())) {
            case PRODUCE,
                    INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN ->
                    PRODUCER;
            case FETCH,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    SHARE_GROUP_HEARTBEAT,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT ->
                    CONSUMER;
            case OFFSET_COMMIT ->
                    sender == null || sender.memberId().isEmpty() ? PROBABLY_CONSUMER : CONSUMER;
            case LIST_OFFSETS, OFFSET_FETCH, OFFSET_FOR_LEADER_EPOCH -> PROBABLY_CONSUMER;
            case FIND_COORDINATOR -> request.group().isEmpty() ? UNKNOWN : PROBABLY_CONSUMER;
            case CREATE_TOPICS,
                    DELETE_TOPICS,
                    CREATE_PARTITIONS,
                    DELETE_RECORDS,
                    DELETE_GROUPS,
                    ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS,
                    DESCRIBE_CONFIGS,
                    DESCRIBE_CLUSTER,
                    DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE,
                    STREAMS_GROUP_DESCRIBE,
                    DESCRIBE_SHARE_GROUP_OFFSETS,
                    ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS,
                    OFFSET_DELETE,
                    DESCRIBE_TOPIC_PARTITIONS,
                    DESCRIBE_LOG_DIRS,
                    DESCRIBE_QUORUM,
                    ELECT_LEADERS,
                    LIST_GROUPS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    LIST_PARTITION_REASSIGNMENTS ->
                    ADMIN;
            default -> UNKNOWN;
        };
    }

    public boolean isCertain() {
        return this != UNKNOWN && this != PROBABLY_CONSUMER;
    }

    /// The client's role after a further request that suggests `next`. A certain role never
    /// changes.
    public ClientRole then(ClientRole next) {
        return isCertain() || next == UNKNOWN ? this : next;
    }
}
