package dev.vitrine.ui.panel;

import java.net.URL;

/// Style classes of `panels.css`.
public final class PanelStyles {
    private PanelStyles() {}

    static final String SHEET = "panels.css";

    public static final String SEPARATE = "v-separate";

    /// A panel without a frame of its own inside another.
    public static final String QUIET = "v-quiet";

    static final String SMALL = "v-small";
    static final String DETAIL_NAME = "v-detail-name";
    static final String DETAIL_VALUE = "v-detail-value";
    static final String TABLE = "v-table";
    static final String TABLE_HEAD = "v-table-head";
    static final String TABLE_CELL = "v-table-cell";
    static final String APART = "v-apart";
    static final String STORY_LIST = "v-story-list";
    static final String STORY_TIME = "v-story-time";
    static final String FORM = "v-form";
    public static final String REJECTION = "v-refusal";
    static final String KEY = "v-key";
    static final String LARGE_KEYS = "v-large-keys";
    static final String FOLD = "v-fold";
    static final String STRIP = "v-strip";
    static final String LINK = "v-table-link";

    /// The URL of the panels' style sheet.
    public static String sheet() {
        URL found = PanelStyles.class.getResource(SHEET);
        if (found == null) {
            throw new IllegalStateException("missing in the jar: " + SHEET);
        }
        return found.toExternalForm();
    }
}
