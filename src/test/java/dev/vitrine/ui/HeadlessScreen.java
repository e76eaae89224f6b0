package dev.vitrine.ui;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.invoke.MethodHandles;
import java.util.Set;

/// Stops the headless platform of JavaFX 26 from copying windows to its screen, which no test
/// reads. The windows are still painted. The copy has two faults:
///
/// - It makes two objects for each pixel, and takes more than half of a journey's processor time.
/// - It does not clip a window to the screen of 1000 by 1000 pixels, and then throws.
///
/// JUnit finds this class as a service, and calls it before JavaFX has loaded its window class.
public final class HeadlessScreen implements LauncherSessionListener {
    private static final String PACKAGE = "com.sun.glass.ui.headless.";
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
        try {
            Class<?> view =
                    Class.forName(
                            PACKAGE + "HeadlessView", false, HeadlessScreen.class.getClassLoader());
            try (InputStream window = view.getResourceAsStream("HeadlessWindow.class")) {
                MethodHandles.privateLookupIn(view, MethodHandles.lookup())
                        .defineClass(withoutCopying(window.readAllBytes()));
            }
        } catch (ReflectiveOperationException | IOException e) {
            throw new LinkageError("JavaFX has changed. Does it copy windows quickly now?", e);
        }
    }

    private static byte[] withoutCopying(byte[] window) {
        ClassFile files = ClassFile.of();
        CodeTransform nothing = (_, _) -> {};
        CodeTransform onlyReturn = nothing.andThen(CodeTransform.endHandler(CodeBuilder::return_));
        return files.transformClass(
                files.parse(window),
                ClassTransform.transformingMethodBodies(HeadlessScreen::copies, onlyReturn));
    }

    private static boolean copies(MethodModel method) {
        return COPYING.contains(method.methodName().stringValue());
    }
}
