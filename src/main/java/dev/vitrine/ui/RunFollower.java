package dev.vitrine.ui;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.motion.episode.LatePicture;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.panel.BusyNotice;
import dev.vitrine.ui.panel.MetricRow;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;

/// Listens to the shown run, and updates the bars, the panels and the lesson view. On the JavaFX
/// thread.
record RunFollower(
        RunView view,
        CurrentSession current,
        Sessions sessions,
        RunIncidents incidents,
        BusyNotice busy,
        TopBar topBar,
        TimeBar timeBar,
        NewsActions news,
        ViewTabs tabs,
        RecordBrowser records,
        MetricRow metrics,
        LessonLayout lesson,
        UnsavedNotice unsaved)
        implements RunView.Listener {
    @Override
    public void onFrame(long frameMs) {
        Session running = current.session();
        busy.setVisible(running != null && running.cluster().isLagging());
        if (view.isShown()) {
            tabs.drawer().view().frame(frameMs);
            news.frame(frameMs);
        }
        tabs.console().frame(frameMs);
        lesson.frame(frameMs);
        unsaved.update();
    }

    @Override
    public void onSnapshot(Snapshot snapshot, long nowMs) {
        current.observe(snapshot);
        if (view.isShown()) {
            showPanels();
            records.follow(snapshot);
        }
        LatePicture.Moment late = view.travel().episodes().shown();
        lesson.show(late.snapshot(), late.nowMs());
        onTick();
    }

    @Override
    public void onMoment() {
        if (view.isShown()) {
            showPanels();
            showBars();
        }
    }

    private void showPanels() {
        tabs.drawer().show(view.model().moment(), view.model().momentMs());
        metrics.show(view.model().moment(), view.model().momentMs());
    }

    private void showBars() {
        topBar.showScore(view.score());
        news.show();
    }

    @Override
    public void onTick() {
        incidents.update();
        sessions.observe();
        if (view.isShown()) {
            timeBar.show(view.time(incidents.marks(), incidents.news()));
            showBars();
        }
    }

    @Override
    public void onAnotherRun() {
        tabs.forgetWhy();
        records.hide();
    }
}
