package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds records and offsets that a lesson's text mentions but the stage does not draw.
///
/// @param all the elements of the stage
public record UndrawnRecords(List<DrawnElement> all) {
    private static final Pattern OFFSET = Pattern.compile("(?i)\\boffset (\\d{1,9})\\b");
    private static final Pattern COUNT =
            Pattern.compile(
                    "(?i)^(?:all |these |the"
                        + " )?(\\d{1,9}|two|three|four|five|six|seven|eight|nine|ten) (?:\\p{L}+"
                        + " )?(?:records|messages|events|orders|payments|of them|Nachrichten)\\b");
    private static final List<String> NUMBERS =
            List.of("two", "three", "four", "five", "six", "seven", "eight", "nine", "ten");

    /// One warning for the lesson's author per undrawn offset or count.
    public List<String> in(List<Reference> references) {
        return Stream.concat(
                        references.stream().map(Reference::text).distinct().flatMap(this::offsets),
                        references.stream().flatMap(each -> counted(each).stream()))
                .distinct()
                .toList();
    }

    /// Warns of each offset in the text that is not drawn. The offset after the last record needs
    /// no cell, nor does an offset that a sign's label shows.
    private Stream<String> offsets(String text) {
        return cells().findAny().isEmpty()
                ? Stream.empty()
                : OFFSET.matcher(text)
                        .results()
                        .map(found -> Long.parseLong(found.group(1)))
                        .filter(offset ->
                                cells().noneMatch(cell ->
                                        cell.from() <= offset && offset <= cell.to()))
                        .filter(offset ->
                                all.stream()
                                        .noneMatch(each ->
                                                each.role() != DrawnElement.Role.RECORD
                                                        && each.value() instanceof SignMeaning
                                                        && each.text()
                                                                .matches(
                                                                        "(?s)(.*\\D)?"
                                                                                + offset
                                                                                + "(\\D.*)?")))
                        .map("a text names offset %d, but no record near it is drawn"::formatted);
    }

    private Stream<Range> cells() {
        return all.stream()
                .filter(each -> each.role() == DrawnElement.Role.RECORD)
                .flatMap(each ->
                        each.value() instanceof SignMeaning meaning
                                ? Stream.ofNullable(meaning.offsets())
                                : Stream.empty());
    }

    /// Warns if a phrase such as "three records" refers to a sign that covers fewer drawn records.
    private Optional<String> counted(Reference reference) {
        Matcher count = COUNT.matcher(reference.phrase());
        if (!reference.has(SignTrait.NEEDS_CELLS) || !count.find()) {
            return Optional.empty();
        }
        String word = count.group(1).toLowerCase(Locale.ROOT);
        long wanted = NUMBERS.contains(word) ? NUMBERS.indexOf(word) + 2 : Long.parseLong(word);
        long drawn =
                ReferencedElements.of(reference, all).elements().stream()
                        .mapToLong(each ->
                                each.value() instanceof SignMeaning meaning
                                                && meaning.offsets() != null
                                        ? meaning.offsets().size()
                                        : wanted)
                        .sum();
        return drawn == 0 || drawn >= wanted
                ? Optional.empty()
                : Optional.of(
                        "\"%s\" counts %d records, but %d of them are drawn"
                                .formatted(reference.phrase(), wanted, drawn));
    }
}
