package dev.vitrine.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.cli.pictures.ComparedPicture;
import dev.vitrine.cli.pictures.SuiteFolder;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.LessonOutcome;

/// A [Verdict] as JSON. One lesson is this object:
///
/// ```text
/// { "scenario", "timings", "passed", "broken", "tookMs",
///   "facts": [ { "id", "fact", "when", "condition", "reached", "holds", "found", "afterMs" } ],
///   "pictures": [ { "picture", "problem" } ], "references": [ sentence ],
///   "renumbered": [ sentence ] }
/// ```
///
/// A suite is `{ "scenarios", "passed", "leftOver": [ { "folder", "problem" } ], "skipped" }`.
final class ReportJson {
    private ReportJson() {}

    static String of(Verdict verdict, boolean isSuite) {
        return (isSuite ? suite(verdict) : lesson(verdict.lessons().getFirst())).toPrettyString()
                + "\n";
    }

    private static ObjectNode suite(Verdict verdict) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        verdict.lessons().stream().map(ReportJson::lesson).forEach(json.putArray("scenarios")::add);
        json.put("passed", verdict.passed());
        ArrayNode leftOver = json.putArray("leftOver");
        for (SuiteFolder.LeftOver each : verdict.leftOver()) {
            leftOver.addObject()
                    .put("folder", each.folder().toString())
                    .put("problem", each.problem());
        }
        verdict.skipped().forEach(json.putArray("skipped")::add);
        return json;
    }

    private static ObjectNode lesson(LessonResult result) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        LessonOutcome outcome = result.outcome();
        if (outcome == null) {
            return json.put("scenario", result.id())
                    .put("passed", result.passed())
                    .put("broken", result.error());
        }
        json.put("scenario", outcome.lesson());
        json.put("timings", outcome.timings().word());
        json.put("passed", result.passed());
        json.put("broken", outcome.broken());
        json.put("tookMs", outcome.tookMs());
        ArrayNode facts = json.putArray("facts");
        for (FactResult each : outcome.facts()) {
            Expectation fact = each.fact();
            facts.addObject()
                    .put("id", fact.id())
                    .put("fact", fact.text())
                    .put("when", fact.when().word())
                    .put("condition", fact.condition().toString())
                    .put("reached", each.reached())
                    .put("holds", each.holds())
                    .put("found", each.found())
                    .put("afterMs", each.afterMs());
        }
        ArrayNode failed = json.putArray("pictures");
        for (ComparedPicture each : result.pictures()) {
            each.problems()
                    .forEach((name, problem) ->
                            failed.addObject().put("picture", name).put("problem", problem));
        }
        result.references().forEach(json.putArray("references")::add);
        result.renumbering().forEach(json.putArray("renumbered")::add);
        return json;
    }
}
