package dev.vitrine.ui;

import dev.vitrine.ui.catalogue.CoursePage;
import dev.vitrine.ui.course.LessonLayout;

import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/// Shows the course page instead of the lesson view and the panels. The page is created when it is
/// first shown. On the JavaFX thread.
final class CourseSwitch {
    private final WindowRegions regions;
    private final LessonLayout layout;
    private final Node stage;
    private final Supplier<CoursePage> create;
    private @Nullable CoursePage page;

    /// @param stage the stage of the layout with all panels; gets the focus when the page closes
    CourseSwitch(
            WindowRegions regions, LessonLayout layout, Node stage, Supplier<CoursePage> create) {
        this.regions = regions;
        this.layout = layout;
        this.stage = stage;
        this.create = create;
    }

    CoursePage page() {
        if (page == null) {
            page = create.get();
        }
        return page;
    }

    boolean isShown() {
        return !regions.layouts().isVisible();
    }

    void show() {
        if (!isShown()) {
            regions.layouts().setVisible(false);
            regions.root().getChildren().addFirst(page());
            page().enter();
        }
    }

    /// @return whether the page was shown
    boolean hide() {
        if (!isShown()) {
            return false;
        }
        page().glossary().hide();
        regions.root().getChildren().remove(page());
        regions.layouts().setVisible(true);
        if (layout.isShown()) {
            layout.view().focusText();
        } else {
            stage.requestFocus();
        }
        return true;
    }
}
