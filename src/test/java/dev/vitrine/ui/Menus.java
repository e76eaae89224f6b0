package dev.vitrine.ui;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Finds the items of menus that are closed. On the JavaFX thread.
final class Menus {
    private Menus() {}

    /// The items as the menu would show them now.
    static List<MenuItem> itemsOf(MenuButton button) {
        if (button.getOnShowing() != null && !button.isShowing()) {
            button.getOnShowing().handle(null);
        }
        return button.getItems();
    }

    static Stream<MenuItem> all(List<MenuItem> items) {
        return items.stream()
                .flatMap(each ->
                        Stream.concat(
                                Stream.of(each),
                                each instanceof Menu menu ? all(menu.getItems()) : Stream.empty()));
    }

    private static Stream<MenuButton> buttons(Scene scene) {
        return scene.getRoot().lookupAll(".menu-button").stream()
                .map(MenuButton.class::cast)
                .filter(Menus::isShown);
    }

    static boolean isShown(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    }

    static MenuItem item(Scene scene, String id) {
        return buttons(scene)
                .flatMap(each -> all(itemsOf(each)))
                .filter(each -> id.equals(each.getId()) && each.isVisible() && !each.isDisable())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no menu offers " + id));
    }

    /// The ids of the closed menus that lead to an item, the outer one first.
    static List<String> wayTo(Scene scene, String id) {
        for (MenuButton button : buttons(scene).toList()) {
            MenuItem item =
                    all(itemsOf(button))
                            .filter(each -> id.equals(each.getId()))
                            .findFirst()
                            .orElse(null);
            if (item != null) {
                return Stream.concat(
                                Stream.of(button)
                                        .filter(it -> !it.isShowing())
                                        .map(MenuButton::getId),
                                Stream.ofNullable(item.getParentMenu())
                                        .filter(it -> !it.isShowing())
                                        .map(Menu::getId))
                        .toList();
            }
        }
        return List.of();
    }
}
