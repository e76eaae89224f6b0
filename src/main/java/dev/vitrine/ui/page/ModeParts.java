package dev.vitrine.ui.page;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.Modes;
import dev.vitrine.ui.course.Sessions;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.panel.FilmBar;

import java.nio.file.Path;

/// Updates the parts of the window when one mode ends and the next begins. On the JavaFX thread.
public record ModeParts(
        Sessions sessions,
        LessonModel lesson,
        LessonLayout layout,
        CourseSwitch course,
        ExerciseSwitch exercises,
        EditorSwitch editor,
        RunTools bar,
        FilmBar filmBar,
        Overlays overlays)
        implements Modes.Parts {

    @Override
    public void askBeforeEnd(Runnable change) {
        sessions.askBeforeEnd(change);
    }

    @Override
    public void detach() {
        sessions.detach();
    }

    @Override
    public void end(Mode old) {
        overlays.hide();
        filmBar.close();
        lesson.leave();
        bar.backToLesson("");
        switch (old) {
            case Mode.Exercise _ -> exercises.close();
            case Mode.Editor _ -> editor.leave();
            case Mode.None _, Mode.Welcome _, Mode.FreePlay _, Mode.Played _ -> {}
        }
    }

    /// The first screen can begin behind the page of the course.
    @Override
    public void begin(Mode next) {
        switch (next) {
            case Mode.Welcome _ -> layout.shownProperty().set(true);
            case Mode.FreePlay _ -> {
                course.hide();
                layout.explore();
            }
            case Mode.InLesson _, Mode.Puzzle _, Mode.Challenge _ -> {
                course.hide();
                layout.open();
                if (next.isTaskInFreePlay()) {
                    layout.explore();
                }
            }

            case Mode.Exercise(Path file, Lesson exercise) -> exercises.open(file, exercise);
            case Mode.Editor _ -> editor.show();
            case Mode.None _ -> {}
        }
    }
}
