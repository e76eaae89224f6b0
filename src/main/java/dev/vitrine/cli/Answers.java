package dev.vitrine.cli;

import dev.vitrine.classroom.handin.ChoiceNumbers;
import dev.vitrine.classroom.handin.ClassTable;
import dev.vitrine.classroom.handin.FormerQuestions;
import dev.vitrine.classroom.handin.HandIns;
import dev.vitrine.classroom.handin.HandIns.HandIn;
import dev.vitrine.classroom.handin.QuestionTally;
import dev.vitrine.classroom.handin.SchoolClass;
import dev.vitrine.classroom.handin.Student;
import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.csv.CsvFile;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.support.output.ShortPaths;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/// `answers FILE...`: one table of what a class predicted.
@Command(
        name = "answers",
        description =
                "Print what a class predicted: for each question how many answers were right, and"
                    + " the most common wrong answer. Students save the files in the window. A file"
                    + " has the student's first answer to each question. Files with a mistake are"
                    + " left out; then the exit code is 1.")
final class Answers implements Callable<Integer> {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "The files of the students, or folders or ZIP archives with them.")
    private List<Path> files = List.of();

    @Option(
            names = "--lesson",
            paramLabel = "FILE",
            description =
                    "A lesson of your own, with its translations in the folders beside it. Files of"
                            + " older versions need it to count an answer as the same in all"
                            + " languages. May be repeated.")
    private List<Path> lessons = new ArrayList<>();

    @Option(
            names = "--course",
            paramLabel = "COURSE",
            description =
                    "Your copy of the course: a folder or a ZIP archive."
                            + " Judge the answers and test the solutions with it,"
                            + " instead of believing the files. This plays the lessons.")
    private @Nullable Path course;

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Write one row for each student, for a spreadsheet.")
    private @Nullable Path csv;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        if (csv != null) {
            OutputCheck.require(OutputKind.TABLE, csv);
        }
        HandIns handIns = new HandIns(csv);
        files.forEach(handIns::add);
        for (Path file : lessons) {
            if (!Files.isRegularFile(file)) {
                throw new CommandException("there is no file " + file);
            }
        }
        List<HandIn> sheets = handIns.sheets();
        List<String> mistakes = handIns.mistakes().stream().map(Answers::printable).toList();
        PrintWriter err = spec.commandLine().getErr();
        if (sheets.isEmpty()) {
            mistakes.forEach(err::println);
            return ExitCodes.REJECTED;
        }
        try {
            SchoolClass all = students(sheets);
            LessonLibrary shipped = LessonLibrary.shipped(LessonLibrary.ENGLISH);
            CourseCheck check =
                    new CourseCheck(
                            course == null ? shipped : OwnCourse.open(course, shipped),
                            lessons,
                            new CourseRuns(line -> err.println(printable(line))));
            List<Student> students =
                    course == null
                            ? all.students().stream().map(Student::withVerdictsOnly).toList()
                            : all.students().stream().map(check::judge).toList();
            print(students, all.remarks());
            if (csv != null) {
                write(students, check.puzzlesOf(students), csv);
            }
        } catch (LessonFileException e) {
            err.println(printable(String.valueOf(e.getMessage())));
            return ExitCodes.REJECTED;
        }
        mistakes.forEach(mistake -> err.println("Left out: " + mistake));
        return mistakes.isEmpty() ? 0 : ExitCodes.FAILED;
    }

    private void write(List<Student> students, Set<String> puzzles, Path to) {
        ShortPaths paths = ShortPaths.of(spec.commandLine().getParseResult().expandedArgs());
        try {
            CsvFile.write(to, ClassTable.rows(students, course != null, puzzles, paths));
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write to " + to + ": " + FileErrors.whyNotWritten(e));
        }
    }

    /// @throws LessonFileException if a lesson has a mistake
    private SchoolClass students(List<HandIn> sheets) {
        List<AnswerSheet.Entry> all =
                sheets.stream().flatMap(each -> each.sheet().answers().stream()).toList();
        ChoiceNumbers numbers = new ChoiceNumbers();
        all.forEach(numbers::add);
        Map<String, FormerQuestions> former = new HashMap<>();
        for (List<Lesson> languages : lessonsOf(all)) {
            languages.forEach(numbers::add);
            former.putIfAbsent(languages.getFirst().id(), new FormerQuestions(languages));
        }
        SchoolClass students = new SchoolClass();
        for (HandIn each : sheets) {
            List<AnswerSheet.Entry> answers =
                    each.sheet().answers().stream()
                            .map(numbers::complete)
                            .map(answer -> setApart(answer, former.get(answer.lesson())))
                            .toList();
            students.add(each.sheet().withAnswers(answers), each.file());
        }
        return students;
    }

    private static AnswerSheet.Entry setApart(
            AnswerSheet.Entry answer, @Nullable FormerQuestions former) {
        return former == null ? answer : former.stepOf(answer).map(answer::atStep).orElse(answer);
    }

    /// The teacher's lessons, and then the shipped ones that have answers, each in all languages.
    private List<List<Lesson>> lessonsOf(List<AnswerSheet.Entry> answers) {
        List<List<Lesson>> found = new ArrayList<>();
        lessons.forEach(file -> found.add(inAllLanguages(file)));
        LessonLibrary shipped = LessonLibrary.shipped(LessonLibrary.ENGLISH);
        for (String id : answers.stream().map(AnswerSheet.Entry::lesson).distinct().toList()) {
            try {
                shipped.find(id).ifPresent(file -> found.add(inAllLanguages(file)));
            } catch (LessonFileException e) {
                // Nobody asked for this lesson. Its answers count by their texts.
            }
        }
        return found;
    }

    private static List<Lesson> inAllLanguages(Path lesson) {
        LessonLibrary folder =
                new LessonLibrary(
                        lesson.toAbsolutePath().resolveSibling(""), LessonLibrary.ENGLISH);
        return folder.languages().stream().map(each -> folder.in(each).read(lesson)).toList();
    }

    private static String line(String step, QuestionTally asked) {
        String line =
                "  %-5s %3d of %-3d %s"
                        .formatted(
                                printable(step),
                                asked.right(),
                                asked.all(),
                                printable(asked.question()));
        List<String> wrong =
                asked.wrong().stream()
                        .map(each -> "%s (%d)".formatted(printable(each.answer()), each.students()))
                        .toList();
        if (wrong.isEmpty()) {
            return line;
        }
        String often =
                asked.mayCountApart()
                        ? "wrong answers in several languages: " + String.join("; ", wrong)
                        : "most common wrong answer: " + wrong.getFirst();
        return "%s%n%16s %s".formatted(line, "", often);
    }

    private void print(List<Student> students, Set<String> aboutNames) {
        PrintWriter out = spec.commandLine().getOut();
        out.println("Answers of " + Quantity.of(students.size(), "student"));
        Map<String, Map<String, QuestionTally>> tallies =
                byLesson(students.stream().map(Student::sheet).toList());
        tallies.forEach((lesson, questions) -> {
            out.println();
            out.println(printable(lesson));
            questions.forEach((step, asked) -> out.println(line(step, asked)));
        });
        List<String> remarks = new ArrayList<>(aboutNames);
        remarks.addAll(aboutCheck(students));
        if (tallies.values().stream()
                .flatMap(questions -> questions.values().stream())
                .anyMatch(QuestionTally::mayCountApart)) {
            remarks.add(
                    "Files of an older version have only the text of an answer. To count it as the"
                            + " same in all languages, add --lesson with the lesson's file.");
        }
        if (!remarks.isEmpty()) {
            out.println();
            remarks.forEach(remark -> out.println(printable(remark)));
        }
        out.flush();
    }

    /// What the course could not judge, once for the class, and what it has corrected.
    private static List<String> aboutCheck(List<Student> students) {
        Map<String, Integer> unchecked = new TreeMap<>();
        students.forEach(student ->
                student.unchecked().stream()
                        .distinct()
                        .forEach(each -> unchecked.merge(each, 1, Integer::sum)));
        List<String> lines = new ArrayList<>();
        unchecked.forEach((what, count) ->
                lines.add(
                        "Not checked for %s: %s.".formatted(Quantity.of(count, "student"), what)));
        for (Student student : students) {
            for (String each : student.corrected()) {
                lines.add(
                        "Corrected for %s (%s): %s."
                                .formatted(student.sheet().name(), student.paths(), each));
            }
        }
        return lines;
    }

    /// The questions of each lesson, by the number of their step.
    private static Map<String, Map<String, QuestionTally>> byLesson(List<AnswerSheet> sheets) {
        Map<String, Map<String, QuestionTally>> lessons = new LinkedHashMap<>();
        for (AnswerSheet sheet : sheets) {
            for (AnswerSheet.Entry each : sheet.answers()) {
                lessons.computeIfAbsent(
                                each.lesson(),
                                _ -> new TreeMap<>(Comparator.comparing(Answers::inOrder)))
                        .computeIfAbsent(each.step(), _ -> new QuestionTally(each.question()))
                        .add(each);
            }
        }
        return lessons;
    }

    /// `1.10` comes after `1.9`.
    private static String inOrder(String step) {
        return NUMBER.matcher(step)
                .replaceAll(digits -> "%9s".formatted(digits.group()).replace(' ', '0'));
    }

    /// Control characters in a file must not control the terminal.
    private static String printable(String text) {
        return text.codePoints()
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
