package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.Ending.Missed;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Collects the student's predictions in one lesson, for its last page and for the teacher.
final class Predictions {

    private final List<Missed> missed = new ArrayList<>();
    private int asked;

    /// The result of the present step, until it is counted.
    private @Nullable Judged judged;

    private record Judged(AnswerResult result, String repeat) {}

    /// @param repeat the id of the lesson that teaches the answer; empty for none
    void judge(AnswerResult result, String repeat) {
        judged = new Judged(result, repeat);
    }

    /// Counts the step's answer. A class can vote again until now, and may give no answer.
    void endStep(@Nullable ShownQuestion shown) {
        Judged last = judged;
        judged = null;
        if (last == null) {
            return;
        }
        AnswerResult result = last.result();
        if (shown == null || shown.votes() == null) {
            add(result, last.repeat());
        } else if (shown.given() != null) {
            add(
                    new AnswerResult(
                            result.question(),
                            OptionalLong.of(shown.given()),
                            result.right(),
                            result.text()),
                    last.repeat());
        }
    }

    private void add(AnswerResult result, String repeat) {
        asked++;
        if (!isRight(result)) {
            missed.add(missed(result, repeat));
        }
    }

    /// Counts an answer that the student gave before leaving the lesson.
    ///
    /// @param result the result of the same question in this run, where another broker may be right
    void addEarlier(AnswerSheet.Entry answer, AnswerResult result, String repeat) {
        asked++;
        if (!answer.isRight()) {
            missed.add(
                    new Missed(
                            answer.question(), answer.answer(), rightOf(answer, result), repeat));
        }
    }

    /// Returns the text of the right answer to an earlier question; empty if this run cannot tell
    /// it.
    private static String rightOf(AnswerSheet.Entry earlier, AnswerResult result) {
        Question asked = result.question();
        if (asked.replaces().isEmpty() || asked.text().equals(earlier.question())) {
            return asked instanceof Question.OfBroker ? "" : result.text();
        }
        return asked.replaces().stream()
                .filter(each -> each.text().equals(earlier.question()))
                .map(Question.Former::right)
                .findFirst()
                .orElse("");
    }

    /// Returns the summary for the last page, with the score and the wrong answers.
    Ending ending(List<String> terms, List<String> variations) {
        return new Ending(asked - missed.size(), asked, List.copyOf(missed), terms, variations);
    }

    /// Returns the last page's sentence about how many facts held.
    static String factsSummary(LessonOutcome outcome) {
        int facts = outcome.facts().size();
        int wrong = outcome.wrong().size();
        if (wrong > 0) {
            return say("End of the lesson. %d of %d facts did not hold.", wrong, facts);
        }
        return facts == 1
                ? say("End of the lesson. The fact held. You can keep using the cluster.")
                : say(
                        "End of the lesson. All %d facts held. You can keep using the cluster.",
                        facts);
    }

    /// Converts a confirmed answer to an entry of the teacher's file, without a verdict.
    ///
    /// @param step such as `2.1`
    static AnswerSheet.Entry entry(Lesson lesson, String step, Question question, long given) {
        return new AnswerSheet.Entry(
                lesson.id(),
                step,
                question.text(),
                text(question, given),
                choice(question, given),
                false,
                caseOf(lesson),
                false);
    }

    /// Judges an answer by a run of its step, which can be a later run than the answer's. Returns
    /// the answer itself if it has a verdict, or if this run has asked something else.
    static AnswerSheet.Entry withVerdict(
            AnswerSheet.Entry answer, Lesson lesson, String step, AnswerResult result) {
        Question asked = result.question();
        boolean isOfStep =
                answer.lesson().equals(lesson.id())
                        && answer.step().equals(step)
                        && answer.caseNumber() == caseOf(lesson);
        // The right choice is the same in each run. A number or a broker depends on the values in
        // the question, whose words can be in another language by now.
        boolean hasSameValues =
                asked instanceof Question.OfChoice
                        || digits(asked.text()).equals(digits(answer.question()));
        if (answer.isJudged() || !isOfStep || !hasSameValues) {
            return answer;
        }
        return answer.withVerdict(
                asked instanceof Question.OfNumber
                        ? answer.answer().equals(Long.toString(result.right()))
                        : answer.choice() == choice(asked, result.right()));
    }

    private static String digits(String text) {
        return text.replaceAll("\\D", "");
    }

    private static int caseOf(Lesson lesson) {
        Diagnosis diagnosis = lesson.diagnosis();
        return diagnosis == null ? AnswerSheet.Entry.NO_CASE : diagnosis.number();
    }

    private static int choice(Question question, long given) {
        return switch (question) {
            case Question.OfChoice _ -> (int) given + 1;
            case Question.OfBroker _ -> (int) given;
            case Question.OfNumber _ -> AnswerSheet.Entry.NO_CHOICE;
        };
    }

    private static Missed missed(AnswerResult result, String lesson) {
        String right =
                result.question() instanceof Question.OfBroker
                        ? say("broker %s", result.right())
                        : result.text();
        return new Missed(result.question().text(), given(result), right, lesson);
    }

    private static boolean isRight(AnswerResult result) {
        return result.given().isPresent() && result.given().getAsLong() == result.right();
    }

    /// The student's answer as text; empty for none.
    private static String given(AnswerResult result) {
        return result.given().isEmpty() ? "" : text(result.question(), result.given().getAsLong());
    }

    private static String text(Question question, long given) {
        return switch (question) {
            case Question.OfChoice(String _, var choices, var _) -> choices.get((int) given).text();
            case Question.OfBroker _ -> say("Broker %d", given);
            case Question.OfNumber _ -> Long.toString(given);
        };
    }
}
