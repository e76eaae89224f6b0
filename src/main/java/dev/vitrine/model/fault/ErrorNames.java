package dev.vitrine.model.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Kafka's names of its errors (https://kafka.apache.org/protocol#protocol_error_codes).

public final class ErrorNames {
    /// In alphabetical order, without `NONE`.
    public static final List<String> ALL =
            List.of(
                    """
                    BROKER_ID_NOT_REGISTERED BROKER_NOT_AVAILABLE CLUSTER_AUTHORIZATION_FAILED
                    CONCURRENT_TRANSACTIONS CONTROLLER_ID_NOT_REGISTERED
                    COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE CORRUPT_MESSAGE
                    DELEGATION_TOKEN_AUTHORIZATION_FAILED DELEGATION_TOKEN_AUTH_DISABLED
                    DELEGATION_TOKEN_EXPIRED DELEGATION_TOKEN_NOT_FOUND
                    DELEGATION_TOKEN_OWNER_MISMATCH DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
                    DUPLICATE_BROKER_REGISTRATION DUPLICATE_RESOURCE DUPLICATE_SEQUENCE_NUMBER
                    DUPLICATE_VOTER ELECTION_NOT_NEEDED ELIGIBLE_LEADERS_NOT_AVAILABLE
                    FEATURE_UPDATE_FAILED FENCED_INSTANCE_ID FENCED_LEADER_EPOCH FENCED_MEMBER_EPOCH
                    FENCED_STATE_EPOCH FETCH_SESSION_ID_NOT_FOUND FETCH_SESSION_TOPIC_ID_ERROR
                    GROUP_AUTHORIZATION_FAILED GROUP_DELETION_FAILED GROUP_ID_NOT_FOUND
                    GROUP_MAX_SIZE_REACHED GROUP_SUBSCRIBED_TO_TOPIC ILLEGAL_GENERATION
                    ILLEGAL_SASL_STATE INCONSISTENT_CLUSTER_ID INCONSISTENT_GROUP_PROTOCOL
                    INCONSISTENT_TOPIC_ID INCONSISTENT_VOTER_SET INELIGIBLE_REPLICA
                    INVALID_COMMIT_OFFSET_SIZE INVALID_CONFIG INVALID_FETCH_SESSION_EPOCH
                    INVALID_FETCH_SIZE INVALID_GROUP_ID INVALID_PARTITIONS INVALID_PRINCIPAL_TYPE
                    INVALID_PRODUCER_EPOCH INVALID_PRODUCER_ID_MAPPING INVALID_RECORD
                    INVALID_RECORD_STATE INVALID_REGISTRATION INVALID_REGULAR_EXPRESSION
                    INVALID_REPLICATION_FACTOR INVALID_REPLICA_ASSIGNMENT INVALID_REQUEST
                    INVALID_REQUIRED_ACKS INVALID_SESSION_TIMEOUT INVALID_SHARE_SESSION_EPOCH
                    INVALID_TIMESTAMP INVALID_TOPIC_EXCEPTION INVALID_TRANSACTION_TIMEOUT
                    INVALID_TXN_STATE INVALID_UPDATE_VERSION INVALID_VOTER_KEY KAFKA_STORAGE_ERROR
                    LEADER_NOT_AVAILABLE LISTENER_NOT_FOUND LOG_DIR_NOT_FOUND MEMBER_ID_REQUIRED
                    MESSAGE_TOO_LARGE MISMATCHED_ENDPOINT_TYPE NETWORK_EXCEPTION NEW_LEADER_ELECTED
                    NON_EMPTY_GROUP NOT_CONTROLLER NOT_COORDINATOR NOT_ENOUGH_REPLICAS
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND NOT_LEADER_OR_FOLLOWER
                    NO_REASSIGNMENT_IN_PROGRESS OFFSET_METADATA_TOO_LARGE
                    OFFSET_MOVED_TO_TIERED_STORAGE OFFSET_NOT_AVAILABLE OFFSET_OUT_OF_RANGE
                    OPERATION_NOT_ATTEMPTED OUT_OF_ORDER_SEQUENCE_NUMBER POLICY_VIOLATION
                    POSITION_OUT_OF_RANGE PREFERRED_LEADER_NOT_AVAILABLE
                    PRINCIPAL_DESERIALIZATION_FAILURE PRODUCER_FENCED REASSIGNMENT_IN_PROGRESS
                    REBALANCE_IN_PROGRESS REBOOTSTRAP_REQUIRED RECORD_LIST_TOO_LARGE
                    REPLICA_NOT_AVAILABLE REQUEST_TIMED_OUT RESOURCE_NOT_FOUND
                    SASL_AUTHENTICATION_FAILED SECURITY_DISABLED SHARE_SESSION_LIMIT_REACHED
                    SHARE_SESSION_NOT_FOUND SNAPSHOT_NOT_FOUND STALE_BROKER_EPOCH
                    STALE_CONTROLLER_EPOCH STALE_MEMBER_EPOCH STREAMS_INVALID_TOPOLOGY
                    STREAMS_INVALID_TOPOLOGY_EPOCH STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED
                    STREAMS_TOPOLOGY_FENCED TELEMETRY_TOO_LARGE THROTTLING_QUOTA_EXCEEDED
                    TOPIC_ALREADY_EXISTS TOPIC_AUTHORIZATION_FAILED TOPIC_DELETION_DISABLED
                    TRANSACTIONAL_ID_AUTHORIZATION_FAILED TRANSACTIONAL_ID_NOT_FOUND
                    TRANSACTION_ABORTABLE TRANSACTION_COORDINATOR_FENCED UNACCEPTABLE_CREDENTIAL
                    UNKNOWN_CONTROLLER_ID UNKNOWN_LEADER_EPOCH UNKNOWN_MEMBER_ID UNKNOWN_PRODUCER_ID
                    UNKNOWN_SERVER_ERROR UNKNOWN_SUBSCRIPTION_ID UNKNOWN_TOPIC_ID
                    UNKNOWN_TOPIC_OR_PARTITION UNRELEASED_INSTANCE_ID UNSTABLE_OFFSET_COMMIT
                    UNSUPPORTED_ASSIGNOR UNSUPPORTED_COMPRESSION_TYPE UNSUPPORTED_ENDPOINT_TYPE
                    UNSUPPORTED_FOR_MESSAGE_FORMAT UNSUPPORTED_SASL_MECHANISM UNSUPPORTED_VERSION
                    VOTER_NOT_FOUND
                    """
                            .strip()
                            .split("\\s+"));

    /// How many similar names an error message lists.
    private static final int SIMILAR_MAX = 3;

    /// The minimum length of the common prefix of similar names.
    private static final int COMMON_START_MIN = 5;

    private ErrorNames() {}

    /// Normalizes an error name to Kafka's spelling. Also accepts `not-enough-replicas`.
    ///
    /// @throws FaultSyntaxException when Kafka has no such error
    static String nameOf(String text) {
        String name = text.replace('-', '_').toUpperCase(Locale.ROOT);
        if (ALL.contains(name)) {
            return name;
        }
        int best = ALL.stream().mapToInt(each -> commonStart(each, name)).max().orElse(0);
        List<String> similar =
                ALL.stream()
                        .filter(each -> commonStart(each, name) == best)
                        .limit(SIMILAR_MAX)
                        .toList();
        String hint =
                best < COMMON_START_MIN
                        ? "an example is NOT_ENOUGH_REPLICAS"
                        : "similar: " + String.join(", ", similar);
        throw new FaultSyntaxException("Kafka has no error \"" + text + "\"; " + hint);
    }

    private static int commonStart(String one, String other) {
        return Arrays.mismatch(one.toCharArray(), other.toCharArray());
    }
}
