package dev.vitrine.support.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.classroom.exercise.ExerciseReport;
import dev.vitrine.classroom.exercise.ProgramCommand;
import dev.vitrine.lesson.file.AnswerSheet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

final class OutputKindTest {
    @TempDir private Path folder;

    private static List<OutputKind> replacing(Path file) {
        return Stream.of(OutputKind.values()).filter(kind -> kind.mayReplace(file)).toList();
    }

    private List<OutputKind> replacing(String name, String text) throws IOException {
        return replacing(Files.writeString(folder.resolve(name), text));
    }

    @Test
    void contentShowsTheKind() throws IOException {
        ExerciseReport report =
                new ExerciseReport("e", new ProgramCommand(List.of("x"), folder), List.of());

        assertThat(replacing(Path.of("scenarios/template.json")))
                .containsExactly(OutputKind.LESSON);
        assertThat(replacing(Path.of("src/test/resources/released/run.vitrine")))
                .containsExactly(OutputKind.RECORDING);
        assertThat(replacing(Path.of("assets/manual/time-bar.png")))
                .containsExactly(OutputKind.PNG);
        assertThat(replacing(Path.of("assets/failover.gif"))).containsExactly(OutputKind.GIF);
        assertThat(replacing("a.csv", new AnswerSheet("Ann", List.of()).write()))
                .containsExactly(OutputKind.ANSWERS);
        assertThat(replacing("a", report.json())).containsExactly(OutputKind.JSON_REPORT);
        assertThat(replacing("a", report.xml())).containsExactly(OutputKind.XML_REPORT);
    }

    @Test
    void endingCountsOnlyForAPlainText() throws IOException {
        assertThat(replacing("CLASS.CSV", "a;b\n")).containsExactly(OutputKind.TABLE);
        assertThat(replacing("class.csv", "PK\3\4")).isEmpty();
        assertThat(replacing("notes.txt", "a;b\n")).isEmpty();
        assertThat(replacing(Path.of("scenarios/course.json"))).isEmpty();
        assertThat(replacing(Path.of("scenarios/schema.json"))).isEmpty();
    }

    @Test
    void otherPackedFileIsNoRecording() throws IOException {
        Path file = folder.resolve("backup.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write('x');
        }
        assertThat(replacing(file)).isEmpty();
    }

    @Test
    void emptyOrMissingFileHasNothingToLose() throws IOException {
        assertThat(replacing("empty", "")).containsExactly(OutputKind.values());
        assertThat(replacing(folder.resolve("new"))).containsExactly(OutputKind.values());
    }
}
