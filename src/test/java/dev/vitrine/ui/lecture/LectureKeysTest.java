package dev.vitrine.ui.lecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.Fx;

import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

final class LectureKeysTest {
    private final List<String> done = new ArrayList<>();
    private boolean isOn = true;

    private LectureKeys.Actions actions() {
        return (LectureKeys.Actions)
                Proxy.newProxyInstance(
                        LectureKeys.Actions.class.getClassLoader(),
                        new Class<?>[] {LectureKeys.Actions.class},
                        (_, method, values) -> {
                            if (method.getName().equals("isOn")) {
                                return isOn;
                            }
                            if (method.getName().equals("isTypingCount")) {
                                return done.contains("typeNextCount");
                            }
                            done.add(
                                    method.getName()
                                            + (values == null ? "" : Arrays.toString(values)));
                            return null;
                        });
    }

    /// What happens when a key is pressed and its character arrives, as with a real keyboard.
    private List<String> press(KeyCode code, String character, boolean isTyping) {
        return Fx.on(() -> {
            TextField field = new TextField();
            StackPane root = new StackPane(field);
            Scene scene = new Scene(root);
            LectureKeys.install(scene, actions());
            if (isTyping) {
                field.requestFocus();
            } else {
                root.requestFocus();
            }
            for (var kind : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_TYPED)) {
                boolean isTyped = kind == KeyEvent.KEY_TYPED;
                KeyEvent.fireEvent(
                        root,
                        new KeyEvent(
                                kind,
                                isTyped ? character : "",
                                isTyped ? "" : character,
                                isTyped ? KeyCode.UNDEFINED : code,
                                false,
                                false,
                                false,
                                false));
            }
            return List.copyOf(done);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "PAGE_DOWN, goOn",
        "RIGHT, goOn",
        "SPACE, goOn",
        "ENTER, goOn",
        "PAGE_UP, goBack",
        "LEFT, goBack",
        "R, showAgain",
        "B, toggleDark",
        "PERIOD, toggleDark",
        "P, toggleFreeze",
        "F5, fillScreens",
        "X, swapScreens",
        "DIGIT2, vote[2]",
        "NUMPAD3, vote[3]",
        "BACK_SPACE, takeBackVote",
        "F1, toggleKeys",
        "ESCAPE, leave"
    })
    void eachKeyOfAClickerDoesOneThing(KeyCode code, String does) {
        String character = code == KeyCode.PERIOD ? "." : code.getChar();

        assertThat(press(code, character, false)).containsExactly(does);
    }

    /// The codes are those that JavaFX reports on Linux.
    @ParameterizedTest
    @CsvSource({
        "QUOTEDBL, 3, vote[3]",
        "UNDEFINED, 2, vote[2]",
        "SEMICOLON, ., toggleDark",
        "UNDEFINED, и, toggleDark",
        "UNDEFINED, ю, toggleDark",
        "UNDEFINED, К, showAgain"
    })
    void frenchAndRussianKeysDoTheSame(KeyCode code, String character, String does) {
        assertThat(press(code, character, false)).containsExactly(does);
    }

    @Test
    void lettersAreTextWhereSomebodyTypes() {
        assertThat(press(KeyCode.B, "b", true)).isEmpty();
        assertThat(press(KeyCode.PERIOD, ".", true)).isEmpty();
        assertThat(press(KeyCode.PAGE_DOWN, "", true)).containsExactly("goOn");
    }

    @Test
    void withoutALectureTheyDoNothing() {
        isOn = false;

        assertThat(press(KeyCode.PAGE_DOWN, "", false)).isEmpty();
        assertThat(press(KeyCode.PERIOD, ".", false)).isEmpty();
    }

    @Test
    void enterAfterACountDoesNotShowTheAnswer() {
        press(KeyCode.V, "v", false);

        assertThat(press(KeyCode.ENTER, "", false))
                .containsExactly("typeNextCount", "typeNextCount");
    }
}
