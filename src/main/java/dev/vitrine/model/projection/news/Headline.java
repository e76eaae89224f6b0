package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.News.Kind;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.outcome.Effect;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The one or two sentences for a moment of the cluster. The first of these that exists is said:
///
/// 1. the outcome of the last action, see [OutcomeHeadline];
/// 2. the answer to an action of the last seconds;
/// 3. the worst problem;
/// 4. the latest news, remark or action. A storm of news is summed up.
///
/// @param more the second sentence; may be empty
/// @param news what the sentences tell first; null for none
/// @param finding what the first sentence says; null if it is about a change
/// @param action what the first sentence answers in its own words; otherwise null
/// @param effect what the first sentence says if it tells an outcome. Then the news and the finding
///   are those of the second sentence
public record Headline(
        Message text,
        Message more,
        @Nullable News news,
        @Nullable Finding finding,
        @Nullable ClusterChange action,
        @Nullable Effect effect) {
    /// How long an action comes before an older problem.
    public static final long ANSWER_MS = 6_000;

    /// How long news come before routine, and a new remark before a rebalance.
    private static final long FRESH_MS = 30_000;

    /// News that follow each other within this time belong together.
    private static final long GAP_MS_MAX = 2_000;

    /// A longer storm is summed up for its last part.
    private static final long STORM_MS_MAX = 10_000;

    /// More news at once are a storm.
    private static final int SENTENCES_MAX = 2;

    private Headline(
            Message text,
            Message more,
            @Nullable News news,
            @Nullable Finding finding,
            @Nullable ClusterChange action) {
        this(text, more, news, finding, action, null);
    }

    public static Headline of(Finding finding) {
        return new Headline(finding.evidence(), finding.advice(), null, finding, null);
    }

    /// What to say about a watched cluster while nothing happens.
    public static Message ofWatched(Snapshot now) {
        return Message.of(
                "Vitrine sees %s {broker|brokers}, %s {partition|partitions} and %s"
                        + " {group|groups}.",
                now.nodes().size(), now.partitions().size(), now.groups().size());
    }

    public static Headline of(News news) {
        return new Headline(news.text(), Message.EMPTY, news, null, null);
    }

    /// @param all the news of the snapshot, oldest first
    /// @return empty before anything has happened
    public static Optional<Headline> of(Snapshot now, List<News> all, Findings findings) {
        Optional<Headline> latest = withoutOutcome(now, all, findings);
        return ActionOutcome.of(now)
                .flatMap(outcome ->
                        new OutcomeHeadline(outcome, now, all, findings)
                                .before(latest.orElse(null)))
                .or(() -> latest);
    }

    private static Optional<Headline> withoutOutcome(
            Snapshot now, List<News> all, Findings findings) {
        Optional<Headline> action = lastAction(now);
        long actedMs = action.map(Headline::atMs).orElse(0L);
        List<Finding> problems = findings.all().stream().filter(Finding::isProblem).toList();
        Optional<Headline> news =
                ofNews(
                        now,
                        all.stream()
                                .filter(each -> each.atMs() >= actedMs && !each.kind().isRoutine())
                                .toList());
        Optional<Headline> latest = remark(findings, actedMs, news).or(() -> news).or(() -> action);
        if (problems.isEmpty()) {
            long lastMs = latest.map(Headline::atMs).orElse(0L);
            return now.atMs() - lastMs < FRESH_MS || latest.map(Headline::finding).isPresent()
                    ? latest
                    : ofNews(
                                    now,
                                    all.stream()
                                            .filter(each ->
                                                    each.atMs() > lastMs && each.kind().isRoutine())
                                            .toList())
                            .or(() -> latest);
        }
        Finding worst = problems.getFirst();
        if (now.atMs() - actedMs < ANSWER_MS && worst.sinceMs() < actedMs) {
            return problems.stream()
                    .filter(each -> each.sinceMs() >= actedMs)
                    .findFirst()
                    .map(Headline::of)
                    .or(() -> latest)
                    .map(answer ->
                            new Headline(
                                    answer.text,
                                    worst.evidence(),
                                    answer.news,
                                    answer.finding,
                                    answer.action));
        }
        return Optional.of(
                news.filter(each -> worst.advice().isEmpty() && each.atMs() > worst.sinceMs())
                        .map(each ->
                                new Headline(worst.evidence(), each.text, each.news, worst, null))
                        .orElse(of(worst)));
    }

    /// When the finding began, or the news or the action happened.
    public long atMs() {
        return finding != null
                ? finding.sinceMs()
                : news != null ? news.atMs() : action != null ? action.atMs() : 0;
    }

    /// Whether a sentence names a broker as one that has got a replica, or is in sync again.
    public boolean tellsGainOf(Subject broker) {
        return (effect != null && effect.subjects().contains(broker))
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

    private static Optional<Headline> lastAction(Snapshot now) {
        for (ClusterChange each : now.diagnostics().changes().reversed()) {
            if (each.effect() instanceof ChangeEffect.Done(Message answer)) {
                return Optional.of(new Headline(answer, Message.EMPTY, null, null, each));
            }
        }
        return Optional.empty();
    }

    /// The first remark that began after the last action and news. A consumer that comes or goes
    /// causes a rebalance, which must not hide the remark about it.
    private static Optional<Headline> remark(
            Findings findings, long actedMs, Optional<Headline> latest) {
        long fromMs =
                Math.max(
                        actedMs,
                        latest.map(Headline::news)
                                .map(each ->
                                        each.atMs()
                                                - (each.kind() == Kind.REBALANCE ? FRESH_MS : 0))
                                .orElse(0L));
        return findings.all().stream()
                .filter(each ->
                        each.kind().level() == Finding.Level.REMARK && each.sinceMs() >= fromMs)
                .findFirst()
                .map(Headline::of);
    }

    private static Optional<Headline> ofNews(Snapshot now, List<News> all) {
        List<News> together = together(all);
        List<News> valid =
                together.stream()
                        .filter(each -> !isOutdated(each, together) && each.holdsIn(now))
                        .toList();
        return valid.stream()
                .max(News.BY_IMPORTANCE)
                .map(main ->
                        new Headline(main.text(), more(main, valid, together), main, null, null));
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

    private static Message more(News main, List<News> valid, List<News> together) {
        if (together.size() > SENTENCES_MAX) {
            return summary(together);
        }
        return valid.stream()
                .map(News::text)
                .filter(text -> !text.equals(main.text()))
                .findFirst()
                .orElse(
                        switch (main.kind()) {
                            case FAILOVER ->
                                    Message.of(
                                            "Only a broker with all readable records may take"
                                                    + " over.");
                            case UNCLEAN_LEADER ->
                                    Message.of(
                                            "No running replica was sure to have all records. A"
                                                    + " broker that crashed may have lost some.");
                            default -> Message.EMPTY;
                        });
    }

    /// The newest news and those that came just before, oldest first. The sentence on a failover
    /// stands for the broker's other partitions, too.
    private static List<News> together(List<News> all) {
        int from = all.size();
        while (from > 0
                && (from == all.size()
                        || (all.get(from).atMs() - all.get(from - 1).atMs() <= GAP_MS_MAX
                                && all.getLast().atMs() - all.get(from - 1).atMs()
                                        <= STORM_MS_MAX))) {
            from--;
        }
        List<News> last = all.subList(from, all.size());
        Set<Reason> told =
                last.stream()
                        .filter(each -> each.kind().isOfLeader())
                        .map(Headline::reason)
                        .collect(Collectors.toSet());
        return last.stream()
                .filter(each -> each.kind() != Kind.IN_SYNC || !told.contains(reason(each)))
                .toList();
    }

    private static Reason reason(News news) {
        return news.effect() instanceof ChangeEffect.PartitionMoved moved
                ? moved.why()
                : Reason.NONE;
    }

    /// Whether a later news says what is so now.
    private static boolean isOutdated(News news, List<News> all) {
        Set<Subject> about =
                news.changes().stream().map(ClusterChange::about).collect(Collectors.toSet());
        return all.stream()
                .filter(later -> later.seq() > news.seq())
                .filter(later ->
                        later.kind() == news.kind()
                                || (later.kind().isOfLeader() && news.kind().isOfLeader()))
                .anyMatch(later ->
                        later.changes().stream()
                                .map(ClusterChange::about)
                                .anyMatch(about::contains));
    }

    private static Message summary(List<News> storm) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (News each : storm) {
            counts.merge(
                    counted(each.kind()).template(),
                    each.kind() == Kind.REFUSAL ? 1 : each.changes().size(),
                    Integer::sum);
        }
        List<Message> parts =
                counts.entrySet().stream()
                        .map(each -> Message.of(each.getKey(), each.getValue()))
                        .toList();
        return Message.of("Much happened at once: %s.", Message.join(", ", parts));
    }

    private static Message counted(Kind kind) {
        return Message.of(
                switch (kind) {
                    case UNCLEAN_LEADER, NO_LEADER, FAILOVER, PREFERRED_LEADER, SEEN_LEADER ->
                            "%s {change|changes} of a leader";
                    case IN_SYNC, REASSIGNMENT -> "%s {change|changes} of the in-sync replicas";
                    case SEEN -> "%s {change|changes} of brokers, replicas or groups";
                    case REBALANCE -> "%s {rebalance|rebalances}";
                    case REFUSAL -> "%s {answer|answers} with an error";
                    case RESTORED -> "%s {return|returns} of lost records";
                    case LOSS -> "%s {loss|losses} of records";
                    case TRUNCATION, RETENTION, COMPACTION -> "%s {deletion|deletions} of records";
                });
    }
}
