package dev.vitrine.lesson.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.edit.ProposedFacts.Fact;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.model.projection.finding.Troubles;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Optional;
import java.util.stream.Stream;

/// A trouble that has ended well in a step.
public record StepRecovery(String sentence, Optional<Fact> fact) {
    public static Optional<StepRecovery> of(Snapshot before, Snapshot after) {
        return stored(before, after).or(() -> caughtUp(before, after));
    }

    /// Free play says this only after a longer wait than a step may have.
    private static Optional<StepRecovery> stored(Snapshot before, Snapshot after) {
        return Troubles.ofSettled(before).stream()
                .flatMap(each -> new StepHarm(each, before, after).count().stream())
                .filter(each ->
                        each.kind() == RecordCount.Kind.PENDING && isStored(each, before, after))
                .findFirst()
                .map(pending ->
                        new StepRecovery(
                                say("%s has now stored its pending records.", pending.name()),
                                Optional.of(
                                        new Fact(
                                                say("No record of %s is pending.", pending.name()),
                                                Conditions.equal(pending.expression(), 0),
                                                false))));
    }

    private static boolean isStored(RecordCount pending, Snapshot before, Snapshot after) {
        RecordTotals grown = after.diagnostics().totals().since(before.diagnostics().totals());
        return pending.in(after) == 0
                && grown.of(RecordTotals.Kind.FAILED, pending.name()) == 0
                && grown.of(RecordTotals.Kind.ACKNOWLEDGED, pending.name()) >= pending.in(before)
                && Stream.ofNullable(after.client(pending.name()))
                        .anyMatch(each -> !each.asksForNoAnswer());
    }

    private static Optional<StepRecovery> caughtUp(Snapshot before, Snapshot after) {
        return ActionOutcome.of(after)
                .filter(each ->
                        each.kind() == ActionOutcome.Kind.CAUGHT_UP && each.atMs() > before.atMs())
                .map(each ->
                        new StepRecovery(
                                say(each.text()),
                                StepHarm.nameOf(Subject.OfGroup.class, each.subjects())
                                        .flatMap(group -> fallen(group, before, after))));
    }

    private static Optional<Fact> fallen(String group, Snapshot before, Snapshot after) {
        RecordCount lag = new RecordCount(RecordCount.Kind.LAG, group);
        return lag.in(before) > 0 && lag.in(after) == 0
                ? Optional.of(
                        new Fact(
                                say("The lag of %s has fallen.", group),
                                Conditions.atMost(lag.expression(), lag.in(before) / 2),
                                false))
                : Optional.empty();
    }
}
