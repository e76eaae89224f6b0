package dev.vitrine.ui.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.Fx;

import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Which command a key runs, in each scope and on several keyboards.
final class KeysTest {
    private static final Path MANUAL = Path.of("src/docs/KEYS.md");
    private static final String TABLES = "<!-- The rest of this page is generated. -->\n";

    private final List<String> done = new ArrayList<>();
    private boolean isFormOpen;
    private boolean isTyping;

    @ParameterizedTest
    @EnumSource(Scope.class)
    void noKeyHasTwoMeaningsInOneScope(Scope scope) {
        assertThat(
                        Stream.of(Command.values())
                                .flatMap(each -> each.keysIn(scope).stream())
                                .map(Key::text))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource(Scope.class)
    void eachDeclaredKeyRunsItsCommandOnce(Scope scope) {
        for (Command command : Command.values()) {
            for (Key key : command.keysIn(scope)) {
                KeyCode code = key.code();

                assertThat(
                                press(
                                        scope,
                                        code,
                                        "",
                                        key.character(),
                                        key.hasShift(),
                                        key.hasShortcut()))
                        .as(key.text())
                        .containsExactly(command + (code.isDigitKey() ? "[1]" : ""));
            }
        }
    }

    @Test
    void tableHasEachCommandThatHasAKey() {
        assertThat(KeyTable.sections().stream().flatMap(each -> each.rows().stream()))
                .containsAll(
                        Stream.of(Command.values())
                                .filter(each -> !each.keys().isEmpty())
                                .map(each ->
                                        new KeyTable.Row(
                                                each.keys().stream().map(Key::text).toList(),
                                                each.text()))
                                .toList());
    }

    @Test
    @Tag(Generated.WRITES)
    @DisabledOnOs(value = OS.MAC, disabledReason = "The manual says Ctrl.")
    void manualHasTheTable() throws IOException {
        String page = Files.readString(MANUAL).replace("\r", "");
        StringBuilder text = new StringBuilder(page.substring(0, page.indexOf(TABLES)) + TABLES);
        for (KeyTable.Section section : KeyTable.sections()) {
            text.append("\n## %s\n\n| key | command |\n|---|---|\n".replace("%s", section.title()));
            for (KeyTable.Row row : section.rows()) {
                text.append("| `" + String.join("`, `", row.keys()) + "` | " + row.does() + " |\n");
            }
        }

        Generated.check(MANUAL, text.toString());
    }

    @Test
    void macNamesCmd() {
        // The classes of JavaFX must first see the real system.
        Fx.on(Command.UNDO::keyText);
        String real = System.setProperty("os.name", "Mac OS X");
        try {
            assertThat(
                            KeyTable.sections().getFirst().rows().stream()
                                    .flatMap(row -> row.keys().stream()))
                    .contains("Cmd Z", "Cmd Shift Z", "Cmd S", "Cmd +", "Cmd −")
                    .noneMatch(key -> key.contains("Ctrl"));
            List<MenuItem> items =
                    MenuItems.ofGroups(
                            new CommandSet(() -> Scope.EXPLORE),
                            List.of(MenuGroup.UNDOING, MenuGroup.FAULTS));
            assertThat(items.getFirst().getAccelerator())
                    .isEqualTo(new KeyCodeCombination(KeyCode.Z, KeyCombination.META_DOWN));
            assertThat(items)
                    .filteredOn(each -> "Kill it (K)".equals(each.getText()))
                    .singleElement()
                    .matches(each -> each.getAccelerator() == null);
        } finally {
            System.setProperty("os.name", real);
        }
    }

    /// These keys are released, and must keep their meaning.
    @ParameterizedTest
    @CsvSource({
        "EXPLORE, K, KILL",
        "EXPLORE, S, STOP",
        "EXPLORE, R, RESTART",
        "EXPLORE, F, PAUSE_BROKER",
        "EXPLORE, D, SLOW_DISK",
        "EXPLORE, X, CUT_OFF",
        "EXPLORE, E, SHOW_OFFERS",
        "EXPLORE, G, FORK",
        "EXPLORE, A, REPLAY_EPISODE",
        "EXPLORE, DELETE, REMOVE",
        "EXPLORE, N, NEW_CLUSTER",
        "EXPLORE, M, METRICS",
        "EXPLORE, W, WHY",
        "EXPLORE, C, COPY_ADDRESS",
        "EXPLORE, P, PROJECTOR",
        "EXPLORE, T, SWITCH_COLOURS",
        "EXPLORE, SPACE, PAUSE",
        "EXPLORE, F10, DELIVER",
        "EXPLORE, F7, LESSON_PANEL",
        "EXPLORE, F8, DRAWER",
        "EXPLORE, F9, INSPECTOR",
        "WAITING, SPACE, GO_ON",
        "WAITING, DIGIT2, SELECT_BROKER[2]",
        "ASKING, DIGIT2, ANSWER[2]",
        "LESSON, ENTER, GO_ON",
        "LESSON, R, REPLAY_STEP",
        "LESSON, BACK_SPACE, STEP_BACK",
        "LESSON, F5, PRESENT",
        "PUZZLE, R, RESTART",
        "COURSE, ESCAPE, DISMISS",
        "LECTURE, PAGE_DOWN, LECTURE_ON",
        "LECTURE, RIGHT, LECTURE_ON",
        "LECTURE, SPACE, LECTURE_ON",
        "LECTURE, ENTER, LECTURE_ENTER",
        "LECTURE, PAGE_UP, LECTURE_BACK",
        "LECTURE, LEFT, LECTURE_BACK",
        "LECTURE, R, LECTURE_REPLAY",
        "LECTURE, B, DARKEN",
        "LECTURE, P, FREEZE",
        "LECTURE, F5, PRESENT",
        "LECTURE, X, SWAP_SCREENS",
        "LECTURE, NUMPAD3, VOTE[3]",
        "LECTURE, BACK_SPACE, TAKE_BACK_VOTE",
        "LECTURE, F1, KEYS",
        "LECTURE, ESCAPE, LEAVE_LECTURE"
    })
    void releasedKeyKeepsItsMeaning(Scope scope, KeyCode code, String command) {
        assertThat(press(scope, code, "", "", false, false)).containsExactly(command);
    }

    /// The codes and texts are those that JavaFX reports. Windows gives a pressed key the text that
    /// it has without Shift.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "French 1 on Linux, EXPLORE, AMPERSAND, 1, 1, true, SELECT_BROKER[1]",
        "French 2 on Linux, ASKING, UNDEFINED, 2, 2, true, ANSWER[2]",
        "French 1 on Windows, EXPLORE, DIGIT1, &, 1, true, SELECT_BROKER[1]",
        "French 1 on Windows without Shift, EXPLORE, DIGIT1, &, &, false, SELECT_BROKER[1]",
        "French 3 in a lesson, LESSON, QUOTEDBL, 3, 3, true, ANSWER[3]",
        "French 3 in a lesson on Windows, LESSON, DIGIT3, \", 3, true, ANSWER[3]",
        "French minus, EXPLORE, MINUS, -, -, false, ZOOM_OUT",
        "French 3 in a lecture, LECTURE, QUOTEDBL, 3, 3, false, VOTE[3]",
        "French full stop in a lecture, LECTURE, SEMICOLON, ., ., false, DARKEN",
        "Swiss plus, EXPLORE, DIGIT1, +, +, true, ZOOM_IN",
        "English 1, EXPLORE, DIGIT1, 1, 1, false, SELECT_BROKER[1]",
        "Russian T, EXPLORE, UNDEFINED, е, е, false, SWITCH_COLOURS",
        "Russian T on Windows, EXPLORE, T, е, е, false, SWITCH_COLOURS",
        "Russian Shift K, EXPLORE, UNDEFINED, Л, Л, true, LOSE_POWER",
        "Russian R in a lesson, LESSON, UNDEFINED, к, к, false, REPLAY_STEP",
        "Russian bracket, EXPLORE, UNDEFINED, ъ, ъ, false, NEXT_TAB",
        "Russian B in a lecture, LECTURE, UNDEFINED, и, и, false, DARKEN",
        "Russian full stop in a lecture, LECTURE, UNDEFINED, ю, ю, false, DARKEN"
    })
    void keyDoesWhatItsCharacterSaysOnce(
            String name,
            Scope scope,
            KeyCode code,
            String text,
            String typed,
            boolean shift,
            String command) {
        assertThat(press(scope, code, text, typed, shift, false)).as(name).containsExactly(command);
    }

    @ParameterizedTest
    @CsvSource({"UNDEFINED, я, UNDO", "UNDEFINED, ы, SAVE_PICTURE", "DIGIT6, -, SMALLER"})
    void shortcutsWorkOnRussianAndFrenchKeyboards(KeyCode code, String text, String command) {
        assertThat(press(Scope.EXPLORE, code, text, "", false, true)).containsExactly(command);
    }

    @Test
    void altGrOfWindowsIsNoShortcut() {
        Fx.on(() -> {
            Node root = withKeys(Scope.EXPLORE);
            for (KeyCode code : KeyCode.values()) {
                root.fireEvent(
                        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, true, true, false));
            }
            return true;
        });

        assertThat(done).isEmpty();
    }

    @Test
    void lettersAreTextWhereSomebodyTypes() {
        isTyping = true;

        assertThat(press(Scope.EXPLORE, KeyCode.K, "k", "k", false, false)).isEmpty();
        assertThat(press(Scope.LECTURE, KeyCode.B, "b", "b", false, false)).isEmpty();
        assertThat(press(Scope.LECTURE, KeyCode.PERIOD, ".", ".", false, false)).isEmpty();
        assertThat(press(Scope.LECTURE, KeyCode.PAGE_DOWN, "", "", false, false))
                .containsExactly("LECTURE_ON");
    }

    @Test
    void typingInAFormReachesNoCommand() {
        isFormOpen = true;

        assertThat(press(Scope.EXPLORE, KeyCode.K, "k", "k", false, false)).isEmpty();
        assertThat(press(Scope.EXPLORE, KeyCode.PERIOD, ".", ".", false, false)).isEmpty();
        assertThat(press(Scope.EXPLORE, KeyCode.ESCAPE, "", "", false, false))
                .containsExactly("DISMISS");
    }

    /// Presses a key and types its character, as a real keyboard does.
    ///
    /// @return the commands that ran
    private List<String> press(
            Scope scope, KeyCode code, String text, String typed, boolean shift, boolean shortcut) {
        boolean control = shortcut && !OperatingSystem.isMac();
        boolean meta = shortcut && OperatingSystem.isMac();
        return Fx.on(() -> {
            done.clear();
            Node root = withKeys(scope);
            root.fireEvent(
                    new KeyEvent(
                            KeyEvent.KEY_PRESSED, "", text, code, shift, control, false, meta));
            if (!typed.isEmpty()) {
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
            }
            return List.copyOf(done);
        });
    }

    private Node withKeys(Scope scope) {
        CommandSet commands = new CommandSet(() -> scope);
        for (Command each : Command.values()) {
            commands.on(each)
                    .runs(() -> done.add(each.name()))
                    .onDigit(digit -> done.add(each + "[" + digit + "]"));
        }
        TextField field = new TextField();
        StackPane root = new StackPane(field);
        Keys.install(new Scene(root), commands, () -> isFormOpen);
        (isTyping ? field : root).requestFocus();
        return root;
    }
}
