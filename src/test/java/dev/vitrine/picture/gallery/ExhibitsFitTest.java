package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.LayoutFaults.Fault;
import dev.vitrine.picture.signs.StageMeasure;
import dev.vitrine.ui.Enlarging;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/// No exhibit has [LayoutFaults], at its own size or in a window of any size that is enlarged by as
/// much as it allows.
@Tag("slow")
class ExhibitsFitTest {
    private static final int[][] SIZES = {
        {1_280, 720}, {1_440, 900}, {1_920, 1_080}, {3_840, 2_160}
    };
    private static final double[] SCALES = {1, 1.5, 2};

    static List<String> exhibits() {
        return Fx.on(() -> Exhibits.all().stream().map(Exhibit::fullName).toList());
    }

    @ParameterizedTest
    @MethodSource("exhibits")
    void nothingOverlapsIsCutOffOrTooSmall(String name) {
        List<Fault> faults = faultsInEverySize(Fx.on(() -> Exhibits.named(name)));

        assertThat(faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stage-held", "stage-held-between-brokers", "stage-faults"})
    void theWordsOfHeldFramesKeepAwayFromWires(String name) {
        Exhibit exhibit = Fx.on(() -> Exhibits.named(name));
        for (int[] size : SIZES) {
            Drawing drawing = Canned.draw(Fx.on(exhibit.source()::get), exhibit, size[0], size[1]);

            assertThat(new StageMeasure(drawing).faults()).isEmpty();
        }
    }

    private static List<Fault> faultsInEverySize(Exhibit exhibit) {
        List<Fault> all = new ArrayList<>(faults(exhibit, exhibit.width(), exhibit.height(), 1));
        for (int[] size : SIZES) {
            for (double scale : SCALES) {
                double factor = Enlarging.factor(scale, size[0], size[1]);
                all.addAll(faults(exhibit, size[0] / factor, size[1] / factor, factor));
            }
        }
        return all;
    }

    private static List<Fault> faults(Exhibit exhibit, double width, double height, double scale) {
        Drawing drawing = Canned.draw(Fx.on(exhibit.source()::get), exhibit, width, height);
        String size = " in %.0f×%.0f".formatted(width, height);
        return LayoutFaults.of(drawing, width, height, scale).stream()
                .map(fault -> new Fault(fault.kind(), fault.details() + size))
                .toList();
    }
}
