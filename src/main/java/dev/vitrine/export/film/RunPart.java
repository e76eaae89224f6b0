package dev.vitrine.export.film;

import static dev.vitrine.support.text.Texts.say;

import java.util.concurrent.TimeUnit;

/// The part of a run that a web page or a GIF of the command line shows.
///
/// @param fromMs in the engine's time, like `toMs`
/// @param hasContents whether the page may show the keys and values of records
public record RunPart(long fromMs, long toMs, boolean hasContents) {
    /// A longer part is refused.
    public static final long MINUTES_MAX = 10;

    /// The time between two frames of a page. `stage.js` has the same number.
    public static final int FRAME_MS = 40;

    public boolean isTooLong() {
        return toMs - fromMs > TimeUnit.MINUTES.toMillis(MINUTES_MAX);
    }

    /// Returns the message for the user when a part is too long.
    public static String tooLongMessage() {
        return say(
                "This run is too long for one page. Choose a shorter part. A page holds at most %s"
                        + " minutes, and less of a busy run.",
                MINUTES_MAX);
    }

    /// Returns the number of frames without slow motion.
    public int frames() {
        return frameAt(toMs) + 1;
    }

    /// Returns the index of the first frame at or after a time, without slow motion.
    public int frameAt(long ms) {
        return (int) Math.ceilDiv(Math.max(0, ms - fromMs), FRAME_MS);
    }

    /// Returns the notice on whether the page contains keys and values. It appears before the
    /// export, and at the bottom of the page.
    public String aboutContents() {
        return say(
                hasContents
                        ? "The page has the keys and values of the records that the stage shows."
                        : "The page has no keys or values of records. It has the names of topics,"
                                + " groups and clients.");
    }
}
