package dev.vitrine.ui;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.util.Set;

/// Stops the headless platform of JavaFX from copying windows to its screen, which no test reads.
/// The windows are still painted. The copy has two faults:
///
/// - It makes two objects for each pixel, and takes more than half of a journey's processor time.
/// - It does not clip a window to the screen of 1000 by 1000 pixels, and then throws.
///
/// JUnit finds this class as a service, and calls it before JavaFX has loaded its window class.
public final class HeadlessScreen implements LauncherSessionListener {
    private static final Set<String> COPYING = Set.of("blit", "clearRect");

    private static boolean isDone;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        removeCopying();
    }

    static synchronized void removeCopying() {
        if (isDone) {
            return;
        }
        isDone = true;
        CodeTransform nothing = (_, _) -> {};
        HeadlessClasses.change(
                "HeadlessWindow",
                COPYING,
                nothing.andThen(CodeTransform.endHandler(CodeBuilder::return_)));
    }
}
