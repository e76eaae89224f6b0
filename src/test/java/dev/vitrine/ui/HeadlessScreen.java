package dev.vitrine.ui;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;

/// Works around a bug in the headless platform of JavaFX 26.
///
/// Its screen has 1000 by 1000 pixels, and it does not clip a window to them. A frame that reaches
/// below the screen throws an `IndexOutOfBoundsException`, and TestFX fails the next test that uses
/// a robot. That happens by chance: for example, a last frame of the full screen may be copied
/// after the window is back in its old place.
final class HeadlessScreen {
    private static final String HEADLESS = "com.sun.glass.ui.headless.HeadlessApplication";
    private static final int ROW_BYTES = 1_000 * Integer.BYTES;

    /// More than the lowest edge of any window in a test.
    private static final int ROWS = 4_000;

    private HeadlessScreen() {}

    /// Adds memory below the screen, for all windows that open later. The screen keeps its size.
    /// Call it on the JavaFX thread.
    static void addRowsBelow() {
        try {
            Object platform =
                    Class.forName("com.sun.glass.ui.Application")
                            .getMethod("GetApplication")
                            .invoke(null);
            if (platform.getClass().getName().equals(HEADLESS)) {
                Field pixels = platform.getClass().getDeclaredField("frameBuffer");
                pixels.setAccessible(true);
                pixels.set(platform, ByteBuffer.allocate(ROWS * ROW_BYTES));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JavaFX has changed. Does it clip windows now?", e);
        }
    }
}
