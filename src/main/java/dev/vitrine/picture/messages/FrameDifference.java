package dev.vitrine.picture.messages;

import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedField.Kind;
import dev.vitrine.engine.frame.DecodedFrame;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares the fields of two frames.
public final class FrameDifference {
    /// The maximum number of fields of one frame that are compared.
    static final int FIELDS_MAX = 5_000;

    private FrameDifference() {}

    /// @param path such as `body.topicData[0].partitionData[0].index`
    /// @param before the old value; empty for an added field
    /// @param now the new value; empty for a removed field
    public record Difference(String path, String before, String now) {}

    /// The differences between two frames, in the order of the second one; removed fields come
    /// last. Lengths and counts are left out, since they follow from the rest.
    public static List<Difference> between(DecodedFrame before, DecodedFrame now) {
        Map<String, String> old = values(before);
        List<Difference> differences = new ArrayList<>();
        values(now)
                .forEach((path, value) -> {
                    String was = old.remove(path);
                    if (was == null) {
                        differences.add(new Difference(path, "", value));
                    } else if (!was.equals(value)) {
                        differences.add(new Difference(path, was, value));
                    }
                });
        old.forEach((path, was) -> differences.add(new Difference(path, was, "")));
        return differences;
    }

    private static Map<String, String> values(DecodedFrame frame) {
        Map<String, String> values = new LinkedHashMap<>();
        frame.parts().forEach(field -> put(field, "", values));
        return values;
    }

    private static void put(DecodedField field, String path, Map<String, String> values) {
        if (field.kind() == Kind.FRAMING || values.size() >= FIELDS_MAX) {
            return;
        }
        String own = path.isEmpty() || field.name().startsWith("[") ? path : path + ".";
        String here = own + field.name();
        if (field.parts().isEmpty()) {
            values.put(here, FieldText.shown(field));
        } else {
            field.parts().forEach(each -> put(each, here, values));
        }
    }
}
