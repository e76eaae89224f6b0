package dev.vitrine.picture.playback;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode.Step;

/// How long a phase stays on the screen.
///
/// @param leadMs the time for which the phase's message travels, before the stage shows the result
/// @param stayMs the minimum time of the whole phase
record PhaseTimes(long leadMs, long stayMs) {

    private static final long QUICK_LEAD_MS = 450;
    private static final long QUICK_RESULT_MS = 500;
    private static final long SLOW_LEAD_MS = 1_400;

    /// The time in which a sentence is read: a fixed part, and a part for each letter.
    private static final long READ_MS = 1_200;

    private static final long LETTER_MS = 30;
    private static final long SLOW_MS_MIN = 3_000;
    private static final long SLOW_MS_MAX = 6_000;

    static PhaseTimes quick(boolean hasLead) {
        long leadMs = hasLead ? QUICK_LEAD_MS : 0;
        return new PhaseTimes(leadMs, leadMs + QUICK_RESULT_MS);
    }

    static PhaseTimes slow(boolean hasLead, PhaseText text) {
        int letters = say(text.text()).length() + say(text.moreWithAside()).length();
        return new PhaseTimes(
                hasLead ? SLOW_LEAD_MS : 0,
                Math.clamp(READ_MS + letters * LETTER_MS, SLOW_MS_MIN, SLOW_MS_MAX));
    }

    /// Whether a message or a mark travels before the stage shows the result of the phase.
    static boolean hasMessage(Step step) {
        return switch (step) {
            case NEW_CONTROLLER,
                    DECISION,
                    IN_SYNC,
                    MEMBER_LEAVES,
                    MEMBER_JOINS,
                    MEMBER_REJOINS,
                    MEMBER_IS_REMOVED,
                    REVOCATION,
                    ASSIGNMENT ->
                    true;
            case BROKER_DIES,
                    BROKER_STOPS,
                    BROKER_PAUSES,
                    BROKER_IS_CUT_OFF,
                    BROKER_IS_SILENT,
                    NO_HEARTBEAT,
                    CLIENTS_FOLLOW,
                    BROKER_RETURNS,
                    TRUNCATION,
                    COPYING,
                    TOPIC_CHANGES,
                    MEMBER_IS_MISSED,
                    READING ->
                    false;
        };
    }
}
