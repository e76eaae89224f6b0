package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.News.Kind;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Chooses the headline of a moment, for free play, lessons, the first screen, pages and the top
/// bar. The first [Rule] that yields a headline decides.
final class HeadlineRules {
    /// How long a headline takes precedence over routine news, and a new remark over a rebalance.
    private static final long FRESH_MS = 30_000;

    /// A change within this time after an outcome counts as its side effect. The time is longer
    /// than a consumer's session timeout with classroom timings.
    private static final long SIDE_EFFECT_MS = 12_000;

    /// The kinds of news that only repeat a trouble, which also gives the cause.
    private static final Set<Kind> REPEAT_TROUBLES = Set.of(Kind.REFUSAL, Kind.LOSS);

    /// The rules, in order of precedence.
    private enum Rule {
        /// The worst trouble, and below it the response to a new action that has not caused that
        /// trouble.
        TROUBLE_AND_ANSWER,
        /// The worst trouble, and how its cause leads to the harm.
        TROUBLE,
        /// The result of the last action, or the recovery from a trouble.
        OUTCOME,
        /// Retention or compaction, when nothing else has happened for a while.
        ROUTINE,
        /// A remark that began after the last action and news.
        REMARK,
        NEWS,
        /// The sentence that confirms the last action.
        ACTION
    }

    private final Snapshot now;
    private final List<News> all;
    private final List<Finding> findings;
    private final boolean answersActions;
    private final List<Finding> standing;
    private final Optional<Headline> action;
    private final long actedMs;

    /// The news since the last action.
    private final Optional<Headline> news;

    HeadlineRules(Snapshot now, List<News> all, List<Finding> findings, boolean answersActions) {
        this.now = now;
        this.all = all;
        this.findings = findings;
        this.answersActions = answersActions;
        standing =
                answersActions && isStarting()
                        ? List.of()
                        : findings.stream().filter(Finding::isStanding).toList();
        action = answersActions ? lastAction() : Optional.empty();
        actedMs = action.map(Headline::atMs).orElse(0L);
        news = newsFrom(actedMs);
    }

    Optional<Headline> choose() {
        return firstFrom(Rule.TROUBLE_AND_ANSWER);
    }

    private Optional<Headline> firstFrom(Rule first) {
        return EnumSet.range(first, Rule.ACTION).stream()
                .map(this::of)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Headline> of(Rule rule) {
        return switch (rule) {
            case TROUBLE_AND_ANSWER -> troubleAndAnswer();
            case TROUBLE -> trouble();
            case OUTCOME ->
                    answersActions
                            ? ActionOutcome.of(now)
                                    .flatMap(each ->
                                            outcomeBeforeSideEffect(each, firstFrom(Rule.ROUTINE)))
                            : Optional.empty();
            case ROUTINE -> routine(firstFrom(Rule.REMARK));
            case REMARK -> remark();
            case NEWS -> news;
            case ACTION -> action;
        };
    }

    /// Whether a saved cluster has just been continued. Such a cluster briefly has no leaders.
    private boolean isStarting() {
        LastAction last = now.diagnostics().lastAction();
        return last != null
                && last.kind() == ActionKind.CONTINUE
                && now.atMs() - last.ended().atMs() <= SIDE_EFFECT_MS;
    }

    private Optional<Headline> troubleAndAnswer() {
        if (standing.isEmpty() || now.atMs() - actedMs >= Headline.ANSWER_MS) {
            return Optional.empty();
        }
        LastAction last = now.diagnostics().lastAction();
        long beganMs =
                last != null && last.ended().atMs() >= actedMs
                        ? Math.min(actedMs, last.before().atMs())
                        : actedMs;
        Optional<Finding> newer =
                standing.stream().filter(each -> each.causedAtMs() >= beganMs).findFirst();
        if (newer.equals(Optional.of(standing.getFirst()))) {
            return Optional.empty();
        }
        Optional<Headline> answer =
                news.filter(each ->
                                each.news() == null
                                        || !REPEAT_TROUBLES.contains(each.news().kind()))
                        .or(() -> action);
        return newer.map(Headline::of)
                .or(() ->
                        ActionOutcome.ofAction(now)
                                .flatMap(each -> outcomeBeforeSideEffect(each, answer)))
                .or(() -> answer)
                .map(Headline.of(standing.getFirst())::followedBy);
    }

    private Optional<Headline> trouble() {
        if (standing.isEmpty()) {
            return Optional.empty();
        }
        Headline worst = Headline.of(standing.getFirst());
        Trouble trouble = standing.getFirst().trouble();
        if (!worst.more().isEmpty()) {
            return Optional.of(worst);
        }
        if (trouble != null && trouble.cause() == null && standing.size() > 1) {
            // A harm without a known cause must not hide one that has a cause.
            return Optional.of(worst.followedBy(Headline.of(standing.get(1))));
        }
        return Optional.of(
                newsFrom(worst.atMs())
                        .map(since -> worst.followedBy(since).followedBy(textWithNoLossNote(since)))
                        .orElse(worst));
    }

    /// The headline's text, with a reassurance appended if a failover has certainly lost no
    /// acknowledged record. A student wants to know that after a failover.
    private Message textWithNoLossNote(Headline told) {
        boolean isWhole =
                told.news() != null
                        && told.news().kind() == Kind.FAILOVER
                        && !now.isWatched()
                        && now.usage().losses().isEmpty()
                        && now.usage().completeFromMs() < told.atMs()
                        && now.clients().stream().noneMatch(each -> each.asksForNoAnswer());
        return isWhole
                ? Message.join(
                        " ", List.of(told.text(), Message.of("No acknowledged record is lost.")))
                : told.text();
    }

    /// The headline for the news since `fromMs`. Retention and compaction count only for the topic
    /// that the user has just changed.
    private Optional<Headline> newsFrom(long fromMs) {
        LastAction last = now.diagnostics().lastAction();
        Subject changed = new Subject.OfTopic(last == null ? "" : last.name());
        return LatestNews.of(
                now,
                all.stream()
                        .filter(each ->
                                each.atMs() >= fromMs
                                        && (!each.kind().isRoutine()
                                                || each.changes().getLast().concerns(changed)))
                        .toList());
    }

    private Optional<Headline> routine(Optional<Headline> latest) {
        long lastMs = latest.map(Headline::atMs).orElse(0L);
        return now.atMs() - lastMs < FRESH_MS || latest.map(Headline::finding).isPresent()
                ? Optional.empty()
                : LatestNews.of(
                        now,
                        all.stream()
                                .filter(each -> each.atMs() > lastMs && each.kind().isRoutine())
                                .toList());
    }

    /// A headline that puts an outcome before its side effects, such as a rebalance. Empty if the
    /// latest headline is too late to be a side effect, is routine news, or names keys that moved.
    private static Optional<Headline> outcomeBeforeSideEffect(
            ActionOutcome outcome, Optional<Headline> latest) {
        Headline first = Headline.of(outcome);
        Headline other = latest.orElse(null);
        if (other == null) {
            return Optional.of(first);
        }
        if (other.atMs() > outcome.atMs() + SIDE_EFFECT_MS
                || (other.news() != null && other.news().kind().isRoutine())
                || (other.finding() != null && other.finding().kind() == Finding.Kind.KEY_MOVED)) {
            return Optional.empty();
        }
        return Optional.of(
                first.more().isEmpty()
                                && (other.action() == null
                                        || other.action().kind() == ClusterChange.Kind.TRANSACTION)
                        ? first.followedBy(other)
                        : first);
    }

    private Optional<Headline> lastAction() {
        for (ClusterChange each : now.diagnostics().changes().reversed()) {
            if (each.effect() instanceof ChangeEffect.Done(Message answer)) {
                return Optional.of(
                        new Headline(answer, Message.EMPTY, null, null, each, null, each.atMs()));
            }
        }
        return Optional.empty();
    }

    /// The headline of a recent remark, or of a finding about an earlier harm. A consumer that
    /// joins or leaves causes a rebalance, which must not hide the remark about that consumer. An
    /// earlier harm stays until something new happens.
    private Optional<Headline> remark() {
        long fromMs =
                Math.max(
                        actedMs,
                        news.map(Headline::news)
                                .map(each ->
                                        each.atMs()
                                                - (each.kind() == Kind.REBALANCE ? FRESH_MS : 0))
                                .orElse(0L));
        return findings.stream()
                .filter(each ->
                        (each.kind().level() == Finding.Level.REMARK && each.sinceMs() >= fromMs)
                                || (each.kind() == Finding.Kind.EARLIER_HARM
                                        && each.sinceMs() >= actedMs
                                        && each.sinceMs() + SIDE_EFFECT_MS >= fromMs))
                .findFirst()
                .map(Headline::of);
    }
}
