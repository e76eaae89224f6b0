package dev.vitrine.ui.web;

import static dev.vitrine.text.Texts.say;
// of its shapes.

import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SvgPainter;
import dev.vitrine.ui.handout.Html;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// All drawings of a page. Each shape is stored once, as SVG, and a frame is a list of the numbers
public final class PageFrames {
    /// The size of all shapes and frames before compression. A browser holds them in memory.
    public static final long BYTES_MAX = 128L << 20;

    /// @param shapes each number as its difference to the one before, which compresses better
    private record Frame(double width, double height, List<Integer> shapes) {}

    private final PageColors colors = new PageColors();
    private final Map<Shape, Integer> numbers = new HashMap<>();
    private final PackedJson shapes = new PackedJson();
    private final PackedJson frames = new PackedJson();
    private final String advice;
    private @Nullable Frame last;
    private int lastNumber;

    /// @param advice what the user reads if the page gets too large
    PageFrames(String advice) {
        this.advice = advice;
    }

    /// @param drawing in the light theme
    /// @return the number of its frame; the same as before if nothing has changed
    int add(Drawing drawing) {
        List<Integer> differences = new ArrayList<>();
        int before = 0;
        for (Shape shape : drawing.shapes()) {
            int number = numbers.computeIfAbsent(shape, _ -> shapes.add(markup(shape)));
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

    private String markup(Shape shape) {
        return SvgPainter.of(
                shape,
                tint ->
                        shape instanceof Shape.Label label
                                ? colors.ofLetters(label)
                                : colors.of(tint));
    }

    PageColors colors() {
        return colors;
    }

    /// The stage of a page with its drawings.
    void writeTo(Html html) {
        html.open("div", "id", "pictures").open("div", "id", "overview", "aria-hidden", "true");
        html.open("svg").empty("use", "href", "#drawn").close("svg");
        html.empty("span", "id", "seen").close("div");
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
        html.open("svg", "aria-hidden", "true").empty("g", "id", "drawn").close("svg");
        html.empty("div", "id", "spots").close("div").close("div");
        html.empty("p", "id", "news").close("div");
        shapes.writeTo(html, "shapes");
        frames.writeTo(html, "frames");
    }

    static String description(DrawnElement element) {
        return element.tip().isEmpty() ? element.text() : element.tip();
    }

    /// What a screen reader gets in place of a drawing.
    static List<String> inWords(Drawing drawing) {
        return drawing.elements().stream()
                .filter(each ->
                        switch (each.role()) {
                            case BROKER, REPLICA, CLIENT, GROUP, MEMBER, PARTITION, NOTE -> true;
                            case BUTTON, BADGE, MESSAGE, RECORD, READING, SIGN -> false;
                        })
                .map(PageFrames::description)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }
}
