package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.words.Votes;
import dev.vitrine.ui.draw.AutoInputs;
import dev.vitrine.ui.model.AutoModel;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Phase;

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
public final class Lecture implements LectureKeys.Actions, AutoCloseable {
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

        void toggleKeys();

        /// @return whether a sheet covered the lesson and is now closed
        boolean closeSheet();

        void tell(String sentence);
    }

    private final LessonModel model;
    private final Scene scene;
    private final Room room;
    private final Clock clock;
    private final LectureCover cover;
    private final ObservableList<Rectangle2D> screens = FXCollections.observableArrayList();
    private final ListChangeListener<Screen> onScreens = change -> readScreens();
    private @Nullable LectureWindows windows;
    private @Nullable LectureTime time;

    /// @param scene of the main window
    public Lecture(LessonModel model, Scene scene, Room room) {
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
        LectureKeys.install(scene, this);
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

    @Override
    public boolean isOn() {
        return windows != null;
    }

    public void start() {
        if (model.phaseProperty().get() == Phase.IDLE) {
            room.tell(say("Start a lesson first. F5 then shows it on the full screen."));
        } else if (isOn()) {
            fillScreens();
        } else if (scene.getWindow() instanceof Stage stage) {
            LectureTime begun = LectureTime.of(model, clock, time);
            time = begun;
            model.setLecture(true);
            room.begin(LectureKeys.spoken());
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
        LectureKeys.install(speaker, this);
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

    /// On a dark screen the key only makes it light again, so that the class misses no step.
    private void move(Runnable command) {
        if (cover.darkProperty().get()) {
            cover.setDark(false);
        } else {
            room.frozenProperty().set(false);
            command.run();
        }
    }

    @Override
    public void goOn() {
        move(room::goOn);
    }

    @Override
    public void goBack() {
        move(room::goBack);
    }

    @Override
    public void showAgain() {
        move(room::showAgain);
    }

    @Override
    public void toggleDark() {
        cover.setDark(!cover.darkProperty().get());
    }

    @Override
    public void toggleFreeze() {
        room.frozenProperty().set(!room.frozenProperty().get());
    }

    @Override
    public void toggleAuto() {
        endDarkness();
        model.auto().toggle();
    }

    @Override
    public void fillScreens() {
        if (windows != null) {
            windows.arrange();
        }
    }

    @Override
    public void swapScreens() {
        if (windows != null) {
            windows.swap();
        }
    }

    @Override
    public void vote(int digit) {
        if (!model.titles().isShown()) {
            room.vote(digit);
        }
    }

    @Override
    public void takeBackVote() {
        room.takeBackVote();
    }

    @Override
    public void typeNextCount() {
        if (!model.titles().isShown()) {
            model.typeNextCount();
        }
    }

    @Override
    public boolean isTypingCount() {
        return model.isTypingCount();
    }

    @Override
    public void toggleKeys() {
        room.toggleKeys();
    }

    @Override
    public void leave() {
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
