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

/// Opens the window's initial content: a file, a lesson, the first screen or free play.
public record FirstRun(
        Lessons lessons,
        LessonList list,
        FreePlay freePlay,
        LessonLayout layout,
        RunFiles files,
        MyClusters clusters,
        RunTitle title,
        WindowPreferences preferences,
        Runnable showCourse) {
    /// Also stores the user's layout from now on, for the next start.
    public void start(StartOptions options, @Nullable Consumer<FreePlay> instead) {
        list.loadTexts();
        lessons.setCase(options.caseNumber());
        Path lesson = options.lesson();
        Path run = options.run();
        boolean isFirstScreen =
                run == null
                        && lesson == null
                        && options.welcomes()
                        && preferences.isFirstVisit()
                        && list.library().courseId().isEmpty();
        if (instead != null) {
            instead.accept(freePlay);
        } else if (run != null) {
            title.breadcrumb(() -> say("Opening %s …", run.getFileName()));
            if (ClusterFile.isSavedCluster(run)) {
                clusters.open(run, this::playFreelyUnlessBegun);
            } else {
                files.open(run, this::playFreelyUnlessBegun);
            }
        } else if (lesson != null ? !lessons.start(lesson, 1) : !welcomes(options)) {
            freePlay.start();
        }
        if (isFirstScreen && layout.isShown()) {
            list.listAfterStart();
        } else {
            list.list();
        }
        layout.shownProperty().subscribe(_ -> storeLayout());
        freePlay.modes()
                .currentProperty()
                .subscribe((_, now) -> {
                    if (!(now instanceof Mode.None)) {
                        storeLayout();
                    }
                });
    }

    /// Starts free play, unless the user has entered another mode while the file was being read.
    private void playFreelyUnlessBegun() {
        if (freePlay.modes().current() instanceof Mode.None) {
            freePlay.start();
        }
    }

    private void storeLayout() {
        boolean isPuzzle = freePlay.modes().current() instanceof Mode.Puzzle;
        preferences.layout(layout.isShown() || isPuzzle ? Layout.LESSONS : Layout.EXPLORE);
    }

    /// Opens the first screen, unless the user prefers free play. For a returning user or a
    /// teacher's course, the course page opens in front of it. Returns whether the first screen was
    /// opened.
    private boolean welcomes(StartOptions options) {
        boolean hasOwnCourse = !list.library().courseId().isEmpty();
        boolean explores =
                !hasOwnCourse && preferences.layout().equals(Optional.of(Layout.EXPLORE));
        if (!options.welcomes() || explores || !lessons.welcome()) {
            return false;
        }

        if (hasOwnCourse || !preferences.isFirstVisit()) {
            showCourse.run();
        }
        return true;
    }
}
