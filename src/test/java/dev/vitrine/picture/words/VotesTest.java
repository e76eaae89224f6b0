package dev.vitrine.picture.words;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

final class VotesTest {
    private static final List<Long> BROKERS = List.of(1L, 2L);

    @Test
    void typedCountReplacesTheVotesOfItsAnswerOnly() {
        Votes votes = Votes.NONE.add(1).add(2).typeNext(BROKERS).typeNext(BROKERS).type(4).type(0);

        assertThat(List.of(votes.of(1), votes.of(2))).containsExactly(1, 40);
        assertThat(votes.withoutLast().of(2)).isEqualTo(4);
        assertThat(votes.typeNext(BROKERS).withoutLast().of(2)).isEqualTo(39);
    }

    @Test
    void fourthDigitIsIgnored() {
        assertThat(Votes.NONE.typeNext(BROKERS).type(1).type(2).type(3).type(4).total())
                .isEqualTo(123);
    }

    @Test
    void questionWithoutChoicesHasNoCount() {
        assertThat(Votes.NONE.typeNext(List.of())).isEqualTo(Votes.NONE);
    }
}
