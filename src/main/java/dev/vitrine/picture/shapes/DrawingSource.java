package dev.vitrine.picture.shapes;

import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

/// Turns a snapshot into a drawing. A source may have state besides its input: view settings (zoom,
/// filter, unfolded parts), and values from its setters, such as the options of a lesson.
public interface DrawingSource {
    /// Short and unique: `stage`, `charts`.
    String id();

    /// The drawing may be higher than `input` asks for; the view then scrolls.
    Drawing draw(DrawingInput input, TextMeasure measure);

    /// One sentence for screen readers about the whole drawing.
    String describe(Snapshot snapshot);

    /// A full text description of the drawing, one sentence per line. The size of `input` does not
    /// affect it.
    default String description(DrawingInput input) {
        return describe(input.snapshot());
    }

    /// Whether a drawing or a description has asked for records that the last drawing lacks.
    default boolean awaitsRecords() {
        return false;
    }

    /// Whether the next frame differs although the cluster did not change.
    default boolean isMoving() {
        return false;
    }

    /// Handles a mouse or keyboard gesture.
    ///
    /// @return whether a redraw is needed
    default boolean moved(Gesture gesture) {
        return false;
    }

    /// Called when the mouse enters an element, or with null when it is over no element.
    ///
    /// @return whether a redraw is needed
    default boolean hovered(@Nullable DrawnElement element) {
        return false;
    }

    /// Whether the mouse becomes a hand over an element.
    default boolean isButton(DrawnElement element) {
        return element.action() != null;
    }

    /// Called for a click or Enter on an element, before the view handles the event.
    ///
    /// @return whether this source handled the event; then a redraw is needed
    default boolean pressed(DrawnElement element) {
        return false;
    }

    /// A drag, scroll, zoom or navigation input of the user.
    ///
    /// @param x the mouse position, in the drawing's coordinates
    /// @param dx pixels since the last gesture; for a wheel, the pixels to scroll
    record Gesture(Kind kind, double x, double y, double dx, double dy) {
        public enum Kind {
            DRAG,
            SCROLL,
            /// The wheel with Ctrl or Cmd, or a pinch; plus and minus on the keyboard.
            ZOOM,
            /// The key Home: go to the start.
            HOME,
            /// The key End: go to the end.
            END
        }
    }
}
