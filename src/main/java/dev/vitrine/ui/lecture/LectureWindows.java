package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.say;
import static dev.vitrine.ui.lecture.WindowMover.boundsOf;

import javafx.collections.ListChangeListener;
import javafx.collections.ObservableList;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.input.KeyCombination;
import javafx.stage.Stage;
import javafx.util.Subscription;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Puts the lesson on the full screen and the speaker's window on another screen, also when a
/// screen comes or goes during the lecture.
final class LectureWindows {
    private final Stage audience;
    private final ObservableList<Rectangle2D> screens;
    private final Supplier<Scene> speakerScene;
    private final ListChangeListener<Rectangle2D> onScreens = change -> arrange();

    /// The window's bounds before the lecture.
    private final Rectangle2D before;

    private final boolean wasMaximized;
    private final WindowMover mover;
    private boolean hasMoved;

    /// The screen chosen for the class. It is remembered while that screen is disconnected.
    private Rectangle2D wanted;

    private final Subscription hiding;
    private @Nullable Stage speaker;

    /// @param speakerScene creates the scene of the speaker's window
    LectureWindows(
            Stage audience, ObservableList<Rectangle2D> screens, Supplier<Scene> speakerScene) {
        this.audience = audience;
        this.screens = screens;
        this.speakerScene = speakerScene;
        this.before = boundsOf(audience);
        this.wasMaximized = audience.isMaximized();
        this.mover = new WindowMover(audience);
        this.wanted = ScreenPlan.under(before, screens);
        // A hint would cover the stage, and Esc ends the lecture.
        audience.setFullScreenExitHint("");
        audience.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
        screens.addListener(onScreens);
        // An open window would keep the application running.
        hiding =
                audience.showingProperty()
                        .subscribe(isShown -> {
                            if (!isShown) {
                                mover.stop();
                                closeSpeaker();
                            }
                        });
        arrange();
    }

    void arrange() {
        if (screens.isEmpty()) {
            // While the screens change there may be none for a moment.
            return;
        }
        // Close the speaker's window first: the class must not see the notes, and an open window
        // does not always move as requested.
        closeSpeaker();
        List<Rectangle2D> all = List.copyOf(screens);
        Rectangle2D target = ScreenPlan.of(all, wanted).audience();
        Predicate<Rectangle2D> isThere = place -> ScreenPlan.under(place, all).equals(target);
        hasMoved |= !isThere.test(boundsOf(audience));
        mover.move(target, isThere, () -> fillScreens(all));
    }

    /// Shows the lesson in full screen where its window is now, and opens the speaker's window on
    /// another screen, if there is one.
    private void fillScreens(List<Rectangle2D> all) {
        ScreenPlan plan = ScreenPlan.of(all, ScreenPlan.under(boundsOf(audience), all));
        audience.setFullScreen(true);
        if (plan.speaker() != null) {
            openSpeaker(plan.speaker());
        }
    }

    /// Shows the lesson where the speaker's window is, and the other way round.
    void swap() {
        Rectangle2D other = ScreenPlan.of(screens, wanted).speaker();
        if (other != null) {
            wanted = other;
            arrange();
        }
    }

    private void openSpeaker(Rectangle2D on) {
        Stage shown = speaker;
        if (shown == null) {
            shown = new Stage();
            shown.setTitle(say("Notes for the speaker"));
            shown.getIcons().setAll(audience.getIcons());
            shown.setScene(speakerScene.get());
            speaker = shown;
        }
        WindowMover.place(shown, on);
        shown.show();
    }

    private void closeSpeaker() {
        if (speaker != null) {
            speaker.close();
        }
    }

    /// Ends the full screen and closes the speaker's window.
    void close() {
        screens.removeListener(onScreens);
        hiding.unsubscribe();
        mover.stop();
        closeSpeaker();
        audience.setFullScreen(false);
        if (hasMoved && screens.stream().anyMatch(screen -> screen.intersects(before))) {
            // The next lecture may begin before the window is back.
            mover.move(
                    before,
                    place -> place.equals(before) || audience.isFullScreen(),
                    () -> audience.setMaximized(wasMaximized));
        }
    }
}
