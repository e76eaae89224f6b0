package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Objects;

final class ExerciseReaderTest {
    private static final LessonLibrary EXERCISES =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).exercises();

    private static final String EXERCISE =
            """
            { "title": "Echo", "summary": "It sends its input.",
              "topology": { "brokers": 1, "topics": [{ "name": "orders" }] },
              "exercise": { "task": ["Send each line."], "writes": "orders",
                "tests": [{ "title": "One line", "steps": [{
                  "act": [{ "program": "start" }, { "feed": ["Ann"] }, { "program": "closeInput" }],
                  "wait": [{ "until": "ended()" }],
                  "expect": [{ "fact": "It is there.", "now": "missing(orders) == 0" }] }] }] } }
            """;

    private static final String LESSON =
            """
            { "title": "Plain", "summary": "It has no program.",
              "topology": { "brokers": 1, "topics": [{ "name": "orders" }] },
              "chapters": [{ "title": "One", "steps": [{ STEP }] }] }
            """;

    @Test
    void shippedExercisesAreWrittenAndReadUnchanged() {
        assertThat(EXERCISES.ids())
                .containsExactly(
                        "first-producer",
                        "first-consumer",
                        "send-orders",
                        "cook-every-order",
                        "one-bill",
                        "keep-order");
        for (Path file : EXERCISES.files()) {
            Lesson exercise = EXERCISES.read(file);

            assertThat(LessonReader.read(exercise.id() + ".json", LessonWriter.write(exercise)))
                    .isEqualTo(exercise);
        }
    }

    @Test
    void exerciseIsTranslated() {
        Lesson german = EXERCISES.in("de").read(EXERCISES.find("one-bill").orElseThrow());

        assertThat(Objects.requireNonNull(german.exercise()).task().getFirst())
                .startsWith("Dein Programm liest das Topic");
        assertThat(german.chapters().getFirst().title()).isEqualTo("Nichts geht schief");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "start"             | "python3 x.py"                  | is not allowed as program
                    "writes"            | "command": "sh", "writes"       | an exercise has no field "command"
                    "writes": "orders"  | "success": "Done."              | needs the field "writes"
                    "writes": "orders"  | "writes": "bills"               | there is no topic "bills"
                    "writes"            | "group": "g", "writes"          | a group needs the topic
                    "start"             | "kill"                          | cannot kill the program here: it does not run
                    "start"             | "removeFromGroup"               | it does not run
                    "closeInput"        | "start"                         | cannot start the program here: it runs
                    { "feed": ["Ann"] } | { "time": "pause" }             | does not change the cluster's time
                    "Ann"               | "Ann\\nBen"                     | no line break
                    ended()             | who(results(orders)) == 1       | who needs missing
                    ended()             | who(missing(orders)) == 1       | a text cannot be compared
                    "now"               | "always"                        | always and never cannot
                    """)
    void mistakeIsNamed(String right, String wrong, String sentence) {
        assertThat(LessonReader.read("x.json", EXERCISE).isExercise()).isTrue();
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("x.json", EXERCISE.replace(right, wrong)))
                .withMessageContaining(sentence);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"act\": [{ \"program\": \"start\" }]",
                "\"wait\": [{ \"until\": \"running()\" }]"
            })
    void otherLessonsHaveNoProgram(String step) {
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("x.json", LESSON.replace("STEP", step)))
                .withMessageContaining("only the tests of an exercise");
    }

    @Test
    void lessonMayGiveAValueTheNameOfAFunctionOfExercises() {
        String step =
                "\"let\": { \"written\": \"logEnd(orders-0)\" }, \"wait\": [{ \"until\": \"written"
                        + " == 0\" }]";

        assertThat(LessonReader.read("x.json", LESSON.replace("STEP", step)).steps()).isOne();
    }
}
