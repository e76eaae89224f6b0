package dev.vitrine.ui.draw;

import dev.vitrine.presenter.LessonModel;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.stream.Stream;

/// Reports the user's inputs to *Auto*, which pauses for them. The inputs that switch *Auto* or
/// begin a lecture do not count.
public final class AutoInputs {
    private static final Object KEEPS_PLAYING = new Object();

    private AutoInputs() {}

    /// Call it before the scene gets its other key handlers, so that the controls are already shown
    /// when those run.
    public static void install(Scene scene, LessonModel model) {
        scene.addEventFilter(ScrollEvent.SCROLL, _ -> model.auto().onInput());
        scene.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (!isExempt(event.getPickResult().getIntersectedNode())) {
                        model.auto().onInput();
                    }
                });
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (!isExempt(event.getCode(), scene.getFocusOwner(), model)) {
                        model.auto().onInput();
                    }
                });
    }

    /// A press on these controls does not pause *Auto*.
    public static void exempt(Node... controls) {
        for (Node each : controls) {
            each.getProperties().put(KEEPS_PLAYING, true);
        }
    }

    private static boolean isExempt(@Nullable Node target) {
        return Stream.iterate(target, Objects::nonNull, Node::getParent)
                .anyMatch(each ->
                        each.hasProperties() && each.getProperties().containsKey(KEEPS_PLAYING));
    }

    private static boolean isExempt(KeyCode key, @Nullable Node focused, LessonModel model) {
        return switch (key) {
            case F5 -> true;
            case A -> model.lectureProperty().get();
            case SPACE -> focused != null && focused.isFocusVisible() && isExempt(focused);
            default -> false;
        };
    }
}
