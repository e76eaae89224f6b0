package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.LessonLibrary;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The lessons as the window lists them: the parts of the course, then other lessons.
///
/// @param title the title of a teacher's course; otherwise empty
/// @param questions the questions that the lessons and the glossary answer
/// @param plans the courses for teachers that come with Vitrine
public record Catalogue(
        String title, List<Part> parts, List<CourseQuestion> questions, List<Plan> plans) {
    public Catalogue(List<Part> parts) {
        this("", parts, List.of(), List.of());
    }

    public record Plan(String title, LessonLibrary course) {}

    /// The text beside the title of a part: its duration in a class, if known, and its description.
    public static String about(Course.Part part) {
        return part.minutes() == 0
                ? part.about()
                : say("%d minutes", part.minutes()) + " · " + part.about();
    }

    /// @param about what the student can do afterwards; may be empty
    /// @param section null for a part that is not in the file of the course
    public record Part(
            String title, String about, List<Entry> lessons, Course.@Nullable Section section) {
        public Part(String title, String about, List<Entry> lessons) {
            this(title, about, lessons, null);
        }
    }

    public boolean isFurtherReading(Entry lesson) {
        return parts.stream()
                .anyMatch(part ->
                        part.section != null
                                && part.section.isFurtherReading()
                                && part.lessons.contains(lesson));
    }

    /// One lesson in the catalogue.
    ///
    /// @param level as in the lesson's file: `first steps`, `basics`, `advanced`
    /// @param minutes the duration; 0 if the file gives none
    /// @param tags keywords for the search
    /// @param terms the terms that the lesson introduces
    /// @param uses the terms in the lesson's texts
    /// @param trouble the error that prevents playing the lesson, with line and column; empty for
    ///   none
    /// @param isExercise whether the student writes a program. The progress then counts passed
    ///   tests
    public record Entry(
            Path file,
            String title,
            String subtitle,
            String summary,
            String level,
            int minutes,
            List<String> tags,
            List<String> terms,
            List<String> uses,
            Progress progress,
            String trouble,
            boolean isExercise,
            boolean isPuzzle) {
        /// A lesson that is no exercise or puzzle, and has no subtitle.
        public Entry(
                Path file,
                String title,
                String summary,
                String level,
                int minutes,
                List<String> tags,
                List<String> terms,
                List<String> uses,
                Progress progress,
                String trouble) {
            this(
                    file, title, "", summary, level, minutes, tags, terms, uses, progress, trouble,
                    false, false);
        }

        /// The file name without its extension.
        public String id() {
            return idOf(file);
        }

        public Entry with(Progress other) {
            return new Entry(
                    file,
                    title,
                    subtitle,
                    summary,
                    level,
                    minutes,
                    tags,
                    terms,
                    uses,
                    other,
                    trouble,
                    isExercise,
                    isPuzzle);
        }
    }

    /// The user's progress in a lesson.
    ///
    /// @param chapter the last chapter that was reached, from 1; 0 for none
    /// @param chapters the number of chapters
    /// @param step the step at which the user left the lesson, counted from 1 through all chapters;
    ///   0 for none
    /// @param steps the number of steps; 0 if `step` is 0
    public record Progress(int chapter, int chapters, boolean done, int step, int steps) {
        public static final Progress NONE = new Progress(0, 0, false);

        /// The progress after the student has won the first of a puzzle's two halves.
        public static final Progress GOAL_REACHED = new Progress(1, 2, false);

        /// Creates a progress without a step.
        public Progress(int chapter, int chapters, boolean done) {
            this(chapter, chapters, done, 0, 0);
        }

        /// A copy at step `other` of `of` steps; 0 for no step.
        public Progress at(int other, int of) {
            return new Progress(chapter, chapters, done, other, of);
        }

        public boolean isUnderWay() {
            return chapter > 0 && !done;
        }

        /// Whether the user has played any of the lesson.
        public boolean isBegun() {
            return done || chapter > 0 || step > 1;
        }

        /// Combines two results and keeps the better one. The step stays.
        public Progress and(Progress later) {
            return new Progress(
                    Math.max(chapter, later.chapter),
                    later.chapters,
                    done || later.done,
                    step,
                    steps);
        }
    }

    /// The name of a lesson's file without its extension.
    public static String idOf(Path file) {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /// All entries except the exercises, which are not part of the order of the course.
    private Stream<Entry> lessons() {
        return parts.stream()
                .flatMap(part -> part.lessons().stream())
                .filter(entry -> !entry.isExercise());
    }

    /// All lessons and exercises, in order.
    public List<Entry> entries() {
        return parts.stream().flatMap(part -> part.lessons().stream()).toList();
    }

    /// The files of all lessons and exercises, in order.
    public List<Path> files() {
        return entries().stream().map(Entry::file).toList();
    }

    /// The number of these lessons and exercises that are done.
    public static int done(List<Entry> entries) {
        return (int) entries.stream().filter(entry -> entry.progress().done()).count();
    }

    /// The lesson or exercise in this file.
    public Optional<Entry> entryOf(Path file) {
        return entries().stream().filter(entry -> entry.file().equals(file)).findFirst();
    }

    /// The lesson or exercise with this id.
    public Optional<Entry> find(String id) {
        return parts.stream()
                .flatMap(part -> part.lessons().stream())
                .filter(lesson -> lesson.id().equals(id))
                .findFirst();
    }

    public List<Entry> puzzles() {
        return lessons().filter(Entry::isPuzzle).toList();
    }

    /// The first lesson of the course that is neither done nor skipped.
    public Optional<Entry> next() {
        return lessons().filter(this::isToDo).findFirst();
    }

    /// The next lesson after `file` that is neither done nor skipped. The search wraps around to
    /// the start of the course, and never returns `file` itself.
    public Optional<Entry> after(Path file) {
        return after(file, this::isToDo);
    }

    /// The next lesson for a lecture: like `after`, but leaves out puzzles, which each student
    /// solves alone.
    public Optional<Entry> afterInLecture(Path file) {
        return after(file, lesson -> !lesson.isPuzzle() && isToDo(lesson));
    }

    private Optional<Entry> after(Path file, Predicate<Entry> isWanted) {
        return Stream.concat(laterThan(file), lessons())
                .filter(isWanted)
                .findFirst()
                .filter(lesson -> !lesson.file().equals(file));
    }

    private Stream<Entry> laterThan(Path file) {
        return lessons().dropWhile(lesson -> !lesson.file().equals(file)).skip(1);
    }

    /// The number of lessons in all parts.
    public int size() {
        return parts.stream().mapToInt(part -> part.lessons().size()).sum();
    }

    /// The lessons that introduce a term.
    public List<Entry> introducing(String term) {
        return lessons().filter(lesson -> lesson.terms().contains(term)).toList();
    }

    /// The lessons that use a term and do not introduce it.
    public List<Entry> using(String term) {
        return lessons()
                .filter(lesson -> lesson.uses().contains(term) && !lesson.terms().contains(term))
                .toList();
    }

    private boolean isToDo(Entry lesson) {
        return !lesson.progress().done() && lesson.trouble().isEmpty() && !isSkipped(lesson);
    }

    /// A student has skipped a puzzle when the lesson after it is begun.
    private boolean isSkipped(Entry lesson) {
        return lesson.isPuzzle()
                && laterThan(lesson.file())
                        .filter(later -> !later.isPuzzle() && later.trouble().isEmpty())
                        .limit(1)
                        .anyMatch(next -> next.progress().done() || next.progress().isUnderWay());
    }

    /// A copy with new progress in one lesson.
    public Catalogue with(Path file, Progress progress) {
        return new Catalogue(
                title,
                parts.stream()
                        .map(part ->
                                new Part(
                                        part.title(),
                                        part.about(),
                                        part.lessons().stream()
                                                .map(lesson ->
                                                        lesson.file().equals(file)
                                                                ? lesson.with(progress)
                                                                : lesson)
                                                .toList(),
                                        part.section()))
                        .toList(),
                questions,
                plans);
    }
}
