package dev.vitrine.ui;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.ui.catalogue.CoursePage;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.StudentProgress;
import dev.vitrine.ui.course.UserLessons;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Implements the actions of the course page.
record CourseActions(
        Lessons lessons,
        LessonList list,
        StudentProgress progress,
        FreePlay freePlay,
        UserLessons own,
        CardPictures pictures,
        CourseSwitch course,
        EditorSwitch editor)
        implements CoursePage.Actions {
    @Override
    public void start(Path lesson) {
        lessons.start(lesson, 1);
    }

    @Override
    public void startAt(Path lesson, int chapter, int step) {
        lessons.start(lesson, chapter, step);
    }

    @Override
    public void goOn(Path lesson) {
        lessons.goOn(lesson);
    }

    @Override
    public void index(Consumer<SearchIndex<Path>> then) {
        list.index(then);
    }

    @Override
    public void open() {
        own.open();
    }

    @Override
    public void openCourse() {
        own.openCourse(this::switchTo);
    }

    @Override
    public void openPlan(LessonLibrary plan) {
        switchTo(plan);
    }

    @Override
    public boolean isOwnCourse() {
        return !list.library().courseId().isEmpty();
    }

    @Override
    public void closeCourse() {
        switchTo(list.library().withoutCourse());
    }

    /// Switches the course. Ends the current lesson or exercise first, because it belongs to the
    /// previous course.
    private void switchTo(LessonLibrary other) {
        if (freePlay.modes().current() instanceof Mode.Welcome) {
            list.setCourse(other);
        } else {
            freePlay.explore(() -> list.setCourse(other));
        }
    }

    @Override
    public void copy(Path lesson) {
        own.copy(lesson);
    }

    @Override
    public void create() {
        own.create();
    }

    @Override
    public void close() {
        course.hide();
    }

    @Override
    public void explore() {
        freePlay.explore(course::hide);
    }

    @Override
    public List<AnswerSheet.Entry> answers() {
        return progress.firstAnswers();
    }

    @Override
    public boolean hasPicture(Path lesson) {
        return pictures.isStored(lesson);
    }

    @Override
    public void readPicture(Path lesson, BooleanSupplier isWanted, Consumer<CardPicture> then) {
        pictures.read(lesson, isWanted, then);
    }

    @Override
    public boolean canEdit(Path lesson) {
        return list.canEdit(lesson);
    }

    @Override
    public void edit(Path lesson) {
        editor.open(lesson);
    }
}
