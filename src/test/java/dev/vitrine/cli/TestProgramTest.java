package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.support.text.BackToEnglish;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;

@ExtendWith(BackToEnglish.class)
final class TestProgramTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private int run(String... args) {
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    test one-bill                        | say what starts your program
                    test one-bil -- x                    | did you mean one-bill?
                    test acks-zero -- x                  | acks-zero is no exercise
                    test one-bill --report r.txt -- x    | ends with .json or .xml
                    test one-bill --patience 0 -- x      | --patience must be from 1
                    play one-bill --headless             | one-bill is an exercise
                    rehearse one-bill                    | one-bill is an exercise
                    exercise --starter x                 | say which exercise
                    """)
    void mistakeIsRejectedInOneSentence(String line, String sentence) {
        assertThat(run(line.split(" ", -1))).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString()).contains(sentence).hasLineCount(1);
    }

    @Test
    void exercisesAreListedAndHintsComeOnRequest() {
        assertThat(run("exercise", "--language", "en")).isZero();
        assertThat(run("exercise", "one-bill", "--hints", "1", "--language", "en")).isZero();

        assertThat(out.toString())
                .contains("cook-every-order", "in the group “billing”", "Hint 1 of 4")
                .doesNotContain("Hint 2");
    }

    @Test
    @Tag("slow")
    void failedTestIsPrintedReportedAndRecorded() throws IOException {
        Path json = folder.resolve("new/report.json");
        Path xml = folder.resolve("report.xml");
        Path record = folder.resolve("run.vitrine");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        int code =
                run(
                        "test",
                        "cook-every-order",
                        "--language",
                        "en",
                        "--report",
                        json.toString(),
                        "--report",
                        xml.toString(),
                        "--record",
                        record.toString(),
                        "--",
                        java,
                        "--no-such-option");

        assertThat(code).isEqualTo(ExitCodes.FAILED);
        assertThat(out.toString())
                .contains(
                        "FAIL  Nothing goes wrong: Your program crashed with exit code 1.",
                        "| Unrecognized option: --no-such-option",
                        "passed 0 of 5 tests",
                        "the recording of test 1");
        assertThat(new ObjectMapper().readTree(json.toFile()).findValuesAsText("verdict"))
                .hasSize(5)
                .containsOnly("crashed");
        assertThat(xml).content().contains("failures=\"5\"");
        try (Recording run = RecordingFile.open(record)) {
            assertThat(new RecordedRun(run).latest().snapshot().topic("meals")).isNotNull();
        }
    }
}
