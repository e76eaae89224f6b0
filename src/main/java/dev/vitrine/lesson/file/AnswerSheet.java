package dev.vitrine.lesson.file;

import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// What a student predicted in the lessons, as a file for the teacher.
///
/// @param name what the student typed as a name; may be empty. The file says nothing else about the
///   person
public record AnswerSheet(String name, List<Entry> answers) {
    /// The most answers in a file. The course has fewer than 300 questions.
    public static final int ANSWERS_MAX = 2_000;

    /// Characters of the student's name in the name of the file.
    private static final int NAME_CHARS_MAX = 50;

    private static final Pattern NO_WORD = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

    private static final ObjectSchema ANSWER =
            ObjectSchema.object(
                    "answer",
                    "an answer",
                    ObjectSchema.required("lesson", new Kind.Text(), "The id of the lesson."),
                    ObjectSchema.required(
                            "step", new Kind.Text(), "The chapter and the step: 2.1."),
                    ObjectSchema.required("question", new Kind.Text(), "The question."),
                    ObjectSchema.required("answer", new Kind.Text(), "What the student said."),
                    ObjectSchema.field(
                            "choice",
                            new Kind.Whole(1, Integer.MAX_VALUE).orElse(Entry.NO_CHOICE),
                            "The number of the chosen answer or broker, the same in all"
                                    + " languages."),
                    ObjectSchema.required("right", new Kind.Bool(), "Whether that was right."));

    private static final ObjectSchema SHEET =
            ObjectSchema.object(
                    "answers",
                    "a file with answers",
                    ObjectSchema.field("name", new Kind.Text(), "The student's name."),
                    ObjectSchema.required(
                            "answers",
                            new Kind.Items(new Kind.Part(ANSWER), 0, ANSWERS_MAX),
                            "The answers."));

    public AnswerSheet {
        answers = List.copyOf(answers);
    }

    /// One answer to a question.
    ///
    /// @param lesson the id of the lesson
    /// @param step the number of its chapter and step: `2.1`
    /// @param answer what the student said
    /// @param choice the number of the chosen answer from 1, or the id of the chosen broker;
    ///   [#NO_CHOICE] for a typed number, and in the files of older versions
    public record Entry(
            String lesson,
            String step,
            String question,
            String answer,
            int choice,
            boolean isRight) {
        public static final int NO_CHOICE = 0;

        /// An answer of which only the text is known.
        public Entry(String lesson, String step, String question, String answer, boolean isRight) {
            this(lesson, step, question, answer, NO_CHOICE, isRight);
        }

        public boolean hasChoice() {
            return choice != NO_CHOICE;
        }
    }

    /// The name of a student's file: `answers-Zoe-Z.json`. A teacher collects the files in one
    /// folder.
    ///
    /// @param name may be empty
    public static String fileName(String name) {
        String part = NO_WORD.matcher(name).replaceAll(" ").strip().replace(' ', '-');
        return "answers"
                + (part.isEmpty() ? "" : "-")
                + part.substring(0, Math.min(part.length(), NAME_CHARS_MAX))
                + ".json";
    }

    /// @throws LessonFileException if the file has no answers or a mistake
    public static AnswerSheet read(Path file) {
        return read(String.valueOf(file.getFileName()), LessonReader.textOf(file));
    }

    /// @param source the name of the file, for error messages
    /// @throws LessonFileException if the text has a mistake
    public static AnswerSheet read(String source, String text) {
        SchemaFields sheet = SchemaFields.of(source, SHEET, Json.parse(source, text));
        List<Entry> answers = sheet.parts("answers", AnswerSheet::read);
        return new AnswerSheet(sheet.text("name"), answers);
    }

    private static Entry read(SchemaFields fields) {
        return new Entry(
                fields.text("lesson"),
                fields.text("step"),
                fields.text("question"),
                fields.text("answer"),
                fields.integer("choice"),
                fields.isTrue("right"));
    }

    public String write() {
        FieldWriter json = new FieldWriter(SHEET);
        json.put("name", name.isBlank() ? "" : name);
        json.parts("answers", answers, AnswerSheet::write);
        return json.text();
    }

    private static void write(FieldWriter json, Entry entry) {
        json.put("lesson", entry.lesson);
        json.put("step", entry.step);
        json.put("question", entry.question);
        json.put("answer", entry.answer);
        json.put("choice", entry.choice);
        json.put("right", entry.isRight);
    }
}
