package dev.vitrine.ui;

import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.KeyboardLayouts;
import dev.vitrine.ui.draw.Modifiers;
import dev.vitrine.ui.panel.DiscardSheet;

import javafx.geometry.Side;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Slider;
import javafx.scene.control.Spinner;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Set;

/// Handles the window's keyboard shortcuts. They work everywhere except in text fields. Space
/// presses a button that got the focus by keyboard; otherwise Space continues the lesson, or pauses
/// or resumes time.
final class Keys {
    /// The keyboard commands for the cluster, its time and the selection.
    interface RunActions {
        /// Kills the selected broker or client.
        void kill();

        /// Like [#kill], but the disk loses all unflushed data.
        void losePower();

        void stop();

        void restart();

        /// Pauses the selected broker, or resumes it.
        void togglePauseOfBroker();

        /// Cuts the selected broker off from the others, or reconnects it.
        void togglePlug();

        /// Slows down the selected broker's disk, or repairs it.
        void toggleDisk();

        /// Delivers one held frame.
        void deliver();

        void selectBroker(int node);

        void selectNextBroker(int step);

        void selectNothing();

        /// Pauses or resumes time.
        void togglePause();

        /// Advances the paused time by one step.
        void stepTime();

        /// Moves the shown moment by this many milliseconds.
        void travel(long ms);

        void goLive();

        /// Shows the start of the next problem, or with -1 of the previous one.
        void goToTrouble(int step);

        /// Forks the run at the shown moment.
        void fork();

        /// Undoes the last action.
        void undo();

        /// Replays the latest news slowly.
        void showAgain();

        /// Goes to the next phase of an episode, or with -1 to the previous one.
        ///
        /// @return false between two episodes
        boolean goToPhase(int step);

        /// Removes the selected broker or group, or stops the selected client.
        void remove();

        /// Opens the context menu of the selected subject.
        void showOffers();
    }

    /// The keyboard commands for the panels, the sheets and the appearance.
    interface WindowActions {
        /// Shows the causes of the selected item's last change.
        void why();

        void copyAddress();

        /// Opens the menu of the starting points.
        void newCluster();

        void toggleTheme();

        void toggleProjector();

        /// Makes everything larger, or with -1 smaller.
        void enlarge(int step);

        /// Zooms the stage in, with -1 out, with 0 to fit the window.
        void zoom(int step);

        void savePicture();

        /// Hides or shows a panel.
        void togglePanel(Side panel);

        /// Hides or shows the row of metrics.
        void toggleMetrics();

        /// Opens the next tab of the drawer, or with -1 the previous one.
        void openTab(int step);

        /// Moves the focus to the next part of the window, or with -1 to the previous one.
        void goToPart(int step);

        void toggleSheet();

        /// @return whether a sheet or form was open and is now closed
        boolean closeSheet();

        /// Whether a form is open. Then letter keys do nothing.
        boolean isFormOpen();
    }

    /// The keyboard commands for a lesson.
    interface LessonActions {
        /// Whether the lesson view is shown. Then keys answer questions and go on in the lesson.
        boolean isLessonShown();

        /// Whether the page of the course or of an exercise is shown. Then keys do not affect the
        /// hidden views.
        boolean isCourseShown();

        void closeCourse();

        /// Presses the lesson's main button.
        ///
        /// @return whether the lesson was waiting for the button
        boolean goOnInLesson();

        /// Selects the n-th answer of a lesson's question, from 1.
        ///
        /// @return whether a question waits for an answer
        boolean answer(int place);

        void goBackInLesson();

        void showStepAgain();

        /// Starts a lecture: shows the lesson to a class, on the full screen.
        void lecture();

        /// Whether the student makes the moves of a puzzle.
        boolean isSolvingPuzzle();

        /// Whether a lecture is running. A lecture handles the keys itself.
        boolean isLecture();
    }

    private static final Set<AccessibleRole> PRESSED =
            EnumSet.of(AccessibleRole.BUTTON, AccessibleRole.HYPERLINK);

    /// The keys of free play that also work in a puzzle.
    private static final Set<KeyCode> MOVES =
            EnumSet.of(
                    KeyCode.K,
                    KeyCode.S,
                    KeyCode.R,
                    KeyCode.F,
                    KeyCode.D,
                    KeyCode.X,
                    KeyCode.E,
                    KeyCode.DELETE);

    /// How far one key press moves through the run.
    private static final long TRAVEL_MS = 1_000;

    private final Scene scene;
    private final RunActions run;
    private final WindowActions window;
    private final LessonActions lesson;

    /// Whether the user has clicked since a key last moved the focus. Then the focus is on a
    /// control by chance, and the user does not mean to press that control again.
    private boolean hasClicked;

    Keys(Scene scene, RunActions run, WindowActions window, LessonActions lesson) {
        this.scene = scene;
        this.run = run;
        this.window = window;
        this.lesson = lesson;
    }

    void install() {
        KeyboardLayouts.install(scene);
        scene.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        scene.addEventFilter(KeyEvent.KEY_TYPED, this::typed);
        scene.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> hasClicked = true);
    }

    private void pressed(KeyEvent event) {
        KeyCode code = event.getCode();
        if (code == KeyCode.TAB || code == KeyCode.F6 || code.isArrowKey()) {
            hasClicked = false;
        }
        if (!Modifiers.isPlain(event)) {
            if (Modifiers.isShortcut(event) && shortcut(event)) {
                event.consume();
            }
            return;
        }
        if (lesson.isLecture()) {
            return;
        }
        if (lesson.isCourseShown()) {
            if (inCourse(code)) {
                event.consume();
            }
            return;
        }
        if (event.getCode() == KeyCode.F5) {
            lesson.lecture();
            event.consume();
            return;
        }
        if (lesson.isLessonShown()) {
            if (inLesson(event)) {
                event.consume();
            }
            return;
        }
        boolean typing = isTyping(scene.getFocusOwner()) || window.isFormOpen();
        boolean done =
                switch (event.getCode()) {
                    case F7 -> runAsHandled(() -> window.togglePanel(Side.LEFT));
                    case F8 -> runAsHandled(() -> window.togglePanel(Side.BOTTOM));
                    case F9 -> runAsHandled(() -> window.togglePanel(Side.RIGHT));
                    case F10 -> runAsHandled(run::deliver);
                    case F6 -> runAsHandled(() -> window.goToPart(event.isShiftDown() ? -1 : 1));
                    case F1 -> runAsHandled(window::toggleSheet);
                    case ESCAPE ->
                            window.closeSheet() || (!typing && runAsHandled(run::selectNothing));
                    default ->
                            !typing
                                    && (event.isShiftDown()
                                            ? withShift(event)
                                            : handlePlainKey(event));
                };
        if (done) {
            event.consume();
        }
    }

    private boolean inCourse(KeyCode code) {
        return switch (code) {
            case F1 -> runAsHandled(window::toggleSheet);
            case ESCAPE -> window.closeSheet() || runAsHandled(lesson::closeCourse);
            default -> false;
        };
    }

    /// Handles a key in the lesson view, and returns whether it did. Space and Enter continue the
    /// lesson, unless they are meant for a control. A number field takes digits itself.
    private boolean inLesson(KeyEvent event) {
        if (window.isFormOpen()) {
            return event.getCode() == KeyCode.ESCAPE && window.closeSheet();
        }
        Node owner = scene.getFocusOwner();
        if (lesson.isSolvingPuzzle()
                && !isTyping(owner)
                && (isDigit(event) || MOVES.contains(event.getCode()))) {
            return event.isShiftDown() ? withShift(event) : handlePlainKey(event);
        }
        return switch (event.getCode()) {
            case SPACE, ENTER -> {
                boolean types = takesSpace(owner) && !"number".equals(owner.getId());
                boolean presses = isPressed(owner) && !"main-button".equals(owner.getId());
                yield !types && !presses && runAsHandled(lesson::goOnInLesson);
            }
            case RIGHT, PAGE_DOWN -> !takesArrows(owner) && run.goToPhase(1);
            case LEFT, PAGE_UP -> !takesArrows(owner) && run.goToPhase(-1);
            case BACK_SPACE -> !isTyping(owner) && runAsHandled(lesson::goBackInLesson);
            case R -> !isTyping(owner) && runAsHandled(lesson::showStepAgain);
            case F1 -> runAsHandled(window::toggleSheet);
            case ESCAPE -> window.closeSheet();
            default -> !isTyping(owner) && isDigit(event) && lesson.answer(digit(event));
        };
    }

    private static boolean isDigit(KeyEvent event) {
        return event.getCode().isDigitKey();
    }

    /// The digit of a key, which ends its name: "5" or "Numpad 5".
    private static int digit(KeyEvent event) {
        String name = event.getCode().getName();
        return Character.digit(name.charAt(name.length() - 1), 10);
    }

    /// Handles a key that is pressed with Ctrl, or Cmd on macOS. Many keyboards have plus on the
    /// equals key.
    private boolean shortcut(KeyEvent event) {
        return switch (event.getCode()) {
            case S -> runAsHandled(window::savePicture);
            case Z ->
                    !lesson.isCourseShown()
                            && !isTyping(scene.getFocusOwner())
                            && runAsHandled(run::undo);
            case PLUS, EQUALS, ADD -> runAsHandled(() -> window.enlarge(1));
            case MINUS, SUBTRACT -> runAsHandled(() -> window.enlarge(-1));
            default -> false;
        };
    }

    private boolean withShift(KeyEvent event) {
        return switch (event.getCode()) {
            case K -> runAsHandled(run::losePower);
            case LEFT -> runAsHandled(() -> run.travel(-TRAVEL_MS));
            case RIGHT -> runAsHandled(() -> run.travel(TRAVEL_MS));
            case END -> runAsHandled(run::goLive);
            case UP -> !hasOwnArrows() && runAsHandled(() -> run.goToTrouble(-1));
            case DOWN -> !hasOwnArrows() && runAsHandled(() -> run.goToTrouble(1));
            default -> false;
        };
    }

    private boolean handlePlainKey(KeyEvent event) {
        return switch (event.getCode()) {
            case SPACE ->
                    !isPressed(scene.getFocusOwner())
                            && (lesson.goOnInLesson() || runAsHandled(run::togglePause));
            case K -> runAsHandled(run::kill);
            case S -> runAsHandled(run::stop);
            case R -> runAsHandled(run::restart);
            case F -> runAsHandled(run::togglePauseOfBroker);
            case D -> runAsHandled(run::toggleDisk);
            case X -> runAsHandled(run::togglePlug);
            case E -> runAsHandled(run::showOffers);
            case G -> runAsHandled(run::fork);
            case A -> runAsHandled(run::showAgain);
            case DELETE -> runAsHandled(run::remove);
            case N -> runAsHandled(window::newCluster);
            case M -> runAsHandled(window::toggleMetrics);
            case W -> runAsHandled(window::why);
            case C -> runAsHandled(window::copyAddress);
            case P -> runAsHandled(window::toggleProjector);
            case T -> runAsHandled(window::toggleTheme);
            case RIGHT, PAGE_DOWN -> !takesArrows(scene.getFocusOwner()) && run.goToPhase(1);
            case LEFT, PAGE_UP -> !takesArrows(scene.getFocusOwner()) && run.goToPhase(-1);
            case DOWN -> arrow(1);
            case UP -> arrow(-1);
            default -> isDigit(event) && choose(digit(event));
        };
    }

    private boolean choose(int digit) {
        return lesson.answer(digit) || (digit > 0 && runAsHandled(() -> run.selectBroker(digit)));
    }

    /// Handles a digit that is typed with Shift, as on a French keyboard. Only the typed character
    /// distinguishes it from the symbol that other keyboards have there.
    private boolean chooseWithShift(KeyEvent typed) {
        if (!typed.isShiftDown() || !Modifiers.isPlain(typed) || window.isFormOpen()) {
            return false;
        }
        boolean done = choose(Integer.parseInt(typed.getCharacter()));
        if (scene.getFocusOwner() instanceof TextInputControl answer) {
            // The answer is a number, and its field got the focus too late for this digit.
            answer.replaceSelection(typed.getCharacter());
        }
        return done;
    }

    private boolean arrow(int step) {
        return !hasOwnArrows() && runAsHandled(() -> run.selectNextBroker(step));
    }

    private static boolean takesArrows(@Nullable Node owner) {
        return isTyping(owner) || isIn(owner, Slider.class);
    }

    /// Drawings and lists use the arrow keys themselves.
    private boolean hasOwnArrows() {
        Node owner = scene.getFocusOwner();
        return isIn(owner, DrawingView.class) || isIn(owner, ListView.class);
    }

    /// Handles the shortcuts that depend on the typed character and not on the key, because
    /// keyboard layouts differ. A focused drawing handles its own zoom.
    private void typed(KeyEvent event) {
        if (isTyping(scene.getFocusOwner()) || lesson.isLessonShown() || lesson.isCourseShown()) {
            return;
        }
        boolean zooms = isIn(scene.getFocusOwner(), DrawingView.class);
        boolean done =
                switch (KeyboardLayouts.character(event)) {
                    case "+", "=" -> !zooms && runAsHandled(() -> window.zoom(1));
                    case "-" -> !zooms && runAsHandled(() -> window.zoom(-1));
                    case "0" -> runAsHandled(() -> window.zoom(0));
                    case "1", "2", "3", "4", "5", "6", "7", "8", "9" -> chooseWithShift(event);
                    case "?" -> runAsHandled(window::toggleSheet);
                    case "." -> runAsHandled(run::stepTime);
                    case "[" -> runAsHandled(() -> window.openTab(-1));
                    case "]" -> runAsHandled(() -> window.openTab(1));
                    default -> false;
                };
        if (done) {
            event.consume();
        }
    }

    private static boolean isTyping(@Nullable Node owner) {
        return isIn(owner, TextInputControl.class)
                || isIn(owner, ComboBoxBase.class)
                || isIn(owner, Spinner.class);
    }

    /// Whether Space types into this node, or opens its list of values.
    private boolean takesSpace(@Nullable Node owner) {
        return (owner instanceof ComboBoxBase<?> box && !box.isEditable())
                ? box.isShowing() || !hasClicked
                : isTyping(owner);
    }

    /// Whether Space presses this node.
    private boolean isPressed(@Nullable Node owner) {
        // The discard sheet focuses one of its buttons on purpose.
        if (hasClicked && !isIn(owner, DiscardSheet.class)) {
            return owner instanceof MenuButton menu && menu.isShowing();
        }
        return isIn(owner, ButtonBase.class)
                || (owner != null && PRESSED.contains(owner.getAccessibleRole()));
    }

    private static boolean isIn(@Nullable Node owner, Class<? extends Node> kind) {
        for (Node node = owner; node != null; node = node.getParent()) {
            if (kind.isInstance(node)) {
                return true;
            }
        }
        return false;
    }

    private static boolean runAsHandled(Runnable action) {
        action.run();
        return true;
    }
}
