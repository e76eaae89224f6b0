package dev.vitrine.run.player.replay;

import static dev.vitrine.lesson.expression.TextWithValues.escaped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.edit.ProposedFacts.Fact;
import dev.vitrine.lesson.edit.StepOutcome;
import dev.vitrine.lesson.edit.StepRecovery;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds a lesson step from a draft, with only the explanation and the facts that two trial runs
/// agree on.
///
/// @param at the index of the step in the runs, from 0
/// @param wanted the outcomes of this step and its neighbours in free play. Neighbours count,
///   because the user may have acted again before the outcome was complete
/// @param isRepeatable whether no timeout has decided who leads so far
record ConfirmedStep(
        DraftStep draft,
        int at,
        DraftRun one,
        DraftRun other,
        List<StepOutcome> wanted,
        boolean isRepeatable) {
    private static final int FACTS_MAX = 3;

    Step step() {
        List<StepOutcome> others = other.outcomes(at, draft);
        // Records may come to harm by chance, even twice.
        List<StepOutcome> outcomes =
                one.outcomes(at, draft).stream()
                        .filter(each -> others.stream().anyMatch(each::agreesWith))
                        .filter(each -> !each.isCounted() || wanted.stream().anyMatch(each::isLike))
                        .toList();
        Optional<StepRecovery> recovery =
                one.recovery(at)
                        .filter(each ->
                                other.recovery(at)
                                        .map(StepRecovery::sentence)
                                        .equals(Optional.of(each.sentence())));
        Stream<String> sentences =
                outcomes.isEmpty()
                        ? Stream.of(
                                purpose().orElseGet(this::news),
                                recovery.map(each -> escaped(each.sentence())).orElse(""))
                        : Stream.of(
                                outcomes.getFirst().explanation(),
                                secondLine(outcomes.getFirst(), others));
        return draft.with(
                facts(outcomes, others, recovery),
                sentences.filter(each -> !each.isEmpty()).collect(Collectors.joining(" ")));
    }

    /// Chooses the step's facts. The facts for the worst harm and its cause come first.
    private List<Expectation> facts(
            List<StepOutcome> outcomes, List<StepOutcome> others, Optional<StepRecovery> recovery) {
        List<Fact> alsoThere =
                Stream.concat(
                                others.stream().flatMap(each -> each.causeFacts().stream()),
                                other.facts(at).stream())
                        .toList();
        Predicate<Fact> repeats =
                each -> alsoThere.contains(each) && (isRepeatable || each.isCertain());
        return Stream.of(
                        outcomes.stream()
                                .flatMap(each ->
                                        Stream.concat(
                                                each.harmFact().stream(),
                                                each.causeFacts().stream().filter(repeats))),
                        one.withoutRebalance(at)
                                .filter(other.withoutRebalance(at).toList()::contains),
                        recovery.flatMap(StepRecovery::fact).stream(),
                        one.facts(at).stream().filter(repeats))
                .flatMap(each -> each)
                .map(Fact::expectation)
                .distinct()
                .limit(FACTS_MAX)
                .toList();
    }

    /// The confirmed sentences on how the cause leads to the harm. Falls back to the news if there
    /// are none.
    private String secondLine(StepOutcome worst, List<StepOutcome> others) {
        List<Message> confirmed =
                others.stream().flatMap(each -> sentences(each.trouble().secondLine())).toList();
        String line =
                sentences(worst.trouble().secondLine())
                        .filter(confirmed::contains)
                        .map(each -> escaped(say(each)))
                        .collect(Collectors.joining(" "));
        return line.isEmpty() ? news() : line;
    }

    /// Splits a message into its sentences, so that a number that differs between two runs drops
    /// only its own sentence.
    private static Stream<Message> sentences(Message line) {
        return line.template().matches("%s( %s)*")
                        && line.values().stream().allMatch(Message.class::isInstance)
                ? line.values().stream().flatMap(each -> sentences((Message) each))
                : Stream.of(line).filter(each -> !each.isEmpty());
    }

    /// The sentence on how the action has changed its subject; empty unless both runs agree.
    private Optional<String> purpose() {
        return Optional.ofNullable(draft.recorded().diagnostics().lastAction())
                .filter(action -> one.purpose(at, action).equals(other.purpose(at, action)))
                .flatMap(action -> one.purpose(at, action))
                .map(TextWithValues::escaped);
    }

    /// A news sentence that both runs confirm, preferably one that free play showed too. Empty if
    /// the runs agree on none.
    private String news() {
        List<String> confirmed =
                one.sentences(at).stream().filter(other.sentences(at)::contains).toList();
        String news =
                Stream.concat(draft.sentences().stream(), confirmed.stream())
                        .filter(confirmed::contains)
                        .findFirst()
                        .map(TextWithValues::escaped)
                        .orElse("");
        return one.takenOver(at)
                .filter(_ -> isRepeatable)
                .map(id -> withLeader(news, id))
                .orElse(news);
    }

    /// Turns the first mention of the partition into a reference to the sign of its new leader.
    private static String withLeader(String text, TopicPartition id) {
        return text.replaceFirst(
                "\\b" + Pattern.quote(id.toString()) + "\\b",
                "[$0](" + Sign.TOOK_OVER.word() + ": $0)");
    }
}
