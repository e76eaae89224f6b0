package dev.vitrine.lesson.file;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.json.Json;

import java.text.Normalizer;
import java.util.List;
import java.util.function.Predicate;

/// The course: all lessons in the best order for students.
///
/// @param id names the progress of its students; may be empty
/// @param title may be empty
/// @param mainPath the ids of the lessons to take first; empty if all lessons are equally important
public record Course(
        String id,
        String title,
        List<Part> parts,
        List<CourseQuestion> questions,
        List<String> mainPath) {
    /// @param about what students know or can do after this part
    /// @param minutes the time for it in a class, with the talk; 0 if the course does not say
    /// @param lessons their ids, in order
    public record Part(String title, String about, int minutes, List<String> lessons) {}

    static Course read(String source, Json json) {
        SchemaFields fields = SchemaFields.of(source, LessonSchema.COURSE, json);
        return new Course(
                fields.text("id"),
                fields.text("title"),
                fields.parts("parts", Course::part),
                fields.parts("questions", CourseQuestion::read),
                fields.texts("mainPath").stream().map(Course::id).toList());
    }

    private static Part part(SchemaFields fields) {
        return new Part(
                fields.text("title"),
                fields.text("about"),
                fields.integer("minutes"),
                fields.texts("lessons").stream().map(Course::id).toList());
    }

    /// A name that is copied from a Mac's files has an umlaut as two characters.
    static String id(String typed) {
        return Normalizer.normalize(typed, Normalizer.Form.NFC);
    }

    /// A heading in the list of lessons, with the parts below it.
    ///
    /// @param title empty if the course has no main path
    public record Section(String title, String about, boolean isFurtherReading, List<Part> parts) {}

    /// The parts as a list shows them: first their lessons on the main path, then the others.
    public List<Section> sections() {
        return mainPath.isEmpty()
                ? List.of(new Section("", "", false, parts))
                : List.of(
                        new Section(
                                say("Main path"),
                                say("One day. Take these lessons first, in this sequence."),
                                false,
                                partsWith(mainPath::contains)),
                        new Section(
                                say("Further reading"),
                                say("Take these lessons when you need their subject."),
                                true,
                                partsWith(each -> !mainPath.contains(each))));
    }

    private List<Part> partsWith(Predicate<String> isListed) {
        return parts.stream()
                .map(part ->
                        new Part(
                                part.title,
                                part.about,
                                part.minutes,
                                part.lessons.stream().filter(isListed).toList()))
                .filter(part -> !part.lessons.isEmpty())
                .toList();
    }

    /// The time for all its parts.
    public int minutes() {
        return parts.stream().mapToInt(Part::minutes).sum();
    }

    /// The ids of all its lessons, in order.
    public List<String> lessons() {
        return parts.stream().flatMap(part -> part.lessons().stream()).toList();
    }
}
