package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;

/// The descriptions of free play.
@Tag(Generated.WRITES)
final class ExhibitDescriptionsTest {
    private static String description(Exhibit exhibit, DrawingSource source) {
        DrawingInput input =
                new DrawingInput(
                        exhibit.snapshot(),
                        exhibit.nowMs(),
                        exhibit.width(),
                        exhibit.height(),
                        0,
                        exhibit.selection(),
                        Theme.DARK.palette());
        var _ = source.draw(input, new FontMeasure());
        return source.description(input);
    }

    @Test
    void failoverIsDescribedAsItWas() throws IOException {
        Generated.check(
                Path.of("src/test/resources/lessons/free-play.txt"),
                Fx.on(() -> description(Exhibits.named("stage-failed-over"), Stages.detailed()))
                        + "\n");
    }

    @Test
    @Tag("slow")
    void zoomAndANarrowWindowChangeNoWord() {
        for (Exhibit each :
                Fx.on(() ->
                        Exhibits.all().stream()
                                .filter(it -> it.fullName().startsWith("stage-"))
                                .toList())) {
            StageLayout narrow = Stages.detailed(ZoomLevel.MATRIX);
            narrow.setNarrow(true);
            String whole = Fx.on(() -> description(each, Stages.detailed()));
            assertThat(Fx.on(() -> description(each.in(480, 400, "", ""), narrow)))
                    .as(each.name())
                    .isEqualTo(whole)
                    .doesNotContain("…");
            assertThat(each.snapshot().nodes())
                    .filteredOn(NodeView::broker)
                    .allSatisfy(node -> assertThat(whole).contains("Broker " + node.id() + ": "));
            assertThat(each.snapshot().groups())
                    .filteredOn(group -> !group.members().isEmpty())
                    .allSatisfy(
                            group -> assertThat(whole).contains("Group " + group.name() + ": "));
        }
    }
}
