package dev.vitrine.cli.pictures;

import dev.vitrine.paint.PictureDifference;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What differs from run to run in one picture. A comparison leaves it out.
///
/// @param things those of the description whose lines differ, such as `Producer shop`
/// @param areas in pixels
public record Variation(SortedSet<String> things, Words words, List<Box> areas) {
    static final Variation NONE = new Variation(new TreeSet<>(), Words.SAME, List.of());

    /// What differs in the words beside the stage, the least first.
    enum Words {
        SAME,
        NUMBERS,
        ALL
    }

    /// @param picture of the first run; null if only texts count
    static Variation between(PictureText text, @Nullable BufferedImage picture, Screenshot again) {
        Map<String, List<String>> one = byThing(again.varying() == null ? text.stage() : List.of());
        Map<String, List<String>> other =
                byThing(again.varying() == null ? again.text().stage() : List.of());
        SortedSet<String> things = new TreeSet<>(one.keySet());
        things.addAll(other.keySet());
        things.removeIf(each -> Objects.equals(one.get(each), other.get(each)));
        List<String> words = again.text().words();
        return new Variation(
                things,
                text.words().equals(words)
                        ? Words.SAME
                        : withoutNumbers(text.words()).equals(withoutNumbers(words))
                                ? Words.NUMBERS
                                : Words.ALL,
                picture == null ? List.of() : areas(picture, again));
    }

    private static List<Box> areas(BufferedImage picture, Screenshot again) {
        if (picture.getWidth() != again.picture().getWidth()
                || picture.getHeight() != again.picture().getHeight()) {
            return List.of();
        }
        PictureDifference difference =
                PictureDifference.of(picture, again.picture(), again.varying());
        return !difference.isVisible()
                ? List.of()
                : Stream.concat(
                                difference.areas().stream(),
                                again.parts().stream()
                                        .filter(part ->
                                                difference.areas().stream()
                                                        .anyMatch(part::overlaps)))
                        .map(each ->
                                new Box(
                                        Math.floor(each.x()),
                                        Math.floor(each.y()),
                                        Math.ceil(each.width()) + 1,
                                        Math.ceil(each.height()) + 1))
                        .toList();
    }

    private static Map<String, List<String>> byThing(List<String> lines) {
        return lines.stream().collect(Collectors.groupingBy(Variation::thingOf));
    }

    /// A line of a description begins with its thing and a colon.
    private static String thingOf(String line) {
        return line.split(": ", 2)[0].strip();
    }

    private static List<String> withoutNumbers(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceAll("\\s*\\d+([.,\\h]\\d+)*\\s*", " # "))
                .toList();
    }

    boolean isEmpty() {
        return equals(NONE);
    }

    Variation and(Variation other) {
        SortedSet<String> both = new TreeSet<>(things);
        both.addAll(other.things);
        List<Box> all = Stream.concat(areas.stream(), other.areas.stream()).distinct().toList();
        return new Variation(
                both,
                words.compareTo(other.words) < 0 ? other.words : words,
                all.stream()
                        .filter(each ->
                                all.stream()
                                        .noneMatch(larger ->
                                                !larger.equals(each) && larger.contains(each)))
                        .toList());
    }

    /// The lines of a text that are compared.
    ///
    /// @param hasStage whether the description counts at all
    List<String> rest(PictureText text, boolean hasStage) {
        List<String> read =
                switch (words) {
                    case SAME -> text.words();
                    case NUMBERS -> withoutNumbers(text.words());
                    case ALL -> List.of();
                };
        return Stream.concat(
                        read.stream(),
                        text.stage().stream()
                                .filter(line -> hasStage && !things.contains(thingOf(line))))
                .toList();
    }

    /// For the user: `Producer shop, the numbers in the text`.
    public String describe() {
        String said =
                Stream.concat(
                                things.stream(),
                                Stream.of("the numbers in the text", "the text")
                                        .skip(words == Words.ALL ? 1 : 0)
                                        .limit(words == Words.SAME ? 0 : 1))
                        .collect(Collectors.joining(", "));
        return said.isEmpty() ? "a part of the picture" : said;
    }
}
