package dev.vitrine.ui.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.classroom.compare.ComparisonTable;
import dev.vitrine.classroom.compare.MeasuredRun;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Shape;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

final class ComparisonChartTest {
    private static final Measure WAIT =
            new Measure(
                    "Wait",
                    new ParsedExpression(Conditions.ofName(Function.LATENCY_MS, "shop")),
                    "ms");

    private final Map<String, List<MeasuredRun>> runs = new LinkedHashMap<>();

    private void measured(String value, long... numbers) {
        runs.put(
                value,
                LongStream.of(numbers)
                        .mapToObj(each -> new MeasuredRun(Map.of(WAIT, each), Set.of()))
                        .toList());
    }

    private Drawing draw(int measures, double width) {
        var table =
                new ComparisonTable("shop linger.ms", Collections.nCopies(measures, WAIT), runs);
        var input = new DrawingInput(Snapshot.EMPTY, 0, width, 440, 0, null, Theme.LIGHT.palette());
        return new ComparisonChart(table)
                .draw(input, (text, style) -> text.length() * 0.6 * style.size());
    }

    private static <T extends Shape> List<T> shapes(Drawing drawing, Class<T> kind) {
        return drawing.shapes().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    @Test
    void barIsTheMedianAndLineIsTheRangeOnAScaleFromZero() {
        measured("5", 10, 10, 10);
        measured("50", 20, 30, 80);

        Drawing drawing = draw(1, 1_000);

        List<Shape.Plate> plates = shapes(drawing, Shape.Plate.class);
        Box ten = plates.get(1).box();
        Shape.Line range = shapes(drawing, Shape.Line.class).getFirst();
        assertThat(plates.get(2).box().width()).isCloseTo(3 * ten.width(), within(0.01));
        assertThat(range.x1()).isCloseTo(ten.x() + 2 * ten.width(), within(0.01));
        assertThat(range.x2()).isCloseTo(ten.x() + 8 * ten.width(), within(0.01));
        assertThat(drawing.labels())
                .extracting(Shape.Label::text)
                .containsExactly("Wait (ms)", "5", "10", "50", "30 (20 to 80)");
    }

    @Test
    void missingNumberDoesNotReadAsZero() {
        measured("a", 0);
        measured("b");

        assertThat(draw(1, 1_000).labels())
                .extracting(Shape.Label::text)
                .endsWith("a", "0", "b", "not measured");
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 1050", "8, 4, 1050", "11, 12, 1050", "11, 12, 550"})
    void textsAreInsideAndDoNotOverlap(int measures, int values, double width) {
        for (int i = 0; i < values; i++) {
            measured("org.apache.kafka.clients.consumer.Assignor" + i, -1, 9_000L * i);
        }

        Drawing drawing = draw(measures, width);

        Box whole = new Box(0, 0, width, drawing.height());
        List<Box> texts = drawing.labels().stream().map(Shape.Label::box).toList();
        assertThat(texts)
                .allMatch(whole::contains)
                .allMatch(each -> texts.stream().filter(each::overlaps).count() == 1);
    }
}
