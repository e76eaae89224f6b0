package dev.vitrine.cli.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.paint.Picture;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.imageio.ImageIO;

final class KeptPicturesTest {
    private static final int WHITE = 0xffffffff;
    private static final PictureText TEXT = new PictureText("", List.of(), List.of());

    @TempDir private Path folder;

    @BeforeEach
    void keepOnePicture() throws IOException {
        Picture.write(withLine(0), folder.resolve("1.1.png"));
    }

    /// A black picture with a white line of this length.
    private static BufferedImage withLine(int pixels) {
        BufferedImage picture = new BufferedImage(100, 50, BufferedImage.TYPE_INT_RGB);
        for (int x = 0; x < pixels; x++) {
            picture.setRGB(x, 40, WHITE);
        }
        return picture;
    }

    private KeptPictures compared(String name, BufferedImage actual) {
        KeptPictures kept = new KeptPictures(folder, false);
        kept.compare(new Screenshot(name, actual, TEXT, null));
        return kept;
    }

    @Test
    void differenceIsWrittenBesideTheKeptPicture() throws IOException {
        byte[] before = Files.readAllBytes(folder.resolve("1.1.png"));

        assertThat(compared("1.1", withLine(11)).differences())
                .singleElement()
                .asString()
                .contains("1.1.png differs in 11 pixels: see 1.1.difference.png");

        BufferedImage difference = ImageIO.read(folder.resolve("1.1.difference.png").toFile());
        assertThat(difference.getRGB(10, 40)).isEqualTo(WHITE);
        assertThat(difference.getRGB(11, 40)).isNotEqualTo(WHITE);
        assertThat(folder.resolve("1.1.actual.png")).isNotEmptyFile();
        assertThat(folder.resolve("1.1.png")).hasBinaryContent(before);
    }

    @Test
    void fewPixelsAreNoDifference() {
        assertThat(compared("1.1", withLine(10)).differences()).isEmpty();
    }

    @Test
    void onlyTheAreaThatVariesMayDiffer() {
        Box left = new Box(0, 0, 32, 50);
        KeptPictures inside = new KeptPictures(folder, false);
        inside.compare(new Screenshot("1.1", withLine(32), TEXT, left));
        KeptPictures beyond = new KeptPictures(folder, false);
        beyond.compare(new Screenshot("1.1", withLine(64), TEXT, left));

        assertThat(inside.differences()).isEmpty();
        assertThat(inside.summary()).isEqualTo("1 picture, 1 of them without the stage");
        assertThat(beyond.differences()).hasSize(1);
    }

    @Test
    void equalPictureRemovesTheDifferenceOfAnEarlierRun() {
        compared("1.1", withLine(30));

        assertThat(compared("1.1", withLine(0)).differences()).isEmpty();
        assertThat(folder.toFile().list()).containsExactly("1.1.png");
    }

    @Test
    void missingAndLeftOverPicturesDifferButOtherFilesDoNot() throws IOException {
        Picture.write(withLine(0), folder.resolve("title.png"));

        assertThat(compared("1.2-ask", withLine(0)).differences())
                .satisfiesExactly(
                        line -> assertThat(line).contains("1.2-ask.png is missing"),
                        line -> assertThat(line).contains("1.1.png is left over"));
    }

    @Test
    void otherSizeIsNamed() {
        BufferedImage wider = new BufferedImage(120, 50, BufferedImage.TYPE_INT_RGB);

        assertThat(compared("1.1", wider).differences())
                .singleElement()
                .asString()
                .contains("was written with --size 100x50, not 120x50");
    }

    @Test
    void fileThatIsNoPictureIsNamed() throws IOException {
        Files.writeString(folder.resolve("1.1.png"), "text");

        assertThat(compared("1.1", withLine(0)).differences())
                .singleElement()
                .asString()
                .contains("1.1.png is not a picture");
    }

    @Test
    void folderWithoutPicturesIsRejected() {
        assertThatThrownBy(() -> new KeptPictures(folder.resolve("none"), false))
                .hasMessageContaining("there are no pictures in");
    }
}
