package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

@Tag("slow")
final class ExportPictureTest {
    private static final String TRANSFER =
            """
            {"title": "A <transfer>", "summary": "Two topics.", "watchFor": "The logs.",
             "topology": {"brokers": 1, "topics": [{"name": "debits"}, {"name": "credits"}],
               "producers": [{"name": "bank", "topic": "debits", "transactionalId": "bank"}]},
             "chapters": [{"title": "One", "steps": [{
               "act": [{"beginTransaction": "bank"},
                 {"send": {"producer": "bank", "value": "Ann"}},
                 {"send": {"producer": "bank", "topic": "credits", "value": "Ben"}},
                 {"settle": "all"}, {"abortTransaction": "bank"}],
               "expect": [{"fact": "Both are aborted.",
                 "eventually": "aborted(debits) == 1 and aborted(credits) == 1"}],
               "explain": "[Both](aborted) are gone."}]}]}
            """;

    @TempDir Path folder;
    private final StringWriter said = new StringWriter();

    private int export(String lesson, String step, String name) throws IOException {
        Path file = Files.writeString(folder.resolve("transfer.json"), lesson);
        PrintWriter out = new PrintWriter(said, true);
        return VitrineCommand.run(
                out,
                out,
                "export",
                file.toString(),
                "--language",
                "en",
                "--step",
                step,
                "--picture",
                folder.resolve(name).toString());
    }

    @Test
    void aTransactionToTwoTopicsHasItsRecordsAndSigns() throws IOException {
        assertThat(export(TRANSFER, "1.1", "slide.svg")).as("%s", said).isZero();
        assertThat(folder.resolve("slide.svg"))
                .content(StandardCharsets.UTF_8)
                .contains(">Ann<", ">Ben<", ">aborted")
                .doesNotContain("<transfer>", "are gone");
    }

    @Test
    void aGifMoves() throws IOException {
        assertThat(export(TRANSFER, "1.1", "slide.GIF")).as("%s", said).isZero();
        try (ImageInputStream in =
                ImageIO.createImageInputStream(folder.resolve("slide.GIF").toFile())) {
            ImageReader reader = ImageIO.getImageReaders(in).next();
            reader.setInput(in);
            int changed = 0;
            for (int i = 0; i < reader.getNumImages(true); i++) {
                changed += reader.getWidth(i) > 1 ? 1 : 0;
            }
            assertThat(changed).isGreaterThan(10);
        }
    }

    @Test
    void aRecordingIsAFilmAndNoStillPicture() throws IOException {
        PrintWriter out = new PrintWriter(said, true);
        String run = "src/test/resources/released/run-11.vitrine";
        Path gif = folder.resolve("run.gif");
        Path png = folder.resolve("run.png");

        assertThat(VitrineCommand.run(out, out, "export", run, "--picture", "" + gif, "--to", "1"))
                .as("%s", said)
                .isZero();
        assertThat(ImageIO.read(gif.toFile()).getWidth()).isEqualTo(1_280);
        assertThat(VitrineCommand.run(out, out, "export", run, "--picture", "" + png)).isNotZero();
        assertThat(said.toString()).contains("its picture is a film");
        assertThat(png).doesNotExist();
    }

    @Test
    void eachMistakeIsNamedAndNothingIsWritten() throws IOException {
        assertThat(export(TRANSFER, "3", "slide.png")).isNotZero();
        assertThat(export(TRANSFER, "1.1", "slide.jpg")).isNotZero();
        assertThat(
                        export(
                                TRANSFER.replace("eventually", "now").replace("== 1", "== 2"),
                                "1.1",
                                "slide.png"))
                .isNotZero();
        assertThat(said.toString())
                .contains(
                        "the lesson has 1.1",
                        ".png, .svg or .gif",
                        "does not hold: Both are aborted");
        assertThat(folder).isDirectoryNotContaining("glob:**/slide.*");
    }
}
