package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.draw.KeyboardLayouts;
import dev.vitrine.ui.draw.Modifiers;

import javafx.scene.Scene;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.List;
import java.util.stream.Collectors;

/// The key bindings of a lecture. They match a presentation clicker, and are the same in both
/// windows.
public final class LectureKeys {
    interface Actions {
        /// Whether a lecture is running, so that these key bindings apply.
        boolean isOn();

        void goOn();

        void goBack();

        void showAgain();

        void toggleDark();

        void toggleFreeze();

        void toggleAuto();

        /// Puts both windows on their screens again.
        void fillScreens();

        void swapScreens();

        /// A vote for the n-th answer, or a digit of a number.
        void vote(int digit);

        void takeBackVote();

        /// Lets the speaker type the votes for the first answer, or for the next one.
        void typeNextCount();

        boolean isTypingCount();

        void toggleKeys();

        /// Closes the sheet that covers the lesson, or ends the typing of votes, or else ends the
        /// lecture.
        void leave();
    }

    /// @param keys two spaces separate alternatives
    public record Row(String keys, String does) {}

    /// The list of keys that the user sees as help.
    public static final List<Row> ROWS =
            List.of(
                    new Row(english("F5  Esc"), english("begin from here, or leave")),
                    new Row(english("Page Down  →  Space  Enter"), english("go on")),
                    new Row(english("Page Up  ←"), english("one step back")),
                    new Row("R", english("show the step again")),
                    new Row("1 … 9  V", english("one more vote, or type the counts")),
                    new Row(english("Backspace"), english("take back the last vote")),
                    new Row("P  A", english("freeze the cluster, or switch Auto")),
                    new Row("B  .", english("dark screen, or light again")),
                    new Row("X", english("swap the two screens")));

    /// All keys as a text for screen readers.
    static String spoken() {
        return ROWS.stream()
                .map(row -> say(row.keys()).replace("  ", ", ") + ": " + say(row.does()) + ".")
                .collect(Collectors.joining(" "));
    }

    private final Scene scene;
    private final Actions actions;

    private LectureKeys(Scene scene, Actions actions) {
        this.scene = scene;
        this.actions = actions;
    }

    static void install(Scene scene, Actions actions) {
        KeyboardLayouts.install(scene);
        LectureKeys keys = new LectureKeys(scene, actions);
        scene.addEventFilter(KeyEvent.KEY_PRESSED, keys::pressed);
        scene.addEventFilter(KeyEvent.KEY_TYPED, keys::typed);
    }

    private boolean isForOthers(KeyEvent event) {
        return !actions.isOn() || !Modifiers.isPlain(event);
    }

    /// Whether a text field has the focus. The number field does not count, because [Actions#vote]
    /// types its digits.
    private boolean isTyping() {
        return scene.getFocusOwner() instanceof TextInputControl input
                && !"number".equals(input.getId());
    }

    private void pressed(KeyEvent event) {
        if (!isForOthers(event) && (always(event.getCode()) || (!isTyping() && key(event)))) {
            event.consume();
        }
    }

    private boolean always(KeyCode code) {
        return switch (code) {
            case PAGE_DOWN -> done(actions::goOn);
            case PAGE_UP -> done(actions::goBack);
            case F5 -> done(actions::fillScreens);
            case F1 -> done(actions::toggleKeys);
            case ESCAPE -> done(actions::leave);
            default -> false;
        };
    }

    private boolean key(KeyEvent event) {
        return switch (event.getCode()) {
            case RIGHT, SPACE -> done(actions::goOn);
            case ENTER -> done(actions.isTypingCount() ? actions::typeNextCount : actions::goOn);
            case V -> done(actions::typeNextCount);
            case LEFT -> done(actions::goBack);
            case BACK_SPACE -> done(actions::takeBackVote);
            case R -> done(actions::showAgain);
            case B -> done(actions::toggleDark);
            case P -> done(actions::toggleFreeze);
            case A -> done(actions::toggleAuto);
            case X -> done(actions::swapScreens);
            default -> event.getCode().isDigitKey() && done(() -> actions.vote(digit(event)));
        };
    }

    /// Parses the digit from the key's name, such as "5" or "Numpad 5".
    private static int digit(KeyEvent event) {
        String name = event.getCode().getName();
        return Character.digit(name.charAt(name.length() - 1), 10);
    }

    /// Handles the full stop by its character, because its key differs between keyboards. Consumes
    /// the other characters, whose key presses are already handled.
    private void typed(KeyEvent event) {
        if (!isForOthers(event) && !isTyping()) {
            if (KeyboardLayouts.character(event).equals(".")) {
                actions.toggleDark();
            }
            event.consume();
        }
    }

    private static boolean done(Runnable action) {
        action.run();
        return true;
    }
}
