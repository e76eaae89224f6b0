package dev.vitrine.cli.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.List;

final class KeptScreenshotsTest {
    private static final int SIZE = 64;
    private static final int WHITE = 0xffffff;
    private static final int BLACK = 0;

    @TempDir private Path kept;
    @TempDir private Path failed;

    private static Screenshot shot(int colour, String sentence) {
        BufferedImage picture = new BufferedImage(SIZE, SIZE, BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < SIZE * SIZE; i++) {
            picture.setRGB(i % SIZE, i / SIZE, colour);
        }
        PictureText text = new PictureText("the window", List.of(sentence), List.of());
        return new Screenshot("kill", picture, text, null);
    }

    private void compare(Screenshot shot, boolean comparesPixels) {
        KeptScreenshots.compare(shot, kept, failed, comparesPixels, false);
    }

    private void accept(Screenshot shot) {
        KeptScreenshots.compare(shot, kept, failed, true, true);
    }

    @Test
    void aNewScreenshotFailsUntilItIsAccepted() {
        Screenshot first = shot(WHITE, "Broker 2 leads.");

        assertThatThrownBy(() -> compare(first, true))
                .hasMessageContainingAll("missing", "-Dwrite");
        assertThat(failed.resolve("kill.actual.png")).exists();
        assertThat(kept).isEmptyDirectory();

        accept(first);
        compare(first, true);
        assertThat(failed).isEmptyDirectory();
    }

    @Test
    void otherPixelsFailWithTheReportOfPlay() {
        accept(shot(WHITE, "Broker 2 leads."));

        assertThatThrownBy(() -> compare(shot(BLACK, "Broker 3 leads."), true))
                .hasMessageContainingAll("pixels", "kept: Broker 2 leads.", "kill.html");
        assertThat(failed.resolve("kill.html"))
                .content()
                .contains("<del>2</del>", "<ins>3</ins>", "Kept at the left, new at the right");
    }

    @Test
    void anotherSystemStillComparesTheText() {
        accept(shot(WHITE, "Broker 2 leads."));

        compare(shot(BLACK, "Broker 2 leads."), false);
        assertThatThrownBy(() -> compare(shot(BLACK, "Broker 3 leads."), false))
                .hasMessageContaining("new:  Broker 3 leads.");
    }
}
