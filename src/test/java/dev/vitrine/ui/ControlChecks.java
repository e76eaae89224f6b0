package dev.vitrine.ui;

import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Control;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuBar;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Slider;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Finds what is unfinished about the controls of a screen, a form or a menu. On the JavaFX thread.
final class ControlChecks {
    private static final double PIXEL = 1;

    /// More stops of Tab than any screen has.
    private static final int STOPS_MAX = 400;

    private final Parent part;
    private final List<Control> controls;
    private final List<String> faults = new ArrayList<>();

    private ControlChecks(Parent part) {
        this.part = part;
        controls =
                RandomInputs.shown(part)
                        .filter(ControlChecks::isControl)
                        // The field of a spinner is a part of it.
                        .filter(each ->
                                !(each.getParent() instanceof Spinner
                                        || each.getParent() instanceof ComboBoxBase))
                        .map(Control.class::cast)
                        .toList();
    }

    static List<String> of(Parent part) {
        ControlChecks checks = new ControlChecks(part);
        Fitting.cutTexts(part, checks.faults);
        checks.checkHeights();
        checks.checkCovering();
        checks.checkNames();
        checks.checkTab();
        return checks.faults;
    }

    private static boolean isControl(Node node) {
        return node instanceof ButtonBase
                || node instanceof TextInputControl
                || node instanceof ComboBoxBase
                || node instanceof Spinner
                || node instanceof Slider
                || node instanceof ListView;
    }

    private static boolean hasBox(Control control) {
        return !(control instanceof Hyperlink
                || control instanceof CheckBox
                || control instanceof RadioButton
                || control instanceof Slider
                || control instanceof ListView
                || control instanceof TextArea
                || control.getStyleClass().contains("v-step"));
    }

    private static Bounds boundsOf(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    /// The outermost row that has a node, with nothing but rows between them.
    private static Node rowOf(Node node) {
        Node row = node;
        while (row.getParent() instanceof HBox || row.getParent() instanceof FlowPane) {
            row = row.getParent();
        }
        return row;
    }

    private void checkHeights() {
        forEachPair(
                controls.stream().filter(ControlChecks::hasBox).toList(),
                (one, other) -> {
                    Bounds a = boundsOf(one);
                    Bounds b = boundsOf(other);
                    boolean isOneLine =
                            a.getMinY() < b.getCenterY() && b.getCenterY() < a.getMaxY();
                    if (isOneLine
                            && rowOf(one).equals(rowOf(other))
                            && (Math.abs(a.getHeight() - b.getHeight()) > PIXEL
                                    || Math.abs(a.getMinY() - b.getMinY()) > PIXEL)) {
                        faults.add(
                                "%s is %.0f high at %.0f, and %s is %.0f high at %.0f"
                                        .formatted(
                                                nameOf(one),
                                                a.getHeight(),
                                                a.getMinY(),
                                                nameOf(other),
                                                b.getHeight(),
                                                b.getMinY()));
                    }
                });
    }

    private static <T> void forEachPair(List<T> all, BiConsumer<T, T> check) {
        for (int i = 0; i < all.size(); i++) {
            for (int j = i + 1; j < all.size(); j++) {
                check.accept(all.get(i), all.get(j));
            }
        }
    }

    /// No control and no text lies over another one, or outside the window.
    private void checkCovering() {
        List<Node> all =
                RandomInputs.shown(part)
                        .filter(each ->
                                controls.contains(each)
                                        || (each instanceof Label label
                                                && label.getText() != null
                                                && !label.getText().isBlank()))
                        .toList();
        forEachPair(
                all.stream().filter(each -> !isBackground(each)).toList(),
                (one, other) -> {
                    if (!isInside(other, one)
                            && scrollerOf(one).equals(scrollerOf(other))
                            && inner(one).intersects(inner(other))) {
                        faults.add(nameOf(other) + " covers " + nameOf(one));
                    }
                });
        Bounds window =
                new BoundingBox(0, 0, part.getScene().getWidth(), part.getScene().getHeight());
        all.stream()
                .filter(each -> scrollerOf(each).isEmpty() && !window.contains(inner(each)))
                .forEach(each -> faults.add(nameOf(each) + " is outside the window"));
    }

    /// An empty button behind the texts of a card makes the whole card clickable.
    private static boolean isBackground(Node node) {
        return node instanceof Button button
                && button.getText().isEmpty()
                && button.getGraphic() == null;
    }

    private static Bounds inner(Node node) {
        Bounds whole = boundsOf(node);
        return new BoundingBox(
                whole.getMinX() + PIXEL,
                whole.getMinY() + PIXEL,
                whole.getWidth() - 2 * PIXEL,
                whole.getHeight() - 2 * PIXEL);
    }

    private static Stream<Node> parentsOf(Node node) {
        return Stream.iterate(node.getParent(), Objects::nonNull, Node::getParent);
    }

    private static boolean isInside(Node node, Node outer) {
        return parentsOf(node).anyMatch(outer::equals);
    }

    private static Optional<Node> scrollerOf(Node node) {
        return parentsOf(node)
                .filter(each -> each instanceof ScrollPane || each instanceof ListView)
                .findFirst();
    }

    private void checkNames() {
        for (Control each : controls) {
            String name = each.getAccessibleText();
            if (name == null && each instanceof Labeled labeled) {
                name = labeled.getText();
            }
            if (name == null
                    && each.queryAccessibleAttribute(AccessibleAttribute.LABELED_BY)
                            instanceof Label label) {
                name = label.getText();
            }
            if (name == null || name.chars().noneMatch(Character::isLetterOrDigit)) {
                faults.add(nameOf(each) + " has no name for screen readers");
            }
        }
    }

    /// Alt leads to the menu bar, and the arrow keys lead through a group of buttons or a list.
    private void checkTab() {
        List<Control> wanted =
                controls.stream()
                        .filter(each -> !each.isDisabled())
                        .filter(each ->
                                parentsOf(each)
                                        .noneMatch(it ->
                                                it instanceof MenuBar || it instanceof ListView))
                        .filter(each ->
                                !(each instanceof ToggleButton toggle
                                        && toggle.getToggleGroup() != null
                                        && !toggle.isSelected()))
                        .toList();
        Scene scene = part.getScene();
        Node before = scene.getFocusOwner();
        Set<Node> stops = new HashSet<>();
        wanted.stream().filter(Node::isFocusTraversable).findFirst().ifPresent(Node::requestFocus);
        while (!wanted.isEmpty() && stops.size() < STOPS_MAX && stops.add(scene.getFocusOwner())) {
            scene.getFocusOwner().requestFocusTraversal(TraversalDirection.NEXT);
        }
        wanted.stream()
                // The strip of a lesson is the stop for its main button, which is often disabled.
                .filter(each ->
                        !stops.contains(each)
                                && !("main-button".equals(each.getId())
                                        && parentsOf(each).anyMatch(stops::contains)))
                .forEach(each -> faults.add("Tab does not reach " + nameOf(each)));
        if (before != null) {
            before.requestFocus();
        }
    }

    private static String nameOf(Node node) {
        return node.getId() == null && node instanceof Labeled labeled
                ? "“" + labeled.getText() + "”"
                : Fitting.nameOf(node);
    }
}
