package dev.vitrine.ui;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.Set;

/// Lets the headless robot of JavaFX release a mouse button as a real mouse does. Its own event
/// says that the button is still down, so each node that it has clicked stays pressed.
///
/// JUnit finds this class as a service, and calls it before JavaFX has loaded its robot class.
public final class HeadlessMouse implements LauncherSessionListener {
    private static boolean isDone;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        mendRelease();
    }

    private static synchronized void mendRelease() {
        if (!isDone) {
            isDone = true;
            HeadlessClasses.change(
                    "HeadlessRobot", Set.of("mouseRelease"), HeadlessMouse::withNoButtonDown);
        }
    }

    private static void withNoButtonDown(CodeBuilder code, CodeElement element) {
        code.with(element);
        if (element instanceof InvokeInstruction call && call.name().equalsString("getModifiers")) {
            code.pop().iconst_0();
        }
    }
}
