package dev.vitrine.model.projection.news;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.outcome.Outcome;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The two lines for a moment of the cluster. [HeadlineRules] chooses them.
///
/// @param more the second line; may be empty
/// @param news what one of the lines tells; null for none
/// @param finding what the first line says; null if it says something else
/// @param action what one of the lines answers in its own words; otherwise null
/// @param outcome what one of the lines says; null for none
/// @param atMs when the newest thing happened or began that the lines tell
public record Headline(
        Message text,
        Message more,
        @Nullable News news,
        @Nullable Finding finding,
        @Nullable ClusterChange action,
        @Nullable Outcome outcome,
        long atMs) {
    /// How long the second line answers an action that has not caused the worst trouble.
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

    static Headline of(Outcome outcome) {
        return new Headline(
                outcome.text(), outcome.more(), null, null, null, outcome, outcome.atMs());
    }

    /// What to say about a watched cluster while nothing happens.
    public static Message ofWatched(Snapshot now) {
        return Message.of(
                "Vitrine sees %s {broker|brokers}, %s {partition|partitions} and %s"
                        + " {group|groups}.",
                now.nodes().size(), now.partitions().size(), now.groups().size());
    }

    /// What free play says.
    ///
    /// @param all the news of the snapshot, oldest first
    /// @return empty before anything has happened
    public static Optional<Headline> of(Snapshot now, List<News> all, Findings findings) {
        return new HeadlineRules(now, all, findings.all(), true).choose();
    }

    /// What a place says that has only some findings and news, and answers no action.
    ///
    /// @param news oldest first
    /// @param findings the most serious one first; see [Findings#only]
    public static Optional<Headline> among(Snapshot now, List<News> news, List<Finding> findings) {
        return new HeadlineRules(now, news, findings, false).choose();
    }

    /// The first line of another headline becomes the second one.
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

    /// Whether a line names a broker as one that has got a replica, or is in sync again.
    public boolean tellsGainOf(Subject broker) {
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

    /// What led to the first sentence, the first cause last. Empty if that is no longer known.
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
