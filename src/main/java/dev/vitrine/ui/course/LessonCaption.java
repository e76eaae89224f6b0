package dev.vitrine.ui.course;

import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingsFeed;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/// The sentence on a lesson's stage that says what just happened and why. It has only the findings
/// and news that the lesson has explained, and news stay for some seconds.
final class LessonCaption {
    private static final long SHOWN_MS = 9_000;

    private final NewsFeed feed = new NewsFeed();
    private final FindingsFeed findings = new FindingsFeed();
    private @Nullable Headline headline;

    /// The number of the newest change that had news, and of the news on the stage.
    private long newestSeq = -1;

    private long shownSeq = -1;

    /// What happened before this change is no news.
    private long newsFrom = Long.MIN_VALUE;

    private long shownAtMs = Long.MIN_VALUE / 2;

    /// Everything up to now is no news.
    void forget() {
        newsFrom = newestSeq + 1;
        headline = null;
    }

    /// @param known the terms that are explained; null for all
    /// @param isFree whether the student acts without a step. Then no text of the lesson explains a
    ///   refusal, or why nothing happens
    /// @param frameMs the pulse's time
    void take(Snapshot next, @Nullable Set<Term> known, boolean isFree, long frameMs) {
        List<News> all = feed.of(next);
        newestSeq = all.stream().mapToLong(News::seq).max().orElse(-1);
        // Each consumer that a step starts or stops causes a rebalance. The step says so if it
        // matters.
        List<News> news =
                all.stream()
                        .filter(each ->
                                each.seq() >= newsFrom
                                        && isExplained(each.about(), known)
                                        && (isFree
                                                || (each.kind() != News.Kind.REFUSAL
                                                        && each.kind() != News.Kind.REBALANCE)))
                        .toList();
        List<Finding> found =
                isFree
                        ? findings.of(next)
                                .only(each ->
                                        (each.isStanding()
                                                        || each.kind() == Finding.Kind.REBALANCING)
                                                && isExplained(each.about(), known))
                        : List.of();
        headline = Headline.among(next, news, found).orElse(null);
        News told = headline == null ? null : headline.news();
        if (told != null && told.seq() > shownSeq) {
            shownSeq = told.seq();
            shownAtMs = frameMs;
        }
    }

    private static boolean isExplained(Subject about, @Nullable Set<Term> known) {
        if (known == null) {
            return true;
        }
        return switch (about) {
            case Subject.OfGroup _ -> known.contains(Term.CONSUMER_GROUP);
            case Subject.OfPartition _, Subject.OfReplica _ ->
                    known.contains(Term.LEADER) || known.contains(Term.RETENTION);
            default -> true;
        };
    }

    /// Null when there is nothing to say.
    @Nullable Headline shown(long frameMs) {
        return headline != null && (headline.finding() != null || frameMs - shownAtMs < SHOWN_MS)
                ? headline
                : null;
    }
}
