package dev.vitrine.model.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Reason;

import org.junit.jupiter.api.Test;

final class MissingEventsTest extends EventsByHand {
    @Test
    void snapshotIsSampledForASecondAfterRequestsWereDropped() {
        projector.inOrder(false);
        applied(Reason.NONE);
        projector.inOrder(true);
        applied(Reason.NONE);
        assertThat(projector.snapshot().sampled()).isTrue();

        now += 1_000;
        applied(Reason.NONE);
        assertThat(projector.snapshot().sampled()).isFalse();
    }

    @Test
    void theActivitySaysEveryTenSecondsThatRequestsAreLeftOut() {
        applied(Reason.NONE);
        assertThat(linesOnGaps()).isZero();

        projector.inOrder(false);
        for (int second = 0; second < 15; second++) {
            applied(Reason.NONE);
            now += 1_000;
        }

        assertThat(linesOnGaps()).isEqualTo(2);
    }

    private long linesOnGaps() {
        return projector.snapshot().activity().stream()
                .filter(line -> line.text().contains("leaves out requests"))
                .count();
    }
}
