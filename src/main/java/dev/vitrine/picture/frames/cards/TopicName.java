package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextStyle;

/// Makes the topic in the name of a replica's row clickable, so that a click selects the topic in
/// free play.
final class TopicName {
    private TopicName() {}

    /// @param x the left end of the name
    /// @param y the vertical centre of the name
    /// @param end the right end of the name, including the partition's number; the topic may be
    ///   truncated
    static void add(
            DrawingBuilder drawing,
            Subject.OfReplica row,
            double x,
            double y,
            double end,
            TextStyle style) {
        double room = end - x - drawing.width("-" + row.partition(), style);
        double width = Math.min(room, drawing.width(row.topic(), style));
        if (width > 0) {
            drawing.add(
                    new DrawnElement(
                            "topic-%s-%d@%d".formatted(row.topic(), row.partition(), row.node()),
                            DrawnElement.Role.READING,
                            row.topic(),
                            "",
                            say("Topic %s", row.topic()),
                            new Box(x, y - style.size() / 2, width, style.size()),
                            new Subject.OfTopic(row.topic())));
        }
    }
}
