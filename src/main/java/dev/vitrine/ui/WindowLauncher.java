package dev.vitrine.ui;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.JavaFxErrors;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.course.AutoPlay;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.StartOptions;

import javafx.application.Application;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Opens the window and returns when it is closed. JavaFX allows this once per process.
public final class WindowLauncher {
    private static volatile StartOptions opening = StartOptions.ofFreePlay();

    private static volatile @Nullable LessonLibrary course;

    private static volatile Runnable onShown = () -> {};

    private static volatile @Nullable CommandSet commands;
    private static volatile boolean isLecture;
    private static volatile AutoPlay.@Nullable Programme programme;
    private static volatile @Nullable Consumer<FreePlay> first;

    private WindowLauncher() {}

    /// @param action runs on the JavaFX thread when the window has opened
    public static void setOnShown(Runnable action) {
        onShown = action;
    }

    public static boolean wasShown() {
        return commands != null;
    }

    /// Runs a command in the open window, unless it is grey. On the JavaFX thread.
    public static void runIfPossible(Command command) {
        CommandSet all = commands;
        if (all != null && all.isPossible(command)) {
            all.run(command);
        }
    }

    static void shown(CommandSet ofWindow) {
        commands = ofWindow;
        onShown.run();
    }

    /// Opens the window with the first screen, or with all panels if the user last closed it in
    /// that layout. The brokers use the ports 19092 to 19094, or other free ports.
    public static void open() {
        launch(StartOptions.ofWelcome());
    }

    /// Opens the window with all panels and a new cluster of three brokers.
    public static void explore() {
        launch(StartOptions.ofFreePlay());
    }

    /// Opens the window with the page of a teacher's course.
    public static void openCourse(LessonLibrary own, ClusterSetup cluster) {
        course = own;
        launch(StartOptions.ofWelcome().with(cluster));
    }

    /// Opens the window with a run from a file.
    public static void openRun(Path run) {
        launch(StartOptions.ofRun(run));
    }

    /// Opens the window with a lesson.
    ///
    /// @param lesson the lesson's file
    /// @param timings null for the lesson's own
    /// @param slowdown how many real seconds a second of the cluster takes, 1 or more
    /// @param language null for the language that the user chose in the window
    public static void open(
            Path lesson, @Nullable TimingPreset timings, int slowdown, @Nullable String language) {
        launch(StartOptions.ofLesson(lesson, timings, slowdown, language));
    }

    /// Opens the window with the first lesson of a programme, and plays it without any input.
    ///
    /// @param library of that lesson
    public static void playByItself(
            StartOptions first, LessonLibrary library, AutoPlay.Programme wanted) {
        course = library.courseId().isEmpty() ? null : library;
        programme = wanted;
        launch(first);
    }

    /// Lets the next window show its lesson on the full screen.
    public static void beginWithLecture() {
        isLecture = true;
    }

    static boolean beginsWithLecture() {
        return isLecture;
    }

    static Optional<AutoPlay.Programme> programme() {
        return Optional.ofNullable(programme);
    }

    /// Opens the window with a watched cluster.
    ///
    /// @param hub receives the events of the run
    public static void watch(WatchedRun run, EventHub hub) {
        first = freePlay -> freePlay.watch(run, hub);
        explore();
    }

    /// The callback that opens the first content instead of a new free play; null for none.
    static @Nullable Consumer<FreePlay> first() {
        return first;
    }

    /// Opens the window with the given options, and blocks until it is closed.
    public static void launch(StartOptions with) {
        opening = with;
        JavaFxErrors.installAndRun(() -> Application.launch(VitrineApp.class));
    }

    static LessonLibrary library() {
        LessonLibrary own = course;
        return own == null ? LessonLibrary.shipped(LessonLibrary.ofSystem()) : own;
    }

    static StartOptions opening() {
        return opening;
    }
}
