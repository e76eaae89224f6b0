package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;

import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The data of *Shop and kitchen* that de1588d1 saved, a month later. `OpeningTest` checks its
/// leaders and its clients.
@Tag("slow")
final class ReleasedShopTest {
    private static final int RECORDS = 35 + 12 + 10;

    @TempDir static Path home;
    private static OpenCluster open;
    private static List<ConsumerRecord<String, String>> records;

    @BeforeAll
    static void opens() throws Exception {
        Path folder =
                ClusterFile.open(
                        Released.file("de1588d1/my.vitrine-cluster"), new KeptClusters(home));
        open = new OpenCluster(folder, Duration.ofDays(30));
        records = open.read(RECORDS);
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    private static List<ConsumerRecord<String, String>> of(String topic) {
        return records.stream().filter(each -> each.topic().equals(topic)).toList();
    }

    @Test
    void theKitchenHasCommittedAllOrders() throws Exception {
        Map<String, Long> ends = Map.of("orders-0", 13L, "orders-1", 11L, "orders-2", 11L);
        Map<String, Long> counts =
                of("orders").stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> "orders-" + each.partition(),
                                        Collectors.counting()));

        assertThat(open.cluster.nodeIds()).containsExactly(1, 2, 3);
        assertThat(records).hasSize(RECORDS);
        assertThat(counts).isEqualTo(ends);
        assertThat(open.commits("kitchen")).isEqualTo(ends);
    }

    @Test
    void transactionsKeepTheirOutcome() throws Exception {
        assertThat(of("bills"))
                .map(ConsumerRecord::offset)
                .containsExactly(0L, 1L, 2L, 3L, 5L, 6L, 7L, 8L, 10L, 11L, 12L, 13L);
        assertThat(open.committedOffsets("bills", 15))
                .containsExactly(0L, 1L, 2L, 3L, 10L, 11L, 12L, 13L);
        assertThat(open.admin.listTransactions().all().get())
                .map(TransactionListing::transactionalId)
                .containsExactly("billing");
    }

    @Test
    void recordsKeepTheirHeadersAndTheirCompression() throws Exception {
        assertThat(of("heads"))
                .hasSize(10)
                .allSatisfy(each ->
                        assertThat(OpenCluster.headers(each))
                                .containsExactly("a=1", "none", "ü=☃"));
        assertThat(open.recordsByCompression("heads-0"))
                .isEqualTo(Map.of("none", 2, "gzip", 2, "lz4", 2, "zstd", 2, "snappy", 2));
    }
}
