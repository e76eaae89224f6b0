package dev.vitrine.classroom.handin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Answers to questions that the course has replaced.
final class AnswerKeyTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static AnswerKey key(String id) {
        Path file = SHIPPED.find(id).orElseThrow();
        return new AnswerKey(
                List.of(SHIPPED.read(file), SHIPPED.in("de").read(file)),
                () -> Map.of("1.3", 1L, "1.5", 0L));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    same-key   | 1.3 | Where does Ann's second order go?  | To partition 2, like her first one. | 1 | true
                    same-key   | 1.3 | Where does Ann's second order go?  | To partition 0, the next in turn.   | 2 | false
                    same-key   | 1.3 | Wohin geht Anns zweite Bestellung? | In Partition 2, wie ihre erste.     | 0 | true
                    four-cooks | 1.5 | How many of the 24 orders did nobody cook? | 0 | 0 | true
                    four-cooks | 1.5 | How many of the 24 orders did nobody cook? | 3 | 0 | false
                    """)
    void oldAnswerIsJudgedByItsOwnQuestion(
            String id, String step, String question, String said, int choice, boolean isRight) {
        AnswerKey key = key(id);
        Entry answer = new Entry(id, step, question, said, choice, !isRight);
        String old = step + " old";

        assertThat(key.stepsByText(answer)).containsExactly(old);
        assertThat(key.asksAt(old)).isTrue();
        assertThat(key.dependsOnRun(old)).isFalse();
        assertThat(key.judge(answer, old))
                .contains(new Entry(id, old, question, said, choice, isRight));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    four-cooks     | Why is no order skipped, and none cooked twice? | Commits belong to the whole group. | 1 | true
                    four-cooks     | Warum wird keine Bestellung ausgelassen oder doppelt gekocht? | Commits gehören der ganzen Gruppe. | 1 | true
                    four-cooks     | Why is no order skipped, and none cooked twice? | Kafka removes each cooked order.   | 3 | false
                    three-by-three | Why does the first cook not take over at once?  | A silent cook may only be slow.    | 1 | true
                    three-by-three | Warum übernimmt der erste Koch nicht sofort?    | Wer schweigt, ist vielleicht nur langsam. | 1 | true
                    three-by-three | Why does the first cook not take over at once?  | Broker 2 must come back first.     | 2 | false
                    """)
    void releasedAnswerCountsAfterItsChoiceGotOtherWords(
            String id, String question, String said, int choice, boolean isRight) {
        AnswerKey key = key(id);
        Entry answer = new Entry(id, "1.5", question, said, choice, !isRight);

        assertThat(key.stepsByText(answer)).containsExactly("1.5");
        assertThat(key.judge(answer, "1.5"))
                .contains(new Entry(id, "1.5", question, said, choice, isRight));
    }

    @Test
    void numberOfAChoiceInUnknownWordsIsNoAnswerToTheNewQuestion() {
        assertThat(
                        key("same-key")
                                .judge(
                                        new Entry("same-key", "1.3", "Où ?", "Ici.", 2, false),
                                        "1.3"))
                .isEmpty();
    }
}
