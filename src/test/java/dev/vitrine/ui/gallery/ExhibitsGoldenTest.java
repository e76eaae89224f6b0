package dev.vitrine.ui.gallery;

import dev.vitrine.ui.Fx;
import dev.vitrine.ui.Golden;
import dev.vitrine.ui.theme.Theme;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.Locale;

/// Compares the pictures of some exhibits: each view and each kind of sign once, some in the dark
/// theme. [ExhibitsFitTest] checks the layout of all exhibits.
class ExhibitsGoldenTest {
    /// @param name the full name of an exhibit, and a theme
    @ParameterizedTest
    @ValueSource(
            strings = {
                "charts-storm-dark",
                "checks-violated-dark",
                "compact-microscope-unclean-election-dark",
                "film-failed-over-light",
                "groups-consumer-protocol-dark",
                "groups-cooperative-light",
                "groups-eager-light",
                "groups-paused-member-dark",
                "ledger-every-fate-light",
                "metrics-strip-dark",
                "microscope-acks-1-lost-light",
                "microscope-compacted-dark",
                "microscope-unclean-election-light",
                "quorum-elected-light",
                "quorum-lost-dark",
                "stage-empty-light",
                "stage-faults-dark",
                "stage-faults-many-brokers-light",
                "stage-healthy-light",
                "stage-held-between-brokers-light",
                "stage-held-dark",
                "stage-lesson-compacted-dark",
                "stage-lesson-first-record-light",
                "stage-lesson-group-light",
                "stage-lesson-lost-light",
                "stage-lesson-points-at-partition-dark",
                "stage-lesson-reading-light",
                "stage-lesson-rebalancing-dark",
                "stage-lesson-transactions-light",
                "stage-lesson-waiting-dark",
                "stage-lesson-your-turn-light",
                "stage-out-of-sync-light",
                "stage-rows-dark",
                "stage-stale-producer-dark",
                "stage-ten-brokers-light",
                "stage-trouble-dark",
                "stage-truncated-light",
                "stage-underway-light",
                "timeline-failover-light",
                "timeline-zoomed-light",
                "transactions-states-dark",
                "why-leader-dark",
                "why-refused-light",
                "wire-difference-light",
                "wire-produce-dark",
                "wire-refused-light"
            })
    void looksAsItDid(String name) throws IOException {
        int dash = name.lastIndexOf('-');
        Theme theme = Theme.valueOf(name.substring(dash + 1).toUpperCase(Locale.ROOT));

        Golden.check(name, Fx.on(() -> Exhibits.named(name.substring(0, dash)).picture(theme)));
    }
}
