package dev.vitrine.cluster.sim.clients;

import dev.vitrine.cluster.sim.checks.TransactionOutcomes;
import dev.vitrine.cluster.sim.checks.TransactionOutcomes.Producer;
import dev.vitrine.cluster.sim.checks.TransactionPlan;
import dev.vitrine.cluster.sim.world.TransactionOptions;
import dev.vitrine.cluster.sim.world.TransactionOptions.TransactionBehaviour;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.event.TopicPartition;

import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Sends transactions one after the other, with the requests of Kafka's own producer. With
/// `transaction.version=2` the brokers add the partitions to the transaction, and each end raises
/// the producer's epoch (KIP-890).
///
/// ```
///   BEGINNING ──► IDLE ──► ADDING ⇄ WRITING ──► NAMING_GROUP ──► SENDING_OFFSETS ──► ENDING
///       ▲          ▲                   │                                               │
///       │          └───────────────────┴───────────────────────────────────────────────┤
///       └── fenced, or a batch has no answer (KIP-360) ────────────────────────────────┘
/// ```
///
/// Between two steps it sometimes pauses for so long that its transaction times out, or that
/// another producer with its transactional id takes over. In its last epoch it does so often.
final class TransactionLoop {
    static final long BACKOFF_MS = 30;

    /// One of this many steps begins after a long pause.
    private static final int LONG_PAUSE_EVERY = 60;

    /// One of this many commits of offsets without an answer is given up.
    private static final int GIVES_UP_EVERY = 3;

    /// The longest pause before a fenced producer begins again.
    private static final int FENCED_MS_MAX = 2_000;

    /// The client that decides what is in the transactions.
    interface Work {
        /// A producer session began: all earlier transactions with the transactional id have ended.
        void sessionBegan();

        /// The next transaction, null when there is nothing to do now.
        @Nullable TransactionPlan next();

        /// @param isCommitted whether the offsets of the plan are committed
        void ended(TransactionPlan plan, boolean isCommitted);
    }

    enum Phase {
        BEGINNING,
        IDLE,
        ADDING,
        WRITING,
        NAMING_GROUP,
        SENDING_OFFSETS,
        ENDING,
        RETIRED
    }

    private final SimClient client;
    private final String transactionalId;
    private final TransactionBehaviour behaviour;
    private final Work work;
    private final TransactionOutcomes outcomes;
    private final RandomGenerator random;
    private final CoordinatorLookup coordinator;
    private final TransactionBatches batches;

    private Phase phase = Phase.BEGINNING;

    /// Increases with each phase; answers to requests from an earlier one are ignored.
    private int phaseNumber;

    private boolean asks;
    private long notBeforeMs;
    private boolean isRetiring;

    private long producerId = -1;
    private short epoch = -1;

    private @Nullable TransactionPlan plan;
    private TransactionOutcomes.@Nullable Transaction transaction;
    private @Nullable CoordinatorLookup groupCoordinator;
    private final ArrayDeque<SortedSet<TopicPartition>> rounds = new ArrayDeque<>();
    private final SortedSet<TopicPartition> added = new TreeSet<>();
    private boolean commits;

    /// Whether the epoch must be raised after the transaction.
    private boolean needsNewEpoch;

    TransactionLoop(
            SimClient client,
            int producer,
            String transactionalId,
            TransactionBehaviour behaviour,
            Work work) {
        this.client = client;
        this.transactionalId = transactionalId;
        this.behaviour = behaviour;
        this.work = work;
        this.outcomes = client.promises.transactions();
        this.random = client.env.random();
        this.coordinator =
                new CoordinatorLookup(
                        client,
                        SimClient.TRANSACTIONS,
                        CoordinatorType.TRANSACTION,
                        transactionalId);
        this.batches =
                new TransactionBatches(client, producer, transactionalId, behaviour.batches());
    }

    /// Ends after the current transaction.
    void retire() {
        isRetiring = true;
        if (phase == Phase.BEGINNING || phase == Phase.IDLE) {
            become(Phase.RETIRED);
        }
    }

    /// Whether it is between two transactions.
    boolean isIdle() {
        return phase == Phase.IDLE || phase == Phase.RETIRED;
    }

    Phase phase() {
        return phase;
    }

    // ---- steps ----------------------------------------------------------------------------------

    long act(long nowMs) {
        if (asks || phase == Phase.RETIRED) {
            return Node.NEVER;
        }
        if (nowMs < notBeforeMs) {
            return notBeforeMs;
        }
        if (!coordinator.isKnown()) {
            return coordinator.find(nowMs);
        }
        return switch (phase) {
            case BEGINNING -> initProducerId();
            case IDLE -> begin(nowMs);
            case ADDING -> addPartitions();
            case WRITING -> write(nowMs);
            case NAMING_GROUP -> addOffsets();
            case SENDING_OFFSETS -> commitOffsets(nowMs);
            case ENDING -> end();
            case RETIRED -> Node.NEVER;
        };
    }

    private void become(Phase next) {
        phase = next;
        phaseNumber++;
        asks = false;
        boolean endsLastEpoch = next == Phase.ENDING && epoch == TransactionOptions.LAST_EPOCH;
        boolean isLong = random.nextInt(endsLastEpoch ? 2 : LONG_PAUSE_EVERY) == 0;
        if (endsLastEpoch && isLong) {
            // Only an abort succeeds after a time-out, and answers with the next epoch.
            commits &= random.nextBoolean();
        }
        long longest = isLong ? 2L * behaviour.timeoutMs() : behaviour.pauseMsMax();
        notBeforeMs = client.env.clock().nowMs() + random.nextLong(longest + 1);
    }

    private void again() {
        asks = false;
        notBeforeMs = client.env.clock().nowMs() + BACKOFF_MS;
    }

    /// Another producer has the transactional id, or the transaction has timed out. The next
    /// session takes the id back. After an even epoch the producer first tries to continue with its
    /// id and epoch, which works after a time-out.
    private void fenced() {
        outcomes.fenced();
        if (phase == Phase.BEGINNING || epoch % 2 != 0) {
            producerId = -1;
            epoch = -1;
        }
        forgetTransaction();
        become(isRetiring ? Phase.RETIRED : Phase.BEGINNING);
        if (random.nextBoolean()) {
            notBeforeMs += random.nextInt(FENCED_MS_MAX);
        }
    }

    private void forgetTransaction() {
        plan = null;
        transaction = null;
        rounds.clear();
        added.clear();
        batches.forget();
    }

    private void abort(boolean withNewEpoch) {
        commits = false;
        needsNewEpoch |= withNewEpoch;
        become(Phase.ENDING);
    }

    private void ask(
            CoordinatorLookup of,
            ApiKeys api,
            int version,
            ApiMessage body,
            Consumer<ApiMessage> onResponse) {
        asks = true;
        int asked = phaseNumber;
        client.request(
                of.node(),
                SimClient.TRANSACTIONS,
                api,
                version,
                _ -> body,
                answer -> {
                    if (asked == phaseNumber) {
                        onResponse.accept(answer);
                    }
                },
                () -> {
                    if (asked == phaseNumber) {
                        of.forget();
                        again();
                        if (phase == Phase.SENDING_OFFSETS && random.nextInt(GIVES_UP_EVERY) == 0) {
                            abort(true);
                        }
                    }
                });
    }

    /// @return whether the request did what it should
    private boolean isDone(CoordinatorLookup of, ApiKeys api, Errors error) {
        switch (error) {
            case NONE -> {
                return true;
            }
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> {
                of.forget();
                again();
            }
            case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH -> fenced();
            case TRANSACTION_ABORTABLE -> abort(true);
            // The group has given its partitions to others.
            case ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID -> abort(false);
            default -> {
                if (error == Errors.INVALID_TXN_STATE && api == ApiKeys.END_TXN && leavesAdding()) {
                    // It commits, but the transaction has timed out.
                    fenced();
                    return false;
                }
                if (TransactionMessages.isReplaced(error, epoch)) {
                    fenced();
                    return false;
                }
                if (!SimProducer.isRetriable(error) && error != Errors.CONCURRENT_TRANSACTIONS) {
                    client.promises.broken(
                            "a client gets only expected errors",
                            client.name + " " + api + " in " + transaction + ": " + error);
                }
                again();
            }
        }
        return false;
    }

    private long initProducerId() {
        int begunBefore = outcomes.begunCount();
        ask(
                coordinator,
                ApiKeys.INIT_PRODUCER_ID,
                5,
                new InitProducerIdRequestData()
                        .setTransactionalId(transactionalId)
                        .setTransactionTimeoutMs(behaviour.timeoutMs())
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch),
                body -> {
                    InitProducerIdResponseData answer = (InitProducerIdResponseData) body;
                    if (isDone(
                            coordinator,
                            ApiKeys.INIT_PRODUCER_ID,
                            Errors.forCode(answer.errorCode()))) {
                        continueAs(answer.producerId(), answer.producerEpoch());
                        outcomes.sessionBegan(producer(), begunBefore);
                        work.sessionBegan();
                        become(isRetiring ? Phase.RETIRED : Phase.IDLE);
                    }
                });
        return Node.NEVER;
    }

    private void continueAs(long newProducerId, short newEpoch) {
        producerId = newProducerId;
        epoch = newEpoch;
        needsNewEpoch = false;
        client.promises.onProducerId(transactionalId, producerId);
        outcomes.epochGiven(producer());
        batches.sessionBegan(producerId, epoch);
    }

    private Producer producer() {
        return new Producer(transactionalId, producerId, epoch);
    }

    /// Whether brokers add the partitions.
    private boolean leavesAdding() {
        return behaviour.version() >= 2;
    }

    private long begin(long nowMs) {
        TransactionPlan next = work.next();
        if (next == null) {
            notBeforeMs = nowMs + BACKOFF_MS;
            return notBeforeMs;
        }
        plan = next;
        commits = next.commits();
        rounds.addAll(next.rounds());
        transaction = outcomes.begin(producer());
        become(Phase.ADDING);
        return notBeforeMs;
    }

    private long addPartitions() {
        SortedSet<TopicPartition> missing = new TreeSet<>(rounds.element());
        missing.removeAll(added);
        if (leavesAdding()) {
            added.addAll(missing);
            missing.clear();
        }
        if (missing.isEmpty()) {
            startRound();
            return notBeforeMs;
        }
        ask(
                coordinator,
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                3,
                TransactionMessages.addPartitions(producer(), missing),
                body -> {
                    Errors error = TransactionMessages.errorOfPartitions(body);
                    if (isDone(coordinator, ApiKeys.ADD_PARTITIONS_TO_TXN, error)) {
                        added.addAll(missing);
                        startRound();
                    }
                });
        return Node.NEVER;
    }

    private void startRound() {
        if (transaction != null) {
            batches.write(transaction, rounds.remove());
        }
        become(Phase.WRITING);
    }

    private long write(long nowMs) {
        long next = batches.act(nowMs);
        switch (batches.state()) {
            case OPEN -> {
                return next;
            }
            case DONE ->
                    become(
                            !rounds.isEmpty()
                                    ? Phase.ADDING
                                    : plan != null && plan.offsets() != null
                                            ? Phase.NAMING_GROUP
                                            : Phase.ENDING);
            case FAILED -> abort(true);
        }
        return notBeforeMs;
    }

    private long addOffsets() {
        TransactionPlan.Offsets offsets = offsets();
        if (leavesAdding()) {
            sendOffsets(offsets);
            return notBeforeMs;
        }
        ask(
                coordinator,
                ApiKeys.ADD_OFFSETS_TO_TXN,
                4,
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId(transactionalId)
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch)
                        .setGroupId(offsets.group()),
                body -> {
                    Errors error = Errors.forCode(((AddOffsetsToTxnResponseData) body).errorCode());
                    if (isDone(coordinator, ApiKeys.ADD_OFFSETS_TO_TXN, error)) {
                        sendOffsets(offsets);
                    }
                });
        return Node.NEVER;
    }

    private void sendOffsets(TransactionPlan.Offsets offsets) {
        groupCoordinator =
                new CoordinatorLookup(
                        client, SimClient.TRANSACTIONS, CoordinatorType.GROUP, offsets.group());
        become(Phase.SENDING_OFFSETS);
    }

    private TransactionPlan.Offsets offsets() {
        if (plan == null || plan.offsets() == null) {
            throw new IllegalStateException("no offsets in " + plan);
        }
        return plan.offsets();
    }

    private long commitOffsets(long nowMs) {
        CoordinatorLookup group = groupCoordinator;
        if (group == null || transaction == null) {
            throw new IllegalStateException("no group in " + transaction);
        }
        if (!group.isKnown()) {
            return group.find(nowMs);
        }
        TransactionPlan.Offsets offsets = offsets();
        outcomes.sends(transaction, offsets);
        ask(
                group,
                ApiKeys.TXN_OFFSET_COMMIT,
                leavesAdding() ? 5 : 4,
                TransactionMessages.commitOffsets(producer(), offsets, transaction.number()),
                answer -> {
                    Errors error = TransactionMessages.errorOfOffsets(answer);
                    if (isDone(group, ApiKeys.TXN_OFFSET_COMMIT, error)) {
                        become(Phase.ENDING);
                    }
                });
        return Node.NEVER;
    }

    private long end() {
        if (added.isEmpty()) {
            ended(false);
            return notBeforeMs;
        }
        ask(
                coordinator,
                ApiKeys.END_TXN,
                leavesAdding() ? 5 : 4,
                new EndTxnRequestData()
                        .setTransactionalId(transactionalId)
                        .setProducerId(producerId)
                        .setProducerEpoch(epoch)
                        .setCommitted(commits),
                body -> {
                    EndTxnResponseData answer = (EndTxnResponseData) body;
                    Errors error = Errors.forCode(answer.errorCode());
                    if (isDone(coordinator, ApiKeys.END_TXN, error)) {
                        if (leavesAdding()) {
                            continueAs(answer.producerId(), answer.producerEpoch());
                        }
                        ended(commits);
                    }
                });
        return Node.NEVER;
    }

    private void ended(boolean isCommitted) {
        TransactionPlan ended = plan;
        if (transaction != null) {
            outcomes.decided(transaction, isCommitted);
        }
        forgetTransaction();
        become(needsNewEpoch ? Phase.BEGINNING : isRetiring ? Phase.RETIRED : Phase.IDLE);
        if (ended != null) {
            work.ended(ended, isCommitted);
        }
    }
}
