package dev.vitrine.ui.still;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// The text form of a screenshot, which is identical on every system. Its file has three parts:
///
/// ```text
/// Vitrine picture: --language en --layout lesson
/// Now the leader of the partition dies.
///
/// Broker 2: killed.
/// ```
///
/// @param options the options of `play` that change the text
/// @param words the lines that the student reads beside the stage
/// @param stage the description of the stage; empty while a diagnosis hides the stage
public record PictureText(String options, List<String> words, List<String> stage) {
    private static final String START = "Vitrine picture: ";

    /// Drops empty lines, and the blanks at the end of a line, as editors do.
    public PictureText {
        words = tidy(words);
        stage = tidy(stage);
    }

    static String optionsOf(String language, LessonScreenshots.Layout layout) {
        return "--language %s --layout %s"
                .formatted(language, layout.name().toLowerCase(Locale.ROOT));
    }

    private static List<String> tidy(List<String> texts) {
        return texts.stream()
                .flatMap(String::lines)
                .map(String::stripTrailing)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /// Empty if the text does not begin with the header of this format.
    public static Optional<PictureText> parse(String text) {
        List<String> lines = text.strip().lines().toList();
        if (lines.isEmpty() || !lines.getFirst().startsWith(START)) {
            return Optional.empty();
        }
        int gap = (int) lines.stream().takeWhile(line -> !line.isBlank()).count();
        return Optional.of(
                new PictureText(
                        lines.getFirst().substring(START.length()).strip(),
                        lines.subList(1, gap),
                        lines.subList(gap, lines.size())));
    }

    /// Returns the file content.
    public String write() {
        return START
                + options
                + "\n"
                + joined(words)
                + (stage.isEmpty() ? "" : "\n" + joined(stage));
    }

    private static String joined(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
