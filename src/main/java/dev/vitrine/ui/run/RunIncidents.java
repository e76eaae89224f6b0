package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.presenter.IncidentText;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.RunSlider;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;

/// The problems and news of the shown run, and navigation to their start. Later problems stay
/// listed while an earlier moment is shown.
public final class RunIncidents {
    private final TimeTravel travel;
    private final Supplier<Snapshot> now;
    private final WindowModel model;
    private final Notifications notifications;

    /// The maximum number of news with a mark on the slider. The newest get the marks.
    private static final int NEWS_MAX = 100;

    private final NewsFeed feed = new NewsFeed();
    private List<News> news = List.of();
    private @Nullable Recording of;
    private long knownMs;
    private List<Incident> known = List.of();

    /// @param now the current run's state
    public RunIncidents(
            TimeTravel travel,
            Supplier<Snapshot> now,
            WindowModel model,
            Notifications notifications) {
        this.travel = travel;
        this.now = now;
        this.model = model;
        this.notifications = notifications;
    }

    /// Updates the known problems from the latest snapshot of the shown run.
    public void update() {
        Recording run = travel.recording();
        if (run != of) {
            of = run;
            knownMs = Long.MIN_VALUE;
            known = List.of();
            news = List.of();
        }
        RecordedMoment then = travel.shown();
        if (!travel.isOver() && travel.branches().shown() == travel.branches().running()) {
            remember(now.get());
        } else if (then != null && then.run().recording() == run) {
            remember(then.snapshot());
        }
    }

    private void remember(Snapshot snapshot) {
        if (snapshot.atMs() >= knownMs) {
            knownMs = snapshot.atMs();
            known = snapshot.diagnostics().incidents();
            news = feed.of(snapshot);
        }
    }

    public List<RunSlider.TroubleSpan> marks() {
        return known.stream()
                .map(each ->
                        new RunSlider.TroubleSpan(
                                each.fromMs(),
                                each.lasts() ? RunSlider.TroubleSpan.LASTS : each.toMs(),
                                IncidentText.of(each)))
                .toList();
    }

    /// A mark for each failover, rebalance, refusal and loss.
    public List<RunSlider.Mark> news() {
        return news.reversed().stream()
                .filter(each -> !each.kind().isRoutine())
                .limit(NEWS_MAX)
                .map(each -> new RunSlider.Mark(each.changes().getFirst().atMs(), say(each.text())))
                .toList()
                .reversed();
    }

    /// Shows a moment of the run and selects the subject.
    public void goTo(long ms, Subject about) {
        if (!(about instanceof Subject.OfCluster)) {
            model.selectionProperty().set(about);
        }
        travel.goTo(ms);
    }

    /// Shows the start of the next problem, or with -1 of the previous one.
    public void goToNext(int step) {
        Incident found = next(step);
        if (found == null) {
            notifications.info(
                    say(step < 0 ? "There is no earlier problem." : "There is no later problem."));
        } else {
            goTo(found.fromMs(), found.about());
            notifications.info(IncidentText.of(found));
        }
    }

    public boolean hasNext(int step) {
        return next(step) != null;
    }

    private @Nullable Incident next(int step) {
        long shownMs = travel.pastMs().orElse(Long.MAX_VALUE);
        List<Incident> inOrder = step < 0 ? known.reversed() : known;
        return inOrder.stream()
                .filter(each -> step < 0 ? each.fromMs() < shownMs : each.fromMs() > shownMs)
                .findFirst()
                .orElse(null);
    }
}
