package dev.vitrine.ui.command;

import dev.vitrine.ui.theme.LiveText;

import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The handlers of one window's commands, and the buttons that run them. On the JavaFX thread.
public final class CommandSet {
    private record Attached(Command command, ButtonBase button) {}

    private final Map<Command, Handler> handlers = new EnumMap<>(Command.class);
    private final List<Attached> buttons = new ArrayList<>();
    private final Supplier<Scope> scope;

    public CommandSet(Supplier<Scope> scope) {
        this.scope = scope;
    }

    public Scope scope() {
        return scope.get();
    }

    /// The handler of a command, to say what it does.
    public Handler on(Command command) {
        return handlers.computeIfAbsent(command, Handler::new);
    }

    public boolean isPossible(Command command) {
        return command.worksIn(scope()) && on(command).condition.getAsBoolean();
    }

    /// Runs the command if it is possible.
    public void run(Command command) {
        if (isPossible(command)) {
            on(command).effect.run();
        }
        refresh();
    }

    /// A button with the command's name and symbol.
    public Button button(Command command) {
        return named(command, new Button());
    }

    /// A button that shows the command's tick.
    public ToggleButton toggle(Command command) {
        return named(command, new ToggleButton());
    }

    private <B extends ButtonBase> B named(Command command, B button) {
        LiveText.keep(button.textProperty(), command::text);
        return attach(command, button);
    }

    /// Lets a button run a command. It gets the id, the symbol and a tooltip with the key. It is
    /// grey while the command is not possible. A toggle button shows the command's tick.
    public <B extends ButtonBase> B attach(Command command, B button) {
        button.setId(command.id());
        button.setMnemonicParsing(false);
        button.setMinWidth(Region.USE_PREF_SIZE);
        command.symbol().ifPresent(symbol -> button.setGraphic(symbol.node()));
        Tooltip tip = new Tooltip();
        LiveText.keep(tip.textProperty(), () -> command.withKey(command.text()));
        button.setTooltip(tip);
        if (button instanceof MenuButton menu) {
            fillWhenShown(menu, () -> MenuItems.ofChoices(this, command));
        } else {
            button.setOnAction(_ -> run(command));
        }
        buttons.add(new Attached(command, button));
        return button;
    }

    /// Gives a button the items of these groups of the menu bar.
    public void fill(MenuButton button, MenuGroup... groups) {
        fillWhenShown(button, () -> MenuItems.ofGroups(this, List.of(groups)));
    }

    private static void fillWhenShown(MenuButton button, Supplier<List<MenuItem>> items) {
        // JavaFX does not open a menu without items.
        button.getItems().setAll(new MenuItem(""));
        button.setOnShowing(_ -> button.getItems().setAll(items.get()));
    }

    /// Updates the buttons of the present scope. The window calls it before each frame.
    public void refresh() {
        for (Attached each : buttons) {
            if (each.button.getScene() != null && each.button.isVisible()) {
                each.button.setDisable(!isPossible(each.command));
                var tick = on(each.command).tick;
                if (each.button instanceof ToggleButton toggle && tick != null) {
                    toggle.setSelected(tick.getAsBoolean());
                }
            }
        }
    }
}
