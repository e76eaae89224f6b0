package dev.vitrine.model.projection.account;

import dev.vitrine.support.text.Message;

import java.math.BigDecimal;
import java.time.Duration;

/// Formats durations as messages.
final class Durations {
    private static final long SECOND_MS = 1_000;

    /// Shorter durations are shown in seconds or milliseconds.
    private static final long MINUTES_MIN = 10;

    private Durations() {}

    static Message of(long ms) {
        Duration time = Duration.ofMillis(ms);
        if (time.toDays() > 0) {
            return Message.of("%s {day|days}", time.toDays());
        }
        if (time.toMinutes() >= MINUTES_MIN) {
            return Message.of("%s min", time.toMinutes());
        }
        return ms < SECOND_MS ? Message.of("%s ms", ms) : Message.of("%s s", seconds(ms));
    }

    /// Formats a duration that still grows. It omits fractions of a second, so that the text stays
    /// readable.
    static Message running(long ms) {
        return ms < SECOND_MS ? Message.of("%s s", 0) : of(ms - ms % SECOND_MS);
    }

    /// Converts to seconds, truncated to a tenth.
    static BigDecimal seconds(long ms) {
        return ms % SECOND_MS < 100
                ? BigDecimal.valueOf(ms / SECOND_MS)
                : BigDecimal.valueOf(ms / 100, 1);
    }
}
