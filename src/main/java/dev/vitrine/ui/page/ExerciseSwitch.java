package dev.vitrine.ui.page;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.ProgressEvent;
import dev.vitrine.ui.course.StudentProgress;
import dev.vitrine.ui.exercise.ExercisePage;

import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Objects;

/// Shows the page of an exercise in place of the lesson view. The window has no cluster of its own
/// meanwhile, so that the tests can have its port. On the JavaFX thread.
public final class ExerciseSwitch {
    private final FullPage.Parts parts;
    private final WindowPreferences preferences;
    private final FilePrompt files;
    private final Commands commands;
    private final FullPage fullPage;
    private final StudentProgress progress;
    private final ToggleButton task;
    private final Button hint;
    private Appearance.@Nullable Style style;
    private @Nullable Open open;
    private volatile Runnable clusterEnd = () -> {};

    private record Open(ExercisePage page, ExercisePage.Source source) {}

    public ExerciseSwitch(
            FullPage.Parts parts,
            WindowPreferences preferences,
            FilePrompt files,
            Commands commands,
            FullPage place,
            StudentProgress progress,
            CommandSet buttons) {
        task = buttons.toggle(Command.TASK);
        hint = buttons.attach(Command.HINT, new Button());

        this.parts = parts;
        this.preferences = preferences;
        this.files = files;
        this.commands = commands;
        this.fullPage = place;
        this.progress = progress;
    }

    public void applyTheme(Appearance.Style now) {
        style = now;
        if (open != null) {
            open.page.applyTheme(now);
        }
    }

    /// Shows the exercise's page, and ends the window's cluster. No test runs until the student
    /// starts it.
    public void open(Path file, Lesson lesson) {
        ExercisePage.Source source = new ExercisePage.Source(lesson, file, parts.list().name(file));
        ExercisePage page =
                new ExercisePage(
                        source,
                        this::onTested,
                        () -> clusterEnd.run(),
                        preferences,
                        files,
                        commands);
        page.kafkaPortProperty().subscribe((was, now) -> choosePort(now));
        if (style != null) {
            page.applyTheme(style);
        }
        open = new Open(page, source);

        show(page);
    }

    /// The page of the exercise mode.
    public ExercisePage page() {
        return Objects.requireNonNull(open).page;
    }

    private void choosePort(boolean isKafkas) {
        if (isKafkas != parts.choice().usesKafkaPort()) {
            parts.choice().useKafkaPort(isKafkas);
        }
    }

    private void show(ExercisePage page) {
        clusterEnd = fullPage.show(page, page.tools(task, hint));
        page.kafkaPortProperty().set(parts.choice().usesKafkaPort());

        page.focus();
    }

    /// Returns from the panels to the exercise, or else to the lesson.
    public void goBack() {
        Open now = open;
        if (now == null) {
            parts.layout().open();
        } else {
            parts.sessions().askBeforeEnd(() -> show(now.page));
        }
    }

    /// Shows the panels with a copy of the shown test's recording, or with a new cluster before the
    /// first test.
    public void explore() {
        Open now = open;
        if (now == null) {
            return;
        }
        ExercisePage.Moment moment = now.page.moment().orElse(null);
        if (moment == null) {
            showPanels();
            now.page.awaitEnd();
            parts.sessions().playFreely();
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
                    parts.sessions().show(copy);
                    parts.travel().goTo(moment.ms());
                });
    }

    private void showPanels() {
        fullPage.showPanels(say("Back to the exercise"));
    }

    private void onTested(int passed) {
        if (open != null) {
            progress.store(
                    new ProgressEvent(
                            open.source.file(),
                            open.source.lesson(),
                            new ProgressEvent.Tested(passed)));
        }
    }

    /// Ends the exercise. Blocks until its program has exited.
    public void close() {
        Open now = open;
        if (now != null) {
            open = null;
            now.page.close();
            fullPage.hide();
        }
    }
}
