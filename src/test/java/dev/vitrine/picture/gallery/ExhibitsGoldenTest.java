package dev.vitrine.picture.gallery;

import dev.vitrine.Generated;
import dev.vitrine.paint.Theme;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.Golden;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.Locale;

/// Compares the pictures of a few exhibits, which together have each kind of shape.
/// [ExhibitsDataTest] compares all exhibits as text, and [ExhibitsFitTest] checks their layout.
@Tag(Generated.WRITES)
class ExhibitsGoldenTest {
    /// @param name the full name of an exhibit, and a theme
    @ParameterizedTest
    @ValueSource(
            strings = {
                "charts-storm-dark",
                "ledger-every-fate-light",
                "stage-faults-dark",
                "stage-healthy-light",
                "stage-held-dark",
                "stage-lesson-lost-light",
                "stage-lesson-points-at-partition-dark",
                "stage-lesson-transactions-light",
                "stage-ten-brokers-light"
            })
    void looksAsItDid(String name) throws IOException {
        int dash = name.lastIndexOf('-');
        Theme theme = Theme.valueOf(name.substring(dash + 1).toUpperCase(Locale.ROOT));

        Golden.check(name, Fx.on(() -> Exhibits.named(name.substring(0, dash)).picture(theme)));
    }
}
