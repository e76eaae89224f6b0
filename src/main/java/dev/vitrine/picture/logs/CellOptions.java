package dev.vitrine.picture.logs;

import java.util.List;

/// Options for drawing the named cells of a row.
///
/// @param valueWidth the width of the widest value in other rows, so that all rows show values or
///   none
/// @param otherKeys the keys that other rows of the topic may have, so that all are cut alike
/// @param tab the width that the offset takes at the left of a cell; 0 for none
/// @param content the parts of a record that a cell shows
public record CellOptions(double valueWidth, List<String> otherKeys, double tab, Content content) {
    static final CellOptions ALONE = new CellOptions(0, List.of(), 0, Content.KEYS_AND_VALUES);

    public enum Content {
        /// Low blocks without text.
        NONE,
        KEYS,
        KEYS_AND_VALUES
    }
}
