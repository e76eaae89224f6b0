package dev.vitrine.classroom.handin;

import dev.vitrine.lesson.file.AnswerSheet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The work of one student.
///
/// @param files where it is from
/// @param unchecked the answers and solutions that the course could not judge, each with the reason
/// @param corrected those that the course judged differently from the files
public record Student(
        AnswerSheet sheet, List<Path> files, List<String> unchecked, List<String> corrected) {
    /// Work that is taken as the files have it.
    Student(AnswerSheet sheet, List<Path> files) {
        this(sheet, files, List.of(), List.of());
    }

    /// The same student, whose answers without a verdict count as unchecked.
    public Student withVerdictsOnly() {
        List<String> reasons = new ArrayList<>(unchecked);
        sheet.answers().stream()
                .filter(each -> !each.isJudged())
                .map(each ->
                        each.lesson()
                                + " "
                                + each.step()
                                + ": the student left the step before its verdict; --course can"
                                + " judge the answer")
                .forEach(reasons::add);
        return new Student(
                sheet.withAnswers(
                        sheet.answers().stream().filter(AnswerSheet.Entry::isJudged).toList()),
                files,
                reasons,
                corrected);
    }

    public String paths() {
        return files.stream().map(Path::toString).collect(Collectors.joining(" | "));
    }
}
