package dev.vitrine.ui.stage;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.grid.ZoomLevel;

import java.util.List;

/// Where things are on the stage, for what moves over it: [CardStage] or [GridStage].
sealed interface Arrangement permits CardStage, GridStage {

    StageContent content();

    ZoomLevel level();

    /// The cards or columns of the brokers, in the order of their ids.
    List<Box> cards();

    /// Of the brokers, in the same order.
    List<CardHeader.Name> names();

    /// A shape for each replica that is drawn.
    List<ReplicaShape> replicaShapes();

    Routes routes();

    /// The line for a note on the requests.
    Box noteLine();

    /// Draws the signs that lie on top of the moving records, such as held requests.
    void drawStanding(DrawingBuilder drawing, DrawingInput input, List<RecordFlow.Way> ways);

    /// @param pointedOut the elements of [Rings]
    Dimming dimming(List<DrawnElement> pointedOut, List<DrawnElement> elements);
}
