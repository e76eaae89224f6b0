package dev.vitrine.ui.command;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.OperatingSystem;

import javafx.scene.input.KeyCode;

import java.util.Set;

/// A key of a command.
///
/// @param character the typed character, if that decides and not the code; otherwise empty
/// @param hasShortcut whether it needs Ctrl, or Cmd on macOS
/// @param scopes where the key works, if its command works there
public record Key(
        KeyCode code, String character, boolean hasShortcut, boolean hasShift, Set<Scope> scopes) {
    /// Stands for all digits.
    static final KeyCode DIGITS = KeyCode.DIGIT1;

    static Key key(KeyCode code) {
        return new Key(code, "", false, false, Scope.ALL);
    }

    static Key shift(KeyCode code) {
        return key(code).withShift();
    }

    static Key shortcut(KeyCode code) {
        return new Key(code, "", true, false, Scope.ALL);
    }

    /// For a character that keyboards have on different keys.
    static Key typed(String character) {
        return new Key(KeyCode.UNDEFINED, character, false, false, Scope.ALL);
    }

    Key withShift() {
        return new Key(code, character, hasShortcut, true, scopes);
    }

    Key in(Set<Scope> only) {
        return new Key(code, character, hasShortcut, hasShift, only);
    }

    /// Many keyboards have plus on the equals key.
    boolean isPressed(KeyCode pressed, boolean withShortcut, boolean withShift) {
        KeyCode meant =
                switch (pressed) {
                    case EQUALS, ADD -> KeyCode.PLUS;
                    case SUBTRACT -> KeyCode.MINUS;
                    default -> pressed.isDigitKey() ? DIGITS : pressed;
                };
        return character.isEmpty()
                && code == meant
                && hasShortcut == withShortcut
                && hasShift == withShift;
    }

    boolean isTyped(String typed) {
        return !character.isEmpty() && character.equals(typed.replace('=', '+'));
    }

    /// The key as the user's keyboard has it: `Ctrl S`, `Cmd S`, `Strg S`.
    public String text() {
        String shortcut = say(OperatingSystem.isMac() ? "Cmd" : "Ctrl") + " ";
        return (hasShortcut ? shortcut : "") + (hasShift ? say("Shift") + " " : "") + name();
    }

    private String name() {
        return switch (code) {
            case UNDEFINED -> character.replace('-', '−');
            case DIGIT1 -> "1 … 9";
            case PLUS -> "+";
            case MINUS -> "−";
            case LEFT -> "←";
            case RIGHT -> "→";
            case UP -> "↑";
            case DOWN -> "↓";
            case SPACE -> say("Space");
            case ENTER -> say("Enter");
            case BACK_SPACE -> say("Backspace");
            case DELETE -> say("Del");
            case END -> say("End");
            case PAGE_UP -> say("Page Up");
            case PAGE_DOWN -> say("Page Down");
            default -> code.getName();
        };
    }
}
