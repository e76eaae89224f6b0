package dev.vitrine.engine.event;

import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Something that happened.
///
/// Events of one node come in the order in which they happened there. Between nodes only `atMs` and
/// the order of arrival tell. Facts that several nodes learn (a partition's leader, a broker's
/// fencing) are told by each as it learns them; the epochs in them say which is the newest.
public sealed interface Event {
    /// The node that tells it; [#OUTSIDE] for what the driver or an in-app client tells.
    int node();

    /// The engine's time, milliseconds since the epoch.
    long atMs();

    int OUTSIDE = -1;

    /// Whether an event is a request from one node to another, or its answer.
    static boolean isBetweenNodes(Event event) {
        return (event instanceof RequestReceived request && request.fromNode() != OUTSIDE)
                || (event instanceof ResponseSent answer && answer.toNode() != OUTSIDE);
    }

    // ---- time: told by the driver --------------------------------------------------------------

    /// The cluster's time stands still, goes on, or changes its pace.
    ///
    /// @param slowdown how many of the wall's seconds a second takes, when it does not stand still
    record TimeChanged(int node, long atMs, boolean paused, int slowdown) implements Event {}

    /// Says which real date belongs to a time of the cluster. It is emitted when the cluster's time
    /// changes its speed or jumps forward, and when somebody has set the machine's clock or the
    /// machine has slept. Before the first such event, both times are equal.
    record DateChanged(int node, long atMs, long dateMs) implements Event {}

    // ---- nodes: told by the driver -------------------------------------------------------------

    /// A node's process runs, at first or again. Ports are those of its listeners, 0 where it has
    /// none.
    record NodeStarted(
            int node,
            long atMs,
            boolean broker,
            boolean controller,
            int brokerPort,
            int controllerPort,
            String rack)
            implements Event {}

    /// A node stands still, or goes on.
    record NodePaused(int node, long atMs, boolean paused) implements Event {}

    /// What a node's properties file sets, by Kafka's names: all that is not Kafka's default.
    record NodeConfigured(int node, long atMs, Map<String, String> settings) implements Event {
        /// Fields that a file does not have are null.
        public NodeConfigured {
            settings.values().forEach(Objects::requireNonNull);
        }
    }

    /// A node begins a clean shutdown.
    record NodeStopping(int node, long atMs) implements Event {}

    /// A node's process is gone.
    record NodeEnded(int node, long atMs, Ending ending, String detail) implements Event {
        public NodeEnded {
            detail = Objects.requireNonNullElse(detail, "");
        }
    }

    enum Ending {
        /// Clean: it handed over what it led and flushed.
        STOPPED,
        /// Killed: what was written is on its disk.
        KILLED,
        /// Killed with its machine: what was not flushed is gone.
        POWER_LOST,
        /// Its disk refused; the detail says what.
        DISK_FAILED,
        /// It met a bug; the detail says which.
        FAILED
    }

    /// A fault or a repair other than a node's end, as a command: `cut 1 3`, `heal`.
    record FaultInjected(int node, long atMs, String words) implements Event {}

    // ---- quorum --------------------------------------------------------------------------------

    /// A voter or observer of the metadata quorum took up a role. `leader` is -1 when unknown.
    record QuorumRoleTaken(int node, long atMs, int term, QuorumRole role, int leader, Reason why)
            implements Event {}

    enum QuorumRole {
        UNATTACHED,
        OBSERVER,
        FOLLOWER,
        PROSPECTIVE,
        CANDIDATE,
        LEADER,
        RESIGNED
    }

    /// A voter answered a request for its vote.
    record VoteCast(int node, long atMs, int term, int candidate, boolean preVote, boolean granted)
            implements Event {}

    /// This node's metadata log reaches to here, and so far it knows it to be committed.
    record MetadataLogMoved(int node, long atMs, long logEndOffset, long highWatermark)
            implements Event {}

    /// The quorum's leader learnt by a fetch how far another node's metadata log reaches.
    ///
    /// @param voter whether it counts for the majority; else it observes
    record MetadataFollowerAdvanced(
            int node, long atMs, int term, int follower, boolean voter, long logEndOffset)
            implements Event {}

    /// This node is now the active controller: it leads the quorum and has applied all that was
    /// committed.
    record ControllerActivated(int node, long atMs, int term) implements Event {}

    /// A record of the metadata log is committed and applied here. The node has just told what it
    /// changed. `words` says that too; `why` is the controller's reason, [Reason#NONE] where it did
    /// what it was asked.
    record MetadataApplied(
            int node, long atMs, long offset, int term, String type, String words, Reason why)
            implements Event {}

    // ---- the cluster's metadata, as each node applies it ----------------------------------------

    /// A broker registered; it starts out fenced. `brokerEpoch` grows with every registration.
    record BrokerRegistered(
            int node, long atMs, int broker, long brokerEpoch, String host, int port, String rack)
            implements Event {}

    /// The controller fenced a broker (it may not lead) or let it back in.
    record BrokerFencingChanged(
            int node, long atMs, int broker, long brokerEpoch, boolean fenced, boolean shuttingDown)
            implements Event {}

    record BrokerUnregistered(int node, long atMs, int broker) implements Event {}

    record TopicCreated(
            int node, long atMs, String topic, String topicId, Map<String, String> configs)
            implements Event {}

    /// A topic was to be created because a client asked about it, and the controller refused.
    /// Emitted once for each reason, however often clients ask.
    record TopicCreationFailed(int node, long atMs, String topic, Reason why) implements Event {
        public Message message() {
            return Message.of("topic %s cannot be created: %s", topic, ReasonText.message(why));
        }

        public String text() {
            return message().toString();
        }
    }

    record TopicDeleted(int node, long atMs, String topic, String topicId) implements Event {}

    /// A partition's leader, in-sync set or replicas are now these. `leader` is -1 when it has
    /// none. Of two such events for a partition the one with the higher `partitionEpoch` is the
    /// newer. What is being added and removed is among the replicas (KIP-455); `elr` are those that
    /// are eligible to lead though not in sync, `lastKnownElr` who led last when nobody is
    /// (KIP-966).
    record PartitionChanged(
            int node,
            long atMs,
            String topic,
            int partition,
            List<Integer> replicas,
            List<Integer> addingReplicas,
            List<Integer> removingReplicas,
            List<Integer> isr,
            List<Integer> elr,
            List<Integer> lastKnownElr,
            int leader,
            int leaderEpoch,
            int partitionEpoch)
            implements Event {
        /// One that is not being moved, and of which nobody out of sync may lead.
        public PartitionChanged(
                int node,
                long atMs,
                String topic,
                int partition,
                List<Integer> replicas,
                List<Integer> isr,
                int leader,
                int leaderEpoch,
                int partitionEpoch) {
            this(
                    node,
                    atMs,
                    topic,
                    partition,
                    replicas,
                    List.of(),
                    List.of(),
                    isr,
                    List.of(),
                    List.of(),
                    leader,
                    leaderEpoch,
                    partitionEpoch);
        }
    }

    /// The whole cluster goes by another level of a feature; 0 for one that is off.
    record FeatureLevelChanged(int node, long atMs, String feature, int level) implements Event {}

    /// A topic's or broker's configuration changed. A null value says the key went back to its
    /// default.
    record ConfigChanged(int node, long atMs, String resource, String key, @Nullable String value)
            implements Event {}

    // ---- replicas ------------------------------------------------------------------------------

    /// This node's replica opened its log, with these offsets, after a start or an assignment.
    ///
    /// @param transactions those that are open, and the newest that were aborted
    record ReplicaOpened(
            int node,
            long atMs,
            String topic,
            int partition,
            long logStartOffset,
            long highWatermark,
            long logEndOffset,
            List<EpochStart> epochs,
            List<LogTransaction> transactions)
            implements Event {
        /// Recordings up to version 6 have no `transactions`.
        public ReplicaOpened {
            transactions = Objects.requireNonNullElse(transactions, List.of());
        }

        /// A log without transactions.
        public ReplicaOpened(
                int node,
                long atMs,
                String topic,
                int partition,
                long logStartOffset,
                long highWatermark,
                long logEndOffset,
                List<EpochStart> epochs) {
            this(
                    node,
                    atMs,
                    topic,
                    partition,
                    logStartOffset,
                    highWatermark,
                    logEndOffset,
                    epochs,
                    List.of());
        }
    }

    /// From `startOffset` on a log holds records of `leaderEpoch`.
    record EpochStart(int leaderEpoch, long startOffset) {}

    /// A transaction of a producer in one log.
    ///
    /// @param markerOffset of the control record that ended it; [#OPEN] before that
    /// @param committed false also while it is open
    record LogTransaction(long producerId, long firstOffset, long markerOffset, boolean committed) {
        public static final long OPEN = -1;

        public boolean isOpen() {
            return markerOffset == OPEN;
        }

        public boolean isAborted() {
            return !isOpen() && !committed;
        }

        /// The same before its marker.
        public LogTransaction reopened() {
            return new LogTransaction(producerId, firstOffset, OPEN, false);
        }

        /// Whether a record of this producer at that offset belongs to the transaction.
        public boolean contains(long offset) {
            return firstOffset <= offset && (isOpen() || offset <= markerOffset);
        }
    }

    /// This node's replica took up a role.
    record ReplicaRoleTaken(
            int node,
            long atMs,
            String topic,
            int partition,
            ReplicaRole role,
            int leaderEpoch,
            int leader)
            implements Event {}

    enum ReplicaRole {
        LEADER,
        FOLLOWER,
        /// Nobody leads; the log rests.
        OFFLINE
    }

    /// Records entered this node's log, as leader or as follower.
    ///
    /// @param batches in which they lie there
    /// @param checksum the CRC of a producer's batch that a leader has stored; [#NO_BATCH] for a
    ///   coordinator's records and for a run of batches; 0 for a copy, and in recordings up to
    ///   version 19
    record RecordsAppended(
            int node,
            long atMs,
            String topic,
            int partition,
            long baseOffset,
            long lastOffset,
            int leaderEpoch,
            int batches,
            int bytes,
            long checksum)
            implements Event {
        public static final long NO_BATCH = -1;

        /// Without a checksum.
        public RecordsAppended(
                int node,
                long atMs,
                String topic,
                int partition,
                long baseOffset,
                long lastOffset,
                int leaderEpoch,
                int batches,
                int bytes) {
            this(
                    node,
                    atMs,
                    topic,
                    partition,
                    baseOffset,
                    lastOffset,
                    leaderEpoch,
                    batches,
                    bytes,
                    0);
        }
    }

    /// A transaction began or ended in this node's log: its first record or its marker is there.
    record LogTransactionChanged(
            int node, long atMs, String topic, int partition, LogTransaction transaction)
            implements Event {}

    /// A producer sent a batch again that this leader's log has already, at these offsets. It is
    /// not stored twice, and the producer is told that it is stored (KIP-98).
    record DuplicateBatchReceived(
            int node, long atMs, String topic, int partition, long baseOffset, long lastOffset)
            implements Event {}

    /// A leader told a consumer to read a partition from a replica in its rack (KIP-392,
    /// `PreferredReadReplica`).
    record ReadReplicaNamed(
            int node, long atMs, String client, String topic, int partition, int replica)
            implements Event {}

    record HighWatermarkMoved(int node, long atMs, String topic, int partition, long highWatermark)
            implements Event {}

    record LogStartMoved(int node, long atMs, String topic, int partition, long logStartOffset)
            implements Event {}

    /// This node's log has other segments now. Only a log with small segments reports them.
    ///
    /// @param baseOffsets where the newest segments begin; the last is the active one
    record SegmentsChanged(int node, long atMs, String topic, int partition, List<Long> baseOffsets)
            implements Event {}

    /// A segment of this node's log was deleted.
    record SegmentDeleted(
            int node,
            long atMs,
            String topic,
            int partition,
            long baseOffset,
            long lastOffset,
            long bytes,
            Reason why)
            implements Event {}

    /// A part of this node's log was compacted: of the records in `fromOffset` to `toOffset`,
    /// exclusive, and of those before, only the last of each key is left.
    ///
    /// @param recordsRemoved without markers; 0 in recordings up to version 18
    record LogCompacted(
            int node,
            long atMs,
            String topic,
            int partition,
            long fromOffset,
            long toOffset,
            int segmentsBefore,
            int segmentsAfter,
            long bytesBefore,
            long bytesAfter,
            long recordsRemoved)
            implements Event {}

    /// A log was damaged when this node opened it: what follows the last valid batch of a file is
    /// cut off, or the whole file where it no longer continues the one before.
    ///
    /// @param file the segment, on the node's disk
    /// @param position the first byte cut off
    /// @param endOffset the log's end after the cut
    /// @param bytes how many bytes went
    /// @param why what is wrong with them
    /// @param tail whether it was the end of the last segment, as a crash may leave it
    record LogCut(
            int node,
            long atMs,
            String topic,
            int partition,
            String file,
            long position,
            long endOffset,
            long bytes,
            Reason why,
            boolean tail)
            implements Event {
        public Message message() {
            return Message.of(
                    tail ? "%s-%s had a damaged end: %s" : "%s-%s was damaged: %s",
                    topic,
                    partition,
                    Message.of(
                            "%s bytes of %s from byte %s on are cut off, since %s; its log"
                                    + " ends at offset %s",
                            bytes, file, position, ReasonText.message(why), endOffset));
        }

        public String text() {
            return message().toString();
        }
    }

    /// A follower cut its log back to the point where it agrees with the leader.
    record LogTruncated(
            int node, long atMs, String topic, int partition, long toOffset, long oldEndOffset)
            implements Event {}

    /// The leader learnt by a fetch how far a follower's log reaches.
    record FollowerAdvanced(
            int node, long atMs, String topic, int partition, int follower, long logEndOffset)
            implements Event {}

    /// The leader asks the controller for another in-sync set, and why.
    record IsrProposed(
            int node, long atMs, String topic, int partition, List<Integer> isr, Reason why)
            implements Event {}

    /// This node's replica is gone: the topic was deleted or moved away.
    record ReplicaDeleted(int node, long atMs, String topic, int partition) implements Event {}

    // ---- groups --------------------------------------------------------------------------------

    /// A group's state, told by its coordinator. `protocolType` is `classic`, `consumer` or
    /// `share`; `assignor` is the protocol name chosen.
    record GroupChanged(
            int node,
            long atMs,
            String group,
            String protocolType,
            String state,
            int generation,
            String assignor,
            String leader,
            List<GroupMember> members)
            implements Event {}

    /// @param assignment the topics' partitions this member owns
    record GroupMember(
            String memberId, String clientId, String host, Map<String, List<Integer>> assignment) {}

    /// A member joined a group; `instanceId` is empty for a dynamic member.
    record GroupMemberJoined(
            int node, long atMs, String group, String memberId, String clientId, String instanceId)
            implements Event {}

    /// A member is out of its group: it asked to leave, or missed a deadline.
    record GroupMemberLeft(int node, long atMs, String group, String memberId, Reason why)
            implements Event {}

    /// A member of a settled group joined again, which begins another rebalance: it reads other
    /// topics, gives up partitions, or leads the group and knows of new ones.
    ///
    /// @param reason as the request gives it (KIP-800); empty when it does not
    record GroupMemberRejoined(int node, long atMs, String group, String memberId, String reason)
            implements Event {}

    /// A topic that a group reads has changed since its partitions were assigned, which calls for
    /// another assignment. Emitted before what that leads to, and not for members that come, go or
    /// read other topics.
    ///
    /// @param why how the topic changed
    record GroupTopicChanged(int node, long atMs, String group, String topic, Reason why)
            implements Event {}

    /// Something that calls for another assignment happened to a group of the consumer protocol.
    record GroupEpochBumped(int node, long atMs, String group, int epoch) implements Event {}

    /// The coordinator worked out who is to own what, for an epoch of the group.
    ///
    /// @param targets by member id: the topics' partitions that it is to own
    record TargetAssignmentComputed(
            int node,
            long atMs,
            String group,
            int epoch,
            String assignor,
            Map<String, Map<String, List<Integer>>> targets)
            implements Event {}

    /// A member went a step towards what it is to own.
    ///
    /// @param state `STABLE`, `UNREVOKED_PARTITIONS` or `UNRELEASED_PARTITIONS`
    /// @param assigned the topics' partitions that it owns and keeps
    /// @param pendingRevocation those that it owns and is to give up
    record MemberReconciled(
            int node,
            long atMs,
            String group,
            String memberId,
            int memberEpoch,
            String state,
            Map<String, List<Integer>> assigned,
            Map<String, List<Integer>> pendingRevocation)
            implements Event {}

    /// A group's offset is stored.
    ///
    /// @param takenMs when the coordinator that stored it took it on, by its own clock
    /// @param found whether this node found it in the log as it came to coordinate the group; else
    ///   it has just been committed
    record OffsetCommitted(
            int node,
            long atMs,
            String group,
            String topic,
            int partition,
            long offset,
            long takenMs,
            boolean found)
            implements Event {}

    /// Committed offsets ended, and why, though their group lives on.
    record OffsetsForgotten(
            int node, long atMs, String group, String topic, List<Integer> partitions, Reason why)
            implements Event {}

    /// A group ended with all its offsets, and why.
    record GroupDeleted(int node, long atMs, String group, Reason why) implements Event {}

    // ---- share groups --------------------------------------------------------------------------

    /// The leader of a partition has read a share group's state for it. This replaces all that was
    /// known: no record is locked, and a record without a range was never delivered.
    ///
    /// @param startOffset the group is done with all records before it
    record SharePartitionLoaded(
            int node,
            long atMs,
            String group,
            String topic,
            int partition,
            int leaderEpoch,
            long startOffset,
            List<ShareRange> ranges)
            implements Event {}

    /// Records have a new state in a share group. The leader of their partition emits this: at once
    /// for a lock, and for other changes when they are stored.
    ///
    /// @param memberId the member that holds the records, or held them until now; empty for none
    /// @param lockedUntilMs when the lock of acquired records expires; otherwise -1
    /// @param startOffset the group's start offset after the change
    record ShareRecordsChanged(
            int node,
            long atMs,
            String group,
            String topic,
            int partition,
            int leaderEpoch,
            ShareChange change,
            String memberId,
            List<ShareRange> ranges,
            long lockedUntilMs,
            long startOffset)
            implements Event {}

    /// A share group's state for a partition was created, set to an offset, or deleted. No record
    /// has a state after that. The share coordinator emits this.
    ///
    /// @param startOffset -1 when the group has none
    record ShareStateReset(
            int node, long atMs, String group, String topic, int partition, long startOffset)
            implements Event {}

    // ---- quotas --------------------------------------------------------------------------------

    /// A quota of clients was set, or removed when the value is null. Each node tells it as it
    /// applies it.
    record QuotaChanged(int node, long atMs, QuotaEntity entity, String key, @Nullable String value)
            implements Event {
        public Message message() {
            return value == null
                    ? Message.of("the quota %s of %s is removed", key, entity.text())
                    : Message.of("the quota %s of %s is set to %s", key, entity.text(), value);
        }
    }

    /// A client is over its quota. The answer that follows asks it to pause, and this broker reads
    /// nothing from the connection for that time.
    ///
    /// @param entity whose quota applies
    /// @param key `producer_byte_rate` or `consumer_byte_rate`
    /// @param limit the quota, in bytes a second
    record ClientThrottled(
            int node,
            long atMs,
            long connection,
            String clientId,
            QuotaEntity entity,
            String key,
            long limit,
            int throttleMs)
            implements Event {
        /// The same with another name for its client.
        public ClientThrottled of(String client) {
            return new ClientThrottled(
                    node, atMs, connection, client, entity, key, limit, throttleMs);
        }

        /// What it is over.
        public Message quota() {
            return Message.of("the quota %s=%s of %s", key, limit, entity.text());
        }
    }

    /// A follower that is not in sync gets no records now, because this node is over its limit for
    /// replication. The node is the leader or the follower. While that lasts, it tells it about
    /// once a second.
    ///
    /// @param setting the name of the limit
    /// @param limit in bytes a second
    record ReplicationThrottled(
            int node,
            long atMs,
            String topic,
            int partition,
            int follower,
            String setting,
            long limit)
            implements Event {}

    // ---- transactions --------------------------------------------------------------------------

    /// The state of a transactional id, told by its coordinator when it has changed and when the
    /// coordinator is new.
    ///
    /// @param partitions those of a transaction that is not complete
    record TransactionChanged(
            int node,
            long atMs,
            String transactionalId,
            long producerId,
            int producerEpoch,
            TransactionState state,
            Map<String, List<Integer>> partitions,
            Reason why)
            implements Event {}

    /// A transactional id was not used for `transactional.id.expiration.ms`.
    record TransactionalIdExpired(int node, long atMs, String transactionalId) implements Event {}

    // ---- logins and rights ---------------------------------------------------------------------

    /// A client has logged in on a connection.
    ///
    /// @param principal `User:ann`
    record ClientLoggedIn(
            int node,
            long atMs,
            long connection,
            String clientId,
            String principal,
            String mechanism)
            implements Event {}

    /// A login has failed, and its connection is closed.
    ///
    /// @param user empty unless the cluster knows it: it may be a password in the wrong field
    /// @param mechanism empty unless it is enabled
    record LoginFailed(
            int node,
            long atMs,
            long connection,
            String clientId,
            String user,
            String mechanism,
            Reason why)
            implements Event {}

    /// A request lacks a right, and its answer will have an error. For a forwarded request the
    /// controller emits it, with the broker's connection.
    ///
    /// @param operation Kafka's name, such as `WRITE`
    /// @param resourceType Kafka's name, such as `TOPIC`
    record AccessDenied(
            int node,
            long atMs,
            long connection,
            String clientId,
            String principal,
            String api,
            String operation,
            String resourceType,
            String resourceName)
            implements Event {}

    /// This node has applied the creation or the deletion of an ACL.
    ///
    /// @param patternType `LITERAL` or `PREFIXED`
    record AclChanged(
            int node,
            long atMs,
            boolean added,
            String principal,
            String host,
            String operation,
            boolean allow,
            String resourceType,
            String resourceName,
            String patternType)
            implements Event {}

    // ---- the wire ------------------------------------------------------------------------------

    /// Somebody connected to this node and named itself with its first request.
    ///
    /// @param fromNode the node that connected, or [#OUTSIDE] for a client
    record ClientConnected(
            int node,
            long atMs,
            long connection,
            int fromNode,
            String clientId,
            String software,
            String address)
            implements Event {}

    record ClientDisconnected(int node, long atMs, long connection) implements Event {}

    /// A client closed its connection, and its node has not heard of it yet: it has still to take
    /// what the client asked for, or time stands still. Told for these two cases only.
    ///
    /// @param clientId as the first request says that waits there; empty when none does
    /// @param gaveUp whether it had asked and not been answered; what it asked for may still be
    ///   done
    record ClientHungUp(int node, long atMs, long connection, String clientId, boolean gaveUp)
            implements Event {}

    /// This node took a request off a connection.
    ///
    /// @param subject what it is about, in words: `orders-0 ×5`, a group, nothing
    /// @param partitions the topics' partitions that it is about, the first [#PARTITIONS_NAMED_MAX]
    ///   of them
    /// @param group the group that it is about, the first if there are several; empty for none
    /// @param topics the topics that it names without partitions, the first [#PARTITIONS_NAMED_MAX]
    ///   of them
    /// @param sender null when the request tells nothing about its client, and in recordings up to
    ///   version 8
    record RequestReceived(
            int node,
            long atMs,
            long connection,
            int fromNode,
            String clientId,
            String api,
            int version,
            int correlationId,
            int bytes,
            String subject,
            Map<String, List<Integer>> partitions,
            String group,
            List<String> topics,
            @Nullable Sender sender)
            implements Event {
        /// Recordings up to version 5 have no `group` and no `topics`.
        public RequestReceived {
            group = Objects.requireNonNullElse(group, "");
            topics = Objects.requireNonNullElse(topics, List.of());
        }

        /// A request that tells nothing about its client.
        public RequestReceived(
                int node,
                long atMs,
                long connection,
                int fromNode,
                String clientId,
                String api,
                int version,
                int correlationId,
                int bytes,
                String subject,
                Map<String, List<Integer>> partitions,
                String group,
                List<String> topics) {
            this(
                    node,
                    atMs,
                    connection,
                    fromNode,
                    clientId,
                    api,
                    version,
                    correlationId,
                    bytes,
                    subject,
                    partitions,
                    group,
                    topics,
                    null);
        }

        /// A request that names partitions, or nothing.
        public RequestReceived(
                int node,
                long atMs,
                long connection,
                int fromNode,
                String clientId,
                String api,
                int version,
                int correlationId,
                int bytes,
                String subject,
                Map<String, List<Integer>> partitions) {
            this(
                    node,
                    atMs,
                    connection,
                    fromNode,
                    clientId,
                    api,
                    version,
                    correlationId,
                    bytes,
                    subject,
                    partitions,
                    "",
                    List.of());
        }

        /// The same with another name for its client.
        public RequestReceived from(String client) {
            return client.equals(clientId)
                    ? this
                    : new RequestReceived(
                            node,
                            atMs,
                            connection,
                            fromNode,
                            client,
                            api,
                            version,
                            correlationId,
                            bytes,
                            subject,
                            partitions,
                            group,
                            topics,
                            sender);
        }
    }

    /// What a request of a producer or of a group's member tells about its client. A text that it
    /// does not have is empty.
    ///
    /// @param acks of a Produce request: `0`, `1` or `all`
    /// @param sessionTimeoutMs of a JoinGroup request; otherwise 0, as in recordings up to version
    ///   12
    /// @param ageMs of a Produce request: the time since the timestamp of its oldest batch;
    ///   otherwise null
    record Sender(
            String memberId,
            String transactionalId,
            long producerId,
            String acks,
            int sessionTimeoutMs,
            @Nullable Long ageMs) {
        public static final long NO_PRODUCER_ID = -1;

        public Sender(String memberId, String transactionalId, long producerId, String acks) {
            this(memberId, transactionalId, producerId, acks, 0);
        }

        public Sender(
                String memberId,
                String transactionalId,
                long producerId,
                String acks,
                int sessionTimeoutMs) {
            this(memberId, transactionalId, producerId, acks, sessionTimeoutMs, null);
        }

        public Sender withAge(long ms) {
            return new Sender(memberId, transactionalId, producerId, acks, sessionTimeoutMs, ms);
        }

        public static Sender member(String id) {
            return new Sender(id, "", NO_PRODUCER_ID, "");
        }
    }

    /// A request has shown settings of its client that its connection had not shown before.
    ///
    /// @param settings by their names in Kafka's Java client
    /// @param subscription its topics; empty if the request names none
    record ClientDeclared(
            int node,
            long atMs,
            long connection,
            String clientId,
            Map<String, String> settings,
            List<String> subscription)
            implements Event {}

    /// Partitions, or topics, that one request names in its event.
    int PARTITIONS_NAMED_MAX = 64;

    /// This node answered a request.
    ///
    /// @param bytes of its frame; 0 when it was handled and no answer was due
    /// @param recordBytes of the records in it: 0 for a Fetch that found nothing new
    /// @param records how many there are, without markers; 0 in recordings of version 3. For
    ///   Produce how many it acknowledges; 0 up to version 8
    /// @param error Kafka's name of the first error in it, or `NONE`
    /// @param injected whether a fault chose the error, and the request was not handled
    /// @param offsets empty in an answer to a node, and in recordings up to version 12
    record ResponseSent(
            int node,
            long atMs,
            long connection,
            int toNode,
            String clientId,
            String api,
            int correlationId,
            int bytes,
            int recordBytes,
            int records,
            String error,
            boolean injected,
            List<OffsetUse> offsets)
            implements Event {
        /// The `error` of an answer without one.
        public static final String NO_ERROR = "NONE";

        public ResponseSent {
            offsets = Objects.requireNonNullElse(offsets, List.of());
        }

        public boolean hasError() {
            return !error.isEmpty() && !error.equals(NO_ERROR);
        }

        /// The same with another name for its client.
        public ResponseSent to(String client) {
            return client.equals(clientId)
                    ? this
                    : new ResponseSent(
                            node,
                            atMs,
                            connection,
                            toNode,
                            client,
                            api,
                            correlationId,
                            bytes,
                            recordBytes,
                            records,
                            error,
                            injected,
                            offsets);
        }

        /// One that says nothing about offsets.
        public ResponseSent(
                int node,
                long atMs,
                long connection,
                int toNode,
                String clientId,
                String api,
                int correlationId,
                int bytes,
                int recordBytes,
                int records,
                String error,
                boolean injected) {
            this(
                    node,
                    atMs,
                    connection,
                    toNode,
                    clientId,
                    api,
                    correlationId,
                    bytes,
                    recordBytes,
                    records,
                    error,
                    injected,
                    List.of());
        }

        /// The answer to a request that was handled.
        public ResponseSent(
                int node,
                long atMs,
                long connection,
                int toNode,
                String clientId,
                String api,
                int correlationId,
                int bytes,
                int recordBytes,
                int records,
                String error) {
            this(
                    node,
                    atMs,
                    connection,
                    toNode,
                    clientId,
                    api,
                    correlationId,
                    bytes,
                    recordBytes,
                    records,
                    error,
                    false);
        }

        /// One without records.
        public ResponseSent(
                int node,
                long atMs,
                long connection,
                int toNode,
                String clientId,
                String api,
                int correlationId,
                int bytes,
                int recordBytes,
                String error) {
            this(
                    node,
                    atMs,
                    connection,
                    toNode,
                    clientId,
                    api,
                    correlationId,
                    bytes,
                    recordBytes,
                    0,
                    error);
        }
    }

    /// A connection was closed for what came in on it, and why.
    record FrameRefused(int node, long atMs, long connection, Reason why) implements Event {}

    /// A frame waits on its way: a fault holds it back or delays it, the time is slow, or it stands
    /// still. Told where it waits, at the sender's or the receiver's end of the connection, and
    /// again when what it waits for changes.
    ///
    /// @param frame a number that no other frame of the cluster has
    /// @param from the sender: a node, or [#OUTSIDE]
    /// @param to the receiver: a node, or [#OUTSIDE]
    /// @param toController whether the exchange is one with a controller listener
    /// @param apiKey Kafka's number of the API; -1 when it is not known
    /// @param isAnswer whether it is an answer, on the way back to who asked
    /// @param bytes its length
    /// @param untilMs when it goes on by itself, by the engine's time; -1 when it does not
    record FrameParked(
            int node,
            long atMs,
            long frame,
            long connection,
            int from,
            int to,
            boolean toController,
            int apiKey,
            int correlationId,
            boolean isAnswer,
            int bytes,
            long untilMs)
            implements Event {}

    /// A frame that waited waits no more.
    ///
    /// @param why the fault that dropped it, as a command; else empty
    record FrameMovedOn(int node, long atMs, long frame, Way way, String why) implements Event {}

    /// How the wait of a frame ends.
    enum Way {
        /// It goes on its way.
        DELIVERED,
        /// It is lost, and its connection with it.
        SWALLOWED,
        /// Its connection broke for another reason.
        LOST
    }

    // ---- in-app clients, told by the workload ---------------------------------------------------

    /// A client of a lesson started.
    ///
    /// @param topics the topics that it writes to or reads
    /// @param settings what the card shows: `acks=all`, `120 rec/s`, in order
    record ClientStarted(
            int node,
            long atMs,
            String client,
            ClientKind kind,
            List<String> topics,
            String group,
            Map<String, String> settings)
            implements Event {
        /// A client with one topic.
        public ClientStarted(
                int node,
                long atMs,
                String client,
                ClientKind kind,
                String topic,
                String group,
                Map<String, String> settings) {
            this(node, atMs, client, kind, List.of(topic), group, settings);
        }
    }

    enum ClientKind {
        PRODUCER,
        CONSUMER
    }

    /// A user has done something that no node or client reports at once.
    ///
    /// @param name of the client, group, topic or partition; empty for none
    record UserActed(int node, long atMs, UserAction action, String name) implements Event {}

    /// A user has made a request. One click can run several actions.
    record ActionBegan(int node, long atMs) implements Event {}

    /// All actions of that request have run.
    ///
    /// @param target the node that it was about; [#OUTSIDE] for none
    /// @param name of the client, group, topic or setting that it was about; empty for none
    record ActionEnded(int node, long atMs, ActionKind kind, int target, String name)
            implements Event {}

    /// A kept or saved cluster goes on.
    record ClusterContinued(int node, long atMs, LastRun lastRun) implements Event {}

    /// The state at the end of a run that a data folder does not bring back.
    ///
    /// @param down the brokers that did not work
    /// @param hadFaults of links, disks or clocks
    /// @param leaders by the names of the partitions
    record LastRun(List<Integer> down, boolean hadFaults, Map<String, Integer> leaders) {
        public static final LastRun UNKNOWN = new LastRun(List.of(), false, Collections.emptyMap());
    }

    /// A kept cluster goes on. Its topics and groups get the ordinals that they had, which give
    /// them their places and colours.
    ///
    /// @param topics by their ids
    /// @param groups by their names
    record OrdinalsRestored(
            int node, long atMs, Map<String, Integer> topics, Map<String, Integer> groups)
            implements Event {}

    /// The user has taken a client that has crashed or failed off the stage.
    record ClientRemoved(int node, long atMs, String client) implements Event {}

    /// A consumer is told to stop, and is about to leave its group.
    record ConsumerStopping(int node, long atMs, String client) implements Event {}

    /// @param why [Reason#NONE] for one that was stopped
    /// @param crashed whether a lesson or the user crashed it; false in recordings up to version 7
    record ClientStopped(int node, long atMs, String client, Reason why, boolean crashed)
            implements Event {
        public ClientStopped(int node, long atMs, String client, Reason why) {
            this(node, atMs, client, why, false);
        }
    }

    /// Totals of a producer's own results: sent = acknowledged + failed + pending.
    ///
    /// @param newest the last few of the records that it sent since its previous report
    /// @param lingering the batches in which pending records wait for more records
    /// @param waitMs the mean time from sending a record to its acknowledgement, since it started
    /// @param piles its pending records by partition; empty in recordings up to version 15
    /// @param paused whether it was told to send nothing by itself
    record ProducerProgressed(
            int node,
            long atMs,
            String client,
            long sent,
            long acknowledged,
            long failed,
            long pending,
            List<SentRecord> newest,
            List<LingeringBatch> lingering,
            long waitMs,
            List<PendingRecords> piles,
            boolean paused)
            implements Event {
        /// Recordings up to version 7 have no `newest`, and up to version 9 no `lingering`.
        public ProducerProgressed {
            newest = Objects.requireNonNullElse(newest, List.of());
            lingering = Objects.requireNonNullElse(lingering, List.of());
            piles = Objects.requireNonNullElse(piles, List.of());
        }

        /// A report that says nothing about batches.
        public ProducerProgressed(
                int node,
                long atMs,
                String client,
                long sent,
                long acknowledged,
                long failed,
                long pending,
                List<SentRecord> newest) {
            this(
                    node,
                    atMs,
                    client,
                    sent,
                    acknowledged,
                    failed,
                    pending,
                    newest,
                    List.of(),
                    0,
                    List.of(),
                    false);
        }

        /// A report that names no records.
        public ProducerProgressed(
                int node,
                long atMs,
                String client,
                long sent,
                long acknowledged,
                long failed,
                long pending) {
            this(node, atMs, client, sent, acknowledged, failed, pending, List.of());
        }
    }

    /// A record that a producer of the app sent.
    ///
    /// @param number among those of its producer, from 1
    /// @param key empty for none
    /// @param content the beginning of its content; empty for none
    record SentRecord(long number, String key, String content) {}

    /// A batch in a producer's memory that has room for more records. No request has it yet.
    ///
    /// @param bytes as the producer estimates them, with the header of the batch
    /// @param beganAtMs when it got its first record
    /// @param leavesAtMs when `linger.ms` is over
    record LingeringBatch(int partition, int records, int bytes, long beganAtMs, long leavesAtMs) {}

    /// The records of a producer for one partition that have no acknowledgement.
    ///
    /// @param partition [#UNKNOWN] while `send()` blocks, because the producer does not know the
    ///   topic
    /// @param dueAtMs when `linger.ms` was over for the oldest of them
    record PendingRecords(String topic, int partition, int records, long dueAtMs) {
        public static final int UNKNOWN = -1;
    }

    /// Totals of a consumer's own results.
    ///
    /// @param readTwice how often its group has got a record again; without a group, the consumer
    /// @param reads what it has processed since its last report
    record ConsumerProgressed(
            int node,
            long atMs,
            String client,
            long consumed,
            long duplicates,
            Map<String, List<Integer>> assignment,
            long readTwice,
            List<ReadOffsets> reads)
            implements Event {
        /// Recordings up to version 16 have no reads.
        public ConsumerProgressed {
            reads = Objects.requireNonNullElse(reads, List.of());
        }

        public ConsumerProgressed(
                int node,
                long atMs,
                String client,
                long consumed,
                long duplicates,
                Map<String, List<Integer>> assignment) {
            this(node, atMs, client, consumed, duplicates, assignment, 0, List.of());
        }
    }

    /// @param to exclusive
    record ReadOffsets(String topic, int partition, long from, long to) {}

    /// What a consumer's own listener heard of its partitions, which its group learns later or
    /// never.
    ///
    /// @param memberId as its client knows it; empty before it was given one
    /// @param generation its generation, or member epoch; below zero before it has one
    record ConsumerRebalanced(
            int node,
            long atMs,
            String client,
            String group,
            String memberId,
            int generation,
            RebalanceStep step,
            Map<String, List<Integer>> partitions)
            implements Event {}

    enum RebalanceStep {
        /// It has given them up.
        REVOKED,
        /// They were taken from it: it is no member any more.
        LOST,
        /// They are its own from now on.
        ASSIGNED
    }

    /// What the state store of a Kafka Streams program of the app has now.
    record CountsChanged(int node, long atMs, String client, List<Count> counts) implements Event {}

    /// @param restored the part of the count that the program read from its changelog
    record Count(int partition, String key, long count, long restored) {}

    /// What a table in the database of a client of the app has now.
    ///
    /// @param unsent the rows of an outbox that are not marked as sent
    /// @param newest its last rows, in order
    record TableChanged(
            int node,
            long atMs,
            String table,
            String client,
            boolean uniqueKey,
            boolean outbox,
            long rows,
            long unsent,
            List<Row> newest)
            implements Event {}

    /// @param writes how often it was written with a unique key, or sent from an outbox; at least 1
    record Row(String key, String value, int writes, boolean unsent) {}

    /// A consumer does not fetch these of its partitions until it resumes them.
    record ConsumerPaused(
            int node, long atMs, String client, String group, Map<String, List<Integer>> partitions)
            implements Event {}

    /// What an in-app client goes by, whether or not it is so any more; told when it changed.
    ///
    /// @param leaders by topic: the node that it takes for the leader of each partition, from 0 on,
    ///   by its cached metadata; [#NOBODY] where it knows none
    /// @param assignment what it takes for its own; empty for a producer
    /// @param memberId empty when it is in no group
    /// @param generation its generation, or member epoch; below zero when it has none
    record ClientBelieved(
            int node,
            long atMs,
            String client,
            Map<String, List<Integer>> leaders,
            Map<String, List<Integer>> assignment,
            String memberId,
            int generation)
            implements Event {
        public static final int NOBODY = -1;
    }

    /// Records that a producer was told are stored are in no replica that may lead: lost.
    record RecordsLost(
            int node,
            long atMs,
            String client,
            String topic,
            int partition,
            long baseOffset,
            long lastOffset)
            implements Event {}

    /// Lost records are back, because a former leader that still had them leads again.
    record RecordsRestored(
            int node,
            long atMs,
            String client,
            String topic,
            int partition,
            long baseOffset,
            long lastOffset)
            implements Event {
        public long count() {
            return lastOffset - baseOffset + 1;
        }
    }

    // ---- a cluster that is watched from outside ------------------------------------------------

    /// A poll has ended. The events that follow with the same time are the differences from the
    /// poll before, and have no known order or cause.
    ///
    /// @param continues false for the first poll, and after a gap
    /// @param controller the active one; -1 if it is not known
    /// @param silentGroups those about which an answer is missing
    record ClusterObserved(
            int node,
            long atMs,
            boolean continues,
            List<SeenBroker> brokers,
            int controller,
            int controllerEpoch,
            List<String> silentGroups,
            List<Unseen> unseen)
            implements Event {}

    /// @param host empty if only the replicas of a partition name it
    /// @param listed whether Kafka's metadata has it, which leaves out fenced brokers
    record SeenBroker(
            int id, String host, int port, String rack, boolean answers, boolean listed) {}

    /// What a poll could not see.
    enum Unseen {
        METADATA,
        /// The cluster refuses the request for it.
        CONTROLLER,
        DENIED_TOPIC,
        /// There are too many partitions or groups.
        TOO_MUCH,
        /// A broker answers, but no active controller does.
        NO_CONTROLLER,
        /// A quota makes the polls rarer.
        THROTTLED
    }
}
