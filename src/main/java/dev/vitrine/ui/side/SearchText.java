package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RecordSearch;

import java.util.ArrayList;
import java.util.List;

/// The result of a search as text.
final class SearchText {
    private static final long MEGABYTE = 1_000_000;

    /// The maximum number of unread partitions that the text names.
    private static final int NAMED_MAX = 5;

    private SearchText() {}

    /// The summary of a search: the number of hits, and the records that were not searched.
    static String of(RecordSearch.Result result) {
        List<String> sentences = new ArrayList<>();
        String records = NumberFormats.grouped(result.records());
        sentences.add(
                result.end() == RecordSearch.End.TOO_MANY_HITS
                        ? say(
                                "More than %s records match. The list has the newest that were"
                                        + " found.",
                                RecordSearch.HITS_MAX)
                        : say("Found: %s of %s {record|records}.", result.hits().size(), records));
        if (result.end() == RecordSearch.End.TOO_MANY_RECORDS) {
            sentences.add(
                    say(
                            "Older records were not searched: a search ends after %s offsets or %s"
                                    + " MB.",
                            NumberFormats.grouped(RecordSearch.OFFSETS_MAX),
                            RecordSearch.BYTES_MAX / MEGABYTE));
        }
        if (result.notRecorded() > 0) {
            sentences.add(
                    say(
                            "The recording lacks %s more {record|records}.",
                            NumberFormats.grouped(result.notRecorded())));
        }
        if (!result.unread().isEmpty()) {
            List<String> names =
                    result.unread().stream().limit(NAMED_MAX).map(String::valueOf).toList();
            String more = result.unread().size() > NAMED_MAX ? ", …" : "";
            sentences.add(say("No broker answers for %s.", String.join(", ", names) + more));
        }
        return String.join(" ", sentences);
    }

    /// The record of a hit. Its value is the part that matches, if that is in its value or in a
    /// header.
    static RecordRow excerptOf(RecordSearch.Hit hit) {
        RecordRow row = hit.row();
        String excerpt = hit.match().excerpt();
        String value =
                switch (hit.match().part()) {
                    case KEY -> row.value();
                    case VALUE -> excerpt.isEmpty() ? row.value() : excerpt;
                    case HEADER -> say("header %s", excerpt);
                };
        return new RecordRow(
                row.offset(),
                row.leaderEpoch(),
                row.timestampMs(),
                row.key(),
                value,
                row.headers(),
                row.producer(),
                row.producerId(),
                row.control(),
                row.id(),
                row.place());
    }
}
