package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;

final class LossCauseTest {
    /// Broker 2 is cut off, and acknowledges five records that nobody copies. It acknowledges a
    /// sixth 5 ms after the repair, just before it learns of the new leader.
    private static final Path RUN =
            Path.of("src/test/resources/losses/answer-after-repair.vitrine");

    @Test
    void aLossKeepsItsCauseWhenTheFormerLeaderAnswersOnceMoreAfterTheRepair() {
        Projector projector = new Projector();
        try (Recording run = RecordingFile.open(RUN)) {
            run.events(0, run.size(), projector::apply);
        }

        assertThat(Findings.of(projector.snapshot()).all())
                .filteredOn(each -> each.kind() == Finding.Kind.RECORDS_LOST)
                .singleElement()
                .extracting(FindingLines::of)
                .asString()
                .contains("lost 6 records", "because broker 2 was cut off");
    }
}
