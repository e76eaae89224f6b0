package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A suite of picture tests after its lessons were edited, moved or deleted.
final class SuiteEditsTest {
    private static final String LESSON =
            """
            { "title": "Bills", "summary": "A till.",
              "topology": { "brokers": 1, "topics": [{ "name": "bills" }],
                "producers": [{ "name": "till", "topic": "bills" }] },
              "chapters": [%s] }
            """;
    private static final String MORNING = "{ \"narrate\": \"It is morning.\" }";
    private static final String EVENING = "{ \"narrate\": \"It is evening.\" }";
    private static final String SEND =
            """
            { "narrate": "The till sends a bill.", "act": [{ "send": { "producer": "till" } }],
              "wait": [{ "until": "acknowledged(till) == 1" }] }
            """;

    @TempDir private Path folder;

    private Path lessons() {
        return folder.resolve("lessons");
    }

    private Path kept() {
        return folder.resolve("kept");
    }

    /// @param chapters the steps of each
    private Path write(String name, String... chapters) throws IOException {
        Path file = lessons().resolve(name + ".json");
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(
                file,
                LESSON.formatted(
                        Stream.of(chapters)
                                .map("{ \"title\": \"A day\", \"steps\": [%s] }"::formatted)
                                .collect(Collectors.joining(","))));
    }

    private static void assertPasses(Object... arguments) {
        PlayRun run = PlayRun.of(arguments);
        assertThat(run.exit()).as("%s", run).isZero();
    }

    /// The commands of the README, one after the other.
    @Test
    void aChangeFailsWithItsPicturesUntilItIsAccepted() throws IOException {
        Path page = folder.resolve("report.html");
        assertPasses(write("a", MORNING), "--shots", kept());
        String before = address(kept().resolve("1.1.png"));
        Path changed = write("a", EVENING);

        PlayRun run = PlayRun.of(changed, "--compare", kept(), "--report", page);

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.out()).contains("0 of 1 picture matched");
        assertThat(run.err()).contains("kept: It is morning.", "new:  It is evening.");
        String after = address(kept().resolve("1.1.actual.png"));
        assertThat(List.of("alt=\"Kept\" src=\"" + before, "alt=\"New\" src=\"" + after))
                .as("the pictures of the report")
                .map(Files.readString(page)::contains)
                .containsOnly(true);

        assertPasses(changed, "--compare", kept(), "--accept");
        assertThat(kept().resolve("1.1.txt")).content().contains("It is evening.");
    }

    private static String address(Path picture) throws IOException {
        return "data:image/png;base64,"
                + Base64.getEncoder().encodeToString(Files.readAllBytes(picture));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"lesson", "explore"})
    void onlyTheInsertedOrRemovedChapterFailsInPixels(String layout) throws IOException {
        write("a", SEND + "," + EVENING);
        assertPasses(lessons(), "--layout", layout, "--shots", kept());
        Path page = folder.resolve("report.html");
        Object[] compare = {lessons(), "--layout", layout, "--compare", kept(), "--report", page};

        write("a", MORNING, SEND + "," + EVENING);
        PlayRun inserted = PlayRun.of(compare);

        assertThat(inserted.exit()).isEqualTo(1);
        assertThat(inserted.err()).contains("Step 1.1 is new", "It is morning.").hasLineCount(1);
        assertThat(inserted.out())
                .contains("3 of 4 pictures matched", "1.1 to 1.2 are now 2.1 to 2.2");
        assertThat(page).content().contains("Step 1.1 is new", "are now 2.1 to 2.2");

        assertPasses(lessons(), "--layout", layout, "--compare", kept(), "--accept");
        assertPasses(compare);

        write("a", SEND + "," + EVENING);
        PlayRun removed = PlayRun.of(compare);

        assertThat(removed.exit()).isEqualTo(1);
        assertThat(removed.err()).contains("Step 1.1 was removed", "morning").hasLineCount(1);
    }

    @Tag("slow")
    @Test
    void oneLessonUsesItsFolderInTheSuite() throws IOException {
        Path one = write("a", MORNING);
        write("b", MORNING);
        assertPasses(lessons(), "--shots", kept());

        assertPasses(one, "--compare", kept());
        assertPasses(write("a", EVENING), "--compare", kept(), "--accept");
        assertPasses(write("b", EVENING), "--shots", kept());
        assertPasses(write("new", EVENING), "--compare", kept(), "--accept");

        assertThat(kept().toFile().list()).containsExactlyInAnyOrder("a", "b", "new");
        assertPasses(lessons(), "--compare", kept());
    }

    @Tag("slow")
    @Test
    void acceptDeletesOnlyVitrinesFilesOfADeletedLesson() throws IOException {
        Path one = write("a", MORNING);
        Path two = write("b", MORNING);
        Path three = write("c", MORNING);
        Path four = write("d", MORNING);
        assertPasses(lessons(), "--shots", kept());
        Files.writeString(kept().resolve("c/1.2.txt"), "My notes");
        Files.copy(kept().resolve("c/1.1.png"), kept().resolve("c/1.2.png"));
        Files.delete(three);
        Files.delete(four);

        assertPasses(one, two, "--compare", kept(), "--accept");
        assertThat(kept().resolve("d/1.1.png")).as("only a folder is a whole suite").exists();
        assertThat(PlayRun.of(lessons(), "--compare", kept()).exit()).isEqualTo(1);
        assertPasses(lessons(), "--compare", kept(), "--accept");

        assertThat(kept().toFile().list()).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(kept().resolve("c").toFile().list())
                .containsExactlyInAnyOrder("1.2.txt", "1.2.png");
        assertPasses(lessons(), "--compare", kept());
    }

    @Test
    void skippedLessonsAreNamedAndAnEditorsLockFileIsNoLesson() throws IOException {
        for (String name : new String[] {"a", "welcome", "words", "template", "week2/day1/b"}) {
            write(name, MORNING);
        }
        Files.writeString(lessons().resolve(".#a.json"), "me@laptop.4711");
        Files.writeString(lessons().resolve("glossary.json"), "{}");
        Files.writeString(
                Files.createDirectory(lessons().resolve("de")).resolve("a.json"),
                "{ \"Bills\": \"Rechnungen\" }");
        Path json = folder.resolve("report.json");
        Path xml = folder.resolve("report.xml");
        Path page = folder.resolve("report.html");

        PlayRun run = PlayRun.of(lessons(), "--report", json, "--report", xml, "--report", page);

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(run.out().lines().filter(line -> line.startsWith("Skipped "))).hasSize(4);
        for (String text :
                new String[] {
                    run.out(), Files.readString(json), Files.readString(xml), Files.readString(page)
                }) {
            assertThat(text).contains("welcome.json", "words.json", "template.json", "day1");
        }
    }
}
