package dev.vitrine.cli;

import dev.vitrine.cli.pictures.ComparedPicture;
import dev.vitrine.cli.pictures.SuiteFolder;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.support.output.JUnitXml;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A [Verdict] as JUnit XML: a test suite for each lesson, and one for the files without a played
/// lesson.
final class ReportXml {
    private ReportXml() {}

    static String of(Verdict verdict) {
        List<JUnitXml.Suite> suites = new ArrayList<>();
        verdict.lessons().forEach(each -> suites.add(suite(each)));
        List<JUnitXml.Case> others = new ArrayList<>();
        for (SuiteFolder.LeftOver each : verdict.leftOver()) {
            others.add(
                    test(
                            "The pictures in " + each.folder() + " have a lesson",
                            "picture",
                            List.of(each.problem())));
        }
        if (!verdict.skipped().isEmpty()) {
            others.add(new JUnitXml.Case("Skipped files", 0, null, verdict.skipped()));
        }
        if (!others.isEmpty()) {
            suites.add(new JUnitXml.Suite("Other files", 0, others));
        }
        return JUnitXml.of(suites);
    }

    private static JUnitXml.Suite suite(LessonResult result) {
        List<JUnitXml.Case> cases = new ArrayList<>();
        cases.add(
                test(
                        "The lesson plays to its end",
                        "stopped",
                        Stream.of(result.stop()).filter(each -> !each.isEmpty()).toList()));
        for (FactResult each : result.facts()) {
            cases.add(
                    test(
                            "Fact " + each.fact().id() + ": " + each.fact().text(),
                            "fact",
                            each.holds()
                                    ? List.of()
                                    : List.of(
                                            each.reached()
                                                    ? TextLesson.wrong(each)
                                                    : "The lesson did not get this far.")));
        }
        if (result.checkedReferences()) {
            cases.add(
                    test(
                            "The stage shows what the texts refer to",
                            "reference",
                            result.references()));
        }
        for (ComparedPicture each : result.pictures()) {
            cases.add(
                    test(
                            "Picture " + each.name(),
                            "picture",
                            List.copyOf(each.problems().values())));
        }
        if (!result.renumbering().isEmpty()) {
            cases.add(new JUnitXml.Case("Renumbered steps", 0, null, result.renumbering()));
        }
        LessonOutcome outcome = result.outcome();
        return new JUnitXml.Suite(result.id(), outcome == null ? 0 : outcome.tookMs(), cases);
    }

    private static JUnitXml.Case test(String name, String type, List<String> problems) {
        return new JUnitXml.Case(
                name,
                0,
                problems.isEmpty()
                        ? null
                        : new JUnitXml.Failure(
                                type,
                                problems.getFirst().lines().findFirst().orElse(""),
                                String.join("\n", problems)),
                List.of());
    }
}
