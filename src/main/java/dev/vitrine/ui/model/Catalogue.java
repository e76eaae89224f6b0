package dev.vitrine.ui.model;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The lessons as the window lists them: the parts of the course, then other lessons.
public record Catalogue(List<Part> parts) {
    /// @param about what the student can do afterwards; may be empty
    public record Part(String title, String about, List<Entry> lessons) {}

    /// @param file the lesson's file
    /// @param level as its file says: `first steps`, `basics`, `advanced`
    /// @param minutes how long it takes; 0 if it does not say
    /// @param tags words by which it is found
    /// @param terms the terms that it introduces; it is found by them, too
    /// @param uses the terms in its texts
    /// @param trouble why it can't be played, with line and column; empty when it can
    /// @param isExercise whether the student writes a program. Its progress counts passed tests
    public record Entry(
            Path file,
            String title,
            String summary,
            String level,
            int minutes,
            List<String> tags,
            List<String> terms,
            List<String> uses,
            Progress progress,
            String trouble,
            boolean isExercise) {
        /// A lesson that is no exercise.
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
            this(file, title, summary, level, minutes, tags, terms, uses, progress, trouble, false);
        }

        /// The file's name without its ending.
        public String id() {
            return idOf(file);
        }

        public Entry with(Progress other) {
            return new Entry(
                    file,
                    title,
                    summary,
                    level,
                    minutes,
                    tags,
                    terms,
                    uses,
                    other,
                    trouble,
                    isExercise);
        }

        /// Whether each word starts a word of the title or the tags.
        private boolean matches(List<String> words) {
            String all = title + " " + String.join(" ", tags) + " " + String.join(" ", terms);
            String text = " " + all.replace("(", "").toLowerCase(Locale.ROOT);
            return words.stream().allMatch(word -> text.contains(" " + word));
        }
    }

    /// The user's progress in a lesson.
    ///
    /// @param chapter the last one that was reached, from 1; 0 for none
    /// @param chapters how many there are
    public record Progress(int chapter, int chapters, boolean done) {
        public static final Progress NONE = new Progress(0, 0, false);

        public boolean isUnderWay() {
            return chapter > 0 && !done;
        }

        /// Combines two results and keeps the better one.
        public Progress and(Progress later) {
            return new Progress(
                    Math.max(chapter, later.chapter), later.chapters, done || later.done);
        }
    }

    /// The name of a lesson's file without its ending.
    public static String idOf(Path file) {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /// Without the exercises, which are apart from the order of the course.
    private Stream<Entry> lessons() {
        return parts.stream()
                .flatMap(part -> part.lessons().stream())
                .filter(entry -> !entry.isExercise());
    }

    /// The lesson with this id.
    public Optional<Entry> find(String id) {
        return lessons().filter(lesson -> lesson.id().equals(id)).findFirst();
    }

    /// The first lesson of the course that is not done.
    public Optional<Entry> next() {
        return lessons().filter(Catalogue::isToDo).findFirst();
    }

    /// The lesson after this one: the next that is not done, or else the first.
    public Optional<Entry> after(Path file) {
        List<Entry> all = lessons().toList();
        return all.stream()
                .dropWhile(lesson -> !lesson.file().equals(file))
                .skip(1)
                .filter(Catalogue::isToDo)
                .findFirst()
                .or(this::next)
                .filter(lesson -> !lesson.file().equals(file));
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

    private static boolean isToDo(Entry lesson) {
        return !lesson.progress().done() && lesson.trouble().isEmpty();
    }

    /// The lessons whose title and tags contain all words.
    public Catalogue matching(String wanted) {
        List<String> words = List.of(wanted.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        List<Part> found = new ArrayList<>();
        for (Part part : parts) {
            List<Entry> lessons =
                    part.lessons().stream().filter(lesson -> lesson.matches(words)).toList();
            if (!lessons.isEmpty()) {
                found.add(new Part(part.title(), part.about(), lessons));
            }
        }
        return new Catalogue(found);
    }

    /// A copy with new progress in one lesson.
    public Catalogue with(Path file, Progress progress) {
        return new Catalogue(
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
                                                .toList()))
                        .toList());
    }
}
