package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;

import java.util.ArrayList;
import java.util.List;

/// A number that the student of a diagnosis sees in place of the stage.
///
/// @param isWrong whether the number is a symptom
/// @param meaning an explanation; may be empty
public record DiagnosisCount(String name, long count, boolean isWrong, String meaning) {
    /// The totals of sent, confirmed and read records over all clients. They show a symptom without
    /// naming a client.
    public static List<DiagnosisCount> ofRecords(Snapshot snapshot) {
        long sent = 0;
        long confirmed = 0;
        long read = 0;
        for (Snapshot.ClientView client : snapshot.clients()) {
            Snapshot.Produced produced = client.produced();
            Snapshot.Consumed consumed = client.consumed();
            sent += produced == null ? 0 : produced.sent();
            confirmed += produced == null ? 0 : produced.acknowledged();
            read += consumed == null ? 0 : consumed.consumed() - consumed.duplicates();
        }
        if (sent == 0 && read == 0) {
            return List.of();
        }
        List<DiagnosisCount> counts = new ArrayList<>();
        counts.add(new DiagnosisCount(say("Records sent"), sent, false, ""));
        counts.add(new DiagnosisCount(say("Confirmed by Kafka"), confirmed, confirmed < sent, ""));
        counts.add(new DiagnosisCount(say("Read by consumers"), read, false, ""));
        if (read < confirmed) {
            counts.add(
                    new DiagnosisCount(
                            say("Confirmed, but still not read"), confirmed - read, true, ""));
        }
        return counts;
    }

    /// The metrics without a unit, which are counts. Rates say little about an idle cluster.
    public static List<DiagnosisCount> ofMetrics(Snapshot snapshot) {
        return snapshot.diagnostics().metrics().now().stream()
                .filter(each -> each.unit().isEmpty() && each.value() >= 0)
                .map(DiagnosisCount::of)
                .toList();
    }

    private static DiagnosisCount of(Metric metric) {
        boolean isWrong =
                metric.severity() == Severity.BAD || metric.severity() == Severity.WARNING;
        // An idle cluster should have no lag, so any lag is a symptom.
        boolean lags = metric.mbean().endsWith("records-lag-max") && metric.value() > 0;
        return new DiagnosisCount(
                metric.name(), Math.round(metric.value()), isWrong || lags, say(metric.says()));
    }

    /// The number, with `!` before it if it is a symptom.
    public String text() {
        return (isWrong ? "! " : "") + count;
    }
}
