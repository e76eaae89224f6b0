package dev.vitrine.ui.command;

import dev.vitrine.ui.draw.KeyboardLayouts;
import dev.vitrine.ui.draw.Modifiers;

import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Runs the command of a key, unless the key is meant for the control that has the focus.
public final class Keys {
    private final Scene scene;
    private final CommandSet commands;
    private final FocusedControl focused;

    private Keys(Scene scene, CommandSet commands, BooleanSupplier isFormOpen) {
        this.scene = scene;
        this.commands = commands;
        focused = new FocusedControl(scene, isFormOpen);
    }

    /// @param isFormOpen whether a form is open, which gets all keys that type or move
    public static void install(Scene scene, CommandSet commands, BooleanSupplier isFormOpen) {
        KeyboardLayouts.install(scene);
        Keys keys = new Keys(scene, commands, isFormOpen);
        // A text, a list and the console copy for themselves, so they get that key first.
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> keys.pressed(event, each -> each != Command.COPY_SENTENCE));
        scene.addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> keys.pressed(event, each -> each == Command.COPY_SENTENCE));
        scene.addEventFilter(KeyEvent.KEY_TYPED, keys::typed);
    }

    private void pressed(KeyEvent event, Predicate<Command> isDue) {
        boolean isShortcut = Modifiers.isShortcut(event);
        if (!isShortcut && !Modifiers.isPlain(event)) {
            return;
        }
        Scope scope = commands.scope();
        KeyCode code = event.getCode();
        // With all panels, Shift gives many keys a meaning of their own.
        boolean ignoresShift =
                isShortcut
                        || code.isFunctionKey()
                        || code == KeyCode.ESCAPE
                        || !Scope.PANELS.contains(scope);
        find(scope, key -> key.isPressed(code, isShortcut, event.isShiftDown()))
                .or(() ->
                        find(scope, key -> ignoresShift && key.isPressed(code, isShortcut, false)))
                .filter(command -> isDue.test(command) && !focused.takes(event, scope))
                .filter(command ->
                        code.isDigitKey()
                                ? commands.on(command).digit.test(digit(code))
                                : run(command))
                .ifPresent(_ -> event.consume());
    }

    /// The digit of a key, which ends its name: "5" or "Numpad 5".
    private static int digit(KeyCode code) {
        return Character.digit(code.getName().charAt(code.getName().length() - 1), 10);
    }

    private void typed(KeyEvent event) {
        Scope scope = commands.scope();
        String character = KeyboardLayouts.character(event);
        if (focused.takesCharacter(character, scope) || Modifiers.isShortcut(event)) {
            return;
        }
        boolean isDone =
                find(scope, key -> key.isTyped(character)).filter(this::run).isPresent()
                        || typedWithShift(event, scope);
        // A lecture has typed the digits of its number field already.
        if (isDone || scope == Scope.LECTURE) {
            event.consume();
        }
    }

    /// Handles a digit that is typed with Shift, as on a French keyboard. Only the typed character
    /// distinguishes it from the symbol that other keyboards have there.
    private boolean typedWithShift(KeyEvent typed, Scope scope) {
        if (!Scope.PANELS.contains(scope)
                || !typed.getCharacter().matches("[1-9]")
                || !typed.isShiftDown()
                || !Modifiers.isPlain(typed)) {
            return false;
        }
        int digit = Integer.parseInt(typed.getCharacter());
        boolean isDone =
                find(scope, key -> key.code() == Key.DIGITS)
                        .filter(command -> commands.on(command).digit.test(digit))
                        .isPresent();
        if (scene.getFocusOwner() instanceof TextInputControl answer) {
            // The answer is a number, and its field got the focus too late for this digit.
            answer.replaceSelection(typed.getCharacter());
        }
        return isDone;
    }

    private static Optional<Command> find(Scope scope, Predicate<Key> isIt) {
        return Stream.of(Command.values())
                .filter(command -> command.keysIn(scope).stream().anyMatch(isIt))
                .findFirst();
    }

    private boolean run(Command command) {
        Handler handler = commands.on(command);
        boolean runs = handler.explains || commands.isPossible(command);
        if (runs) {
            handler.effect.run();
        }
        return runs;
    }
}
