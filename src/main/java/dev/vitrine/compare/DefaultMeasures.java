package dev.vitrine.compare;

import static dev.vitrine.lesson.expression.Conditions.call;
import static dev.vitrine.lesson.expression.Conditions.ofName;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.Expression.Argument;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.workload.ProducerPlan;

import java.util.ArrayList;
import java.util.List;

/// The measures of a lesson that lists none: those of the producer that is closest to the varied
/// setting, and of its topic. A varied consumer is measured, too.
final class DefaultMeasures {
    private DefaultMeasures() {}

    static List<Measure> of(Lesson lesson, ChangeableSetting varied) {
        List<ProducerPlan> producers = new ArrayList<>();
        for (Action each : lesson.actions()) {
            if (each instanceof Action.StartProducer(ProducerPlan plan)) {
                producers.add(plan);
            }
        }
        List<Measure> all = new ArrayList<>();
        producers.stream()
                .filter(plan ->
                        varied.name()
                                .equals(varied.owner() == Owner.TOPIC ? plan.topic() : plan.name()))
                .findFirst()
                .or(() -> producers.stream().findFirst())
                .ifPresent(plan -> all.addAll(of(plan.name(), plan.topic())));
        if (varied.owner() == Owner.CONSUMER) {
            String name = varied.name();
            all.add(measure("Records read by " + name, ofName(Function.CONSUMED, name), ""));
            all.add(measure("Read again by " + name, ofName(Function.REREAD, name), ""));
            all.add(measure("Fetch requests of " + name, requests(name, "FETCH"), ""));
        }
        return all;
    }

    private static List<Measure> of(String producer, String topic) {
        return List.of(
                measure(
                        "Acknowledged records of " + producer,
                        ofName(Function.ACKNOWLEDGED, producer),
                        ""),
                measure("Requests of " + producer, requests(producer, "PRODUCE"), ""),
                measure("Median latency", ofName(Function.LATENCY_MS, producer), "ms"),
                measure("p99 latency", ofName(Function.LATENCY_P99_MS, producer), "ms"),
                measure("Throughput", ofName(Function.THROUGHPUT, producer), "records/s"),
                measure("Records per batch", ofName(Function.BATCH_RECORDS, topic), ""),
                measure("Stored in " + topic, ofName(Function.STORED_BYTES, topic), "bytes"),
                measure("Lost records", ofName(Function.LOST, topic), ""));
    }

    private static Expression requests(String client, String api) {
        return call(Function.REQUESTS, new Argument.OfName(client), new Argument.OfName(api));
    }

    private static Measure measure(String label, Expression value, String unit) {
        return new Measure(label, new ParsedExpression(value), unit);
    }
}
