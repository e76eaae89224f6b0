package dev.vitrine.paint;

import dev.vitrine.picture.shapes.Box;

import org.jspecify.annotations.Nullable;

import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Compares two pictures of the same size, tile by tile. They differ if in one tile more than one
/// pixel in a hundred is off by more than 8 of 255 in a channel. So a single wrong letter counts,
/// however large the pictures are.
///
/// @param picture the second picture, with a frame around each area that differs
/// @param pixels the total number of differing pixels
/// @param pixelsInTile the number of differing pixels in the worst tile
/// @param areas the areas that contain differing pixels
public record PictureDifference(
        BufferedImage picture, int pixels, int pixelsInTile, List<Box> areas) {
    /// The side of a tile, in pixels.
    private static final int TILE = 32;

    private static final int OFF_IN_TILE_MAX = TILE * TILE / 100;
    private static final int CHANNEL_OFF_MAX = 8;

    private static final int RGB = 0xffffff;
    private static final int FRAME_RGB = 0xff00ff;
    private static final int FRAME_WIDTH = 3;

    /// @param ignored an area that may differ; null for none
    public static PictureDifference of(
            BufferedImage one, BufferedImage other, @Nullable Box ignored) {
        return outside(Stream.ofNullable(ignored).toList(), one, other);
    }

    /// @param ignored the areas that may differ
    public static PictureDifference outside(
            List<Box> ignored, BufferedImage one, BufferedImage other) {
        int width = one.getWidth();
        int height = one.getHeight();
        BufferedImage picture = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        int[] first = pixels(one);
        int[] second = pixels(other);
        picture.getRaster().setDataElements(0, 0, width, height, second);
        int columns = Math.ceilDiv(width, TILE);
        int[] tiles = new int[columns * Math.ceilDiv(height, TILE)];
        for (int i = 0; i < first.length; i++) {
            if (((first[i] ^ second[i]) & RGB) != 0
                    && offBy(first[i], second[i]) > CHANNEL_OFF_MAX) {
                int x = i % width;
                int y = i / width;
                tiles[y / TILE * columns + x / TILE] += isIn(ignored, x, y) ? 0 : 1;
            }
        }
        List<Rectangle> areas = areas(tiles, columns);
        areas.forEach(area -> frame(picture, area));
        return new PictureDifference(
                picture,
                Arrays.stream(tiles).sum(),
                Arrays.stream(tiles).max().orElse(0),
                areas.stream()
                        .map(each ->
                                new Box(each.x, each.y, each.width, each.height)
                                        .inset(2 * FRAME_WIDTH))
                        .toList());
    }

    /// Returns the pixels row by row, with the colour in the three low bytes. Copies the raster
    /// directly for the two usual image types, because `getRGB` converts pixel by pixel and takes
    /// longer than drawing the picture.
    private static int[] pixels(BufferedImage image) {
        int width = image.getWidth();
        int height = image.getHeight();
        return switch (image.getType()) {
            case BufferedImage.TYPE_INT_RGB ->
                    (int[]) image.getRaster().getDataElements(0, 0, width, height, null);
            case BufferedImage.TYPE_3BYTE_BGR ->
                    pack((byte[]) image.getRaster().getDataElements(0, 0, width, height, null));
            default -> image.getRGB(0, 0, width, height, null, 0, width);
        };
    }

    /// @param rgb red, green and blue of each pixel
    private static int[] pack(byte[] rgb) {
        int[] pixels = new int[rgb.length / 3];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] =
                    (rgb[3 * i] & 0xff) << 16
                            | (rgb[3 * i + 1] & 0xff) << 8
                            | (rgb[3 * i + 2] & 0xff);
        }
        return pixels;
    }

    private static boolean isIn(List<Box> areas, int x, int y) {
        return areas.stream().anyMatch(each -> each.contains(x, y));
    }

    /// Whether the two pictures count as different.
    public boolean isVisible() {
        return pixelsInTile > OFF_IN_TILE_MAX;
    }

    /// Returns the bounds of the differing tiles, enlarged for a frame. Merges neighbouring tiles
    /// into one area.
    private static List<Rectangle> areas(int[] tiles, int columns) {
        List<Rectangle> areas = new ArrayList<>();
        for (int tile = 0; tile < tiles.length; tile++) {
            if (tiles[tile] > 0) {
                Rectangle area =
                        new Rectangle(tile % columns * TILE, tile / columns * TILE, TILE, TILE);
                area.grow(2 * FRAME_WIDTH, 2 * FRAME_WIDTH);
                List<Rectangle> touched;
                do {
                    touched = areas.stream().filter(area::intersects).toList();
                    touched.forEach(area::add);
                } while (areas.removeAll(touched));
                areas.add(area);
            }
        }
        return areas;
    }

    private static void frame(BufferedImage picture, Rectangle area) {
        Rectangle outer = area.intersection(new Rectangle(picture.getWidth(), picture.getHeight()));
        Rectangle inner = new Rectangle(outer);
        inner.grow(-FRAME_WIDTH, -FRAME_WIDTH);
        for (int y = outer.y; y < outer.y + outer.height; y++) {
            for (int x = outer.x; x < outer.x + outer.width; x++) {
                if (!inner.contains(x, y)) {
                    picture.setRGB(x, y, FRAME_RGB);
                }
            }
        }
    }

    private static int offBy(int one, int other) {
        int most = 0;
        for (int shift = 0; shift <= 16; shift += 8) {
            most = Math.max(most, Math.abs((one >> shift & 0xff) - (other >> shift & 0xff)));
        }
        return most;
    }
}
