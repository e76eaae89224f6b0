package dev.vitrine.picture.shapes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

class ShortNameTest {
    private static final String FIRST = "streams-wordcount-433e5478-8702-4b1d-9143-55130b2af072-";
    private static final String SECOND = "streams-wordcount-9c0ffee1-1111-4b1d-9143-aa130b2af0bb-";

    private static List<String> shortened(int letters, List<String> names) {
        return names.stream()
                .map(name ->
                        name.length() <= letters
                                ? name
                                : ShortName.of(
                                        name,
                                        name.substring(0, letters - 1) + "…",
                                        names,
                                        text -> text.length() <= letters))
                .toList();
    }

    @Test
    void namesThatBeginDifferentlyLoseTheirEnd() {
        assertThat(shortened(10, List.of("orders-of-today", "payments-of-today")))
                .containsExactly("orders-of…", "payments-…");
    }

    @Test
    void namesThatBeginAlikeShowTheWordInWhichTheyDiffer() {
        List<String> topics =
                Stream.of("output", "STORE-changelog", "STORE-repartition")
                        .map(end -> "streams-wordcount-" + end)
                        .toList();
        assertThat(shortened(16, topics))
                .containsExactly("streams-w…output", "stream…changelog", "stre…repartition");
    }

    @Test
    void aNumberedClientKeepsItsNumber() {
        assertThat(shortened(12, List.of("kafka-python-2.0.2", "kafka-python-2.0.2 #2")))
                .containsExactly("kafka-pytho…", "kafka-pyt…#2");
    }

    @Test
    void theClientsOfTwoStreamsInstancesDiffer() {
        List<String> clients =
                Stream.of(FIRST, SECOND)
                        .flatMap(instance ->
                                Stream.of(
                                                "admin",
                                                "StreamThread-1-consumer",
                                                "StreamThread-2-consumer",
                                                "StreamThread-1-producer",
                                                "StateUpdater-1-restore-consumer")
                                        .map(end -> instance + end))
                        .toList();
        for (int letters = 14; letters < 60; letters++) {
            assertThat(shortened(letters, clients)).doesNotHaveDuplicates();
        }
    }

    @Test
    void anyNameFitsItsRoom() {
        Random random = new Random(5);
        for (int round = 0; round < 500; round++) {
            List<String> names =
                    Stream.generate(
                                    () -> {
                                        StringBuilder name = new StringBuilder("same-");
                                        random.ints(random.nextInt(20), 0, 4)
                                                .forEach(i -> name.append("ab-.".charAt(i)));
                                        return name.toString();
                                    })
                            .limit(6)
                            .toList();
            int letters = 2 + random.nextInt(15);
            assertThat(shortened(letters, names))
                    .allMatch(each -> !each.isEmpty() && each.length() <= letters);
        }
    }
}
