package dev.vitrine.ui.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.ui.model.Ending;
import dev.vitrine.ui.model.Ending.Missed;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalLong;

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
}
