package dev.vitrine.ui.draw;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.MouseEvent;

import java.util.Objects;
import java.util.stream.Stream;

/// Makes a double click press only one button. The first click often puts another button under the
/// mouse, such as *Show me* after *Continue*, or ↻ after ×.
public final class DoubleClicks {
    private static final Object COUNTS_BOTH = new Object();

    private DoubleClicks() {}

    /// From now on the second click presses no button of the scene.
    public static void install(Scene scene) {
        scene.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    if (isSecond(event)
                            && event.getTarget() instanceof Node target
                            && isInButton(target)) {
                        event.consume();
                    }
                });
    }

    /// Lets a button receive both clicks. Use it for buttons that people press repeatedly, such as
    /// a vote counter.
    public static void countBoth(ButtonBase button) {
        button.getProperties().put(COUNTS_BOTH, true);
    }

    /// Whether this is the second click of a pair. The third, fifth and later odd clicks count as
    /// first clicks again.
    static boolean isSecond(MouseEvent event) {
        return event.getClickCount() > 0 && event.getClickCount() % 2 == 0;
    }

    private static boolean isInButton(Node target) {
        return Stream.iterate(target, Objects::nonNull, Node::getParent)
                .anyMatch(node ->
                        node instanceof ButtonBase
                                && !node.getProperties().containsKey(COUNTS_BOTH));
    }
}
