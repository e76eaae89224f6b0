package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;

/// Formats durations for the stage.
public final class Durations {
    private static final long SECOND_MS = 1_000;

    /// From here on a time is written in minutes.
    private static final long MINUTES_FROM_MS = 120 * SECOND_MS;

    private Durations() {}

    /// `200 ms`, `1.5 s`, `8 s`, `10 min`
    public static String of(long ms) {
        if (ms < SECOND_MS) {
            return say("%s ms", ms);
        }
        return ms % SECOND_MS == 0 && ms < MINUTES_FROM_MS
                ? ms / SECOND_MS + " s"
                : NumberFormats.duration(ms);
    }
}
