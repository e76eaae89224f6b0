package dev.vitrine.ui.film;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Writes an animated GIF for tools outside this package.
public final class GifFile {
    private GifFile() {}

    /// @param stayMs how long each picture is shown
    public static void write(List<BufferedImage> pictures, int stayMs, Path to) throws IOException {
        try (Film film = FilmKind.GIF.open(to, stayMs)) {
            for (BufferedImage picture : pictures) {
                film.add(picture);
            }
        }
    }
}
