package dev.vitrine.ui.command;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.theme.LiveText;

import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Builds menus from the declared commands. A menu gets its items each time it opens, so they show
/// the present state and cost nothing at the start.
public final class MenuItems {
    /// Shows a key beside an item. It matches no event, because [Keys] runs all commands.
    private static final class ShownKey extends KeyCombination {
        private final String text;

        ShownKey(String text) {
            this.text = text;
        }

        @Override
        public boolean match(KeyEvent event) {
            return false;
        }

        @Override
        public String getDisplayText() {
            return text;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof ShownKey key && text.equals(key.text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }

    private MenuItems() {}

    /// The menu bar with all commands. On macOS it is the system's.
    public static MenuBar bar(CommandSet commands) {
        MenuBar bar = new MenuBar();
        bar.setId("menu-bar");
        bar.setUseSystemMenuBar(true);
        LiveText.keep(bar.accessibleTextProperty(), () -> say("Menu bar"));
        for (MenuGroup.Title title : MenuGroup.Title.values()) {
            // JavaFX does not open a menu without items.
            Menu menu = new Menu("", null, new MenuItem(""));
            menu.setId("menu-" + title.name().toLowerCase(Locale.ROOT));
            LiveText.keep(menu.textProperty(), () -> "_" + say(title.inEnglish()));
            menu.setOnShowing(_ -> menu.getItems().setAll(of(commands, title)));
            bar.getMenus().add(menu);
        }
        return bar;
    }

    /// Opens the choices of a command below a node.
    public static void showChoices(CommandSet commands, Command command, Node below) {
        ContextMenu menu = new ContextMenu(ofChoices(commands, command).toArray(MenuItem[]::new));
        menu.show(below, Side.BOTTOM, 0, 0);
        // As in the other menus, the first arrow key goes to the first item.
        menu.getSkin().getNode().requestFocus();
    }

    private static List<MenuItem> of(CommandSet commands, MenuGroup.Title title) {
        List<MenuGroup> groups =
                Stream.of(MenuGroup.values()).filter(each -> each.title == title).toList();
        List<MenuItem> items = new ArrayList<>();
        MenuGroup before = groups.getFirst();
        for (MenuGroup group : groups) {
            if (group.block != before.block) {
                items.add(new SeparatorMenuItem());
            }
            if (group.submenuId.isEmpty()) {
                items.addAll(ofGroups(commands, List.of(group)));
            } else if (!group.submenuId.equals(before.submenuId) || items.isEmpty()) {
                List<MenuGroup> its =
                        groups.stream()
                                .filter(each -> each.submenuId.equals(group.submenuId))
                                .toList();
                items.add(submenu(group.submenuId, say(group.submenu), ofGroups(commands, its)));
            }
            before = group;
        }
        return items;
    }

    /// The items of some groups, with a line between two of them.
    static List<MenuItem> ofGroups(CommandSet commands, List<MenuGroup> groups) {
        List<MenuItem> items = new ArrayList<>();
        for (MenuGroup group : groups) {
            List<MenuItem> its =
                    Stream.of(Command.values())
                            .filter(each -> each.group() == group)
                            .flatMap(each -> of(commands, each).stream())
                            .toList();
            if (!items.isEmpty() && !its.isEmpty()) {
                items.add(new SeparatorMenuItem());
            }
            items.addAll(its);
        }
        return items;
    }

    private static List<MenuItem> of(CommandSet commands, Command command) {
        Handler handler = commands.on(command);
        if (handler.isInline) {
            return ofChoices(commands, command);
        }
        boolean isPossible = commands.isPossible(command);
        MenuItem item;
        if (handler.choices != null) {
            item = submenu(command.id(), "", isPossible ? ofChoices(commands, command) : List.of());
            item.setDisable(((Menu) item).getItems().isEmpty());
        } else {
            item = handler.tick == null ? new MenuItem() : ticked(handler.tick.getAsBoolean());
            item.setDisable(!isPossible);
            item.setOnAction(_ -> commands.run(command));
        }
        describe(item, command.id(), handler.text.get());
        showKey(item, command, commands.scope());
        return List.of(item);
    }

    private static MenuItem ticked(boolean isOn) {
        CheckMenuItem item = new CheckMenuItem();
        item.setSelected(isOn);
        return item;
    }

    /// A grey command shows its key, too. A command that works here only without its key does not.
    private static void showKey(MenuItem item, Command command, Scope scope) {
        List<Key> keys = command.worksIn(scope) ? command.keysIn(scope) : command.keys();
        if (keys.isEmpty()) {
            return;
        }
        Key key = keys.getFirst();
        if (item instanceof Menu || (OperatingSystem.isMac() && !key.hasShortcut())) {
            // A submenu has no place for a key. The menu bar of macOS would take a plain key away
            // from text fields.
            item.setText(item.getText() + " (" + key.text() + ")");
        } else if (OperatingSystem.isMac()) {
            item.setAccelerator(
                    key.hasShift()
                            ? new KeyCodeCombination(
                                    key.code(), KeyCombination.META_DOWN, KeyCombination.SHIFT_DOWN)
                            : new KeyCodeCombination(key.code(), KeyCombination.META_DOWN));
        } else {
            item.setAccelerator(new ShownKey(key.text()));
        }
    }

    static List<MenuItem> ofChoices(CommandSet commands, Command command) {
        var choices = commands.on(command).choices;
        boolean isPossible = commands.isPossible(command);
        return choices == null
                ? List.of()
                : choices.get().stream().map(each -> item(each, isPossible)).toList();
    }

    private static MenuItem item(Choice choice, boolean isPossible) {
        MenuItem item =
                switch (choice.kind()) {
                    case ACTION, NOTE -> new MenuItem();
                    case VALUE, TICKED -> {
                        RadioMenuItem value = new RadioMenuItem();
                        value.setSelected(choice.kind() == Choice.Kind.TICKED);
                        yield value;
                    }
                };
        describe(item, choice.id(), choice.text());
        item.setDisable(!isPossible || choice.kind() == Choice.Kind.NOTE);
        item.setOnAction(_ -> choice.effect().run());
        return item;
    }

    /// It opens even if all its items are grey, so that the user can read them and their keys.
    private static Menu submenu(String id, String text, List<MenuItem> items) {
        Menu menu = new Menu("", null, items.toArray(MenuItem[]::new));
        describe(menu, id, text);
        return menu;
    }

    private static void describe(MenuItem item, String id, String text) {
        item.setId(id);
        // The text can be a user's, such as the name of a file.
        item.setMnemonicParsing(false);
        item.setText(text);
    }
}
