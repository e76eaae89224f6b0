package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.words.Votes;
import dev.vitrine.presenter.AutoModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.KeyTable;
import dev.vitrine.ui.command.Keys;
import dev.vitrine.ui.draw.AutoInputs;

import javafx.beans.property.BooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ListChangeListener;
import javafx.collections.ObservableList;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.MouseEvent;
import javafx.stage.Screen;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.time.ZoneId;

/// A lecture: a speaker shows the lesson to a class. On the JavaFX thread.
///
/// ```text
/// off ── F5, or the button ──► on: full screen, speaker's window, keys of a clicker ── Esc ──► off
/// ```
public final class Lecture implements AutoCloseable {
    /// The main window's operations that a lecture uses.
    public interface Room {
        /// Leaves a title page, or presses the main button. After the end of a lesson, starts the
        /// next one.
        void goOn();

        void goBack();

        /// Replays the shown step.
        void showAgain();

        /// A vote for the n-th answer, or a digit of a number.
        void vote(int digit);

        void takeBackVote();

        /// Whether the cluster stands still for a question.
        BooleanProperty frozenProperty();

        /// Shows only the lesson, in large letters.
        ///
        /// @param keys all keys of the lecture, for screen readers
        void begin(String keys);

        /// Restores the window's normal appearance.
        void end();

        /// The node that the class sees.
        Node lesson();

        /// @return whether a sheet covered the lesson and is now closed
        boolean closeSheet();

        void tell(String sentence);
    }

    private final LessonModel model;
    private final Scene scene;
    private final Room room;
    private final CommandSet commands;
    private final Clock clock;
    private final LectureCover cover;
    private final ObservableList<Rectangle2D> screens = FXCollections.observableArrayList();
    private final ListChangeListener<Screen> onScreens = change -> readScreens();
    private @Nullable LectureWindows windows;
    private @Nullable LectureTime time;

    /// @param scene of the main window
    public Lecture(LessonModel model, Scene scene, Room room, CommandSet commands) {
        this.commands = commands;
        this.model = model;
        this.scene = scene;
        this.room = room;
        this.clock = Clock.system(ZoneId.systemDefault());
        // Hide the frozen label while Auto plays. Auto freezes time for its announcements, and
        // shows its own status.
        cover =
                new LectureCover(
                        room.frozenProperty()
                                .and(
                                        model.auto()
                                                .stateProperty()
                                                .isNotEqualTo(AutoModel.State.PLAYING)),
                        this::end);
        scene.addEventFilter(MouseEvent.MOUSE_MOVED, event -> cover.offerExit(isOn()));
        bindCommands();
        model.titleProperty().subscribe((_, title) -> showTitle(isOn() && !title.isEmpty()));
        readScreens();
        Screen.getScreens().addListener(onScreens);
    }

    private void showTitle(boolean isShown) {
        if (isShown) {
            model.titles().showLesson();
        } else {
            model.titles().hide();
        }
    }

    private void readScreens() {
        screens.setAll(Screen.getScreens().stream().map(Screen::getBounds).toList());
    }

    /// The bounds of all screens.
    public ObservableList<Rectangle2D> screens() {
        return screens;
    }

    /// The overlay, which lies above all other nodes of the main window.
    public Node cover() {
        return cover;
    }

    public boolean isOn() {
        return windows != null;
    }

    public void start() {
        if (model.phaseProperty().get() == Phase.IDLE) {
            room.tell(
                    say(
                            "Start a lesson first. %s then shows it on the full screen.",
                            Command.PRESENT.keyText()));
        } else if (isOn()) {
            fillScreens();
        } else if (scene.getWindow() instanceof Stage stage) {
            LectureTime begun = LectureTime.of(model, clock, time);
            time = begun;
            model.setLecture(true);
            room.begin(KeyTable.spoken());
            showTitle(model.isTalk() && model.isAtStart());
            cover.offerExit(true);
            windows = new LectureWindows(stage, screens, () -> speakerScene(begun));
        }
    }

    private Scene speakerScene(LectureTime begun) {
        SpeakerView view =
                new SpeakerView(
                        model, room.lesson(), begun, room.frozenProperty(), cover.darkProperty());
        Scene speaker = view.scene();
        AutoInputs.install(speaker, model);
        Keys.install(speaker, commands, () -> false);
        return speaker;
    }

    /// Ends the lecture. The lesson goes on in the window.
    public void end() {
        LectureWindows open = windows;
        if (open != null) {
            windows = null;
            cover.offerExit(false);
            cover.setDark(false);
            room.frozenProperty().set(false);
            model.titles().hide();
            open.close();
            model.setLecture(false);
            room.end();
        }
    }

    /// Makes a dark screen light again.
    public void endDarkness() {
        cover.setDark(false);
    }

    // ---- the speaker's keys --------------------------------------------------------------------

    private void bindCommands() {
        commands.on(Command.PRESENT)
                .runs(this::start)
                .when(() -> model.phaseProperty().get() != Phase.IDLE)
                .explainsRefusal();
        commands.on(Command.LECTURE_ON).runs(() -> move(room::goOn));
        commands.on(Command.LECTURE_ENTER)
                .runs(() -> {
                    if (model.isTypingCount()) {
                        typeNextCount();
                    } else {
                        move(room::goOn);
                    }
                });
        commands.on(Command.LECTURE_BACK).runs(() -> move(room::goBack));
        commands.on(Command.LECTURE_REPLAY).runs(() -> move(room::showAgain));
        commands.on(Command.VOTE).runs(() -> vote(1)).onDigit(this::vote);
        commands.on(Command.TYPE_VOTES).runs(this::typeNextCount);
        commands.on(Command.TAKE_BACK_VOTE).runs(room::takeBackVote);
        commands.on(Command.FREEZE).runs(this::toggleFreeze);
        commands.on(Command.LECTURE_AUTO).runs(this::toggleAuto);
        commands.on(Command.DARKEN).runs(this::toggleDark);
        commands.on(Command.SWAP_SCREENS).runs(this::swapScreens);
        commands.on(Command.LEAVE_LECTURE).runs(this::leave);
    }

    /// On a dark screen the key only makes it light again, so that the class misses no step.
    private void move(Runnable command) {
        if (cover.darkProperty().get()) {
            cover.setDark(false);
        } else {
            room.frozenProperty().set(false);
            command.run();
        }
    }

    private void toggleDark() {
        cover.setDark(!cover.darkProperty().get());
    }

    private void toggleFreeze() {
        room.frozenProperty().set(!room.frozenProperty().get());
    }

    private void toggleAuto() {
        endDarkness();
        model.auto().toggle();
    }

    private void fillScreens() {
        if (windows != null) {
            windows.arrange();
        }
    }

    private void swapScreens() {
        if (windows != null) {
            windows.swap();
        }
    }

    private boolean vote(int digit) {
        if (!model.titles().isShown()) {
            room.vote(digit);
        }
        return true;
    }

    private void typeNextCount() {
        if (!model.titles().isShown()) {
            model.typeNextCount();
        }
    }

    /// Closes the sheet that covers the lesson, or ends the typing of votes, or else ends the
    /// lecture.
    private void leave() {
        if (room.closeSheet()) {
            return;
        }
        if (model.isTypingCount()) {
            model.changeVotes(Votes::endTyping);
        } else {
            end();
        }
    }

    /// Closes the speaker's window.
    @Override
    public void close() {
        Screen.getScreens().removeListener(onScreens);
        end();
    }
}
