package dev.vitrine.ui;

import dev.vitrine.ui.common.ScreenFit;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.application.Application;
import javafx.stage.Screen;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The JavaFX application. [WindowLauncher] starts it.
public final class VitrineApp extends Application {
    private static final Logger LOG = LoggerFactory.getLogger(VitrineApp.class);

    private @Nullable VitrineWindow window;

    @Override
    public void start(Stage stage) {
        keepQuietAtShutdown(Thread.currentThread());
        VitrineWindow opened =
                new VitrineWindow(
                        WindowLauncher.opening(),
                        WindowPreferences.ofUser(),
                        WindowLauncher.library());
        window = opened;
        ScreenFit.onOpening(stage, Screen.getPrimary().getVisualBounds());
        opened.open(stage);
        WindowLauncher.shown();
    }

    /// After Ctrl+C, JavaFX ends its renderer, and then prints a stack trace for the next frame.
    private static void keepQuietAtShutdown(Thread javaFx) {
        Runnable quiet =
                () ->
                        javaFx.setUncaughtExceptionHandler((_, failure) ->
                                LOG.debug("A frame failed during the shutdown", failure));
        Runtime.getRuntime().addShutdownHook(new Thread(quiet, "vitrine-quiet"));
    }

    @Override
    public void stop() {
        if (window != null) {
            window.close();
        }
    }
}
