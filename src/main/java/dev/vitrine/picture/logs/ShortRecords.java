package dev.vitrine.picture.logs;

import dev.vitrine.run.RecordRow;

import java.util.List;
import java.util.Map;

/// Shortened keys and values for a table of records. Those of external clients are shortened so
/// that they still differ. Vitrine's own records stay as they are, because they begin with their
/// ids.
public record ShortRecords(Map<String, String> keys, Map<String, String> values) {
    public static ShortRecords of(List<RecordRow> rows, DistinctTexts key, DistinctTexts value) {
        List<RecordRow> outside = rows.stream().filter(RecordRow::isFromOutside).toList();
        return new ShortRecords(
                key.of(outside.stream().map(RecordRow::key).toList()),
                value.of(outside.stream().map(RecordRow::value).toList()));
    }

    public String key(RecordRow row) {
        return keys.getOrDefault(row.key(), row.key());
    }

    public String value(RecordRow row) {
        return values.getOrDefault(row.value(), row.value());
    }
}
