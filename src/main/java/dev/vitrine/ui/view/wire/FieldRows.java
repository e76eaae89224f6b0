package dev.vitrine.ui.view.wire;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedField.Kind;
import dev.vitrine.engine.frame.DecodedFrame;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The fields of a frame as the lines of a tree.
final class FieldRows {
    /// The maximum number of lines for one frame.
    static final int ROWS_MAX = 5_000;

    private FieldRows() {}

    /// @param depth 0 for header and body
    record Row(DecodedField field, int depth) {}

    static List<Row> of(DecodedFrame frame) {
        List<Row> rows = new ArrayList<>();
        frame.parts().forEach(field -> add(field, 0, rows));
        return List.copyOf(rows);
    }

    private static void add(DecodedField field, int depth, List<Row> rows) {
        if (rows.size() < ROWS_MAX) {
            rows.add(new Row(field, depth));
            field.parts().forEach(each -> add(each, depth + 1, rows));
        }
    }

    // ---- difference ----------------------------------------------------------------------------

    enum Change {
        CHANGED(english("changed")),
        ADDED(english("added")),
        REMOVED(english("removed"));

        private final String word;

        Change(String word) {
            this.word = word;
        }

        String word() {
            return say(word);
        }
    }

    /// @param path such as `body.topicData[0].partitionData[0].index`
    /// @param before the old value; empty for an added field
    /// @param now the new value; empty for a removed field
    record Difference(Change change, String path, String before, String now) {}

    /// The differences between two frames, in the order of the second one; removed fields come
    /// last. Lengths and counts are left out, since they follow from the rest.
    static List<Difference> between(DecodedFrame before, DecodedFrame now) {
        Map<String, String> old = values(before);
        List<Difference> differences = new ArrayList<>();
        values(now)
                .forEach((path, value) -> {
                    String was = old.remove(path);
                    if (was == null) {
                        differences.add(new Difference(Change.ADDED, path, "", value));
                    } else if (!was.equals(value)) {
                        differences.add(new Difference(Change.CHANGED, path, was, value));
                    }
                });
        old.forEach((path, was) -> differences.add(new Difference(Change.REMOVED, path, was, "")));
        return differences;
    }

    private static Map<String, String> values(DecodedFrame frame) {
        Map<String, String> values = new LinkedHashMap<>();
        frame.parts().forEach(field -> put(field, "", values));
        return values;
    }

    private static void put(DecodedField field, String path, Map<String, String> values) {
        if (field.kind() == Kind.FRAMING || values.size() >= ROWS_MAX) {
            return;
        }
        String own = path.isEmpty() || field.name().startsWith("[") ? path : path + ".";
        String here = own + field.name();
        if (field.parts().isEmpty()) {
            values.put(here, shown(field));
        } else {
            field.parts().forEach(each -> put(each, here, values));
        }
    }

    /// A field's value as JSON would have it.
    static String shown(DecodedField field) {
        return switch (field.kind()) {
            case TEXT -> '"' + field.value().replace("\n", "\\n").replace("\t", "\\t") + '"';
            case BYTES ->
                    field.unpacked()
                            ? ""
                            : field.value().isEmpty() ? say("0 bytes") : "0x" + field.value();
            case NUMBER, NULL, FRAMING -> field.value();
            case UNKNOWN -> say("not decoded");
            case STRUCT ->
                    field.parts().size() == 1 && field.type().equals("tagged fields")
                            ? say("none")
                            : "";
            case ARRAY -> field.parts().size() <= 1 ? "[ ]" : "";
        };
    }
}
