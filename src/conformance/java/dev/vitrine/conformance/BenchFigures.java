package dev.vitrine.conformance;

import java.util.ArrayList;
import java.util.Arrays;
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

    /// A row with more numbers shows only their summary. The lines of progress have them all.
    private static final int COLUMNS_MAX = 12;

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
    void printRatios(BenchFigures other, int starts) {
        values.forEach((figure, own) -> {
            List<Double> others = other.values.getOrDefault(figure, List.of());
            List<Double> ratios =
                    IntStream.range(0, own.size())
                            .mapToObj(i -> own.get(i) / others.get(i))
                            .toList();
            System.out.println(row(figure, ratios) + meanWithError(ratios, starts));
        });
    }

    /// The geometric mean and its standard error. The rounds of one start share a JVM and its
    /// compiled code, so together they count as one sample.
    ///
    /// @return nothing for a single start, or if a time was too short to measure
    private static String meanWithError(List<Double> ratios, int starts) {
        int rounds = ratios.size() / starts;
        double[] samples = new double[starts];
        for (int i = 0; i < ratios.size(); i++) {
            samples[i / rounds] += Math.log(ratios.get(i)) / rounds;
        }
        double mean = Arrays.stream(samples).sum() / starts;
        double squares = Arrays.stream(samples).map(sample -> Math.pow(sample - mean, 2)).sum();
        double error = Math.exp(mean) * Math.sqrt(squares / (starts - 1) / starts);
        return Double.isFinite(error)
                ? String.format(Locale.ROOT, "  mean %.3f  error %.3f", Math.exp(mean), error)
                : "";
    }

    private static String row(Figure figure, List<Double> numbers) {
        int count = numbers.size();
        List<Double> shown = count > COLUMNS_MAX ? List.of() : numbers;
        List<Double> sorted = numbers.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "%-28s%s  min %.2f  median %.2f  max %.2f",
                figure.label,
                shown.stream().map(BenchFigures::column).collect(Collectors.joining()),
                sorted.getFirst(),
                (sorted.get(count / 2) + sorted.get((count - 1) / 2)) / 2,
                sorted.getLast());
    }
}
