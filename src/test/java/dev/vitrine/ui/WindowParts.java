package dev.vitrine.ui;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.AutoPlay;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.course.StudentProgress;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.frame.Panels;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.page.CourseSwitch;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.TimeTravel;
import dev.vitrine.ui.side.SidePanel;

import javafx.scene.Scene;
import javafx.stage.Stage;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// A window, and the way of tests to its parts. On the JavaFX thread.
final class WindowParts implements AutoCloseable {
    private final VitrineWindow window;
    private final @Nullable Consumer<FreePlay> first;

    /// A window whose user has opened all panels.
    WindowParts(StartOptions options, WindowPreferences preferences, LessonLibrary library) {
        for (String panel : List.of("left", "right", "bottom", "metrics")) {
            preferences.open(panel, true);
        }
        preferences.tab("charts");
        preferences.sideTab("details");
        preferences.sideWidth(380);
        preferences.drawerHeight(160);
        window = new VitrineWindow(options, preferences, library);
        first = null;
    }

    /// A window with the panels that its preferences have.
    WindowParts(VitrineWindow window) {
        this(window, null);
    }

    /// @param first starts something else than the window's options say; null for nothing
    WindowParts(VitrineWindow window, @Nullable Consumer<FreePlay> first) {
        this.window = window;
        this.first = first;
    }

    /// Shows the window and starts the cluster.
    void open(Stage on) {
        on.setUserData(this);
        window.open(on, first);
    }

    /// Shows the events of a hub, without a cluster for commands.
    void watch(Stage on, EventHub hub) {
        on.setUserData(this);
        window.show(on);
        window.view.attach(hub, null);
    }

    /// @param nowMs the engine's time
    void show(Snapshot snapshot, long nowMs) {
        window.view.show(snapshot, nowMs);
        side().update();
    }

    /// Gives the stage the records of a canned moment.
    void setContents(RecordContents contents) {
        window.view.layout().setContents(contents);
    }

    /// Applies a step's view directive to the panels and to the lesson view, as a lesson does.
    void follow(ViewDirective.Resolved directive) {
        window.stillPanels().follow(directive);
        layout().follow(directive);
    }

    Playback playback() {
        return window.view.playback();
    }

    void showRecording(Recording recording) {
        window.freePlay.show(recording);
    }

    void toggleProjector() {
        window.panels.toggleProjector();
    }

    AutoPlay autoPlay() {
        return window.autoPlay;
    }

    void fork() {
        window.forks.fork();
    }

    Scene scene() {
        return window.scene();
    }

    LessonModel lesson() {
        return window.lesson();
    }

    LessonLayout layout() {
        return window.layout();
    }

    Lessons lessons() {
        return window.lessons;
    }

    LessonList lessonList() {
        return window.list;
    }

    StudentProgress progress() {
        return window.progress;
    }

    FreePlay freePlay() {
        return window.freePlay;
    }

    Mode mode() {
        return window.modes.current();
    }

    CurrentSession current() {
        return window.current;
    }

    CourseSwitch course() {
        return window.course;
    }

    Lecture lecture() {
        return window.lecture;
    }

    WindowModel model() {
        return window.view.model();
    }

    Snapshot shown() {
        return window.view.model().snapshot();
    }

    DrawingView stage() {
        return window.view.stage();
    }

    TimeTravel travel() {
        return window.view.travel();
    }

    CommandSet commands() {
        return window.commandSet;
    }

    RunTools bar() {
        return window.bar;
    }

    Panels panels() {
        return window.panels;
    }

    ViewTabs tabs() {
        return window.tabs;
    }

    SidePanel side() {
        return window.tabs.side();
    }

    Drawer drawer() {
        return window.tabs.drawer();
    }

    Appearance appearance() {
        return window.appearance;
    }

    Notifications notifications() {
        return window.notifications;
    }

    Overlays overlays() {
        return window.overlays;
    }

    FilePrompt files() {
        return window.files;
    }

    /// The glossary of the layout that is shown.
    GlossaryPanel glossary() {
        return window.shownGlossary();
    }

    /// Null while the cluster starts.
    @Nullable Session session() {
        return window.current.session();
    }

    @Override
    public void close() {
        window.close();
    }

    StageLayout stageLayout() {
        return window.view.layout();
    }
}
