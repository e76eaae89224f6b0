package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.support.text.Message;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How long a phase stays on the screen.
final class PhaseTimesTest {
    private static PhaseTimes slow(int turns, int lettersOfEachLine) {
        Message line = Message.plain("x".repeat(lettersOfEachLine));
        return PhaseTimes.slow(turns, new PhaseText(line, line, Message.EMPTY));
    }

    @ParameterizedTest
    @CsvSource({
        "0, false, 500",
        "1, false, 650",
        "2, false, 650",
        "3, false, 850",
        "1, true, 2000"
    })
    void aQuickPhaseIsShortUnlessItsResultMustBeRead(int turns, boolean hasResult, long stayMs) {
        assertThat(PhaseTimes.quick(turns, hasResult).stayMs()).isEqualTo(stayMs);
    }

    @ParameterizedTest
    @CsvSource({"5, 3000", "50, 4200", "200, 6000"})
    void aSlowPhaseStaysUntilBothLinesCanHaveBeenRead(int letters, long stayMs) {
        assertThat(slow(0, letters).stayMs()).isEqualTo(stayMs);
    }

    @Test
    void manyTurnsTravelFasterButAKnownTurnKeepsItsSpeed() {
        assertThat(slow(2, 5).leadMs()).isEqualTo(2 * 1_400);
        assertThat(slow(3, 5).leadMs()).isEqualTo(3 * 1_100);
        assertThat(slow(3, 5).atSpeedOf(slow(2, 5)).leadMs()).isEqualTo(3 * 1_400);
    }
}
