package dev.vitrine.lesson.file;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Path;
import java.util.ArrayList;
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
                            new Kind.Whole(1, Integer.MAX_VALUE),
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

    private static final ObjectMapper MAPPER =
            new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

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
        List<Entry> answers = new ArrayList<>();
        for (Json each : sheet.list("answers")) {
            SchemaFields answer = SchemaFields.of(source, ANSWER, each);
            answers.add(
                    new Entry(
                            answer.text("lesson"),
                            answer.text("step"),
                            answer.text("question"),
                            answer.text("answer"),
                            answer.integer("choice", Entry.NO_CHOICE),
                            answer.truth("right", false)));
        }
        return new AnswerSheet(sheet.text("name", ""), answers);
    }

    public String write() {
        ObjectNode json = MAPPER.createObjectNode();
        if (!name.isBlank()) {
            json.put("name", name);
        }
        var all = json.putArray("answers");
        for (Entry each : answers) {
            ObjectNode answer =
                    all.addObject()
                            .put("lesson", each.lesson)
                            .put("step", each.step)
                            .put("question", each.question)
                            .put("answer", each.answer);
            if (each.hasChoice()) {
                answer.put("choice", each.choice);
            }
            answer.put("right", each.isRight);
        }
        try {
            return MAPPER.writeValueAsString(json) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of JSON can be written", e);
        }
    }
}
