package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.IncidentText;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Finds the marked moments of a run: where a problem began, and what the cluster did about it.
final class RunMarks {
    /// Later moments are not marked.
    static final int MARKS_MAX = 1_000;

    /// A problem is dated a little after its change, because the events of several nodes arrive in
    /// any order.
    private static final long NOTICED_MS = 100;

    /// @param causes the change itself first, and its first cause last; empty if they are not known
    record Mark(long atMs, String text, boolean isProblem, List<ClusterChange> causes) {}

    private final long fromMs;
    private final NewsFeed feed = new NewsFeed();

    /// The sequence number of the newest change in the news so far.
    private long markedSeq = -1;

    /// The key identifies the incident or the news item.
    private final Map<Object, Mark> marks = new LinkedHashMap<>();

    /// @param fromMs incidents and news that ended before this time are left out
    RunMarks(long fromMs) {
        this.fromMs = fromMs;
    }

    /// Collects the marks of a snapshot. Pass the snapshots of the run in order.
    void take(Snapshot now) {
        if (marks.size() >= MARKS_MAX) {
            return;
        }
        List<ClusterChange> changes = now.diagnostics().changes();
        for (Incident each : now.diagnostics().incidents()) {
            if (each.lasts() || each.toMs() >= fromMs) {
                marks.computeIfAbsent(
                        List.of(each.kind(), each.about(), each.fromMs()),
                        _ ->
                                new Mark(
                                        each.fromMs(),
                                        IncidentText.of(each),
                                        true,
                                        causes(changes, beginning(each, changes))));
            }
        }
        List<News> fresh = feed.of(now).stream().filter(each -> each.seq() > markedSeq).toList();
        markedSeq = fresh.stream().mapToLong(News::seq).max().orElse(markedSeq);
        News news = Headline.among(now, fresh, List.of()).map(Headline::news).orElse(null);
        if (news != null && news.atMs() >= fromMs) {
            // A later snapshot may know more about the same change, so replace the mark.
            List<ClusterChange> causes = causes(changes, CauseChain.find(changes, news.seq()));
            marks.put(news.id(), new Mark(news.atMs(), say(news.text()), false, causes));
        }
    }

    /// The change with which a problem began. A growing lag has none.
    private static @Nullable ClusterChange beginning(
            Incident problem, List<ClusterChange> changes) {
        List<Kind> kinds =
                switch (problem.kind()) {
                    case BROKERS_DOWN -> List.of(Kind.NODE);
                    case LEADERLESS, UNDER_REPLICATED ->
                            List.of(Kind.NODE, Kind.LEADER, Kind.IN_SYNC);
                    case REBALANCE_LOOP -> List.of(Kind.GROUP);
                    case GROWING_LAG -> List.of();
                };
        return changes.reversed().stream()
                .filter(each ->
                        each.atMs() <= problem.fromMs()
                                && each.atMs() >= problem.fromMs() - NOTICED_MS)
                .filter(each -> kinds.contains(each.kind()) && each.concerns(problem.about()))
                .findFirst()
                .orElse(null);
    }

    private static List<ClusterChange> causes(
            List<ClusterChange> changes, @Nullable ClusterChange change) {
        return change == null ? List.of() : CauseChain.of(changes, change).links();
    }

    List<Mark> inOrder() {
        return marks.values().stream().sorted(Comparator.comparingLong(Mark::atMs)).toList();
    }
}
