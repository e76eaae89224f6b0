package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.fault.Fault;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The APIs of Kafka that the projection distinguishes.
public enum RequestApi {
    PRODUCE,
    FETCH,
    METADATA,
    ALTER_PARTITION,
    SHARE_FETCH,
    SHARE_ACKNOWLEDGE,
    LIST_OFFSETS,
    OFFSET_FOR_LEADER_EPOCH,
    OFFSET_FETCH,
    OFFSET_COMMIT,
    FIND_COORDINATOR,

    INIT_PRODUCER_ID,
    ADD_PARTITIONS_TO_TXN,
    ADD_OFFSETS_TO_TXN,
    TXN_OFFSET_COMMIT,
    END_TXN,

    JOIN_GROUP,
    SYNC_GROUP,
    LEAVE_GROUP,
    HEARTBEAT,
    CONSUMER_GROUP_HEARTBEAT,
    SHARE_GROUP_HEARTBEAT,
    STREAMS_GROUP_HEARTBEAT,
    BROKER_HEARTBEAT,
    BROKER_REGISTRATION,
    VOTE,

    CREATE_TOPICS,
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
    LIST_PARTITION_REASSIGNMENTS,

    OTHER;

    private static final Map<String, RequestApi> BY_NAME = new HashMap<>();

    static {
        for (RequestApi api : values()) {
            BY_NAME.put(api.name(), api);
            BY_NAME.put(
                    Arrays.stream(api.name().split("_"))
                            .map(word ->
                                    word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                            .collect(Collectors.joining()),
                    api);
        }
    }

    /// @param key Kafka's number of the API
    public static RequestApi of(int key) {
        return of(Fault.apiName(key));
    }

    /// @param name `JoinGroup`, as in events, or `JOIN_GROUP`, as in faults
    public static RequestApi of(String name) {
        return BY_NAME.getOrDefault(name, OTHER);
    }

    /// Whether its answers carry records.
    public boolean fetches() {
        return this == FETCH || this == SHARE_FETCH;
    }

    /// Whether a member of a group sends it again and again to its coordinator.
    public boolean isOfMembersHeartbeat() {
        return this == HEARTBEAT
                || this == CONSUMER_GROUP_HEARTBEAT
                || this == SHARE_GROUP_HEARTBEAT
                || this == STREAMS_GROUP_HEARTBEAT;
    }
}
