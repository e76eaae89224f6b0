package dev.vitrine.classroom.handin;

import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.lesson.file.AnswerSheet.Entry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The questions of the teacher's copy of one lesson, and their right answers.
public final class AnswerKey {
    /// The longest value that can stand for the braces in a text.
    private static final int VALUE_CHARS_MAX = 80;

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");

    private final Lesson lesson;
    private final FormerQuestions former;
    private final Supplier<Map<String, Long>> play;

    /// By the number of their step, each in all languages.
    private final Map<String, List<Question>> questions = new LinkedHashMap<>();

    private @Nullable Map<String, Long> played;

    /// @param languages the lesson in each language, the original first
    /// @param play gives the right answers of a run by step; it is called at most once
    public AnswerKey(List<Lesson> languages, Supplier<Map<String, Long>> play) {
        this.lesson = languages.getFirst();
        this.play = play;
        this.former = new FormerQuestions(languages);
        for (Lesson each : languages) {
            questionsOf(each)
                    .forEach((step, asked) ->
                            questions.computeIfAbsent(step, _ -> new ArrayList<>()).add(asked));
        }
    }

    /// By the number of their step.
    static Map<String, Question> questionsOf(Lesson lesson) {
        Map<String, Question> found = new LinkedHashMap<>();
        for (int chapter = 1; chapter <= lesson.chapters().size(); chapter++) {
            List<Lesson.Step> steps = lesson.chapters().get(chapter - 1).steps();
            for (int step = 1; step <= steps.size(); step++) {
                Question asked = steps.get(step - 1).question();
                if (asked != null) {
                    found.put(chapter + "." + step, asked);
                }
            }
        }
        return found;
    }

    /// The steps that ask the question of an answer in the same words, its own step first.
    public List<String> stepsByText(Entry answer) {
        List<String> steps =
                questions.entrySet().stream()
                        .filter(each ->
                                each.getValue().stream()
                                        .anyMatch(asked -> reads(asked.text(), answer.question())))
                        .map(Map.Entry::getKey)
                        .sorted(Comparator.comparing(step -> !step.equals(answer.step())))
                        .toList();
        return steps.isEmpty() ? former.stepOf(answer).stream().toList() : steps;
    }

    public boolean asksAt(String step) {
        return questions.containsKey(step) || former.asksAt(step);
    }

    /// Whether the student's run can have had another right answer than the teacher's.
    public boolean dependsOnRun(String step) {
        if (former.asksAt(step)) {
            return former.dependsOnRun(step);
        }
        return switch (at(step).getFirst()) {
            case Question.OfBroker _ -> true;
            case Question.OfNumber asked ->
                    TextWithValues.braces(asked.text()).findAny().isPresent();
            case Question.OfChoice _ -> false;
        };
    }

    /// An answer as one to the question of a step. Empty if that question has no such answer, or
    /// its right answer is not known.
    public Optional<Entry> judge(Entry answer, String step) {
        if (former.asksAt(step)) {
            return former.judge(answer);
        }
        boolean isChoice = at(step).getFirst() instanceof Question.OfChoice;
        OptionalLong given = isChoice ? choice(answer, at(step)) : number(answer);
        Long right = given.isEmpty() ? null : right(step, answer.caseNumber());
        if (right == null) {
            return Optional.empty();
        }
        return Optional.of(
                new Entry(
                        answer.lesson(),
                        step,
                        answer.question(),
                        answer.answer(),
                        isChoice ? (int) given.getAsLong() + 1 : Entry.NO_CHOICE,
                        given.getAsLong() == right,
                        answer.caseNumber()));
    }

    private List<Question> at(String step) {
        return questions.getOrDefault(step, List.of());
    }

    private @Nullable Long right(String step, int caseNumber) {
        Diagnosis diagnosis = lesson.diagnosis();
        if (diagnosis != null && step.equals("1." + (diagnosis.faultStep() + 1))) {
            if (caseNumber == Entry.NO_CASE || caseNumber > Diagnosis.NUMBER_MAX) {
                return null;
            }
            String cause = diagnosis.withNumber(caseNumber).chosen().cause();
            return (long) diagnosis.causes().indexOf(cause);
        }
        if (played == null) {
            played = play.get();
        }
        return played.get(step);
    }

    private static OptionalLong number(Entry answer) {
        return NUMBER.matcher(answer.answer()).matches()
                ? OptionalLong.of(Long.parseLong(answer.answer()))
                : OptionalLong.empty();
    }

    /// The index of the choice. Its text counts before its number: the order may have changed.
    private static OptionalLong choice(Entry answer, List<Question> languages) {
        List<List<Question.Choice>> all =
                languages.stream().map(each -> ((Question.OfChoice) each).choices()).toList();
        int choices = all.getFirst().size();
        List<Integer> byText =
                IntStream.range(0, choices)
                        .filter(i ->
                                all.stream()
                                        .anyMatch(
                                                each -> reads(each.get(i).text(), answer.answer())))
                        .boxed()
                        .toList();
        if (byText.size() == 1) {
            return OptionalLong.of(byText.getFirst());
        }
        // The number may be that of a former question, in words that the lesson does not list.
        boolean isOfThis =
                languages.stream()
                        .anyMatch(each ->
                                each.replaces().isEmpty() || reads(each.text(), answer.question()));
        return isOfThis && answer.hasChoice() && answer.choice() <= choices
                ? OptionalLong.of(answer.choice() - 1L)
                : OptionalLong.empty();
    }

    /// Whether a text of the lesson can read like this, with values in place of its braces.
    static boolean reads(String written, String shown) {
        String text = written.replace('\t', ' ');
        StringBuilder pattern = new StringBuilder();
        int from = 0;
        for (MatchResult braces : TextWithValues.braces(text).toList()) {
            pattern.append(Pattern.quote(text.substring(from, braces.start())))
                    .append(".{0," + VALUE_CHARS_MAX + "}");
            from = braces.end();
        }
        return shown.replace('\t', ' ').matches(pattern + Pattern.quote(text.substring(from)));
    }
}
