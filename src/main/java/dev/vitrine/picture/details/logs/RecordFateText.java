package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.LoggedRecord.TransactionOutcome;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Describes what happened to a record.
public final class RecordFateText {
    private final LogPort port;
    private final DateTimeFormatter time;

    /// @param zone the time zone of the timestamps
    public RecordFateText(LogPort port, ZoneId zone) {
        this.port = port;
        this.time = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(zone);
    }

    private @Nullable RecordFate fate(RecordRow row) {
        return row.id() == null ? null : port.fate(row.id());
    }

    /// The fate in short form: `acknowledged, consumed ×2`. Empty for a record that no built-in
    /// producer sent.
    String inShort(RecordRow row) {
        RecordFate fate = fate(row);
        return fate == null ? "" : inShort(fate);
    }

    /// Only the last step of the fate: `consumed ×2` for a consumed record. Empty if the fate is
    /// unknown.
    String inBrief(RecordRow row) {
        RecordFate fate = fate(row);
        if (fate == null || fate.consumed() == 0) {
            return fate == null ? "" : inShort(fate);
        }
        String words = fate.consumed() > 1 ? say("consumed ×%s", fate.consumed()) : say("consumed");
        return fate.copies() > 1 ? say("%s, in the log ×%s", words, fate.copies()) : words;
    }

    public static String inShort(RecordFate fate) {
        StringBuilder words =
                new StringBuilder(
                        switch (fate.state()) {
                            case SENT ->
                                    switch (fate.standing()) {
                                        case IN_LOG -> say("in the log, not acknowledged yet");
                                        case TRUNCATED -> say("truncated, not acknowledged");
                                        default -> say("not acknowledged yet");
                                    };
                            case ACKNOWLEDGED ->
                                    say(
                                            fate.isUnconfirmed()
                                                    ? "sent with acks=0, not confirmed"
                                                    : "acknowledged");
                            case FAILED ->
                                    say(
                                            switch (fate.standing()) {
                                                case FAILED_YET_STORED ->
                                                        "failed: %s, but in the log";
                                                case TRUNCATED -> "failed: %s, and truncated";
                                                default ->
                                                        UnknownOutcome.isUnknownAfter(fate.error())
                                                                ? "failed: %s, but it may be stored"
                                                                : "failed: %s";
                                            },
                                            say(InjectedErrors.stored(fate.error())));
                            case LOST ->
                                    say(
                                            fate.isUnconfirmed()
                                                    ? "sent with acks=0, lost without an error"
                                                    : "acknowledged, LOST");
                            case REMOVED -> say("stored, then deleted");
                            case ABORTED -> say("stored, transaction aborted");
                        });
        if (fate.consumed() > 0) {
            words.append(", " + say("consumed"));
            words.append(fate.consumed() > 1 ? " ×" + fate.consumed() : "");
        }
        if (fate.copies() > 1) {
            words.append(", ").append(say("in the log ×%s", fate.copies()));
        }
        return words.toString();
    }

    /// The fate of a record in a log, in a few words.
    String inLog(@Nullable ReplicaView log, RecordState state, RecordRow record) {
        String known = inBrief(record);
        if (log != null && state == RecordState.COMMITTED) {
            TransactionPart part = TransactionPart.of(log, record);
            if (part.isWithheld() || part.isMarker()) {
                return part.word();
            }
            // Only the record says to which transaction it belongs.
            boolean mayBeAborted = !record.isKnown() && !log.transactions().isEmpty();
            if (mayBeAborted
                    || record.outcome() == TransactionOutcome.UNKNOWN
                    || (known.isEmpty() && TransactionPart.mayBeForgotten(log, record.offset()))) {
                return say("on all in-sync replicas");
            }
        }
        return switch (state) {
            case COMMITTED -> known.isEmpty() ? say("committed") : known;
            case UNCOMMITTED ->
                    known.isEmpty() ? say("not committed") : say("not committed, %s", known);
            case DIVERGED -> say("will be cut off");
            case LOST -> say("acknowledged, LOST");
            case TRUNCATED, DELETED -> say("stored, then deleted");
        };
    }

    /// The fate of a record at the shown moment. The record may have been read at another moment.
    ///
    /// @param text as in the table
    /// @param part [TransactionPart#NONE] while the record is not in the log
    public record Fate(String text, TransactionPart part, Severity severity) {}

    /// @param isRemoved whether compaction has removed the record
    public Fate at(Snapshot snapshot, RecordPlace place, RecordRow record, boolean isRemoved) {
        PartitionView partition = snapshot.partition(place.id().topic(), place.id().partition());
        ReplicaComparison comparison =
                partition == null ? null : ReplicaComparison.of(snapshot, partition);
        ReplicaComparison.Row row = comparison == null ? null : comparison.row(place.node());
        LogRow cells = comparison == null || row == null ? null : comparison.logRow(row, null);
        if (cells == null) {
            return notThere();
        }
        ReplicaView log = cells.log();
        long offset = place.offset();
        if (offset >= log.logEndOffset() || !place.isOfEpoch(log.epochAt(offset))) {
            return truncated(log, place);
        }
        boolean isGap = isRemoved && offset < log.compactedTo();
        RecordState state = isGap ? RecordState.DELETED : cells.state(offset);
        TransactionPart part = TransactionPart.of(log, record);
        Severity severity =
                switch (state) {
                    case LOST, DIVERGED -> Severity.BAD;
                    case UNCOMMITTED -> Severity.WARNING;
                    case TRUNCATED, DELETED -> Severity.PLAIN;
                    case COMMITTED ->
                            part == TransactionPart.ABORTED
                                    ? Severity.BAD
                                    : part == TransactionPart.OPEN
                                            ? Severity.WARNING
                                            : Severity.PLAIN;
                };
        return new Fate(inLog(log, state, record), part, severity);
    }

    private static Fate truncated(ReplicaView log, RecordPlace place) {
        for (Ghost ghost : log.ghosts().reversed()) {
            if (ghost.range().contains(place.offset())
                    && place.isOfEpoch(ghost.epochAt(place.offset()))) {
                boolean lost = Range.contains(ghost.lost(), place.offset());
                String text = say(lost ? "acknowledged, then cut off: LOST" : "cut off");
                return new Fate(text, TransactionPart.NONE, Severity.BAD);
            }
        }
        return notThere();
    }

    private static Fate notThere() {
        return new Fate(
                say("not in this log at this moment"), TransactionPart.NONE, Severity.PLAIN);
    }

    public String time(RecordRow row) {
        return row.timestampMs() < 0 ? "–" : time.format(Instant.ofEpochMilli(row.timestampMs()));
    }

    /// A tooltip of several lines: the record's key, value, time, producer, headers and fate.
    public String text(RecordRow row) {
        StringBuilder words = new StringBuilder();
        words.append(
                row.control() == null
                        ? say("key %s", RecordText.brief(row.key()))
                        : say("control record"));
        if (row.control() == null) {
            words.append("\n" + say("value %s", RecordText.brief(row.value())));
        }
        words.append("\n").append(time(row));
        if (!row.producer().isEmpty()) {
            words.append(", ").append(row.producer());
        }
        if (!row.headers().isEmpty()) {
            words.append("\n" + say("headers %s", RecordText.brief(row.headers())));
        }
        if (row.id() != null) {
            words.append('\n').append(row.id());
            String fate = inShort(row);
            words.append(fate.isEmpty() ? "" : ": " + fate);
        }
        return words.toString();
    }
}
