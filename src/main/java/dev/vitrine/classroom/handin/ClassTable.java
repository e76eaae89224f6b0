package dev.vitrine.classroom.handin;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.ShortPaths;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The table of a class for a spreadsheet: one row for each student. A result is never written as
/// `1/2`, because spreadsheets read that as a date.
public final class ClassTable {
    /// The most columns for single lessons. Older spreadsheets end at 1,024 columns.
    private static final int LESSON_COLUMNS_MAX = 1_000;

    private ClassTable() {}

    /// @param students at least one
    /// @param isChecked whether a course has judged their work
    /// @param puzzles the ids of the finished lessons that are puzzles
    /// @return the headings, and then the students
    public static List<List<?>> rows(
            List<Student> students, boolean isChecked, Set<String> puzzles, ShortPaths paths) {
        List<Map<String, Integer>> results =
                students.stream().map(each -> byLesson(each.sheet(), puzzles)).toList();
        TreeSet<String> columns = new TreeSet<>();
        results.forEach(each -> columns.addAll(each.keySet()));
        if (columns.size() > LESSON_COLUMNS_MAX) {
            throw new CommandException(
                    "the lessons in these files need more than " + LESSON_COLUMNS_MAX + " columns");
        }
        List<List<?>> rows = new ArrayList<>();
        for (int i = 0; i < students.size(); i++) {
            Map<String, Object> cells = sums(students.get(i), isChecked, puzzles);
            for (String column : columns) {
                cells.put(column, Objects.requireNonNullElse(results.get(i).get(column), ""));
            }
            cells.put("file", paths.in(students.get(i).paths()));
            if (rows.isEmpty()) {
                rows.add(List.copyOf(cells.keySet()));
            }
            rows.add(List.copyOf(cells.values()));
        }
        return rows;
    }

    private static Map<String, Object> sums(
            Student student, boolean isChecked, Set<String> puzzles) {
        AnswerSheet sheet = student.sheet();
        Map<String, Object> cells = new LinkedHashMap<>();
        cells.put("name", sheet.name());
        cells.put("date", Objects.toString(sheet.date(), ""));
        cells.put("right", sheet.right());
        cells.put("answered", sheet.answers().size());
        cells.put(
                "lessons finished",
                sheet.finished().stream().filter(id -> !puzzles.contains(id)).count());
        cells.put("challenges solved", sheet.challenges().size());
        cells.put(
                "tests passed",
                sheet.exercises().stream().mapToInt(AnswerSheet.Tests::passed).sum());
        if (isChecked) {
            cells.put("not checked", student.unchecked().size());
            cells.put("corrected", student.corrected().size());
        }
        // It comes last, so that the other sums keep their columns.
        if (!puzzles.isEmpty()) {
            cells.put(
                    "puzzles solved", puzzles.stream().filter(sheet.finished()::contains).count());
        }
        return cells;
    }

    private static Map<String, Integer> byLesson(AnswerSheet sheet, Set<String> puzzles) {
        Map<String, Integer> cells = new TreeMap<>();
        for (Entry each : sheet.answers()) {
            cells.merge(each.lesson() + " answered", 1, Integer::sum);
            cells.merge(each.lesson() + " right", each.isRight() ? 1 : 0, Integer::sum);
            if (each.caseNumber() != Entry.NO_CASE) {
                cells.put(each.lesson() + " case", each.caseNumber());
            }
        }
        sheet.finished().stream()
                .filter(puzzles::contains)
                .forEach(id -> cells.put(id + " solved", 1));
        sheet.challenges().forEach(each -> cells.put(each.lesson() + " solved", 1));
        sheet.exercises()
                .forEach(each -> cells.put(each.lesson() + " tests passed", each.passed()));
        return cells;
    }
}
