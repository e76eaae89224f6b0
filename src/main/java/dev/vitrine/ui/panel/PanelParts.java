package dev.vitrine.ui.panel;

import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/// Factory methods and utilities for controls that several panels use. The setters are for FXML:
/// `PanelParts.icon="CROSS"`.
public final class PanelParts {

    private PanelParts() {}

    /// Inter has no small capitals, so headings use capital letters with extra space.
    private static String capitals(String text) {
        return String.join("\u200A", text.toUpperCase(Locale.ROOT).split(""));
    }

    /// A heading in capital letters. Its text is bound to its accessible text, so set that to
    /// change the heading.
    public static Label heading(String text) {
        Label heading = new Label();
        setHeading(heading, text);
        return heading;
    }

    public static void setHeading(Label heading, String text) {
        heading.setAccessibleText(text);
        heading.textProperty()
                .bind(heading.accessibleTextProperty().orElse("").map(PanelParts::capitals));
        heading.getStyleClass().add(Styles.HEADING);
    }

    /// @param name the name of a [PanelIcon]
    public static void setIcon(Button button, String name) {
        button.setGraphic(PanelIcon.valueOf(name).node());
        button.getStyleClass().add(Styles.ICON);
    }

    /// Shows a node, or hides it and frees its space.
    public static void show(Node node, boolean shown) {
        node.setVisible(shown);
        node.setManaged(shown);
    }

    /// Whether the focus owner is inside `part`. [Node#isFocusWithin] is false while the user is in
    /// another window, and stays true after the focused node has left the scene.
    public static boolean hasFocus(Node part) {
        Node owner = part.getScene() == null ? null : part.getScene().getFocusOwner();
        return Stream.iterate(owner, Objects::nonNull, Node::getParent).anyMatch(part::equals);
    }

    /// A label with a single line.
    public static Label label(String text, String... styles) {
        Label label = new Label(text);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /// A label that wraps its text.
    public static Label text(String text) {
        Label label = new Label(text);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    public static Label text(String text, String style) {
        Label label = text(text);
        label.getStyleClass().add(style);
        return label;
    }

    /// A button without mnemonic parsing, for a text from a lesson, a user or Kafka. Otherwise
    /// JavaFX would hide the text's first underscore.
    public static Button button(String text) {
        Button button = new Button(text);
        button.setMnemonicParsing(false);
        return button;
    }

    /// A button with only an icon.
    ///
    /// @param english what it does, for the tooltip and screen readers
    public static Button iconButton(PanelIcon icon, String english, Runnable action) {
        Button button = new Button();
        setIcon(button, icon.name());
        LiveText.setAccessibleTip(button, english);
        button.setOnAction(event -> action.run());
        return button;
    }

    /// Scrolls just far enough to show a part of the column, or its top if it is too high.
    public static void reveal(ScrollPane scroll, Region column, Node part) {
        double room = scroll.getViewportBounds().getHeight();
        double beyond = column.getHeight() - room;
        if (room <= 0 || beyond <= 0) {
            return;
        }
        double seenFrom = scroll.getVvalue() * beyond;
        double top = part.getBoundsInParent().getMinY();
        double bottom = Math.min(top + room, part.getBoundsInParent().getMaxY());
        if (top < seenFrom) {
            scroll.setVvalue(top / beyond);
        } else if (bottom > seenFrom + room) {
            scroll.setVvalue(Math.min(1, (bottom - room) / beyond));
        }
    }

    public static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }
}
