package dev.vitrine.lesson.edit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

import dev.vitrine.lesson.Question;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.ShownQuestion;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// Replies to wrong choices, from the editor to the student.
final class RepliesTest {
    private static final String ASK = "/chapters/0/steps/0/ask";
    private static final String LESSON =
            """
            { "title": "Own", "summary": "A question.", "watchFor": "Nothing.",
              "topology": { "brokers": 1 },
              "chapters": [{ "title": "One", "steps": [{ "narrate": "Think." }] }] }
            """;

    private final LessonDocument document =
            LessonDocument.of(Path.of("own.json"), LESSON)
                    .withQuestion(
                            0, ProposedQuestions.written("Why?", List.of("A.", "B.", "C."), 1))
                    .withText(ASK + "/choices/2/reply", "C comes later.");

    @Test
    void onlyWhoChoseItReadsAReplyAndOnlyWithTheResult() {
        Question question =
                Objects.requireNonNull(document.lesson().allSteps().getFirst().question());
        ShownQuestion asked = ShownQuestion.of(question, Snapshot.EMPTY);

        assertThat(asked.answer(2).reply()).isEmpty();
        assertThat(asked.answer(2).reveal(1, "B.").verdict())
                .isEqualTo("Not quite. C comes later. Right answer: B.");
        assertThat(asked.answer(0).reveal(1, "B.").verdict())
                .isEqualTo("Not quite. Right answer: B.");
        assertThat(asked.answer(2).reveal(2, "C.").verdict()).isEqualTo("Right: C.");
    }

    @Test
    void replyStaysWithItsChoiceWhenAnotherIsRemoved() {
        JsonNode changed =
                ProposedQuestions.rewritten(
                        document.json().at(ASK), choices -> choices.remove(0), 0);

        assertThat(ProposedQuestions.rightOf(changed)).isZero();
        assertThat(changed.at("/choices/1/reply").asText()).isEqualTo("C comes later.");
    }
}
