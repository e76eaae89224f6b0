package dev.vitrine.ui.command;

import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.Modifiers;

import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Slider;
import javafx.scene.control.Spinner;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Decides which keys belong to the control that has the focus, and not to a command.
final class FocusedControl {
    private final Scene scene;
    private final BooleanSupplier isFormOpen;

    /// Whether the user has clicked since a key last moved the focus. Then the focus is on a
    /// control by chance, and the user does not mean to press that control again.
    private boolean hasClicked;

    FocusedControl(Scene scene, BooleanSupplier isFormOpen) {
        this.scene = scene;
        this.isFormOpen = isFormOpen;
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> hasClicked = true);
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    KeyCode code = event.getCode();
                    hasClicked &= code != KeyCode.TAB && code != KeyCode.F6 && !code.isArrowKey();
                });
    }

    boolean takes(KeyEvent pressed, Scope scope) {
        KeyCode code = pressed.getCode();
        if (Modifiers.isShortcut(pressed)) {
            // The editor undoes the typing in its fields itself.
            return code == KeyCode.Z && isTyping() && scope != Scope.EDITOR;
        }
        if (isInMenuBar(code)) {
            return true;
        }
        if (code.isFunctionKey() || code == KeyCode.ESCAPE) {
            return false;
        }
        if (scope == Scope.LECTURE) {
            // A clicker sends these two.
            return code != KeyCode.PAGE_UP && code != KeyCode.PAGE_DOWN && isTypingText();
        }
        return isFormOpen.getAsBoolean()
                || switch (code) {
                    case SPACE, ENTER ->
                            (code == KeyCode.ENTER && isInRows())
                                    || takesSpace(Scope.LESSON_VIEW.contains(scope));
                    case LEFT, RIGHT, PAGE_UP, PAGE_DOWN ->
                            isTyping()
                                    || (isIn(Slider.class) && !pressed.isShiftDown())
                                    || takesArrows(code);
                    case UP, DOWN -> isTyping() || isIn(DrawingView.class) || isInRows();
                    default -> isTyping();
                };
    }

    /// A focused drawing handles its own zoom.
    boolean takesCharacter(String character, Scope scope) {
        if (scope == Scope.LECTURE) {
            return isTypingText();
        }
        return isTyping()
                || isFormOpen.getAsBoolean()
                || (isIn(DrawingView.class) && character.matches("[-+=]"));
    }

    /// In the lesson view, Space also goes on from the field of an answer and from the main button.
    private boolean takesSpace(boolean isLessonView) {
        Node owner = scene.getFocusOwner();
        if (owner == null || (isLessonView && (has("number") || has("main-button")))) {
            return false;
        }
        if (owner instanceof ComboBoxBase<?> box && !box.isEditable()) {
            return box.isShowing() || !hasClicked;
        }
        if (isTyping()) {
            return true;
        }
        return hasClicked
                ? owner instanceof MenuButton menu && menu.isShowing()
                : isIn(ButtonBase.class)
                        || owner.getAccessibleRole() == AccessibleRole.BUTTON
                        || owner.getAccessibleRole() == AccessibleRole.HYPERLINK;
    }

    /// An open menu of the bar gets all keys. After Alt, JavaFX marks a closed menu as hovered, and
    /// that menu gets the keys that move in the bar.
    private boolean isInMenuBar(KeyCode code) {
        boolean moves = code.isArrowKey() || code == KeyCode.ENTER || code == KeyCode.ESCAPE;
        return scene.lookup("#menu-bar") instanceof MenuBar bar
                && bar.lookupAll(".menu-button").stream()
                        .map(MenuButton.class::cast)
                        .anyMatch(each ->
                                each.isShowing() || (moves && each.isHover() && !bar.isHover()));
    }

    private boolean isInRows() {
        return isIn(ListView.class) || isIn(TableView.class) || isIn(TreeTableView.class);
    }

    /// Rows turn their pages, a tree folds, and tabs that the keyboard has reached go to the next.
    private boolean takesArrows(KeyCode code) {
        return code.isArrowKey()
                ? isIn(TreeTableView.class)
                        || (scene.getFocusOwner() instanceof TabPane && !hasClicked)
                : isInRows();
    }

    private boolean isTyping() {
        return isIn(TextInputControl.class) || isIn(ComboBoxBase.class) || isIn(Spinner.class);
    }

    /// In a lecture, the votes type the digits of the field for a number.
    private boolean isTypingText() {
        return isIn(TextInputControl.class) && !has("number");
    }

    private boolean has(String id) {
        return scene.getFocusOwner() != null && id.equals(scene.getFocusOwner().getId());
    }

    private boolean isIn(Class<? extends Node> kind) {
        return Stream.iterate(scene.getFocusOwner(), Objects::nonNull, Node::getParent)
                .anyMatch(kind::isInstance);
    }
}
