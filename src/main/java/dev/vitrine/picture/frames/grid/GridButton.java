package dev.vitrine.picture.frames.grid;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.picture.shapes.DrawnElement;

/// What a click in the grid asks for.
public sealed interface GridButton extends DrawnElement.Value {

    /// The picture of one partition.
    record Open(TopicPartition id) implements GridButton {}

    /// Back from there to the grid.
    record Close() implements GridButton {}

    /// @param rows below zero for upwards
    record Scroll(int rows) implements GridButton {}
}
