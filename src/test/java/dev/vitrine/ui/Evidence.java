package dev.vitrine.ui;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.paint.Picture;

import javafx.stage.Window;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Saves a picture and the recording of each open window, after a wait has run out.
final class Evidence {
    private static final Path FOLDER = Path.of("target/failures");
    private static final int NAME_CHARS_MAX = 40;

    private Evidence() {}

    /// @return words for the test's failure, which end with the folder
    static String save(String what) {
        String name =
                what.substring(0, Math.min(what.length(), NAME_CHARS_MAX)).replaceAll("\\W+", "_");
        try {
            Path folder = Files.createTempDirectory(Files.createDirectories(FOLDER), name + "-");
            List<Window> windows = Fx.on(() -> List.copyOf(Window.getWindows()));
            for (int i = 0; i < windows.size(); i++) {
                Window window = windows.get(i);
                Picture.write(
                        Picture.pixels(Fx.on(() -> window.getScene().snapshot(null))),
                        folder.resolve("window-" + i + ".png"));
                if (Fx.on(window::getUserData) instanceof WindowParts parts) {
                    Recording run = Fx.on(() -> parts.travel().recording());
                    RecordingFile.save(
                            run, what, folder.resolve("window-" + i + RecordingFile.SUFFIX));
                }
            }
            return "see " + folder;
        } catch (IOException | RuntimeException | AssertionError e) {
            return "not all could be saved (" + e + "); see " + FOLDER;
        }
    }
}
