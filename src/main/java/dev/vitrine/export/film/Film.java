package dev.vitrine.export.film;

import java.awt.image.BufferedImage;
import java.io.Closeable;
import java.io.IOException;

/// Writes pictures into files, one after the other. After it is closed the files are complete.
public sealed interface Film extends Closeable permits GifFilm, PngFilm {
    /// @param picture has the same size as those before
    /// @param stayMs how long an animation shows it
    void add(BufferedImage picture, int stayMs) throws IOException;
}
