package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.outcome.Effect;
import dev.vitrine.model.projection.outcome.RecordEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// Decides whether the outcome of the last action is the first sentence, and what follows it.
///
/// 1. Harm to records comes before everything, with the problem that explains it.
/// 2. Other effects come before side effects, such as a rebalance, but after a problem.
/// 3. What begins much later replaces the outcome.
record OutcomeHeadline(ActionOutcome outcome, Snapshot now, List<News> news, Findings findings) {
    /// What begins within this time is a side effect. It is longer than a consumer's session with
    /// classroom timings.
    private static final long SIDE_EFFECT_MS = 12_000;

    /// @param latest what would be said without the outcome; null for nothing
    /// @return empty if that is said
    Optional<Headline> before(@Nullable Headline latest) {
        return outcome.effects().stream()
                .filter(each -> latest == null || !replaces(latest, each))
                .findFirst()
                .map(first -> of(first, latest));
    }

    private static boolean isHarm(Effect effect) {
        return effect instanceof RecordEffect records && records.kind().isHarm();
    }

    private boolean replaces(Headline latest, Effect effect) {
        long actedMs = outcome.action().ended().atMs();
        News told = latest.news();
        Finding found = latest.finding();
        if (found != null && found.isProblem() && !isHarm(effect)) {
            // A cluster that starts has no leaders for a moment.
            return outcome.action().kind() != ActionKind.CONTINUE
                    || now.atMs() - actedMs > SIDE_EFFECT_MS;
        }
        boolean isRoutine = told != null && told.kind().isRoutine();
        return isRoutine
                ? !isHarm(effect)
                : latest.atMs() > Math.max(actedMs, effect.atMs()) + SIDE_EFFECT_MS;
    }

    private Headline of(Effect first, @Nullable Headline latest) {
        Message text = outcome.text(first, now);
        Message own = outcome.more(first, now);
        if (!own.isEmpty()) {
            return new Headline(text, own, null, null, null, first);
        }
        RecordEffect.Kind kind = first instanceof RecordEffect records ? records.kind() : null;
        Optional<Headline> second =
                kind == RecordEffect.Kind.DELETED_UNREAD
                        ? news.reversed().stream()
                                .filter(each ->
                                        each.kind() == News.Kind.RETENTION
                                                && each.changes()
                                                        .getLast()
                                                        .concerns(
                                                                new Subject.OfTopic(
                                                                        ((RecordEffect) first)
                                                                                .topic())))
                                .findFirst()
                                .map(Headline::of)
                        : findings.all().stream()
                                .filter(Finding::isProblem)
                                .findFirst()
                                .map(Headline::of)
                                .or(() ->
                                        Optional.ofNullable(latest)
                                                .filter(each ->
                                                        each.action() == null
                                                                || each.action().kind()
                                                                        == ClusterChange.Kind
                                                                                .TRANSACTION));
        return second.map(each ->
                        new Headline(
                                text,
                                repeats(each.finding(), kind, first) ? each.more() : each.text(),
                                each.news(),
                                each.finding(),
                                null,
                                first))
                .orElseGet(() -> new Headline(text, Message.EMPTY, null, null, null, first));
    }

    /// Of a finding that says the same, only the advice is new.
    private static boolean repeats(
            @Nullable Finding finding, RecordEffect.@Nullable Kind kind, Effect effect) {
        return finding != null
                && finding.subjects().contains(effect.subjects().getFirst())
                && ((kind == RecordEffect.Kind.LOST && finding.kind() == Finding.Kind.RECORDS_LOST)
                        || (kind != null
                                && kind.isOfLag()
                                && finding.kind() == Finding.Kind.LAG_GROWS));
    }
}
