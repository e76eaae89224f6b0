package dev.vitrine.cluster.workload.ledger;

import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.BitSet;

/// The numbers of one producer's records that one group has read. It knows at least the last
/// [Ledger#RECORDS_MAX].
final class ReadNumbers implements Copyable {
    private BitSet read = new BitSet();

    /// The number of the first bit.
    private long first;

    /// @return false if the group is known to have read it before
    boolean add(long number) {
        if (number < first) {
            return true;
        }
        if (number - first >= 2L * Ledger.RECORDS_MAX) {
            long dropped = number - first - Ledger.RECORDS_MAX;
            read = read.get((int) Math.min(dropped, read.length()), read.length());
            first += dropped;
        }
        int bit = (int) (number - first);
        boolean isNew = !read.get(bit);
        read.set(bit);
        return isNew;
    }
}
