package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The table that a consumer has made of its records: the last value that it read for each key. A
/// tombstone removes its key. A key that the consumer has and the logs lack is named below the
/// card, because the consumer does not know that.
record TableNote(NoteOnCard note, StageClient consumer, RecordContents contents) {
    /// With more records, read or stored, the table would not be complete.
    private static final int RECORDS_MAX = 64;

    private static final int KEYS_MAX = 8;

    private Map<String, String> table(ReceivedRecords source) {
        Consumed consumed = note.client().consumed();
        if (!note.shows(Sign.TABLE) || consumed == null || consumed.consumed() > RECORDS_MAX) {
            return Map.of();
        }
        Map<String, String> table = new LinkedHashMap<>();
        for (ReceivedRecord record :
                source.newest(consumer.name(), consumed.consumed(), RECORDS_MAX)) {
            if (!record.key().isEmpty()) {
                table.compute(record.key(), (_, _) -> record.content());
            }
        }
        return table.size() > KEYS_MAX ? Map.of() : table;
    }

    List<CardPart> parts(ReceivedRecords source) {
        Map<String, String> table = table(source);
        List<CardPart> lines =
                new ArrayList<>(
                        note.wrappedLines(
                                say("its table of last values:"), TextStyle.BODY, Colour.TEXT));
        Set<String> stored = table.isEmpty() ? null : storedKeys();
        // A wrong row has the colour of the note about it.
        table.forEach((key, value) ->
                lines.add(
                        CardPart.Line.of(
                                key + ": " + value,
                                TextStyle.TITLE,
                                stored == null || stored.contains(key)
                                        ? Colour.TEXT
                                        : Colour.DANGER_TEXT)));
        return table.isEmpty()
                ? List.of()
                : note.of(Sign.TABLE, ClientColours.colour(consumer), lines);
    }

    List<Note> wrongKeys(ReceivedRecords source) {
        Map<String, String> table = table(source);
        Set<String> stored = table.isEmpty() ? null : storedKeys();
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.TABLE, Colour.DANGER_TEXT, new Subject.OfClient(consumer.name()));
        return table.keySet().stream()
                .filter(key -> stored != null && !stored.contains(key))
                .map(key ->
                        Note.of(
                                "wrong-" + consumer.name() + "-" + key,
                                Note.Look.FILLED_PILL,
                                meaning,
                                say("wrong: the log has no %s", key)))
                .toList();
    }

    /// The keys in the logs of the consumer's topics; null if a record is unknown or a log is too
    /// long.
    private @Nullable Set<String> storedKeys() {
        Set<String> keys = new HashSet<>();
        for (PartitionView partition : note.scene().partitions()) {
            if (!consumer.topics().contains(partition.id().topic())) {
                continue;
            }
            ReplicaView log = partition.log(partition.leader());
            if (log == null || log.logEndOffset() - log.logStartOffset() > RECORDS_MAX) {
                return null;
            }
            for (long offset = log.logStartOffset(); offset < log.logEndOffset(); offset++) {
                RecordRow row = contents.row(log, offset);
                if (row != null) {
                    keys.add(RecordText.onCell(row));
                } else if (!contents.isGap(log, offset)) {
                    return null;
                }
            }
        }
        return keys;
    }
}
