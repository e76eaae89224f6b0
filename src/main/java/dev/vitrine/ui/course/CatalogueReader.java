package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.Course;
import dev.vitrine.lesson.file.CourseQuestion;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.Plans;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Part;
import dev.vitrine.presenter.Catalogue.Progress;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reads the list of lessons from their files, without the user's progress. It blocks.
///
/// @param errors gets a sentence about each invalid file of the course
record CatalogueReader(LessonLibrary from, Consumer<String> errors) {

    /// @param own the user's own lesson files
    Catalogue read(List<Path> own) {
        Glossary terms = glossary();
        Map<String, Entry> left = new LinkedHashMap<>();
        from.files().forEach(file -> left.put(Catalogue.idOf(file), entry(from, terms, file)));
        List<Part> parts = new ArrayList<>();
        for (Course.Section section : sections(from)) {
            for (Course.Part part : section.parts()) {
                List<Entry> lessons =
                        part.lessons().stream().map(left::remove).filter(Objects::nonNull).toList();
                if (!lessons.isEmpty()) {
                    parts.add(new Part(part.title(), Catalogue.about(part), lessons, section));
                }
            }
        }
        add(parts, say("More lessons"), "", List.copyOf(left.values()));
        if (from.courseId().isEmpty()) {
            LessonLibrary exercises = from.exercises();
            List<Course.Part> about =
                    sections(exercises).stream().flatMap(each -> each.parts().stream()).toList();
            add(
                    parts,
                    about.isEmpty() ? say("Exercises") : about.getFirst().title(),
                    about.isEmpty() ? "" : about.getFirst().about(),
                    exercises.files().stream().map(file -> entry(exercises, terms, file)).toList());
        } else if (!from.missing().isEmpty()) {
            String ids = String.join(", ", from.missing());
            errors.accept(say("These lessons of the course are missing: %s", ids));
        }
        List<Path> there =
                own.stream().filter(file -> Files.isRegularFile(file) && !from.has(file)).toList();
        add(
                parts,
                say("Your own"),
                "",
                there.stream().map(file -> entry(from, terms, file)).toList());
        return new Catalogue(title(), parts, questions(), plans());
    }

    /// Returns no questions if the file is invalid. [#sections] reports that error.
    private List<CourseQuestion> questions() {
        try {
            return from.questions();
        } catch (LessonFileException e) {
            return List.of();
        }
    }

    /// If a plan is invalid, its error is shown and none is offered.
    private List<Catalogue.Plan> plans() {
        try {
            return Plans.of(from).stream()
                    .map(each -> new Catalogue.Plan(each.title(), each))
                    .toList();
        } catch (LessonFileException e) {
            errors.accept(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    /// Returns an empty glossary if its files are invalid. [LessonList] reports that error.
    private Glossary glossary() {
        try {
            return from.glossary();
        } catch (LessonFileException e) {
            return Glossary.NONE;
        }
    }

    /// If the course file is invalid, its error is shown and the lessons are listed without parts.
    private List<Course.Section> sections(LessonLibrary of) {
        try {
            return of.course().sections();
        } catch (LessonFileException e) {
            errors.accept(String.valueOf(e.getMessage()));
            return List.of();
        }
    }

    /// Returns an empty title if the file is invalid. [#sections] reports that error.
    private String title() {
        try {
            return from.title();
        } catch (LessonFileException e) {
            return "";
        }
    }

    private static void add(List<Part> parts, String title, String about, List<Entry> lessons) {
        if (!lessons.isEmpty()) {
            parts.add(new Part(title, about, lessons));
        }
    }

    private static Entry entry(LessonLibrary library, Glossary terms, Path file) {
        try {
            Lesson read = library.read(file);
            return new Entry(
                    file,
                    read.title(),
                    read.subtitle(),
                    read.summary(),
                    read.level(),
                    read.minutes(),
                    read.tags(),
                    names(read.explains(), terms),
                    terms.mentions(read).stream().map(GlossaryTerm::word).toList(),
                    new Progress(0, read.chapters().size(), false),
                    "",
                    read.isExercise(),
                    read.isPuzzle());
        } catch (LessonFileException e) {
            return new Entry(
                    file,
                    String.valueOf(file.getFileName()),
                    "",
                    "",
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    Progress.NONE,
                    String.valueOf(e.getMessage()));
        }
    }

    /// Returns the names of the terms, in English and in the lesson's language.
    private static List<String> names(List<GlossaryTerm> introduced, Glossary terms) {
        return introduced.stream()
                .flatMap(term -> Stream.of(term.word(), terms.name(term)))
                .distinct()
                .toList();
    }
}
