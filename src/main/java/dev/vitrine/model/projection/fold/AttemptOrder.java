package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Delivery.Attempt;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Sorts the attempts of a producer, so that a race between two brokers changes no picture.
final class AttemptOrder {
    private AttemptOrder() {}

    /// An attempt stays before the later ones for its partitions or its broker. Independent
    /// attempts are sorted by their result, with errors last, and then by their broker.
    ///
    /// @param arrived oldest first
    static List<Attempt> of(List<Attempt> arrived) {
        int[] successors = new int[arrived.size()];
        for (int i = arrived.size() - 1; i >= 0; i--) {
            for (int later = i + 1; later < arrived.size(); later++) {
                if (areRelated(arrived.get(i), arrived.get(later))) {
                    successors[i] = Math.max(successors[i], successors[later] + 1);
                }
            }
        }
        return IntStream.range(0, arrived.size())
                .boxed()
                .sorted(
                        Comparator.comparingInt((Integer i) -> -successors[i])
                                .thenComparingInt(i -> severity(arrived.get(i)))
                                .thenComparingInt(i -> arrived.get(i).node()))
                .map(arrived::get)
                .toList();
    }

    private static boolean areRelated(Attempt one, Attempt other) {
        return one.node() == other.node()
                || !Collections.disjoint(one.partitions(), other.partitions());
    }

    private static int severity(Attempt attempt) {
        return switch (attempt.result()) {
            case STORED -> 0;
            case WAITING -> 1;
            case REQUEST_LOST, UNANSWERED, ANSWER_LOST -> 2;
            case REFUSED, UNCONFIRMED -> 3;
        };
    }
}
