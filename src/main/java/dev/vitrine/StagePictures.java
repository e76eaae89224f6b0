package dev.vitrine;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.player.Audience;
import dev.vitrine.lesson.player.ForwardingAudience;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.ui.LessonStage;
import dev.vitrine.ui.draw.HeadlessDrawing;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.theme.Theme;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes a picture of the stage after each step to a folder, without a display.
final class StagePictures extends ForwardingAudience {
    private static final double WIDTH = 1_280;
    private static final double HEIGHT = 800;

    private final Audience next;
    private final LessonStage stage;
    private final Path folder;

    /// @param next gets all calls, too
    /// @param folder was passed to [#prepare]
    StagePictures(Audience next, LessonStage stage, Path folder) {
        this.next = next;
        this.stage = stage;
        this.folder = folder;
    }

    /// Makes the folder for the pictures, and starts JavaFX.
    ///
    /// @throws CommandException if the folder is not writable
    static void prepare(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write pictures to " + folder + ": " + e.getMessage());
        }
        if (!Files.isWritable(folder)) {
            throw new CommandException("cannot write pictures to " + folder);
        }
        HeadlessDrawing.start();
    }

    @Override
    public Audience next() {
        return next;
    }

    @Override
    public void onStep(String number, Lesson.Step step) {
        stage.begin(step);
        super.onStep(number, step);
    }

    @Override
    public void onLook(ViewDirective.Resolved aim) {
        stage.follow(aim);
        super.onLook(aim);
    }

    /// Draws the cluster after step 2.3 to the file `2.3.png`.
    @Override
    public void onStepDone(String number, Lesson.Step step, Snapshot snapshot) {
        super.onStepDone(number, step, snapshot);
        Path file = folder.resolve(number + ".png");
        Snapshot now = stage.now();
        try {
            Picture.write(
                    HeadlessDrawing.of(() -> stage.picture(now, Theme.DARK, WIDTH, HEIGHT)), file);
        } catch (IOException e) {
            throw new CommandException(file + " cannot be written: " + e.getMessage());
        }
    }
}
