package dev.vitrine.picture;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// Draws the stage's exhibits, for tests.
public final class Stages {
    private Stages() {}

    /// A stage on which each thing shows its details.
    public static StageLayout detailed() {
        StageLayout stage = new StageLayout();
        stage.showDetails(true);
        return stage;
    }

    /// The same at a level, even if not everything fits.
    public static StageLayout detailed(ZoomLevel level) {
        StageLayout stage = detailed();
        stage.choose(level);
        return stage;
    }

    /// @param name without `stage-`
    public static Exhibit exhibit(String name) {
        return Fx.on(() ->
                Exhibits.all().stream()
                        .filter(each -> each.fullName().equals("stage-" + name))
                        .findFirst()
                        .orElseThrow());
    }

    public static Drawing draw(
            StageLayout stage,
            Exhibit exhibit,
            double width,
            double height,
            @Nullable Subject selection) {
        return Fx.on(() ->
                stage.draw(
                        new DrawingInput(
                                exhibit.snapshot(),
                                exhibit.nowMs(),
                                width,
                                height,
                                DrawingInput.TRAVEL_MS,
                                selection,
                                Theme.DARK.palette()),
                        new FontMeasure()));
    }

    public static Drawing draw(DrawingSource source, Exhibit exhibit, double width, double height) {
        return Fx.on(() ->
                source.draw(
                        new DrawingInput(
                                exhibit.snapshot(),
                                exhibit.nowMs(),
                                width,
                                height,
                                DrawingInput.TRAVEL_MS,
                                null,
                                Theme.DARK.palette()),
                        new FontMeasure()));
    }

    public static Drawing draw(String name, double width, double height) {
        return draw(detailed(), exhibit(name), width, height, null);
    }

    public static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    public static List<DrawnElement> elements(Drawing drawing, DrawnElement.Role role) {
        return drawing.elements().stream().filter(element -> element.role() == role).toList();
    }
}
