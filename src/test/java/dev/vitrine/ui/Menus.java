package dev.vitrine.ui;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the items of menus that are closed. On the JavaFX thread.
final class Menus {
    /// A menu of the bar, or a button with a menu.
    private record Root(String id, boolean isShowing, Supplier<List<MenuItem>> items) {}

    private Menus() {}

    /// The items as the menu would show them now.
    static List<MenuItem> itemsOf(MenuButton button) {
        if (button.getOnShowing() != null && !button.isShowing()) {
            button.getOnShowing().handle(null);
        }
        return button.getItems();
    }

    /// The items as a menu of the bar would show them now.
    static List<MenuItem> itemsOf(Menu menu) {
        if (!menu.isShowing()) {
            menu.getOnShowing().handle(null);
        }
        return menu.getItems();
    }

    static Stream<MenuItem> all(List<MenuItem> items) {
        return items.stream()
                .flatMap(each ->
                        Stream.concat(
                                Stream.of(each),
                                each instanceof Menu menu ? all(menu.getItems()) : Stream.empty()));
    }

    static MenuBar bar(Scene scene) {
        return (MenuBar) Objects.requireNonNull(scene.lookup("#menu-bar"));
    }

    /// The buttons come first, because they are the shorter way.
    private static Stream<Root> roots(Scene scene) {
        Stream<Root> buttons =
                scene.getRoot().lookupAll(".menu-button").stream()
                        .filter(each -> isShown(each) && !each.getStyleClass().contains("menu"))
                        .map(MenuButton.class::cast)
                        .map(each -> new Root(each.getId(), each.isShowing(), () -> itemsOf(each)));
        return Stream.concat(
                buttons,
                Stream.of(bar(scene))
                        .filter(Menus::isShown)
                        .flatMap(bar -> bar.getMenus().stream())
                        .map(each ->
                                new Root(each.getId(), each.isShowing(), () -> itemsOf(each))));
    }

    static boolean isShown(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    }

    /// The item with this id, unless it is grey.
    static Optional<MenuItem> find(Scene scene, String id) {
        return roots(scene).flatMap(root -> offered(root, id).stream()).findFirst();
    }

    static MenuItem item(Scene scene, String id) {
        return find(scene, id).orElseThrow(() -> new AssertionError("no menu offers " + id));
    }

    private static Optional<MenuItem> offered(Root root, String id) {
        return all(root.items.get())
                .filter(each -> id.equals(each.getId()) && each.isVisible() && !each.isDisable())
                .findFirst();
    }

    /// The ids of the closed menus that lead to an item that is not grey, the outer one first.
    static List<String> wayTo(Scene scene, String id) {
        return way(roots(scene), id);
    }

    /// The same, but only through the menu bar.
    static List<String> wayInBar(Scene scene, String id) {
        return way(roots(scene).filter(each -> String.valueOf(each.id).startsWith("menu-")), id);
    }

    private static List<String> way(Stream<Root> roots, String id) {
        for (Root root : roots.toList()) {
            MenuItem item = offered(root, id).orElse(null);
            if (item != null) {
                List<String> way =
                        Stream.iterate(item.getParentMenu(), Objects::nonNull, Menu::getParentMenu)
                                .filter(each -> !each.isShowing() && !each.getId().equals(root.id))
                                .map(Menu::getId)
                                .collect(Collectors.toCollection(ArrayList::new));
                if (!root.isShowing) {
                    way.add(root.id);
                }
                return way.reversed();
            }
        }
        return List.of();
    }
}
