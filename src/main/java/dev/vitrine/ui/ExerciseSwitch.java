package dev.vitrine.ui;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.ClusterChoice;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.exercise.ExercisePage;
import dev.vitrine.ui.run.TimeTravel;

import javafx.scene.Node;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/// Shows the page of an exercise in place of the lesson view. The window has no cluster of its own
/// meanwhile, so that the tests can have its port. On the JavaFX thread.
final class ExerciseSwitch implements ExercisePage.Actions {
    /// The parts of the window that an exercise takes turns with.
    record Parts(
            WindowRegions regions,
            TopBar bar,
            LessonLayout layout,
            CourseSwitch course,
            Lessons lessons,
            Sessions sessions,
            ClusterChoice choice,
            TimeTravel travel) {}

    private final Parts parts;
    private final WindowPreferences preferences;
    private final FilePrompt files;
    private final Commands commands;
    private final StackPane place = new StackPane();
    private final Node covered;
    private Appearance.@Nullable Style style;
    private @Nullable Open open;
    private volatile Runnable clusterEnd = () -> {};

    private record Open(ExercisePage page, ExercisePage.Source source) {}

    ExerciseSwitch(
            Parts parts,
            WindowPreferences preferences,
            FilePrompt files,
            Commands commands,
            Notifications notifications) {
        this.parts = parts;
        this.preferences = preferences;
        this.files = files;
        this.commands = commands;
        place.setMinSize(0, 0);
        covered = notifications.cover(place);
        covered.setVisible(false);
        covered.managedProperty().bind(covered.visibleProperty());
        parts.regions.layouts().getChildren().add(covered);
    }

    void applyTheme(Appearance.Style now) {
        style = now;
        if (open != null) {
            open.page.applyTheme(now);
        }
    }

    boolean isShown() {
        return covered.isVisible();
    }

    /// Opens an exercise, and ends the window's cluster. Nothing runs until the student says so.
    void open(Path file, Lesson lesson) {
        close();
        ExercisePage.Source source =
                new ExercisePage.Source(lesson, file, parts.lessons.name(file));
        ExercisePage page = new ExercisePage(source, this, preferences, files, commands);
        page.kafkaPortProperty().subscribe((was, now) -> choosePort(now));
        if (style != null) {
            page.applyTheme(style);
        }
        open = new Open(page, source);
        place.getChildren().setAll(page);
        show(page);
    }

    private void choosePort(boolean isKafkas) {
        if (isKafkas != parts.choice.usesKafkaPort()) {
            parts.choice.useKafkaPort(isKafkas);
        }
    }

    private void show(ExercisePage page) {
        parts.course.hide();
        parts.layout.open();
        clusterEnd = parts.sessions.end();
        parts.layout.view().setVisible(false);
        covered.setVisible(true);
        covered.toFront();
        page.kafkaPortProperty().set(parts.choice.usesKafkaPort());
        covered.applyCss();
        page.focus();
    }

    private void hide() {
        covered.setVisible(false);
        parts.layout.view().setVisible(parts.layout.isShown());
    }

    /// Returns from the panels to the exercise, or else to the lesson.
    void goBack() {
        Open now = open;
        if (now == null) {
            parts.layout.open();
        } else {
            parts.sessions.askBeforeEnd(() -> show(now.page));
        }
    }

    @Override
    public void showLessons() {
        parts.course.show();
    }

    /// The panels get a copy of the shown test's recording, or before the first test a new cluster.
    @Override
    public void explore() {
        Open now = open;
        if (now == null) {
            return;
        }
        ExercisePage.Moment moment = now.page.moment().orElse(null);
        if (moment == null) {
            showPanels();
            now.page.awaitEnd();
            parts.sessions.playFreely();
            return;
        }
        commands.ask(
                () -> RecordingFile.copy(moment.recording(), moment.title()),
                copy -> {
                    if (!now.equals(open) || now.page.isRunning()) {
                        copy.close();
                        return;
                    }
                    showPanels();
                    parts.sessions.show(copy);
                    parts.travel.goTo(moment.ms());
                });
    }

    private void showPanels() {
        hide();
        parts.layout.explore();
        parts.bar.backToLesson("‹ " + say("Back to the exercise"));
    }

    /// Leaves a shown exercise for free play.
    void leave() {
        if (isShown()) {
            close();
            parts.layout.explore();
            parts.lessons.leave();
        }
    }

    @Override
    public void onTested(int passed) {
        if (open != null) {
            parts.lessons.keepTests(
                    open.source.file(), passed, open.source.lesson().chapters().size());
        }
    }

    @Override
    public void awaitNoCluster() {
        clusterEnd.run();
    }

    /// Ends the exercise. Blocks until its program is gone.
    void close() {
        Open now = open;
        if (now != null) {
            open = null;
            now.page.close();
            place.getChildren().clear();
            hide();
        }
    }
}
