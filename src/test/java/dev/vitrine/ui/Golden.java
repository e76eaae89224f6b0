package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.Generated;
import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.PictureDifference;

import javafx.scene.image.Image;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

/// Compares a picture with its golden one by [PictureDifference]. If they differ, the actual
/// picture and the difference are written to `target/golden`. A missing golden fails. `-Dwrite`
/// replaces only the goldens that differ, because each version stays in the repository.
public final class Golden {
    static final Path GOLDENS = Path.of("src/test/resources/golden");
    static final Path ACTUALS = Path.of("target/golden");

    /// Between the pictures of a sheet.
    private static final int GAP = 4;

    private Golden() {}

    public static void check(String name, Image image) throws IOException {
        check(name, Picture.pixels(image));
    }

    public static void check(String name, BufferedImage got) throws IOException {
        assumeSameLetters(name);
        Path golden = GOLDENS.resolve(name + ".png");
        Optional<String> difference = difference(name, golden, got);
        if (difference.isEmpty()) {
            return;
        }
        if (Generated.isWriting()) {
            writeSmall(got, golden);
            return;
        }
        Path actual = ACTUALS.resolve(name + ".actual.png");
        Picture.write(got, actual);
        fail("%s: %s; see %s; %s".formatted(golden, difference.get(), actual, Generated.HINT));
    }

    /// Skips the test on systems that draw and measure letters differently.
    private static void assumeSameLetters(String name) {
        assumeTrue(
                OperatingSystem.current() == OperatingSystem.LINUX,
                "skipped the picture "
                        + name
                        + ": it has the letters of FreeType, which JavaFX uses only on Linux;"
                        + " ExhibitsDataTest compares the drawings as data");
    }

    private static Optional<String> difference(String name, Path golden, BufferedImage got)
            throws IOException {
        if (!Files.exists(golden)) {
            return Optional.of("it is missing");
        }
        BufferedImage expected = ImageIO.read(golden.toFile());
        if (expected.getWidth() != got.getWidth() || expected.getHeight() != got.getHeight()) {
            return Optional.of("the picture has another size");
        }
        PictureDifference difference = PictureDifference.of(expected, got, null);
        if (!difference.isVisible()) {
            return Optional.empty();
        }
        Path out = ACTUALS.resolve(name + ".difference.png");
        Picture.write(difference.picture(), out);
        return Optional.of(difference.pixelsInTile() + " pixels of one tile differ in " + out);
    }

    /// With the strongest compression, for a picture that is committed.
    public static void writeSmall(BufferedImage picture, Path file) throws IOException {
        ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
        ImageWriteParam strongest = writer.getDefaultWriteParam();
        strongest.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        strongest.setCompressionQuality(0);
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
