package dev.vitrine.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.Ending.Missed;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;

final class PredictionsTest {
    @Test
    void storedAnswerToAReplacedQuestionCountsAndKeepsItsRightAnswer() {
        Question now =
                new Question.OfChoice(
                        "Why?", List.of(), List.of(new Question.Former("How many?", "6")));
        Predictions predictions = new Predictions();

        predictions.addEarlier(
                new AnswerSheet.Entry("own", "1.1", "How many?", "4", false),
                new AnswerResult(now, OptionalLong.empty(), 0, "Because."),
                "");

        assertThat(predictions.ending(List.of(), List.of()))
                .isEqualTo(
                        new Ending(
                                0,
                                1,
                                List.of(new Missed("How many?", "4", "6", "")),
                                List.of(),
                                List.of()));
    }

    @Test
    void laterRunJudgesAnAnswerOnlyIfItAsksTheSame() {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Lesson lesson = library.read(library.find("kill-the-leader").orElseThrow());
        ParsedExpression value =
                new ParsedExpression(new Expression.Constant(Value.of(false), Value.Type.TRUTH));
        Question asked = new Question.OfNumber("The lag is 7. And then?", value);
        AnswerSheet.Entry first = Predictions.entry(lesson, "1.2", asked, 4);
        BiFunction<String, Long, AnswerSheet.Entry> judged =
                (text, right) ->
                        Predictions.withVerdict(
                                first,
                                lesson,
                                "1.2",
                                new AnswerResult(
                                        asked.withText(text), OptionalLong.of(5), right, ""));

        assertThat(first.isJudged()).isFalse();
        assertThat(judged.apply("Der Lag ist 7. Und dann?", 4L)).isEqualTo(first.withVerdict(true));
        assertThat(judged.apply(asked.text(), 5L)).isEqualTo(first.withVerdict(false));
        assertThat(judged.apply("The lag is 8. And then?", 5L)).isEqualTo(first);
        assertThat(
                        Predictions.withVerdict(
                                first.inCase(2),
                                lesson,
                                "1.2",
                                new AnswerResult(asked, OptionalLong.empty(), 4, "")))
                .isEqualTo(first.inCase(2));
    }
}
