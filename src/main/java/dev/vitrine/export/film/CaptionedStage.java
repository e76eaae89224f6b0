package dev.vitrine.export.film;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// Draws a picture of a film: a stage with a [Caption] below it. On the JavaFX thread.
public final class CaptionedStage implements DrawingSource {
    /// The room below the stage, in pixels.
    public static final double CAPTION_HEIGHT = 122;

    private static final double MARGIN = 24;
    private static final double PADDING = 8;
    private static final double LINE_HEIGHT = 26;
    private static final double PHASE_HEIGHT = 22;
    private static final double PHASE_PADDING = 10;
    private static final double PHASE_GAP = 6;

    /// The room for the time, at the end of the row of phases.
    private static final double TIME_WIDTH = 80;

    /// The number of lines, the row of phases included.
    private static final int LINES_MAX = 4;

    private static final Paint PANEL = Paint.of(Colour.PANEL);

    private final DrawingSource stage;
    private Caption caption = Caption.NONE;
    private String time = "";

    public CaptionedStage(DrawingSource stage) {
        this.stage = stage;
    }

    /// @param nextTime the time in the run; empty for none
    public void say(Caption next, String nextTime) {
        caption = next;
        time = nextTime;
    }

    @Override
    public String id() {
        return "film";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return stage.describe(snapshot);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        Box room = new Box(0, input.height() - CAPTION_HEIGHT, input.width(), CAPTION_HEIGHT);
        Drawing above = stage.draw(withHeight(input, room.y()), measure);
        DrawingBuilder drawing = new DrawingBuilder(measure);
        above.shapes().forEach(drawing::add);
        above.elements().forEach(drawing::add);
        drawing.add(new Shape.Plate(room, 0, PANEL, null, 0, Shape.Dash.SOLID));
        write(drawing, room);
        return drawing.drawing(input.width(), input.height());
    }

    private static DrawingInput withHeight(DrawingInput input, double height) {
        return new DrawingInput(
                input.snapshot(),
                input.nowMs(),
                input.width(),
                height,
                input.travelMs(),
                input.selection(),
                input.highlight(),
                input.pointedOut(),
                input.palette(),
                input.frameMs());
    }

    private void write(DrawingBuilder drawing, Box room) {
        double width = room.width() - 2 * MARGIN;
        double y = room.y() + PADDING + LINE_HEIGHT / 2;
        if (!time.isEmpty()) {
            drawing.labelRight(MARGIN + width, y, time, TextStyle.MONO_LARGE, Colour.MUTED, PANEL);
        }
        row(drawing, y, width - TIME_WIDTH);
        // A long text of an author takes the room of the row, too.
        boolean hasRow = !time.isEmpty() || !caption.phases().isEmpty();
        int linesMax = hasRow ? LINES_MAX - 1 : LINES_MAX;
        List<String> text = lines(drawing, caption.text(), TextStyle.DISPLAY, width, linesMax);
        List<String> more =
                lines(drawing, caption.more(), TextStyle.HEADING, width, linesMax - text.size());
        y += text.size() + more.size() < LINES_MAX ? LINE_HEIGHT + PADDING / 2 : 0;
        for (String line : text) {
            drawing.label(MARGIN, y, line, TextStyle.DISPLAY, Colour.TEXT, PANEL);
            y += LINE_HEIGHT;
        }
        for (String line : more) {
            drawing.label(MARGIN, y, line, TextStyle.HEADING, Colour.MUTED, PANEL);
            y += LINE_HEIGHT;
        }
    }

    /// Names the phases that have begun. A short row names only the current one.
    private void row(DrawingBuilder drawing, double centreY, double width) {
        List<String> labels = labels(0);
        if (labels.stream().mapToDouble(each -> widthOf(drawing, each) + PHASE_GAP).sum() > width) {
            labels = labels(caption.current());
        }
        double x = MARGIN;
        for (int i = 0; i < labels.size(); i++) {
            boolean isCurrent = i == caption.current();
            Box box =
                    new Box(
                            x,
                            centreY - PHASE_HEIGHT / 2,
                            widthOf(drawing, labels.get(i)),
                            PHASE_HEIGHT);
            Paint fill = isCurrent ? Paint.of(Colour.ACCENT) : PANEL;
            Paint edge = isCurrent ? fill : Paint.of(Colour.CARD_BORDER);
            Colour letters =
                    isCurrent
                            ? Colour.ON_ACCENT
                            : i < caption.current() ? Colour.ACCENT : Colour.MUTED;
            drawing.add(new Shape.Plate(box, PHASE_HEIGHT / 2, fill, edge, 1, Shape.Dash.SOLID));
            drawing.label(x + PHASE_PADDING, centreY, labels.get(i), TextStyle.NAME, letters, fill);
            x = box.right() + PHASE_GAP;
        }
    }

    private List<String> labels(int firstNamed) {
        List<String> labels = new ArrayList<>();
        for (int i = 0; i < caption.phases().size(); i++) {
            boolean isNamed = i >= firstNamed && i <= caption.current();
            labels.add((i + 1) + (isNamed ? "  " + caption.phases().get(i) : ""));
        }
        return labels;
    }

    private static double widthOf(DrawingBuilder drawing, String label) {
        return Math.ceil(drawing.width(label, TextStyle.NAME)) + 2 * PHASE_PADDING;
    }

    /// Wraps a text at its spaces. A line that is still too long ends with an ellipsis.
    private static List<String> lines(
            DrawingBuilder drawing, String text, TextStyle style, double width, int linesMax) {
        if (text.isBlank() || linesMax == 0) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (String word : text.strip().split("\\s+", -1)) {
            String longer = lines.isEmpty() ? "" : lines.getLast() + " " + word;
            if (!lines.isEmpty()
                    && (lines.size() == linesMax || drawing.width(longer, style) <= width)) {
                lines.set(lines.size() - 1, longer);
            } else {
                lines.add(word);
            }
        }
        return lines.stream().map(line -> drawing.fit(line, width, style)).toList();
    }
}
