package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.logs.RecordText;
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

    /// The partition, offset and key of a hit.
    static String place(RecordSearch.Hit hit) {
        RecordRow row = hit.row();
        return say("%s, offset %s", hit.place().id(), NumberFormats.grouped(row.offset()))
                + " · "
                + (RecordText.hasKey(row) ? say("key %s", row.key()) : say("no key"));
    }

    /// The matching excerpt of a hit's value or header, or else its value.
    static String content(RecordSearch.Hit hit) {
        String excerpt = hit.match().excerpt();
        return switch (hit.match().part()) {
            case KEY -> hit.row().value();
            case VALUE -> excerpt.isEmpty() ? hit.row().value() : excerpt;
            case HEADER -> say("header %s", excerpt);
        };
    }
}
