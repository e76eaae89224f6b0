package dev.vitrine.ui.course;

import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.WindowModel;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// Applies a step's view directive to the window: selection, zoom level, tab and highlights. The
/// user can override all of these until the next step. Use it only on the JavaFX thread.
public final class LessonFocus {
    private final WindowModel model;
    private final StageLayout layout;
    private final DrawingView stage;
    private final Consumer<String> tabs;

    /// The user's zoom level before the lesson changed it. It is restored after the lesson.
    private @Nullable ZoomLevel before;

    /// The zoom level that the lesson chose last; null for the closest one that fits.
    private @Nullable ZoomLevel chosen;

    private boolean hasChosen;

    /// @param tabs chooses a tab by its name; a closed panel stays closed
    public LessonFocus(
            WindowModel model, StageLayout layout, DrawingView stage, Consumer<String> tabs) {
        this.model = model;
        this.layout = layout;
        this.stage = stage;
        this.tabs = tabs;
    }

    public void follow(ViewDirective.Resolved directive) {
        if (directive.selected() != null) {
            model.selectionProperty().set(directive.selected());
        }
        if (!directive.zoom().isEmpty()) {
            if (!hasChosen) {
                before = layout.chosen();
            }
            chosen = level(directive.zoom());
            hasChosen = true;
            layout.choose(chosen);
        }
        if (!directive.tab().isEmpty()) {
            tabs.accept(directive.tab());
        }
        stage.pointOut(directive.highlighted());
    }

    /// Returns null for the level of logs. The layout then chooses the closest level that fits, so
    /// that records keep their labels if possible.
    private static @Nullable ZoomLevel level(String zoom) {
        for (ZoomLevel level : ZoomLevel.values()) {
            if (level.id().equals(zoom)) {
                return level == ZoomLevel.LANES ? null : level;
            }
        }
        throw new IllegalArgumentException("unknown zoom level: " + zoom);
    }

    /// The lesson has ended. Removes its highlights and restores the zoom level.
    void reset() {
        if (hasChosen && layout.chosen() == chosen) {
            layout.choose(before);
        }
        hasChosen = false;
        stage.pointOut(List.of());
    }
}
