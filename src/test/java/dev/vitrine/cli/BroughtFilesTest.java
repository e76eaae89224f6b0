package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Folders and archives as people make them work, or get a message with the cause.
final class BroughtFilesTest {
    private static final String LESSON =
            """
            { "title": "Mine", "summary": "S", "watchFor": "W", "topology": { "brokers": 1 },
              "chapters": [{ "title": "One", "steps": [{ "narrate": "N",
                "expect": [{ "fact": "It runs.", "now": "up(1)" }] }] }] }
            """;

    private final StringWriter text = new StringWriter();
    private final Map<String, String> files = new TreeMap<>();

    @TempDir private Path folder;

    private static String course(String id) {
        return "{ \"parts\": [{ \"title\": \"T\", \"about\": \"A\", \"lessons\": [\""
                + id
                + "\"] }] }";
    }

    private int run(String... args) {
        text.getBuffer().setLength(0);
        PrintWriter out = new PrintWriter(text, true);
        return VitrineCommand.run(out, out, args);
    }

    private Path written() throws IOException {
        Path top = folder.resolve("files");
        for (Map.Entry<String, String> each : files.entrySet()) {
            Path file = top.resolve(each.getKey());
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, each.getValue());
        }
        return top;
    }

    private Path packed() throws IOException {
        Path zip = folder.resolve("files.zip");
        try (ZipOutputStream out =
                new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
            for (Map.Entry<String, String> each : files.entrySet()) {
                out.putNextEntry(new ZipEntry(each.getKey()));
                out.write(each.getValue().getBytes(UTF_8));
            }
        }
        return zip;
    }

    @Test
    void letterCaseDoesNotMatter() throws IOException {
        files.put("c/Course.JSON", course("mine"));
        files.put("c/Exercises/mine.json", LESSON);
        files.put("c/Exercises/DE/Mine.json", "{ \"Mine\": \"Meine\" }");
        files.put("c/Glossary.json", "{ \"outbox\": \"A table.\" }");
        files.put("read me.txt", "Have fun");

        for (Path source : List.of(written(), packed())) {
            assertThat(run("validate", source + "")).as(text.toString()).isZero();
            assertThat(text.toString())
                    .contains("a course of 1 lesson", "a glossary of 1 term", "a translation of 1")
                    .doesNotContain("is in no part");
            LessonLibrary course = OwnCourse.open(source, LessonLibrary.shipped("de"));
            assertThat(course.read(course.files().getFirst()).title()).isEqualTo("Meine");
        }
    }

    @ParameterizedTest
    @CsvSource({"welcome, welcome.json", "\u00FCbung, u\u0308bung.json"})
    void lessonIsFoundAmongManyPictures(String id, String name) throws IOException {
        files.put("course.json", course(id));
        files.put(name, LESSON);
        for (int i = 0; i < 520; i++) {
            files.put("img" + i + ".png", "");
        }

        assertThat(run("validate", written() + "")).as(text.toString()).isZero();
        assertThat(text.toString()).contains("a lesson of 1 chapter");
    }

    @Test
    void filesThatNoLessonNeedsCountAgainstNoLimit() throws IOException {
        files.put("course.json", course("mine"));
        files.put("mine.json", LESSON);
        files.put("mine/video.mp4", " ".repeat(50_000_001));
        files.put("Notes: week 1.txt", "");
        for (int i = 0; i < 5_200; i++) {
            files.put(".git/" + i, "");
        }

        assertThat(run("validate", packed() + "")).as(text.toString()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"course.json.txt", "course (1).json"})
    void renamedCourseFileIsNamed(String name) throws IOException {
        files.put("c/" + name, course("first-record"));

        for (Path source : List.of(written(), packed())) {
            assertThat(run("validate", source + "")).isEqualTo(ExitCodes.FAILED);
            assertThat(text.toString()).contains("has no course.json, but \"" + name + "\"");
        }
    }

    @Test
    void archiveWithTwoCoursesIsRejected() throws IOException {
        files.put("2025/course.json", course("first-record"));
        files.put("2026/course.json", course("same-key"));

        assertThat(run("validate", packed() + "")).isEqualTo(ExitCodes.FAILED);
        assertThat(text.toString()).contains("several courses, in \"2025\" and \"2026\"");
    }

    @ParameterizedTest
    @CsvSource({
        "<!DOCTYPE html><title>Log in</title>, this is a web page",
        "'', this is no ZIP archive",
        "PK\3\4half, the archive is incomplete"
    })
    void failedDownloadIsExplained(String content, String cause) throws IOException {
        Path zip = Files.writeString(folder.resolve("kafka.zip"), content);

        assertThat(run("validate", zip + "")).isEqualTo(ExitCodes.FAILED);
        assertThat(text.toString()).startsWith("kafka.zip: " + cause);
    }

    @Test
    void answersAreReadFromTheArchiveOfALearningPlatform() throws IOException {
        files.put(
                "Ann_1/answers.json", "{ \"name\": \"Ann\", \"course\": \"a\", \"answers\": [] }");
        files.put(
                "Ben: 2/answers.json", "{ \"name\": \"Ben\", \"course\": \"b\", \"answers\": [] }");
        files.put("Cem_3/work.pdf", "%PDF-1.4");
        files.put("__MACOSX/Ann_1/._answers.json", "x");
        Path zip = packed();
        Path csv = folder.resolve("class.csv");

        assertThat(run("answers", zip + "", "--csv", csv + "")).isEqualTo(ExitCodes.FAILED);

        assertThat(text.toString())
                .contains("Answers of 2 students", "from several courses: a, b.")
                .containsOnlyOnce("Left out: ")
                .contains("(in " + zip.resolve("Cem_3") + ")");
        assertThat(csv)
                .content(UTF_8)
                .contains("…/files.zip/Ann_1/answers.json".replace('/', File.separatorChar));
    }

    @Test
    void exerciseOfACourseIsFound() throws IOException {
        files.put("course.json", course("task"));
        files.put("task.json", Files.readString(Path.of("scenarios/exercises/send-orders.json")));
        files.put("task/start.py", "pass");
        files.put("task/._start.py", "x");
        String zip = packed() + "";
        Path starter = folder.resolve("starter");

        assertThat(run("test", "task", "--course", zip)).isEqualTo(ExitCodes.REJECTED);
        assertThat(text.toString()).startsWith("say what starts your program");
        assertThat(run("exercise", "--course", zip)).isZero();
        assertThat(text.toString()).contains("task").doesNotContain("one-bill");
        for (String source : List.of(zip, written() + "")) {
            assertThat(run("exercise", "task", "--course", source, "--starter", starter + ""))
                    .isZero();
            assertThat(text.toString()).containsOnlyOnce("vitrine test task --course \"" + source);
            assertThat(starter.resolve("start.py")).hasContent("pass");
        }
    }

    @Test
    void portIsReadBesideACourse() throws IOException {
        files.put("course.json", course("first-record"));

        assertThat(run("--port", "70000", packed() + "")).isEqualTo(ExitCodes.REJECTED);
        assertThat(text.toString()).startsWith("port 70000 is not possible");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "brokers": 1   | "settings": { "log.dirs": "logs" } | log.dirs cannot be set
                    "brokers": 1   | "settings": { "log.roll.ms": 0 }   | log.roll.ms must be greater
                    "brokers": 1   | "topics": [{ "name": "t" }], "producers": [{ "name": "p", "topic": "t", "settings": { "bootstrap.servers": "127.0.0.1:9092" } }] | name a broker
                    "brokers": 1   | "topics": [{ "name": "t" }], "producers": [{ "name": "p", "topic": "t", "settings": { "bootstrap.servers": "broker 2" } }] | there is no broker 2
                    "narrate": "N" | "act": [{ "configure": { "broker": 1, "setting": "node.id", "value": 7 } }] | node.id cannot be set
                    "narrate": "N" | "act": [{ "configure": { "broker": 1, "setting": "advertised.listeners", "value": "PLAINTEXT://kafka:9092" } }] | advertised.listeners must be
                    """)
    void validateRefusesWhatPlayRefuses(String after, String added, String cause)
            throws IOException {
        files.put("mine.json", LESSON.replace(after, after + ", " + added));

        assertThat(run("validate", written().resolve("mine.json") + ""))
                .isEqualTo(ExitCodes.FAILED);
        assertThat(text.toString()).startsWith("mine.json:").contains(cause);
    }

    @Test
    void documentAndPhotoAreCalledWhatTheyAre() throws IOException {
        Files.writeString(folder.resolve("work.pdf"), "%PDF-1.4\n%\u00E2\u00E3", ISO_8859_1);
        Files.writeString(
                folder.resolve("work.jpg"),
                "\u00FF\u00D8\u00FF" + "x".repeat(2_000_000),
                ISO_8859_1);

        assertThat(run("answers", folder + "")).isEqualTo(ExitCodes.REJECTED);
        assertThat(text.toString())
                .contains("work.pdf: this is a PDF", "work.jpg: this is a picture");
    }
}
