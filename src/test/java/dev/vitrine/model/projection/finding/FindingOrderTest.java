package dev.vitrine.model.projection.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.finding.Finding.Kind;

import org.junit.jupiter.api.Test;

/// The sentence names the most serious finding, and the order of the kinds says which one that is.
final class FindingOrderTest {
    @Test
    void aLossComesBeforeAStandstillAndThatBeforeADelay() {
        assertThat(Kind.values())
                .containsSubsequence(
                        Kind.RECORDS_LOST,
                        Kind.DELETED_UNREAD,
                        Kind.GAVE_UP,
                        Kind.STUCK,
                        Kind.NO_MAJORITY,
                        Kind.NO_LEADER,
                        Kind.TOO_FEW_IN_SYNC,
                        Kind.UNREAD,
                        Kind.LAG_GROWS,
                        Kind.FEWER_IN_SYNC,
                        Kind.REBALANCING);
    }
}
