package dev.vitrine.picture.shapes;

import java.util.Locale;

/// The colours of a theme, named by purpose. Each has a looked-up colour `-v-…` of the same name in
/// every theme's style sheet.
public enum Colour {
    /// The background of the stage.
    STAGE,
    /// Side panels, the top bar, the cards of groups.
    PANEL,
    CARD,
    CARD_BORDER,
    TEXT,
    /// Secondary text; its contrast is at least 4.5:1 on stage, panel and card.
    MUTED,
    /// Lines, dots and bars; their contrast is at least 3:1.
    FAINT,
    /// Leaders and the selection.
    ACCENT,
    ON_ACCENT,
    GOOD,
    GOOD_TEXT,
    WARNING,
    WARNING_TEXT,
    /// The card of a subject that runs, but does not do its work.
    WARNING_CARD,
    DANGER,
    DANGER_TEXT,
    /// The card of a subject that is dead or refused.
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
    /// A partition's hue, as a fill and as text. None is amber or red, and all stay apart for
    /// colour-blind eyes.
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
    PLUM,
    CYAN,
    SLATE;

    /// The number of hues. Further partitions reuse them.
    public static final int HUES = 6;

    /// Blue, pink and green come first. The last hue is also the colour of the first group.
    private static final Colour[] HUE_FILLS = {HUE_2, HUE_5, HUE_3, HUE_1, HUE_6, HUE_4};

    private static final Colour[] HUE_TEXTS = {
        HUE_2_TEXT, HUE_5_TEXT, HUE_3_TEXT, HUE_1_TEXT, HUE_6_TEXT, HUE_4_TEXT
    };

    /// The hue numbers for successive leader epochs: blue, green and purple come first.
    private static final int[] EPOCH_HUES = {0, 2, 5, 1, 4, 3};

    /// The fill colour of the n-th hue; `n` wraps around.
    public static Colour hue(int n) {
        return HUE_FILLS[Math.floorMod(n, HUES)];
    }

    /// The number of the hue for the records of a leader epoch.
    public static int hueOfEpoch(int leaderEpoch) {
        return EPOCH_HUES[Math.floorMod(leaderEpoch, HUES)];
    }

    /// The text colour of the n-th hue; `n` wraps around.
    public static Colour hueText(int n) {
        return HUE_TEXTS[Math.floorMod(n, HUES)];
    }

    /// The looked-up colour's name: `-v-card-border`.
    public String cssName() {
        return "-v-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
