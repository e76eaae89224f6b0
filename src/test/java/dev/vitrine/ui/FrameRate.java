package dev.vitrine.ui;

import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/// Gives the windows of the tests 20 frames a second, as on a slow laptop. At 60, layout and
/// painting take two thirds of a journey's processor time.
///
/// JUnit finds this class as a service, and calls it before the first test. The start of a session
/// is too early: Maven also opens sessions in its own JVM, to list the tests. Each has its own
/// class loader, and only one loader can load the native libraries of JavaFX.
public final class FrameRate implements TestExecutionListener {
    private static final String FRAMES_A_SECOND = "20";

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        try {
            // This class prints a line if the property is set before it is loaded.
            Class.forName("com.sun.scenario.animation.AbstractPrimaryTimer");
        } catch (ClassNotFoundException e) {
            throw new LinkageError("JavaFX has changed its timer", e);
        }
        System.setProperty("javafx.animation.pulse", FRAMES_A_SECOND);
    }
}
