package dev.vitrine.lesson.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionPrinter;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.model.projection.outcome.RecordEffect;
import dev.vitrine.model.projection.outcome.RecordEffects;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// What a step has done to records, in the language of lessons: as a fact, a text and a question.
///
/// @param before the value of [#quantity] before the step
public record StepOutcome(RecordEffect effect, long before) {
    /// Takes the place of the amount while the rest of a text is escaped.
    private static final String AMOUNT = "\0";

    /// A rebalance may take so much longer than in free play.
    private static final long LAG_LATE_MS_MAX = 6_000;

    /// Longer than the retention and the segments that a topic's menu sets.
    private static final long LATE_MS_MAX = 20_000;

    /// The worst first, without those that no condition can name.
    public static List<StepOutcome> of(Snapshot before, Snapshot after) {
        return of(before, after, true);
    }

    /// The same for the time between two actions of a user.
    public static List<StepOutcome> ofFreePlay(Snapshot before, Snapshot after) {
        return of(before, after, false);
    }

    private static List<StepOutcome> of(Snapshot before, Snapshot after, boolean hasSettled) {
        return new RecordEffects(LastAction.Baseline.of(before), after, hasSettled)
                .find().stream()
                        .filter(each ->
                                Conditions.canName(each.name())
                                        && switch (each.kind()) {
                                            case LOST, FAILED, REFUSED, STUCK, STORED_AT_LAST ->
                                                    true;
                                            case DELETED_UNREAD,
                                                    SKIPPED,
                                                    READ_ABORTED,
                                                    READ_TWICE,
                                                    LAG_GREW,
                                                    LAG_FELL ->
                                                    after.group(each.name()) != null;
                                        })
                        .map(each -> new StepOutcome(each, valueIn(before, each)))
                        .toList();
    }

    private static long valueIn(Snapshot then, RecordEffect effect) {
        RecordTotals totals = then.diagnostics().totals();
        String name = effect.name();
        return switch (effect.kind()) {
            case LOST ->
                    totals.all().entrySet().stream()
                            .filter(each ->
                                    each.getKey().kind() == RecordTotals.Kind.LOST
                                            && each.getKey().topic().equals(effect.topic()))
                            .mapToLong(each -> each.getValue().records())
                            .sum();
            case FAILED -> totals.of(RecordTotals.Kind.FAILED, name);
            case DELETED_UNREAD -> totals.of(RecordTotals.Kind.DELETED_UNREAD, name);
            case SKIPPED -> totals.of(RecordTotals.Kind.SKIPPED, name);
            case READ_ABORTED -> totals.of(RecordTotals.Kind.READ_ABORTED, name);
            case READ_TWICE -> totals.of(RecordTotals.Kind.READ_TWICE, name);
            case LAG_GREW, LAG_FELL -> Objects.requireNonNull(then.group(name)).totalLag();
            case REFUSED, STUCK, STORED_AT_LAST -> 0;
        };
    }

    /// What counts these records.
    public Expression quantity() {
        return switch (effect.kind()) {
            case LOST -> Conditions.ofName(Function.LOST, effect.topic());
            case FAILED -> named(Function.FAILED);
            case DELETED_UNREAD -> named(Function.DELETED_UNREAD);
            case SKIPPED -> named(Function.SKIPPED);
            case READ_ABORTED -> named(Function.READ_ABORTED);
            case READ_TWICE -> named(Function.READ_TWICE);
            case REFUSED, STUCK, STORED_AT_LAST -> named(Function.PENDING);
            case LAG_GREW, LAG_FELL -> named(Function.LAG);
        };
    }

    private Expression named(Function function) {
        return Conditions.ofName(function, effect.name());
    }

    /// What a step must wait for after its actions. It goes on if fewer records are affected.
    public Optional<Wait> lateWait() {
        return switch (effect.kind()) {
            case DELETED_UNREAD, FAILED ->
                    waitFor(Conditions.atLeast(quantity(), before + effect.records()), LATE_MS_MAX);
            case LAG_FELL ->
                    waitFor(Conditions.atMost(quantity(), effect.records()), LAG_LATE_MS_MAX);
            case LOST,
                    SKIPPED,
                    READ_ABORTED,
                    READ_TWICE,
                    REFUSED,
                    STUCK,
                    STORED_AT_LAST,
                    LAG_GREW ->
                    Optional.empty();
        };
    }

    private static Optional<Wait> waitFor(Expression condition, long withinMs) {
        return Optional.of(
                new Wait(
                        say("the result of this step"),
                        new ParsedExpression(condition),
                        withinMs,
                        true,
                        false));
    }

    /// It asks for no exact number, because timing changes that. A lag must have come half the way.
    public ProposedFacts.Fact fact() {
        String name = effect.name();
        Expression hasGrown = Conditions.atLeast(quantity(), before + 1);
        long halfWay = (before + effect.records()) / 2;
        return switch (effect.kind()) {
            case LOST ->
                    eventually(
                            say("Acknowledged records of %s are lost.", effect.topic()), hasGrown);
            case FAILED -> eventually(say("%s has given up on records.", name), hasGrown);
            case DELETED_UNREAD ->
                    eventually(say("Records are deleted that %s has not read.", name), hasGrown);
            case SKIPPED -> eventually(say("%s has skipped records.", name), hasGrown);
            case READ_ABORTED -> eventually(say("%s has read aborted records.", name), hasGrown);
            case READ_TWICE -> eventually(say("%s has read records twice.", name), hasGrown);
            case REFUSED ->
                    eventually(
                            say("A leader refuses the records of %s.", name),
                            new Expression.And(
                                    List.of(
                                            hasGrown,
                                            Conditions.atLeast(
                                                    Conditions.call(
                                                            Function.ERRORS,
                                                            new Expression.Argument.OfName(name),
                                                            new Expression.Argument.OfName(
                                                                    effect.error())),
                                                    1))));
            case STUCK -> atEnd(say("Records of %s are still pending.", name), hasGrown);
            case STORED_AT_LAST ->
                    eventually(
                            say("No record of %s is pending.", name),
                            Conditions.equal(quantity(), 0));
            case LAG_GREW ->
                    atEnd(
                            say("The lag of %s has grown.", name),
                            Conditions.atLeast(quantity(), halfWay + 1));
            // Each lag falls in the end, when nobody sends.
            case LAG_FELL ->
                    atEnd(
                            say("The lag of %s has fallen.", name),
                            Conditions.atMost(quantity(), halfWay));
        };
    }

    private static ProposedFacts.Fact eventually(String text, Expression condition) {
        return new ProposedFacts.Fact(text, condition, false);
    }

    private static ProposedFacts.Fact atEnd(String text, Expression condition) {
        return new ProposedFacts.Fact(text, condition, false, Expectation.When.NOW);
    }

    /// The sentence as a lesson file has it. Its number is computed in each run, and refers to the
    /// sign.
    public String explanation() {
        if (effect.kind() == RecordEffect.Kind.STORED_AT_LAST) {
            return TextWithValues.escaped(
                    say("%s has now stored its pending records.", effect.name()));
        }
        String opening = before > 0 && !effect.kind().isOfLag() ? say("In all") : say("After that");
        String amount =
                say(effect.amount())
                        .replace(
                                Long.toString(effect.records()),
                                "{" + ExpressionPrinter.of(quantity()) + "}");
        return TextWithValues.escaped(
                        say(effect.text(Message.plain(opening), Message.plain(AMOUNT))))
                .replace(AMOUNT, "[" + amount + "](" + address() + ")");
    }

    private String address() {
        return switch (effect.kind()) {
            case LOST -> Sign.LOST.word();
            case DELETED_UNREAD -> Sign.MISSED.word();
            case READ_TWICE -> Sign.TWICE.word();
            case READ_ABORTED -> Sign.ABORTED.word();
            case REFUSED, STUCK -> Sign.KEPT.word();
            case LAG_GREW -> Sign.LAG.word() + ": " + effect.name();
            case SKIPPED, FAILED, STORED_AT_LAST, LAG_FELL -> effect.name();
        };
    }

    /// Its answer is the [#quantity].
    String question() {
        String name = effect.name();
        return switch (effect.kind()) {
            case LOST ->
                    say("How many acknowledged records of %s will be lost in all?", effect.topic());
            case FAILED -> say("On how many records will %s have given up in all?", name);
            case DELETED_UNREAD ->
                    say("How many records in all will be deleted before %s reads them?", name);
            case SKIPPED -> say("How many records will %s have skipped in all?", name);
            case READ_ABORTED -> say("How many aborted records will %s have read in all?", name);
            case READ_TWICE -> say("How many records will %s have read again in all?", name);
            case REFUSED, STUCK, STORED_AT_LAST ->
                    say("How many records of %s will be pending?", name);
            case LAG_GREW, LAG_FELL -> say("How large will the lag of %s be?", name);
        };
    }
}
