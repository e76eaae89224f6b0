package dev.vitrine.ui;

import dev.vitrine.paint.JavaFxErrors;
import dev.vitrine.ui.common.ScreenFit;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.application.Application;
import javafx.stage.Screen;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;

/// The JavaFX application. [WindowLauncher] starts it.
public final class VitrineApp extends Application {
    private @Nullable VitrineWindow window;

    @Override
    public void start(Stage stage) {
        Thread.currentThread()
                .setUncaughtExceptionHandler((_, error) -> JavaFxErrors.report(error));
        SystemDescription.findRenderer();
        VitrineWindow opened =
                new VitrineWindow(
                        WindowLauncher.opening(),
                        WindowPreferences.ofUser(),
                        WindowLauncher.library());
        window = opened;
        ScreenFit.onOpening(stage, Screen.getPrimary().getVisualBounds());
        opened.open(stage, WindowLauncher.first());
        WindowLauncher.programme().ifPresent(opened.autoPlay::start);
        if (WindowLauncher.beginsWithLecture()) {
            opened.lecture.start();
        }
        WindowLauncher.shown(opened.commandSet);
    }

    @Override
    public void stop() {
        if (window != null) {
            window.close();
        }
    }
}
