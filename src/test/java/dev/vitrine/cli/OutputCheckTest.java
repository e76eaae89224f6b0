package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// No command replaces a file of another kind than it writes.
@Tag("slow")
final class OutputCheckTest {
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    @BeforeEach
    void writeWork() throws IOException {
        Files.copy(Path.of("scenarios/template.json"), folder.resolve("two.json"));
        Files.copy(Path.of("src/test/resources/released/run.vitrine"), folder.resolve("a.vitrine"));
        Files.copy(folder.resolve("a.vitrine"), folder.resolve("b.vitrine"));
        Files.writeString(folder.resolve("grades.xlsx"), "PK\3\4grades");
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Files.writeString(folder.resolve("ann.json"), "{ \"answers\": [] }");
        Files.writeString(
                folder.resolve("course.json"),
                """
                { "parts": [{ "title": "T", "about": "A", "lessons": ["one-bill"] }] }
                """);
    }

    /// `@` begins the name of a file in the folder.
    private int run(String line) {
        String[] words =
                Stream.of(line.split(" ", -1))
                        .map(word ->
                                word.startsWith("@")
                                        ? folder.resolve(word.substring(1)) + ""
                                        : word)
                        .toArray(String[]::new);
        return VitrineCommand.run(
                new PrintWriter(new StringWriter()), new PrintWriter(err, true), words);
    }

    @ParameterizedTest
    @CsvSource({
        "export one-bill --html @two.json, two.json",
        "export one-bill --html @a.vitrine, a.vitrine",
        "export @a.vitrine --events @b.vitrine, b.vitrine",
        "handout one-bill -o @grades.xlsx, grades.xlsx",
        "answers @ann.json --csv @grades.xlsx, grades.xlsx",
        "compare batching --vary brokers_x --csv @two.json, two.json",
        "play first-record --report @two.json, two.json",
        "test one-bill --report @ann.json -- no-such-program, ann.json",
        "test one-bill --report @pom.xml -- no-such-program, pom.xml"
    })
    void fileOfAnotherKindStays(String line, String name) throws IOException {
        Path file = folder.resolve(name);
        byte[] before = Files.readAllBytes(file);

        assertThat(run(line)).isEqualTo(ExitCodes.REJECTED);

        assertThat(file).hasBinaryContent(before);
        assertThat(err.toString()).startsWith(file + " is not a").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "handout one-bill -o @out",
        "export @course.json --html @out",
        "export @a.vitrine --events @out",
        "answers @ann.json --csv @out"
    })
    void commandReplacesWhatItWrote(String line) {
        assertThat(run(line)).as(err.toString()).isZero();
        assertThat(run(line)).as(err.toString()).isZero();
    }

    @Test
    void courseDoesNotReplaceThePageOfAnotherSite() throws IOException {
        String page = "<!DOCTYPE html><title>Home</title>";
        Path index = Files.writeString(folder.resolve("index.html"), page);

        assertThat(run("export @course.json --html @.")).isEqualTo(ExitCodes.REJECTED);

        assertThat(index).hasContent(page);
        assertThat(folder.resolve("one-bill.html")).doesNotExist();
    }
}
