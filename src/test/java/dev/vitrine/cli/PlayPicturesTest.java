package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.paint.PictureDifference;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import javax.imageio.ImageIO;

/// `play --shots` and `play --compare`. The template names no replicas and shows all labels, so its
/// pictures show where the controller has placed the partition, and which node is the controller.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PlayPicturesTest {
    private static final Path LESSON = Path.of("scenarios", "template.json");
    private static final int WIDTH = 1_280;
    private static final int HEIGHT = 720;

    /// The strip with the texts begins below this.
    private static final int STAGE_BOTTOM = 520;

    @TempDir private static Path kept;
    @TempDir private Path folder;

    private record Run(int exit, String out, String err) {}

    private static Run run(Stream<String> args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit =
                VitrineCommand.run(
                        new PrintWriter(out, true),
                        new PrintWriter(err, true),
                        args.toArray(String[]::new));
        return new Run(exit, out.toString(), err.toString());
    }

    private static Run play(Path lesson, String... options) {
        return run(
                Stream.concat(
                        Stream.of(
                                "play",
                                lesson.toString(),
                                "--size",
                                WIDTH + "x" + HEIGHT,
                                "--theme",
                                "light"),
                        Stream.of(options)));
    }

    private static BufferedImage read(Path file) throws IOException {
        return ImageIO.read(file.toFile());
    }

    private Path copyOfKept() throws IOException {
        Path copy = Files.createDirectory(folder.resolve("kept"));
        for (String name : kept.toFile().list()) {
            Files.copy(kept.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    @BeforeAll
    static void writePictures() {
        Run run = play(LESSON, "--check", "--shots", kept.toString());
        assertThat(run.exit()).as(run.err()).isZero();
    }

    @Test
    void eachWaitForTheStudentHasAPictureOfTheChosenSizeAndTheme() throws IOException {
        assertThat(kept.toFile().list())
                .containsExactlyInAnyOrder(
                        "1.1-before.png",
                        "1.1.png",
                        "1.2-ask.png",
                        "1.2.png",
                        "1.1-before.txt",
                        "1.1.txt",
                        "1.2-ask.txt",
                        "1.2.txt");
        BufferedImage picture = read(kept.resolve("1.1.png"));
        assertThat(picture.getWidth()).isEqualTo(WIDTH);
        assertThat(picture.getHeight()).isEqualTo(HEIGHT);
        assertThat(picture.getRGB(1, HEIGHT - 2)).isEqualTo(0xffffffff);
    }

    @Test
    void secondRunHasTheSamePictures() throws IOException {
        Run run = play(LESSON, "--compare", copyOfKept().toString());

        assertThat(run.err()).isEmpty();
        assertThat(run.exit()).isZero();
        assertThat(run.out()).contains("Compared 4 pictures: no difference.");
    }

    @Test
    void secondRunHasTheSamePanels() {
        assertThat(play(LESSON, "--layout", "explore", "--shots", folder.toString()).exit())
                .isZero();

        Run run = play(LESSON, "--layout", "explore", "--compare", folder.toString());

        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("Compared 4 pictures: no difference.");
    }

    @Test
    void oneChangedLetterFailsItsPictureOnly() throws IOException {
        Path changed = folder.resolve("changed.json");
        Files.writeString(changed, Files.readString(LESSON).replace("other two.", "other twa."));
        Path copy = copyOfKept();
        Path report = folder.resolve("report.json");

        Run run = play(changed, "--compare", copy.toString(), "--report", report.toString());

        assertThat(run.exit()).isEqualTo(1);
        // The answer stands in the question, and in the result.
        assertThat(run.err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("1.2-ask.png differs in"),
                        line -> assertThat(line).endsWith("1.2-ask.txt differs:"),
                        line -> assertThat(line).isEqualTo("  kept: 2: One of the other two."),
                        line -> assertThat(line).isEqualTo("  new:  2: One of the other twa."),
                        line -> assertThat(line).endsWith("1.2-ask.actual.txt."),
                        line -> assertThat(line).contains("1.2.png differs in"),
                        line -> assertThat(line).endsWith("1.2.txt differs:"),
                        line -> assertThat(line).endsWith("right answer: One of the other two."),
                        line -> assertThat(line).endsWith("right answer: One of the other twa."),
                        line -> assertThat(line).endsWith("1.2.actual.txt."));
        assertThat(copy.resolve("1.2.difference.png")).isNotEmptyFile();
        assertThat(Files.readString(report))
                .contains("\"passed\" : false", "\"picture\" : \"1.2.png\"", "1.2-ask.png")
                .doesNotContain("1.1.png");
    }

    @Test
    void languageChangesTheTextsOnTheStage() throws IOException {
        Run run = play(LESSON, "--language", "de", "--shots", folder.toString());

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(
                        PictureDifference.of(
                                        stage(kept.resolve("1.1.png")),
                                        stage(folder.resolve("1.1.png")),
                                        null)
                                .isVisible())
                .isTrue();
    }

    private static BufferedImage stage(Path file) throws IOException {
        return read(file).getSubimage(0, 100, WIDTH, STAGE_BOTTOM - 100);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --size 1280x720               | --size and --theme need --shots or --compare
                    --shots NEW --size large      | --size must be a width and a height such as
                    --shots NEW --size 100x720    | the width in --size must be from 480 to 4096
                    --shots NEW --size 1280x99999 | the height in --size must be from 600 to 4096
                    --shots NEW --theme blue      | --theme
                    --shots NEW --text            | --text needs --compare
                    --layout explore              | --layout needs --shots or --compare
                    --shots NEW --layout wide     | --layout
                    --compare NEW --text          | there are no texts of pictures in
                    --compare NEW                 | there are no pictures in
                    --shots KEPT --compare KEPT   | --shots would overwrite the pictures
                    """)
    void wrongOptionsAreRejectedBeforeTheLessonPlays(String options, String message) {
        Path made = folder.resolve("new");
        Stream<String> args =
                Stream.of(options.split(" "))
                        .map(word -> word.equals("NEW") ? made.toString() : word)
                        .map(word -> word.equals("KEPT") ? kept.toString() : word);

        Run run = run(Stream.concat(Stream.of("play", LESSON.toString()), args));

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.err()).contains(message).hasLineCount(1);
        assertThat(run.out()).isEmpty();
        assertThat(made).doesNotExist();
    }
}
