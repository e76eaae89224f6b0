package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Compares each exhibit with a stored text: its elements and texts with their places, and how many
/// shapes of each kind it has. No font is measured, so this runs on every system, also where the
/// golden pictures are skipped.
@Tag(Generated.WRITES)
class ExhibitsDataTest {
    private static final Path STORED = Path.of("src/test/resources/drawings");

    /// All letters of a style are equally wide, about as wide as the font's are on average.
    private static final TextMeasure NO_FONT =
            (text, style) -> text.length() * style.size() * (style.isMono() ? 0.6 : 0.5);

    static List<String> exhibits() {
        return Fx.on(() -> Exhibits.all().stream().map(Exhibit::fullName).toList());
    }

    @ParameterizedTest
    @MethodSource("exhibits")
    void isDrawnAsItWas(String name) throws IOException {
        List<String> lines = lines(Fx.on(() -> draw(Exhibits.named(name))));

        Generated.check(STORED.resolve(name + ".txt"), String.join("\n", lines) + "\n");
    }

    @Test
    void everyStoredTextBelongsToAnExhibit() throws IOException {
        try (Stream<Path> files = Files.list(STORED)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> name.endsWith(".txt"))
                    .isSubsetOf(exhibits().stream().map(name -> name + ".txt").toList());
        }
    }

    private static Drawing draw(Exhibit exhibit) {
        DrawingInput input =
                new DrawingInput(
                        exhibit.snapshot(),
                        exhibit.nowMs(),
                        exhibit.width(),
                        exhibit.height(),
                        DrawingInput.TRAVEL_MS,
                        exhibit.selection(),
                        Theme.DARK.palette());
        return exhibit.source().get().draw(input, NO_FONT);
    }

    private static List<String> lines(Drawing drawing) {
        List<String> lines = new ArrayList<>();
        for (DrawnElement each : drawing.elements()) {
            lines.add(
                    line(
                            each.role() + " " + each.id() + " " + each.state(),
                            each.bounds(),
                            each.text()));
        }
        Map<String, Integer> counts = new TreeMap<>();
        for (Shape shape : LayoutFaults.flat(drawing.shapes())) {
            if (shape instanceof Shape.Label label) {
                lines.add(line("text " + label.paint().colour(), label.box(), label.text()));
            } else {
                counts.merge(shape.getClass().getSimpleName(), 1, Integer::sum);
            }
        }
        lines.add("shapes " + counts);
        return lines;
    }

    private static String line(String what, Box box, String text) {
        List<Long> place =
                Stream.of(box.x(), box.y(), box.width(), box.height()).map(Math::round).toList();
        return (what + " " + place + " " + text.replace('\n', ' ')).strip();
    }
}
