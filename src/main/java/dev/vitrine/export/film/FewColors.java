package dev.vitrine.export.film;

import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.util.Arrays;

/// Reduces a picture to at most 255 colours and a transparent one.
///
/// Colours are chosen one by one. The next one is always the colour with the largest error: its
/// distance from the nearest chosen colour, times the pixels that have it. So flat fills and
/// letters keep their exact colours, and only the edges of shapes are approximated. There is no
/// dithering.
final class FewColors {
    /// A GIF palette has 256 entries, and one is reserved for transparency.
    private static final int CHOSEN_MAX = 255;

    /// The index of the transparent colour.
    static final int NONE = CHOSEN_MAX;

    /// A picture's colours in ascending order, 0xRRGGBB.
    private final int[] colors;

    private final int[] nearest;
    private final int[] chosen;

    private FewColors(int[] colors, int[] nearest, int[] chosen) {
        this.colors = colors;
        this.nearest = nearest;
        this.chosen = chosen;
    }

    /// @param pixels 0xRRGGBB, in any order
    static FewColors of(int[] pixels) {
        int[] sorted = pixels.clone();
        Arrays.sort(sorted);
        int[] colors = new int[sorted.length];
        int[] counts = new int[sorted.length];
        int size = 0;
        for (int color : sorted) {
            if (size == 0 || colors[size - 1] != color) {
                colors[size++] = color;
            }
            counts[size - 1]++;
        }
        return choose(Arrays.copyOf(colors, size), counts);
    }

    private static FewColors choose(int[] colors, int[] counts) {
        int[] nearest = new int[colors.length];
        long[] distance = new long[colors.length];
        Arrays.fill(distance, Integer.MAX_VALUE);
        int[] chosen = new int[Math.min(CHOSEN_MAX, colors.length)];
        for (int i = 0; i < chosen.length; i++) {
            int worst = 0;
            for (int j = 1; j < colors.length; j++) {
                if (distance[j] * counts[j] > distance[worst] * counts[worst]) {
                    worst = j;
                }
            }
            chosen[i] = colors[worst];
            for (int j = 0; j < colors.length; j++) {
                long from = distance(colors[j], chosen[i]);
                if (from < distance[j]) {
                    distance[j] = from;
                    nearest[j] = i;
                }
            }
        }
        return new FewColors(colors, nearest, chosen);
    }

    private static long distance(int one, int other) {
        long red = (long) (one >> 16 & 0xff) - (other >> 16 & 0xff);
        long green = (long) (one >> 8 & 0xff) - (other >> 8 & 0xff);
        long blue = (long) (one & 0xff) - (other & 0xff);
        return red * red + green * green + blue * blue;
    }

    /// Returns the palette index of the chosen colour that is nearest to a colour of the picture.
    byte indexOf(int color) {
        return (byte) nearest[Arrays.binarySearch(colors, color)];
    }

    IndexColorModel model() {
        int[] all = new int[CHOSEN_MAX + 1];
        System.arraycopy(chosen, 0, all, 0, chosen.length);
        return new IndexColorModel(8, all.length, all, 0, false, NONE, DataBuffer.TYPE_BYTE);
    }
}
