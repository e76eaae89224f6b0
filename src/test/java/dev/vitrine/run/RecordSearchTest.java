package dev.vitrine.run;

import static dev.vitrine.run.RecordedLogs.bytes;
import static dev.vitrine.run.RecordedLogs.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.run.RecordSearch.End;
import dev.vitrine.run.RecordSearch.Result;

import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

final class RecordSearchTest {
    private final RecordedLogs logs = new RecordedLogs();

    @AfterEach
    void close() {
        logs.close();
    }

    private Result search(String words) {
        RecordedMoment now = logs.now();
        return new RecordSearch(now, now.snapshot(), new RecordQuery(words))
                .in(Objects.requireNonNull(now.snapshot().topic("orders")));
    }

    private List<String> hits(String words) {
        return search(words).hits().stream()
                .map(hit ->
                        hit.place().id() + " " + hit.match().part() + " " + hit.match().excerpt())
                .toList();
    }

    @Test
    void findsKeysValuesAndHeadersInAllPartitions() {
        Header[] headers = {new RecordHeader("cook", bytes("ANN")), new RecordHeader("late", null)};
        logs.append(0, record("Ann", null), record("Ben", "x".repeat(9_000) + " for ann"));
        logs.append(1, record(null, "soup"), new SimpleRecord(2, null, bytes("tea"), headers));

        assertThat(hits("ann"))
                .containsExactly(
                        "orders-1 HEADER cook=ANN",
                        "orders-0 VALUE …xxxxxxx for ann",
                        "orders-0 KEY Ann");
        assertThat(hits("late")).containsExactly("orders-1 HEADER late=");
        assertThat(hits(".*")).isEmpty();
        assertThat(hits("")).hasSize(4);
        assertThat(search("ann").end()).isEqualTo(End.COMPLETE);
    }

    @Test
    void findsNumbersAndBytes() {
        byte[] count = ByteBuffer.allocate(Long.BYTES).putLong(42).array();
        logs.append(0, new SimpleRecord(count), new SimpleRecord(new byte[] {1, 0x23, 0x45}));

        assertThat(hits("42")).containsExactly("orders-0 VALUE 42 (long)");
        assertThat(hits("0x2345")).containsExactly("orders-0 VALUE 0x012345");
        assertThat(hits("0x1234")).as("digits of different bytes").isEmpty();
    }

    @Test
    void eachRecordIsSearchedOnceAndTooManyHitsLeaveTheNewest() {
        logs.append(
                0,
                IntStream.range(0, 500)
                        .mapToObj(number -> record(null, "order " + number + "."))
                        .toArray(SimpleRecord[]::new));

        Result one = search("order 0.");
        Result all = search("order");

        assertThat(one.hits()).hasSize(1);
        assertThat(one.records()).isEqualTo(500);
        assertThat(all.end()).isEqualTo(End.TOO_MANY_HITS);
        assertThat(all.hits()).hasSize(RecordSearch.HITS_MAX);
        assertThat(all.hits().getFirst().place().offset()).isEqualTo(499);
        assertThat(all.hits().getLast().place().offset()).isEqualTo(300);
    }

    @Test
    void searchEndsAtItsLimitAndCountsWhatIsNotRecorded() {
        logs.append(0, record("old", "soup"));
        logs.appendUnrecorded(0, RecordSearch.OFFSETS_MAX);
        logs.append(0, record("new", "soup"));

        Result result = search("soup");

        assertThat(result.hits()).extracting(hit -> hit.row().key()).containsExactly("new");
        assertThat(result.end()).isEqualTo(End.TOO_MANY_RECORDS);
        assertThat(result.notRecorded()).isEqualTo(RecordSearch.OFFSETS_MAX - 1);
    }

    @Test
    void rowsOfDifferentRecordsDiffer() {
        String same = "x".repeat(2_000);
        List<SimpleRecord> records =
                List.of(
                        record(null, null),
                        record("", ""),
                        record("–", "(tombstone)"),
                        record("a", same + 1),
                        record("a ", same + 2));
        logs.append(0, records.toArray(SimpleRecord[]::new));

        List<RecordRow> rows = logs.now().records(RecordedLogs.FIRST, 1, 0, 9).rows();

        assertThat(rows)
                .extracting(RecordRow::key)
                .containsExactly("–", "(empty)", "\"–\"", "a", "\"a \"");
        assertThat(rows).extracting(RecordRow::value).doesNotHaveDuplicates();
    }
}
