package dev.vitrine.ui.catalogue;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.search.SearchIndex;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.StudentProgress;
import dev.vitrine.ui.course.UserLessons;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The methods of other classes that the course page calls. [Lessons] and [CardPictures] start
/// clusters, so the page's tests pass other functions.
///
/// @param index passes the search index of the listed lessons to a callback
/// @param answers the user's first answer to each question
/// @param hasPicture whether the picture is stored. Otherwise it takes some seconds, or never
///   arrives
public record LessonAccess(
        Consumer<Path> goOn,
        Starter starter,
        Consumer<Path> copy,
        Predicate<Path> canEdit,
        Consumer<Path> edit,
        BooleanSupplier isTeachersCourse,
        Consumer<Consumer<SearchIndex<Path>>> index,
        Supplier<List<AnswerSheet.Entry>> answers,
        Predicate<Path> hasPicture,
        PictureReader pictures) {

    /// Plays a lesson from a step of a chapter, both from 1.
    public interface Starter {
        void start(Path lesson, int chapter, int step);
    }

    /// See [CardPictures#read(Path, BooleanSupplier, Consumer)].
    public interface PictureReader {
        void read(Path lesson, BooleanSupplier isWanted, Consumer<CardPicture> then);
    }

    /// @param edit opens a lesson in the editor
    public static LessonAccess of(
            Lessons lessons,
            LessonList list,
            StudentProgress progress,
            CardPictures pictures,
            UserLessons own,
            Consumer<Path> edit) {
        return new LessonAccess(
                lessons::goOn,
                lessons::start,
                own::copy,
                list::canEdit,
                edit,
                () -> !list.library().courseId().isEmpty(),
                list::index,
                progress::firstAnswers,
                pictures::isStored,
                pictures::read);
    }

    /// Plays a lesson from its beginning.
    void start(Catalogue.Entry lesson) {
        starter.start(lesson.file(), 1, 1);
    }
}
