package dev.vitrine.export.film;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;

final class DatedStageTest {
    @Test
    void aFilmHasTheContentsOfRecords() {
        try (Recording run =
                RecordingFile.open(Path.of("scenarios/pictures/course/three-by-three.vitrine"))) {
            Frame last =
                    new FilmPlan(run.lastMs(), run.lastMs(), 1, FilmKind.GIF, 1_280, 720)
                            .frames(run)
                            .findFirst()
                            .orElseThrow();
            DrawingInput end =
                    new DrawingInput(
                            run.at(run.size()),
                            run.lastMs(),
                            1_280,
                            720,
                            0,
                            null,
                            Theme.LIGHT.palette());

            Drawing frame =
                    Fx.on(() -> {
                        DatedStage stage = new DatedStage(run.firstMs(), null).withRecords();
                        stage.show(last);
                        return stage.draw(end, new FontMeasure());
                    });

            assertThat(frame.labels()).extracting(Shape.Label::text).contains("Ann", "Ben");
        }
    }
}
