package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.LoggedRecord.TransactionOutcome;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

/// A record's role in a transaction, and that transaction's state.
public enum TransactionPart {
    NONE,
    /// The transaction is open.
    OPEN,
    COMMITTED,
    ABORTED,
    /// The marker of a committed transaction.
    COMMIT_MARKER,
    /// The marker of an aborted transaction.
    ABORT_MARKER;

    /// @param record null while it is unknown
    public static TransactionPart of(ReplicaView log, @Nullable RecordRow record) {
        if (record == null || record.producerId() < 0) {
            return NONE;
        }
        if (record.control() == RecordRow.Control.COMMIT) {
            return COMMIT_MARKER;
        }
        if (record.control() == RecordRow.Control.ABORT) {
            return ABORT_MARKER;
        }
        TransactionOutcome told = record.outcome();
        if (told != null) {
            return switch (told) {
                case OPEN -> OPEN;
                case COMMITTED -> COMMITTED;
                case ABORTED -> ABORTED;
                case UNKNOWN -> NONE;
            };
        }
        LogTransaction transaction = log.transactionOf(record.producerId(), record.offset());
        if (transaction == null) {
            return NONE;
        }
        return transaction.isOpen() ? OPEN : transaction.committed() ? COMMITTED : ABORTED;
    }

    public boolean isMarker() {
        return this == COMMIT_MARKER || this == ABORT_MARKER;
    }

    /// Whether consumers with `read_committed` do not get the record, or not yet.
    public boolean isWithheld() {
        return this == OPEN || this == ABORTED;
    }

    /// A word for tables; empty without a transaction.
    public String word() {
        return switch (this) {
            case NONE -> "";
            case OPEN -> say("open");
            case COMMITTED -> say("committed");
            case ABORTED -> say("aborted");
            case COMMIT_MARKER -> say("commit marker");
            case ABORT_MARKER -> say("abort marker");
        };
    }

    /// Whether a record without a known transaction may belong to a transaction that the snapshot
    /// no longer keeps.
    public static boolean mayBeForgotten(ReplicaView log, long offset) {
        return log.transactions().size() >= SnapshotLimits.LOG_TRANSACTIONS_MAX
                && log.transactions().stream()
                        .allMatch(each -> each.isOpen() || each.firstOffset() > offset);
    }

    /// A sentence for tips; empty without a transaction.
    public String text() {
        return switch (this) {
            case NONE -> "";
            case OPEN -> say("in an open transaction: consumers with read_committed wait");
            case COMMITTED -> say("in a successful transaction");
            case ABORTED -> say("in an aborted transaction: consumers with read_committed skip it");
            case COMMIT_MARKER -> say("marker: the transaction has succeeded");
            case ABORT_MARKER -> say("marker: the transaction is aborted");
        };
    }
}
