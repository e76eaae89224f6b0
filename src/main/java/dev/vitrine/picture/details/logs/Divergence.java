package dev.vitrine.picture.details.logs;

import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;

/// Finds where a replica's log diverges from its leader's, with leader epochs, as a follower does
/// when it fetches (KIP-101, KIP-595).
public final class Divergence {
    private Divergence() {}

    /// The first offset of `replica` that will be truncated, because its leader does not have the
    /// record; the replica's log end when there is none.
    public static long of(ReplicaView replica, ReplicaView leader) {
        long from = replica.logEndOffset();
        while (from > replica.logStartOffset()) {
            int epoch = replica.epochAt(from - 1);
            int common = largestEpochUpTo(leader, epoch);
            long end = Math.min(from, endOf(leader, common));
            if (common == epoch) {
                return end;
            }
            // The leader does not have this epoch, so the search continues with the previous one.
            from = Math.min(end, startOf(replica, epoch));
        }
        return from;
    }

    private static int largestEpochUpTo(ReplicaView leader, int epoch) {
        int largest = -1;
        for (EpochStart start : leader.epochs()) {
            if (start.leaderEpoch() <= epoch) {
                largest = Math.max(largest, start.leaderEpoch());
            }
        }
        return largest;
    }

    private static long endOf(ReplicaView leader, int epoch) {
        long end = leader.logEndOffset();
        for (EpochStart start : leader.epochs()) {
            if (start.leaderEpoch() > epoch) {
                end = Math.min(end, start.startOffset());
            }
        }
        return end;
    }

    private static long startOf(ReplicaView replica, int epoch) {
        for (EpochStart start : replica.epochs()) {
            if (start.leaderEpoch() == epoch) {
                return start.startOffset();
            }
        }
        return replica.logStartOffset();
    }
}
