package dev.vitrine.ui.page;

import dev.vitrine.ui.catalogue.CoursePage;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.frame.WindowRegions;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/// Shows the course page instead of the lesson view and the panels. The page is created when it is
/// first shown. On the JavaFX thread.
public final class CourseSwitch {
    private final WindowRegions regions;
    private final LessonLayout layout;
    private final Node stage;
    private final Supplier<CoursePage> create;
    private final BooleanProperty shown = new SimpleBooleanProperty();
    private @Nullable CoursePage page;

    /// @param stage the stage of the layout with all panels; gets the focus when the page closes
    public CourseSwitch(
            WindowRegions regions, LessonLayout layout, Node stage, Supplier<CoursePage> create) {
        this.regions = regions;
        this.layout = layout;
        this.stage = stage;
        this.create = create;
    }

    public CoursePage page() {
        if (page == null) {
            page = create.get();
        }
        return page;
    }

    public ReadOnlyBooleanProperty shownProperty() {
        return shown;
    }

    public boolean isShown() {
        return shown.get();
    }

    public void show() {
        if (!isShown()) {
            regions.layouts().setVisible(false);
            regions.pages().getChildren().add(page());
            shown.set(true);
            page().enter();
        }
    }

    /// @return whether the page was shown
    public boolean hide() {
        if (!isShown()) {
            return false;
        }
        page().glossary().hide();
        regions.pages().getChildren().remove(page());
        regions.layouts().setVisible(true);
        shown.set(false);
        if (layout.isShown()) {
            layout.view().focusText();
        } else {
            stage.requestFocus();
        }
        return true;
    }
}
