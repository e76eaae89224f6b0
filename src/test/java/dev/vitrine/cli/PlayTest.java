package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// The command `play`, with the smallest lesson.
@Tag("slow")
final class PlayTest {
    private static final Path LESSON = Path.of("scenarios", "template.json");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    @Test
    void lessonIsPlayedAsTextWithPicturesAndAReport() throws IOException {
        Path report = folder.resolve("made").resolve("report.json");

        Path shots = folder.resolve("shots");

        int exit =
                run(
                        "play",
                        LESSON.toString(),
                        "--headless",
                        "--check",
                        "--shots",
                        shots.toString(),
                        "--report",
                        report.toString());

        assertThat(err.toString()).isEmpty();
        assertThat(exit).isZero();
        assertThat(out.toString())
                .contains("A step begins with one or two sentences")
                .contains("✓ No order is lost.")
                .doesNotContain("✗");
        assertThat(Files.readString(report))
                .contains("\"passed\" : true")
                .doesNotContain("\"holds\" : false");
        assertThat(shots.resolve("1.1.png")).isNotEmptyFile();
        assertThat(shots.resolve("1.2.png")).isNotEmptyFile();
    }

    /// The window of a released version saved this lesson.
    @Test
    void userLessonOfAReleasedVersionIsValidAndPlays() {
        String lesson = "src/test/resources/released/my-lesson.json";
        assertThat(run("validate", lesson)).as(err.toString()).isZero();
        assertThat(run("play", lesson, "--headless", "--check")).as(err.toString()).isZero();
    }

    /// The step sends 100 records, so the first ones have left the stage.
    @Test
    void checkFailsAStepWhoseElementIsHidden() throws IOException {
        Path hidden = folder.resolve("hidden.json");
        Files.writeString(
                hidden,
                Files.readString(LESSON)
                        .replace("\"records\": 10 ", "\"records\": 100 ")
                        .replace("== 10\"", "== 100\""));
        Path report = folder.resolve("report.json");

        int exit = run("play", hidden + "", "--headless", "--check", "--report", report + "");

        assertThat(exit).isEqualTo(1);
        assertThat(Files.readString(report)).contains("\"passed\" : false", "Step 1.1 refers to");
        assertThat(out.toString()).doesNotContain("✗", "Labels on the stage");
        String advice =
                " The log has no such record yet, or too many records for the room. Wait for the"
                        + " record, or name newer or fewer ones.";
        assertThat(err.toString().lines())
                .containsExactly(
                        "Step 1.1 refers to \"records\" (orders-0 0..9), but at 1280x720 the stage"
                                + " does not show it."
                                + advice);
    }

    /// The two records are neighbours.
    @Test
    void checkWarnsOfAnArrowWithoutRoom() throws IOException {
        Path pinned = folder.resolve("pinned.json");
        Files.writeString(
                pinned,
                Files.readString(LESSON)
                        .replace(
                                "[records](orders-0 0..9)",
                                "[records](pin: orders-0 3 -> orders-0 4)"));

        assertThat(run("play", pinned + "", "--headless", "--check")).as(err.toString()).isZero();
        assertThat(out.toString())
                .contains(
                        "warning: In step 1.1 on a projector, the arrow of \"records\" has no"
                                + " room");
    }

    @Test
    void failedFactIsNamedByCheck() throws IOException {
        Path wrong = folder.resolve("wrong.json");
        Files.writeString(
                wrong,
                Files.readString(LESSON)
                        .replace(
                                "\"eventually\": \"lost(orders) == 0\"",
                                "\"now\": \"lost(orders) == 4\""));

        int exit = run("play", wrong + "", "--headless", "--check");

        assertThat(exit).isEqualTo(1);
        assertThat(err.toString().strip())
                .isEqualTo(
                        "Fact 1.2.1 does not hold: \"No order is lost.\""
                                + " means now lost(orders) == 4, but lost(orders) is 0");

        Path report = folder.resolve("report.json");
        assertThat(run("play", wrong + "", "--report", report + "")).isEqualTo(1);
        assertThat(run("play", wrong + "", "--check", "--report", report + "")).isEqualTo(1);
        assertThat(Files.readString(report)).contains("\"passed\" : false");
    }

    @Test
    void rejectedRunLeavesNoOldReport() throws IOException {
        Path report = folder.resolve("report.json");
        for (String command : new String[] {"play", "test"}) {
            Files.writeString(report, "{ \"scenario\" : \"old\", \"passed\" : true }");

            assertThat(run(command, "no-such-lesson", "--report", report + "")).isEqualTo(2);
            assertThat(report).doesNotExist();
        }
    }

    @Test
    void faultThatIsImpossibleWithThePresentBrokersEndsTheLesson() throws IOException {
        Path wrong = folder.resolve("wrong.json");
        Files.writeString(
                wrong,
                """
                {
                  "title": "Alone", "summary": "One broker.", "watchFor": "The broker.",
                  "topology": { "brokers": 1, "topics": [{ "name": "orders" }] },
                  "chapters": [{ "title": "Only one", "steps": [{
                    "act": [{ "fault": "hold FETCH replicas(orders-0)->leader(orders-0)" }]
                  }] }]
                }
                """);

        int exit = run("play", wrong + "", "--headless", "--check");

        assertThat(exit).isEqualTo(1);
        assertThat(err.toString()).startsWith("The lesson stopped: hold takes two different ends");
        assertThat(out.toString()).contains("The lesson stopped: hold takes two different ends");
    }

    @Test
    void solutionIsOnlyForChallengesAndForWhatTheyLetChange() throws IOException {
        Path solution = folder.resolve("solution.json");
        Files.writeString(solution, "{ \"shop ack\": \"all\" }");

        assertThat(run("play", LESSON + "", "--solution", solution + "")).isEqualTo(2);
        assertThat(run("play", "challenge-flood", "--solution", solution + "")).isEqualTo(2);
        assertThat(run("play", "challenge-flood", "--solution", folder + "/none")).isEqualTo(2);
        assertThat(err.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("--solution needs a challenge"),
                        line ->
                                assertThat(line)
                                        .startsWith("solution.json:1:3: ")
                                        .contains("did you mean \"shop acks\"?"),
                        line -> assertThat(line).startsWith("there is no file "));
    }

    @Test
    void unknownLessonIsRejectedInOneSentence() {
        assertThat(run("play", "kill-the-lead", "--headless")).isEqualTo(2);
        assertThat(err.toString().strip())
                .isEqualTo("there is no lesson \"kill-the-lead\"; did you mean kill-the-leader?");
    }

    /// Windows forbids question marks in file names, and every system forbids zero characters.
    @Test
    void invalidFileNameIsRejectedInOneSentence() {
        assertThat(run("play", "who leads\0", "--headless")).isEqualTo(2);
        assertThat(err.toString()).contains("there is no lesson").hasLineCount(1);
    }

    @Test
    void brokenFileIsRejectedWithItsPlace() throws IOException {
        Path broken = folder.resolve("broken.json");
        Files.writeString(broken, "{\n  \"titel\": \"T\"\n}\n");

        assertThat(run("play", broken + "", "--headless")).isEqualTo(2);
        assertThat(err.toString())
                .startsWith("broken.json:2:3: ")
                .contains("title")
                .hasLineCount(1);
        assertThat(run("validate", LESSON + "", broken + "")).isEqualTo(1);
        assertThat(out.toString()).contains("a lesson of 1 chapter, 2 steps and 2 facts");
    }

    @Test
    void brokenCourseIsRejectedWithItsPlace() throws IOException {
        Files.createDirectory(folder.resolve("scenarios"));
        Files.writeString(folder.resolve("scenarios/course.json"), "{ \"part\": [] }");
        System.setProperty("vitrine.home", folder.toString());
        try {
            assertThat(run("lessons")).isEqualTo(2);
        } finally {
            System.clearProperty("vitrine.home");
        }
        assertThat(err.toString()).startsWith("course.json:1:3: ").hasLineCount(1);
    }

    @Test
    void lessonsAreListed() {
        assertThat(run("lessons")).isZero();
        assertThat(out.toString()).contains("kill-the-leader").contains("Kill the leader");
    }

    private int run(String... args) {
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
    }
}
