package dev.vitrine.picture.frames;

import dev.vitrine.picture.frames.cards.ReplicaShape;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.motion.episode.Stations;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.List;

/// A finished layout of the stage, which gives animations their positions: [CardStage], [GridStage]
/// or [FlowStage].
public sealed interface Arrangement permits CardStage, GridStage, FlowStage {

    StageScene scene();

    ZoomLevel level();

    /// Where the messages of an episode travel.
    default Stations stations() {
        return Stations.NONE;
    }

    /// A shape for each replica that is drawn.
    default List<ReplicaShape> replicaShapes() {
        return List.of();
    }

    Routes routes();

    /// The bounds of the text line for a note on the requests.
    default Box noteLine() {
        return new Box(0, 0, 0, 0);
    }

    /// Draws the requests that wait in the network. Some of them move.
    default void drawHeld(DrawingBuilder drawing, DrawingInput input, TakenPlaces taken) {}

    /// The parts of the stage to dim while elements are pointed out.
    ///
    /// @param pointedOut the elements of `Rings`
    default Dimming dimming(List<DrawnElement> pointedOut, List<DrawnElement> elements) {
        return Dimming.of(pointedOut, elements, scene(), List.of(), 0);
    }
}
