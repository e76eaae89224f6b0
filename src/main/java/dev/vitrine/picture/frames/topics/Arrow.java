package dev.vitrine.picture.frames.topics;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// The arrow between a program and a topic. It points in the direction in which records flow.
///
/// @param topicY the y at which the arrow touches the topic's card
record Arrow(Program program, TopicCard topic, boolean writes, double topicY) {
    private static final double WIDTH = 2;
    private static final double HEAD = 7;
    private static final double WORD_ABOVE = 11;

    /// The height of an arrow with its label.
    static final double WORD_ROOM = 24;

    /// @param hasWord whether the label `reads` or `writes` fits above the arrow
    void draw(Sheet sheet, double topicX, double programX, double programY, boolean hasWord) {
        String id = (writes ? "writes-" : "reads-") + topic.name() + " " + program.title();
        try (var _ = sheet.drawing().as(ShapeKey.of(id))) {
            drawShapes(sheet, topicX, programX, programY, hasWord);
        }
    }

    private void drawShapes(
            Sheet sheet, double topicX, double programX, double programY, boolean hasWord) {
        DrawingBuilder drawing = sheet.drawing();
        Paint paint = Paint.of(topic.colour());
        double width = sheet.isHighlighted(program::has) ? WIDTH + 1 : WIDTH;
        double fromX = writes ? programX : topicX;
        double fromY = writes ? programY : topicY;
        double toY = writes ? topicY : programY;
        double way = Math.signum((writes ? topicX : programX) - fromX);
        double tipX = (writes ? topicX : programX) - 2 * way;
        double neckX = tipX - HEAD * way;
        Shape.Dash dash = program.isHere() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(
                way > 0
                        ? new Shape.Wire(fromX, fromY, neckX, toY, width, paint, dash)
                        : new Shape.Wire(neckX, toY, fromX, fromY, width, paint, dash));
        drawing.add(new Shape.Line(neckX, toY, tipX, toY, width, paint));
        drawing.add(
                new Shape.Path(
                        List.of(neckX, tipX, neckX),
                        List.of(toY - HEAD + 1, toY, toY + HEAD - 1),
                        width,
                        paint,
                        Shape.Dash.SOLID));
        String word = writes ? say("writes") : say("reads");
        double room = Math.abs(programX - topicX) - 2 * HEAD;
        if (hasWord && drawing.width(word, TextStyle.BODY) <= room) {
            drawing.labelCentred(
                    (topicX + programX - HEAD * way) / 2,
                    topicY - WORD_ABOVE,
                    word,
                    TextStyle.BODY,
                    Paint.of(Colour.MUTED),
                    Paint.of(Colour.STAGE));
        }
    }

    /// Whether this arrow would cross the label of the other arrow.
    boolean crossesWordOf(Arrow other, double programY) {
        Box span = Box.around(0, topicY, 1, programY, 1);
        return span.overlaps(new Box(0, other.topicY - WORD_ROOM + 2, 1, WORD_ROOM - 4));
    }
}
