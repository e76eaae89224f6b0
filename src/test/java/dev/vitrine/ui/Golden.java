package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.live.OperatingSystem;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.draw.PictureDifference;

import javafx.scene.image.Image;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

/// Compares a picture with its golden one by [PictureDifference]. If they differ, the actual
/// picture and the difference are written to `target/golden`. A missing golden fails. `mvn test
/// -Dgoldens=write` writes them all anew; look at them before you commit.
public final class Golden {
    static final Path GOLDENS = Path.of("src/test/resources/golden");
    private static final Path ACTUALS = Path.of("target/golden");

    /// Between the pictures of a sheet.
    private static final int GAP = 4;

    /// A TIFF compresses columns of this width. It finds what repeats from one line of text to the
    /// next, so pictures of tables are much smaller than as PNG.
    private static final int COLUMN = 256;

    private Golden() {}

    public static void check(String name, Image image) throws IOException {
        check(name, Picture.pixels(image));
    }

    public static void check(String name, BufferedImage got) throws IOException {
        assumeTrue(
                OperatingSystem.current() == OperatingSystem.LINUX,
                "skipped the picture "
                        + name
                        + ": it has the letters of FreeType, which JavaFX uses only on Linux;"
                        + " ExhibitsDataTest compares the drawings as data");
        Path tiled = GOLDENS.resolve(name + ".tiff");
        Path golden = Files.exists(tiled) ? tiled : GOLDENS.resolve(name + ".png");
        if ("write".equals(System.getProperty("goldens"))) {
            writeSmall(got, golden);
            return;
        }
        Path actual = ACTUALS.resolve(name + ".actual.png");
        if (!Files.exists(golden)) {
            Picture.write(got, actual);
            fail("no golden " + golden + "; the actual picture is " + actual);
        }
        BufferedImage expected = ImageIO.read(golden.toFile());
        if (expected.getWidth() != got.getWidth() || expected.getHeight() != got.getHeight()) {
            Picture.write(got, actual);
            fail(name + " has another size than its golden; see " + actual);
        }
        PictureDifference difference = PictureDifference.of(expected, got, null);
        if (difference.isVisible()) {
            Picture.write(got, actual);
            Path out = ACTUALS.resolve(name + ".difference.png");
            Picture.write(difference.picture(), out);
            fail(
                    "%s: %d pixels of one tile differ from the golden; see %s and %s"
                            .formatted(name, difference.pixelsInTile(), actual, out));
        }
    }

    /// With the strongest compression, because each version stays in the repository.
    private static void writeSmall(BufferedImage picture, Path file) throws IOException {
        boolean isTiled = file.toString().endsWith(".tiff");
        ImageWriter writer = ImageIO.getImageWritersByFormatName(isTiled ? "tiff" : "png").next();
        ImageWriteParam strongest = writer.getDefaultWriteParam();
        strongest.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        if (isTiled) {
            strongest.setCompressionType("ZLib");
            strongest.setTilingMode(ImageWriteParam.MODE_EXPLICIT);
            strongest.setTiling(COLUMN, picture.getHeight(), 0, 0);
        }
        // The two writers count in opposite directions.
        strongest.setCompressionQuality(isTiled ? 1 : 0);
        try (OutputStream bytes = Files.newOutputStream(file);
                ImageOutputStream out = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(null, new IIOImage(picture, null, null), strongest);
        } finally {
            writer.dispose();
        }
    }

    /// Pictures in rows, on one.
    public static BufferedImage sheet(List<List<BufferedImage>> rows) {
        int width =
                rows.stream()
                        .mapToInt(row -> row.stream().mapToInt(each -> each.getWidth() + GAP).sum())
                        .max()
                        .orElse(1);
        int height =
                rows.stream()
                        .mapToInt(row ->
                                row.stream().mapToInt(BufferedImage::getHeight).max().orElse(0)
                                        + GAP)
                        .sum();
        BufferedImage sheet = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        int y = 0;
        for (List<BufferedImage> row : rows) {
            int x = 0;
            int tallest = 0;
            for (BufferedImage each : row) {
                sheet.getRaster().setRect(x, y, each.getRaster());
                x += each.getWidth() + GAP;
                tallest = Math.max(tallest, each.getHeight());
            }
            y += tallest + GAP;
        }
        return sheet;
    }
}
