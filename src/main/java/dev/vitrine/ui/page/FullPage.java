package dev.vitrine.ui.page;

import dev.vitrine.ui.command.Tools;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.course.ClusterChoice;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Modes;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.frame.WindowRegions;
import dev.vitrine.ui.run.TimeTravel;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;

/// The container for a page, such as the editor or an exercise, that replaces the lesson view and
/// the window's cluster. On the JavaFX thread.
public final class FullPage {
    /// The parts of the window that such a page hides, shows or switches to.
    public record Parts(
            WindowRegions regions,
            RunTools bar,
            LessonLayout layout,
            CourseSwitch course,
            Lessons lessons,
            LessonList list,
            Modes modes,
            Sessions sessions,
            ClusterChoice choice,
            TimeTravel travel) {}

    private final Parts parts;
    private final StackPane place = new StackPane();
    private final Node covered;
    private final ObjectProperty<Tools> tools = new SimpleObjectProperty<>(Tools.NONE);

    public FullPage(Parts parts, Notifications notifications) {
        this.parts = parts;
        place.setMinSize(0, 0);
        covered = notifications.cover(place);
        covered.setVisible(false);
        covered.managedProperty().bind(covered.visibleProperty());
        parts.regions.layouts().getChildren().add(covered);
    }

    public boolean isShown() {
        return covered.isVisible();
    }

    /// The tools of the shown page.
    ReadOnlyObjectProperty<Tools> toolsProperty() {
        return tools;
    }

    /// Shows the page, and starts to end the window's cluster.
    ///
    /// @return a task that blocks until the cluster has ended; any thread may run it
    public Runnable show(Node page, Tools ofPage) {
        place.getChildren().setAll(page);
        parts.course.hide();
        parts.layout.open();
        Runnable clusterEnd = parts.sessions.end();
        parts.layout.view().setVisible(false);
        covered.setVisible(true);
        covered.toFront();
        covered.applyCss();
        tools.set(ofPage);
        return clusterEnd;
    }

    public void hide() {
        place.getChildren().clear();
        covered.setVisible(false);
        parts.layout.view().setVisible(parts.layout.isShown());
        tools.set(Tools.NONE);
    }

    /// Hides the page, and shows the layout with all panels.
    ///
    /// @param back the text of the button that leads back to the page
    void showPanels(String back) {
        hide();
        parts.layout.explore();
        parts.bar.backToLesson(back);
    }
}
