package dev.vitrine.ui;

import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.glossary.LinkedText;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The texts of controls and drawings, with their tips and what a screen reader says.
final class ScreenTexts {
    private final List<String> texts = new ArrayList<>();
    private final Predicate<Node> isRead;

    private ScreenTexts(Node root, Predicate<Node> isRead) {
        this.isRead = isRead;
        collect(root);
    }

    static List<String> all(Node root) {
        // JavaFX gives each tab a button that closes it, and names it itself. It is never shown.
        return new ScreenTexts(root, node -> !node.getStyleClass().contains("tab-close-button"))
                .texts;
    }

    static List<String> visible(Node root) {
        return new ScreenTexts(root, Node::isVisible).texts;
    }

    private void collect(Node node) {
        if (!isRead.test(node)) {
            return;
        }
        if (node instanceof LinkedText words) {
            // Its links appear when the glossary has been read.
            add(words.getText());
            return;
        }
        add(node.getAccessibleText());
        add(node.getAccessibleHelp());
        if (node instanceof Control control && control.getTooltip() != null) {
            add(control.getTooltip().getText());
        }
        if (node instanceof MenuButton menu) {
            Menus.itemsOf(menu).forEach(each -> add(each.getText()));
        }
        if (node instanceof MenuBar bar) {
            bar.getMenus()
                    .forEach(menu ->
                            Menus.all(Menus.itemsOf(menu)).forEach(each -> add(each.getText())));
        }
        switch (node) {
            case Labeled labeled -> add(labeled.getText());
            case TextInputControl input -> add(input.getPromptText());
            case Text text -> add(text.getText());
            case DrawingView view -> {
                for (DrawnElement element : view.drawing().elements()) {
                    add(element.text());
                    add(element.tip());
                }
                for (Shape shape : view.drawing().shapes()) {
                    if (shape instanceof Shape.Label label) {
                        add(label.text());
                    }
                }
            }
            default -> {}
        }
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(this::collect);
        }
    }

    private void add(String text) {
        if (text != null && !text.isBlank()) {
            texts.add(text);
        }
    }
}
