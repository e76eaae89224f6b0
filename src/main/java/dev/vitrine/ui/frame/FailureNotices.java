package dev.vitrine.ui.frame;

import dev.vitrine.support.failure.FailureLog;
import dev.vitrine.ui.panel.FailureNotice;

import javafx.application.Platform;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

/// Shows one [FailureNotice] above everything else when the log gets a new error.
public final class FailureNotices {
    private final StackPane root;
    private final FailureLog log;
    private @Nullable FailureNotice shown;

    private FailureNotices(StackPane root, FailureLog log) {
        this.root = root;
        this.log = log;
    }

    public static void follow(FailureLog log, StackPane root) {
        FailureNotices notices = new FailureNotices(root, log);
        log.onError(() -> Platform.runLater(notices::show));
    }

    private void show() {
        hide();
        shown = new FailureNotice(log, this::hide);
        root.getChildren().add(shown);
    }

    private void hide() {
        root.getChildren().remove(shown);
    }
}
