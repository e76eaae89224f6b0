package dev.vitrine.cli;

import dev.vitrine.lesson.Quantity;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The last lines of `play`: how much has failed, and what to do next.
final class Summary {
    private Summary() {}

    static String count(Verdict verdict) {
        List<LessonResult> all = verdict.lessons();
        int failed = verdict.failedLessons().size();
        String lessons = Quantity.of(all.size(), "lesson");
        String leftOver =
                Quantity.of(verdict.leftOver().size(), "folder") + " of pictures without a lesson";
        String start =
                verdict.passed()
                        ? lessons + " passed: "
                        : failed == 0
                                ? "The suite failed: "
                                : failed + " of " + lessons + " failed: ";
        return start + details(all) + (verdict.leftOver().isEmpty() ? "" : ", " + leftOver) + ".";
    }

    /// `6 facts hold, 2 of 14 pictures differ`
    static String details(List<LessonResult> all) {
        long facts = sum(all, LessonResult::facts);
        long wrongFacts = sum(all, LessonResult::wrongFacts);
        long pictures = sum(all, LessonResult::pictures);
        long wrongPictures = sum(all, LessonResult::wrongPictures);
        long references = sum(all, LessonResult::references);
        long untested = all.stream().filter(LessonResult::isUntested).count();
        long stopped = all.stream().filter(each -> !each.stop().isEmpty()).count() - untested;
        long accepted = all.stream().mapToLong(LessonResult::accepted).sum();
        return Stream.of(
                        stopped == 0 ? "" : stopped + " stopped early",
                        untested == 0 ? "" : untested + " could not be tested",
                        facts == 0 && stopped + untested > 0
                                ? ""
                                : (facts - wrongFacts)
                                        + " of "
                                        + Quantity.of(facts, "fact")
                                        + " held",
                        references == 0
                                ? ""
                                : Quantity.of(references, "reference") + " not on the stage",
                        pictures == 0
                                ? ""
                                : (pictures - wrongPictures)
                                        + " of "
                                        + Quantity.of(pictures, "picture")
                                        + " matched",
                        accepted == 0 ? "" : accepted + " accepted")
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static long sum(List<LessonResult> all, Function<LessonResult, List<?>> part) {
        return all.stream().map(part).mapToLong(List::size).sum();
    }

    /// Empty if there is nothing to do.
    static String nextStep(Verdict verdict) {
        List<LessonResult> all = verdict.lessons();
        Optional<LessonResult> untested = all.stream().filter(LessonResult::isUntested).findFirst();
        if (untested.isPresent()) {
            return "Next: solve this problem, and run the command again: " + untested.get().error();
        }
        String broken =
                all.stream()
                        .filter(each -> !each.playedRight())
                        .map(LessonResult::id)
                        .collect(Collectors.joining(", "));
        if (!broken.isEmpty()) {
            return "Next: correct " + broken + ", and run the command again.";
        }
        return verdict.passed()
                ? ""
                : "Next: look at the differences. If they are right, run the same command with"
                        + " --accept.";
    }
}
