package dev.vitrine.lesson.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.json.JsonFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

final class LessonSearchTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final SearchIndex<Path> INDEX =
            LessonSearch.of(
                    SHIPPED,
                    Stream.concat(SHIPPED.files().stream(), SHIPPED.exercises().files().stream())
                            .toList());

    private static List<String> found(String query) {
        return INDEX.find(query).stream()
                .map(file -> JsonFile.withoutSuffix(file.getFileName().toString()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "batching, batching",
        "rebalancing, rebalance",
        "offsets, first-record",
        "exactly-once, exactly-once",
        "exactlyonce, exactly-once",
        "share groups, share-group",
        "consumer groups, four-cooks",
        "failover, kill-the-leader",
        "backup, kill-the-leader",
        "fail over, kill-the-leader",
        "max.poll.interval.ms, members-that-stay",
        "auto.offset.reset, no-records",
        "Schlüssel, same-key",
        "schluessel, same-key",
        "Drosselung, noisy-neighbour",
        "idempotnet, numbered-batches",
        "salti, hot-key",
        "why does my consumer get nothing?, no-records"
    })
    void bestLessonComesFirst(String query, String lesson) {
        assertThat(found(query)).first().isEqualTo(lesson);
    }

    /// A model chose the words and their lessons, without seeing the index.
    @Test
    void sixtyWordsFindARightLessonAmongTheFirstThree() throws IOException {
        List<String[]> rows =
                Files.readAllLines(Path.of("src/test/resources/search-words.tsv")).stream()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.split("\t"))
                        .toList();
        assertThat(rows).hasSize(60);
        List<String> missed = new ArrayList<>();
        for (String[] row : rows) {
            List<String> first = found(row[0]).stream().limit(3).toList();
            if (Collections.disjoint(first, List.of(row[2].split("[, ]+")))) {
                missed.add(row[0] + " finds " + first);
            }
        }
        assertThat(missed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ?! ", "xylophone", "((["})
    void otherWordsFindNothing(String query) {
        assertThat(found(query)).isEmpty();
    }

    @Test
    void termFindsItsLessonAndNotThoseThatLackIt() {
        assertThat(found("ISR")).contains("kill-the-leader");
        assertThat(found("acks")).contains("acks-zero");
        assertThat(found("lag")).contains("four-cooks").doesNotContain("first-record");
    }

    @ParameterizedTest
    @CsvSource({"puzzle", "Rätsel", "break it"})
    void puzzlesAreFound(String query) {
        assertThat(found(query))
                .containsAll(SHIPPED.ids().stream().filter(id -> id.startsWith("break-")).toList());
    }
}
