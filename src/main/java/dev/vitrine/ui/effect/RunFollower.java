package dev.vitrine.ui.effect;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.frame.NewsActions;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.frame.UnsavedNotice;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.panel.BusyNotice;
import dev.vitrine.ui.panel.MetricRow;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.SecondCluster;
import dev.vitrine.ui.run.Session;

/// Listens to the shown run, and updates the bars, the panels and the lesson view. On the JavaFX
/// thread.
public record RunFollower(
        RunView view,
        CurrentSession current,
        Sessions sessions,
        RunIncidents incidents,
        BusyNotice busy,
        RunTools tools,
        TimeBar timeBar,
        NewsActions news,
        ViewTabs tabs,
        MetricRow metrics,
        LessonLayout lesson,
        UnsavedNotice unsaved)
        implements RunView.Listener {
    @Override
    public void onFrame(long frameMs) {
        Frame frame = view.playback().frame();
        Session running = current.session();
        busy.setVisible(running != null && running.cluster().isLagging());
        if (view.isShown()) {
            tabs.drawer().view().frame(frameMs);
            news.follow(frame);
        }
        tabs.side().frame(frameMs);
        tabs.console().frame(frameMs);
        lesson.frame(frame);
        unsaved.update();
    }

    @Override
    public void onSnapshot(Snapshot snapshot, long nowMs) {
        current.observe(snapshot);
        Session running = current.session();
        SecondCluster right = view.right();
        if (running != null && right != null) {
            running.observeRight(right.now());
        }
        if (view.isShown()) {
            showPanels();
        }
        lesson.show(view.playback().frame());
        onTick();
    }

    private void showPanels() {
        tabs.drawer().view().show(view.model().moment(), view.model().momentMs());
        metrics.show(view.model().moment(), view.model().momentMs());
    }

    @Override
    public void onTick() {
        incidents.update();
        sessions.observe();
        if (view.isShown()) {
            timeBar.show(view.time(incidents.marks(), incidents.news()));
            tools.showScore(view.score());
            news.show();
        }
    }

    @Override
    public void onAnotherRun() {
        tabs.side().changeRun();
    }
}
