package dev.vitrine.conformance;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What [KafkaBench] has measured of one cluster, round by round.
final class BenchFigures {
    enum Figure {
        PRODUCE("produce, 1000 records/s"),
        CONSUME("consume, 1000 records/s"),
        MEDIAN("end to end, median, ms"),
        P99("end to end, p99, ms"),
        PRODUCE_PROCESSOR("brokers' CPU to produce, s"),
        CONSUME_PROCESSOR("brokers' CPU to consume, s"),
        CONSUMER_BUSY("consumer's thread busy, %"),
        MEMORY("memory after a round, MB"),
        START_MEMORY("memory after the start, MB"),
        START("start, s");

        private final String label;

        Figure(String label) {
            this.label = label;
        }
    }

    private final Map<Figure, List<Double>> values = new EnumMap<>(Figure.class);

    void add(Figure figure, double value) {
        values.computeIfAbsent(figure, _ -> new ArrayList<>()).add(value);
    }

    /// The newest value of each figure, as a line that shows progress.
    String latest() {
        return values.values().stream()
                .map(all -> column(all.getLast()))
                .collect(Collectors.joining());
    }

    private static String column(double number) {
        return String.format(Locale.ROOT, "%9.2f", number);
    }

    void print() {
        values.forEach((figure, all) -> System.out.println(row(figure, all)));
    }

    /// Prints these figures divided by the other's of the same round.
    void printRatios(BenchFigures other) {
        values.forEach((figure, own) -> {
            List<Double> others = other.values.getOrDefault(figure, List.of());
            List<Double> ratios =
                    IntStream.range(0, own.size())
                            .mapToObj(i -> own.get(i) / others.get(i))
                            .toList();
            List<Double> sorted = ratios.stream().sorted().toList();
            double median = (sorted.get(own.size() / 2) + sorted.get((own.size() - 1) / 2)) / 2;
            System.out.printf(
                    Locale.ROOT,
                    "%-64s  min %.2f  median %.2f  max %.2f%n",
                    row(figure, ratios),
                    sorted.getFirst(),
                    median,
                    sorted.getLast());
        });
    }

    private static String row(Figure figure, List<Double> numbers) {
        return numbers.stream()
                .map(BenchFigures::column)
                .collect(Collectors.joining("", "%-28s".formatted(figure.label), ""));
    }
}
