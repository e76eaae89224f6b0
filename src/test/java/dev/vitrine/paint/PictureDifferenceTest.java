package dev.vitrine.paint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.shapes.Box;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.awt.image.BufferedImage;
import java.util.stream.IntStream;

class PictureDifferenceTest {
    private static final int WHITE = 0xffffff;

    /// A black picture of two tiles, with pixels of a colour in its first row.
    private static BufferedImage picture(int fromX, int pixels, int rgb) {
        BufferedImage picture = new BufferedImage(64, 32, BufferedImage.TYPE_INT_RGB);
        for (int x = fromX; x < fromX + pixels; x++) {
            picture.setRGB(x, 0, rgb);
        }
        return picture;
    }

    private static BufferedImage black() {
        return picture(0, 0, 0);
    }

    private static boolean differ(BufferedImage one, BufferedImage other) {
        return PictureDifference.of(one, other, null).isVisible();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"red, 16", "green, 8", "blue, 0"})
    void aDifferenceInOneChannelCounts(String channel, int shift) {
        assertThat(differ(black(), picture(0, 32, 9 << shift))).as(channel).isTrue();
        assertThat(differ(picture(0, 32, 9 << shift), black())).as(channel).isTrue();
        assertThat(differ(black(), picture(0, 32, 8 << shift))).as(channel).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                BufferedImage.TYPE_3BYTE_BGR,
                BufferedImage.TYPE_4BYTE_ABGR,
                BufferedImage.TYPE_INT_ARGB
            })
    void theTypeOfAPictureDoesNotCount(int type) {
        BufferedImage kept = new BufferedImage(64, 32, type);
        IntStream.range(0, 32).forEach(x -> kept.setRGB(x, 0, 0xff2080e0));

        assertThat(differ(kept, picture(0, 32, 0x2080e0))).isFalse();
        assertThat(differ(kept, picture(0, 32, 0xe08020))).as("red and blue swapped").isTrue();
    }

    @Test
    void elevenPixelsInOneTileCount() {
        assertThat(differ(black(), picture(0, 11, WHITE))).isTrue();
        assertThat(differ(black(), picture(22, 20, WHITE))).as("ten in each tile").isFalse();
    }

    @Test
    void neighbouringTilesGetOneFrameOnTheNewPicture() {
        BufferedImage old = new BufferedImage(160, 96, BufferedImage.TYPE_INT_RGB);
        BufferedImage changed = new BufferedImage(160, 96, BufferedImage.TYPE_INT_RGB);
        old.setRGB(150, 5, 0x123456);
        changed.setRGB(150, 5, 0x123456);
        IntStream.range(50, 80).forEach(x -> changed.setRGB(x, 40, 0x00ff00));

        BufferedImage framed = PictureDifference.of(old, changed, null).picture();

        assertThat(framed.getRGB(150, 5)).isEqualTo(0xff123456);
        assertThat(framed.getRGB(60, 40)).isEqualTo(0xff00ff00);
        assertThat(IntStream.range(0, 160).filter(x -> framed.getRGB(x, 40) == 0xffff00ff))
                .containsExactly(26, 27, 28, 99, 100, 101);
    }

    @Test
    void onlyTheIgnoredAreaMayDiffer() {
        PictureDifference difference =
                PictureDifference.of(black(), picture(0, 32, WHITE), new Box(0, 0, 20, 1));

        assertThat(difference.pixels()).isEqualTo(12);
    }
}
