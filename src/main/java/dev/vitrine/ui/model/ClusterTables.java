package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.Metrics;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.charts.MetricFormat;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.model.Inspection.Table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Describes the checks and the metrics of the cluster.
public record ClusterTables(Snapshot now, long nowMs) {
    /// The invariants: violated ones first, then those with skipped cases.
    public DetailPart checks() {
        List<InvariantResult> checks =
                now.diagnostics().checks().stream()
                        .sorted(
                                Comparator.comparing(InvariantResult::holds)
                                        .thenComparing(each -> each.exempted() == 0))
                        .toList();
        List<String> sentences = new ArrayList<>();
        for (InvariantResult check : checks) {
            for (InvariantResult.Violation each : check.newest().reversed()) {
                sentences.add(
                        say(
                                "Violated %s ago: %s",
                                NumberFormats.duration(nowMs - each.atMs()), each.message()));
            }
            check.exempt()
                    .reversed()
                    .forEach(each -> sentences.add(say("Skipped: %s", each.message())));
        }
        Table table =
                Table.of(
                                say("Rules that must always hold"),
                                List.of(say("check"), say("state"), "#" + say("checked")),
                                checks.stream()
                                        .map(each ->
                                                List.of(
                                                        say(each.title()),
                                                        stateOf(each),
                                                        NumberFormats.grouped(each.checked())))
                                        .toList())
                        .withTips(
                                checks.stream()
                                        .map(each -> say(each.title()) + "\n" + say(each.says()))
                                        .toList());
        return new DetailPart(sentences, List.of(table));
    }

    private static String stateOf(InvariantResult check) {
        if (!check.holds()) {
            return say("VIOLATED ×%s", NumberFormats.grouped(check.violations()));
        } else if (check.exempted() > 0) {
            return say("%s skipped", check.exempted());
        }
        return say(check.checked() == 0 ? "no data" : "holds");
    }

    public DetailPart metrics() {
        List<Metrics.Metric> metrics = now.diagnostics().metrics().now();
        Table table =
                Table.of(
                                say("All metrics"),
                                List.of(say("metric"), "#" + say("value")),
                                metrics.stream()
                                        .map(each ->
                                                List.of(each.name(), MetricFormat.marked(each)))
                                        .toList())
                        .withTips(
                                metrics.stream()
                                        .map(each -> each.mbean() + "\n" + say(each.says()))
                                        .toList());
        return new DetailPart(List.of(), List.of(table));
    }
}
