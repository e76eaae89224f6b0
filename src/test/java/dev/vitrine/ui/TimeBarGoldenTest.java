package dev.vitrine.ui;

import dev.vitrine.Generated;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.panel.RunSlider.Mark;
import dev.vitrine.ui.panel.RunSlider.TroubleSpan;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.panel.TimeBar.Run;
import dev.vitrine.ui.panel.TimeBar.State;

import javafx.scene.image.Image;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/// The time bar when a run is looked back at that others were forked off.
@Tag(Generated.WRITES)
final class TimeBarGoldenTest {
    private static final State FORKED =
            new State(
                    false,
                    1,
                    true,
                    false,
                    false,
                    0,
                    41_000,
                    30_000,
                    false,
                    List.of(
                            new Run(1, "Run 1, until 00:41", true),
                            new Run(2, "Run 2, forked from run 1 at 00:23", false)),
                    List.of(new Mark(23_000, "Run 2 was forked here.")),
                    List.of(new TroubleSpan(5_000, 12_000, "kitchen: 5 rebalances in 7.0 s")),
                    List.of(new Mark(17_000, "Broker 2 now leads orders-0.")));

    @Test
    void marksWhereRunsPart() throws IOException {
        Golden.check("time-bar-forked-dark", picture(WindowPreferences.Look.DARK));
    }

    static Image picture(WindowPreferences.Look look) {
        return Fx.on(() -> {
            WindowParts window = CannedWindow.of(1_280, 720, 100, false, look);
            TimeBar bar = (TimeBar) window.scene().lookup("#time");
            bar.show(FORKED);
            CannedWindow.settle(window);
            Image picture = bar.snapshot(null, null);
            window.close();
            return picture;
        });
    }
}
