package dev.vitrine.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.LoggedRecord.TransactionOutcome;
import dev.vitrine.cluster.workload.ledger.RecordId;

import org.jspecify.annotations.Nullable;

/// A record of a log as text.
///
/// @param key `–` for none
/// @param value text, a number or hexadecimal digits, cut with an ellipsis; `(tombstone)` for none
/// @param headers `trace=17, run=x`, cut in the same way; empty for none
/// @param producer `producer 7, sequence 12`; empty without idempotence
/// @param producerId -1 without idempotence
/// @param control the kind of a control record; null for a record that consumers get
/// @param id of a record from a client in this process; null for others
/// @param place in its batch; null when unknown
public record RecordRow(
        long offset,
        int leaderEpoch,
        long timestampMs,
        String key,
        String value,
        String headers,
        String producer,
        long producerId,
        @Nullable Control control,
        @Nullable RecordId id,
        @Nullable Place place) {
    /// @param batchOffset the first offset of its batch
    /// @param sequence the number that an idempotent producer gave the record; -1 for none
    /// @param size null when unknown
    /// @param outcome the outcome of the batch's transaction; null if the snapshot has it
    public record Place(
            long batchOffset,
            int sequence,
            @Nullable Size size,
            @Nullable TransactionOutcome outcome) {}

    /// @param recordBytes of the record in its batch, before compression
    /// @param batchBytes in the log, after compression
    /// @param compression as in `compression.type`
    public record Size(int recordBytes, int batchRecords, int batchBytes, String compression) {}

    /// A record whose batch is unknown.
    public RecordRow(
            long offset,
            int leaderEpoch,
            long timestampMs,
            String key,
            String value,
            String headers,
            String producer,
            long producerId,
            @Nullable Control control,
            @Nullable RecordId id) {
        this(
                offset,
                leaderEpoch,
                timestampMs,
                key,
                value,
                headers,
                producer,
                producerId,
                control,
                id,
                null);
    }

    /// The kinds of Kafka's control records.
    public enum Control {
        /// The marker of a committed transaction.
        COMMIT,
        /// The marker of an aborted transaction.
        ABORT,
        /// Any other control record, such as those of the controllers' quorum.
        OTHER
    }

    /// See [Place#outcome].
    public @Nullable TransactionOutcome outcome() {
        return place == null ? null : place.outcome();
    }

    /// Whether its content is known.
    public boolean isKnown() {
        return timestampMs >= 0 || place != null;
    }

    /// Whether the record is known and comes from a user's program or a person, not from a built-in
    /// client.
    public boolean isFromOutside() {
        return id == null && control == null && isKnown();
    }

    /// A record whose content is unknown.
    public static RecordRow unknown(long offset, int leaderEpoch) {
        return new RecordRow(
                offset, leaderEpoch, -1, "?", say("(not recorded)"), "", "", -1, null, null);
    }
}
