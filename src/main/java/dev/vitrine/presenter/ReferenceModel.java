package dev.vitrine.presenter;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.shapes.Colour;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The references in a step's texts, and the outputs of its commands. The strip and the stage share
/// this model, so that both highlight the same reference.
public final class ReferenceModel {
    private final ObjectProperty<List<Reference>> all =
            new SimpleObjectProperty<>(this, "all", List.of());
    private final ObjectProperty<Map<Reference, Colour>> colours =
            new SimpleObjectProperty<>(this, "colours", Map.of());
    private final ObjectProperty<@Nullable Reference> lit = new SimpleObjectProperty<>(this, "lit");
    private final ObjectProperty<List<CommandOutput>> outputs =
            new SimpleObjectProperty<>(this, "outputs", List.of());
    private final ObjectProperty<@Nullable OutputValue> pointed =
            new SimpleObjectProperty<>(this, "pointed");

    /// The outputs of the commands that the step shows.
    public ObjectProperty<List<CommandOutput>> outputsProperty() {
        return outputs;
    }

    public void add(CommandOutput output) {
        outputs.set(Stream.concat(outputs.get().stream(), Stream.of(output)).toList());
    }

    /// The value in a command's output that the student points at; null for none.
    public ObjectProperty<@Nullable OutputValue> pointedProperty() {
        return pointed;
    }

    /// The references of all texts of the step.
    public ObjectProperty<List<Reference>> allProperty() {
        return all;
    }

    /// The colour of each reference on the stage.
    public ObjectProperty<Map<Reference, Colour>> coloursProperty() {
        return colours;
    }

    /// The reference under the mouse, in the text or on the stage; null for none.
    public ObjectProperty<@Nullable Reference> litProperty() {
        return lit;
    }

    /// The references in this text.
    public List<Reference> in(String text) {
        return all.get().stream().filter(each -> each.text().equals(text)).toList();
    }

    public void clear() {
        lit.set(null);
        pointed.set(null);
        outputs.set(List.of());
        all.set(List.of());
    }
}
