package dev.vitrine.engine.share.state;

import dev.vitrine.engine.coordinator.CoordinatorShard;
import dev.vitrine.engine.coordinator.OpenWrites;
import dev.vitrine.engine.coordinator.PerKeyQueue;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.TreeMap;

/// The states in one partition of `__share_group_state`, and the decisions about them. Only
/// [#replay] changes a state.
final class StateShard extends CoordinatorShard {
    /// The most share partitions in a shard. Further ones get COORDINATOR_NOT_AVAILABLE.
    static final int STATES_MAX = 100_000;

    /// The most batches of one state, so that its snapshot fits into a record.
    static final int BATCHES_MAX = 50_000;

    /// @param updates how many follow the last snapshot
    private record Stored(ShareState state, int snapshotEpoch, int updates) {}

    /// One request at a time for each share partition.
    final PerKeyQueue queue = new PerKeyQueue();

    final OpenWrites writes = new OpenWrites();

    private final TreeMap<SharePartitionKey, Stored> states = new TreeMap<>();
    private final int updatesPerSnapshot;

    /// Whether the log may have records that are no longer needed.
    boolean needsPruning = true;

    StateShard(int partition, int leaderEpoch, int updatesPerSnapshot) {
        super(partition, leaderEpoch);
        this.updatesPerSnapshot = updatesPerSnapshot;
    }

    ShareState state(SharePartitionKey key) {
        Stored stored = states.get(key);
        return stored == null ? ShareState.NONE : stored.state;
    }

    /// @param key null for the first
    @Nullable SharePartitionKey keyAfter(@Nullable SharePartitionKey key) {
        if (key != null) {
            return states.higherKey(key);
        }
        return states.isEmpty() ? null : states.firstKey();
    }

    /// Checks a request in Kafka's order; null when it is valid.
    @Nullable StateResult rejection(StateRequest request) {
        SharePartitionKey key = request.key();
        if (key.partition() < 0) {
            return negative("partition id");
        }
        ShareState state = state(key);
        return switch (request) {
            case StateRequest.Initialize r -> {
                if (r.stateEpoch() < 0) {
                    yield negative("state epoch");
                }
                if (states.size() >= STATES_MAX && !states.containsKey(key)) {
                    yield StateResult.rejected(Errors.COORDINATOR_NOT_AVAILABLE);
                }
                yield r.stateEpoch() < state.stateEpoch()
                        ? StateResult.rejected(Errors.FENCED_STATE_EPOCH)
                        : null;
            }
            case StateRequest.Read r ->
                    leaderRejection("Read", key, r.leaderEpoch(), state.stateEpoch());
            case StateRequest.Write(var _, ShareState change) ->
                    state.batches().size() + change.batches().size() > BATCHES_MAX
                            ? StateResult.invalid("The state has too many batches.")
                            : leaderRejection(
                                    "Write", key, change.leaderEpoch(), change.stateEpoch());
            case StateRequest.Summary _, StateRequest.Delete _ -> null;
        };
    }

    private @Nullable StateResult leaderRejection(
            String operation, SharePartitionKey key, int leaderEpoch, int stateEpoch) {
        if (leaderEpoch < 0 || stateEpoch < 0) {
            return negative(leaderEpoch < 0 ? "leader epoch" : "state epoch");
        }
        if (!states.containsKey(key)) {
            return StateResult.invalid(
                    operation + " operation on uninitialized share partition not allowed.");
        }
        if (leaderEpoch < state(key).leaderEpoch()) {
            return StateResult.rejected(Errors.FENCED_LEADER_EPOCH);
        }
        return stateEpoch < state(key).stateEpoch()
                ? StateResult.rejected(Errors.FENCED_STATE_EPOCH)
                : null;
    }

    private static StateResult negative(String field) {
        return StateResult.invalid("The " + field + " cannot be a negative number.");
    }

    /// The record for a valid request; null when it changes nothing.
    ///
    /// - A second initialization in one epoch is a late copy of the first. It must not delete what
    ///   the group has done since.
    /// - Every read is written, so that a replaced coordinator cannot answer with an old state.
    @Nullable StateRecord decide(StateRequest request) {
        SharePartitionKey key = request.key();
        boolean exists = states.containsKey(key);
        return switch (request) {
            case StateRequest.Initialize r ->
                    exists && r.stateEpoch() == state(key).stateEpoch()
                            ? null
                            : snapshot(key, ShareState.initial(r.stateEpoch(), r.startOffset()));
            case StateRequest.Read r -> update(key, r.leaderEpoch(), ShareState.NONE);
            case StateRequest.Write r -> update(key, state(key).leaderEpoch(), r.change());
            case StateRequest.Summary _ -> null;
            case StateRequest.Delete _ -> exists ? StateRecord.tombstone(key) : null;
        };
    }

    private StateRecord update(SharePartitionKey key, int leaderEpoch, ShareState change) {
        Stored stored = Objects.requireNonNull(states.get(key));
        ShareState newest =
                change.startOffset() < stored.state.startOffset() ? stored.state : change;
        var update =
                new ShareState(
                        0,
                        leaderEpoch,
                        newest.startOffset(),
                        newest.completeCount(),
                        change.batches());
        return stored.updates >= updatesPerSnapshot
                ? snapshot(key, stored.state.with(update))
                : new StateRecord(key, false, stored.snapshotEpoch, update);
    }

    /// A record that replaces all earlier ones of a share partition.
    StateRecord snapshot(SharePartitionKey key) {
        return states.containsKey(key) ? snapshot(key, state(key)) : StateRecord.tombstone(key);
    }

    private StateRecord snapshot(SharePartitionKey key, ShareState state) {
        Stored stored = states.get(key);
        return new StateRecord(key, true, stored == null ? 0 : stored.snapshotEpoch + 1, state);
    }

    /// Applies a committed record. If the snapshot of an update was pruned, a newer one follows.
    void replay(StateRecord record) {
        ShareState state = record.state();
        if (state == null) {
            states.remove(record.key());
        } else if (record.isSnapshot()) {
            states.put(record.key(), new Stored(state, record.snapshotEpoch(), 0));
        } else {
            states.computeIfPresent(
                    record.key(),
                    (_, old) ->
                            new Stored(old.state.with(state), old.snapshotEpoch, old.updates + 1));
        }
    }
}
