package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Students must not be able to guess the right answer from its length or place. [LessonsTest]
/// checks which answers are right.
final class QuestionsTest {
    private static final Path ANSWERS = Path.of("src/test/resources/lessons/answers.json");

    /// The number of answers of most questions.
    private static final int CHOICES = 3;

    /// @param answers the answers in their order
    /// @param right the index of the right one
    private record Asked(List<String> answers, int right) {
        private int length() {
            return answers.get(right).length();
        }

        boolean rightIsLongest() {
            return answers.stream().allMatch(answer -> answer.length() <= length());
        }

        boolean rightIsShortest() {
            return answers.stream().allMatch(answer -> answer.length() >= length());
        }
    }

    private static List<Asked> questions() throws IOException {
        Map<String, Map<String, String>> right =
                new ObjectMapper().readValue(ANSWERS.toFile(), new TypeReference<>() {});
        LessonLibrary shipped = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        List<Asked> found = new ArrayList<>();
        for (Path file : shipped.files()) {
            Lesson lesson = shipped.read(file);
            int chapter = 0;
            for (Lesson.Chapter each : lesson.chapters()) {
                chapter++;
                int step = 0;
                for (Lesson.Step told : each.steps()) {
                    step++;
                    assertThat(told.question() == null || !told.explanation().isEmpty())
                            .as("%s %d.%d says why", lesson.id(), chapter, step)
                            .isTrue();
                    if (told.question()
                            instanceof Question.OfChoice(String _, var choices, var _)) {
                        List<String> answers = choices.stream().map(Question.Choice::text).toList();
                        String words = right.get(lesson.id()).get(chapter + "." + step);
                        assertThat(answers).contains(words);
                        found.add(new Asked(answers, answers.indexOf(words)));
                    }
                }
            }
        }
        return found;
    }

    @Test
    void rightAnswerIsInEveryPlaceAboutEquallyOften() throws IOException {
        List<Asked> ofThree =
                questions().stream().filter(each -> each.answers().size() == CHOICES).toList();

        for (int place = 0; place < CHOICES; place++) {
            int here = place;
            assertThat(ofThree.stream().filter(each -> each.right() == here))
                    .as("right answers in place %d of %d", place, ofThree.size())
                    .hasSizeGreaterThan(ofThree.size() / 4);
        }
    }

    @Test
    void rightAnswerIsTheLongestOrShortestAboutAsOftenAsByChance() throws IOException {
        List<Asked> all =
                questions().stream().filter(each -> each.answers().size() == CHOICES).toList();
        assertThat(all.stream().filter(Asked::rightIsLongest))
                .hasSizeBetween(all.size() / 4, all.size() * 45 / 100);
        assertThat(all.stream().filter(Asked::rightIsShortest))
                .hasSizeBetween(all.size() / 4, all.size() * 45 / 100);
    }

    @Test
    void rightAnswerIsNeverTheOnlyOneThatGivesAReason() throws IOException {
        assertThat(questions())
                .noneMatch(asked ->
                        asked.answers().stream()
                                .filter(each -> each.contains(": "))
                                .toList()
                                .equals(List.of(asked.answers().get(asked.right()))));
    }

    @Test
    void eachLessonOfTheFirstStepsAsksWhyAndRepliesToItsWrongChoices() throws IOException {
        JsonNode right = new ObjectMapper().readTree(ANSWERS.toFile());
        LessonLibrary shipped = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        for (String id : shipped.course().parts().getFirst().lessons()) {
            Lesson lesson = shipped.read(shipped.find(id).orElseThrow());
            if (lesson.isPuzzle() || lesson.wording().isFreePlay()) {
                continue;
            }
            List<Lesson.Step> steps = lesson.allSteps();
            for (int i = 0; i < steps.size(); i++) {
                String number = lesson.stepNumbers().get(i);
                if (steps.get(i).question() instanceof Question.OfChoice asked) {
                    String answer = right.get(id).get(number).asText();
                    assertThat(asked.choices())
                            .as("%s %s", id, number)
                            .allMatch(each -> each.reply().isEmpty() == each.text().equals(answer));
                }
            }
            if (!id.startsWith("test-")) {
                assertThat(steps)
                        .as(id)
                        .extracting(Lesson.Step::question)
                        .filteredOn(asked -> asked != null && asked.text().startsWith("Why "))
                        .singleElement()
                        .isInstanceOf(Question.OfChoice.class);
            }
        }
    }
}
