package dev.vitrine.classroom.handin;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.lesson.file.AnswerSheet.Solution;
import dev.vitrine.lesson.file.AnswerSheet.Tests;

import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The answers of each student. A student can save several files, and two can have the same name.
public final class SchoolClass {
    private final List<Student> students = new ArrayList<>();
    private final Set<String> remarks = new LinkedHashSet<>();

    /// The ids of the teachers' courses that the files name.
    private final Set<String> courses = new TreeSet<>();

    /// Adds a file. Files with the same name are from one student unless their answers differ: the
    /// window keeps the first answer to each question.
    public void add(AnswerSheet sheet, Path file) {
        if (!sheet.course().isEmpty()) {
            courses.add(sheet.course());
        }
        boolean isKnown = false;
        for (int i = 0; i < students.size(); i++) {
            AnswerSheet other = students.get(i).sheet();
            if (!sheet.name().isBlank() && key(sheet.name()).equals(key(other.name()))) {
                isKnown = true;
                if (agree(sheet, other)) {
                    List<Path> files =
                            Stream.concat(students.get(i).files().stream(), Stream.of(file))
                                    .distinct()
                                    .toList();
                    students.set(i, new Student(joined(other, sheet), files));
                    remarks.add(
                            "Several files are from "
                                    + other.name()
                                    + ". They count as one student.");
                    return;
                }
            }
        }
        if (isKnown) {
            remarks.add(
                    "Several students are called "
                            + sheet.name()
                            + ": their files have different answers.");
        }
        students.add(new Student(sheet, List.of(file)));
    }

    /// The same for names that look the same: a computer can store `ü` as one character or two.
    private static String key(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC)
                .strip()
                .replaceAll("\\s+", " ")
                .toLowerCase(Locale.ROOT);
    }

    private static Map<String, Entry> byStep(AnswerSheet sheet) {
        Map<String, Entry> answers = new LinkedHashMap<>();
        sheet.answers().forEach(each -> answers.put(each.lesson() + " " + each.step(), each));
        return answers;
    }

    private static boolean agree(AnswerSheet one, AnswerSheet other) {
        Map<String, Entry> answers = byStep(other);
        return byStep(one).entrySet().stream()
                .allMatch(each -> {
                    Entry there = answers.get(each.getKey());
                    return there == null || isSame(there, each.getValue());
                });
    }

    private static boolean isSame(Entry one, Entry other) {
        return (one.hasChoice() && other.hasChoice())
                ? one.choice() == other.choice()
                : one.answer().equals(other.answer());
    }

    private static AnswerSheet joined(AnswerSheet one, AnswerSheet other) {
        Map<String, Entry> answers = byStep(one);
        byStep(other)
                .forEach((step, answer) ->
                        answers.merge(
                                step, answer, (first, same) -> first.isJudged() ? first : same));
        boolean isLater =
                other.date() != null && (one.date() == null || other.date().isAfter(one.date()));
        AnswerSheet latest = isLater ? other : one;
        List<AnswerSheet> inOrder = List.of(isLater ? one : other, latest);
        Set<String> finished = new LinkedHashSet<>();
        Map<String, Solution> solutions = new LinkedHashMap<>();
        Map<String, Tests> best = new LinkedHashMap<>();
        for (AnswerSheet sheet : inOrder) {
            finished.addAll(sheet.finished());
            sheet.challenges().forEach(each -> solutions.put(each.lesson(), each));
            sheet.exercises().forEach(each -> best.merge(each.lesson(), each, SchoolClass::better));
        }
        return new AnswerSheet(
                one.name(),
                latest.course(),
                latest.date(),
                List.copyOf(answers.values()),
                List.copyOf(finished),
                List.copyOf(solutions.values()),
                List.copyOf(best.values()));
    }

    private static Tests better(Tests earlier, Tests later) {
        return earlier.passed() > later.passed() ? earlier : later;
    }

    public List<Student> students() {
        return students;
    }

    /// Sentences about names that several files have, and about files of several courses.
    public Set<String> remarks() {
        Set<String> all = new LinkedHashSet<>(remarks);
        if (courses.size() > 1) {
            all.add("The files are from several courses: " + String.join(", ", courses) + ".");
        }
        return all;
    }
}
