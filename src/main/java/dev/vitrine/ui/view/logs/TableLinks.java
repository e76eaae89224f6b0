package dev.vitrine.ui.view.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;

/// The links at the right end of the table's heading: they search a topic and send a record to it.
///
/// @param maySend false for an internal topic
record TableLinks(TopicPartition id, boolean maySend) {
    private static final double GAP = 16;

    record Search(String topic) implements DrawnElement.Value {}

    record Send(TopicPartition id) implements DrawnElement.Value {}

    /// @return the width of the links
    double draw(DrawingBuilder drawing, Box line, Paint ground) {
        Box free = line;
        if (maySend) {
            free = link(drawing, free, "send", say("Send a record…"), new Send(id), ground);
        }
        free =
                link(
                        drawing,
                        free,
                        "search",
                        say("Search records…"),
                        new Search(id.topic()),
                        ground);
        return line.width() - free.width();
    }

    /// Draws a link at the right end of the free area.
    ///
    /// @return the area that stays free at its left
    private static Box link(
            DrawingBuilder drawing,
            Box free,
            String name,
            String text,
            DrawnElement.Value value,
            Paint ground) {
        double width = drawing.width(text, TextStyle.SMALL_STRONG);
        Box box = new Box(free.right() - width, free.y(), width, free.height());
        drawing.label(box.x(), box.centreY(), text, TextStyle.SMALL_STRONG, Colour.ACCENT, ground);
        drawing.add(
                new DrawnElement("logs-" + name, DrawnElement.Role.BUTTON, text, "", text, box)
                        .with(value));
        return new Box(free.x(), free.y(), Math.max(0, free.width() - width - GAP), free.height());
    }
}
