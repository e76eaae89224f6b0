package dev.vitrine.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.ledger.RecordId;

import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/// Turns log records into text.
public final class LogReadText {
    /// Maximum characters of a shown key, value and header.
    static final int KEY_CHARS_MAX = 40;

    static final int VALUE_CHARS_MAX = 120;
    static final int HEADER_CHARS_MAX = 24;

    /// The limit for records of external programs. These often differ only late, such as in one
    /// JSON field.
    static final int OUTSIDE_CHARS_MAX = 256;

    private static final String ELLIPSIS = "…";
    private static final String EMPTY = "(empty)";
    private static final String NONE = "–";
    private static final String TOMBSTONE = "(tombstone)";

    private LogReadText() {}

    /// Finds the id of a record, like [Workload#idOf].
    public interface Ids {
        @Nullable RecordId idOf(byte @Nullable [] runHeader, byte @Nullable [] value);
    }

    public static LogRange of(LoggedRecords answer, Ids ids) {
        return new LogRange(
                answer.from(),
                answer.to(),
                answer.records().stream().map(record -> row(record, ids)).toList(),
                List.of());
    }

    static RecordRow row(LoggedRecord record, Ids ids) {
        String headers =
                record.headers().stream()
                        .map(each -> each.key() + "=" + text(each.value(), HEADER_CHARS_MAX, NONE))
                        .collect(Collectors.joining(", "));
        String producer =
                record.producerId() < 0
                        ? ""
                        : say("producer %s, sequence %s", record.producerId(), record.sequence());
        RecordId id = ids.idOf(record.header(Workload.RUN_HEADER), bytes(record.value()));
        return new RecordRow(
                record.offset(),
                record.leaderEpoch(),
                record.timestampMs(),
                key(record, id == null),
                id == null
                        ? line(record.value(), OUTSIDE_CHARS_MAX, TOMBSTONE)
                        : text(record.value(), VALUE_CHARS_MAX, TOMBSTONE),
                headers,
                producer,
                record.producerId(),
                record.control() ? control(record.key()) : null,
                id,
                new RecordRow.Place(
                        record.batch().firstOffset(),
                        record.sequence(),
                        new RecordRow.Size(
                                record.size(),
                                record.batch().records(),
                                record.batch().size(),
                                record.batch().compression()),
                        record.outcome()));
    }

    private static String key(LoggedRecord record, boolean isFromOutside) {
        Payload key = record.key();
        if (key != null && record.control()) {
            // The four bytes of a control record's key are a version and a type, not a number.
            return "0x" + HexFormat.of().formatHex(key.bytes());
        }
        return isFromOutside ? line(key, OUTSIDE_CHARS_MAX, NONE) : text(key, KEY_CHARS_MAX, NONE);
    }

    /// The payload as one line. Different payloads get different lines: a shortened text ends with
    /// a checksum, and an ambiguous text has quotes.
    ///
    /// @param none the text for null
    public static String line(@Nullable Payload payload, int charsMax, String none) {
        if (payload == null) {
            return none;
        }
        if (payload.size() == 0) {
            return EMPTY;
        }
        String text = payload.text(charsMax);
        if (text.endsWith(ELLIPSIS) && payload.size() > (charsMax - 2) / 2) {
            return text + " #" + HexFormat.of().toHexDigits(payload.checksum());
        }
        boolean misleads = text.equals(none) || text.equals(EMPTY) || !text.equals(text.strip());
        return misleads ? '"' + text + '"' : text;
    }

    /// The kind of a transaction's marker, from its key.
    public static RecordRow.Control control(@Nullable Payload key) {
        byte[] bytes = bytes(key);
        if (bytes == null) {
            return RecordRow.Control.OTHER;
        }
        try {
            return switch (ControlRecordType.parse(ByteBuffer.wrap(bytes))) {
                case COMMIT -> RecordRow.Control.COMMIT;
                case ABORT -> RecordRow.Control.ABORT;
                default -> RecordRow.Control.OTHER;
            };
        } catch (InvalidRecordException e) {
            return RecordRow.Control.OTHER;
        }
    }

    private static byte @Nullable [] bytes(@Nullable Payload payload) {
        return payload == null ? null : payload.bytes();
    }

    private static String text(@Nullable Payload payload, int charsMax, String none) {
        return payload == null ? none : payload.text(charsMax);
    }
}
