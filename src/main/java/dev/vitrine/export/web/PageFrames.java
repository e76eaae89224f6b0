package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;
import dev.vitrine.paint.SvgPainter;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All drawings of a page. Each shape is stored once, as SVG, and a frame is a list of the numbers
/// of its shapes.
public final class PageFrames {
    /// The maximum size of all shapes and frames before compression. A browser holds them in
    /// memory.
    public static final long BYTES_MAX = 128L << 20;

    /// @param shapes each shape number as its difference from the previous number, which compresses
    ///   better
    private record Frame(double width, double height, List<Integer> shapes) {}

    /// @param height the top and bottom y coordinates, so that the script puts the shape only into
    ///   the strips that it reaches
    private record Svg(List<Long> height, String markup) {}

    private final PageColors colors = new PageColors();

    /// The number of each stored shape. The key is a shape, or the SVG of a close-up.
    private final Map<Object, Integer> numbers = new HashMap<>();

    private final PageShapes shapes = new PageShapes();
    private final PackedJson frames = new PackedJson();
    private final String advice;
    private @Nullable Frame last;
    private int lastNumber;

    /// @param advice the error message if the page gets too large
    PageFrames(String advice) {
        this.advice = advice;
    }

    /// @param drawing in the light theme
    /// @return the number of its frame; the same as before if nothing has changed
    int add(Drawing drawing) {
        return add(drawing, List.of());
    }

    /// Adds a narrow drawing with its close-ups, and returns the number of its frame.
    int add(CloseUps closeUps) {
        return add(
                closeUps.drawing(),
                closeUps.parts().stream().map(part -> svg(part, closeUps.shapes(part))).toList());
    }

    private static List<Long> heightOf(Shape shape) {
        Box box = shape instanceof Shape.Label label ? label.box() : shape.bounds();
        return List.of((long) Math.floor(box.y()), (long) Math.ceil(box.bottom()));
    }

    private Svg svg(CloseUps.Part part, List<Shape> inside) {
        Shape frame =
                new Shape.Plate(part.to(), 0, null, Paint.of(Colour.FAINT), 1, Shape.Dash.DOTTED);
        String markup = inside.stream().map(this::markup).collect(Collectors.joining());
        return new Svg(
                heightOf(frame), SvgPainter.moved(markup, part.from(), part.to()) + markup(frame));
    }

    /// @param more SVG on top of the drawing
    private int add(Drawing drawing, List<Svg> more) {
        List<Integer> differences = new ArrayList<>();
        int before = 0;
        for (Object each : Stream.concat(drawing.shapes().stream(), more.stream()).toList()) {
            int number =
                    numbers.computeIfAbsent(
                            each,
                            _ -> {
                                Svg svg =
                                        each instanceof Shape shape
                                                ? new Svg(heightOf(shape), markup(shape))
                                                : (Svg) each;
                                return shapes.add(svg.height(), svg.markup());
                            });
            differences.add(number - before);
            before = number;
        }
        Frame frame = new Frame(drawing.width(), drawing.height(), differences);
        if (!frame.equals(last)) {
            last = frame;
            lastNumber = frames.add(frame);
        }
        return lastNumber;
    }

    /// @throws PageTooLargeException beyond [#BYTES_MAX]
    void checkSize() {
        if (shapes.bytes() + frames.bytes() > BYTES_MAX) {
            throw new PageTooLargeException(advice);
        }
    }

    String markup(Shape shape) {
        return SvgPainter.of(
                shape,
                paint ->
                        shape instanceof Shape.Label label
                                ? colors.ofLetters(label)
                                : colors.of(paint));
    }

    PageColors colors() {
        return colors;
    }

    /// Writes the HTML of the stage and the data of all drawings.
    void writeTo(Html html) {
        html.open("div", "id", "pictures");
        html.open(
                "div",
                "id",
                "scroller",
                "tabindex",
                "0",
                "role",
                "group",
                "aria-label",
                say("The stage"));
        html.open("div", "id", "stage");

        html.empty("div", "id", "strips").empty("div", "id", "spots").close("div").close("div");
        html.empty(
                "ul",
                "id",
                "described",
                "class",
                "unseen",
                "aria-label",
                say("The picture in words"));
        html.close("div");
        // Outside the pictures, which some steps hide.
        html.empty(
                "p",
                "id",
                "changed",
                "class",
                "unseen",
                "role",
                "status",
                "data-new",
                say("In the picture: %s", "{0}"),
                "data-same",
                say("contents as listed above"));
        shapes.writeTo(html);
        frames.writeTo(html, "frames");
    }

    static String description(DrawnElement element) {
        return element.tip().isEmpty() ? element.text() : element.tip();
    }
}
