package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.theme.Styles;

import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.DataFormat;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The context menu that copies a text. It copies the text as it was at the right click, even if
/// the text changes while the menu is open.
public final class CopyMenu {
    private CopyMenu() {}

    /// Offers *Copy* for one text, anywhere on a node.
    public static void install(Node node, String text) {
        node.setOnContextMenuRequested(event -> show(node, event, text, ""));
    }

    /// Offers *Copy* for each label and text flow in a panel, including those that are added later.
    public static void installOnTexts(Node panel) {
        installOnTexts(panel, "");
    }

    /// @param all the text for a second item, *Copy all*; empty for none
    static void installOnTexts(Node panel, String all) {
        panel.setOnContextMenuRequested(event -> show(panel, event, textAt(event), all));
    }

    /// The text under the pointer; empty for none, and for the text of a button.
    public static String textAt(ContextMenuEvent event) {
        List<Node> path =
                Stream.iterate((Node) event.getTarget(), Objects::nonNull, Node::getParent)
                        .toList();
        return path.stream().anyMatch(ButtonBase.class::isInstance)
                ? ""
                : path.stream()
                        .map(CopyMenu::textOf)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("");
    }

    private static String textOf(Node node) {
        return switch (node) {
            // The shown text of a heading has spaces between its letters.
            case Label heading when heading.getStyleClass().contains(Styles.HEADING) ->
                    Objects.toString(heading.getAccessibleText(), "");
            case Label label -> Objects.toString(label.getText(), "");
            case TextFlow flow ->
                    flow.getChildren().stream()
                            .map(part -> part instanceof Text text ? text.getText() : "")
                            .collect(Collectors.joining());
            default -> "";
        };
    }

    /// @param all the text for a second item, *Copy all*; empty for none
    public static void show(Node node, ContextMenuEvent event, String text, String all) {
        ContextMenu menu = new ContextMenu();
        if (!text.isBlank()) {
            menu.getItems().add(item("copy-text", say("Copy"), text));
        }
        if (!all.isBlank()) {
            menu.getItems().add(item("copy-all-texts", say("Copy all"), all));
        }
        if (!menu.getItems().isEmpty()) {
            event.consume();
            // The window owns the menu. The menu of a node closes when that node is replaced.
            menu.show(node.getScene().getWindow(), event.getScreenX(), event.getScreenY());
        }
    }

    private static MenuItem item(String id, String name, String text) {
        MenuItem item = new MenuItem(name);
        item.setId(id);
        item.setOnAction(_ -> copy(text));
        return item;
    }

    public static void copy(String text) {
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
    }
}
