package dev.vitrine.lesson.edit;

import static dev.vitrine.support.text.Texts.say;

import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.edit.ProposedFacts.Fact;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.ExpressionPrinter;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.finding.Troubles;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.RecordTotals.Way;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/// A trouble that has begun or grown in a step, in the language of lessons: as a text with signs,
/// as facts and as a question.
public record StepOutcome(Trouble trouble, Snapshot before, Snapshot after) {
    /// These take the places of two phrases while the rest of a text is escaped.
    private static final String HARM = "\0";

    private static final String CAUSE = "\1";

    /// How many records of a log fit on a projector.
    private static final int DRAWN_RECORDS_MIN = 4;

    /// The records of a standing trouble vary by less than this.
    private static final long GROWTH_MIN = 3;

    /// Longer than the retention and the segments that a topic's menu sets.
    private static final long LATE_MS_MAX = 20_000;

    /// New troubles come before those that have grown. Among them the worst is first.
    public static List<StepOutcome> of(Snapshot before, Snapshot after) {
        return of(before, after, Troubles::ofSettled);
    }

    /// The same for the time between two actions of a user.
    public static List<StepOutcome> ofFreePlay(Snapshot before, Snapshot after) {
        return of(before, after, StepOutcome::shown);
    }

    private static List<Trouble> shown(Snapshot now) {
        return Findings.of(now).all().stream()
                .flatMap(each -> Stream.ofNullable(each.trouble()))
                .flatMap(Trouble::all)
                .toList();
    }

    private static List<StepOutcome> of(
            Snapshot before, Snapshot after, Function<Snapshot, List<Trouble>> troubles) {
        List<Trouble> earlier = troubles.apply(before);
        List<Trouble> begun = new ArrayList<>();
        List<Trouble> grown = new ArrayList<>();
        for (Trouble each : troubles.apply(after)) {
            OptionalLong had =
                    earlier.stream()
                            .filter(was -> isLike(was, each) && causeOf(was).equals(causeOf(each)))
                            .mapToLong(Trouble::records)
                            .max();
            if (each.isPast() ? each.sinceMs() > before.atMs() : had.isEmpty()) {
                begun.add(each);
            } else if (!each.isPast() && each.records() - had.orElse(0) >= GROWTH_MIN) {
                grown.add(each);
            }
        }
        return Stream.of(begun, grown)
                .flatMap(each -> Troubles.merged(each).stream())
                .flatMap(Trouble::all)
                .map(each -> new StepOutcome(each, before, after))
                .toList();
    }

    private static boolean isLike(Trouble one, Trouble other) {
        return one.kind() == other.kind()
                && one.subjects().getFirst().equals(other.subjects().getFirst());
    }

    private static Message causeOf(Trouble trouble) {
        return trouble.cause() == null ? Message.EMPTY : trouble.cause().text();
    }

    /// Whether the same thing suffers the same kind of harm.
    public boolean isLike(StepOutcome other) {
        return isLike(trouble, other.trouble);
    }

    /// Whether the first sentence of another run holds here, too.
    public boolean agreesWith(StepOutcome other) {
        return isLike(other)
                && causeOf(trouble).equals(causeOf(other.trouble))
                && amount().equals(other.amount())
                && (amount().isPresent() || trouble.harm().equals(other.trouble.harm()));
    }

    /// Whether a function of lessons counts its records.
    public boolean isCounted() {
        return harm().count().isPresent();
    }

    /// Whether records come faster than a consumer reads them.
    public boolean comesFromRates() {
        return trouble.kind() == Finding.Kind.LAG_GROWS
                && (trouble.cause() == null
                        || trouble.cause().kind() == Cause.Kind.CLIENT_SLOW
                        || trouble.cause().kind() == Cause.Kind.HOT_KEY);
    }

    /// Whether it happens to records that the logs had before the step.
    public boolean needsNoRecords() {
        return switch (trouble.kind()) {
            case SKIPPED, READ_ABORTED -> true;
            case READ_TWICE ->
                    harm().total().filter(each -> each.way() == Way.STORED_TWICE).isEmpty();
            default -> false;
        };
    }

    /// This outcome of free play in a step of a lesson, if it comes from rates and the lag has
    /// grown there. The step cannot find it, because the producers of a lesson have no rate.
    public Optional<StepOutcome> pacedIn(Snapshot start, Snapshot end) {
        return harm().count()
                .filter(lag -> comesFromRates() && lag.in(end) - lag.in(start) >= GROWTH_MIN)
                .map(_ -> new StepOutcome(trouble, start, end));
    }

    private StepHarm harm() {
        return new StepHarm(trouble, before, after);
    }

    /// What a step must wait for after its actions. It goes on if that does not come.
    public Optional<Wait> lateWait() {
        return harm().count()
                .filter(_ ->
                        trouble.kind() == Finding.Kind.DELETED_UNREAD
                                || trouble.kind() == Finding.Kind.GAVE_UP)
                .map(count ->
                        new Wait(
                                say("the result of this step"),
                                new ParsedExpression(
                                        Conditions.atLeast(
                                                count.expression(), count.in(before) + 1)),
                                LATE_MS_MAX,
                                true,
                                false));
    }

    /// Whether a lesson without this outcome tells another story. A record or two that wait unread
    /// depend on the moment of the fault, and the group's lag then only on its last commit.
    public boolean isEssential() {
        return harmFact().isPresent()
                && (trouble.kind() != Finding.Kind.UNREAD || trouble.records() >= GROWTH_MIN);
    }

    public Optional<Fact> harmFact() {
        return harm().fact();
    }

    public List<Fact> causeFacts() {
        return StepCause.of(harm()).facts();
    }

    /// The question whose answer is the number of its records.
    Optional<ObjectNode> question() {
        return harm().count().map(RecordCount::question);
    }

    /// "Harm, because cause", as a lesson file has it. The number is computed in each run. It and
    /// the cause refer to their signs.
    public String explanation() {
        Message counted = countedPart().orElse(trouble.harm());
        String phrase =
                amount().map(each -> withValue(counted, "{" + each + "}"))
                        .orElse(TextWithValues.escaped(say(counted)));
        Message sentence = replaced(trouble.sentence(), counted, HARM);
        if (trouble.cause() != null) {
            sentence = replaced(sentence, causeOf(trouble), CAUSE);
        }
        return TextWithValues.escaped(say(sentence))
                .replace(HARM, linkedHarm(phrase))
                .replace(
                        CAUSE,
                        link(
                                TextWithValues.escaped(say(causeOf(trouble))),
                                StepCause.of(harm()).address()));
    }

    /// A large number stays outside the reference, because the stage draws only some of the
    /// records.
    private String linkedHarm(String phrase) {
        boolean isLarge = trouble.records() > DRAWN_RECORDS_MIN && phrase.startsWith("{");
        int from = isLarge ? phrase.indexOf(' ', phrase.indexOf('}')) + 1 : 0;
        return phrase.substring(0, from) + link(phrase.substring(from), harm().address());
    }

    /// A name may have the same digits, but the number comes last.
    private String withValue(Message counted, String value) {
        String text = say(counted);
        String number = Long.toString(trouble.records());
        int at = text.lastIndexOf(number);
        return at < 0
                ? TextWithValues.escaped(text)
                : TextWithValues.escaped(text.substring(0, at))
                        + value
                        + TextWithValues.escaped(text.substring(at + number.length()));
    }

    /// The part of the harm that has the number of records. A lag is a plain number in it.
    private Optional<Message> countedPart() {
        Message amount = Trouble.amount(trouble.records());
        return trouble.kind() == Finding.Kind.LAG_GROWS
                ? Optional.of(trouble.harm())
                : Optional.of(amount)
                        .filter(_ ->
                                !replaced(trouble.harm(), amount, HARM).equals(trouble.harm()));
    }

    /// The expression for that number. A function also counts the records of earlier troubles.
    private Optional<String> amount() {
        return countedPart()
                .flatMap(_ -> harm().count())
                .flatMap(count -> {
                    long earlier = trouble.isPast() ? count.in(after) - trouble.records() : 0;
                    String all = ExpressionPrinter.of(count.expression());
                    return earlier < 0
                            ? Optional.empty()
                            : Optional.of(earlier == 0 ? all : all + " - " + earlier);
                });
    }

    private static Message replaced(Message whole, Message part, String mark) {
        return whole.equals(part)
                ? Message.plain(mark)
                : new Message(
                        whole.template(),
                        whole.values().stream()
                                .map(each ->
                                        each instanceof Message inner
                                                ? replaced(inner, part, mark)
                                                : each)
                                .toList());
    }

    private static String link(String phrase, String address) {
        return address.isEmpty() ? phrase : "[" + phrase + "](" + address + ")";
    }
}
