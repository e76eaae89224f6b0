package dev.vitrine.cli;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.AnswerSheet.Entry;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The answers of each student. A student can save several files, and two can have the same name.
final class SchoolClass {
    private final List<AnswerSheet> sheets = new ArrayList<>();
    private final Set<String> remarks = new LinkedHashSet<>();

    /// Adds a file. Files with the same name are from one student unless their answers differ: the
    /// window keeps the first answer to each question.
    void add(AnswerSheet sheet) {
        boolean isKnown = false;
        for (int i = 0; i < sheets.size(); i++) {
            AnswerSheet other = sheets.get(i);
            if (!sheet.name().isBlank() && key(sheet.name()).equals(key(other.name()))) {
                isKnown = true;
                if (agree(sheet, other)) {
                    sheets.set(i, joined(other, sheet));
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
        sheets.add(sheet);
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
        byStep(other).forEach(answers::putIfAbsent);
        boolean isLater =
                other.date() != null && (one.date() == null || other.date().isAfter(one.date()));
        AnswerSheet latest = isLater ? other : one;
        return latest.signed(one.name(), latest.date()).withAnswers(List.copyOf(answers.values()));
    }

    /// One for each student.
    List<AnswerSheet> sheets() {
        return sheets;
    }

    /// Sentences about names that several files have.
    Set<String> remarks() {
        return remarks;
    }
}
