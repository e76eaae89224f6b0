package dev.vitrine.ui.frame;

import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.ui.course.LessonFocus;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.run.RunView;

import org.jspecify.annotations.Nullable;

/// The layout with all panels in a window that has no run of its own, for still pictures. It leaves
/// out the address, the totals and the sentence below the stage, which differ between two runs. Its
/// clock stays at zero. On the JavaFX thread.
public final class StillPanels {
    private final RunView view;
    private final RunTools bar;
    private final LessonFocus focus;

    /// Null for one cluster.
    private @Nullable SidesLayout sides;

    public StillPanels(RunView view, RunTools bar, NewsActions news, LessonFocus focus) {
        this.view = view;
        this.bar = bar;
        this.focus = focus;
        bar.hideAddress();
        PanelParts.show(news.bar(), false);
    }

    public DrawingView stage() {
        return view.stage();
    }

    public void setRecords(RecordContents contents, ReceivedRecords received) {
        view.layout().setContents(contents);
        view.layout().setReceived(received);
    }

    /// @param contents the record contents of the second cluster
    /// @param received the received records of the second cluster
    public void showSides(SideHistory history, RecordContents contents, ReceivedRecords received) {
        sides = new SidesLayout(view.layout(), history, contents, received);
        view.showSides(sides);
    }

    /// Applies a step's view directive, such as its selection and highlights.
    public void follow(ViewDirective.Resolved directive) {
        focus.follow(directive);
    }

    /// Sets the snapshot of the second cluster for the next [#show].
    public void showRight(Snapshot snapshot) {
        if (sides != null) {
            sides.showRight(snapshot);
        }
    }

    /// @param varies whether the snapshot differs from run to run. Then only the stage shows it,
    ///   and not the top bar
    public void show(Snapshot snapshot, long nowMs, boolean varies) {
        view.show(snapshot, nowMs);
        bar.show(varies ? ClusterStatus.NOTHING : ClusterStatus.of(snapshot));
    }
}
