package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws a request for a new topic that waits while the controllers have no majority.
final class WaitingChanges {
    private static final Colour COLOUR = Colour.DANGER_TEXT;
    private static final double RADIUS = 9;
    private static final double PADDING = 8;
    private static final double LINE = 17;
    private static final double HEIGHT = 44;

    /// The distance from the request to the controllers' frame. The barrier is in the middle.
    private static final double WAY = 26;

    private static final double BAR_WIDTH = 6;
    private static final double BAR_HEIGHT = 26;

    private WaitingChanges() {}

    /// Draws the newest request for a topic, with a barrier between it and the controllers.
    ///
    /// @param room the available area, which ends at the frame of the controllers
    static void request(DrawingBuilder drawing, StageScene scene, Box room) {
        Snapshot snapshot = scene.snapshot();
        List<String> topics =
                snapshot.diagnostics().topicCreation().requested().stream()
                        .filter(topic -> snapshot.topic(topic) == null)
                        .toList();
        if (topics.isEmpty() || !scene.lacksMajority() || room.width() <= WAY) {
            return;
        }
        double y = Math.round(room.centreY());
        Box box = new Box(room.x(), y - HEIGHT / 2, room.width() - WAY, HEIGHT);
        Paint red = Paint.of(Colour.DANGER);
        Paint on = Paint.of(Colour.CARD);
        double barrier = box.right() + WAY / 2;
        drawing.add(new Shape.Line(box.right(), y, barrier, y, 2, red));
        Box bar = new Box(barrier - BAR_WIDTH / 2, y - BAR_HEIGHT / 2, BAR_WIDTH, BAR_HEIGHT);
        drawing.add(new Shape.Plate(bar, BAR_WIDTH / 2, red, null, 0, Shape.Dash.SOLID));
        drawing.add(new Shape.Plate(box, RADIUS, on, red, 1.5, Shape.Dash.DASHED));
        double x = box.x() + PADDING;
        double width = box.width() - 2 * PADDING;
        String what = drawing.fit(say("new topic “%s”", topics.getLast()), width, TextStyle.NAME);
        String why = drawing.fit(say("waits: not created"), width, TextStyle.STRONG);
        drawing.label(x, y - LINE / 2, what, TextStyle.NAME, Colour.TEXT, on);
        drawing.label(x, y + LINE / 2, why, TextStyle.STRONG, COLOUR, on);
        Subject topic = new Subject.OfTopic(topics.getLast());
        drawing.sign(
                "waiting-topic",
                what,
                box.union(bar),
                SignMeaning.of(Sign.WAITING_CHANGE, COLOUR, topic));
    }
}
