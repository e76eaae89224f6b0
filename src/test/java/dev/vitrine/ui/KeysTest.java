package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.panel.KeysSheet;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The sheet of keys has every key that does something, and none that does not.
class KeysTest {
    private static final double WIDTH = 1_280;
    private static final double HEIGHT = 720;

    private static final String SHORTCUT = OperatingSystem.isMac() ? "Cmd " : "Ctrl ";

    /// What drawings and buttons understand by themselves, whoever has the focus.
    private static final Set<String> OF_DRAWINGS =
            Set.of("Tab", "←", "→", "Home", "End", "Enter", "Space");

    @Test
    void sheetHasEveryKeyThatDoesSomethingAndNoOther() {
        Set<String> works = Fx.on(() -> keysThatDoSomething(false));
        Set<String> inLesson = Fx.on(() -> keysThatDoSomething(true));
        assertThat(inLesson).contains("Backspace", "R");
        // There the keys mean the same with Shift.
        inLesson.stream().filter(key -> !key.startsWith("Shift ")).forEach(works::add);
        // It begins a lecture, whose keys are listed below the others.
        assertThat(works.remove("F5")).isTrue();
        Set<String> listed = Fx.on(KeysTest::keysOfTheSheet);

        assertThat(works).isNotEmpty();
        assertThat(listed).containsAll(works);
        assertThat(listed)
                .allMatch(
                        key -> works.contains(key) || OF_DRAWINGS.contains(key),
                        "a key that works");
    }

    @Test
    void sheetNamesCmdOnAMac() {
        // The classes of JavaFX must first see the real system.
        Fx.on(KeysTest::keysOfTheSheet);
        Set<String> listed =
                Fx.on(() -> {
                    String real = System.setProperty("os.name", "Mac OS X");
                    try {
                        return keysOfTheSheet();
                    } finally {
                        System.setProperty("os.name", real);
                    }
                });

        assertThat(listed)
                .contains("Cmd Z", "Cmd S", "Cmd +", "Cmd −")
                .noneMatch(key -> key.contains("Ctrl"));
    }

    private static Set<String> keysOfTheSheet() {
        Set<String> keys = new TreeSet<>();
        KeysSheet sheet = new KeysSheet(false);
        StackPane root = new StackPane(sheet);
        new Scene(root, WIDTH, HEIGHT);
        root.applyCss();
        root.layout();
        for (Node node : sheet.lookupAll("#window-keys .v-key")) {
            keys.addAll(List.of(((Label) node).getText().split(" {2}")));
        }
        return keys;
    }

    @Test
    void altGrOfWindowsIsNoShortcut() {
        List<String> done = new ArrayList<>();
        Fx.on(() -> {
            Node root = withKeys(false, done);
            for (KeyCode code : KeyCode.values()) {
                root.fireEvent(
                        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, true, true, false));
            }
            return true;
        });

        assertThat(done).isEmpty();
    }

    /// The codes and texts are those that JavaFX reports. Windows gives a pressed key the text that
    /// it has without Shift.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "French 1 on Linux, false, AMPERSAND, 1, 1, true, answer selectBroker",
        "French 2 on Linux, false, UNDEFINED, 2, 2, true, answer selectBroker",
        "French 1 on Windows, false, DIGIT1, &, 1, true, answer selectBroker",
        "French 1 on Windows without Shift, false, DIGIT1, &, &, false, answer selectBroker",
        "French 3 in a lesson, true, QUOTEDBL, 3, 3, true, answer",
        "French 3 in a lesson on Windows, true, DIGIT3, \", 3, true, answer",
        "French minus, false, MINUS, -, -, false, zoom",
        "Swiss plus, false, DIGIT1, +, +, true, zoom",
        "English 1, false, DIGIT1, 1, 1, false, answer selectBroker",
        "Russian T, false, UNDEFINED, е, е, false, toggleTheme",
        "Russian T on Windows, false, T, е, е, false, toggleTheme",
        "Russian Shift K, false, UNDEFINED, Л, Л, true, losePower",
        "Russian R in a lesson, true, UNDEFINED, к, к, false, showStepAgain",
        "Russian bracket, false, UNDEFINED, ъ, ъ, false, openTab"
    })
    void aKeyDoesWhatItsCharacterSaysOnce(
            String name,
            boolean inLesson,
            KeyCode code,
            String text,
            String typed,
            boolean shift,
            String does) {
        List<String> done = new ArrayList<>();
        Fx.on(() -> {
            Node root = withKeys(inLesson, done);
            root.fireEvent(
                    new KeyEvent(KeyEvent.KEY_PRESSED, "", text, code, shift, false, false, false));
            root.fireEvent(
                    new KeyEvent(
                            KeyEvent.KEY_TYPED,
                            typed,
                            "",
                            KeyCode.UNDEFINED,
                            shift,
                            false,
                            false,
                            false));
            return true;
        });

        assertThat(done).as(name).containsExactly(does.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"UNDEFINED, я, undo", "UNDEFINED, ы, savePicture", "DIGIT6, -, enlarge"})
    void shortcutsWorkOnRussianAndFrenchKeyboards(KeyCode code, String text, String does) {
        List<String> done = new ArrayList<>();
        boolean isMac = OperatingSystem.isMac();
        Fx.on(() -> {
            withKeys(false, done)
                    .fireEvent(
                            new KeyEvent(
                                    KeyEvent.KEY_PRESSED,
                                    "",
                                    text,
                                    code,
                                    false,
                                    !isMac,
                                    false,
                                    isMac));
            return true;
        });

        assertThat(done).containsExactly(does);
    }

    /// @param done gets the name of each action
    private static Node withKeys(boolean inLesson, List<String> done) {
        Object actions =
                Proxy.newProxyInstance(
                        Keys.class.getClassLoader(),
                        new Class<?>[] {
                            Keys.RunActions.class,
                            Keys.WindowActions.class,
                            Keys.LessonActions.class
                        },
                        (proxy, method, arguments) -> {
                            if (method.getName().startsWith("is")) {
                                return inLesson && method.getName().equals("isLessonShown");
                            }
                            done.add(method.getName());
                            return method.getReturnType() == boolean.class ? false : null;
                        });
        StackPane root = new StackPane();
        Scene scene = new Scene(root);
        new Keys(
                        scene,
                        (Keys.RunActions) actions,
                        (Keys.WindowActions) actions,
                        (Keys.LessonActions) actions)
                .install();
        return root;
    }

    private static Set<String> keysThatDoSomething(boolean inLesson) {
        List<String> done = new ArrayList<>();
        Node root = withKeys(inLesson, done);
        Set<String> names = new TreeSet<>();
        for (KeyCode code : KeyCode.values()) {
            for (String with : List.of("", SHORTCUT, "Shift ")) {
                done.clear();
                KeyEvent.fireEvent(root, pressed(code, with));
                if (!done.isEmpty()) {
                    names.add(name(code, with));
                }
            }
        }
        for (char c = ' '; c < 0x7f; c++) {
            done.clear();
            KeyEvent.fireEvent(root, typed(c));
            if (!done.isEmpty()) {
                names.add(c == '-' ? "−" : c == '=' ? "+" : String.valueOf(c));
            }
        }
        return names;
    }

    private static KeyEvent pressed(KeyCode code, String with) {
        return new KeyEvent(
                KeyEvent.KEY_PRESSED,
                "",
                code.getName(),
                code,
                with.equals("Shift "),
                with.equals("Ctrl "),
                false,
                with.equals("Cmd "));
    }

    private static KeyEvent typed(char c) {
        return new KeyEvent(
                KeyEvent.KEY_TYPED,
                String.valueOf(c),
                "",
                KeyCode.UNDEFINED,
                false,
                false,
                false,
                false);
    }

    /// As written on the sheet.
    private static String name(KeyCode code, String with) {
        // Esc and the function keys mean the same with Shift; F6 goes back with it.
        boolean sameWithShift = code.isFunctionKey() || code == KeyCode.ESCAPE;
        return (with.equals("Shift ") && sameWithShift ? "" : with) + name(code);
    }

    private static String name(KeyCode code) {
        if (code.isDigitKey()) {
            return "1 … 9";
        }
        return switch (code) {
            case LEFT -> "←";
            case RIGHT -> "→";
            case UP -> "↑";
            case DOWN -> "↓";
            case ESCAPE -> "Esc";
            case DELETE -> "Del";
            case PLUS, EQUALS, ADD -> "+";
            case MINUS, SUBTRACT -> "−";
            default -> code.getName();
        };
    }
}
