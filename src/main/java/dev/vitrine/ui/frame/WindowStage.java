package dev.vitrine.ui.frame;

import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.ScreenFit;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.animation.AnimationTimer;
import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Dimension2D;
import javafx.scene.Scene;
import javafx.stage.Screen;
import javafx.stage.Stage;

/// Puts the scene into a window of the operating system, and stores its size.
///
/// @param isLecture whether the window fills the screen for a lecture; that size is not stored
public record WindowStage(
        Scene scene, WindowPreferences preferences, ObservableBooleanValue isLecture) {
    /// The number of pulses to wait before the content is shown. The renderer runs on its own
    /// thread, and needs that time to paint the background.
    private static final int EMPTY_PULSES = 3;

    /// Shows the window with only its background first, and the content a few pulses later. A
    /// window is black until its first frame, and the background alone is painted much sooner.
    ///
    /// @param then runs when the content becomes visible, unless the window has closed
    public void showEmptyFirst(Stage on, Runnable then) {
        scene.getRoot().setVisible(false);
        show(on);
        new AnimationTimer() {
            private int pulses;

            @Override
            public void handle(long now) {
                if (++pulses > EMPTY_PULSES) {
                    stop();
                    scene.getRoot().setVisible(true);
                    if (on.isShowing()) {
                        then.run();
                    }
                }
            }
        }.start();
    }

    public void show(Stage on) {
        on.setTitle("Vitrine");
        on.getIcons().addAll(WindowIcon.all());
        on.setScene(scene);
        on.setMinWidth(ScaledRoot.WIDTH_MIN);
        on.setMinHeight(ScaledRoot.HEIGHT_MIN);
        on.show();
        scene.widthProperty().subscribe((was, now) -> keepSize());
        scene.heightProperty().subscribe((was, now) -> keepSize());
    }

    private void keepSize() {
        if (!isLecture.get()) {
            Dimension2D size =
                    ScreenFit.toStore(
                            new Dimension2D(preferences.width(), preferences.height()),
                            new Dimension2D(scene.getWidth(), scene.getHeight()),
                            Screen.getPrimary().getVisualBounds());
            preferences.size(size.getWidth(), size.getHeight());
        }
    }
}
