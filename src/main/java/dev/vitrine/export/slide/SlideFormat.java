package dev.vitrine.export.slide;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.output.OutputKind;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The file formats in which the stage of a step can be exported.
public enum SlideFormat {
    PNG(english("PNG picture"), OutputKind.PNG),
    SVG(english("SVG picture"), OutputKind.SVG),
    GIF(english("Animated GIF"), OutputKind.GIF);

    private final String labelTemplate;
    private final OutputKind output;

    SlideFormat(String labelTemplate, OutputKind output) {
        this.labelTemplate = labelTemplate;
        this.output = output;
    }

    /// The format that matches the file's extension; empty for none.
    public static Optional<SlideFormat> of(Path file) {
        return Stream.of(values())
                .filter(each -> file.toString().toLowerCase(Locale.ROOT).endsWith(each.ending()))
                .findFirst();
    }

    public String text() {
        return say(labelTemplate);
    }

    public OutputKind output() {
        return output;
    }

    /// The file extension, with the dot.
    public String ending() {
        return "." + name().toLowerCase(Locale.ROOT);
    }
}
