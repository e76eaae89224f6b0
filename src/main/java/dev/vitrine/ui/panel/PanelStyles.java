package dev.vitrine.ui.panel;

import java.net.URL;

/// Style classes of `panels.css`.
public final class PanelStyles {
    private PanelStyles() {}

    static final String SHEET = "panels.css";

    public static final String SEPARATE = "v-separate";

    /// A panel without a frame of its own inside another.
    public static final String QUIET = "v-quiet";

    public static final String SMALL = "v-small";
    public static final String DETAIL_NAME = "v-detail-name";
    static final String DETAIL_VALUE = "v-detail-value";
    static final String STORY_LIST = "v-story-list";
    static final String FORM = "v-form";
    public static final String REJECTION = "v-refusal";
    static final String KEY = "v-key";
    static final String LARGE_KEYS = "v-large-keys";
    static final String FOLD = "v-fold";
    static final String STRIP = "v-strip";

    /// The URL of the panels' style sheet.
    public static String sheet() {
        return urlOf(SHEET);
    }

    /// The URL of the side panel's style sheet.
    public static String sideSheet() {
        return urlOf("side.css");
    }

    private static String urlOf(String name) {
        URL found = PanelStyles.class.getResource(name);
        if (found == null) {
            throw new IllegalStateException("missing in the jar: " + name);
        }
        return found.toExternalForm();
    }
}
