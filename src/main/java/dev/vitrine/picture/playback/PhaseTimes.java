package dev.vitrine.picture.playback;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.PhaseText;

/// How long a phase stays on the screen. Its messages travel in turns, and then the stage shows the
/// result.
///
/// @param turnMs the time for which the messages of one turn travel
/// @param restMs the minimum time of the result
/// @param readMs the minimum time of the whole phase
record PhaseTimes(int turns, long turnMs, long restMs, long readMs) {
    /// In a quick phase, the time of a single turn, and that of each of several.
    private static final long QUICK_TURN_MS = 400;

    private static final long QUICK_TURNS_MS = 200;
    private static final long QUICK_REST_MS = 250;
    private static final long QUICK_MS_MIN = 500;

    /// The same for a slow phase.
    private static final long SLOW_TURN_MS = 1_400;

    private static final long SLOW_TURNS_MS = 1_100;
    private static final long SLOW_REST_MS = 800;

    /// The time in which a sentence is read: a fixed part, and a part for each letter.
    private static final long READ_MS = 1_200;

    private static final long LETTER_MS = 30;
    private static final long SLOW_MS_MIN = 3_000;
    private static final long SLOW_MS_MAX = 6_000;

    /// @param hasResult whether the phase has a second line of its own, which must be read
    static PhaseTimes quick(int turns, boolean hasResult) {
        return new PhaseTimes(
                turns,
                turns > 1 ? QUICK_TURNS_MS : QUICK_TURN_MS,
                QUICK_REST_MS,
                hasResult ? SentenceTimer.SENTENCE_MS_MIN : QUICK_MS_MIN);
    }

    static PhaseTimes slow(int turns, PhaseText text) {
        int letters = say(text.text()).length() + say(text.moreWithAside()).length();
        return new PhaseTimes(
                turns,
                turns > 2 ? SLOW_TURNS_MS : SLOW_TURN_MS,
                SLOW_REST_MS,
                Math.clamp(READ_MS + letters * LETTER_MS, SLOW_MS_MIN, SLOW_MS_MAX));
    }

    /// A copy that keeps the speed of earlier times, so that no travelling message jumps.
    PhaseTimes atSpeedOf(PhaseTimes earlier) {
        return new PhaseTimes(turns, earlier.turnMs, restMs, readMs);
    }

    /// The time before the stage shows the result.
    long leadMs() {
        return turns * turnMs;
    }

    long stayMs() {
        return Math.max(readMs, leadMs() + restMs);
    }
}
