package dev.vitrine.ui.effect;

import dev.vitrine.ui.course.AutoPlay;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.page.CourseSwitch;

import javafx.beans.property.BooleanProperty;

import java.nio.file.Path;
import java.util.List;

/// Gives *Auto* access to the parts of the window around the lesson.
public record AutoRoom(
        LessonLayout layout,
        CourseSwitch course,
        Overlays overlays,
        Lecture lecture,
        LessonList list)
        implements AutoPlay.Room {
    @Override
    public BooleanProperty frozenProperty() {
        return layout.frozenProperty();
    }

    @Override
    public void showLesson() {
        overlays.hide();
        course.hide();
        lecture.endDarkness();
        layout.view().glossary().openProperty().set(false);
        layout.open();
    }

    @Override
    public void beginLecture() {
        lecture.start();
    }

    @Override
    public void askToDiscardMoves(Runnable then) {
        overlays.askToDiscardMoves(then);
    }

    @Override
    public List<Path> lessonsOfCourse() {
        return list.lessonsOfOwnCourse().stream().filter(file -> !list.canEdit(file)).toList();
    }
}
