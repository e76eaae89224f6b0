package dev.vitrine.cli;

import dev.vitrine.cli.pictures.SuiteFolder;

import java.util.List;

/// All results of `play`. The terminal, the exit code and each report ask it whether the run has
/// passed. No option changes how a result counts.
///
/// @param leftOver the folders of pictures without a lesson
/// @param skipped a sentence for each file or folder whose lessons were not played
record Verdict(
        List<LessonResult> lessons, List<SuiteFolder.LeftOver> leftOver, List<String> skipped) {
    boolean passed() {
        return failedLessons().isEmpty() && leftOver.isEmpty();
    }

    List<LessonResult> failedLessons() {
        return lessons.stream().filter(each -> !each.passed()).toList();
    }
}
