package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.run.saved.ClusterFile;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Layout;
import dev.vitrine.ui.run.RunFiles;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Starts what the window opens with: a file, a lesson, the first screen or free play.
public record FirstRun(
        Lessons lessons,
        Sessions sessions,
        LessonLayout layout,
        RunFiles files,
        MyClusters clusters,
        RunTitle title,
        WindowPreferences preferences,
        Runnable showCourse) {
    /// Also stores the user's layout from now on, for the next start.
    public void start(StartOptions options, @Nullable Consumer<Sessions> instead) {
        lessons.begin();
        lessons.setCase(options.caseNumber());
        Path lesson = options.lesson();
        Path run = options.run();
        boolean isFirstScreen =
                run == null
                        && lesson == null
                        && options.welcomes()
                        && preferences.isFirstVisit()
                        && lessons.library().courseId().isEmpty();
        if (instead != null) {
            instead.accept(sessions);
        } else if (run != null) {
            title.breadcrumb(() -> say("Opening %s …", run.getFileName()));
            if (ClusterFile.isOne(run)) {
                clusters.open(run, sessions::playFreely);
            } else {
                files.open(run, sessions::playFreely);
            }
        } else if (lesson != null ? !lessons.start(lesson, 1) : !welcomes(options)) {
            sessions.playFreely();
        }
        if (isFirstScreen && layout.isShown()) {
            lessons.listAfterStart();
        } else {
            lessons.list();
        }
        layout.shownProperty()
                .subscribe(isShown ->
                        preferences.layout(
                                isShown || lessons.puzzle().isShown()
                                        ? Layout.LESSONS
                                        : Layout.EXPLORE));
    }

    /// Opens the first screen, unless the user wants to explore. A user who comes back, or opens a
    /// course, sees the course in front of it.
    private boolean welcomes(StartOptions options) {
        boolean hasOwnCourse = !lessons.library().courseId().isEmpty();
        boolean explores =
                !hasOwnCourse && preferences.layout().equals(Optional.of(Layout.EXPLORE));
        if (!options.welcomes() || explores || !lessons.welcome()) {
            return false;
        }
        layout.open();
        if (hasOwnCourse || !preferences.isFirstVisit()) {
            showCourse.run();
        }
        return true;
    }
}
