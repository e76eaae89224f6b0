package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;

/// Draws the controller or coordinator that acts in a phase, and its messages. These marks lie
/// above the stage, and move in each frame.
public final class EpisodeMarks {

    /// With reduced motion, a message stands halfway until it has arrived.
    private static final double HALFWAY = 0.5;

    private EpisodeMarks() {}

    /// Draws nothing for a watched cluster, because Vitrine has not seen its messages.
    ///
    /// @param stage the drawing of the cards, without animation

    public static void draw(
            DrawingBuilder drawing,
            Drawing stage,
            Stations stations,
            StageScene scene,
            ShownPhase shown,
            DrawingInput input) {
        if (stations.cards().isEmpty() || input.snapshot().isWatched()) {
            return;
        }
        double sent =
                shown.hasArrived()
                        ? 1
                        : input.isStill() ? HALFWAY : (1 - Math.cos(Math.PI * shown.sent())) / 2;
        MarkShapes shapes = new MarkShapes(drawing, new Box(0, 0, stage.width(), stage.height()));
        if (shown.episode().kind() == Episode.Kind.REBALANCE) {
            new CoordinatorMessages(shapes, stations, scene, stage.elements(), shown, sent, input)
                    .draw();
        } else {
            new ControllerMarks(shapes, stations, scene, shown, sent, input).draw();
        }
    }
}
