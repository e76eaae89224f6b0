package dev.vitrine.ui.offer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;

/// Each item of a broker's menu causes the fault that its label names.
final class BrokerOffersTest {
    private static Offers offers;

    @BeforeAll
    static void readAHealthyCluster() {
        try (Recording run =
                RecordingFile.open(Path.of("src/test/resources/truth/healthy.vitrine"))) {
            offers = new Offers(run.at(run.size()), null);
        }
    }

    @ParameterizedTest
    @CsvSource({"kill, kill 2", "stop, stop 2", "pause, pause 2", "lose-power, power-loss 2"})
    void anItemCausesItsFault(String id, String fault) {
        assertThat(offers.find(new Subject.OfNode(2), id).orElseThrow().effect())
                .isEqualTo(new Offer.Faults(List.of(Fault.parse(fault))));
    }
}
