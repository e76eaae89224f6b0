package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.AnswerSheet.Solution;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// `answers --course`, and its table in a spreadsheet.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class CourseCheckTest {
    private static final String LESSON =
            """
            { "title": "Own", "summary": "Questions.", "watchFor": "Nothing.",
              "topology": { "brokers": 1,
                "topics": [{ "name": "orders", "partitions": 2, "replicationFactor": 1 }] },
              "chapters": [{ "title": "One", "steps": [
                { "ask": { "question": "Is broker {leader(orders-0)} up?", "choices": [
                    { "answer": "No.", "rightIf": "not up(1)" },
                    { "answer": "Yes.", "rightIf": "up(1)" } ] },
                  "expect": [{ "fact": "It runs.", "now": "up(1)" }] },
                { "ask": { "question": "How many?", "number": "partitions(orders)" },
                  "expect": [{ "fact": "It runs.", "now": "up(1)" }] },
                { "ask": { "question": "Who leads?", "broker": "leader(orders-0)" },
                  "expect": [{ "fact": "It runs.", "now": "up(1)" }] }] }] }
            """;

    private static final String CHALLENGE =
            """
            { "title": "Grow", "summary": "Three partitions.", "watchFor": "Nothing.",
              "topology": { "brokers": 1,
                "topics": [{ "name": "orders", "partitions": 1, "replicationFactor": 1 }] },
              "challenge": {
                "mayChange": [{ "topic": "orders", "setting": "partitions", "values": [2, 3] }],
                "hints": ["Count."], "about": "Counts the partitions.",
                "test": [{ "narrate": "Count.",
                  "expect": [{ "fact": "Three or more.", "now": "partitions(orders) >= 3" }] }],
                "solution": { "orders partitions": 3 } } }
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    @BeforeEach
    void writeCourse() throws IOException {
        Files.createDirectories(folder.resolve("in"));
        Path german = Files.createDirectories(folder.resolve("course/de"));
        Files.writeString(german.resolveSibling("own.json"), LESSON);
        Files.writeString(german.resolveSibling("grow.json"), CHALLENGE);
        Files.writeString(
                german.resolveSibling("course.json"),
                """
                { "parts": [{ "title": "Week 1", "about": "All.", "lessons": ["own", "grow"] }] }
                """);
        Files.writeString(
                german.resolve("own.json"), "{ \"How many?\": \"Wie viele?\", \"Yes.\": \"Ja.\" }");
    }

    private void handIn(String name, List<Solution> solutions, Entry... answers)
            throws IOException {
        var sheet =
                new AnswerSheet(name, "", null, List.of(answers), List.of(), solutions, List.of());
        Files.writeString(folder.resolve("in").resolve(AnswerSheet.fileName(name)), sheet.write());
    }

    /// @return the rows of the table, without their paths
    private List<String> check(Path course) throws IOException {
        Path csv = folder.resolve("class.csv");
        int code =
                VitrineCommand.run(
                        new PrintWriter(out, true),
                        new PrintWriter(err, true),
                        "answers",
                        folder.resolve("in").toString(),
                        "--course",
                        course.toString(),
                        "--csv",
                        csv.toString());
        assertThat(code).as(err.toString()).isZero();
        return Files.readAllLines(csv).stream()
                .map(row -> row.replace(';', ','))
                .map(row -> row.substring(0, row.lastIndexOf(',')))
                .toList();
    }

    @Test
    void judgesAnswersByTheCourseAndNotByTheFile() throws IOException {
        Entry two = new Entry("own", "1.2", "How many?", "2", true);
        handIn(
                "Edited",
                List.of(),
                new Entry("own", "1.1", "Is broker 1 up?", "No.", 2, true),
                new Entry("own", "1.2", "How many?", "5", true));
        handIn(
                "Older",
                List.of(),
                new Entry("own", "1.1", "Wie viele?", "2", true),
                new Entry("own", "1.2", "Is broker 1 up?", "Ja.", true),
                new Entry("own", "1.3", "Who leads?", "Broker 1", true));
        handIn("Repeats", List.of(), two, two, new Entry("other", "1.1", "What?", "1", true));
        handIn("Typo", List.of(), new Entry("own", "1.1", "Is it upp?", "Yess.", 2, true));

        assertThat(check(folder.resolve("course")))
                .endsWith(
                        "Edited,,0,2,0,0,0,0,2,2,0",
                        "Older,,2,2,0,0,0,1,0,2,2",
                        "Repeats,,1,1,0,0,0,2,0,1,1",
                        "Typo,,1,1,0,0,0,0,0,1,1");
        assertThat(out.toString())
                .contains(
                        "answers-Edited.json): own 1.2 is wrong, but the file says right.",
                        "Not checked for 1 student: own 1.3: the right answer depends on the run.");
        assertThat(err.toString().lines()).containsExactly("Playing own");
    }

    @Test
    void replaysEachOfferedSolutionOnceForThirtyStudents() throws IOException {
        List<String> partitions = List.of("3", "1", "900");
        for (int student = 0; student < 30; student++) {
            Map<String, String> settings = Map.of("orders partitions", partitions.get(student % 3));
            handIn("S" + (10 + student), List.of(new Solution("grow", settings)));
        }

        assertThat(check(folder.resolve("course")))
                .hasSize(31)
                .endsWith("S37,,0,0,0,1,0,0,0,1", "S38,,0,0,0,0,0,0,1,", "S39,,0,0,0,0,0,1,0,");
        assertThat(err.toString().lines())
                .containsExactly(
                        "Playing grow {orders partitions=3}",
                        "Playing grow",
                        "Playing grow {orders partitions=1}");
    }

    @Test
    void solutionWhoseRunStopsIsNotChecked() throws IOException {
        String inVain = "\"wait\": [{ \"until\": \"not up(1)\" }], \"expect\"";
        Files.writeString(
                folder.resolve("course/grow.json"), CHALLENGE.replace("\"expect\"", inVain));
        handIn("Ann", List.of(new Solution("grow", Map.of("orders partitions", "3"))));

        check(folder.resolve("course"));

        assertThat(out.toString())
                .contains("Not checked for 1 student: grow: its test stopped")
                .doesNotContain("fails its test");
    }

    @Test
    void judgesADiagnosisByItsCase() throws IOException {
        LessonLibrary shipped = LessonLibrary.shipped(LessonLibrary.ENGLISH);
        Lesson lesson = shipped.read(shipped.find("what-is-wrong").orElseThrow()).inCase(8);
        Diagnosis eight = Objects.requireNonNull(lesson.diagnosis());
        String step = "1." + (eight.faultStep() + 1);
        Entry answer = new Entry(lesson.id(), step, "Why?", eight.chosen().cause(), true);
        handIn("A", List.of(), answer.inCase(8));
        handIn("B", List.of(), answer.inCase(7));
        handIn("C", List.of(), answer.inCase(Diagnosis.NUMBER_MAX + 1));

        assertThat(check(shipped.folder()))
                .endsWith(
                        "A,,1,1,0,0,0,0,0,1,8,1", "B,,0,1,0,0,0,0,1,1,7,0", "C,,0,0,0,0,0,1,0,,,");
    }

    @Test
    void libreOfficeKeepsUmlautsAndComputesNoName() throws IOException, InterruptedException {
        Optional<Path> soffice =
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                        .map(each -> new File(each, "soffice"))
                        .filter(File::canExecute)
                        .map(File::toPath)
                        .findFirst();
        assumeTrue(soffice.isPresent(), "LibreOffice (soffice) is not installed");
        List<String> names = List.of("=1+1", "Müller, Jörg");
        for (int i = 0; i < names.size(); i++) {
            Files.writeString(
                    folder.resolve("in/" + i + ".json"),
                    new AnswerSheet(names.get(i), List.of()).write());
        }
        check(folder.resolve("course"));

        Process office =
                new ProcessBuilder(
                                soffice.orElseThrow().toString(),
                                "-env:UserInstallation=" + folder.resolve("profile").toUri(),
                                "--headless",
                                // Without its dialog, it needs the separators and UTF-8 (76).
                                "--infilter=CSV:44/59,34,76",
                                "--convert-to",
                                "fods",
                                "--outdir",
                                folder.toString(),
                                folder.resolve("class.csv").toString())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("office.log").toFile())
                        .start();
        try {
            assertThat(office.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            office.descendants().forEach(ProcessHandle::destroyForcibly);
            office.destroyForcibly();
        }

        assertThat(Files.readString(folder.resolve("class.fods")))
                .contains("<text:p>Müller, Jörg</text:p>", "=1+1</text:p>", "<text:p>name</text:p>")
                .doesNotContain("table:formula");
    }
}
