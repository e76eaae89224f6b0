package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.run.player.Rehearsal;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

final class DiagnosisTest {
    private static final Path FILE = Path.of("scenarios", "what-is-wrong.json");
    private static final Lesson LESSON = LessonReader.read(FILE);
    private static final Diagnosis ALL = Objects.requireNonNull(LESSON.diagnosis());

    private static List<Diagnosis.Case> casesUpTo(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(n -> ALL.withNumber(n).chosen()).toList();
    }

    @Test
    void firstNumbersGoThroughAllCausesAndThenThroughAllVariants() {
        assertThat(casesUpTo(ALL.causes().size()))
                .extracting(Diagnosis.Case::cause)
                .containsExactlyInAnyOrderElementsOf(ALL.causes())
                .isNotEqualTo(ALL.causes());
        assertThat(casesUpTo(ALL.cases().size())).doesNotHaveDuplicates();
    }

    /// Saved answers name their case by its number.
    @Test
    void numberKeepsItsCause() {
        assertThat(ALL.withNumber(1).chosen().cause()).isEqualTo("A record crashes the consumers.");
        assertThat(ALL.withNumber(5).chosen().cause()).isEqualTo("A member of the group is stuck.");
        assertThat(ALL.withNumber(8).chosen().cause())
                .isEqualTo("One broker is down, nothing else.");
    }

    @Test
    void noSymptomBelongsToOnlyOneCause() {
        for (Diagnosis.Case each : ALL.cases()) {
            assertThat(ALL.cases())
                    .anyMatch(other ->
                            !other.cause().equals(each.cause())
                                    && other.fault()
                                            .explanation()
                                            .equals(each.fault().explanation()));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "An alarm has woken|[Broker 1](1) has woken|cannot refer to the stage",
                "\"typo\": \"oders\"|\"name\": \"oders\"|must have the same names",
                "\"typo\": \"oders\"|\"typo2\": \"oders\"|has only letters"
            })
    void mistakeIsNamed(String right, String wrong, String message) throws IOException {
        String text = Files.readString(FILE).replace(right, wrong);

        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> LessonReader.read("own.json", text))
                .withMessageContaining(message);
    }

    @Test
    void savedAnswerKeepsItsCase() {
        var answer = new AnswerSheet.Entry("own", "1.3", "What?", "That.", 2, true, 17);
        String file = new AnswerSheet("Ann", List.of(answer)).write();

        assertThat(AnswerSheet.read("answers.json", file).answers()).containsExactly(answer);
    }

    /// Without the evidence, because each command starts a process.
    @Test
    @Tag("slow")
    void eachFaultHappensAndIsTheRightAnswer() throws Exception {
        int causes = ALL.causes().size();
        try (Rehearsal rehearsal = new Rehearsal(causes)) {
            List<Future<LessonOutcome>> played = new ArrayList<>();
            for (int number = 1; number <= causes; number++) {
                List<Lesson.Step> steps = LESSON.inCase(number).chapters().getFirst().steps();
                Chapter asked = new Chapter("", List.of(), steps.subList(0, steps.size() - 1));
                played.add(rehearsal.play(LESSON.withChapters(List.of(asked)), LESSON.timings()));
            }
            for (int number = 1; number <= causes; number++) {
                LessonOutcome outcome = played.get(number - 1).get();
                String cause = ALL.withNumber(number).chosen().cause();
                assertThat(outcome.broken()).as(cause).isEmpty();
                assertThat(outcome.wrong()).as(cause).isEmpty();
                assertThat(outcome.answers().values()).containsExactly(cause);
            }
        }
    }
}
