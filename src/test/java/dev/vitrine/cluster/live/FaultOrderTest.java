package dev.vitrine.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

final class FaultOrderTest {
    /// Otherwise the window would keep a cut that is healed.
    @Test
    void faultsOfLinksAreReportedInTheirOrder() {
        EventHub hub = new EventHub();
        List<String> applied = new ArrayList<>();
        List<String> reported = new ArrayList<>();
        try (Subscription events = hub.open(100_000);
                Cluster cluster = Cluster.start(ClusterConfig.ofBrokers(3), hub)) {
            List<CompletableFuture<Void>> effects = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                Fault fault = Fault.parse(i % 2 == 0 ? "cut 2 3" : "heal 3 any");
                applied.add(fault.text());
                effects.add(cluster.apply(fault));
                if (i == 1_000) {
                    effects.add(cluster.apply(Fault.parse("power-loss 2")));
                }
            }
            effects.forEach(CompletableFuture::join);
            events.drain(event -> {
                if (event instanceof Event.FaultInjected each) {
                    reported.add(each.words());
                }
            });
        }
        assertThat(reported).isEqualTo(applied);
    }
}
