package dev.vitrine.export.film;

import dev.vitrine.paint.Picture;

import java.awt.image.BufferedImage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/// A file for each picture: for `run.png` they are `run-001.png`, `run-002.png` and so on. It never
/// writes over a file.
final class PngFilm implements Film {
    private final Path file;
    private int pictures;

    PngFilm(Path file) {
        this.file = file;
    }

    @Override
    public void add(BufferedImage picture, int stayMs) throws IOException {
        pictures++;
        Path next = file.resolveSibling(name());
        try (OutputStream out =
                new BufferedOutputStream(
                        Files.newOutputStream(next, StandardOpenOption.CREATE_NEW))) {
            Picture.write(picture, out);
        }
    }

    private String name() {
        String name = String.valueOf(file.getFileName());
        String ending = FilmKind.PNG.ending();
        String stem =
                name.endsWith(ending) ? name.substring(0, name.length() - ending.length()) : name;
        return String.format(Locale.ROOT, "%s-%03d%s", stem, pictures, ending);
    }

    @Override
    public void close() {}
}
