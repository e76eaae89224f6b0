package dev.vitrine.picture.shapes;

import java.util.Locale;

/// What a colour is for. Each has a looked-up colour `-v-…` of the same name in every theme's style
/// sheet.
public enum Ink {
    /// Behind everything.
    STAGE,
    /// Side panels, the top bar, the cards of groups.
    PANEL,
    CARD,
    CARD_BORDER,
    TEXT,
    /// Secondary text; at least 4.5:1 on stage, panel and card.
    MUTED,
    /// Lines, dots and bars; at least 3:1.
    FAINT,
    /// Leaders and the selection.
    ACCENT,
    ON_ACCENT,
    GOOD,
    GOOD_TEXT,
    WARNING,
    WARNING_TEXT,
    DANGER,
    DANGER_TEXT,
    /// The card of a node that is not running.
    DEAD_CARD,
    DEAD_BORDER,
    DEAD_CELL,
    DEAD_TEXT,
    /// The controller's badge.
    CONTROLLER,
    ON_CONTROLLER,
    /// The high watermark.
    WATERMARK,
    /// Letters on a light and on a dark fill; the more readable one is used.
    DARK_LETTER,
    LIGHT_LETTER,
    /// A partition's hue, as a fill and as text. Drawn from Okabe and Ito's set.
    HUE_1,
    HUE_2,
    HUE_3,
    HUE_4,
    HUE_5,
    HUE_6,
    HUE_1_TEXT,
    HUE_2_TEXT,
    HUE_3_TEXT,
    HUE_4_TEXT,
    HUE_5_TEXT,
    HUE_6_TEXT,
    /// For clients, as a fill and as text. No partition has them.
    OLIVE,
    CYAN,
    SLATE;

    /// Hues there are; partitions beyond share them.
    public static final int HUES = 6;

    /// Blue and pink come first. The later ones are near the colours of warnings, of "in sync" and
    /// of groups.
    private static final Ink[] HUE_FILLS = {HUE_2, HUE_5, HUE_1, HUE_3, HUE_6, HUE_4};

    private static final Ink[] HUE_TEXTS = {
        HUE_2_TEXT, HUE_5_TEXT, HUE_1_TEXT, HUE_3_TEXT, HUE_6_TEXT, HUE_4_TEXT
    };

    /// Blue, green and purple, and then the others.
    private static final int[] EPOCH_HUES = {0, 3, 5, 1, 4, 2};

    /// The fill of the n-th hue; any number.
    public static Ink hue(int n) {
        return HUE_FILLS[Math.floorMod(n, HUES)];
    }

    /// The number of the hue for the records of a leader epoch.
    public static int hueOfEpoch(int leaderEpoch) {
        return EPOCH_HUES[Math.floorMod(leaderEpoch, HUES)];
    }

    /// The n-th hue for text; any number.
    public static Ink hueText(int n) {
        return HUE_TEXTS[Math.floorMod(n, HUES)];
    }

    /// The looked-up colour's name: `-v-card-border`.
    public String cssName() {
        return "-v-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
