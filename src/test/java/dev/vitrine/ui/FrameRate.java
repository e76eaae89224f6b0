package dev.vitrine.ui;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Gives the windows of the tests 20 frames a second, as on a slow laptop. At 60, layout and
/// painting take two thirds of a journey's processor time.
///
/// JUnit finds this class as a service, and calls it before JavaFX starts.
public final class FrameRate implements LauncherSessionListener {
    private static final String FRAMES_A_SECOND = "20";

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        try {
            // This class prints a line if the property is set before it is loaded.
            Class.forName("com.sun.scenario.animation.AbstractPrimaryTimer");
        } catch (ClassNotFoundException e) {
            throw new LinkageError("JavaFX has changed its timer", e);
        }
        System.setProperty("javafx.animation.pulse", FRAMES_A_SECOND);
    }
}
