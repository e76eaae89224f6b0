package dev.vitrine.model.projection.news;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The two lines of text that describe a moment of the cluster. [HeadlineRules] chooses them.
///
/// @param more the second line; may be empty
/// @param news the news that one of the lines reports; null for none
/// @param finding the finding that the first line states; null for none
/// @param action the user's action that one of the lines confirms; null for none
/// @param outcome the outcome that one of the lines states; null for none
/// @param atMs the time of the newest event or state change that the lines report
public record Headline(
        Message text,
        Message more,
        @Nullable News news,
        @Nullable Finding finding,
        @Nullable ClusterChange action,
        @Nullable ActionOutcome outcome,
        long atMs) {
    /// How long the second line responds to an action that has not caused the worst trouble.
    public static final long ANSWER_MS = 6_000;

    public static Headline of(Finding finding) {
        return new Headline(
                finding.evidence(),
                finding.secondLine(),
                null,
                finding,
                null,
                null,
                finding.sinceMs());
    }

    public static Headline of(News news) {
        return new Headline(news.text(), Message.EMPTY, news, null, null, null, news.atMs());
    }

    static Headline of(ActionOutcome outcome) {
        return new Headline(
                outcome.text(), outcome.more(), null, null, null, outcome, outcome.atMs());
    }

    /// The text for a watched cluster while nothing happens.
    public static Message ofWatched(Snapshot now) {
        return Message.of(
                "Vitrine sees %s {broker|brokers}, %s {partition|partitions} and %s"
                        + " {group|groups}.",
                now.nodes().size(), now.partitions().size(), now.groups().size());
    }

    /// The headline for free play.
    ///
    /// @param all the news of the snapshot, oldest first
    /// @return empty before anything has happened
    public static Optional<Headline> of(Snapshot now, List<News> all, Findings findings) {
        return new HeadlineRules(now, all, findings.all(), true).choose();
    }

    /// The headline for a view that shows only selected findings and news, and does not respond to
    /// the user's actions.
    ///
    /// @param news oldest first
    /// @param findings the most serious finding first; see [Findings#only]
    public static Optional<Headline> among(Snapshot now, List<News> news, List<Finding> findings) {
        return new HeadlineRules(now, news, findings, false).choose();
    }

    /// A copy whose second line is the first line of `other`.
    Headline followedBy(Headline other) {
        return new Headline(
                text,
                other.text,
                other.news,
                finding,
                other.action,
                outcome == null ? other.outcome : outcome,
                Math.max(atMs, other.atMs));
    }

    Headline followedBy(Message second) {
        return new Headline(text, second, news, finding, action, outcome, atMs);
    }

    /// Whether a line reports that the broker has got a replica, or is in sync again.
    public boolean reportsReplicaGainOf(Subject broker) {
        return (outcome != null && outcome.subjects().contains(broker))
                || (news != null
                        && broker instanceof Subject.OfNode(int id)
                        && news.changes().stream()
                                .anyMatch(each ->
                                        each.effect() instanceof ChangeEffect.PartitionMoved moved
                                                && moved.now().isr().contains(id)
                                                && (!moved.before().isr().contains(id)
                                                        || moved.before()
                                                                .addingReplicas()
                                                                .contains(id))));
    }

    /// The chain of changes that led to the first sentence, with the root cause last. Empty if the
    /// chain is no longer known.
    public List<ClusterChange> causes(Snapshot now) {
        List<ClusterChange> all = now.diagnostics().changes();
        ClusterChange first = news == null ? action : news.changes().getFirst();
        CauseChain chain =
                finding != null
                        ? CauseChain.ofLast(all, finding.about())
                        : first == null ? null : CauseChain.of(all, first);
        return chain == null ? List.of() : chain.links();
    }
}
