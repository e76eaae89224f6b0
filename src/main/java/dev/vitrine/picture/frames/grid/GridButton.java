package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.shapes.DrawnElement;

/// The command of a button in the grid.
public sealed interface GridButton extends DrawnElement.Value {

    /// Scrolls a log.
    ///
    /// @param first the first offset in view; [#NEWEST] to follow the end
    record ScrollLog(TopicPartition id, long first, boolean isBack) implements GridButton {
        public static final long NEWEST = -1;
    }

    /// Returns from the picture of one partition to the grid.
    record Close() implements GridButton {}

    /// Scrolls the grid.
    ///
    /// @param rows negative for upwards
    record Scroll(int rows) implements GridButton {}
}
