package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The terminal, the exit code and all reports of `play` agree, however a lesson ends.
final class PlayVerdictTest {
    private static final String LESSON =
            """
            { "title": "Orders", "summary": "A shop.",
              "topology": { "brokers": 1, "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders" }] },
              "chapters": [{ "title": "Orders", "steps": [{
                "act": [{ "send": { "producer": "shop" } }],
                "wait": [{ "for": "the answer", "until": "acknowledged(shop) == 1" }],
                "expect": [{ "fact": "It is stored.", "now": "logEnd(orders-0) == 1" }],
                "explain": "That was soup." }] }] }
            """;
    private static final List<String> REPORTS = List.of("report.json", "report.xml", "report.html");

    /// Has the pictures of the unchanged lesson.
    @TempDir private static Path original;

    @TempDir private Path folder;

    /// The ways in which a lesson can end, each as a change of its file.
    private enum Ending {
        PASSES("", "", ""),
        WRONG_FACT("logEnd(orders-0) == 1", "logEnd(orders-0) == 7", "logEnd(orders-0) is 1"),
        ENDLESS_WAIT("acknowledged(shop) == 1", "acknowledged(shop) == 7", "for the answer"),
        IMPOSSIBLE_ACTION(
                "\"send\": { \"producer\": \"shop\" }",
                "\"fault\": \"hold FETCH replicas(orders-0)->leader(orders-0)\"",
                "hold takes two different ends"),
        INVALID_FILE("\"summary\"", "\"sumary\"", "sumary"),
        HIDDEN_REFERENCE("soup", "[lost](lost)", "Step 1.1 refers to"),
        OTHER_PICTURE("soup", "cake", "1.1.txt differs");

        private final String before;
        private final String after;
        private final String reason;

        Ending(String before, String after, String reason) {
            this.before = before;
            this.after = after;
            this.reason = reason;
        }

        /// Empty if the lesson passes with these options.
        String reason(Options options) {
            return switch (this) {
                case HIDDEN_REFERENCE -> options.check ? reason : OTHER_PICTURE.reason(options);
                case OTHER_PICTURE -> options.compare ? reason : "";
                default -> reason;
            };
        }
    }

    private record Options(boolean check, boolean shots, boolean compare) {
        static final Options NONE = new Options(false, false, false);
    }

    static Stream<Options> allOptions() {
        return Stream.of(0, 1, 2, 3, 4, 5, 6, 7)
                .map(bits -> new Options((bits & 1) != 0, (bits & 2) != 0, (bits & 4) != 0));
    }

    private Path write(Ending ending) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder.resolve("lessons")).resolve(ending + ".json"),
                LESSON.replace(ending.before, ending.after));
    }

    private void keepPictures(String lesson) throws IOException {
        Path pictures = original.resolve("pictures");
        if (!Files.exists(pictures)) {
            Path file = Files.writeString(original.resolve("orders.json"), LESSON);
            assertThat(PlayRun.of(file, "--shots", pictures).exit()).isZero();
        }
        Path kept = Files.createDirectories(folder.resolve("kept").resolve(lesson));
        try (Stream<Path> files = Files.list(pictures)) {
            for (Path each : files.toList()) {
                Files.copy(each, kept.resolve(each.getFileName()));
            }
        }
    }

    private PlayRun play(Path lessons, Options options) {
        List<Object> arguments = new ArrayList<>(List.of(lessons, "--patience", 2));
        REPORTS.forEach(each -> arguments.addAll(List.of("--report", folder.resolve(each))));
        if (options.check) {
            arguments.add("--check");
        }
        if (options.shots) {
            arguments.addAll(List.of("--shots", folder.resolve("shots")));
        }
        if (options.compare) {
            arguments.addAll(List.of("--compare", folder.resolve("kept"), "--text"));
        }
        return PlayRun.of(arguments.toArray());
    }

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(folder.resolve("report.json").toFile());
    }

    /// @param reasons one for each failure
    private void assertAgree(PlayRun run, List<String> reasons) throws IOException {
        boolean passed = reasons.isEmpty();
        String xml = Files.readString(folder.resolve("report.xml"));
        String page = Files.readString(folder.resolve("report.html"));
        String heading = page.replaceAll("(?s).*<h1>(.*?)</h1>.*", "$1");

        assertThat(run.exit()).as("%s", run).isEqualTo(passed ? 0 : ExitCodes.FAILED);
        assertThat(json().get("passed").asBoolean()).isEqualTo(passed);
        assertThat(xml.contains("<failure")).isEqualTo(!passed);
        assertThat(heading).contains(passed ? "passed" : "failed");
        assertThat(heading).doesNotContain(passed ? "failed" : "passed");
        if (passed) {
            assertThat(run.out()).doesNotContainIgnoringCase("failed");
            assertThat(run.err()).isEmpty();
        } else {
            assertThat(run.out()).contains(heading);
        }
        for (String reason : reasons) {
            assertThat(List.of(run.err(), json().toString(), xml, page))
                    .allSatisfy(each -> assertThat(each).contains(reason));
        }
    }

    private void assertAgreeAlone(Ending ending, Options options) throws IOException {
        PlayRun run = play(write(ending), options);
        if (ending == Ending.INVALID_FILE) {
            assertRejected(run, ending.reason);
        } else {
            assertAgree(
                    run,
                    Stream.of(ending.reason(options)).filter(each -> !each.isEmpty()).toList());
        }
    }

    private void assertRejected(PlayRun run, String reason) {
        assertThat(run.exit()).isEqualTo(ExitCodes.REJECTED);
        assertThat(run.err()).contains(reason).hasLineCount(1);
        assertThat(run.out()).doesNotContain("passed");
        REPORTS.forEach(each -> assertThat(folder.resolve(each)).doesNotExist());
    }

    @ParameterizedTest
    @EnumSource(names = {"PASSES", "WRONG_FACT", "IMPOSSIBLE_ACTION", "INVALID_FILE"})
    void withoutOptions(Ending ending) throws IOException {
        assertAgreeAlone(ending, Options.NONE);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("allOptions")
    void eachLessonAlone(Options options) throws IOException {
        keepPictures("");
        for (Ending ending : Ending.values()) {
            assertAgreeAlone(ending, options);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("allOptions")
    void allLessonsInAFolder(Options options) throws IOException {
        for (Ending ending : Ending.values()) {
            write(ending);
            keepPictures(ending.name());
        }

        PlayRun run = play(folder.resolve("lessons"), options);

        assertAgree(
                run,
                Stream.of(Ending.values())
                        .map(each -> each.reason(options))
                        .filter(each -> !each.isEmpty())
                        .toList());
        assertThat(json().get("scenarios")).hasSize(Ending.values().length);
        for (JsonNode lesson : json().get("scenarios")) {
            String id = lesson.get("scenario").asText();
            boolean passed = Ending.valueOf(id).reason(options).isEmpty();
            assertThat(lesson.get("passed").asBoolean()).as(id).isEqualTo(passed);
            assertThat(run.out().split("] " + id, -1)[1].split("\\[\\d/", -1)[0])
                    .contains(passed ? "  ok: " : "  FAILED: ");
            assertThat(folder.resolve("report.xml"))
                    .content()
                    .containsPattern(
                            "name=\"%s\" tests=\"\\d+\" failures=\"%s"
                                    .formatted(id, passed ? "0" : "[1-9]"));
        }
    }

    @Tag("slow")
    @Test
    void picturesWithoutALessonFailEverywhere() throws IOException {
        write(Ending.PASSES);
        keepPictures("PASSES");
        keepPictures("gone");

        assertAgree(
                play(folder.resolve("lessons"), new Options(false, false, true)),
                List.of("gone is left over"));
    }

    /// Linux has a device that is always full.
    private void fillDiskAt(String name) throws IOException {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full));
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.createSymbolicLink(file, full);
    }

    @Tag("slow")
    @Test
    void aFullDiskIsNotBlamedOnTheLesson() throws IOException {
        Path lesson = write(Ending.PASSES);
        Options shots = new Options(false, true, false);
        fillDiskAt("shots/1.1.png");
        fillDiskAt("shots/PASSES/1.1.png");

        PlayRun run = play(folder.resolve("lessons"), shots);

        assertAgree(run, List.of("No space left on device"));
        assertThat(run.out()).doesNotContain("Next: correct", "stopped");
        assertRejected(play(lesson, shots), "No space left on device");
        // JUnit warns of links that leave its folder.
        Files.delete(folder.resolve("shots/1.1.png"));
        Files.delete(folder.resolve("shots/PASSES/1.1.png"));
    }

    @Test
    @Tag("slow")
    void aReportThatCannotBeWrittenLeavesNoOtherThatSaysPassed() throws IOException {
        fillDiskAt("report.html");

        PlayRun run = play(write(Ending.PASSES), Options.NONE);

        Files.delete(folder.resolve("report.html"));
        assertRejected(run, "No space left on device");
    }
}
