package dev.vitrine.ui.draw;

import javafx.event.EventTarget;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Slider;
import javafx.scene.input.MouseEvent;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicReference;

/// Workarounds that keep JavaFX controls out of states in which they, or their listeners, throw an
/// exception.
public final class SafeControls {
    private SafeControls() {}

    /// Ignores a drag on a part of the slider that did not receive the press. That happens because
    /// an open menu consumes the press that closes it, or because the controls beside the slider
    /// move under the mouse.
    public static Slider guard(Slider slider) {
        AtomicReference<@Nullable EventTarget> pressed = new AtomicReference<>();
        slider.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> pressed.set(event.getTarget()));
        slider.addEventFilter(
                MouseEvent.MOUSE_DRAGGED,
                event -> {
                    if (!event.getTarget().equals(pressed.get())) {
                        event.consume();
                    }
                });
        return slider;
    }

    /// Restores the box's value when a key clears the selection, as Shift and Page Up do. Call it
    /// before adding any listener.
    public static <T> void keepValue(ComboBox<T> box) {
        box.valueProperty()
                .addListener((_, before, now) -> {
                    if (now == null) {
                        box.setValue(before);
                    }
                });
    }
}
