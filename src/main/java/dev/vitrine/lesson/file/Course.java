package dev.vitrine.lesson.file;

import dev.vitrine.lesson.json.Json;

import java.util.List;

/// The course: all lessons in the best order for students.
public record Course(List<Part> parts) {
    /// @param about what students know or can do after this part
    /// @param lessons their ids, in order
    public record Part(String title, String about, List<String> lessons) {}

    static Course read(String source, Json json) {
        return new Course(
                SchemaFields.of(source, LessonSchema.COURSE, json).parts("parts", Course::part));
    }

    private static Part part(SchemaFields fields) {
        return new Part(fields.text("title"), fields.text("about"), fields.texts("lessons"));
    }

    /// The ids of all its lessons, in order.
    public List<String> lessons() {
        return parts.stream().flatMap(part -> part.lessons().stream()).toList();
    }
}
