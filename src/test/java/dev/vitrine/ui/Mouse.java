package dev.vitrine.ui;

import javafx.geometry.Point2D;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.Window;

import org.testfx.util.WaitForAsyncUtils;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The one way in which journeys click. A running cluster moves and replaces what the window shows.
/// So the mouse finds its target, presses and releases between the same two frames.
final class Mouse {
    /// How often a target may vanish while the mouse is on its way.
    private static final int APPROACHES_MAX = 10;

    private static final double ASIDE = 48;
    private static final double ASIDE_IN_MENU = 16;

    /// A new robot of the headless platform does not know where the mouse is.
    private static Point2D lastClick = Point2D.ZERO;

    private Mouse() {}

    /// Waits for a target, and clicks it once.
    ///
    /// @param target gives its place on the screen while it can be clicked; on the JavaFX thread
    static void click(String what, Supplier<Optional<Point2D>> target) {
        for (int i = 0; i < APPROACHES_MAX; i++) {
            Await.until(what + " to click", () -> target.get().isPresent());
            // The mouse comes from elsewhere, or two clicks on one button would be a double click.
            moveTo(() -> target.get().map(Mouse::aside));
            moveTo(target);
            if (Fx.on(() -> target.get().map(Mouse::clickAt).isPresent())) {
                WaitForAsyncUtils.waitForFxEvents();
                return;
            }
        }
        throw new AssertionError(what + " vanished before each click; " + Evidence.save(what));
    }

    /// In a menu the mouse stays on the item. Another item would close the submenu.
    private static Point2D aside(Point2D at) {
        boolean isInMenu = Window.getWindows().stream().anyMatch(ContextMenu.class::isInstance);
        double distance = isInMenu ? ASIDE_IN_MENU : ASIDE;
        return at.add(isInWindow(at.add(distance, 0)) ? distance : -distance, 0);
    }

    private static boolean isInWindow(Point2D at) {
        return Window.getWindows().stream()
                .anyMatch(each -> at.getX() < each.getX() + each.getWidth());
    }

    /// Moves the mouse to the corner of the first window, so that no control shows its hover.
    static void leave() {
        moveTo(() ->
                Window.getWindows().stream()
                        .findFirst()
                        .map(each -> each.getScene().getRoot().localToScreen(1, 1)));
    }

    /// Clicks where the mouse is, as an impatient user does.
    static void clickAgain() {
        Fx.on(() -> clickAt(lastClick));
        WaitForAsyncUtils.waitForFxEvents();
    }

    private static void moveTo(Supplier<Optional<Point2D>> target) {
        Fx.on(() -> {
            hideTooltips();
            target.get().ifPresent(new Robot()::mouseMove);
            return true;
        });
        Await.until("the next frame", () -> true);
    }

    static Point2D clickAt(Point2D at) {
        hideTooltips();
        Robot robot = new Robot();
        robot.mouseMove(at);
        robot.mouseClick(MouseButton.PRIMARY);
        lastClick = at;
        return at;
    }

    /// On a slow machine a tooltip opens on the way, and may cover the target.
    private static void hideTooltips() {
        List.copyOf(Window.getWindows()).stream()
                .filter(Tooltip.class::isInstance)
                .forEach(Window::hide);
    }

    static void rightClick(Supplier<Point2D> target) {
        moveTo(() -> Optional.of(target.get()));
        Fx.on(() -> {
            hideTooltips();
            Robot robot = new Robot();
            robot.mouseMove(target.get());
            robot.mouseClick(MouseButton.SECONDARY);
            return true;
        });
        WaitForAsyncUtils.waitForFxEvents();
    }

    static void drag(Supplier<Point2D> from, Supplier<Point2D> to) {
        moveTo(() -> Optional.of(from.get()));
        Fx.on(() -> {
            hideTooltips();
            Robot robot = new Robot();
            robot.mouseMove(from.get());
            robot.mousePress(MouseButton.PRIMARY);
            robot.mouseMove(from.get().midpoint(to.get()));
            robot.mouseMove(to.get());
            robot.mouseRelease(MouseButton.PRIMARY);
            return true;
        });
        WaitForAsyncUtils.waitForFxEvents();
    }
}
