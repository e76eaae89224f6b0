package dev.vitrine.picture.frames.parts;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;

import java.util.List;

/// What a button on the stage asks for, while the user explores.
public sealed interface StageButton extends DrawnElement.Value {
    record AddProducer() implements StageButton {}

    record AddConsumer() implements StageButton {}

    /// Runs what the menu of a thing offers under an id.
    record Offer(Subject thing, String id) implements StageButton {}

    /// A list of the clients and groups that have no room.
    record More(List<Hidden> hidden) implements StageButton {}

    record Hidden(String name, Subject subject) {}
}
