package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.run.saved.VitrineFile;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.page.CourseSwitch;
import dev.vitrine.ui.run.RunFiles;

import javafx.scene.Scene;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;
import javafx.stage.FileChooser.ExtensionFilter;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Opens any of Vitrine's files: a lesson, a course, a saved cluster or a run. It remembers the
/// latest ones. On the JavaFX thread.
public record FileOpener(
        FilePrompt files,
        Commands background,
        WindowPreferences preferences,
        Lessons lessons,
        LessonList list,
        CourseSwitch course,
        FreePlay freePlay,
        MyClusters clusters,
        RunFiles runs,
        Notifications notifications) {
    private static final ExtensionFilter ALL =
            new ExtensionFilter(
                    english("Lessons, courses, clusters and runs"),
                    "*.json",
                    "*.zip",
                    "*" + ClusterFile.SUFFIX,
                    "*" + RecordingFile.SUFFIX);

    public void ask() {
        Path file = files.toRead(ALL);
        if (file != null) {
            open(file);
        }
    }

    /// Lets the user drop one file or folder on the window.
    ///
    /// @param isWanted whether the window takes a file now
    public void acceptDrops(Scene scene, BooleanSupplier isWanted) {
        Predicate<DragEvent> hasOneFile =
                event -> isWanted.getAsBoolean() && event.getDragboard().getFiles().size() == 1;
        scene.setOnDragOver(event -> {
            if (hasOneFile.test(event)) {
                event.acceptTransferModes(TransferMode.COPY);
            }
        });
        scene.setOnDragDropped(event -> {
            if (hasOneFile.test(event)) {
                event.setDropCompleted(true);
                open(event.getDragboard().getFiles().getFirst().toPath());
            }
        });
    }

    List<Choice> recent() {
        List<Choice> choices = new ArrayList<>();
        for (Path file : preferences.recentFiles()) {
            Path folder = file.getParent() == null ? null : file.getParent().getFileName();
            choices.add(
                    Choice.of(
                            "recent-" + (choices.size() + 1),
                            file.getFileName() + (folder == null ? "" : " · " + folder),
                            () -> open(file)));
        }
        return choices;
    }

    public void open(Path chosen) {
        Path file = chosen.toAbsolutePath().normalize();
        // A file that cannot be opened leaves the list again.
        preferences.addRecentFile(file);
        Runnable forget = () -> preferences.removeRecentFile(file);
        background.ask(
                () -> VitrineFile.of(file),
                kind -> {
                    switch (kind) {
                        case CLUSTER -> clusters.open(file, forget);
                        case RECORDING ->
                                freePlay.modes().askBeforeEnd(() -> runs.open(file, forget));
                        case COURSE -> openCourse(file, forget);
                        case LESSON -> openLesson(file, forget);
                    }
                });
    }

    private void openLesson(Path file, Runnable otherwise) {
        if (lessons.start(file, 1)) {
            list.open(file);
        } else {
            otherwise.run();
        }
    }

    private void openCourse(Path source, Runnable otherwise) {
        LessonLibrary shipped = list.library().withoutCourse();
        background.ask(
                () -> OwnCourse.open(source, shipped),
                this::listCourse,
                failure -> {
                    otherwise.run();
                    notifications.failed(failure);
                });
    }

    /// Shows the lessons of another course. Ends the current lesson or exercise first, because it
    /// belongs to the previous course.
    void listCourse(LessonLibrary other) {
        Runnable change =
                () -> {
                    list.setCourse(other);
                    course.show();
                };
        if (freePlay.modes().current() instanceof Mode.Welcome) {
            change.run();
        } else {
            freePlay.explore(change);
        }
    }
}
