package dev.vitrine.ui;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.ui.catalogue.CoursePage;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.UserLessons;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Runs what the page of the course requests.
record CourseActions(
        Lessons lessons,
        UserLessons own,
        CardPictures pictures,
        LessonLayout layout,
        CourseSwitch course,
        FullPage page,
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
        lessons.index(then);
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
        return !lessons.library().courseId().isEmpty();
    }

    @Override
    public void closeCourse() {
        switchTo(lessons.library().withoutCourse());
    }

    /// Ends the current lesson or exercise, because it belongs to the course before.
    private void switchTo(LessonLibrary other) {
        if (lessons.isPlaying()) {
            lessons.leaveAfter(() -> {
                layout.explore();
                lessons.setCourse(other);
            });
        } else {
            page.leave();
            lessons.setCourse(other);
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
        page.leave();
        lessons.exploreFreely(() -> {
            layout.explore();
            course.hide();
        });
    }

    @Override
    public List<AnswerSheet.Entry> answers() {
        return lessons.firstAnswers();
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
        return lessons.canEdit(lesson);
    }

    @Override
    public void edit(Path lesson) {
        editor.open(lesson);
    }
}
