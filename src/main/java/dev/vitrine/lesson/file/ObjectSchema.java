package dev.vitrine.lesson.file;

import java.util.List;
import java.util.stream.Stream;

/// One kind of object in a lesson file: its fields, their values and their descriptions. Files are
/// read ([SchemaFields]) and written ([FieldWriter]) with it, and the schema for editors is
/// generated from it ([Schema]). [LessonSchema] and [ActionSchema] have the objects.
///
/// @param name the name in the schema for editors
/// @param text the name in error messages: `a step`
/// @param choice fields of which an object has exactly one; may be empty
public record ObjectSchema(String name, String text, List<Field> fields, List<String> choice) {
    /// @param required whether the field is required
    /// @param text the description for authors of lessons; editors show each one alone
    public record Field(String name, boolean required, Kind kind, String text) {}

    /// The possible values of a field, and its default: empty, 0 or false, unless `orElse` gives
    /// another. Readers get the default for a missing field, and writers leave it out.
    public sealed interface Kind {
        record Text() implements Kind {}

        /// A text for students, which can be translated.
        record Prose() implements Kind {}

        /// Any text. Editors suggest these.
        record Suggested(List<String> words) implements Kind {}

        record OneOf(List<String> text, String defaultValue) implements Kind {
            OneOf(List<String> text) {
                this(text, "");
            }

            OneOf orElse(String word) {
                return new OneOf(text, word);
            }
        }

        record Whole(int min, int max, int defaultValue) implements Kind {
            Whole(int min, int max) {
                this(min, max, 0);
            }

            Whole orElse(int number) {
                return new Whole(min, max, number);
            }
        }

        /// A number from 0, with or without a fraction.
        @SuppressWarnings("AvoidCommonTypeNames") // JSON Schema's name for the type.
        record Number(double max) implements Kind {}

        record Bool() implements Kind {}

        /// The value of a Kafka setting: a text, a number, true or false.
        record Scalar() implements Kind {}

        /// An object with names and values of Kafka settings.
        record Settings() implements Kind {}

        /// A text with its own syntax.
        ///
        /// @param language the name of the syntax: `a condition over the state`
        record Expressed(String language, String example) implements Kind {}

        /// An object of names that the author chooses, each with an expression.
        record Names() implements Kind {}

        record Items(Kind item, int min, int max) implements Kind {}

        record Part(ObjectSchema schema) implements Kind {}
    }

    static Field required(String name, Kind kind, String words) {
        return new Field(name, true, kind, words);
    }

    static Field field(String name, Kind kind, String words) {
        return new Field(name, false, kind, words);
    }

    static ObjectSchema object(String name, String words, Field... fields) {
        return choice(name, words, List.of(), fields);
    }

    static ObjectSchema choice(String name, String words, List<String> choice, Field... fields) {
        return new ObjectSchema(name, words, List.of(fields), choice);
    }

    /// An object with exactly one of the fields.
    ///
    /// @param optional a further, optional field
    static ObjectSchema exactlyOneOf(String name, String words, Field optional, Field... fields) {
        return new ObjectSchema(
                name,
                words,
                Stream.concat(Stream.of(fields), Stream.of(optional)).toList(),
                Stream.of(fields).map(Field::name).toList());
    }

    public List<String> names() {
        return fields.stream().map(Field::name).toList();
    }

    boolean has(String field) {
        return fields.stream().anyMatch(each -> each.name().equals(field));
    }

    /// @throws IllegalArgumentException if there is no such field, which is a bug in the caller
    Field field(String field) {
        return fields.stream()
                .filter(each -> each.name().equals(field))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(text + " has no " + field));
    }

    Kind kind(String field) {
        return field(field).kind();
    }
}
