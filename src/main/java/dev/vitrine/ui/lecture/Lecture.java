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
        /// Presses the main button; after the end of a lesson, starts the next one.
        void goOn();

        void goBack();

        /// Replays the shown step.
        void showAgain();

        /// A vote for the n-th answer, or a digit of a number.
        void vote(int digit);

        void takeBackVote();

        /// Whether the cluster stands still for a question.
        BooleanProperty frozenProperty();

        /// Whether the lesson's title page covers the view.
        BooleanProperty titleShownProperty();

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
        model.titleProperty()
                .subscribe((before, title) ->
                        room.titleShownProperty().set(isOn() && !title.isEmpty()));
        readScreens();
        Screen.getScreens().addListener(onScreens);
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
            room.titleShownProperty().set(false);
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

    /// Removes the dark screen or else the title page, and returns whether either was shown. The
    /// key then does nothing else, so that the class misses no step.
    private boolean dismissCover() {
        if (cover.darkProperty().get()) {
            cover.setDark(false);
            return true;
        }
        boolean wasTitle = room.titleShownProperty().get();
        room.titleShownProperty().set(false);
        return wasTitle;
    }

    @Override
    public void goOn() {
        if (!dismissCover()) {
            room.frozenProperty().set(false);
            room.goOn();
        }
    }

    @Override
    public void goBack() {
        if (!dismissCover()) {
            room.frozenProperty().set(false);
            room.goBack();
        }
    }

    @Override
    public void showAgain() {
        if (!dismissCover()) {
            room.frozenProperty().set(false);
            room.showAgain();
        }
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
        if (!room.titleShownProperty().get()) {
            room.vote(digit);
        }
    }

    @Override
    public void takeBackVote() {
        room.takeBackVote();
    }

    @Override
    public void typeNextCount() {
        if (!room.titleShownProperty().get()) {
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
