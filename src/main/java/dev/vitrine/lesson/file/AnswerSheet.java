package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// The one file that a student hands in. Files of older versions have only a name and answers.
///
/// @param name what the student typed as a name; may be empty. The file says nothing else about the
///   person
/// @param course the id of a teacher's own course; empty for Vitrine's
/// @param date when it was saved, by the student's clock; null if that is not known
/// @param answers the first answer to each question
/// @param finished the ids of the lessons that were played to their end
public record AnswerSheet(
        String name,
        String course,
        @Nullable OffsetDateTime date,
        List<Entry> answers,
        List<String> finished,
        List<Solution> challenges,
        List<Tests> exercises) {
    /// The most answers in a file. The course has fewer than 300 questions.
    public static final int ANSWERS_MAX = 2_000;

    /// The most lessons, challenges or exercises in a file, and the most tests of an exercise.
    private static final int LESSONS_MAX = 999;

    /// Characters of the student's name in the name of the file.
    private static final int NAME_CHARS_MAX = 50;

    private static final Pattern NO_WORD = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

    private static final ObjectSchema.Field LESSON =
            required("lesson", new Kind.Text(), "The id of the lesson.");

    private static final ObjectSchema ANSWER =
            object(
                    "answer",
                    "an answer",
                    LESSON,
                    field(
                            "case",
                            new Kind.Whole(1, Integer.MAX_VALUE).orElse(Entry.NO_CASE),
                            "The number of the case, in a lesson that has several."),
                    required("step", new Kind.Text(), "The chapter and the step: 2.1."),
                    required("question", new Kind.Text(), "The question."),
                    required("answer", new Kind.Text(), "What the student said."),
                    field(
                            "choice",
                            new Kind.Whole(1, Integer.MAX_VALUE).orElse(Entry.NO_CHOICE),
                            "The number of the chosen answer or broker, the same in all"
                                    + " languages."),
                    field(
                            "right",
                            new Kind.Bool(),
                            "Whether that was right. Missing if the student left the step before"
                                    + " its verdict."));

    private static final ObjectSchema SOLUTION =
            object(
                    "solution",
                    "a solved challenge",
                    LESSON,
                    required("settings", new Kind.Settings(), "The values that passed the test."));

    private static final ObjectSchema TESTS =
            object(
                    "tests",
                    "the result of an exercise",
                    LESSON,
                    required("passed", new Kind.Whole(0, LESSONS_MAX), "The passed tests."),
                    required("tests", new Kind.Whole(1, LESSONS_MAX), "All tests."));

    private static final ObjectSchema SHEET =
            object(
                    "answers",
                    "a file with answers",
                    field("name", new Kind.Text(), "The student's name."),
                    field("course", new Kind.Text(), "The id of the course."),
                    field("date", new Kind.Text(), "When the file was saved."),
                    required(
                            "answers",
                            new Kind.Items(new Kind.Part(ANSWER), 0, ANSWERS_MAX),
                            "The answers."),
                    field(
                            "finished",
                            new Kind.Items(new Kind.Text(), 0, LESSONS_MAX),
                            "The ids of the finished lessons."),
                    field(
                            "challenges",
                            new Kind.Items(new Kind.Part(SOLUTION), 0, LESSONS_MAX),
                            "The solved challenges."),
                    field(
                            "exercises",
                            new Kind.Items(new Kind.Part(TESTS), 0, LESSONS_MAX),
                            "The best result of each exercise."));

    public AnswerSheet {
        answers = List.copyOf(answers);
        finished = List.copyOf(finished);
        challenges = List.copyOf(challenges);
        exercises = List.copyOf(exercises);
    }

    /// A file as older versions wrote it.
    public AnswerSheet(String name, List<Entry> answers) {
        this(name, "", null, answers, List.of(), List.of(), List.of());
    }

    /// One answer to a question.
    ///
    /// @param lesson the id of the lesson
    /// @param step the number of its chapter and step: `2.1`
    /// @param answer what the student said
    /// @param choice the number of the chosen answer from 1, or the id of the chosen broker;
    ///   [#NO_CHOICE] for a typed number, and in the files of older versions
    /// @param caseNumber the case that the lesson played; [#NO_CASE] if it has none
    /// @param isJudged false until the answer has a verdict; then `isRight` is false, too
    public record Entry(
            String lesson,
            String step,
            String question,
            String answer,
            int choice,
            boolean isRight,
            int caseNumber,
            boolean isJudged) {
        public static final int NO_CHOICE = 0;
        public static final int NO_CASE = 0;

        /// An answer with its verdict.
        public Entry(
                String lesson,
                String step,
                String question,
                String answer,
                int choice,
                boolean isRight,
                int caseNumber) {
            this(lesson, step, question, answer, choice, isRight, caseNumber, true);
        }

        /// An answer in a lesson without cases.
        public Entry(
                String lesson,
                String step,
                String question,
                String answer,
                int choice,
                boolean isRight) {
            this(lesson, step, question, answer, choice, isRight, NO_CASE);
        }

        /// An answer of which only the text is known.
        public Entry(String lesson, String step, String question, String answer, boolean isRight) {
            this(lesson, step, question, answer, NO_CHOICE, isRight);
        }

        public boolean hasChoice() {
            return choice != NO_CHOICE;
        }

        public Entry withChoice(int number) {
            return new Entry(lesson, step, question, answer, number, isRight, caseNumber, isJudged);
        }

        public Entry atStep(String other) {
            return new Entry(
                    lesson, other, question, answer, choice, isRight, caseNumber, isJudged);
        }

        public Entry inCase(int number) {
            return new Entry(lesson, step, question, answer, choice, isRight, number, isJudged);
        }

        public Entry withVerdict(boolean right) {
            return new Entry(lesson, step, question, answer, choice, right, caseNumber, true);
        }
    }

    /// A solved challenge.
    ///
    /// @param settings by [dev.vitrine.lesson.ChangeableSetting#key]
    public record Solution(String lesson, Map<String, String> settings) {
        public Solution {
            settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        }
    }

    /// The best result of an exercise.
    public record Tests(String lesson, int passed, int tests) {}

    /// Whether the student has done nothing that counts.
    public boolean isEmpty() {
        return answers.isEmpty()
                && finished.isEmpty()
                && challenges.isEmpty()
                && exercises.isEmpty();
    }

    public long right() {
        return answers.stream().filter(Entry::isRight).count();
    }

    /// The same work with another name and date.
    public AnswerSheet signed(String other, @Nullable OffsetDateTime at) {
        return new AnswerSheet(other, course, at, answers, finished, challenges, exercises);
    }

    public AnswerSheet withAnswers(List<Entry> others) {
        return new AnswerSheet(name, course, date, others, finished, challenges, exercises);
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
        return new AnswerSheet(
                sheet.text("name"),
                sheet.text("course"),
                sheet.has("date") ? date(sheet) : null,
                sheet.parts("answers", AnswerSheet::answer),
                sheet.texts("finished"),
                sheet.parts("challenges", each -> solution(source, each)),
                sheet.parts("exercises", AnswerSheet::tests));
    }

    private static OffsetDateTime date(SchemaFields sheet) {
        try {
            return OffsetDateTime.parse(sheet.text("date"));
        } catch (DateTimeParseException e) {
            throw sheet.wrong("date", "this is no date such as 2026-10-05T14:30:00+02:00");
        }
    }

    private static Entry answer(SchemaFields fields) {
        return new Entry(
                fields.text("lesson"),
                fields.text("step"),
                fields.text("question"),
                fields.text("answer"),
                fields.integer("choice"),
                fields.isTrue("right"),
                fields.integer("case"),
                fields.has("right"));
    }

    /// Only the challenge knows which settings are allowed.
    private static Solution solution(String source, SchemaFields fields) {
        Json settings = fields.required("settings");
        List<String> names =
                settings instanceof Json.Obj all ? List.copyOf(all.fields().keySet()) : List.of();
        return new Solution(
                fields.text("lesson"), SchemaFields.settings(source, settings, names, _ -> ""));
    }

    private static Tests tests(SchemaFields fields) {
        int tests = fields.integer("tests");
        return new Tests(fields.text("lesson"), fields.integerUpTo("passed", tests), tests);
    }

    public String write() {
        FieldWriter json = new FieldWriter(SHEET);
        json.put("name", name.isBlank() ? "" : name);
        json.put("course", course);
        json.put("date", date == null ? "" : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(date));
        json.parts("answers", answers, AnswerSheet::write);
        json.put("finished", finished);
        json.parts(
                "challenges",
                challenges,
                (part, each) -> {
                    part.put("lesson", each.lesson);
                    part.put("settings", each.settings);
                });
        json.parts(
                "exercises",
                exercises,
                (part, each) -> {
                    part.put("lesson", each.lesson);
                    part.put("passed", each.passed);
                    part.put("tests", each.tests);
                });
        return json.text();
    }

    private static void write(FieldWriter json, Entry entry) {
        json.put("lesson", entry.lesson);
        json.put("case", entry.caseNumber);
        json.put("step", entry.step);
        json.put("question", entry.question);
        json.put("answer", entry.answer);
        json.put("choice", entry.choice);
        if (entry.isJudged) {
            json.putAlways("right", entry.isRight);
        }
    }
}
