package dev.vitrine.picture.frames.parts;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;

import java.util.List;

/// The command of a button on the stage in free play.
public sealed interface StageButton extends DrawnElement.Value {
    record AddProducer() implements StageButton {}

    record AddConsumer() implements StageButton {}

    /// Runs the entry with this id in the subject's menu.
    record Offer(Subject subject, String id) implements StageButton {}

    /// Opens a list of the clients and groups that do not fit on the stage.
    record More(List<Hidden> hidden) implements StageButton {}

    record Hidden(String name, Subject subject) {}
}
