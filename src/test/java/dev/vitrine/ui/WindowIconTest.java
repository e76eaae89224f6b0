package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.ui.frame.WindowIcon;

import javafx.scene.image.Image;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;

import javax.imageio.ImageIO;

/// Installers take the application's icon from a file. `mvn -q test -Dwrite` draws it anew.
@Tag(Generated.WRITES)
class WindowIconTest {
    private static final File FILE = new File("src/main/dist/vitrine.png");
    private static final int SIZE = 512;

    @Test
    void installersHaveTheIconOfTheWindow() throws IOException {
        BufferedImage drawn = pixels(Fx.on(() -> WindowIcon.draw(SIZE)));
        if (Generated.isWriting()) {
            ImageIO.write(drawn, "png", FILE);
        }

        BufferedImage stored = ImageIO.read(FILE);

        assertThat(argb(stored)).isEqualTo(argb(drawn));
    }

    private static BufferedImage pixels(Image image) {
        BufferedImage pixels = new BufferedImage(SIZE, SIZE, BufferedImage.TYPE_INT_ARGB);
        for (int y = 0; y < SIZE; y++) {
            for (int x = 0; x < SIZE; x++) {
                pixels.setRGB(x, y, image.getPixelReader().getArgb(x, y));
            }
        }
        return pixels;
    }

    private static int[] argb(BufferedImage image) {
        return image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    }
}
