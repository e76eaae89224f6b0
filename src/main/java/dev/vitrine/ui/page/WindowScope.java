package dev.vitrine.ui.page;

import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.Modes;
import dev.vitrine.ui.frame.CourseTools;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.frame.Toolbar;
import dev.vitrine.ui.lesson.LessonTools;

/// Finds the scope of the commands from what the window shows, and keeps the toolbar in step.
public record WindowScope(
        LessonModel lesson, LessonLayout layout, CourseSwitch course, FullPage page, Modes modes) {

    public Scope now() {
        if (lesson.lectureProperty().get()) {
            return Scope.LECTURE;
        }
        if (course.isShown()) {
            return Scope.COURSE;
        }
        if (page.isShown()) {
            return modes.current() instanceof Mode.Editor ? Scope.EDITOR : Scope.EXERCISE;
        }
        if (layout.isShown()) {
            return lesson.puzzle().isSolving() ? Scope.PUZZLE : Scope.LESSON;
        }
        ShownQuestion asked = lesson.questionProperty().get();
        if (asked != null && asked.waits()) {
            return Scope.ASKING;
        }
        return lesson.promptProperty().get() == LessonModel.Prompt.NONE
                ? Scope.EXPLORE
                : Scope.WAITING;
    }

    /// Shows the tools of each scope in the toolbar from now on.
    public void fill(Toolbar toolbar, CommandSet commands, RunTools ofRun) {
        LessonTools ofLesson = new LessonTools(lesson, layout.view().actions(), commands);
        CourseTools ofCourse = new CourseTools(commands);
        Runnable update =
                () ->
                        toolbar.show(
                                switch (now()) {
                                    case COURSE -> ofCourse.with(course.page().tools());
                                    case LESSON, PUZZLE, LECTURE -> ofLesson.tools();
                                    case EXPLORE, WAITING, ASKING -> ofRun.tools();
                                    case EXERCISE, EDITOR -> page.toolsProperty().get();
                                });
        course.shownProperty().subscribe((_, _) -> update.run());
        page.toolsProperty().subscribe((_, _) -> update.run());
        layout.shownProperty().subscribe((_, _) -> update.run());
        lesson.lectureProperty().subscribe(_ -> update.run());
    }
}
