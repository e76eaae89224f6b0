package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;

/// The value of an invisible element, which reports that a text refers to a sign that is not drawn.
public record Dropped(SignMeaning meaning, DropReason cause) implements DrawnElement.Value {

    public enum DropReason {
        NO_ROOM,
        /// A pin shows only its label, because its arrow does not fit.
        NO_ARROW
    }

    public DrawnElement element(String id) {
        return new DrawnElement(
                        "dropped-" + id, DrawnElement.Role.SIGN, "", "", "", new Box(0, 0, 0, 0))
                .with(this);
    }
}
