package dev.vitrine.paint;

import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawingSource;

import javafx.scene.image.Image;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/// Renders still images and writes them as PNG, with or without a display.
public final class Picture {
    private Picture() {}

    /// Renders a snapshot. Call it on the JavaFX thread; it needs no window.
    ///
    /// @param width of the drawing at 100 %
    /// @param scale image pixels per pixel of the drawing
    public static WritableImage of(
            DrawingSource source,
            Snapshot snapshot,
            long nowMs,
            @Nullable Subject selection,
            Theme theme,
            double width,
            double height,
            double scale) {
        return new OffscreenRenderer(source, selection, theme, width, height, scale)
                .picture(snapshot, nowMs);
    }

    /// Copies an opaque JavaFX image into an AWT image, whose pixels are stored as 0xAARRGGBB.
    /// JavaFX keeps them premultiplied, and reading them so needs no conversion.
    public static BufferedImage pixels(Image image) {
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        BufferedImage pixels = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        int[] data = ((DataBufferInt) pixels.getRaster().getDataBuffer()).getData();
        image.getPixelReader()
                .getPixels(
                        0, 0, width, height, PixelFormat.getIntArgbPreInstance(), data, 0, width);
        return pixels;
    }

    /// Writes an image as PNG, and creates missing parent folders.
    ///
    /// @throws IOException when the file cannot be written
    public static void write(Image image, Path file) throws IOException {
        write(pixels(image), file);
    }

    /// Writes an AWT image as PNG, like [#write(Image, Path)].
    public static void write(BufferedImage image, Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        WholeFile.write(file, out -> write(image, out));
    }

    /// Writes a picture as PNG. It encodes in memory first, because `ImageIO` hides the reason of a
    /// failed write, and would use a temporary file.
    public static void write(BufferedImage image, OutputStream out) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream encoded = new MemoryCacheImageOutputStream(bytes)) {
            if (!ImageIO.write(image, "png", encoded)) {
                throw new IOException("this Java cannot write PNG files");
            }
        }
        bytes.writeTo(out);
    }
}
