package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/// The data of *Shop and kitchen* that 4d1f9089 saved, a month later. `ReleasedWindowTest` checks
/// its leaders and its clients.
@Tag("slow")
final class ReleasedOrdersTest {
    @Test
    void theKitchenHasCommittedAllOrders(@TempDir Path home) throws Exception {
        Map<String, Long> ends = Map.of("orders-0", 20L, "orders-1", 20L, "orders-2", 20L);
        Path file = Released.file("4d1f9089/my.vitrine-cluster");
        Path folder = ClusterFile.open(file, new KeptClusters(home));

        try (OpenCluster open = new OpenCluster(folder, Duration.ofDays(30))) {
            Map<String, Long> counts =
                    open.read(60).stream()
                            .collect(
                                    Collectors.groupingBy(
                                            each -> each.topic() + "-" + each.partition(),
                                            Collectors.counting()));

            assertThat(counts).isEqualTo(ends);
            assertThat(open.commits("kitchen")).isEqualTo(ends);
        }
    }
}
