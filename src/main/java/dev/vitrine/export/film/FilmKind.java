package dev.vitrine.export.film;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.output.OutputKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file format of a film.
public enum FilmKind {
    GIF(english("Animated GIF"), ".gif"),
    PNG(english("PNG pictures"), ".png");

    private final String labelTemplate;
    private final String ending;

    FilmKind(String labelTemplate, String ending) {
        this.labelTemplate = labelTemplate;
        this.ending = ending;
    }

    public String text() {
        return say(labelTemplate);
    }

    /// The file extension, with the dot.
    public String ending() {
        return ending;
    }

    public OutputKind output() {
        return switch (this) {
            case GIF -> OutputKind.GIF;
            case PNG -> OutputKind.PNG;
        };
    }

    /// @throws IOException when nothing can be written there
    Film open(Path file) throws IOException {
        return switch (this) {
            case GIF -> new GifFilm(Files.newOutputStream(file));
            case PNG -> new PngFilm(file);
        };
    }
}
