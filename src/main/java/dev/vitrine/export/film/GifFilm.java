package dev.vitrine.export.film;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.awt.image.IndexColorModel;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOInvalidTreeException;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/// Writes an animated GIF that loops.
///
/// Each frame contains only the changed pixels, with its own palette. Few pixels change between two
/// frames, so hardly any colour is lost, and the other pixels do not flicker.
public final class GifFilm implements Film {
    private static final String FORMAT = "javax_imageio_gif_image_1.0";

    /// A GIF counts in hundredths of a second.
    private static final int TICK_MS = 10;

    /// Netscape's extension: loop forever.
    private static final byte[] FOR_EVER = {1, 0, 0};

    private static final int OPAQUE = 0xff000000;

    private final OutputStream file;
    private final ImageOutputStream out;
    private final ImageWriter writer;

    /// The pixels of the previous picture, 0xAARRGGBB; empty before the first.
    private int[] before = {};

    private CompletableFuture<Void> encoded = CompletableFuture.completedFuture(null);

    public GifFilm(OutputStream to) throws IOException {
        file = new BufferedOutputStream(to);
        out = new MemoryCacheImageOutputStream(file);
        writer = ImageIO.getImageWritersByFormatName("gif").next();
        writer.setOutput(out);
        writer.prepareWriteSequence(null);
    }

    /// Encodes the picture on another core, while the caller draws the next one. The caller must
    /// not change the picture. A failure is thrown by the next call, or by [#close].
    @Override
    public void add(BufferedImage picture, int stayMs) throws IOException {
        awaitEncoded();
        encoded =
                CompletableFuture.runAsync(() -> {
                    try {
                        encode(picture, stayMs);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private void awaitEncoded() throws IOException {
        CompletableFuture<Void> last = encoded;
        encoded = CompletableFuture.completedFuture(null);
        try {
            last.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
    }

    private void encode(BufferedImage picture, int stayMs) throws IOException {
        int width = picture.getWidth();
        int[] pixels =
                picture.getType() == BufferedImage.TYPE_INT_RGB
                        ? (int[])
                                picture.getRaster()
                                        .getDataElements(0, 0, width, picture.getHeight(), null)
                        : picture.getRGB(0, 0, width, picture.getHeight(), null, 0, width);
        Rectangle area = changed(pixels, width, picture.getHeight());
        BufferedImage part = part(pixels, width, area);
        writer.writeToSequence(new IIOImage(part, null, metadata(part, area, stayMs)), null);
        out.flush();
        before = pixels;
    }

    /// The area that changed; one pixel when nothing did.
    private Rectangle changed(int[] pixels, int width, int height) {
        if (before.length == 0) {
            return new Rectangle(0, 0, width, height);
        }
        int left = width;
        int right = 0;
        int top = height;
        int bottom = 0;
        for (int y = 0; y < height; y++) {
            int from = y * width;
            int first = Arrays.mismatch(pixels, from, from + width, before, from, from + width);
            if (first >= 0) {
                int last = width - 1;
                while (pixels[from + last] == before[from + last]) {
                    last--;
                }
                left = Math.min(left, first);
                right = Math.max(right, last);
                top = Math.min(top, y);
                bottom = y;
            }
        }
        return left > right
                ? new Rectangle(0, 0, 1, 1)
                : new Rectangle(left, top, right - left + 1, bottom - top + 1);
    }

    private BufferedImage part(int[] pixels, int width, Rectangle area) {
        int[] news = new int[area.width * area.height];
        int count = 0;
        for (int i = 0; i < news.length; i++) {
            int at = at(i, width, area);
            if (isNew(pixels, at)) {
                news[count++] = pixels[at] & ~OPAQUE;
            }
        }
        FewColors colors = FewColors.of(Arrays.copyOf(news, count));
        IndexColorModel model = colors.model();
        BufferedImage part =
                new BufferedImage(area.width, area.height, BufferedImage.TYPE_BYTE_INDEXED, model);
        byte[] indexes = ((DataBufferByte) part.getRaster().getDataBuffer()).getData();
        for (int i = 0; i < indexes.length; i++) {
            int at = at(i, width, area);
            indexes[i] =
                    isNew(pixels, at)
                            ? colors.indexOf(pixels[at] & ~OPAQUE)
                            : (byte) FewColors.NONE;
        }
        return part;
    }

    private static int at(int inArea, int width, Rectangle area) {
        return (area.y + inArea / area.width) * width + area.x + inArea % area.width;
    }

    private boolean isNew(int[] pixels, int at) {
        return before.length == 0 || pixels[at] != before[at];
    }

    private IIOMetadata metadata(BufferedImage part, Rectangle area, int stayMs)
            throws IIOInvalidTreeException {
        IIOMetadata metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(part), null);
        IIOMetadataNode root = new IIOMetadataNode(FORMAT);
        IIOMetadataNode place = new IIOMetadataNode("ImageDescriptor");
        place.setAttribute("imageLeftPosition", Integer.toString(area.x));
        place.setAttribute("imageTopPosition", Integer.toString(area.y));
        place.setAttribute("imageWidth", Integer.toString(area.width));
        place.setAttribute("imageHeight", Integer.toString(area.height));
        place.setAttribute("interlaceFlag", "FALSE");
        root.appendChild(place);
        IIOMetadataNode control = new IIOMetadataNode("GraphicControlExtension");
        control.setAttribute("disposalMethod", "doNotDispose");
        control.setAttribute("userInputFlag", "FALSE");
        control.setAttribute("transparentColorFlag", "TRUE");
        control.setAttribute("transparentColorIndex", Integer.toString(FewColors.NONE));
        control.setAttribute("delayTime", Integer.toString(stayMs / TICK_MS));
        root.appendChild(control);
        if (before.length == 0) {
            IIOMetadataNode again = new IIOMetadataNode("ApplicationExtension");
            again.setAttribute("applicationID", "NETSCAPE");
            again.setAttribute("authenticationCode", "2.0");
            again.setUserObject(FOR_EVER);
            IIOMetadataNode extensions = new IIOMetadataNode("ApplicationExtensions");
            extensions.appendChild(again);
            root.appendChild(extensions);
        }
        metadata.mergeTree(FORMAT, root);
        return metadata;
    }

    @Override
    public void close() throws IOException {
        try (file;
                out) {
            awaitEncoded();
            writer.endWriteSequence();
        } finally {
            writer.dispose();
        }
    }
}
