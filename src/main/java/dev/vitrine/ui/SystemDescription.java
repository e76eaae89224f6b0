package dev.vitrine.ui;

import dev.vitrine.presenter.BuildInfo;

import javafx.application.ConditionalFeature;
import javafx.application.Platform;

/// Describes Vitrine's version and the computer, for error reports.
public final class SystemDescription {
    private static volatile String renderer = "none";

    private SystemDescription() {}

    /// Detects the renderer. Call this only when JavaFX runs, because the query would otherwise
    /// start JavaFX.
    static void findRenderer() {
        // Only the software renderer lacks 3D.
        renderer =
                "%s of JavaFX %s"
                        .formatted(
                                Platform.isSupported(ConditionalFeature.SCENE3D)
                                        ? "hardware"
                                        : "software",
                                System.getProperty("javafx.runtime.version"));
    }

    public static String line() {
        return "Vitrine %s; %s %s on %s; Java %s of %s; renderer: %s"
                .formatted(
                        BuildInfo.current().text(),
                        System.getProperty("os.name"),
                        System.getProperty("os.version"),
                        System.getProperty("os.arch"),
                        Runtime.version(),
                        System.getProperty("java.vendor"),
                        renderer);
    }
}
