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

/// Chooses the caption on a lesson's stage, which says what just happened and why. It uses only
/// findings and news whose terms the lesson has explained. News disappear after some seconds.
final class LessonCaption {
    private static final long SHOWN_MS = 9_000;

    private final NewsFeed feed = new NewsFeed();
    private final FindingsFeed findings = new FindingsFeed();
    private @Nullable Headline headline;

    /// The sequence numbers of the newest news, and of the news on the stage.
    private long newestSeq = -1;

    private long shownSeq = -1;

    /// News with a lower sequence number are ignored.
    private long newsFrom = Long.MIN_VALUE;

    private long shownAtMs = Long.MIN_VALUE / 2;

    /// Clears the caption, and ignores all news up to now.
    void forget() {
        newsFrom = newestSeq + 1;
        headline = null;
    }

    /// Chooses the caption for a new snapshot.
    ///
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

    /// Null if there is no caption, or its news has expired.
    @Nullable Headline shown(long frameMs) {
        return headline != null && (headline.finding() != null || frameMs - shownAtMs < SHOWN_MS)
                ? headline
                : null;
    }
}
