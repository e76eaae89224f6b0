package dev.vitrine.export.web;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.shapes.Drawing;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The files of a course as a static site: `index.html`, and a page for each lesson in `lessons`.
///
/// @param lessons the lessons that get a page, in order
public record CourseSite(LessonLibrary library, List<Lesson> lessons) {
    public static final String INDEX = "index.html";

    private static final String LESSONS = "lessons";

    public static Path file(Path site, Lesson lesson) {
        return site.resolve(LESSONS).resolve(lesson.id() + ".html");
    }

    /// The address of a lesson's page, from the page of the course.
    static String link(Lesson lesson) {
        return LESSONS + "/" + address(lesson);
    }

    /// The page of an exercise.
    ///
    /// @param sheet its task as a hand-out
    public static String ofExercise(String sheet, Lesson exercise, CourseLinks links) {
        return WebPage.ofSheet(sheet, exercise.title(), exercise.summary(), links);
    }

    private static String address(Lesson lesson) {
        return URLEncoder.encode(lesson.id(), StandardCharsets.UTF_8).replace("+", "%20") + ".html";
    }

    /// The link to the next lesson skips exercises, because the page of an exercise has only its
    /// task.
    public CourseLinks linksOf(Lesson lesson) {
        Optional<Lesson> next =
                lessons.stream()
                        .skip(lessons.indexOf(lesson) + 1L)
                        .filter(each -> !each.isExercise())
                        .findFirst();
        return new CourseLinks(
                library.courseId(),
                "../" + INDEX,
                next.map(CourseSite::address).orElse(""),
                next.map(Lesson::title).orElse(""));
    }

    /// The HTML of the course's page.
    ///
    /// @param front the beginning of a lesson, for the first screen: a step that acts, and a turn.
    ///   Null for none
    /// @param pictures the drawings on the cards, by lesson id
    public String index(@Nullable LessonPage front, Map<String, Drawing> pictures) {
        return new CourseIndex(this, front, pictures).write();
    }
}
