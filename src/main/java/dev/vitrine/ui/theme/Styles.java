package dev.vitrine.ui.theme;

/// Style classes of `vitrine.css`.
public final class Styles {
    private Styles() {}

    /// The bar at the top.
    public static final String TOOLBAR = "v-toolbar";

    /// The bar at the bottom: transport and timeline.
    public static final String BOTTOM_BAR = "v-bottom-bar";

    /// A side panel. Add [#RIGHT] for a panel at the right.
    public static final String PANEL = "v-panel";

    public static final String RIGHT = "v-right";

    /// A small heading in capitals.
    public static final String HEADING = "v-heading";

    /// The title of the inspected subject.
    public static final String TITLE = "v-title";

    public static final String MUTED = "v-muted";
    public static final String STRONG = "v-strong";
    public static final String MONO = "v-mono";

    /// A rounded label. Add [#WARNING] to colour it.
    public static final String CHIP = "v-chip";

    public static final String WARNING = "v-warning";

    /// A framed box inside a panel.
    public static final String BOX = "v-box";

    /// The main button of a row.
    public static final String PRIMARY = "v-primary";

    /// A button that is only an icon or a letter.
    public static final String ICON = "v-icon";

    /// An icon inside a button.
    public static final String SIGN = "v-sign";
}
