package dev.vitrine.picture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The stage does not reuse its drawing for another zoom level.
class StageRateTest {
    private static final Exhibit HEALTHY = Stages.exhibit("healthy");
    private static final Exhibit KILLED = Stages.exhibit("leader-killed");

    private final StageLayout stage = Stages.detailed();

    private Drawing draw(Exhibit exhibit, long laterMs, long frameMs) {
        return Fx.on(() ->
                stage.draw(
                        new DrawingInput(
                                exhibit.snapshot(),
                                exhibit.nowMs() + laterMs,
                                exhibit.width(),
                                exhibit.height(),
                                DrawingInput.TRAVEL_MS,
                                null,
                                RecordHighlight.NONE,
                                List.of(),
                                Theme.DARK.palette(),
                                frameMs),
                        new FontMeasure()));
    }

    @Test
    void anotherLookIsDrawnAtOnce() {
        draw(HEALTHY, 0, 1_000);
        stage.choose(ZoomLevel.ROWS);
        draw(KILLED, 0, 1_010);
        assertThat(stage.level()).isEqualTo(ZoomLevel.ROWS);
    }
}
