package dev.vitrine.cli.pictures;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The file `varies.txt` beside the pictures of a lesson. It has the [Variation] of each picture
/// that has one.
///
/// ```text
/// Vitrine picture: what differs from run to run
/// 1.2 thing Producer shop
/// 1.2 numbers
/// 1.2 area 0 50 380 440
/// 1.3 words
/// ```
public final class VariationsFile {
    static final String NAME = "varies.txt";
    private static final String START = "Vitrine picture: what differs from run to run";
    private static final int BYTES_MAX = 1_000_000;
    private static final Pattern LINE =
            Pattern.compile(
                    "(\\S+) (?:thing (.+)|(numbers|words)|area (-?\\d{1,5}) (-?\\d{1,5}) (\\d{1,5})"
                            + " (\\d{1,5}))");

    private VariationsFile() {}

    /// By the names of the pictures; empty without a file of Vitrine's.
    ///
    /// @throws CommandException if the file has a mistake
    public static SortedMap<String, Variation> read(Path folder) {
        Path file = folder.resolve(NAME);
        return PictureTextFile.isOwn(file)
                ? parse(file.toString(), JsonFile.text(file, BYTES_MAX))
                : new TreeMap<>();
    }

    static SortedMap<String, Variation> parse(String source, String text) {
        SortedMap<String, Variation> all = new TreeMap<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = LINE.matcher(lines.get(i));
            if (line.matches()) {
                all.merge(line.group(1), of(line), Variation::and);
            } else if (!lines.get(i).isEmpty() && !lines.get(i).equals(START)) {
                throw new CommandException(
                        "%s, line %s: after the name of a picture must come thing, numbers, words or area"
                                .formatted(source, i + 1));
            }
        }
        return all;
    }

    private static Variation of(Matcher line) {
        return new Variation(
                new TreeSet<>(Stream.ofNullable(line.group(2)).toList()),
                line.group(3) == null
                        ? Variation.Words.SAME
                        : line.group(3).equals("numbers")
                                ? Variation.Words.NUMBERS
                                : Variation.Words.ALL,
                line.group(4) == null
                        ? List.of()
                        : List.of(
                                new Box(
                                        Double.parseDouble(line.group(4)),
                                        Double.parseDouble(line.group(5)),
                                        Double.parseDouble(line.group(6)),
                                        Double.parseDouble(line.group(7)))));
    }

    /// Deletes the file if nothing varies, and leaves it alone if it says the same already.
    static void write(SortedMap<String, Variation> all, Path folder) {
        Path file = folder.resolve(NAME);
        try {
            if (!all.isEmpty() && !all.equals(read(folder))) {
                OutputCheck.require(OutputKind.PICTURE_TEXT, file);
                WholeFile.write(file, out -> out.write(text(all).getBytes(StandardCharsets.UTF_8)));
            } else if (all.isEmpty() && PictureTextFile.isOwn(file)) {
                RetriedFiles.delete(file);
            }
        } catch (IOException e) {
            throw new CommandException(file + " cannot be written: " + FileErrors.reason(e));
        }
    }

    static String text(SortedMap<String, Variation> all) {
        StringBuilder text = new StringBuilder(START).append('\n');
        all.forEach((name, each) -> {
            each.things()
                    .forEach(thing ->
                            text.append(name).append(" thing ").append(thing).append('\n'));
            if (each.words() != Variation.Words.SAME) {
                text.append(name)
                        .append(each.words() == Variation.Words.ALL ? " words\n" : " numbers\n");
            }
            each.areas()
                    .forEach(area ->
                            text.append(
                                    "%s area %s %s %s %s\n"
                                            .formatted(
                                                    name,
                                                    (int) area.x(),
                                                    (int) area.y(),
                                                    (int) area.width(),
                                                    (int) area.height())));
        });
        return text.toString();
    }
}
