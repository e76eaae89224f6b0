package dev.vitrine.ui.export;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.paint.Picture;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;

import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javafx.scene.transform.Transform;
import javafx.stage.FileChooser.ExtensionFilter;

import java.io.IOException;
import java.nio.file.Path;

/// Saves the window as a PNG file.
public final class PictureExport {
    /// Twice the window's resolution, so that the picture can be printed.
    private static final double SCALE = 2;

    private PictureExport() {}

    /// Asks for a file and writes the picture.
    public static void ask(
            Scene scene, Appearance appearance, FilePrompt files, Notifications notifications) {
        WritableImage image = of(scene, appearance);
        Path to =
                files.toWrite(
                        OutputKind.PNG,
                        new ExtensionFilter(english("PNG picture"), "*.png"),
                        "vitrine.png");
        if (to != null) {
            write(image, to, notifications);
        }
    }

    /// A picture of the window, [#SCALE] times as large.
    public static WritableImage of(Scene scene, Appearance appearance) {
        appearance.setResolution(SCALE);
        SnapshotParameters parameters = new SnapshotParameters();
        parameters.setFill(scene.getFill());
        parameters.setTransform(Transform.scale(SCALE, SCALE));
        WritableImage image = scene.getRoot().snapshot(parameters, null);
        appearance.setResolution(1);
        return image;
    }

    static void write(WritableImage image, Path to, Notifications notifications) {
        try {
            Picture.write(image, to);
            notifications.info(say("Saved: %s", to));
        } catch (IOException e) {
            notifications.error(
                    say("Cannot write the picture to %s: %s", to, FileErrors.whyNotWritten(e)));
        }
    }
}
