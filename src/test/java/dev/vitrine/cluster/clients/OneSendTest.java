package dev.vitrine.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The records of one `send` are batched in the same way, however slow the sending thread is.
@Tag("slow")
@Timeout(120)
final class OneSendTest {
    private static final int EVENTS_MAX = 10_000;
    private static final ProducerPlan SHOP =
            ProducerPlan.of("shop", "orders").with("linger.ms", "0");

    /// With one request in flight, Kafka mutes partitions too.
    @ParameterizedTest
    @ValueSource(strings = {"5", "1"})
    void aThreadThatStopsBetweenTwoRecordsSendsOneRequest(String inFlight) throws Exception {
        try (LiveCluster kafka = LiveCluster.of(1)) {
            kafka.createTopic("orders", 1, 1);
            StallingClock clock = new StallingClock(kafka.cluster.clientClock());
            try (Workload workload =
                    new Workload(kafka.cluster::bootstrap, clock, kafka.cluster::publishOfClient)) {
                workload.startProducer(
                        SHOP.with("max.in.flight.requests.per.connection", inFlight));
                workload.send("shop", 1);
                awaitAcknowledged(kafka, 1);
                List<Event> events = new ArrayList<>();

                try (Subscription subscription = kafka.cluster.hub().open(EVENTS_MAX)) {
                    clock.stall = workload::wakeClients;
                    workload.send("shop", 3);
                    awaitAcknowledged(kafka, 4);
                    subscription.drain(events::add);
                }

                assertThat(clock.stalls).hasValueGreaterThanOrEqualTo(3);
                assertThat(events)
                        .filteredOn(each ->
                                each instanceof Event.RequestReceived request
                                        && request.api().equals("Produce"))
                        .hasSize(1);
            }
        }
    }

    @Test
    void aSendThatIsLargerThanTheBufferIsStored() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(1);
                Workload workload = kafka.workload()) {
            kafka.createTopic("orders", 1, 1);
            workload.startProducer(SHOP.with("batch.size", "512").with("buffer.memory", "2048"));

            workload.send("shop", 200);

            awaitAcknowledged(kafka, 200);
        }
    }

    private static void awaitAcknowledged(LiveCluster kafka, int records) {
        kafka.await(
                records + " acknowledged records",
                now -> {
                    ClientView shop = now.client("shop");
                    Produced totals = shop == null ? null : shop.produced();
                    return totals != null && totals.acknowledged() == records;
                });
    }

    /// The producer asks for the date before each record. This clock then stops it until Kafka's
    /// network thread has looked for batches several times.
    private static final class StallingClock implements Clock {
        /// The network thread reads the clock a few times in each round.
        private static final int READS = 200;

        private final Clock clock;
        private final AtomicInteger networkReads = new AtomicInteger();
        final AtomicInteger stalls = new AtomicInteger();

        /// Wakes the network thread; null while the producer is not stopped.
        volatile @Nullable Runnable stall;

        StallingClock(Clock clock) {
            this.clock = clock;
        }

        @Override
        public long nowMs() {
            if (Thread.currentThread().getName().startsWith("kafka-producer-network-thread")) {
                networkReads.incrementAndGet();
            }
            return clock.nowMs();
        }

        @Override
        public long dateMs() {
            Runnable wake = stall;
            if (wake != null && Thread.currentThread().getName().equals("producer-shop")) {
                stalls.incrementAndGet();
                int end = networkReads.get() + READS;
                while (networkReads.get() < end) {
                    wake.run();
                }
            }
            return clock.dateMs();
        }
    }
}
