package dev.vitrine.ui.draw;

import javafx.event.EventDispatcher;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.Locale;

/// Corrects the key codes of non-English keyboards to match the typed character. On Linux, JavaFX
/// reports the French key for 3 as a quotation mark, and has no code for a Russian letter.
public final class KeyboardLayouts {
    /// The letters of a Russian keyboard, and the characters on the same keys of an English
    /// keyboard.
    private static final String RUSSIAN = "йцукенгшщзхъфывапролджэячсмитьбю";

    private static final String ENGLISH = "qwertyuiop[]asdfghjkl;'zxcvbnm,.";

    private KeyboardLayouts() {}

    /// All filters, handlers and controls of the scene get the corrected codes.
    public static void install(Scene scene) {
        EventDispatcher next = scene.getEventDispatcher();
        scene.setEventDispatcher((event, tail) ->
                next.dispatchEvent(event instanceof KeyEvent key ? corrected(key) : event, tail));
    }

    /// Returns the character of a typed key. A Russian letter is mapped to the English character on
    /// the same key.
    public static String character(KeyEvent typed) {
        return inEnglish(typed.getCharacter());
    }

    private static String inEnglish(String text) {
        int place = text.length() == 1 ? RUSSIAN.indexOf(text.toLowerCase(Locale.ROOT)) : -1;
        return place < 0 ? text : ENGLISH.substring(place, place + 1);
    }

    private static KeyEvent corrected(KeyEvent event) {
        KeyCode code = codeOf(event);
        return code == event.getCode()
                ? event
                : new KeyEvent(
                        event.getSource(),
                        event.getTarget(),
                        event.getEventType(),
                        event.getCharacter(),
                        event.getText(),
                        code,
                        event.isShiftDown(),
                        event.isControlDown(),
                        event.isAltDown(),
                        event.isMetaDown());
    }

    private static KeyCode codeOf(KeyEvent event) {
        KeyCode code = event.getCode();
        String text = inEnglish(event.getText());
        if (text.matches("\\d") && !code.isDigitKey()) {
            return KeyCode.valueOf("DIGIT" + text);
        }
        if (text.matches("[a-z]") && code == KeyCode.UNDEFINED) {
            return KeyCode.valueOf(text.toUpperCase(Locale.ROOT));
        }
        // Windows reports the French key for minus as 6.
        boolean isMinus = text.equals("-") && code.isDigitKey() && Modifiers.isShortcut(event);
        return isMinus ? KeyCode.MINUS : code;
    }
}
